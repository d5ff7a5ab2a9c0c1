title: Keep the data
type: milestone
minutes: 30
task: |
  `albums` and Redis both keep their data in `/data`. Give them the claims `pictures` and `orders`, and write these in `shop/storage.yaml`.

  This cluster has no default class. Its class `shared` provides network file systems, and the driver `ebs.csi.aws.com` can create disks. Check uploads the pictures itself. If your own gallery is empty, run:

  `kubectl exec -n studio photographer -- curl -sS -X POST http://albums.shop/samples`
files:
  shop/storage.yaml: ""
goals:
- goal: The gallery keeps its pictures when `albums` moves to another node.
  feedback: Files outlast their Pod only on a claim that is mounted where the program writes. `kubectl logs deployment/albums` shows whether it may.
  feedback_fields: [volumes, volumeMounts, securityContext]
  test: Move albums
  do:
  - start_visitors: http://web.shop
  - show: The photographer has uploaded the pictures.
  - shell: |
      kubectl cordon $(kubectl get pods -n shop -l app=albums -o jsonpath='{.items[*].spec.nodeName}' | cut -d ' ' -f 1) || true
      kubectl delete pods -n shop -l app=albums
  - run: 1m
  - show: The Pod of **albums** is replaced by one on another node.
  expect: [{gallery: 6}]
  hints:
  - Write the claim `pictures`, and mount it at `/data` in `shop/albums.yaml`.
  - "The shop runs as the user 10001. `fsGroup: 10001` in the Pod's `securityContext` lets it write to a new volume."
- goal: Pods on several nodes can use the claim `pictures` at once, so that `albums` can have a second replica.
  after: [1]
  feedback: The access mode of a claim says on how many nodes it can be mounted, and its class must provide storage that can do this.
  expect:
  - field: {kind: PersistentVolumeClaim, namespace: shop, name: pictures, path: status.accessModes, includes: ReadWriteMany}
  hints:
  - A disk is attached to one node at a time. Which class provides something else?
  - "Use the class `shared` and the access mode `ReadWriteMany`. To change the claim in your own cluster, select **Undo** until it is gone."
- goal: The orders survive an update that moves Redis to another node.
  feedback: Redis needs a claim at `/data`, and its old Pod must let go of the disk. A rolling update keeps that Pod until the new one is ready.
  feedback_fields: [volumes, volumeMounts, strategy]
  test: Move Redis
  do:
  - start_visitors: http://web.shop
  - order_prints: 3
  - run: 1m
  - show: Customers order **3 prints**, and get them.
  - shell: |
      kubectl cordon $(kubectl get pods -n shop -l app=redis -o jsonpath='{.items[0].spec.nodeName}')
      kubectl rollout restart -n shop deployment/redis || kubectl rollout restart -n shop statefulset/redis
  - run: 1m
  - show: Redis is updated, and its new Pod has to run on **another node**.
  expect:
  - count: {kind: Pod, namespace: shop, selector: app=redis, equals: 1}
  - count: {kind: Pod, namespace: shop, selector: app=redis, where: {status.phase: Running}, equals: 1}
  - printed: 3
  hints:
  - Write a class and the claim `orders`, and mount the claim at `/data` in `shop/redis.yaml`.
  - The old Pod must stop before the new one can have the disk. Give the Deployment the strategy `Recreate`.
- goal: Redis uses the claim `orders`, which has an SSD.
  after: [3]
  do: [{kubectl: "get pods -n shop -l app=redis -o jsonpath={..claimName}"}]
  feedback: A claim gets the type of disk that its class asks the driver for. No class in this cluster provides disks until you write one.
  expect:
  - field: {kind: PersistentVolumeClaim, namespace: shop, name: orders, path: "metadata.annotations['volume.kubernetes.io/storage-provisioner']", equals: ebs.csi.aws.com}
  - output: {contains: orders}
  - provisioned: {claim: orders, namespace: shop, parameter: type, default: gp3, one_of: [gp3, gp2, io1, io2]}
  hints: ["Write a StorageClass with the provisioner `ebs.csi.aws.com` and the `type` `gp3`, and name it in the claim."]
- goal: That disk would survive the deletion of its claim.
  after: [4]
  feedback: A volume gets its reclaim policy from its class, and the default is to delete the disk with the claim.
  causes:
  - when: [{count: {kind: PersistentVolume, where: {spec.claimRef.name: orders, spec.persistentVolumeReclaimPolicy: Delete}, equals: 1}}]
    text: The volume of the claim `orders` has the reclaim policy `Delete`, which it got from its class.
  do:
  - shell: kubectl get pv $(kubectl get pvc -n shop orders -o jsonpath='{.spec.volumeName}') -o jsonpath='{.spec.persistentVolumeReclaimPolicy}'
  expect: [{output: {stdout: Retain}}]
  hints: ["The goals apply your files to a new cluster, so here it is enough to set the `reclaimPolicy` of your class."]
takeaway: >-
  Pictures and orders now outlive their Pods and their nodes. Neither Deployment names a disk, so on another cloud, only your class would
  have to change.
panels: [Storage, Shop, Cluster]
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
      reclaimPolicy: Retain
      volumeBindingMode: WaitForFirstConsumer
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
- replace:
  - "mountPath: /data\n      volumes:\n        - name: data\n          persistentVolumeClaim:\n            claimName: pictures"
  - "mountPath: /mnt\n      volumes:\n        - name: data\n          persistentVolumeClaim:\n            claimName: pictures"
  fails: [1]
  misconception: A volume keeps the data wherever it is mounted.
  outcome: "`albums` writes to `/data`, which is outside the volume. The pictures are lost with the Pod."
- replace: ["Recreate", "RollingUpdate"]
  fails: [3]
  misconception: Two nodes can share a disk during an update.
  outcome: The disk can be attached to only one node. The new Pod waits for the disk, and the old Pod keeps it until the new one is ready.
- replace: ["reclaimPolicy: Retain", "reclaimPolicy: Delete"]
  fails: [5]
  misconception: A persistent volume always outlives its claim.
  outcome: With the reclaim policy `Delete`, deleting the claim also deletes the disk and its data.
- replace: ["storageClassName: shared", "storageClassName: fast-storage"]
  fails: [1, 3]
  misconception: A claim can get `ReadWriteMany` from any class.
  outcome: This class provides disks, and only one node can mount such a disk. The claim `pictures` stays `Pending`, and `albums` cannot start.
