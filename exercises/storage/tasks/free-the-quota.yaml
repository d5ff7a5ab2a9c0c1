title: Find the storage that nobody uses
type: diagnosis
variables:
  name: [orders, sales-db, purchases]
task: >-
  Mira is trying out a Redis with three replicas for the shop, as the StatefulSet `$(name)`, but the third never appears. The quota will not be
  raised. Names say little here, so check what uses a claim before you delete it.
stage: gallery-on-volume
cluster: {nodes: 1}
panels: [Storage, Cluster]
changes:
  pictures.yaml: {"name: pictures": "name: scratch"}
  albums.yaml: {"claimName: pictures": "claimName: scratch"}
given:
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata: {name: fast-storage}
  provisioner: ebs.csi.aws.com
- apiVersion: v1
  kind: ResourceQuota
  metadata: {name: storage}
  spec:
    hard: {requests.storage: 22Gi}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: data-trial-0}
  spec:
    accessModes: [ReadWriteOnce]
    storageClassName: fast-storage
    resources:
      requests: {storage: 5Gi}
setup:
- create:
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: $(name)}
    spec:
      serviceName: $(name)
      replicas: 3
      selector:
        matchLabels: {app: $(name)}
      template:
        metadata:
          labels: {app: $(name)}
        spec:
          containers:
          - name: redis
            image: redis:8.0
            volumeMounts:
            - {name: data, mountPath: /data}
      volumeClaimTemplates:
      - metadata: {name: data}
        spec:
          accessModes: [ReadWriteOnce]
          storageClassName: fast-storage
          resources:
            requests: {storage: 5Gi}
- run: 30s
opening:
- kubectl get statefulsets,pods
wait: 20m
rules:
  allow:
  - {kind: PersistentVolumeClaim, name: data-trial-0}
  - kind: StatefulSet
    name: $(name)
    fields: [spec.template.metadata.annotations]
  limits:
  - {says: The quota will not be raised, kind: ResourceQuota}
goals:
- goal: "`$(name)` has three ready replicas. The controller may need some minutes to try again."
  feedback: A quota counts every claim, whether a Pod uses it or not. Read the events of the StatefulSet, and then list the claims.
  expect:
  - field: {kind: StatefulSet, name: $(name), path: status.readyReplicas, equals: 3}
  hints:
  - Read the events in `kubectl describe statefulset $(name)`.
  - "`kubectl describe pvc` has a line `Used By` for each claim."
  - A deleted StatefulSet has left a claim behind.
- goal: No claim that a Pod uses has been deleted, and visitors see the gallery.
  after: [1]
  expect:
  - field: {kind: PersistentVolumeClaim, name: scratch, path: metadata.deletionTimestamp, absent: true}
  - gallery: 6
  hints:
  - Select Undo, and delete only a claim whose `Used By` in `kubectl describe pvc` is `<none>`.
takeaway: >-
  The third replica has its disk. The claim that sounded like a leftover had the whole gallery, and the real one came from a StatefulSet that no longer exists.
  At work, also ask the owner first. The claim of a CronJob, or of a database that is scaled to zero, looks just as unused.
solution: kubectl delete pvc data-trial-0
walkthrough:
- symptom: The third Pod does not even exist, so ask the controller that should create it.
  run: kubectl get statefulsets,pods
  shows: 2/3
- diagnose: Its claim would exceed the quota.
  run: kubectl describe statefulset $(name)
  shows: Claim*exceeded quota
- diagnose: Look for a claim that no Pod uses. Despite its name, `scratch` is in use.
  run: |
    kubectl describe pvc | grep -e ^Name: -e 'Used By'
  shows: ["data-trial-0", "<none>"]
- fix: A deleted StatefulSet has left this claim behind.
- verify: The controller has tried again.
  minutes: 5
  run: kubectl get statefulsets
  shows: 3/3
