title: Design two StorageClasses
type: exercise
minutes: 15
objectives:
- Choose the reclaim policy, binding mode and expansion setting of a StorageClass.
variables:
  zones: {shuffle: [north, south]}
  photos: [photos, album, pictures]
  database: [database, records, index]
task: |
  A photo service runs in two zones, and a disk can be attached only in its own zone. It needs two StorageClasses for the
  provisioner `disks.example.com`: `$(database)` for databases, and `$(photos)` for thumbnails, which can be generated again.
starter: |
  apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    name: $(database)
  provisioner: disks.example.com
  ---
  apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    name: $(photos)
  provisioner: disks.example.com
opening:
- kubectl get nodes -L topology.kubernetes.io/zone
cluster:
  provisioners: [disks.example.com]
  flags: {csi-resizer: {drivers: disks.example.com}}
  nodes:
  - {name: n1, labels: {topology.kubernetes.io/zone: $(zones.0)}}
  - {name: n2, labels: {topology.kubernetes.io/zone: $(zones.1)}}
  start_delays: false
given:
- apiVersion: storage.k8s.io/v1
  kind: CSINode
  metadata: {name: n1}
  spec: {drivers: [{name: disks.example.com, nodeID: n1, topologyKeys: [topology.kubernetes.io/zone]}]}
- apiVersion: storage.k8s.io/v1
  kind: CSINode
  metadata: {name: n2}
  spec: {drivers: [{name: disks.example.com, nodeID: n2, topologyKeys: [topology.kubernetes.io/zone]}]}
parts:
- type: manifest
  kinds: [StorageClass]
  subject: objects
  then:
  - create:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: data-1}
      spec: {storageClassName: $(database), accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}
  - create:
      apiVersion: v1
      kind: Pod
      metadata: {name: data-1}
      spec:
        nodeSelector: {topology.kubernetes.io/zone: $(zones.1)}
        containers: [{name: main, image: 'registry.example/data:1.0', volumeMounts: [{name: disk, mountPath: /data}]}]
        volumes: [{name: disk, persistentVolumeClaim: {claimName: data-1}}]
  - create:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: copy-1}
      spec: {storageClassName: $(photos), accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}
  - create:
      apiVersion: v1
      kind: Pod
      metadata: {name: copy-1}
      spec:
        nodeSelector: {topology.kubernetes.io/zone: $(zones.1)}
        containers: [{name: main, image: 'registry.example/copy:1.0', volumeMounts: [{name: disk, mountPath: /data}]}]
        volumes: [{name: disk, persistentVolumeClaim: {claimName: copy-1}}]
  - create:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: data-2}
      spec: {storageClassName: $(database), accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}
  - create:
      apiVersion: v1
      kind: Pod
      metadata: {name: data-2}
      spec:
        nodeSelector: {topology.kubernetes.io/zone: $(zones.0)}
        containers: [{name: main, image: 'registry.example/data:1.0', volumeMounts: [{name: disk, mountPath: /data}]}]
        volumes: [{name: disk, persistentVolumeClaim: {claimName: data-2}}]
  - create:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: copy-2}
      spec: {storageClassName: $(photos), accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}
  - create:
      apiVersion: v1
      kind: Pod
      metadata: {name: copy-2}
      spec:
        nodeSelector: {topology.kubernetes.io/zone: $(zones.0)}
        containers: [{name: main, image: 'registry.example/copy:1.0', volumeMounts: [{name: disk, mountPath: /data}]}]
        volumes: [{name: disk, persistentVolumeClaim: {claimName: copy-2}}]
  - create:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: data-3}
      spec: {storageClassName: $(database), accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}
  - create:
      apiVersion: v1
      kind: Pod
      metadata: {name: data-3}
      spec:
        nodeSelector: {topology.kubernetes.io/zone: $(zones.1)}
        containers: [{name: main, image: 'registry.example/data:1.0', volumeMounts: [{name: disk, mountPath: /data}]}]
        volumes: [{name: disk, persistentVolumeClaim: {claimName: data-3}}]
  - create:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: copy-3}
      spec: {storageClassName: $(photos), accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}
  - create:
      apiVersion: v1
      kind: Pod
      metadata: {name: copy-3}
      spec:
        nodeSelector: {topology.kubernetes.io/zone: $(zones.1)}
        containers: [{name: main, image: 'registry.example/copy:1.0', volumeMounts: [{name: disk, mountPath: /data}]}]
        volumes: [{name: disk, persistentVolumeClaim: {claimName: copy-3}}]
  - create:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: data-4}
      spec: {storageClassName: $(database), accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}
  - create:
      apiVersion: v1
      kind: Pod
      metadata: {name: data-4}
      spec:
        nodeSelector: {topology.kubernetes.io/zone: $(zones.0)}
        containers: [{name: main, image: 'registry.example/data:1.0', volumeMounts: [{name: disk, mountPath: /data}]}]
        volumes: [{name: disk, persistentVolumeClaim: {claimName: data-4}}]
  - create:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: copy-4}
      spec: {storageClassName: $(photos), accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}
  - create:
      apiVersion: v1
      kind: Pod
      metadata: {name: copy-4}
      spec:
        nodeSelector: {topology.kubernetes.io/zone: $(zones.0)}
        containers: [{name: main, image: 'registry.example/copy:1.0', volumeMounts: [{name: disk, mountPath: /data}]}]
        volumes: [{name: disk, persistentVolumeClaim: {claimName: copy-4}}]
