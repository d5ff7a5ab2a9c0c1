title: Fix four claims that do not get their volumes
type: exercise
minutes: 15
objectives:
- Find the rule that prevents a claim from binding to a volume.
- Distinguish an omitted `storageClassName` from an empty one.
variables:
  class: [{name: archive, typo: archiv}, {name: bronze, typo: bronce}, {name: cold, typo: could}]
  disk: [{label: magnetic, typo: magnetik}, {label: optical, typo: optikal}, {label: ceramic, typo: keramic}]
task: |
  An administrator has created four PersistentVolumes. Each is meant for the claim with the same name, but three claims stay
  Pending. The fourth got a new, empty volume from the cluster's default StorageClass.

  | PersistentVolume | Capacity | Access mode | Class | Labels |
  |---|---|---|---|---|
  | `videos` | 100Gi | ReadWriteOnce | `$(class.name)` | None |
  | `invoices` | 10Gi | ReadWriteOnce | None | None |
  | `maps` | 20Gi | ReadWriteOnce | `manual` | None |
  | `backups` | 40Gi | ReadWriteOnce | `tape` | `disk: $(disk.label)` |

  Most fields of a claim are immutable. Delete only the claims that are still wrong, because deleting a bound one leaves its volume
  Released.
starter: |
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: videos
  spec:
    accessModes:
      - ReadWriteOnce
    storageClassName: $(class.typo)
    resources:
      requests:
        storage: 100Gi
  ---
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: invoices
  spec:
    accessModes:
      - ReadWriteOnce
    resources:
      requests:
        storage: 10Gi
  ---
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: maps
  spec:
    accessModes:
      - ReadWriteMany
    storageClassName: manual
    resources:
      requests:
        storage: 20Gi
  ---
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: backups
  spec:
    accessModes:
      - ReadWriteOnce
    storageClassName: tape
    selector:
      matchLabels:
        disk: $(disk.typo)
    resources:
      requests:
        storage: 40Gi
opening:
- kubectl apply -f answer.yaml
- kubectl get pvc
cluster: {nodes: 1, provisioners: [disks.example.com], start_delays: false}
given:
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata: {name: standard, annotations: {storageclass.kubernetes.io/is-default-class: 'true'}}
  provisioner: disks.example.com
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: videos}
  spec:
    capacity: {storage: 100Gi}
    accessModes: [ReadWriteOnce]
    storageClassName: $(class.name)
    hostPath: {path: /videos}
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: invoices}
  spec: {capacity: {storage: 10Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /invoices}}
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: maps}
  spec: {capacity: {storage: 20Gi}, accessModes: [ReadWriteOnce], storageClassName: manual, hostPath: {path: /maps}}
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: backups, labels: {disk: $(disk.label)}}
  spec: {capacity: {storage: 40Gi}, accessModes: [ReadWriteOnce], storageClassName: tape, hostPath: {path: /backups}}
parts:
- type: manifest
  kinds: [PersistentVolumeClaim]
rules:
  allow: [{kind: PersistentVolume, fields: [spec.claimRef]}]
wait: 20s
goals:
- id: videos
  points: 3
  goal: The claim `videos` requests 100Gi and is bound to its volume.
  explanation: The claim videos is bound to its volume.
  feedback: Compare the two class names.
  expect:
  - field: {kind: PersistentVolumeClaim, name: videos, path: spec.volumeName, equals: videos}
  - field: {kind: PersistentVolumeClaim, name: videos, path: status.phase, equals: Bound}
  - field: {kind: PersistentVolumeClaim, name: videos, path: spec.resources.requests.storage, equals: 100Gi}
  hints:
  - >-
    Compare the class, access modes, size and selector of each claim with its volume. If you try your claims in the terminal, delete
    them before you apply a fix.
  - The class of `videos` must be `$(class.name)`.
