# The order book outlives its pod, and with Retain even its claim. The quota limits what all claims may cost.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: fast-storage}
provisioner: ebs.csi.aws.com
parameters: {type: gp3}
reclaimPolicy: Retain
volumeBindingMode: WaitForFirstConsumer
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: volumes}
spec: {hard: {fast-storage.storageclass.storage.k8s.io/requests.storage: 100Gi}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: order-book}
spec:
  capacity: {storage: 20Gi}
  accessModes: [ReadWriteOnce]
  persistentVolumeReclaimPolicy: Retain
  storageClassName: fast-storage
  claimRef: {namespace: default, name: orders}
  csi: {driver: ebs.csi.aws.com, volumeHandle: vol-0123}
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [a]}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: orders}
spec:
  accessModes: [ReadWriteOnce]
  storageClassName: fast-storage
  resources: {requests: {storage: 20Gi}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: orders}
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector: {matchLabels: {app: orders}}
  template:
    metadata: {labels: {app: orders}}
    spec:
      terminationGracePeriodSeconds: 5
      containers:
      - {name: orders, image: "busybox:1.37", command: [sleep, infinity], volumeMounts: [{name: book, mountPath: /book}]}
      volumes: [{name: book, persistentVolumeClaim: {claimName: orders}}]
