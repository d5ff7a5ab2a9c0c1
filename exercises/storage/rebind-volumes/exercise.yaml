title: Give each claim its disk back
type: exercise
minutes: 20
objectives:
- Bind a new claim to one particular existing volume.
- Make a released volume available again.
variables:
  orders: [3, 5, 4]
  size: [5Gi, 8Gi, 10Gi]
task: |
  Theo uninstalled the shop's storage by mistake, and both claims are gone. Fortunately, their class has the reclaim policy `Retain`, so the
  two disks still exist: one with the pictures, and one with the record of $(orders) printed orders. They have the same size and class, and
  their names say nothing.

  `albums` and Redis are waiting for their claims. Applying `pictures.yaml` and `orders.yaml` as they are would give them two empty disks.

  Of the existing objects, change only the volumes.
stage: orders-on-volume
cluster: {nodes: 1}
panels: [Storage, Cluster]
changes:
  standard.yaml: {"volumeBindingMode:": "reclaimPolicy: Retain\nvolumeBindingMode:"}
  pictures.yaml: {5Gi: $(size)}
  orders.yaml: {1Gi: $(size)}
setup:
- order_prints: $(orders)
- run: 30s
- shell: |
    kubectl scale deployment albums redis --replicas=0
    kubectl delete pvc pictures orders
    kubectl scale deployment albums redis --replicas=1
    sleep 20
files:
  pictures.yaml: {}
  orders.yaml: {}
opening: [kubectl get pods]
rules:
  allow: [{kind: PersistentVolume, fields: [spec.claimRef]}, {kind: Pod}]
  limits:
  - {says: "Of the existing objects, change only the volumes", rule: scope}
goals:
- id: freed
  points: 2
  goal: There are exactly two volumes, and neither is `Released`.
  feedback: A released volume still refers to the UID of its deleted claim, so no new claim can bind it.
  causes:
  - when: [{count: {kind: PersistentVolume, where: {status.phase: Released}, equals: 2}}, {exists: {kind: PersistentVolumeClaim, name: pictures}}]
    text: The new claims did not get the old volumes. Those are still `Released`, because they refer to the deleted claims.
  expect:
  - count: {kind: PersistentVolume, equals: 2}
  - count: {kind: PersistentVolume, where: {status.phase: Released}, equals: 0}
  hints: ["Look at `spec.claimRef` in `kubectl get pv -o yaml`."]
- id: pictures
  points: 4
  goal: Visitors see the six pictures on their old disk.
  feedback: A `Released` volume still refers to its deleted claim, by name and by UID, and binds to no other. `kubectl get pv` shows the name.
  causes:
  - when: [{exists: {kind: PersistentVolumeClaim, name: pictures}}, {count: {kind: PersistentVolume, where: {spec.claimRef.name: pictures, status.phase: Released}, equals: 1}}]
    text: The new claim `pictures` did not get the old volume. That volume is still `Released`, because it refers to the deleted claim.
  expect: [{gallery: 6}, {count: {kind: PersistentVolume, where: {spec.claimRef.name: pictures}, equals: 1}}]
  hints:
  - The column `CLAIM` of `kubectl get pv` says which disk was whose. Note it before you change anything.
  - Remove only `uid` from each volume's `claimRef`. The volume is then reserved for a new claim of the same name.
- id: orders
  points: 4
  goal: Redis has its $(orders) printed orders, and no new disk has been created.
  feedback: A volume without a `claimRef` goes to whichever claim fits first. A claim that finds no available volume gets a new one.
  causes:
  - when: [{exists: {kind: PersistentVolumeClaim, name: orders}}, {count: {kind: PersistentVolume, where: {spec.claimRef.name: orders, status.phase: Released}, equals: 1}}]
    text: The new claim `orders` did not get the old volume. That volume is still `Released`, because it refers to the deleted claim.
  expect: [{printed: $(orders)}, {count: {kind: PersistentVolume, equals: 2}}]
  hints: ["Free the volumes before you apply the claims. If a new disk exists already, select **Undo**."]
takeaway: >-
  Both disks are back with their owners. Kubernetes matches claims by class, size and access mode, and knows nothing about the data. When it
  matters which disk a claim gets, name the claim in the volume's `claimRef`, or the volume in the claim's `volumeName`.
solution: |
  for volume in $(kubectl get pv -o name); do
    kubectl patch $volume -p '{"spec":{"claimRef":{"uid":null}}}'
  done
  kubectl apply -f pictures.yaml -f orders.yaml
alternatives:
- description: The claims can name their volumes.
  answer: |
    for claim in pictures orders; do
      volume=$(kubectl get pv | grep default/$claim | cut -d ' ' -f 1)
      kubectl patch pv $volume -p '{"spec":{"claimRef":null}}'
      echo "  volumeName: $volume" >> $claim.yaml
    done
    kubectl apply -f pictures.yaml -f orders.yaml
- description: The resource version can be removed too.
  replace: ['"uid":null', '"uid":null,"resourceVersion":null']
wrong_answers:
- answer: kubectl apply -f pictures.yaml -f orders.yaml
  fails: [freed, pictures, orders]
  misconception: A claim with the old name gets the old disk.
  lasting_harm: It leaves two more retained disks behind. Undo removes them.
- replace: [" -f orders.yaml", ""]
  fails: orders
  misconception: A Pod can use a volume without a claim.
- replace: ["kubectl apply -f pictures.yaml -f orders.yaml", "kubectl rollout restart deployment albums redis"]
  fails: [pictures, orders]
  misconception: An available volume brings its claim back.
