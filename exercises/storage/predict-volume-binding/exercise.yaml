title: Predict which volume a claim gets
kind: predict
terminal: false
minutes: 10
objectives:
- Apply the rules that match a PersistentVolumeClaim to a PersistentVolume.
variables:
  plain:
  - {large: pv-a, small: pv-d, request: 4Gi, orders: pv-a, logs: pv-d}
  - {large: pv-a, small: pv-d, request: 2Gi, orders: pv-d, logs: pv-a}
  - {large: pv-d, small: pv-a, request: 4Gi, orders: pv-d, logs: pv-a}
  - {large: pv-d, small: pv-a, request: 2Gi, orders: pv-a, logs: pv-d}
  special:
  - {shared: pv-b, reserved: pv-c, fast: pv-e, requested: fast, cache: pv-e}
  - {shared: pv-b, reserved: pv-c, fast: pv-e, requested: fast-ssd, cache: none}
  - {shared: pv-c, reserved: pv-e, fast: pv-b, requested: fast, cache: pv-b}
  - {shared: pv-c, reserved: pv-e, fast: pv-b, requested: fast-ssd, cache: none}
  - {shared: pv-e, reserved: pv-b, fast: pv-c, requested: fast, cache: pv-c}
  - {shared: pv-e, reserved: pv-b, fast: pv-c, requested: fast-ssd, cache: none}
task: |
  An administrator has created five PersistentVolumes. The cluster has no StorageClass.

  | PersistentVolume | Capacity | Access modes | Other fields |
  |---|---|---|---|
  | `$(plain.large)` | 20Gi | ReadWriteOnce | None |
  | `$(special.shared)` | 5Gi | ReadWriteOnce, ReadWriteMany | None |
  | `$(plain.small)` | 3Gi | ReadWriteOnce | None |
  | `$(special.reserved)` | 10Gi | ReadWriteOnce | `claimRef` with the namespace `default` and the name `invoices` |
  | `$(special.fast)` | 8Gi | ReadWriteOnce | `storageClassName: fast` |

  Five claims are created in the namespace `default`, one at a time, in the order of the questions. A claim has no
  `storageClassName` unless its question says so. Predict the result for each claim.
cluster: {nodes: 1, start_delays: false}
given:
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: $(plain.large)}
  spec: {capacity: {storage: 20Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /srv}}
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: $(special.shared)}
  spec: {capacity: {storage: 5Gi}, accessModes: [ReadWriteOnce, ReadWriteMany], hostPath: {path: /srv}}
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: $(plain.small)}
  spec: {capacity: {storage: 3Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /srv}}
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: $(special.reserved)}
  spec:
    capacity: {storage: 10Gi}
    accessModes: [ReadWriteOnce]
    hostPath: {path: /srv}
    claimRef: {namespace: default, name: invoices}
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: $(special.fast)}
  spec: {capacity: {storage: 8Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /srv}, storageClassName: fast}
parts:
- type: choice
  then:
  - create:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: orders}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: $(plain.request)}}}
  - run: 15s
  - create:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: photos}
      spec: {accessModes: [ReadWriteMany], resources: {requests: {storage: 4Gi}}}
  - run: 15s
  - create:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: invoices}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  - run: 15s
  - create:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: logs}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 3Gi}}}
  - run: 15s
  - create:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: cache}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 1Gi}}
        storageClassName: $(special.requested)