- id: invoices
  points: 3
  goal: The claim `invoices` requests 10Gi and is bound to its volume.
  explanation: The claim invoices is bound to its volume.
  feedback: Which class does a claim get if it omits the field?
  expect:
  - field: {kind: PersistentVolumeClaim, name: invoices, path: spec.volumeName, equals: invoices}
  - field: {kind: PersistentVolumeClaim, name: invoices, path: status.phase, equals: Bound}
  - field: {kind: PersistentVolumeClaim, name: invoices, path: spec.resources.requests.storage, equals: 10Gi}
  hints:
  - A claim that omits `storageClassName` gets the default class. An empty string requests no class.
  - '`invoices` needs `storageClassName: ""`.'
- id: maps
  points: 3
  goal: The claim `maps` requests 20Gi and is bound to its volume.
  explanation: The claim maps is bound to its volume.
  feedback: Does the volume support the requested access mode?
  expect:
  - field: {kind: PersistentVolumeClaim, name: maps, path: spec.volumeName, equals: maps}
  - field: {kind: PersistentVolumeClaim, name: maps, path: status.phase, equals: Bound}
  - field: {kind: PersistentVolumeClaim, name: maps, path: spec.resources.requests.storage, equals: 20Gi}
  hints:
  - Compare the access modes of the claim `maps` and its volume.
  - "`maps` needs ReadWriteOnce."
- id: backups
  points: 3
  goal: The claim `backups` requests 40Gi and is bound to its volume.
  explanation: The claim backups is bound to its volume.
  feedback: Does the selector match the volume's labels?
  expect:
  - field: {kind: PersistentVolumeClaim, name: backups, path: spec.volumeName, equals: backups}
  - field: {kind: PersistentVolumeClaim, name: backups, path: status.phase, equals: Bound}
  - field: {kind: PersistentVolumeClaim, name: backups, path: spec.resources.requests.storage, equals: 40Gi}
  hints:
  - Compare the selector of `backups` with `kubectl get pv --show-labels`.
  - "Select `disk: $(disk.label)`."

solution: |
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: videos
  spec:
    accessModes:
      - ReadWriteOnce
    storageClassName: $(class.name)
    resources:
      requests:
        storage: 100Gi
  ---
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: invoices
  spec:
    accessModes:
      - ReadWriteOnce
    storageClassName: ""
    resources:
      requests:
        storage: 10Gi
  ---
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: maps
  spec:
    accessModes:
      - ReadWriteOnce
    storageClassName: manual
    resources:
      requests:
        storage: 20Gi
  ---
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: backups
  spec:
    accessModes:
      - ReadWriteOnce
    storageClassName: tape
    selector:
      matchLabels:
        disk: $(disk.label)
    resources:
      requests:
        storage: 40Gi
walkthrough:
- symptom: Three claims wait, and `invoices` got a new volume of the default class.
  run: kubectl get pvc
  shows: ["Pending", "Bound"]
- diagnose: Compare the class, the access mode and the labels of each volume with its claim in the file.
  run: kubectl get pv --show-labels
  shows: Available
- fix: Two names are misspelled, and one access mode is wrong. An empty class name asks for a volume without a class.
- verify: Each claim has the volume with its name.
  run: kubectl get pvc
  shows: Bound
alternatives:
- description: Only one volume has the class tape, so the selector is not needed.
  answer: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: videos}
    spec: {accessModes: [ReadWriteOnce], storageClassName: $(class.name), resources: {requests: {storage: 100Gi}}}
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: invoices}
    spec: {accessModes: [ReadWriteOnce], storageClassName: "", resources: {requests: {storage: 10Gi}}}
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: maps}
    spec: {accessModes: [ReadWriteOnce], storageClassName: manual, resources: {requests: {storage: 20Gi}}}
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: backups}
    spec: {accessModes: [ReadWriteOnce], storageClassName: tape, resources: {requests: {storage: 40Gi}}}
