title: Find out why viewers can delete
type: diagnosis
task: >-
  An intern who has only `view` has deleted an album. Nobody has edited `view`, but a photo tool was installed last week.
given:
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    name: photo-tool-read
    labels: {rbac.authorization.k8s.io/aggregate-to-view: "true"}
  rules:
  - apiGroups: [photos.example.com]
    resources: [albums]
    verbs: [get, list, watch]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    name: photo-tool-write
    labels: {rbac.authorization.k8s.io/aggregate-to-view: "true"}
  rules:
  - apiGroups: [photos.example.com]
    resources: [albums]
    verbs: [create, patch, update, delete]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: intern}
  subjects:
  - {apiGroup: rbac.authorization.k8s.io, kind: User, name: intern}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: bob}
  subjects:
  - {apiGroup: rbac.authorization.k8s.io, kind: User, name: bob}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
opening:
- kubectl describe clusterrole view | grep albums
rules:
  allow:
  - kind: ClusterRole
    name: photo-tool-write
    fields: [metadata.labels]
goals:
- goal: "`view` allows reading albums, but not changing them."
  feedback: >-
    A controller rewrites the rules of `view` from all ClusterRoles that have its label, so an edit of `view` itself does not last. List them
    with `-l`.
  expect:
  - can_i:
      user: intern
      verb: list
      api_group: photos.example.com
      resource: albums
      namespace: default
      allowed: true
  - can_i:
      user: intern
      verb: delete
      api_group: photos.example.com
      resource: albums
      namespace: default
      allowed: false
  - can_i:
      user: intern
      verb: create
      api_group: photos.example.com
      resource: albums
      namespace: default
      allowed: false
  hints:
  - Run `kubectl get clusterroles -l rbac.authorization.k8s.io/aggregate-to-view=true`.
  - One of them has the wrong label. Change it with `kubectl label`.
- goal: "`edit`, which `bob` has, still allows both."
  after: [1]
  feedback: "`edit` has its own aggregation label, and it also includes whatever `view` has."
  expect:
  - can_i:
      user: bob
      verb: list
      api_group: photos.example.com
      resource: albums
      namespace: default
      allowed: true
  - can_i:
      user: bob
      verb: create
      api_group: photos.example.com
      resource: albums
      namespace: default
      allowed: true
  - can_i:
      user: bob
      verb: delete
      api_group: photos.example.com
      resource: albums
      namespace: default
      allowed: true
  hints:
  - "`edit` collects its rules by a label too."
  - Give the role for writing the label `rbac.authorization.k8s.io/aggregate-to-edit=true`.
solution: >-
  kubectl label clusterrole photo-tool-write rbac.authorization.k8s.io/aggregate-to-view- rbac.authorization.k8s.io/aggregate-to-edit=true
walkthrough:
- symptom: "`view` allows deleting albums."
  run: kubectl describe clusterrole view | grep albums
  shows: delete
- diagnose: "`view` collects the rules of all ClusterRoles with this label. The role for writing has it too."
  run: kubectl get clusterroles -l rbac.authorization.k8s.io/aggregate-to-view=true
  shows: photo-tool-write
- fix: The controller would overwrite an edit of `view`. Change the label, so that the rules go to `edit`.
- verify: "`view` only reads."
  run: kubectl describe clusterrole view | grep albums
  shows: "[get list watch]"
