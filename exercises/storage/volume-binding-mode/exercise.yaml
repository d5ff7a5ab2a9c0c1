title: Create volumes in the right zone
type: exercise
minutes: 10
objectives:
- Choose the volume binding mode for zonal disks.
variables:
  zones: {shuffle: [north, south, west]}
  class: [zonal, disks, ssd]
task: |
  The cluster has nodes in three zones, and a disk can be attached only in its own zone. With the StorageClass `$(class)`, some Pods
  stay Pending with the message `node(s) didn't match PersistentVolume's node affinity`.

  Most fields of a StorageClass are immutable, so you must delete it and create it again.
starter: |
  apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    name: $(class)
  provisioner: disks.example.com
  reclaimPolicy: Delete
  volumeBindingMode: Immediate
opening:
- kubectl apply -f answer.yaml
- kubectl get nodes -L topology.kubernetes.io/zone
- kubectl get storageclasses
cluster:
  provisioners: [disks.example.com]
  nodes:
  - {name: n1, labels: {topology.kubernetes.io/zone: $(zones.0)}}
  - {name: n2, labels: {topology.kubernetes.io/zone: $(zones.1)}}
  - {name: n3, labels: {topology.kubernetes.io/zone: $(zones.2)}}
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
- apiVersion: storage.k8s.io/v1
  kind: CSINode
  metadata: {name: n3}
  spec: {drivers: [{name: disks.example.com, nodeID: n3, topologyKeys: [topology.kubernetes.io/zone]}]}
parts:
- type: manifest
  kinds: [StorageClass]
  subject: objects
  then:
  - create:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: team-1}
      spec: {storageClassName: $(class), accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  - create:
      apiVersion: v1
      kind: Pod
      metadata: {name: team-1}
      spec:
        nodeSelector: {topology.kubernetes.io/zone: $(zones.0)}
        containers: [{name: main, image: 'registry.example/team:1.0'}]
        volumes: [{name: data, persistentVolumeClaim: {claimName: team-1}}]
  - create:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: team-2}
      spec: {storageClassName: $(class), accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  - create:
      apiVersion: v1
      kind: Pod
      metadata: {name: team-2}
      spec:
        nodeSelector: {topology.kubernetes.io/zone: $(zones.1)}
        containers: [{name: main, image: 'registry.example/team:1.0'}]
        volumes: [{name: data, persistentVolumeClaim: {claimName: team-2}}]
  - create:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: team-3}
      spec: {storageClassName: $(class), accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  - create:
      apiVersion: v1
      kind: Pod
      metadata: {name: team-3}
      spec:
        nodeSelector: {topology.kubernetes.io/zone: $(zones.2)}
        containers: [{name: main, image: 'registry.example/team:1.0'}]
        volumes: [{name: data, persistentVolumeClaim: {claimName: team-3}}]
  - create:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: team-4}
      spec: {storageClassName: $(class), accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  - create:
      apiVersion: v1
      kind: Pod
      metadata: {name: team-4}
      spec:
        nodeSelector: {topology.kubernetes.io/zone: $(zones.0)}
        containers: [{name: main, image: 'registry.example/team:1.0'}]
        volumes: [{name: data, persistentVolumeClaim: {claimName: team-4}}]
  - create:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: team-5}
      spec: {storageClassName: $(class), accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  - create:
      apiVersion: v1
      kind: Pod
      metadata: {name: team-5}
      spec:
        nodeSelector: {topology.kubernetes.io/zone: $(zones.1)}
        containers: [{name: main, image: 'registry.example/team:1.0'}]
        volumes: [{name: data, persistentVolumeClaim: {claimName: team-5}}]
  - create:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: team-6}
      spec: {storageClassName: $(class), accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  - create:
      apiVersion: v1
      kind: Pod
      metadata: {name: team-6}
      spec:
        nodeSelector: {topology.kubernetes.io/zone: $(zones.2)}
        containers: [{name: main, image: 'registry.example/team:1.0'}]
        volumes: [{name: data, persistentVolumeClaim: {claimName: team-6}}]
  - create:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: unused}
      spec: {storageClassName: $(class), accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
wait: 20s
goals:
- id: pods-run
  points: 7
  goal: Six new Pods, two in each zone, all run with new claims of the class `$(class)`.
  field: volumeBindingMode
  explanation: All six Pods run in the zones of their volumes.
  feedback: Is each volume created before or after the node of its Pod is known?
  expect:
  - count: {kind: Pod, where: {status.phase: Running}, equals: 6}
  hints:
  - With the current class, the provisioner chooses a zone before the scheduler has chosen a node.
  - &hint-1 One field of a StorageClass decides when a volume is created.
  - &hint-2 "Set `volumeBindingMode: WaitForFirstConsumer`."
- id: no-unused-volume
  points: 3
  goal: No volume is created for a claim that no Pod uses.
  field: volumeBindingMode
  after: [pods-run]
  explanation: No volume was created for the unused claim.
  feedback: By default, a volume is created as soon as its claim exists.
  expect:
  - count: {kind: PersistentVolume, equals: 6}
  hints:
  - *hint-1
  - *hint-2

solution: |
  apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    name: $(class)
  provisioner: disks.example.com
  reclaimPolicy: Delete
  volumeBindingMode: WaitForFirstConsumer
walkthrough:
- diagnose: With `Immediate`, a disk is created in some zone before its Pod has a node.
  run: kubectl get storageclass
  shows: Immediate
- fix: Let the scheduler choose first.
- verify: New claims wait for their Pod.
  run: kubectl get storageclass
  shows: WaitForFirstConsumer
alternatives:
- description: Delete is the default reclaim policy.
  answer: |
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: $(class)}
    provisioner: disks.example.com
    volumeBindingMode: WaitForFirstConsumer
- description: Listing every zone in allowedTopologies has no effect.
  answer: |
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: $(class)}
    provisioner: disks.example.com
    volumeBindingMode: WaitForFirstConsumer
    allowedTopologies:
    - {matchLabelExpressions: [{key: topology.kubernetes.io/zone, values: [north, south, west]}]}
wrong_answers:
- misconception: allowedTopologies creates each volume in the zone of its Pod.
  fails: pods-run
  answer: |
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: $(class)}
    provisioner: disks.example.com
    allowedTopologies:
    - {matchLabelExpressions: [{key: topology.kubernetes.io/zone, values: [north, south, west]}]}
- misconception: Pods in all zones can use a class that is limited to one zone.
  fails: pods-run
  answer: |
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: $(class)}
    provisioner: disks.example.com
    volumeBindingMode: WaitForFirstConsumer
    allowedTopologies: [{matchLabelExpressions: [{key: topology.kubernetes.io/zone, values: [north]}]}]
- misconception: WaitForFirstConsumer is the default binding mode.
  fails: pods-run
  answer: |
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: $(class)}
    provisioner: disks.example.com
- misconception: A class without a provisioner avoids the problem.
  fails: pods-run
  answer: |
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: $(class)}
    provisioner: kubernetes.io/no-provisioner
    volumeBindingMode: WaitForFirstConsumer
- misconception: The name of the binding mode can be abbreviated.
  fails: rejected
  answer: |
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: $(class)}
    provisioner: disks.example.com
    volumeBindingMode: Wait
equivalent_mutants:
- {mutation: drop reclaimPolicy, reason: The task does not delete any claim.}