- description: A claim can name its volume.
  answer: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: videos}
    spec: {accessModes: [ReadWriteOnce], storageClassName: $(class.name), resources: {requests: {storage: 100Gi}}}
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: invoices}
    spec:
      accessModes: [ReadWriteOnce]
      storageClassName: ""
      volumeName: invoices
      resources: {requests: {storage: 10Gi}}
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: maps}
    spec: {accessModes: [ReadWriteOnce], storageClassName: manual, resources: {requests: {storage: 20Gi}}}
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: backups}
    spec:
      accessModes: [ReadWriteOnce]
      storageClassName: tape
      selector: {matchLabels: {disk: $(disk.label)}}
      resources: {requests: {storage: 40Gi}}
wrong_answers:
- misconception: Omitting storageClassName requests a volume without a class.
  fails: invoices
  answer: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: videos}
    spec: {accessModes: [ReadWriteOnce], storageClassName: $(class.name), resources: {requests: {storage: 100Gi}}}
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: invoices}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: maps}
    spec: {accessModes: [ReadWriteOnce], storageClassName: manual, resources: {requests: {storage: 20Gi}}}
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: backups}
    spec:
      accessModes: [ReadWriteOnce]
      storageClassName: tape
      selector: {matchLabels: {disk: $(disk.label)}}
      resources: {requests: {storage: 40Gi}}
- misconception: volumeName overrides the default StorageClass.
  fails: invoices
  answer: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: videos}
    spec: {accessModes: [ReadWriteOnce], storageClassName: $(class.name), resources: {requests: {storage: 100Gi}}}
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: invoices}
    spec: {accessModes: [ReadWriteOnce], volumeName: invoices, resources: {requests: {storage: 10Gi}}}
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: maps}
    spec: {accessModes: [ReadWriteOnce], storageClassName: manual, resources: {requests: {storage: 20Gi}}}
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: backups}
    spec:
      accessModes: [ReadWriteOnce]
      storageClassName: tape
      selector: {matchLabels: {disk: $(disk.label)}}
      resources: {requests: {storage: 40Gi}}
- misconception: A claim can request more access modes than its volume supports.
  fails: maps
  answer: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: videos}
    spec: {accessModes: [ReadWriteOnce], storageClassName: $(class.name), resources: {requests: {storage: 100Gi}}}
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: invoices}
    spec: {accessModes: [ReadWriteOnce], storageClassName: "", resources: {requests: {storage: 10Gi}}}
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: maps}
    spec: {accessModes: [ReadWriteMany], storageClassName: manual, resources: {requests: {storage: 20Gi}}}
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: backups}
    spec:
      accessModes: [ReadWriteOnce]
      storageClassName: tape
      selector: {matchLabels: {disk: $(disk.label)}}
      resources: {requests: {storage: 40Gi}}
- misconception: Any bound claim is correct, even with a new, empty volume.
  fails: videos
  answer: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: videos}
    spec: {accessModes: [ReadWriteOnce], storageClassName: standard, resources: {requests: {storage: 100Gi}}}
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: invoices}
    spec: {accessModes: [ReadWriteOnce], storageClassName: "", resources: {requests: {storage: 10Gi}}}
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: maps}
    spec: {accessModes: [ReadWriteOnce], storageClassName: manual, resources: {requests: {storage: 20Gi}}}
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: backups}
    spec:
      accessModes: [ReadWriteOnce]
      storageClassName: tape
      selector: {matchLabels: {disk: $(disk.label)}}
      resources: {requests: {storage: 40Gi}}
- misconception: A smaller request makes the selector unnecessary.
  fails: backups
  answer: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: videos}
    spec: {accessModes: [ReadWriteOnce], storageClassName: $(class.name), resources: {requests: {storage: 100Gi}}}
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: invoices}
    spec: {accessModes: [ReadWriteOnce], storageClassName: "", resources: {requests: {storage: 10Gi}}}
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: maps}
    spec: {accessModes: [ReadWriteOnce], storageClassName: manual, resources: {requests: {storage: 20Gi}}}
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: backups}
    spec: {accessModes: [ReadWriteOnce], storageClassName: tape, resources: {requests: {storage: 1Gi}}}
equivalent_mutants:
- {mutation: '*drop spec.selector*', reason: Only one volume has this class.}
