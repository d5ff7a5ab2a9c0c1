# One broken cluster per chapter. `title`, `cluster`, `files` and `opening` are those of a task (docs/tasks.md).
# `about` names the object to explain. In an example without it, the API server rejects manifest.yaml.
- name: taints
  title: A GPU Pod stays Pending
  chapter: 03-taints-and-tolerations/00-overview.ipynb
  cluster:
    nodes:
    - cpu-1
    - {name: gpu-1, taints: ["gpu=true:NoSchedule"], labels: {pool: gpu}}
  files:
    manifest.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: train
      spec:
        selector:
          matchLabels: {app: train}
        template:
          metadata:
            labels: {app: train}
          spec:
            nodeSelector:
              pool: gpu
            containers:
            - name: main
              image: nginx:1.27
            tolerations:
            - key: gpu
              value: "True"
              effect: NoSchedule
  opening:
  - kubectl apply -f manifest.yaml
  about: deployment/train
- name: concepts
  title: A Service refuses connections
  chapter: 01-core-concepts/00-overview.ipynb
  cluster: {nodes: 2}
  files:
    manifest.yaml: |
      apiVersion: v1
      kind: Service
      metadata:
        name: web
      spec:
        selector:
          app: wbe
        ports:
        - port: 80
  opening:
  - kubectl create deployment web --image=nginx:1.27 --replicas=2
  - kubectl apply -f manifest.yaml
  about: service/web
- name: annotations
  title: An annotation is rejected
  chapter: 02-annotations/00-overview.ipynb
  cluster: {nodes: 1}
  files:
    manifest.yaml: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: web
        annotations:
          example.com/revision: 42
      spec:
        containers:
        - name: main
          image: nginx:1.27
- name: storage
  title: A database never starts
  chapter: 04-storage-classes/00-overview.ipynb
  cluster: {nodes: 2}
  files:
    manifest.yaml: |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        storageClassName: fast
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 1Gi
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: db
      spec:
        containers:
        - name: main
          image: postgres:17
          env:
          - name: POSTGRES_PASSWORD
            value: secret
          volumeMounts:
          - name: data
            mountPath: /var/lib/postgresql/data
        volumes:
        - name: data
          persistentVolumeClaim:
            claimName: data
  opening:
  - kubectl apply -f manifest.yaml
  about: pod/db
- name: netpol
  title: A connection times out
  chapter: 05-network-policies/00-overview.ipynb
  cluster: {nodes: 2}
  files:
    manifest.yaml: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: web
      spec:
        podSelector:
          matchLabels:
            app: web
        policyTypes: [Ingress]
        ingress:
        - from:
          - podSelector:
              matchLabels:
                app: shop
    shop.yaml: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: shop
        labels:
          role: shop
      spec:
        initContainers:
        - name: wait-for-web
          image: busybox:1.37
          command: [sh, -c, "until wget -q -T 2 -O- http://web; do sleep 2; done"]
        containers:
        - name: main
          image: nginx:1.27
  opening:
  - kubectl create deployment web --image=nginx:1.27
  - kubectl expose deployment web --port=80
  - kubectl apply -f manifest.yaml
  - kubectl apply -f shop.yaml
  about: pod/shop
- name: rbac
  title: A pipeline is forbidden
  chapter: 06-rbac/00-overview.ipynb
  cluster: {nodes: 1}
  files:
    manifest.yaml: |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata:
        name: ci
      subjects:
      - kind: ServiceAccount
        name: ci
        namespace: default
      roleRef:
        apiGroup: rbac.authorization.k8s.io
        kind: ClusterRole
        name: deployer
  opening:
  - kubectl create serviceaccount ci
  - kubectl create role deployer --verb=get,list,update --resource=deployments
  - kubectl apply -f manifest.yaml
  - kubectl auth can-i list deployments --as=system:serviceaccount:default:ci
  about: rolebinding/ci
- name: gc
  title: An object is never deleted
  chapter: 07-garbage-collection/00-overview.ipynb
  cluster: {nodes: 1}
  files:
    manifest.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: settings
        finalizers:
        - example.com/backup
      data:
        color: blue
  opening:
  - kubectl apply -f manifest.yaml
  - kubectl delete configmap settings --wait=false
  about: configmap/settings
- name: keda
  title: An autoscaler does nothing
  chapter: 08-event-driven-scaling/00-overview.ipynb
  cluster: {nodes: 2}
  files:
    manifest.yaml: |
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata:
        name: web
      spec:
        scaleTargetRef:
          apiVersion: apps/v1
          kind: Deployment
          name: web
        minReplicas: 1
        maxReplicas: 5
        metrics:
        - type: Resource
          resource:
            name: cpu
            target:
              type: Utilization
              averageUtilization: 60
  opening:
  - kubectl create deployment web --image=nginx:1.27
  - kubectl apply -f manifest.yaml
  - sleep 60
  about: hpa/web
- name: etcd
  title: An update is rejected
  chapter: 09-etcd/00-overview.ipynb
  cluster: {nodes: 1}
  files:
    manifest.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: settings
        resourceVersion: "1"
      data:
        color: green
  opening:
  - kubectl create configmap settings --from-literal=color=blue
- name: distroless
  title: A container cannot start
  chapter: 10-distroless-images/00-overview.ipynb
  cluster: {nodes: 1}
  files:
    manifest.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: app
      spec:
        selector:
          matchLabels: {app: app}
        template:
          metadata:
            labels: {app: app}
          spec:
            containers:
            - name: main
              image: gcr.io/distroless/static-debian12
              command: [sh, -c, "echo ready; sleep 3600"]
  opening:
  - kubectl apply -f manifest.yaml
  about: deployment/app
- name: troubleshooting
  title: Pods are running but not ready
  chapter: 12-troubleshooting/00-overview.ipynb
  cluster: {nodes: 2}
  files:
    manifest.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: shop
      spec:
        replicas: 2
        selector:
          matchLabels: {app: shop}
        template:
          metadata:
            labels: {app: shop}
          spec:
            containers:
            - name: main
              image: nginx:1.27
              readinessProbe:
                httpGet:
                  port: 8080
  opening:
  - kubectl create service clusterip shop --tcp=80
  - kubectl apply -f manifest.yaml
  - sleep 60
  about: service/shop
