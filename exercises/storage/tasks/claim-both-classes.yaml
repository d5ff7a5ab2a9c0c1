title: Put the archive on cheap disks
diagnosis: true
variables:
  claim: [old-photos, cold-photos, history]
  size: [500Gi, 750Gi, 900Gi]
  fault:
  - {name: no-claim, class: bulk-storage, file: "", opening: ["kubectl get pods,pvc"], command: apply}
  - name: unknown-class
    class: cold-storage
    file: |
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
    opening: [kubectl apply -f claim.yaml, "kubectl get pods,pvc"]
    command: replace --force
  - name: no-class
    class: economy
    file: |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: $(claim)
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: $(size)
    opening: [kubectl apply -f claim.yaml, "kubectl get pods,pvc"]
    command: replace --force
task: >-
  The database already uses `fast-storage`. The Pod `archive` keeps $(size) of old photos that are rarely read, and it is waiting for
  its storage. Its claim belongs in `claim.yaml`.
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
  metadata: {name: $(fault.class)}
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
files: {claim.yaml: $(fault.file)}
opening: $(fault.opening)
goals:
- goal: The Pod `archive` runs.
  feedback: "`kubectl describe pod archive` names the claim that it needs. If the claim exists, read its events."
  expect:
  - condition: {kind: Pod, name: archive, type: Ready}
  hints:
  - "`kubectl describe pod archive` names the claim that the Pod needs. If that claim exists, read its events too."
  - when: no-claim
    hint: Adapt `orders-pvc.yaml` from the lesson. The name, the class and the size differ.
  - when: [unknown-class, no-class]
    hint: The claim must name a class from `kubectl get storageclass`. Recreate it with `kubectl replace --force -f claim.yaml`.
- goal: Its volume is a hard disk of $(size), and its claim is `Bound`.
  after: [1]
  feedback: "`kubectl describe storageclass` shows the type of disk."
  expect:
  - field: {kind: PersistentVolumeClaim, name: $(claim), path: spec.storageClassName, equals: $(fault.class)}
  - field: {kind: PersistentVolumeClaim, name: $(claim), path: status.capacity.storage, equals: $(size)}
  - field: {kind: PersistentVolumeClaim, name: $(claim), path: metadata.deletionTimestamp, absent: true}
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
        storageClassName: $(fault.class)
        resources:
          requests:
            storage: $(size)
  run: kubectl $(fault.command) -f claim.yaml
walkthrough:
- symptom: The Pod `archive` has no node.
  run: kubectl get pods
  shows: Pending
- diagnose: The scheduler waits for the Pod's claim.
  run: kubectl describe pod archive
  shows: ["ClaimName:", "FailedScheduling"]
- diagnose: The claim names a class that this cluster does not have.
  when: unknown-class
  run: kubectl describe pvc $(claim)
  shows: not found
- diagnose: The claim names no class, and this cluster has no default one.
  when: no-class
  run: kubectl describe pvc $(claim)
  shows: no storage class
- diagnose: Compare the classes. `gp3` is an SSD, and `st1` is a cheap hard disk.
  run: kubectl describe storageclass
  shows: ["Name:", "type="]
- fix: Write a claim with the name that the Pod uses, and the class of the hard disks.
  when: no-claim
- fix: Name the class of the hard disks. The claim has no data yet, so it is safe to recreate it.
  when: [unknown-class, no-class]
- verify: The claim is bound, and the Pod runs.
  run: kubectl get pods,pvc
  shows: ["archive 1/1", "$(claim) Bound"]
takeaway: >-
  **Solved.** You wrote neither a PersistentVolume nor a command for the cloud. `kubectl get pv` shows one disk of each class.
