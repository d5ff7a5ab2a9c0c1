title: Claim the right disk
type: practice
variables:
  class: [local, manual, basement]
task: >-
  This cluster has no storage driver, so its administrator has prepared three PersistentVolumes. `albums` is waiting for a claim named `pictures`.
  The gallery needs 20Gi, and the largest disk should stay free for the videos. Write the claim in `claim.yaml`.
stage: gallery-on-volume
cluster: {nodes: 1}
panels: [Storage, Cluster]
changes:
  pictures.yaml: |
    apiVersion: v1
    kind: PersistentVolume
    metadata: {name: disk-a}
    spec: {capacity: {storage: 10Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /mnt/a}}
    ---
    apiVersion: v1
    kind: PersistentVolume
    metadata: {name: disk-b}
    spec: {capacity: {storage: 30Gi}, accessModes: [ReadWriteOnce], storageClassName: $(class), hostPath: {path: /mnt/b}}
    ---
    apiVersion: v1
    kind: PersistentVolume
    metadata: {name: disk-c}
    spec: {capacity: {storage: 200Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /mnt/c}}
  standard.yaml: {'    storageclass.kubernetes.io/is-default-class: "true"': '    storageclass.kubernetes.io/is-default-class: "false"', ebs.csi.aws.com: kubernetes.io/no-provisioner}
prepare: [kubectl rollout status deployment/web]
files: {claim.yaml: ""}
opening: [kubectl get pv]
rules:
  allow: [{kind: PersistentVolume, fields: [spec.claimRef]}]
goals:
- goal: The claim `pictures` is bound, and `albums` has a ready Pod.
  feedback: A volume must match the claim in class and access mode, and be large enough. Most fields of a claim are immutable, so replace it.
  expect:
  - field: {kind: PersistentVolumeClaim, name: pictures, path: status.phase, equals: Bound}
  - field: {kind: Deployment, name: albums, path: status.readyReplicas, equals: 1}
  hints: [Compare your claim with the columns of `kubectl get pv`.]
- goal: Its volume has at least 20Gi, and is not the largest one.
  after: [1]
  feedback: A claim without a class matches only volumes without one, however large they are. **Undo** frees a volume again.
  expect: [{field: {kind: PersistentVolumeClaim, name: pictures, path: spec.volumeName, equals: disk-b}}]
  hints: ["Set `storageClassName: $(class)`."]
takeaway: "`albums` has its disk. A claim always gets a whole volume, so without the class, your 20Gi would have used up all 200."
solution:
  files:
    claim.yaml: |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: pictures
      spec:
        accessModes: [ReadWriteOnce]
        storageClassName: $(class)
        resources:
          requests:
            storage: 20Gi
  run: kubectl apply -f claim.yaml