goals:
- id: pods-run
  points: 4
  goal: Pods that use either class start in the zone that their node selector requires.
  field: volumeBindingMode
  explanation: All Pods run, in both zones.
  feedback: Check the provisioner, and when each class creates its volumes.
  expect:
  - count: {kind: Pod, where: {status.phase: Running}, equals: 8}
  hints:
  - Each requirement corresponds to one field that `kubectl explain storageclass` lists.
  - "Both classes need `volumeBindingMode: WaitForFirstConsumer`."
- id: database-expands
  points: 3
  goal: A volume of `$(database)` can be expanded.
  field: allowVolumeExpansion
  after: [pods-run]
  explanation: A database volume was expanded.
  feedback: A volume can be expanded only if its class allows it.
  do:
  - kubectl: {command: 'patch pvc data-1 -p ''{"spec":{"resources":{"requests":{"storage":"9Gi"}}}}''', may_fail: true}
  - run: 1m
  expect:
  - field: {kind: PersistentVolumeClaim, name: data-1, path: status.capacity.storage, equals: 9Gi}
  hints:
  - By default, a class does not allow expansion.
  - "Give `$(database)` `allowVolumeExpansion: true`."
- id: database-retained
  points: 4
  goal: A volume of `$(database)` survives the deletion of its claim.
  field: reclaimPolicy
  after: [pods-run]
  explanation: The database volumes remain after their claims are deleted.
  feedback: A volume gets the reclaim policy of its class, which is `Delete` by default.
  do:
  - kubectl: delete pods --all
  - kubectl: delete pvc --all
  - run: 1m
  expect:
  - count: {kind: PersistentVolume, where: {spec.storageClassName: $(database), status.phase: Released}, equals: 4}
  hints:
  - The default reclaim policy is `Delete`.
  - "Give `$(database)` `reclaimPolicy: Retain`."
- id: thumbnails-deleted
  points: 3
  goal: A volume of `$(photos)` is deleted together with its claim.
  field: reclaimPolicy
  after: [pods-run]
  explanation: The thumbnail volumes are deleted with their claims.
  feedback: A volume gets the reclaim policy of its class.
  do:
  - kubectl: delete pods --all
  - kubectl: delete pvc --all
  - run: 1m
  expect:
  - count: {kind: PersistentVolume, where: {spec.storageClassName: $(photos)}, equals: 0}
  hints:
  - "`$(photos)` needs the default reclaim policy, `Delete`."

