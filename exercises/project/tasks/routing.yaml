title: Publish the shop
minutes: 15
task: Add the album service, `albums`, and give the shop a host name. `albums` is another `nginx:1.27` that serves the given ConfigMap. The IngressClass is `nginx`.
files:
  shop/albums.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: albums
    data:
      albums: Mountains, Harbor, Birthday
    ---
  shop/ingress.yaml: ""
goals:
- goal: The Deployment `albums` has a ready Pod with the label `app=albums`.
  expect:
  - field: {kind: Deployment, namespace: shop, name: albums, path: "status.readyReplicas", greater_than: 0}
  - field: {kind: Deployment, namespace: shop, name: albums, path: "spec.template.metadata.labels.app", equals: albums}
  hints: &hints
  - >-
    Copy the Deployment and the Service from `shop/web.yaml`, and change the names and labels. This server has no `index.html`, so an
    HTTP probe must ask for `/albums`.
  - "`kubectl create ingress shop --class=nginx --rule='shop.example/*=web:80' --dry-run=client -o yaml` prints an Ingress with one path."
- goal: "`http://shop.example/albums` goes to the Service `albums`, which lists the albums."
  after: [1]
  feedback: "`kubectl describe ingress` lists the rules with their endpoints."
  do: [{kubectl: {command: "exec -n default visitor -- curl -s -m 3 http://shop.example/albums", may_fail: true}}]
  expect:
  - route: {url: "http://shop.example/albums", service: albums}
  - output: {contains: Mountains}
  hints: *hints
- goal: "`http://shop.example/` shows the front page."
  do: [{kubectl: {command: "exec -n default visitor -- curl -s -m 3 http://shop.example/", may_fail: true}}]
  expect: [{output: {contains: Photo shop}}]
  hints: *hints
takeaway: Visitors reach two services under one host name.
solution:
  files:
    shop/albums.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: albums
      data:
        albums: Mountains, Harbor, Birthday
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: albums
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: albums
        template:
          metadata:
            labels:
              app: albums
          spec:
            containers:
              - name: nginx
                image: nginx:1.27
                readinessProbe:
                  tcpSocket:
                    port: 80
                volumeMounts:
                  - name: pages
                    mountPath: /usr/share/nginx/html
            volumes:
              - name: pages
                configMap:
                  name: albums
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: albums
      spec:
        selector:
          app: albums
        ports:
          - port: 80
    shop/ingress.yaml: |
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata:
        name: shop
      spec:
        ingressClassName: nginx
        rules:
          - host: shop.example
            http:
              paths:
                - path: /
                  pathType: Prefix
                  backend:
                    service:
                      name: web
                      port:
                        number: 80
                - path: /albums
                  pathType: Prefix
                  backend:
                    service:
                      name: albums
                      port:
                        number: 80
  run: kubectl apply -f shop/
