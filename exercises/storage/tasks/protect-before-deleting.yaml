title: Retire a namespace, but keep the invoices
variables:
  name: [old-shop, legacy, shop-v1]
task: >-
  The namespace `$(name)` is no longer needed, and its disks cost money. The law requires you to keep the invoices. Think before you
  delete; here, unlike in production, you have Undo.
addons: [aws-ebs-csi-driver]
given:
- apiVersion: v1
  kind: Namespace
  metadata: {name: $(name)}
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata: {name: standard}
  provisioner: ebs.csi.aws.com
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: invoices, namespace: $(name)}
  spec:
    accessModes: [ReadWriteOnce]
    storageClassName: standard
    resources:
      requests: {storage: 5Gi}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: thumbnails, namespace: $(name)}
  spec:
    accessModes: [ReadWriteOnce]
    storageClassName: standard
    resources:
      requests: {storage: 200Gi}
setup:
- run: 1m
opening:
- kubectl get pvc -n $(name)
rules:
  allow:
  - {kind: Namespace, name: $(name)}
  - {kind: PersistentVolumeClaim, namespace: $(name)}
  - {kind: PersistentVolume}
goals:
- goal: The namespace `$(name)` is gone, and the volume of the invoices still exists.
  feedback: Deleting a namespace deletes its claims. What does `kubectl get pv` say will happen then?
  expect:
  - absent: {kind: Namespace, name: $(name)}
  - count:
      kind: PersistentVolume
      where: {spec.claimRef.name: invoices}
      equals: 1
  hints:
  - Change the reclaim policy of one PV before you delete the namespace. The column `VOLUME` has its name.
  - Use `kubectl patch pv` as in the lesson, or `kubectl edit pv NAME`.
- goal: The disk of the thumbnails has been deleted with its volume.
  after: [1]
  feedback: With `Retain`, you continue to pay for the disk.
  expect:
  - count:
      kind: PersistentVolume
      where: {spec.claimRef.name: thumbnails}
      equals: 0
  hints:
  - Read `RECLAIM POLICY` in `kubectl get pv`. Only the volume of the invoices needs `Retain`.
solution: |-
  PV=$(kubectl get pvc invoices -n $(name) -o jsonpath='{.spec.volumeName}')
  kubectl patch pv $PV -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
  kubectl delete namespace $(name)
walkthrough:
- diagnose: With the reclaim policy `Delete`, this disk would go with its claim.
  run: kubectl get pv
  shows: Delete*invoices
- fix: Change the policy of that volume first.
- verify: It is the only one left.
  run: kubectl get pv
  shows: Retain Released
wrong_answers:
- answer: kubectl delete namespace $(name)
  fails: [1]
  misconception: A cluster-scoped PV survives the deletion of a namespace.
unsafe_detours:
  wrong answer 1: The disk of the invoices is deleted.
