title: Storage for a shop in two zones
type: exercise
minutes: 20
objectives:
- Translate requirements into the fields of two StorageClasses.
variables:
  zones: {shuffle: [zone-a, zone-b]}
  photos: [thumbnails, previews, cache]
  database: [database, records, ledger]
task: |
  The shop has moved to a cluster with two zones, where a disk can be attached only in its own zone. Node selectors keep `albums` in
  `$(zones.0)` and Redis in `$(zones.1)`. Neither starts, because their claims name classes that do not exist yet.

  Write both classes for the provisioner `ebs.csi.aws.com`. In this shop, the claim `pictures` holds only copies that the photographer can
  upload again, while the claim `orders` has the only record of who has paid. A disk keeps the settings with which it was created, so select
  **Undo** before you try other ones.

  Do not change or delete any object that already exists. Give the classes only the settings that the goals need.
stage: orders-on-volume
cluster:
  nodes:
  - {name: n1, labels: {topology.kubernetes.io/zone: zone-a}}
  - {name: n2, labels: {topology.kubernetes.io/zone: zone-b}}
panels: [Storage, Cluster]
changes:
  pictures.yaml: {"spec:\n": "spec:\n  storageClassName: $(photos)\n"}
  orders.yaml: {"spec:\n": "spec:\n  storageClassName: $(database)\n"}
  albums.yaml: {"    spec:\n": "    spec:\n      nodeSelector:\n        topology.kubernetes.io/zone: $(zones.0)\n"}
  redis.yaml: {"    spec:\n": "    spec:\n      nodeSelector:\n        topology.kubernetes.io/zone: $(zones.1)\n"}
prepare: [sleep 20]
starter: |
  # Write the two StorageClasses.
opening: ["kubectl get pods,pvc"]
parts:
- type: manifest
  kinds: [StorageClass]
  subject: objects
rules:
  limits:
  - {says: "Do not change or delete any object that already exists", rule: scope}
  - {says: "Give the classes only the settings that the goals need", rule: settings}
goals:
- id: shop-runs
  points: 4
  goal: The photographer can upload pictures, and orders are printed.
  feedback: A claim names its class exactly, and the class names its driver. Read `kubectl events --types=Warning`.
  test: Open the shop
  do:
  - shell: kubectl exec photographer -- curl -s -m 3 -X POST http://albums/samples || true
  - order_prints: 2
  - run: 30s
  expect: [{gallery: 6}, {printed: 2}]
  hints: ["`kubectl get pvc` shows the names of the two classes. Each disk must be created in the zone of its Pod."]
- id: zones
  points: 2
  goal: Neither class creates a disk before it is known in which zone the Pod runs.
  field: volumeBindingMode
  feedback: By default, a disk is created as soon as its claim exists, in any zone.
  expect:
  - field: {kind: StorageClass, name: $(photos), path: volumeBindingMode, equals: WaitForFirstConsumer}
  - field: {kind: StorageClass, name: $(database), path: volumeBindingMode, equals: WaitForFirstConsumer}
  hints: ["Both classes need `volumeBindingMode: WaitForFirstConsumer`."]
- id: expands
  points: 2
  goal: The disk of the orders can grow.
  field: allowVolumeExpansion
  feedback: A volume can be expanded only if its class allows it.
  causes:
  - when: [{field: {kind: StorageClass, name: $(database), path: allowVolumeExpansion, absent: true}}]
    text: The test has asked for 9Gi, but the class `$(database)` does not allow expansion.
  do:
  - kubectl: {command: 'patch pvc orders -p ''{"spec":{"resources":{"requests":{"storage":"9Gi"}}}}''', may_fail: true}
  - run: 2m
  expect: [{field: {kind: PersistentVolumeClaim, name: orders, path: status.capacity.storage, equals: 9Gi}}]
  hints: ["Give `$(database)` `allowVolumeExpansion: true`."]
- id: deletion
  points: 4
  goal: If the shop and its claims are deleted, you keep paying only for the disk that cannot be replaced.
  field: reclaimPolicy
  feedback: A volume gets the reclaim policy of its class, which is `Delete` by default.
  test: Delete the claims
  do:
  - shell: kubectl delete deployment albums redis; kubectl delete pvc pictures orders; sleep 60
  - show: Both **claims** have been deleted.
  expect:
  - count: {kind: PersistentVolume, where: {spec.storageClassName: $(database), status.phase: Released}, equals: 1}
  - count: {kind: PersistentVolume, where: {spec.storageClassName: $(photos)}, equals: 0}
  hints: ["Give only `$(database)` `reclaimPolicy: Retain`."]
takeaway: >-
  Each disk is in the zone of its Pod, and only the orders outlive their claim. `Retain` protects against a deleted claim, but not against
  a failed zone or a bad write, so the orders still need a backup.
solution: |
  apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    name: $(database)
  provisioner: ebs.csi.aws.com
  reclaimPolicy: Retain
  volumeBindingMode: WaitForFirstConsumer
  allowVolumeExpansion: true
  ---
  apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    name: $(photos)
  provisioner: ebs.csi.aws.com
  reclaimPolicy: Delete
  volumeBindingMode: WaitForFirstConsumer
alternatives:
- description: Delete is the default reclaim policy.
  replace: ["reclaimPolicy: Delete\n", ""]
- description: The other class may allow expansion too.
  append: "allowVolumeExpansion: true"
wrong_answers:
- replace: [WaitForFirstConsumer, Immediate]
  misconception: A volume moves to the zone of its Pod.
- replace: ["allowVolumeExpansion: true\n", ""]
  fails: expands
  misconception: Every volume can be expanded.
- replace: ["reclaimPolicy: Retain\n", ""]
  fails: deletion
  misconception: Volumes are retained by default.
- replace: ["reclaimPolicy: Delete", "reclaimPolicy: Retain"]
  fails: deletion
  misconception: Retain is the right policy for every class.
equivalent_mutants:
- {mutation: "StorageClass: drop reclaimPolicy", reason: Delete is the default.}
