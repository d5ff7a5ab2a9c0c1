title: Claim a volume for the photos
type: practice
variables:
  name: [photos, pictures, images]
  class: [local-ssd, local-nvme, fast-disks]
task: >-
  An administrator has prepared three PersistentVolumes. The shop's photos need 20Gi, and the largest disk should stay free for the
  archive.
cluster: {nodes: 1}
given:
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: disk-1}
  spec:
    capacity: {storage: 10Gi}
    accessModes: [ReadWriteOnce]
    storageClassName: $(class)
    hostPath: {path: /mnt/disk-1}
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: disk-2}
  spec:
    capacity: {storage: 25Gi}
    accessModes: [ReadWriteOnce]
    storageClassName: $(class)
    hostPath: {path: /mnt/disk-2}
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: disk-3}
  spec:
    capacity: {storage: 500Gi}
    accessModes: [ReadWriteOnce]
    storageClassName: local-hdd
    hostPath: {path: /mnt/disk-3}
files:
  $(name).yaml: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: $(name)
    spec:
      accessModes:
        - ReadWriteOnce
      storageClassName: manual
      resources:
        requests:
          storage: 1Gi
opening:
- kubectl get pv
rules:
  allow:
  - kind: PersistentVolume
    fields: [spec.claimRef]
goals:
- goal: The claim `$(name)` is bound.
  feedback: >-
    A claim binds only to a volume of its own class that has its access mode and at least its size. To change a claim that exists, delete it
    first.
  expect:
  - field: {kind: PersistentVolumeClaim, name: $(name), path: status.phase, equals: Bound}
  hints:
  - Compare the file with the classes and sizes in `kubectl get pv`.
  - Change the class name and the size in the file before you apply it.
- goal: Its volume has at least 20Gi, and is not the largest one.
  after: [1]
  feedback: A claim gets the smallest volume of its class that is large enough.
  expect:
  - field: {kind: PersistentVolumeClaim, name: $(name), path: spec.volumeName, equals: disk-2}
  hints:
  - A claim gets the smallest matching volume. Select Undo, and request exactly what you need.
solution:
  files:
    $(name).yaml: |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: $(name)
      spec:
        accessModes:
          - ReadWriteOnce
        storageClassName: $(class)
        resources:
          requests:
            storage: 20Gi
  run: kubectl apply -f $(name).yaml
walkthrough:
- diagnose: Note the class and the sizes.
  run: kubectl get pv
  shows: $(class)
- fix: A claim gets the smallest volume of its class that is large enough.
- verify: The claim is bound, and the largest volume is still available.
  run: kubectl get pv
  shows: Bound
