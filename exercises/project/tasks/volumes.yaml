title: Keep the data
minutes: 20
task: |
  Run `kubectl delete pods -l app=albums`, and watch the gallery. Both `albums` and Redis keep their data in `/data`. The StorageClass `shared` provides a network file system, and the driver `ebs.csi.aws.com` provides disks. To upload the pictures again, run:

  `kubectl exec -n studio photographer -- curl -sS -X POST http://albums.shop/samples`
files:
  shop/storage.yaml: ""
goals:
- goal: The claim `pictures` has the class `shared`, and Pods on several nodes can write to it.
  expect:
  - field: {kind: PersistentVolumeClaim, namespace: shop, name: pictures, path: spec.storageClassName, equals: shared}
  - field: {kind: PersistentVolumeClaim, namespace: shop, name: pictures, path: status.accessModes, includes: ReadWriteMany}
  hints: ["The access mode is `ReadWriteMany`. To change a claim, delete it and apply the file again."]
- goal: The gallery keeps its pictures when `albums` moves to another node.
  feedback: Upload the pictures, and read `kubectl logs deployment/albums`.
  do:
  - shell: kubectl cordon `kubectl get pods -n shop -l app=albums -o jsonpath='{.items[0].spec.nodeName}'`
  - kubectl: delete pods -n shop -l app=albums
  - run: 1m
  - {kubectl: {command: "exec -n default visitor -- curl -sS -m 3 http://web.shop", may_fail: true}}
  expect: [{output: {contains: "Pictures: alps"}}]
  hints: ["Mount the claim at `/data`.", "The shop runs as the user 10001. `fsGroup: 10001` in the Pod's `securityContext` lets it write to a new volume."]
- goal: The claim `orders` has your own class `fast-storage`, with disks of the type `gp3`.
  expect:
  - field: {kind: StorageClass, name: fast-storage, path: parameters.type, equals: gp3}
  - field: {kind: PersistentVolumeClaim, namespace: shop, name: orders, path: spec.storageClassName, equals: fast-storage}
  hints: ["The type belongs under `parameters`. A disk supports only `ReadWriteOnce`."]
- goal: The orders survive when an update moves Redis to another node.
  after: [3]
  do:
  - {kubectl: {command: "exec -n default visitor -- curl -sS -m 3 -d picture=alps http://web.shop/orders", may_fail: true}}
  - run: 1m
  - shell: kubectl cordon `kubectl get pods -n shop -l app=redis -o jsonpath='{.items[0].spec.nodeName}'`
  - kubectl: rollout restart -n shop deployment/redis
  - kubectl: rollout status -n shop deployment/redis --timeout=2m
  - run: 10s
  - {kubectl: {command: "exec -n default visitor -- curl -sS -m 3 -u staff:sesame http://web.shop/staff", may_fail: true}}
  expect:
  - output: {contains: 1 printed}
  - field: {kind: PersistentVolumeClaim, namespace: shop, name: orders, path: status.phase, equals: Bound}
  hints: ["A disk is attached to one node at a time, so the old Pod must stop before the new one can start.", "Mount the claim at `/data`, and give the Deployment the strategy `Recreate`."]
takeaway: Pictures and orders now outlive the Pods that store them.
panels: [Shop, Storage, Cluster]
solution:
  files:
    shop/albums.yaml: |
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
              - name: photo-shop
                image: photo-shop:1.0
                args: [albums]
                resources:
                  requests:
                    cpu: 100m
                    memory: 64Mi
                  limits:
                    memory: 128Mi
                readinessProbe:
                  httpGet:
                    path: /readyz
                    port: 8080
                  periodSeconds: 5
                lifecycle:
                  preStop:
                    sleep:
                      seconds: 5
                volumeMounts:
                  - name: data
                    mountPath: /data
            volumes:
              - name: data
                persistentVolumeClaim:
                  claimName: pictures
            securityContext:
              fsGroup: 10001
    shop/redis.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: redis
      spec:
        replicas: 1
        strategy:
          type: Recreate
        selector:
          matchLabels:
            app: redis
        template:
          metadata:
            labels:
              app: redis
          spec:
            containers:
              - name: redis
                image: redis:8.0
                args: [redis-server, --appendonly, 'yes', --requirepass, $(REDIS_PASSWORD)]
                env:
                  - name: REDIS_PASSWORD
                    valueFrom:
                      secretKeyRef:
                        name: passwords
                        key: redis
                resources:
                  requests:
                    cpu: 100m
                    memory: 64Mi
                  limits:
                    memory: 128Mi
                readinessProbe:
                  tcpSocket:
                    port: 6379
                volumeMounts:
                  - name: data
                    mountPath: /data
            volumes:
              - name: data
                persistentVolumeClaim:
                  claimName: orders
    shop/storage.yaml: |
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata:
        name: fast-storage
      provisioner: ebs.csi.aws.com
      parameters:
        type: gp3
        encrypted: "true"
      reclaimPolicy: Delete
      volumeBindingMode: WaitForFirstConsumer
      allowVolumeExpansion: true
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: orders
      spec:
        storageClassName: fast-storage
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 1Gi
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: pictures
      spec:
        storageClassName: shared
        accessModes: [ReadWriteMany]
        resources:
          requests:
            storage: 5Gi
  run: |
    kubectl apply -f shop/
    sleep 30
    kubectl exec -n studio photographer -- curl -sS -X POST http://albums.shop/samples
walkthrough:
- fix: The orders need a fast disk, and the pictures a file system that several nodes can share.
  edit: shop/storage.yaml
- fix: A disk is attached to one node at a time, so the old Redis Pod must stop before the new one starts.
  edit: shop/redis.yaml
- fix: "`fsGroup` lets the unprivileged user of `albums` write to its volume. The volume is empty, so upload the pictures again."
- verify: Both claims are bound.
  run: kubectl get pvc
  shows: Bound
wrong_answers:
- replace: ["mountPath: /data", "mountPath: /mnt"]
  fails: [2, 4]
  misconception: A volume keeps the data wherever it is mounted.
- replace: ["Recreate", "RollingUpdate"]
  fails: [4]
  misconception: Two nodes can share a disk during an update.
