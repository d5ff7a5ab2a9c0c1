title: Limit one StorageClass with a quota
type: exercise
minutes: 10
objectives:
- Write a ResourceQuota that limits the storage of one class.
variables:
  team: [red, blue, green]
  gold: [gold, fast, premium]
  limit:
  - {all: 100Gi, most: 60Gi, rest: 40Gi, mebibytes: 102400Mi}
  - {all: 200Gi, most: 150Gi, rest: 50Gi, mebibytes: 204800Mi}
  - {all: 80Gi, most: 50Gi, rest: 30Gi, mebibytes: 81920Mi}
task: |
  Volumes of the StorageClass `$(gold)` are expensive, so the namespace `$(team)` gets a budget for them. The ResourceQuota in the
  editor is a first draft.
starter: |
  apiVersion: v1
  kind: ResourceQuota
  metadata:
    name: storage
    namespace: $(team)
  spec:
    hard:
      requests.storage: $(limit.all)
opening:
- kubectl get storageclasses
cluster: {nodes: 1, start_delays: false}
given:
- {apiVersion: v1, kind: Namespace, metadata: {name: $(team)}}
- {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: $(gold)}, provisioner: disks.example.com}
- {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: silver}, provisioner: disks.example.com}
parts:
- type: manifest
  kinds: [ResourceQuota]
wait: 10s
goals:
- id: other-classes
  points: 4
  goal: The namespace has one ResourceQuota. It does not limit other classes such as `silver`, the number of claims, or anything else.
  field: spec.hard
  explanation: Other classes and the number of claims are not limited.
  feedback: There must be one ResourceQuota in $(team), and it must limit only the storage of the class $(gold).
  do:
  - create:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: much, namespace: $(team)}
      spec: {storageClassName: silver, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Ti}}}
  - kubectl: get resourcequotas -n $(team) -o jsonpath='{.items[*].spec.hard}'
  expect:
  - exists: {kind: PersistentVolumeClaim, name: much, namespace: $(team)}
  - count: {kind: ResourceQuota, namespace: $(team), equals: 1}
  - output: {matches: '\{"$(gold)[^"]*/requests.storage":"[^"]*"\}'}
  hints:
  - The key `requests.storage` counts the claims of all classes together.
  - &hint-1 Some quota keys begin with the name of a class.
  - &hint-2 Use the key `$(gold).storageclass.storage.k8s.io/requests.storage`.
- id: limit-enforced
  points: 4
  goal: The claims of the class `$(gold)` cannot request more than $(limit.all) in total.
  field: spec.hard
  after: [other-classes]
  explanation: A claim that exceeds the limit by one byte is rejected.
  feedback: The key of a limit for one class begins with that class's name.
  do:
  - kubectl:
      command: apply -f -
      may_fail: true
      stdin:
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: one, namespace: $(team)}
        spec:
          storageClassName: $(gold)
          accessModes: [ReadWriteOnce]
          resources: {requests: {storage: $(limit.most)}}
  - kubectl:
      command: apply -f -
      may_fail: true
      stdin:
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: two, namespace: $(team)}
        spec:
          storageClassName: $(gold)
          accessModes: [ReadWriteOnce]
          resources: {requests: {storage: $(limit.rest)}}
  - kubectl:
      command: apply -f -
      may_fail: true
      stdin:
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: three, namespace: $(team)}
        spec: {storageClassName: $(gold), accessModes: [ReadWriteOnce], resources: {requests: {storage: '1'}}}
  expect:
  - absent: {kind: PersistentVolumeClaim, name: three, namespace: $(team)}
  hints:
  - *hint-1
  - *hint-2
- id: limit-reachable
  points: 4
  goal: They can request the full $(limit.all).
  field: spec.hard
  after: [limit-enforced]
  explanation: The namespace can request the full $(limit.all).
  feedback: "`G` is a smaller unit than `Gi`."
  do:
  - kubectl:
      command: apply -f -
      may_fail: true
      stdin:
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: one, namespace: $(team)}
        spec:
          storageClassName: $(gold)
          accessModes: [ReadWriteOnce]
          resources: {requests: {storage: $(limit.most)}}
  - kubectl:
      command: apply -f -
      may_fail: true
      stdin:
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: two, namespace: $(team)}
        spec:
          storageClassName: $(gold)
          accessModes: [ReadWriteOnce]
          resources: {requests: {storage: $(limit.rest)}}
  expect:
  - exists: {kind: PersistentVolumeClaim, name: one, namespace: $(team)}
  - exists: {kind: PersistentVolumeClaim, name: two, namespace: $(team)}
  hints:
  - Compare `Hard` in `kubectl describe quota` with $(limit.all), including the unit.

solution: |
  apiVersion: v1
  kind: ResourceQuota
  metadata:
    name: storage
    namespace: $(team)
  spec:
    hard:
      $(gold).storageclass.storage.k8s.io/requests.storage: $(limit.all)
walkthrough:
- fix: "`requests.storage` counts all classes. With the name of a class in front, it counts only that one."
- verify: The quota has this one limit.
  run: kubectl describe quota -n $(team)
  shows: $(limit.all)
alternatives:
- description: The quota can have any name.
  answer: |
    apiVersion: v1
    kind: ResourceQuota
    metadata: {name: expensive-disks, namespace: $(team)}
    spec: {hard: {$(gold).storageclass.storage.k8s.io/requests.storage: $(limit.all)}}
- description: The limit can use another unit.
  answer: |
    apiVersion: v1
    kind: ResourceQuota
    metadata: {name: storage, namespace: $(team)}
    spec: {hard: {$(gold).storageclass.storage.k8s.io/requests.storage: $(limit.mebibytes)}}
wrong_answers:
- misconception: A large limit for all classes is the same as no limit.
  fails: other-classes
  answer: |
    apiVersion: v1
    kind: ResourceQuota
    metadata: {name: storage, namespace: $(team)}
    spec: {hard: {$(gold).storageclass.storage.k8s.io/requests.storage: $(limit.all), requests.storage: 100Ti}}
- misconception: Limiting the number of claims limits their size.
  fails: other-classes
  answer: |
    apiVersion: v1
    kind: ResourceQuota
    metadata: {name: storage, namespace: $(team)}
    spec: {hard: {$(gold).storageclass.storage.k8s.io/persistentvolumeclaims: 2}}
- misconception: A quota applies to every namespace.
  fails: other-classes
  answer: |
    apiVersion: v1
    kind: ResourceQuota
    metadata: {name: storage, namespace: default}
    spec: {hard: {$(gold).storageclass.storage.k8s.io/requests.storage: $(limit.all)}}
- misconception: The key needs only the name of the class.
  fails: limit-enforced
  answer: |
    apiVersion: v1
    kind: ResourceQuota
    metadata: {name: storage, namespace: $(team)}
    spec: {hard: {$(gold)/requests.storage: $(limit.all)}}
- misconception: The limit applies to each claim separately.
  fails: limit-reachable
  answer: |
    apiVersion: v1
    kind: ResourceQuota
    metadata: {name: storage, namespace: $(team)}
    spec: {hard: {$(gold).storageclass.storage.k8s.io/requests.storage: $(limit.most)}}
equivalent_mutants:
- {mutation: set metadata.name to *, reason: The name of the object does not matter.}
