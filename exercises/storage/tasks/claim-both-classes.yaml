title: Put the archive on cheap disks
diagnosis: true
variables:
  claim: [old-photos, cold-photos, history]
  size: [500Gi, 750Gi, 900Gi]
task: >-
  The database already uses `fast-storage`. The Pod `archive` keeps $(size) of old photos that are rarely read, and it is waiting for
  a claim that nobody has written yet.
addons: [aws-ebs-csi-driver]
given:
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata: {name: fast-storage}
  provisioner: ebs.csi.aws.com
  parameters: {type: gp3}
  volumeBindingMode: WaitForFirstConsumer
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata: {name: bulk-storage}
  provisioner: ebs.csi.aws.com
  parameters: {type: st1}
  volumeBindingMode: WaitForFirstConsumer
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: orders-data}
  spec:
    accessModes: [ReadWriteOnce]
    storageClassName: fast-storage
    resources:
      requests: {storage: 5Gi}
- apiVersion: v1
  kind: Pod
  metadata: {name: orders}
  spec:
    containers:
    - name: redis
      image: redis:8.0
      volumeMounts:
      - {name: data, mountPath: /data}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: orders-data}
- apiVersion: v1
  kind: Pod
  metadata: {name: archive}
  spec:
    containers:
    - name: nginx
      image: nginx:1.27
      volumeMounts:
      - {name: data, mountPath: /data}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: $(claim)}
setup:
- run: 1m
files: {claim.yaml: ""}
opening:
- kubectl get pods,pvc
goals:
- goal: The Pod `archive` runs.
  feedback: "`kubectl describe pod archive` names the claim that it needs. If the claim exists, read its events."
  expect:
  - condition: {kind: Pod, name: archive, type: Ready}
  hints:
  - The claim must have the name that the Pod uses in `claimName`.
  - Adapt `orders-pvc.yaml` from the lesson. The name, the class and the size differ.
- goal: Its volume is a hard disk of $(size).
  after: [1]
  feedback: "`kubectl describe storageclass` shows the type of disk."
  expect:
  - field: {kind: PersistentVolumeClaim, name: $(claim), path: spec.storageClassName, equals: bulk-storage}
  - field: {kind: PersistentVolumeClaim, name: $(claim), path: status.capacity.storage, equals: $(size)}
  hints:
  - "`kubectl describe storageclass` shows the type of each class. `st1` is a hard disk."
  - The class of a claim is immutable. Select Undo, and apply a claim with that class and $(size).
solution:
  files:
    claim.yaml: |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: $(claim)
      spec:
        accessModes:
          - ReadWriteOnce
        storageClassName: bulk-storage
        resources:
          requests:
            storage: $(size)
  run: kubectl apply -f claim.yaml
takeaway: >-
  **Solved.** You wrote neither a PersistentVolume nor a command for the cloud. `kubectl get pv` shows one disk of each class.
