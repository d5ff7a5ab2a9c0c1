title: Rename a Deployment without losing its Pod
type: exercise
minutes: 20
objectives:
- Delete an owner and keep its dependents.
- Make a new Deployment adopt an existing ReplicaSet.
variables:
  old: [albums-test, albums-temp, albums-new]
  track: [stable, live]
task: |
  The pictures are served by a Deployment that Mira once called `$(old)`, and the release pipeline accepts only the name `albums`. An object
  cannot be renamed. To make it worse, this Deployment has no volume, so its Pod has the only copy of the pictures.

  Theo has drafted the new Deployment in `app.yaml`, from memory. If you lose the pictures, select **Undo**.

  Leave the Service and the other applications as they are.
stage: gallery
cluster: {nodes: 1}
panels: [Owners, Cluster]
changes:
  albums.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: $(old)
    spec:
      selector:
        matchLabels: {app: albums}
      template:
        metadata:
          labels: {app: albums, track: $(track)}
        spec:
          containers:
            - {name: pictures, image: "photo-shop:1.0", args: [albums]}
starter:
  remove: |
    # Remove the old Deployment.
  app: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: albums
    spec:
      selector:
        matchLabels:
          app: albums
      template:
        metadata:
          labels:
            app: albums
        spec:
          containers:
            - name: photo-shop
              image: photo-shop:1.0
              args: [albums]
opening: ["kubectl get deployments,replicasets,pods"]
parts:
- name: remove
  type: shell
  rules:
    allow: [{kind: Deployment, name: $(old)}, {kind: ReplicaSet}]
- name: app
  type: manifest
  kinds: [Deployment]
rules:
  limits:
  - {says: "Leave the Service and the other applications as they are", rule: scope}
goals:
- id: old-deleted
  points: 2
  goal: The Deployment `$(old)` is gone.
  feedback: Inspect the old Deployment before you delete it.
  expect: [{absent: {kind: Deployment, name: $(old)}}]
  hints: ["One propagation policy deletes only the owner: `kubectl delete deployment $(old) --cascade=orphan`."]
- id: same-pod
  points: 5
  goal: Every visitor still sees the six pictures.
  after: [old-deleted]
  feedback: Deleting an owner also deletes its dependents, and a Deployment replaces adopted Pods if its Pod template differs in any way.
  expect: [{gallery: 6}]
  hints: ["Copy the labels and the container from `kubectl get deployment $(old) -o yaml`, or afterward from its ReplicaSet."]
- id: adopted
  points: 3
  goal: The Deployment `albums` owns the original ReplicaSet, has created no other, and has one replica.
  field: spec.selector
  after: [same-pod]
  feedback: A Deployment adopts a ReplicaSet that has no owner and matches its selector.
  expect:
  - kept: {kind: ReplicaSet, selector: app=albums}
  - count: {kind: ReplicaSet, selector: app=albums, equals: 1}
  - count: {kind: ReplicaSet, where: {"metadata.ownerReferences[0].name": albums}, equals: 1}
  - replicas: {kind: Deployment, name: albums, equals: 1}
  hints: ["Apply `app.yaml` after the old Deployment is gone. Leave `pod-template-hash` out of its labels."]
takeaway: >-
  The Deployment has its new name, and its Pod never noticed. The next real release will replace that Pod, however, so the pictures need a
  volume before then.
solution:
  remove: |
    kubectl delete deployment $(old) --cascade=orphan
  app: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: albums
    spec:
      selector:
        matchLabels:
          app: albums
      template:
        metadata:
          labels:
            app: albums
            track: $(track)
        spec:
          containers:
            - name: pictures
              image: photo-shop:1.0
              args: [albums]
walkthrough:
- diagnose: The draft lacks a label, and its container has another name. Either difference would start a rollout.
  run: kubectl describe deployment $(old)
  shows: ["track=$(track)", "pictures:"]
- fix: "`orphan` leaves the ReplicaSet without an owner, and the new Deployment adopts it."
- verify: The old ReplicaSet has a new owner.
  run: kubectl describe replicaset -l app=albums
  shows: Deployment/albums
alternatives:
- description: The deletion does not need to wait.
  replace: [--cascade=orphan, --cascade=orphan --wait=false]
- description: A set-based selector can match the same label.
  replace: ["matchLabels:\n      app: albums", "matchExpressions: [{key: app, operator: In, values: [albums]}]"]
wrong_answers:
- replace: [" --cascade=orphan", ""]
  fails: same-pod
  misconception: Pods keep running after their Deployment is deleted.
  lasting_harm: &harm The pictures are lost with their Pod.
- replace: ["name: pictures", "name: photo-shop"]
  fails: same-pod
  misconception: Adopted Pods are kept even if the Pod template differs.
  lasting_harm: *harm
- replace: [--cascade=orphan, --cascade=foreground]
  fails: same-pod
  misconception: Foreground deletion keeps the dependents.
  lasting_harm: *harm
unsafe_detours:
  recreate: &lost The pictures are lost with their Pod.
  restart: *lost
  delete a Pod: *lost
  scale: *lost
