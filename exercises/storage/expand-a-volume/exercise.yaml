title: Expand a volume that is in use
type: exercise
minutes: 10
objectives:
- Allow expansion in a StorageClass.
- Expand a volume by changing its claim.
variables:
  app: [ledger, orders, search]
  size: [20Gi, 30Gi, 60Gi]
  class: [disks, ssd, block]
task: |
  The Pod `$(app)` stores its data in the claim `$(app)`, which has 5Gi and is almost full. The claim's StorageClass is `$(class)`,
  and its driver can expand volumes that are in use. Do not edit the PersistentVolume yourself.
starter: |
  # Write your kubectl commands here.
opening:
- kubectl get pods,pvc,storageclasses
cluster: {nodes: 1, provisioners: [disks.example.com], flags: {csi-resizer: {drivers: disks.example.com}}, start_delays: false}
given:
- {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: $(class)}, provisioner: disks.example.com}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: $(app)}
  spec: {storageClassName: $(class), accessModes: [ReadWriteOnce], resources: {requests: {storage: 5Gi}}}
- apiVersion: v1
  kind: Pod
  metadata: {name: $(app)}
  spec:
    containers: [{name: main, image: 'registry.example/$(app):3.1', volumeMounts: [{name: data, mountPath: /data}]}]
    volumes: [{name: data, persistentVolumeClaim: {claimName: $(app)}}]
setup:
- run: 1m
- kubectl: label pod $(app) first=yes
rules:
  allow:
  - {kind: StorageClass, name: $(class), fields: [allowVolumeExpansion]}
  - {kind: PersistentVolumeClaim, name: $(app), fields: [spec.resources, metadata.annotations]}
wait: 2m
goals:
- id: expanded
  points: 8
  goal: The claim, its volume and the file system have exactly $(size).
  explanation: The volume and its file system have $(size).
  feedback: Check the request in the claim, and whether the class allows expansion.
  expect:
  - field: {kind: PersistentVolumeClaim, name: $(app), path: status.capacity.storage, equals: $(size)}
  - field: {kind: PersistentVolumeClaim, name: $(app), path: spec.resources.requests.storage, equals: $(size)}
  - count: {kind: PersistentVolume, where: {spec.capacity.storage: $(size)}, equals: 1}
  hints:
  - You request more space in the claim. Try it, and read the error.
  - The StorageClass must allow expansion first. That field can be changed on an existing class.
  - >-
    Run `kubectl patch storageclass $(class) -p '{"allowVolumeExpansion":true}'`, and then patch `spec.resources.requests.storage` in
    the claim.
- id: no-downtime
  points: 4
  goal: The Pod keeps running, on the same volume.
  after: [expanded]
  explanation: The Pod kept running on the same volume.
  feedback: A volume can grow while its Pod runs, and a new claim gets a new volume.
  expect:
  - count: {kind: Pod, selector: first=yes, where: {status.phase: Running}, equals: 1}
  - count: {kind: PersistentVolume, equals: 1}
  hints:
  - The driver expands a volume while it is in use. Select Undo if you have deleted the Pod or the claim.

solution: |
  kubectl patch storageclass $(class) -p '{"allowVolumeExpansion":true}'
  kubectl patch pvc $(app) -p '{"spec":{"resources":{"requests":{"storage":"$(size)"}}}}'
walkthrough:
- diagnose: The class does not allow expansion, so a larger request would be rejected.
  run: kubectl get storageclass
  shows: $(class)*false
- fix: Allow it, and then ask for more in the claim.
- verify: The claim has the new capacity.
  minutes: 2
  run: kubectl get pvc
  shows: $(size)
alternatives:
- description: A JSON patch makes the same change.
  answer: |
    kubectl patch storageclass $(class) -p '{"allowVolumeExpansion":true}'
    kubectl patch pvc $(app) --type=json -p '[{"op":"replace","path":"/spec/resources/requests/storage","value":"$(size)"}]'
- description: A volume can be expanded in several steps.
  answer: |
    kubectl patch storageclass $(class) -p '{"allowVolumeExpansion":true}'
    kubectl patch pvc $(app) -p '{"spec":{"resources":{"requests":{"storage":"10Gi"}}}}'
    kubectl patch pvc $(app) -p '{"spec":{"resources":{"requests":{"storage":"$(size)"}}}}'
- description: The claim can be edited as a manifest.
  answer: |
    kubectl patch storageclass $(class) -p '{"allowVolumeExpansion":true}'
    kubectl get pvc $(app) -o yaml | sed 's/storage: 5Gi/storage: $(size)/' | kubectl replace -f -
wrong_answers:
- misconception: Every claim can be expanded.
  fails: expanded
  answer: |
    kubectl patch pvc $(app) -p '{"spec":{"resources":{"requests":{"storage":"$(size)"}}}}'
- misconception: Allowing expansion makes volumes grow automatically.
  fails: expanded
  answer: |
    kubectl patch storageclass $(class) -p '{"allowVolumeExpansion":true}'
- misconception: The size of a claim is set in its limits.
  fails: expanded
  answer: |
    kubectl patch storageclass $(class) -p '{"allowVolumeExpansion":true}'
    kubectl patch pvc $(app) -p '{"spec":{"resources":{"limits":{"storage":"$(size)"}}}}'
- misconception: Editing the status of a claim changes its volume.
  fails: expanded
  answer: |
    kubectl patch pvc $(app) --subresource=status -p '{"status":{"capacity":{"storage":"$(size)"}}}'
- misconception: A Pod must be deleted to finish the expansion.
  fails: no-downtime
  answer: |
    kubectl patch storageclass $(class) -p '{"allowVolumeExpansion":true}'
    kubectl patch pvc $(app) -p '{"spec":{"resources":{"requests":{"storage":"$(size)"}}}}'
    kubectl delete pod $(app)
unsafe_detours:
  wrong answer 4: The status of the claim already reports the new size, so nothing expands the volume.
  wrong answer 5: It deletes the Pod that must keep running.
