title: Run the face search on the GPU node
minutes: 10
task: The shop gets a face search, `faces`, which needs the GPU node. The image `nginx:1.27` stands in for it. Look at the node's labels and taints first.
cluster:
  nodes:
  - n1
  - n2
  - n3
  - {name: gpu-1, labels: {accelerator: gpu}, taints: ["dedicated=gpu:NoSchedule"]}
  provisioners: [ebs.csi.aws.com]
addons: [minikube, ingress-nginx]
setup:
# The volumes of minikube's own class stay on one node, so a database that moves would lose its data.
- kubectl: delete storageclass standard
- create:
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: standard, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
    provisioner: ebs.csi.aws.com
- kubectl: run visitor --image=nginx:1.27
- shell: |
    kubectl create namespace shop
    kubectl config set-context --current --namespace=shop
    kubectl create secret generic staff-users --from-literal=auth='ann:$apr1$Xq3vT9ak$hS9nrxfKDcypKzmCWuGjG1'
    kubectl create secret generic orders --from-literal=password=not-for-git
- run: 30s
rules:
  allow:
  - {rule: containers}  # The design is up to the learner.
  - {kind: NetworkPolicy, namespace: shop}
  - {kind: RoleBinding, namespace: shop}
  - {kind: ServiceAccount, namespace: shop}
  - {kind: LimitRange, namespace: shop}
  - {kind: ResourceQuota, namespace: shop}
opening: [kubectl apply -f shop/]
wait: 90s
panels: [Cluster]
files:
  shop/faces.yaml: ""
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
goals:
- goal: The Deployment `faces` has a ready Pod with the label `app=faces` on `gpu-1`.
  feedback: "`kubectl describe node gpu-1` shows what keeps Pods away."
  do: [{kubectl: get pods -n shop -l app=faces -o wide}]
  expect:
  - field: {kind: Deployment, namespace: shop, name: faces, path: "status.readyReplicas", greater_than: 0}
  - output: {contains: gpu-1}
  hints: &hints
  - "`kubectl get node gpu-1 --show-labels` and `kubectl describe node gpu-1` show the label and the taint."
  - The Pod template needs both `tolerations` and a `nodeSelector`.
- goal: If that node is unavailable, `faces` waits and does not run elsewhere.
  after: [1]
  do:
  - kubectl: cordon gpu-1
  - kubectl: delete pods -n shop -l app=faces
  - run: 30s
  expect:
  - count: {kind: Pod, namespace: shop, selector: app=faces, where: {status.phase: Running}, equals: 0}
  hints: *hints
- goal: The Service `faces` answers on port 80.
  after: [1]
  do: [{kubectl: {command: "exec -n shop deployment/albums -- curl -si -m 3 http://faces", may_fail: true}}]
  expect: [{output: {contains: 200 OK}}]
  hints: *hints
- goal: If the workloads, Services and Ingresses are deleted, `kubectl apply -f shop/` brings your work back without errors.
  after: [1, 2, 3]
  feedback: A change that you made with a command must also be in a file in `shop/`.
  do:
  - kubectl: delete deployments,statefulsets,services,ingresses --all -n shop
  - kubectl: apply -f /shop/
  - run: 90s
  - kubectl: {command: "exec -n shop deployment/albums -- curl -si -m 3 http://faces", may_fail: true}
  expect:
  - output: {contains: 200 OK}
  - field: {kind: Deployment, namespace: shop, name: faces, path: status.readyReplicas, greater_than: 0}
  hints: ["`kubectl get -f shop/` lists the objects that your files describe."]
- goal: "`http://shop.example/` and `/albums` still answer without a login."
  after: [1, 2, 3]
  do: [{kubectl: {command: "exec -n default visitor -- sh -c 'curl -s -m 3 http://shop.example/; curl -s -m 3 http://shop.example/albums'", may_fail: true}}]
  expect:
  - output: {contains: Photo shop}
  - output: {contains: Mountains}
  hints: ["Does one of your objects have the name of an existing one? Compare `kubectl describe ingress shop` with `shop/ingress.yaml`."]
takeaway: The taint keeps other Pods off the expensive node, and the selector keeps `faces` on it.
solution:
  files:
    shop/faces.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: faces
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: faces
        template:
          metadata:
            labels:
              app: faces
          spec:
            containers:
              - name: search
                image: nginx:1.27
            nodeSelector:
              accelerator: gpu
            tolerations:
              - key: dedicated
                value: gpu
                effect: NoSchedule
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: faces
      spec:
        selector:
          app: faces
        ports:
          - port: 80
  run: kubectl apply -f shop/