wait: 15s
goals:
- id: orders
  points: 2
  question: The claim `orders` requests $(plain.request) with ReadWriteOnce. What happens?
  explanation: It gets the smallest volume that is large enough, among those with the fewest access modes.
  feedback: First exclude the volumes that do not match. Then compare access modes before sizes.
  options:
    pv-a:
      text: It is bound to `pv-a`.
      expect:
      - field: {kind: PersistentVolumeClaim, name: orders, path: spec.volumeName, equals: pv-a}
    pv-b:
      text: It is bound to `pv-b`.
      expect:
      - field: {kind: PersistentVolumeClaim, name: orders, path: spec.volumeName, equals: pv-b}
    pv-c:
      text: It is bound to `pv-c`.
      expect:
      - field: {kind: PersistentVolumeClaim, name: orders, path: spec.volumeName, equals: pv-c}
    pv-d:
      text: It is bound to `pv-d`.
      expect:
      - field: {kind: PersistentVolumeClaim, name: orders, path: spec.volumeName, equals: pv-d}
    pv-e:
      text: It is bound to `pv-e`.
      expect:
      - field: {kind: PersistentVolumeClaim, name: orders, path: spec.volumeName, equals: pv-e}
    none:
      text: It stays Pending.
      expect:
      - field: {kind: PersistentVolumeClaim, name: orders, path: status.phase, equals: Pending}
  hints: &hints
  - >-
    A volume must have the class, the access modes and at least the size that the claim requests. A volume that an earlier claim has
    taken is no longer available.
  - Among the matching volumes, those with the fewest access modes are preferred. The smallest of them is chosen.
  - A volume with a `claimRef` is reserved for that claim. Class names must be exactly equal.
- id: photos
  points: 2
  question: The claim `photos` requests 4Gi with ReadWriteMany. What happens?
  explanation: Only one volume supports ReadWriteMany.
  feedback: A volume must support every requested access mode, and it may support others too.
  options:
    pv-a:
      text: It is bound to `pv-a`.
      expect:
      - field: {kind: PersistentVolumeClaim, name: photos, path: spec.volumeName, equals: pv-a}
    pv-b:
      text: It is bound to `pv-b`.
      expect:
      - field: {kind: PersistentVolumeClaim, name: photos, path: spec.volumeName, equals: pv-b}
    pv-c:
      text: It is bound to `pv-c`.
      expect:
      - field: {kind: PersistentVolumeClaim, name: photos, path: spec.volumeName, equals: pv-c}
    pv-d:
      text: It is bound to `pv-d`.
      expect:
      - field: {kind: PersistentVolumeClaim, name: photos, path: spec.volumeName, equals: pv-d}
    pv-e:
      text: It is bound to `pv-e`.
      expect:
      - field: {kind: PersistentVolumeClaim, name: photos, path: spec.volumeName, equals: pv-e}
    none:
      text: It stays Pending.
      expect:
      - field: {kind: PersistentVolumeClaim, name: photos, path: status.phase, equals: Pending}
  hints: *hints
- id: invoices
  points: 2
  question: The claim `invoices` requests 1Gi with ReadWriteOnce. What happens?
  explanation: A volume that is reserved for a claim is chosen before all others.
  feedback: Check whether a volume is reserved for this claim.
  options:
    pv-a:
      text: It is bound to `pv-a`.
      expect:
      - field: {kind: PersistentVolumeClaim, name: invoices, path: spec.volumeName, equals: pv-a}
    pv-b:
      text: It is bound to `pv-b`.
      expect:
      - field: {kind: PersistentVolumeClaim, name: invoices, path: spec.volumeName, equals: pv-b}
    pv-c:
      text: It is bound to `pv-c`.
      expect:
      - field: {kind: PersistentVolumeClaim, name: invoices, path: spec.volumeName, equals: pv-c}
    pv-d:
      text: It is bound to `pv-d`.
      expect:
      - field: {kind: PersistentVolumeClaim, name: invoices, path: spec.volumeName, equals: pv-d}
    pv-e:
      text: It is bound to `pv-e`.
      expect:
      - field: {kind: PersistentVolumeClaim, name: invoices, path: spec.volumeName, equals: pv-e}
    none:
      text: It stays Pending.
      expect:
      - field: {kind: PersistentVolumeClaim, name: invoices, path: status.phase, equals: Pending}
  hints: *hints
