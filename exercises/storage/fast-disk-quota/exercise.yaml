title: A budget for the fast disks
type: exercise
minutes: 15
objectives:
- Limit one StorageClass with a ResourceQuota.
- Size a quota from what already exists.
variables:
  gold: [gold, fast, premium]
  disk:
  - {now: 20Gi, more: 10Gi, all: 30Gi, mebibytes: 30720Mi, decimal: 30G}
  - {now: 50Gi, more: 30Gi, all: 80Gi, mebibytes: 81920Mi, decimal: 80G}
  - {now: 40Gi, more: 60Gi, all: 100Gi, mebibytes: 102400Mi, decimal: 100G}
task: |
  In another cluster, somebody put an archive on the StorageClass `$(gold)`, which is meant for the database, and the bill tripled. Give the shop's
  namespace, `default`, a budget for that class: what it has now, and $(disk.more) more for Redis to grow. The pictures must be free to
  grow on the other class. The ResourceQuota in the editor is Theo's first draft.

  Change no existing object other than the one in the editor. Only its limits need to change.
stage: orders-on-volume
cluster: {nodes: 1}
panels: [Storage, Cluster]
given:
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata: {name: $(gold)}
  provisioner: ebs.csi.aws.com
  parameters: {type: gp3}
  volumeBindingMode: WaitForFirstConsumer
  allowVolumeExpansion: true
changes:
  orders.yaml: {"spec:\n": "spec:\n  storageClassName: $(gold)\n", 1Gi: $(disk.now)}
starter: |
  apiVersion: v1
  kind: ResourceQuota
  metadata:
    name: storage
  spec:
    hard:
      requests.storage: $(disk.more)
opening: [kubectl get storageclasses]
parts:
- type: manifest
  kinds: [ResourceQuota]
rules:
  limits:
  - {says: "Change no existing object other than the one in the editor", rule: scope}
  - {says: "Only its limits need to change", rule: [maintenance, settings]}
wait: 10s
goals:
- id: other-classes
  points: 3
  goal: The namespace has one ResourceQuota, which limits nothing but the storage of the class `$(gold)`.
  field: spec.hard
  feedback: The key `requests.storage` counts the claims of all classes together.
  do: [{kubectl: "get resourcequotas -o jsonpath='{.items[*].spec.hard}'"}]
  expect:
  - count: {kind: ResourceQuota, equals: 1}
  - output: {matches: '\{"$(gold)[^"]*/requests.storage":"[^"]*"\}'}
  hints: ["Use the key `$(gold).storageclass.storage.k8s.io/requests.storage`."]
- id: room
  points: 4
  goal: The claim `orders` can grow by $(disk.more).
  field: spec.hard
  after: [other-classes]
  feedback: A quota also counts the claims that existed before it, and `G` is a smaller unit than `Gi`.
  do:
  - &grow {kubectl: {command: "patch pvc orders -p '{\"spec\":{\"resources\":{\"requests\":{\"storage\":\"$(disk.all)\"}}}}'", may_fail: true}}
  expect: [{field: {kind: PersistentVolumeClaim, name: orders, path: spec.resources.requests.storage, equals: $(disk.all)}}]
  hints: ["Add $(disk.more) to what `kubectl get pvc` shows for that class."]
- id: enforced
  points: 3
  goal: After that, the class has no room for any other claim.
  field: spec.hard
  after: [room]
  feedback: Only the claims of this class count against its limit.
  do:
  - *grow
  - kubectl:
      command: apply -f -
      may_fail: true
      stdin:
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: archive}
        spec: {storageClassName: $(gold), accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
  expect: [{absent: {kind: PersistentVolumeClaim, name: archive}}]
  hints: ["The limit is $(disk.all)."]
takeaway: >-
  The expensive class has a ceiling, and the pictures have none. A quota does not reserve anything, though: another claim could still use
  up the room that you left for Redis.
solution: |
  apiVersion: v1
  kind: ResourceQuota
  metadata:
    name: storage
  spec:
    hard:
      $(gold).storageclass.storage.k8s.io/requests.storage: $(disk.all)
alternatives:
- description: The quota can have any name.
  replace: ["name: storage", "name: expensive-disks"]
- description: The limit can use another unit.
  replace: [$(disk.all), $(disk.mebibytes)]
wrong_answers:
- replace: [$(disk.all), $(disk.more)]
  fails: room
  misconception: A quota counts only what is requested after it was created.
- replace: [$(disk.all), $(disk.decimal)]
  fails: room
  misconception: G and Gi are the same unit.
- replace: ["$(gold).storageclass.storage.k8s.io/", ""]
  fails: other-classes
  misconception: A limit for all classes is the same as a limit for one.
equivalent_mutants:
- {mutation: set metadata.name to *, reason: The name does not matter.}
