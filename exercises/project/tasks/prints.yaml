title: Build the print service
minutes: 20
task: The print service is a Go program that listens on port 8080. Write its Dockerfile, type `docker build -t prints:1 prints`, and deploy that image as `prints`.
cluster:
  nodes:
  - n1
  - n2
  - n3
  - {name: gpu-1, labels: {accelerator: gpu}, taints: ["dedicated=gpu:NoSchedule"]}
  provisioners: [ebs.csi.aws.com]
addons: [minikube, ingress-nginx, velero]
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
image_tag: prints:1
panels: [Cluster]
files:
  prints/Dockerfile: ""
  shop/prints.yaml: ""
  prints/main.go: |
    package main

    import (
        "fmt"
        "log"
        "net/http"
    )

    func main() {
        http.HandleFunc("/", func(w http.ResponseWriter, r *http.Request) {
            fmt.Fprintln(w, "Order your prints here")
        })
        log.Fatal(http.ListenAndServe(":8080", nil))
    }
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
      revisionHistoryLimit: 2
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
              resources:
                requests:
                  cpu: 200m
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
  shop/policies.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: deny-by-default
    spec:
      podSelector: {}
      policyTypes: [Ingress]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: web
    spec:
      podSelector:
        matchLabels:
          app: web
      ingress:
        - ports:
            - port: 80
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: albums
    spec:
      podSelector:
        matchLabels:
          app: albums
      ingress:
        - from:
            - namespaceSelector:
                matchLabels:
                  kubernetes.io/metadata.name: ingress-nginx
          ports:
            - port: 80
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: orders
    spec:
      podSelector:
        matchLabels:
          app: orders
      ingress:
        - from:
            - podSelector:
                matchLabels:
                  app: albums
          ports:
            - port: 5432
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: faces
    spec:
      podSelector:
        matchLabels:
          app: faces
      ingress:
        - from:
            - podSelector:
                matchLabels:
                  app: albums
          ports:
            - port: 80
  shop/deployer.yaml: |
    apiVersion: v1
    kind: ServiceAccount
    metadata:
      name: deployer
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata:
      name: deployer
    rules:
      - apiGroups: [apps]
        resources: [deployments]
        verbs: [get, list, watch, patch]
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata:
      name: deployer
    roleRef:
      apiGroup: rbac.authorization.k8s.io
      kind: Role
      name: deployer
    subjects:
      - kind: ServiceAccount
        name: deployer
        namespace: shop
  shop/thumbnails.yaml: |
    apiVersion: batch/v1
    kind: CronJob
    metadata:
      name: thumbnails
    spec:
      schedule: "*/10 * * * *"
      jobTemplate:
        spec:
          ttlSecondsAfterFinished: 300
          template:
            spec:
              restartPolicy: Never
              containers:
                - name: thumbnails
                  image: busybox:1.37
                  command: [echo, done]
  shop/autoscaler.yaml: |
    apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata:
      name: albums
    spec:
      scaleTargetRef:
        apiVersion: apps/v1
        kind: Deployment
        name: albums
      minReplicas: 1
      maxReplicas: 4
      metrics:
        - type: Resource
          resource:
            name: cpu
            target:
              type: Utilization
              averageUtilization: 60
  shop/backup.yaml: |
    apiVersion: velero.io/v1
    kind: Schedule
    metadata:
      name: shop
      namespace: velero
    spec:
      schedule: "0 * * * *"
      template:
        includedNamespaces: [shop]
goals:
- goal: The Deployment `prints` has a ready Pod with the image `prints:1`.
  feedback: If the container exits, read its logs. Is the program statically linked?
  expect:
  - field: {kind: Deployment, namespace: shop, name: prints, path: "spec.template.spec.containers[0].image", equals: "prints:1"}
  - field: {kind: Deployment, namespace: shop, name: prints, path: "status.readyReplicas", greater_than: 0}
  hints: &hints
  - Build in a `golang:1.26` stage with `CGO_ENABLED=0`, and copy the program into `gcr.io/distroless/static-debian13:nonroot`.
  - >-
    Besides the Deployment, you need a Service, a path in an Ingress and a NetworkPolicy. A policy names the port of the Pod, not that
    of the Service.
- goal: The image has no shell, and runs as a user other than root.
  after: [1]
  do:
  - kubectl: run strict -n default --image=prints:1 --overrides='{"spec":{"securityContext":{"runAsNonRoot":true}}}'
  - run: 20s
  - kubectl: {command: exec -n default strict -- sh -c true, may_fail: true}
  expect:
  - container: {pod: strict, container: strict, state: running}
  - output: {contains: executable file not found}
  hints: *hints
- goal: "`http://shop.example/prints` is answered by the Service `prints`."
  after: [1]
  feedback: A status of 504 means that the Ingress controller cannot connect. What does the default policy do with a new Pod?
  do: [{kubectl: {command: "exec -n default visitor -- curl -si -m 3 http://shop.example/prints", may_fail: true}}]
  expect:
  - route: {url: "http://shop.example/prints", service: prints}
  - output: {contains: 200 OK}
  hints: *hints
- goal: If the workloads, Services and Ingresses are deleted, `kubectl apply -f shop/` brings your work back without errors.
  after: [1, 2, 3]
  feedback: A change that you made with a command must also be in a file in `shop/`.
  do:
  - kubectl: delete deployments,statefulsets,services,ingresses --all -n shop
  - kubectl: apply -f /shop/
  - run: 90s
  - kubectl: {command: "exec -n default visitor -- curl -si -m 3 http://shop.example/prints", may_fail: true}
  expect: [{output: {contains: 200 OK}}]
  hints: ["`kubectl get -f shop/` lists the objects that your files describe."]
- goal: "`http://shop.example/` and `/albums` still answer without a login, and `albums` still accepts no direct connections from `default`."
  after: [1, 2, 3]
  do: [{kubectl: {command: "exec -n default visitor -- sh -c 'curl -s -m 3 http://shop.example/; curl -s -m 3 http://shop.example/albums'", may_fail: true}}]
  expect:
  - output: {contains: Photo shop}
  - output: {contains: Mountains}
  - connect: {from: default/visitor, to: svc/shop/albums, port: 80, allowed: false}
  hints: ["Does one of your objects have the name of an existing one? Compare `kubectl describe ingress shop` with `shop/ingress.yaml`."]
takeaway: A new service needs an image, a workload, a route and a policy that admits its clients.
solution:
  files:
    prints/Dockerfile: |
      FROM golang:1.26 AS build
      WORKDIR /src
      COPY main.go ./
      RUN CGO_ENABLED=0 go build -o /prints main.go

      FROM gcr.io/distroless/static-debian13:nonroot
      COPY --from=build /prints /prints
      EXPOSE 8080
      ENTRYPOINT ["/prints"]
    shop/prints.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: prints
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: prints
        template:
          metadata:
            labels:
              app: prints
          spec:
            containers:
              - name: prints
                image: prints:1
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: prints
      spec:
        selector:
          app: prints
        ports:
          - port: 80
            targetPort: 8080
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata:
        name: prints
      spec:
        ingressClassName: nginx
        rules:
          - host: shop.example
            http:
              paths:
                - path: /prints
                  pathType: Prefix
                  backend:
                    service:
                      name: prints
                      port:
                        number: 80
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: prints
      spec:
        podSelector:
          matchLabels:
            app: prints
        ingress:
          - from:
              - namespaceSelector:
                  matchLabels:
                    kubernetes.io/metadata.name: ingress-nginx
            ports:
              - port: 8080
  run: |
    docker build -t prints:1 prints
    kubectl apply -f shop/
