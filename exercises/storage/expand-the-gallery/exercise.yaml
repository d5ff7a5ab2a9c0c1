title: More room for the pictures
type: exercise
minutes: 15
objectives:
- Expand a volume that is in use.
- Find what counts against a storage quota, and decide what may be deleted.
variables:
  size: [{new: 20Gi, quota: 24Gi}, {new: 30Gi, quota: 34Gi}, {new: 60Gi, quota: 64Gi}]
  old: {shuffle: [export-a, export-b]}
task: |
  The photographer is back from a long trip, and the claim `pictures` needs $(size.new) instead of 5Gi. The driver can expand a disk while it
  is in use. You administer the StorageClass, but the namespace's quota is not yours to change.

  Theo says that any claim that is not annotated with `shop.example/keep` and that no Pod uses may be deleted.

  Change nothing else.
stage: gallery-on-volume
cluster: {nodes: 1}
panels: [Storage, Cluster]
setup:
- create:
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: $(old.0), annotations: {shop.example/keep: The tax office may ask for these invoices.}}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 4Gi}}}
- create:
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: $(old.1)}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 4Gi}}}
- kubectl: create quota storage --hard=requests.storage=$(size.quota)
- run: 10s
opening: ["kubectl get pvc,storageclasses"]
rules:
  allow:
  - {kind: StorageClass, name: standard, fields: [allowVolumeExpansion]}
  - {kind: PersistentVolumeClaim, name: pictures, fields: [spec.resources, metadata.annotations]}
  - {kind: PersistentVolumeClaim, name: $(old.0)}
  - {kind: PersistentVolumeClaim, name: $(old.1)}
  limits:
  - {says: "the namespace's quota is not yours to change", kind: ResourceQuota}
  - {says: "Change nothing else", rule: scope}
wait: 2m
goals:
- id: expandable
  points: 1
  goal: The StorageClass of `pictures` lets its claims grow.
  feedback: The API server refuses a larger request unless the class of the claim allows expansion.
  expect: [{field: {kind: StorageClass, name: standard, path: allowVolumeExpansion, equals: true}}]
  hints: ["Read `kubectl explain storageclass.allowVolumeExpansion`."]
- id: room
  points: 2
  goal: The claim that may be deleted no longer counts toward the quota.
  feedback: A quota counts the requests of all claims in its namespace, whether a Pod uses them or not.
  expect: [{absent: {kind: PersistentVolumeClaim, name: $(old.1)}}]
  hints: ["`kubectl describe pvc` shows the annotations of each claim, and which Pods use it."]
- id: expanded
  points: 3
  goal: The claim `pictures` has exactly $(size.new), and visitors still see the six pictures.
  feedback: A claim grows only if its class allows expansion, and if the quota has room for the requests of all claims together.
  expect:
  - field: {kind: PersistentVolumeClaim, name: pictures, path: status.capacity.storage, equals: $(size.new)}
  - field: {kind: PersistentVolumeClaim, name: pictures, path: spec.resources.requests.storage, equals: $(size.new)}
  - gallery: 6
  hints:
  - Raise `spec.resources.requests.storage` with `kubectl edit pvc pictures`, and read the error. There are two obstacles.
  - "`allowVolumeExpansion` can be set on an existing class. `kubectl describe quota` shows how much is used."
- id: invoices
  points: 4
  goal: Every claim that has to be kept still exists.
  after: [room]
  feedback: "`kubectl describe pvc` shows the annotations of each claim, and which Pods use it. **Undo** brings a claim back."
  expect: [{field: {kind: PersistentVolumeClaim, name: $(old.0), path: "metadata.annotations['shop.example/keep']", contains: tax office}}]
  hints: ["Delete only `$(old.1)`."]
takeaway: >-
  The disk has grown under the running Pod. It can never shrink again, and the quota counts what claims request, whether or not anything
  uses them.
solution: |
  kubectl patch storageclass standard -p '{"allowVolumeExpansion":true}'
  kubectl delete pvc $(old.1)
  kubectl patch pvc pictures -p '{"spec":{"resources":{"requests":{"storage":"$(size.new)"}}}}'
alternatives:
- description: A volume can be expanded in several steps.
  replace: ["kubectl delete", "kubectl patch pvc pictures -p '{\"spec\":{\"resources\":{\"requests\":{\"storage\":\"10Gi\"}}}}'\nkubectl delete"]
- description: The Pod may be replaced afterward.
  append: kubectl rollout restart deployment albums
wrong_answers:
- replace: ["kubectl patch storageclass standard -p '{\"allowVolumeExpansion\":true}'\n", ""]
  fails: [expandable, expanded]
  misconception: Every claim can be expanded.
- replace: ["kubectl delete pvc $(old.1)\n", ""]
  fails: [room, expanded]
  misconception: A quota applies only to new claims.
- replace: ["pvc $(old.1)", "pvc $(old.0) $(old.1)"]
  fails: invoices
  misconception: A claim that no Pod uses is not needed.
  lasting_harm: It deletes the claim that must be kept.
equivalent_mutants:
- {mutation: "swap `kubectl patch storageclass *` and `kubectl delete pvc *`", reason: The two obstacles are independent.}
