title: Stop paying for unused disks
type: exercise
minutes: 20
objectives:
- Find out which claims a workload needs, also while it has no Pods.
- Use the reclaim policy both to destroy a disk and to protect one.
variables:
  claim: {shuffle: [exports, imports, scans, uploads]}
  index:
  - {replicas: 1, last: data-search-0, unused: data-search-1 data-search-2, left: 4, first: data-search-1}
  - {replicas: 2, last: data-search-1, unused: data-search-2, left: 5, first: data-search-2}
task: |
  The bill for disks has doubled in a year, and you have been asked to clean up. The team has agreed on a rule: a claim is still needed if a
  Pod uses it, or if a Deployment names it. All other claims can go, with their data. The search service will not grow again.

  Do not delete PersistentVolumes yourself, because that can remove the object and leave the disk on the bill. Let the driver destroy the
  disks. If you lose one that is needed, select **Undo**.

  Change nothing but claims and volumes.
stage: gallery-on-volume
cluster: {nodes: 1}
panels: [Storage, Cluster]
setup:
- create: {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: general}, provisioner: ebs.csi.aws.com}
- create: {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: retained}, provisioner: ebs.csi.aws.com, reclaimPolicy: Retain}
- create: {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: $(claim.0), labels: {data: $(claim.0)}}, spec: &disk {storageClassName: general, accessModes: [ReadWriteOnce], resources: {requests: {storage: 100Gi}}}}
- create: {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: $(claim.1), labels: {data: $(claim.1)}}, spec: *disk}
- create: {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: $(claim.2), labels: {data: $(claim.2)}}, spec: *disk}
- create: {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: $(claim.3), labels: {data: $(claim.3)}}, spec: {<<: *disk, storageClassName: retained}}
- create:
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: calendars, annotations: {shop.example/season: Runs only in November and December.}}
    spec:
      replicas: 0
      selector: {matchLabels: {app: calendars}}
      template:
        metadata: {labels: {app: calendars}}
        spec:
          containers: &containers [{name: main, image: "nginx:1.27-alpine", volumeMounts: [{name: data, mountPath: /data}]}]
          volumes: [{name: data, persistentVolumeClaim: {claimName: $(claim.0)}}]
- create:
    apiVersion: v1
    kind: Pod
    metadata: {name: file-drop}
    spec:
      containers: *containers
      volumes: [{name: data, persistentVolumeClaim: {claimName: $(claim.1)}}]
- create:
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: search}
    spec:
      replicas: 3
      selector: {matchLabels: {app: search}}
      template:
        metadata: {labels: {app: search}}
        spec: {containers: *containers}
      volumeClaimTemplates: [{metadata: {name: data}, spec: *disk}]
- shell: |
    kubectl rollout status statefulset/search
    kubectl scale statefulset search --replicas=$(index.replicas)
    sleep 40
opening: [kubectl get pvc]
rules:
  forbid: [{verbs: [delete], resources: [persistentvolumes]}]
  allow:
  - {kind: PersistentVolumeClaim}
  - {kind: PersistentVolume}
  limits:
  - {says: "Change nothing but claims and volumes", rule: scope}
goals:
- id: claims
  points: 4
  goal: Every claim that is not needed is gone, and all the others still have their disks.
  feedback: A claim is `Bound` whether or not anything uses it. `Used By` in `kubectl describe pvc` lists only the Pods that exist now.
  causes:
  - when: [{absent: {kind: PersistentVolumeClaim, name: $(claim.0)}}]
    text: The Deployment `calendars` names the claim `$(claim.0)`, which you have deleted. A Deployment without replicas has no Pod that would appear under `Used By`.
  - when: [{terminating: {kind: PersistentVolumeClaim, name: $(claim.1)}}]
    text: You have deleted the claim `$(claim.1)`, which the Pod `file-drop` uses. It is `Terminating`, and will be gone as soon as that Pod is.
  - when: [{exists: {kind: PersistentVolumeClaim, name: data-search-2}}]
    text: The claim `data-search-2` is left, although no Pod uses it. By default, a claim stays even when its workload shrinks.
  - when: [{exists: {kind: PersistentVolumeClaim, name: $(index.first)}}]
    text: The claim `$(index.first)` is left, although no Pod uses it. By default, a claim stays even when its workload shrinks.
  - when: [{exists: {kind: PersistentVolumeClaim, name: $(claim.2)}}]
    text: The claim `$(claim.2)` is left, although no Pod uses it and no Deployment names it.
  - when: [{exists: {kind: PersistentVolumeClaim, name: $(claim.3)}}]
    text: The claim `$(claim.3)` is left, although no Pod uses it and no Deployment names it.
  expect:
  - gallery: 6
  - kept: {kind: PersistentVolumeClaim, selector: data=$(claim.0)}
  - field: {kind: PersistentVolumeClaim, name: $(claim.1), path: metadata.deletionTimestamp, absent: true}
  - kept: {kind: PersistentVolumeClaim, selector: data=$(claim.1)}
  - field: {kind: PersistentVolumeClaim, name: data-search-0, path: metadata.deletionTimestamp, absent: true}
  - field: {kind: PersistentVolumeClaim, name: $(index.last), path: metadata.deletionTimestamp, absent: true}
  - field: {kind: PersistentVolumeClaim, name: pictures, path: metadata.deletionTimestamp, absent: true}
  - count: {kind: PersistentVolumeClaim, equals: $(index.left)}
  hints:
  - "`kubectl describe pvc | grep -E '^(Name|Used By)'` shows which claims have a Pod."
  - "`kubectl describe deployments | grep -E '^Name:|ClaimName'` also shows the claims of Deployments without Pods."
