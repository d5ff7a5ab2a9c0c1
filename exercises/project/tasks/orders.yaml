title: Keep the orders
minutes: 20
task: Add the database `orders`, with the image `postgres:17`. It listens on port 5432 and needs the variable `POSTGRES_PASSWORD`, which is the key `password` of the Secret `orders`. Its directory, `/var/lib/postgresql/data`, must be empty at first, so mount the volume with a `subPath`.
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
  shop/orders.yaml: ""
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
goals:
- goal: The StatefulSet `orders` has a ready Pod with the label `app=orders`, and takes the password from the Secret.
  feedback: If the container exits, read `kubectl logs orders-0`.
  do:
  - patch: {kind: Secret, namespace: shop, name: orders, patch: {stringData: {password: from-the-secret}}}
  - kubectl: delete pod -n shop orders-0 --ignore-not-found
  - run: 30s
  - kubectl: {command: exec -n shop orders-0 -- printenv POSTGRES_PASSWORD, may_fail: true}
  expect:
  - field: {kind: StatefulSet, namespace: shop, name: orders, path: "status.readyReplicas", greater_than: 0}
  - field: {kind: StatefulSet, namespace: shop, name: orders, path: "spec.template.metadata.labels.app", equals: orders}
  - output: {stdout: from-the-secret}
  hints: &hints
  - >-
    A StatefulSet looks like a Deployment, with `serviceName` and `volumeClaimTemplates` in addition. The default StorageClass
    provisions the volume.
  - Use `valueFrom` with `secretKeyRef` for the variable, so that the password stays out of your files.
  - "A new disk contains the directory `lost+found`. `subPath: data`, next to `mountPath`, mounts an empty subdirectory instead."
  - The claim templates of a StatefulSet cannot be changed. Delete the StatefulSet, and apply the file again.
- goal: Its data survives when the Pod is replaced on another node.
  after: [1]
  feedback: Is a claim mounted at the directory to which the database writes?
  do:
  - kubectl: exec -n shop orders-0 -- sh -c 'echo order-17 > /var/lib/postgresql/data/test'
  - kubectl: cordon ${Pod/shop/orders-0:spec.nodeName}
  - kubectl: delete pod -n shop orders-0
  - run: 30s
  - shell: |
      # The simulator cannot say which files postgres creates, so `touch` makes sure that this one exists.
      kubectl exec -n shop orders-0 -- sh -c 'touch /var/lib/postgresql/data/test; cat /var/lib/postgresql/data/test' |
        grep order-17 || echo a file in /var/lib/postgresql/data is lost
  expect: [{output: {stdout: order-17}}]
  hints: *hints
- goal: "`albums` can connect to the Service `orders` on port 5432."
  after: [1]
  do: [{kubectl: {command: "exec -n shop deployment/albums -- timeout 3 bash -c 'echo > /dev/tcp/orders/5432'", may_fail: true}}]
  expect: [{output: {exit: 0}}]
  hints: *hints
- goal: If the workloads, Services and Ingresses are deleted, `kubectl apply -f shop/` brings your work back without errors.
  after: [1, 2, 3]
  feedback: A change that you made with a command must also be in a file in `shop/`.
  do:
  - kubectl: delete deployments,statefulsets,services,ingresses --all -n shop
  - kubectl: apply -f /shop/
  - run: 90s
  - kubectl: {command: "exec -n shop deployment/albums -- timeout 3 bash -c 'echo > /dev/tcp/orders/5432'", may_fail: true}
  expect: [{output: {exit: 0}}]
  hints: ["`kubectl get -f shop/` lists the objects that your files describe."]
- goal: "`http://shop.example/` and `/albums` still answer without a login."
  after: [1, 2, 3]
  do: [{kubectl: {command: "exec -n default visitor -- sh -c 'curl -s -m 3 http://shop.example/; curl -s -m 3 http://shop.example/albums'", may_fail: true}}]
  expect:
  - output: {contains: Photo shop}
  - output: {contains: Mountains}
  hints: ["Does one of your objects have the name of an existing one? Compare `kubectl describe ingress shop` with `shop/ingress.yaml`."]
takeaway: The orders now outlive the Pod that stores them.
solution:
  files:
    shop/orders.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: orders
      spec:
        replicas: 1
        serviceName: orders
        selector:
          matchLabels:
            app: orders
        template:
          metadata:
            labels:
              app: orders
          spec:
            containers:
              - name: postgres
                image: postgres:17
                env:
                  - name: POSTGRES_PASSWORD
                    valueFrom:
                      secretKeyRef:
                        name: orders
                        key: password
                volumeMounts:
                  - name: data
                    mountPath: /var/lib/postgresql/data
                    subPath: data
        volumeClaimTemplates:
          - metadata:
              name: data
            spec:
              accessModes: [ReadWriteOnce]
              resources:
                requests:
                  storage: 1Gi
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: orders
      spec:
        clusterIP: None
        selector:
          app: orders
        ports:
          - port: 5432
  run: kubectl apply -f shop/
wrong_answers:
- replace: ["/var/lib/postgresql/data", "/var/lib/postgres/data"]
  fails: [2]
  misconception: A volume keeps the data wherever it is mounted.
- replace: ["valueFrom:\n                secretKeyRef:\n                  name: orders\n                  key: password", "value: not-for-git"]
  fails: [1]
  misconception: A copy of the password is as good as a reference to the Secret.
