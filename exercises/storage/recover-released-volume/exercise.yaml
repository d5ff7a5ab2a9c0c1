title: Recover a Released volume
kind: repair
minutes: 15
diagnosis: true
objectives:
- Reserve a Released PersistentVolume for one claim.
variables:
  app: [photos, orders, invoices]
  volume: [disk-7, disk-3, disk-12]
  size: [20Gi, 50Gi, 80Gi]
task: |
  Somebody deleted the claim `$(app)`. Its PersistentVolume `$(volume)` has the reclaim policy Retain, so the data still exists and
  the volume is Released. The claim has been created again, but it is Pending. Three other claims are also Pending, and the volume
  is large enough for each of them.
starter: |
  # Write your kubectl commands here.
opening:
- kubectl get pv,pvc
cluster: {nodes: 1, start_delays: false}
given:
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: $(volume)}
  spec: {capacity: {storage: $(size)}, accessModes: [ReadWriteOnce], hostPath: {path: /srv/old}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: $(app)}
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
setup:
- run: 20s
- kubectl: delete pvc $(app)
- run: 20s
- create:
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: analytics}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
- create:
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: backups}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 5Gi}}}
- create:
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: cache}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
- run: 5s
- create:
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: $(app)}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
rules:
  strict: true
  allow:
  - {kind: PersistentVolume, name: $(volume), fields: [spec.claimRef, metadata.annotations]}
  - {kind: PersistentVolumeClaim, name: $(app)}
goals:
- id: recovered
  points: 8
  goal: The claim `$(app)` is bound to the volume `$(volume)`, with its old data.
  explanation: The claim is bound to its old volume.
  feedback: A volume that is free goes to any claim that matches it. Compare `kubectl get pv` with `kubectl get pvc`.
  expect:
  - field: {kind: PersistentVolumeClaim, name: $(app), path: spec.volumeName, equals: $(volume)}
  - field: {kind: PersistentVolumeClaim, name: $(app), path: status.phase, equals: Bound}
  - field: {kind: PersistentVolume, name: $(volume), path: status.phase, equals: Bound}
  - field: {kind: PersistentVolume, name: $(volume), path: spec.claimRef.name, equals: $(app)}
  - field: {kind: PersistentVolume, name: $(volume), path: spec.hostPath.path, equals: /srv/old}
  hints:
  - Look at `spec.claimRef` in the volume. The new claim has the same name as the old one, but another UID.
  - &hint-1 Without a `claimRef`, any claim can take the volume. With only a namespace and a name, the volume is reserved.
  - Run `kubectl patch pv $(volume) -p '{"spec":{"claimRef":{"uid":null}}}'`.
- id: other-claims
  points: 4
  goal: The other three claims are unchanged and still Pending.
  after: [recovered]
  explanation: The other three claims are still Pending.
  feedback: The other three claims must remain Pending.
  expect:
  - count: {kind: PersistentVolumeClaim, where: {status.phase: Pending}, equals: 3}
  hints:
  - *hint-1

solution: |
  kubectl patch pv $(volume) -p '{"spec":{"claimRef":{"uid":null}}}'
walkthrough:
- symptom: The volume is released, and so not available to any claim.
  run: kubectl get pv
  shows: Released
- diagnose: Its `claimRef` has the right name, but the UID of the deleted claim.
  run: kubectl get pv $(volume) -o jsonpath='{.spec.claimRef}'
  shows: uid
- fix: Remove only the UID. The name then reserves the volume, so that no other claim can take it.
- verify: The right claim is bound.
  run: kubectl get pvc
  shows: $(app) Bound
alternatives:
- description: A JSON patch can remove the UID.
  answer: |
    kubectl patch pv $(volume) --type=json -p '[{"op":"remove","path":"/spec/claimRef/uid"}]'
- description: The claimRef can be given the UID of the new claim.
  answer: |
    NEW=$(kubectl get pvc $(app) -o jsonpath='{.metadata.uid}')
    kubectl patch pv $(volume) -p "{\"spec\":{\"claimRef\":{\"uid\":\"$NEW\"}}}"
wrong_answers:
- misconception: A volume without a claimRef returns to its previous claim.
  fails: recovered
  answer: |
    kubectl patch pv $(volume) --type=json -p '[{"op":"remove","path":"/spec/claimRef"}]'
- misconception: A claim gets a Released volume by naming it.
  fails: recovered
  answer: |
    kubectl patch pvc $(app) -p '{"spec":{"volumeName":"$(volume)"}}'
- misconception: A new volume with the same name contains the old data.
  fails: recovered
  answer: |
    kubectl delete pv $(volume)
    kubectl apply -f - <<EOF
    apiVersion: v1
    kind: PersistentVolume
    metadata: {name: $(volume)}
    spec:
      capacity: {storage: $(size)}
      accessModes: [ReadWriteOnce]
      hostPath: {path: /srv/new}
      claimRef: {namespace: default, name: $(app)}
    EOF
- misconception: The other claims must be deleted first.
  fails: other-claims
  answer: |
    kubectl delete pvc analytics backups cache
    kubectl patch pv $(volume) --type=json -p '[{"op":"remove","path":"/spec/claimRef"}]'