- id: logs
  points: 2
  question: The claim `logs` requests 3Gi with ReadWriteOnce. What happens?
  explanation: It gets the remaining volume without a class. The request is a minimum.
  feedback: Check which volumes are still available, have no class, and have at least 3Gi.
  options:
    pv-a:
      text: It is bound to `pv-a`.
      expect:
      - field: {kind: PersistentVolumeClaim, name: logs, path: spec.volumeName, equals: pv-a}
    pv-b:
      text: It is bound to `pv-b`.
      expect:
      - field: {kind: PersistentVolumeClaim, name: logs, path: spec.volumeName, equals: pv-b}
    pv-c:
      text: It is bound to `pv-c`.
      expect:
      - field: {kind: PersistentVolumeClaim, name: logs, path: spec.volumeName, equals: pv-c}
    pv-d:
      text: It is bound to `pv-d`.
      expect:
      - field: {kind: PersistentVolumeClaim, name: logs, path: spec.volumeName, equals: pv-d}
    pv-e:
      text: It is bound to `pv-e`.
      expect:
      - field: {kind: PersistentVolumeClaim, name: logs, path: spec.volumeName, equals: pv-e}
    none:
      text: It stays Pending.
      expect:
      - field: {kind: PersistentVolumeClaim, name: logs, path: status.phase, equals: Pending}
  hints: *hints
- id: cache
  points: 2
  question: 'The claim `cache` requests 1Gi with ReadWriteOnce and `storageClassName: $(special.requested)`. What happens?'
  explanation: The class names must be equal. For static provisioning, the StorageClass does not have to exist.
  feedback: Compare the class name of the claim with that of each volume.
  options:
    pv-a:
      text: It is bound to `pv-a`.
      expect:
      - field: {kind: PersistentVolumeClaim, name: cache, path: spec.volumeName, equals: pv-a}
    pv-b:
      text: It is bound to `pv-b`.
      expect:
      - field: {kind: PersistentVolumeClaim, name: cache, path: spec.volumeName, equals: pv-b}
    pv-c:
      text: It is bound to `pv-c`.
      expect:
      - field: {kind: PersistentVolumeClaim, name: cache, path: spec.volumeName, equals: pv-c}
    pv-d:
      text: It is bound to `pv-d`.
      expect:
      - field: {kind: PersistentVolumeClaim, name: cache, path: spec.volumeName, equals: pv-d}
    pv-e:
      text: It is bound to `pv-e`.
      expect:
      - field: {kind: PersistentVolumeClaim, name: cache, path: spec.volumeName, equals: pv-e}
    none:
      text: It stays Pending.
      expect:
      - field: {kind: PersistentVolumeClaim, name: cache, path: status.phase, equals: Pending}
  hints: *hints

solution: |
  orders: $(plain.orders)
  photos: $(special.shared)
  invoices: $(special.reserved)
  logs: $(plain.logs)
  cache: $(special.cache)
no_alternatives_reason: Each question has one correct answer.
wrong_answers:
- misconception: Only the size of a volume matters, and not its access modes.
  fails: orders
  answer: |
    orders: $(special.shared)
    photos: $(special.shared)
    invoices: $(special.reserved)
    logs: $(plain.logs)
    cache: $(special.cache)
- misconception: A volume must have exactly the requested access modes.
  fails: photos
  answer: |
    orders: $(plain.orders)
    photos: none
    invoices: $(special.reserved)
    logs: $(plain.logs)
    cache: $(special.cache)
- misconception: A volume with a claimRef cannot be bound.
  fails: invoices
  answer: |
    orders: $(plain.orders)
    photos: $(special.shared)
    invoices: none
    logs: $(plain.logs)
    cache: $(special.cache)
- misconception: A claim with a class can use a volume without a class.
  fails: cache
  answer: |
    orders: $(plain.orders)
    photos: $(special.shared)
    invoices: $(special.reserved)
    logs: $(plain.logs)
    cache: $(plain.small)
