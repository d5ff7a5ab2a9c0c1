title: Which accidents do the pictures survive?
type: experiment
task: >-
  The program `albums` keeps the shop's six pictures. It runs in a **container**, inside a **Pod** on the machine `n1`, and Kubernetes replaces both freely.
  A Pod can also use a disk, a **volume**, which it asks for with a **claim** (PVC). A **StorageClass** says how such disks are made and removed.
stage: gallery
cluster: {nodes: 1}
panels: [Storage]
changes:
  web.yaml: {"replicas: 2": "replicas: 1"}
setup: [{kubectl: delete deployment/albums storageclass/standard}, {run: 10s}]
files:
  albums.yaml: |
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata:
      name: disks
    provisioner: ebs.csi.aws.com
    volumeBindingMode: WaitForFirstConsumer
    reclaimPolicy: Delete
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: albums
    spec:
      selector:
        matchLabels:
          app: albums
      template:
        metadata:
          labels:
            app: albums
        spec:
          securityContext:
            fsGroup: 10001
          containers:
            - name: albums
              image: photo-shop:1.0
              args: [albums]
controls:
- label: The pictures are in
  lines: '^ +args:.*(\n.+)*'
  options:
    the container: |2
                args: [albums]
    the Pod: |2
                args: [albums]
                volumeMounts:
                  - {name: data, mountPath: /data}
            volumes:
              - name: data
                emptyDir: {}
    a claimed disk: |2
                args: [albums]
                volumeMounts:
                  - {name: data, mountPath: /data}
            volumes:
              - name: data
                persistentVolumeClaim: {claimName: pictures}
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: pictures}
      spec:
        storageClassName: disks
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 5Gi}}
- label: A disk that loses its claim is
  of: StorageClass
  field: reclaimPolicy
  options: {deleted: Delete, kept: Retain}
parts:
- type: shell
  then: [{run: 10s}, {shell: "kubectl exec photographer -- curl -sS -m 2 -X POST http://albums/samples || true"}]
wait: 0s
goals:
- goal: Do they survive a new container, as after a crash?
  do:
  - &before {show: "`albums` has **six pictures**."}
  # Another image makes the kubelet replace the container, and keeps the Pod.
  - kubectl: set image pod -l app=albums albums=photo-shop:2.0
  - run: 1s
  - show: The container is **replaced**, and the Pod stays.
  - run: 20s
  - show: Kubernetes has started a **new container** in the same Pod.
  expect: [{gallery: 6}]
  explanation: They are outside the container, so the new container finds them.
  causes:
  - when: &in-container [{field: {kind: Deployment, name: albums, path: spec.template.spec.volumes, absent: true}}]
    text: A new container starts with fresh files. Whatever the old one wrote is gone.
- goal: Do they survive a new Pod, as in every update?
  do:
  - *before
  - kubectl: delete pod -l app=albums --wait=false
  - show: The Pod is **replaced**.
  - run: 15s
  - show: A **new Pod** has replaced the old one.
  expect: [{gallery: 6}]
  explanation: The claim outlives the Pod, and leads the new Pod to the same disk.
  causes:
  - when: *in-container
    text: The container and its files are deleted with the Pod.
  - when: [{field: {kind: Deployment, name: albums, path: spec.template.spec.volumes, includes: {emptyDir: {}}}}]
    text: An `emptyDir` is a folder that belongs to one Pod. The new Pod gets an empty one.
- goal: Do they survive when `albums` and all claims are deleted?
  do:
  - *before
  - kubectl: delete deployment albums
  - run: 5s
  - show: Somebody deletes `albums` by mistake.
  - kubectl: delete pvc --all --wait=false
  - run: 5s
  - show: Somebody has deleted `albums`, and then **every claim**.
  expect: [{on_volume: {pictures: 6}}]
  explanation: With `Retain`, the disk is only released. The shop is down, but you can get the pictures back.
  causes:
  - when: [{event: {kind: PersistentVolumeClaim, name: pictures, reason: ProvisioningSucceeded}}]
    text: The StorageClass says `Delete`, so the disk is destroyed together with its claim.
  - when: [{count: {kind: PersistentVolume, equals: 0}}]
    text: They were never on a disk, so there is nothing to keep.
takeaway: "Data lives as long as its place does: the container, the Pod, the claim, or a retained disk."