solution: |
  apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    name: $(database)
  provisioner: disks.example.com
  reclaimPolicy: Retain
  volumeBindingMode: WaitForFirstConsumer
  allowVolumeExpansion: true
  ---
  apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    name: $(photos)
  provisioner: disks.example.com
  reclaimPolicy: Delete
  volumeBindingMode: WaitForFirstConsumer
walkthrough:
- fix: "`WaitForFirstConsumer` creates each disk in the zone of its Pod. Only the databases need `Retain` and expansion."
- verify: Compare the three columns with the goals.
  run: kubectl get storageclass
  shows: WaitForFirstConsumer
alternatives:
- description: Delete is the default reclaim policy.
  answer: |
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: $(database)}
    provisioner: disks.example.com
    reclaimPolicy: Retain
    volumeBindingMode: WaitForFirstConsumer
    allowVolumeExpansion: true
    ---
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: $(photos)}
    provisioner: disks.example.com
    volumeBindingMode: WaitForFirstConsumer
- description: The thumbnail class may allow expansion too.
  answer: |
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: $(database)}
    provisioner: disks.example.com
    reclaimPolicy: Retain
    volumeBindingMode: WaitForFirstConsumer
    allowVolumeExpansion: true
    ---
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: $(photos)}
    provisioner: disks.example.com
    volumeBindingMode: WaitForFirstConsumer
    allowVolumeExpansion: true
wrong_answers:
- misconception: A volume moves to the zone of its Pod.
  fails: pods-run
  answer: |
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: $(database)}
    provisioner: disks.example.com
    reclaimPolicy: Retain
    allowVolumeExpansion: true
    ---
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: $(photos)}
    provisioner: disks.example.com
- misconception: Only the database class needs to wait for its Pod.
  fails: pods-run
  answer: |
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: $(database)}
    provisioner: disks.example.com
    reclaimPolicy: Retain
    volumeBindingMode: WaitForFirstConsumer
    allowVolumeExpansion: true
    ---
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: $(photos)}
    provisioner: disks.example.com
- misconception: Every volume can be expanded.
  fails: database-expands
  answer: |
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: $(database)}
    provisioner: disks.example.com
    reclaimPolicy: Retain
    volumeBindingMode: WaitForFirstConsumer
    ---
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: $(photos)}
    provisioner: disks.example.com
    volumeBindingMode: WaitForFirstConsumer
- misconception: Volumes are retained by default.
  fails: database-retained
  answer: |
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: $(database)}
    provisioner: disks.example.com
    volumeBindingMode: WaitForFirstConsumer
    allowVolumeExpansion: true
    ---
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: $(photos)}
    provisioner: disks.example.com
    volumeBindingMode: WaitForFirstConsumer
- misconception: Retain is the right policy for every class.
  fails: thumbnails-deleted
  answer: |
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: $(database)}
    provisioner: disks.example.com
    reclaimPolicy: Retain
    volumeBindingMode: WaitForFirstConsumer
    allowVolumeExpansion: true
    ---
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: $(photos)}
    provisioner: disks.example.com
    volumeBindingMode: WaitForFirstConsumer
    reclaimPolicy: Retain
- misconception: A StorageClass can use the Recycle policy.
  fails: rejected
  answer: |
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: $(database)}
    provisioner: disks.example.com
    reclaimPolicy: Retain
    volumeBindingMode: WaitForFirstConsumer
    allowVolumeExpansion: true
    ---
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: $(photos)}
    provisioner: disks.example.com
    volumeBindingMode: WaitForFirstConsumer
    reclaimPolicy: Recycle
equivalent_mutants:
- {mutation: 'StorageClass: drop reclaimPolicy', reason: Delete is the default for the thumbnail class.}
