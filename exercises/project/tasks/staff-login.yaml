title: Add a staff entrance
minutes: 10
task: The staff needs its own address, with a login. The platform team has put the users in the Secret `staff-users`.
files:
  shop/staff.yaml: ""
goals:
- goal: "`http://staff.shop.example/` leads to `web`, and asks for a login."
  feedback: "`kubectl exec -n default visitor -- curl -si http://staff.shop.example/` should report the status 401."
  do: [{kubectl: {command: "exec -n default visitor -- curl -si -m 3 http://staff.shop.example/", may_fail: true}}]
  expect:
  - route: {url: "http://staff.shop.example/", service: web}
  - output: {contains: "401 Unauthorized"}
  hints: &hints
  - Annotations apply to a whole Ingress. The public address must stay open, so write a second one.
  - The keys are `nginx.ingress.kubernetes.io/auth-type` and `nginx.ingress.kubernetes.io/auth-secret`.
- goal: The annotation `shop.example/on-call` of the Deployment `web` has an email address.
  expect:
  - field: {kind: Deployment, namespace: shop, name: web, path: "metadata.annotations['shop.example/on-call']", matches: ".+@.+"}
  hints: *hints
takeaway: Two annotations configured a controller, and a third tells people whom to call.
solution:
  files:
    shop/staff.yaml: |
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata:
        name: staff
        annotations:
          nginx.ingress.kubernetes.io/auth-type: basic
          nginx.ingress.kubernetes.io/auth-secret: staff-users
      spec:
        ingressClassName: nginx
        rules:
          - host: staff.shop.example
            http:
              paths:
                - path: /
                  pathType: Prefix
                  backend:
                    service:
                      name: web
                      port:
                        number: 80
    shop/web.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: web
      data:
        index.html: <h1>Photo shop</h1>
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
        annotations:
          shop.example/on-call: storefront@shop.example
      spec:
        replicas: 2
        selector:
          matchLabels:
            app: web
        template:
          metadata:
            labels:
              app: web
          spec:
            containers:
              - name: nginx
                image: nginx:1.27
                resources:
                  requests:
                    cpu: 100m
                    memory: 64Mi
                  limits:
                    memory: 128Mi
                readinessProbe:
                  httpGet:
                    path: /
                    port: 80
                volumeMounts:
                  - name: pages
                    mountPath: /usr/share/nginx/html
            volumes:
              - name: pages
                configMap:
                  name: web
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: web
      spec:
        selector:
          app: web
        ports:
          - port: 80
  run: kubectl apply -f shop/
