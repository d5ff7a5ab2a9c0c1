title: Provide the volume that a claim asks for
type: practice
variables:
  name: [scans, proofs, negatives]
task: >-
  This time, you are the administrator. A developer's claim `$(name)` is `Pending`, and you may not change it. Your first attempt at a
  PersistentVolume does not match it.
cluster: {nodes: 1}
given:
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: $(name)}
  spec:
    accessModes: [ReadWriteMany]
    storageClassName: shared
    selector:
      matchLabels: {department: print}
    resources:
      requests: {storage: 8Gi}
files:
  volume.yaml: |
    apiVersion: v1
    kind: PersistentVolume
    metadata:
      name: $(name)-1
    spec:
      capacity:
        storage: 8G
      accessModes:
        - ReadWriteOnce
      storageClassName: shared
      hostPath:
        path: /mnt/$(name)-1
opening:
- kubectl apply -f volume.yaml
- kubectl get pv,pvc
rules:
  limits:
  - {says: you may not change it, kind: PersistentVolumeClaim}
goals:
- goal: The claim `$(name)` is bound.
  feedback: Go through the five conditions with `kubectl get pvc $(name) -o yaml`. Three of them fail at first.
  expect:
  - field: {kind: PersistentVolumeClaim, name: $(name), path: status.phase, equals: Bound}
  hints:
  - Compare the access modes, the selector and the unit of the size.
  - "`8G` is 8,000,000,000 bytes, which is less than `8Gi`. The PV also needs a label in its `metadata`."
solution:
  files:
    volume.yaml: |
      apiVersion: v1
      kind: PersistentVolume
      metadata:
        name: $(name)-1
        labels:
          department: print
      spec:
        capacity:
          storage: 8Gi
        accessModes:
          - ReadWriteMany
        storageClassName: shared
        hostPath:
          path: /mnt/$(name)-1
  run: kubectl apply -f volume.yaml
walkthrough:
- diagnose: Read everything that the claim asks for.
  run: kubectl get pvc $(name) -o yaml
  shows: ["- ReadWriteMany", "storage:", "department: print"]
- fix: The volume needs that access mode, that label, and at least that size.
- verify: The claim is bound.
  run: kubectl get pvc
  shows: Bound