- id: disks
  points: 3
  goal: You no longer pay for a disk that has no claim.
  after: [claims]
  feedback: A volume's own reclaim policy decides whether its disk is destroyed. Read `kubectl get pv`.
  causes:
  - when: [{count: {kind: PersistentVolume, where: {status.phase: Bound}, equals: $(index.left)}}]
    text: A `Released` volume has lost its claim. Its reclaim policy is `Retain`, so the disk still exists and costs money.
  expect: [{count: {kind: PersistentVolume, equals: $(index.left)}}]
  hints: ["Change `persistentVolumeReclaimPolicy` in each `Released` volume, for example with `kubectl edit pv NAME`. The driver then destroys its disk."]
- id: protected
  points: 3
  goal: If somebody deletes one of the remaining claims in the next cleanup, its disk survives.
  feedback: A volume copies its reclaim policy from its class once, when it is created. After that, only its own field counts.
  causes:
  - when: [{count: {kind: PersistentVolume, where: {status.phase: Bound}, equals: $(index.left)}}]
    text: The disk of each volume with the reclaim policy `Delete` would be destroyed with its claim.
  expect:
  - count: {kind: PersistentVolume, where: {status.phase: Bound, spec.persistentVolumeReclaimPolicy: Delete}, equals: 0}
  hints: ["When only the needed volumes are left, give each of them the policy `Retain`."]
takeaway: >-
  Only the disks that are needed are left. `Bound` did not mean that a claim was in use, and having no Pod did not mean that it was unused.
  At work, take a backup before you destroy a disk, because there is no Undo.
solution: |
  kubectl patch pv $(kubectl get pvc $(claim.3) -o jsonpath='{.spec.volumeName}') -p '{"spec":{"persistentVolumeReclaimPolicy":"Delete"}}'
  kubectl delete pvc $(claim.2) $(claim.3) $(index.unused)
  sleep 10
  kubectl patch $(kubectl get pv -o name) -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
alternatives:
- description: It is safer to protect every volume first, and to destroy the released ones last.
  answer: |
    kubectl patch $(kubectl get pv -o name) -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
    kubectl delete pvc $(claim.2) $(claim.3) $(index.unused)
    sleep 10
    kubectl patch pv $(kubectl get pv | grep Released | cut -d ' ' -f 1) -p '{"spec":{"persistentVolumeReclaimPolicy":"Delete"}}'
- description: The deletion does not need to wait.
  replace: [delete pvc, delete pvc --wait=false]
wrong_answers:
- replace: ["pvc $(claim.2)", "pvc $(claim.0) $(claim.2)"]
  fails: claims
  misconception: A claim that no Pod uses is not needed.
  lasting_harm: &harm It destroys disks, which only Undo brings back.
- replace: [" $(index.unused)", ""]
  fails: claims
  misconception: A StatefulSet deletes the claims of the Pods that it removes.
  lasting_harm: *harm
- answer: |
    kubectl delete pvc $(claim.2) $(claim.3) $(index.unused)
    sleep 10
    kubectl patch $(kubectl get pv -o name) -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
  fails: disks
  misconception: Deleting a claim always destroys its disk.
  lasting_harm: *harm
- answer: |
    kubectl patch pv $(kubectl get pvc $(claim.3) -o jsonpath='{.spec.volumeName}') -p '{"spec":{"persistentVolumeReclaimPolicy":"Delete"}}'
    kubectl delete pvc $(claim.2) $(claim.3) $(index.unused)
  fails: protected
  misconception: A disk with data on it is kept when its claim is deleted.
  lasting_harm: *harm
equivalent_mutants:
- {mutation: "drop `sleep 10`", reason: &instant The simulated driver destroys a disk at once. A real one takes some time.}
- {mutation: "swap `sleep 10` and *", reason: *instant}
- {mutation: "swap * and `sleep 10`", reason: *instant}
