title: Choose from another team's classes
type: exercise
minutes: 20
objectives:
- Read what a StorageClass provides from its fields, and not from its name.
- Choose a class and an access mode from the way in which a workload uses its data.
variables:
  class: {shuffle: [amber, cobalt, indigo, jade, slate]}
  need:
  - {pictures: "The pictures are the only originals, so their volume must survive if its claim is deleted.", policy: Retain, other: Delete, left: 1}
  - {pictures: "The photographer can upload the pictures again, so nobody wants to pay for their volume after its claim is deleted.", policy: Delete, other: Retain, left: 0}
  size: [20Gi, 30Gi, 50Gi]
task: |
  The shop has moved to the company's shared cluster, where only the platform team may write StorageClasses. Their names say nothing, and
  nobody has documented them. The driver `ebs.csi.aws.com` creates disks, and `efs.csi.aws.com` creates network file systems.

  `albums` and Redis are waiting for their claims. Write both.

  - `albums` runs on both nodes, and needs $(size). $(need.pictures)
  - Redis needs 2Gi on an SSD. It has the only record of who has paid.

  The class of a claim cannot be changed, so select **Undo** before you try another one.

  Do not change or delete any object that already exists.
stage: orders-on-volume
cluster: {nodes: 2, provisioners: [efs.csi.aws.com]}
panels: [Storage, Cluster]
setup:
- shell: |
    kubectl scale deployment albums redis --replicas=0
    kubectl delete pvc pictures orders
    kubectl delete storageclass standard
- create: {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: $(class.0)}, provisioner: efs.csi.aws.com, reclaimPolicy: $(need.policy), volumeBindingMode: WaitForFirstConsumer}
- create: {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: $(class.1)}, provisioner: efs.csi.aws.com, reclaimPolicy: $(need.other), volumeBindingMode: WaitForFirstConsumer}
- create: {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: $(class.2)}, provisioner: ebs.csi.aws.com, parameters: {type: gp3}, reclaimPolicy: Retain, volumeBindingMode: WaitForFirstConsumer}
- create: {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: $(class.3), annotations: {storageclass.kubernetes.io/is-default-class: "true"}}, provisioner: ebs.csi.aws.com, parameters: {type: gp3}, volumeBindingMode: WaitForFirstConsumer}
- create: {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: $(class.4)}, provisioner: ebs.csi.aws.com, parameters: {type: sc1}, reclaimPolicy: Retain, volumeBindingMode: WaitForFirstConsumer}
- shell: |
    kubectl patch deployment albums -p '{"spec":{"replicas":2,"template":{"spec":{"topologySpreadConstraints":[{"maxSkew":1,"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"DoNotSchedule","labelSelector":{"matchLabels":{"app":"albums"}}}]}}}}'
    kubectl scale deployment redis --replicas=1
    sleep 20
starter: |
  # Write the two PersistentVolumeClaims.
opening: [kubectl get pods]
parts:
- type: manifest
  kinds: [PersistentVolumeClaim]
  subject: objects
rules:
  limits:
  - {says: "Do not change or delete any object that already exists", rule: scope}
goals:
- id: gallery
  points: 4
  goal: Both Pods of `albums` are ready, on a volume of $(size), and visitors see the pictures that the photographer uploads.
  feedback: A Pod names its claim exactly. Pods on two nodes need an access mode that allows this, and a driver that can provide it.
  test: Upload the pictures
  do:
  - shell: kubectl exec photographer -- curl -s -m 3 -X POST http://albums/samples || true
  - show: The **photographer** uploads six pictures.
  expect: [{all_ready: {kind: Deployment, name: albums}}, {gallery: 6}]
  check: the_pictures_share_a_volume
  hints:
  - "`kubectl describe deployment albums` shows the name of the claim, and `kubectl get storageclasses` the driver of each class."
  - A disk can be attached to only one node. Ask a class of network file systems for `ReadWriteMany`.
- id: orders
  points: 3
  goal: Redis is ready, and keeps the orders on an SSD of 2Gi.
  feedback: The parameters of a class decide the type of its disks. `kubectl describe storageclasses` shows them.
  causes:
  - when: [{field: {kind: PersistentVolumeClaim, name: orders, path: spec.storageClassName, one_of: [$(class.0), $(class.1)]}}]
    text: The class of the claim `orders` creates network file systems, which are slower than an SSD.
  - when: [{field: {kind: PersistentVolumeClaim, name: orders, path: spec.storageClassName, equals: $(class.4)}}]
    text: The class `$(class.4)` creates disks of the type `sc1`, which are slow hard disks of at least 125Gi.
  check: the_orders_are_on_an_ssd
  hints: ["`kubectl get storageclasses` does not show the parameters. Describe the classes, and look for an SSD type such as `gp3`."]
- id: deletion
  points: 3
  goal: If both claims are deleted, exactly the volumes whose data cannot be replaced remain.
  after: [gallery, orders]
  feedback: A volume gets the reclaim policy of its class. A claim that names no class gets the default one.
  causes:
  - when: [{field: {kind: PersistentVolumeClaim, name: orders, path: spec.storageClassName, equals: $(class.3)}}]
    text: The claim `orders` has the default class, `$(class.3)`, whose reclaim policy is `Delete`. The record of who has paid is destroyed with the claim.
  - when: [{field: {kind: PersistentVolumeClaim, name: pictures, path: spec.storageClassName, equals: $(class.1)}}]
    text: The claim `pictures` has the class `$(class.1)`, whose reclaim policy is `$(need.other)`. $(need.pictures)
  test: Delete the claims
  do:
  - shell: kubectl delete deployment albums redis; kubectl delete pvc pictures orders; sleep 60
  - show: Both **claims** have been deleted.
  check: only_originals_remain
  hints: ["For each claim, two classes have the right kind of storage. Compare their `RECLAIMPOLICY` in `kubectl get storageclasses`."]
takeaway: >-
  Each workload has the storage that it needs. The default class would have started Redis too, and nothing would have warned you before the
  orders were lost. In an unfamiliar cluster, read the driver, the parameters and the reclaim policy of a class before you use it.
solution: |
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: pictures
  spec:
    storageClassName: $(class.0)
    accessModes: [ReadWriteMany]
    resources:
      requests:
        storage: $(size)
  ---
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: orders
  spec:
    storageClassName: $(class.2)
    accessModes: [ReadWriteOnce]
    resources:
      requests:
        storage: 2Gi
alternatives:
- description: Redis can have its disk for one Pod only.
  replace: [ReadWriteOnce, ReadWriteOncePod]
- description: The size can be written in another unit.
  replace: ["storage: 2Gi", "storage: 2048Mi"]
wrong_answers:
- replace: ["$(class.0)", "$(class.2)"]
  fails: gallery
  misconception: Any class can provide `ReadWriteMany`.
  lasting_harm: &harm A claim keeps its class, and is not deleted while a Pod uses it. Undo removes it.
- replace: ["  storageClassName: $(class.2)\n", ""]
  fails: deletion
  misconception: The default class is a safe choice for a database.
  lasting_harm: *harm
- replace: ["$(class.2)", "$(class.4)"]
  fails: orders
  misconception: Classes with the same driver create the same disks.
  lasting_harm: *harm
- replace: ["$(class.0)", "$(class.1)"]
  fails: deletion
  misconception: The reclaim policy matters only for databases.
  lasting_harm: *harm
