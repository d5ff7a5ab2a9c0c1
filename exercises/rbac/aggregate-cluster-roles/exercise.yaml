title: Add a custom resource to the default roles
kind: build
minutes: 15
objectives:
- Extend `view` and `edit` with aggregated ClusterRoles.
variables:
  kind:
  - {plural: backups, kind: Backup, group: stable.example.com}
  - {plural: recipes, kind: Recipe, group: kitchen.example.com}
  - {plural: songs, kind: Song, group: radio.example.com}
  team: [payments, search, mobile]
task: |
  The cluster has a new custom resource, `$(kind.plural)`, in the API group `$(kind.group)`. In the namespace `default`, the group
  `$(team)` has the role `view`, and the group `$(team)-leaders` has `edit`. Neither can use the new resource.

  Add only ClusterRoles, and do not change any existing role or binding.
starter: |
  apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    name: $(kind.plural)-view
  rules: []
opening:
- kubectl get rolebindings -o wide
- kubectl get $(kind.plural) --as=kim --as-group=$(team)
cluster: {nodes: 0, start_delays: false}
given:
- apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: {name: $(kind.plural).$(kind.group)}
  spec:
    group: $(kind.group)
    names: {plural: $(kind.plural), kind: $(kind.kind)}
    scope: Namespaced
    versions:
    - name: v1
      served: true
      storage: true
      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
- apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: {name: credentials.$(kind.group)}
  spec:
    group: $(kind.group)
    names: {plural: credentials, kind: Credential}
    scope: Namespaced
    versions:
    - name: v1
      served: true
      storage: true
      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: viewers, namespace: default}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
  subjects: [{apiGroup: rbac.authorization.k8s.io, kind: Group, name: $(team)}]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: editors, namespace: default}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
  subjects: [{apiGroup: rbac.authorization.k8s.io, kind: Group, name: $(team)-leaders}]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: admins, namespace: default}
  subjects: [{kind: Group, name: admins, apiGroup: rbac.authorization.k8s.io}]
  roleRef: {kind: ClusterRole, name: admin, apiGroup: rbac.authorization.k8s.io}
parts:
- type: manifest
  kinds: [ClusterRole]
rules:
  strict: true
  allow:
  - {rule: security}
goals:
- id: view-can-read
  points: 5
  goal: Everyone with `view` can get, list and watch `$(kind.plural)`.
  field: rules
  explanation: Everyone with view can read the resource.
  feedback: Check the rule and the aggregation label.
  expect:
  - permissions:
      required:
      - subject: group $(team)
        namespaces: [default]
        cluster_role: view
        rules: [{apiGroups: [$(kind.group)], resources: [$(kind.plural)], verbs: [get, list, watch]}]
  hints:
  - The rules of `view` and `edit` are collected from ClusterRoles with certain labels.
  - &hint-1 >-
    Use the labels `rbac.authorization.k8s.io/aggregate-to-view` and `rbac.authorization.k8s.io/aggregate-to-edit`, with the value
    `"true"`.
- id: least-privilege
  points: 3
  goal: "`view` cannot change them, and nobody gains access to any other resource."
  field: metadata.labels
  after: [view-can-read]
  explanation: Nothing else was granted.
  feedback: A default role gets all the rules of each ClusterRole that has its label.
  expect:
  - permissions:
      permitted:
      - subject: group $(team)
        namespaces: [default]
        cluster_role: view
        rules: [{apiGroups: [$(kind.group)], resources: [$(kind.plural)], verbs: [get, list, watch]}]
      - subject: group $(team)-leaders
        namespaces: [default]
        cluster_role: edit
        rules: [{apiGroups: [$(kind.group)], resources: [$(kind.plural)], verbs: ['*']}]
      - subject: group admins
        namespaces: [default]
        cluster_role: admin
        rules: [{apiGroups: [$(kind.group)], resources: [$(kind.plural)], verbs: ['*']}]
  hints:
  - &hint-2 Write one ClusterRole for reading and one for writing. `edit` includes everything in `view`.
- id: edit-can-write
  points: 4
  goal: Everyone with `edit` can also create, patch and delete them. Other verbs on this resource are acceptable too.
  field: metadata.labels
  after: [view-can-read]
  explanation: Everyone with edit can also create, patch and delete it.
  feedback: "`edit` has its own aggregation label."
  expect:
  - permissions:
      required:
      - subject: group $(team)-leaders
        namespaces: [default]
        cluster_role: edit
        rules:
        - apiGroups: [$(kind.group)]
          resources: [$(kind.plural)]
          verbs: [get, list, watch, create, patch, delete]
  hints:
  - *hint-2
  - *hint-1

solution: |
  apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    name: $(kind.plural)-view
    labels:
      rbac.authorization.k8s.io/aggregate-to-view: "true"
  rules:
    - apiGroups: ["$(kind.group)"]
      resources: ["$(kind.plural)"]
      verbs: ["get", "list", "watch"]
  ---
  apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    name: $(kind.plural)-edit
    labels:
      rbac.authorization.k8s.io/aggregate-to-edit: "true"
  rules:
    - apiGroups: ["$(kind.group)"]
      resources: ["$(kind.plural)"]
      verbs: ["create", "patch", "delete"]
walkthrough:
- fix: The default roles collect the rules of ClusterRoles with these labels. `edit` includes everything in `view`.
- verify: Both have the new resource.
  run: |
    kubectl describe clusterrole view
    kubectl describe clusterrole edit
  shows: $(kind.plural)
alternatives:
- description: The role for edit can repeat the verbs for reading.
  answer: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: {name: $(kind.plural)-view, labels: {rbac.authorization.k8s.io/aggregate-to-view: "true"}}
    rules: [{apiGroups: [$(kind.group)], resources: [$(kind.plural)], verbs: [get, list, watch]}]
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: {name: $(kind.plural)-edit, labels: {rbac.authorization.k8s.io/aggregate-to-edit: "true"}}
    rules:
    - {apiGroups: [$(kind.group)], resources: [$(kind.plural)], verbs: [get, list, watch, create, patch, delete]}
- description: The role for edit can include update.
  answer: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: {name: $(kind.plural)-view, labels: {rbac.authorization.k8s.io/aggregate-to-view: "true"}}
    rules: [{apiGroups: [$(kind.group)], resources: [$(kind.plural)], verbs: [get, list, watch]}]
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: {name: $(kind.plural)-edit, labels: {rbac.authorization.k8s.io/aggregate-to-edit: "true"}}
    rules:
    - {apiGroups: [$(kind.group)], resources: [$(kind.plural)], verbs: [create, update, patch, delete, deletecollection]}
wrong_answers:
- misconception: A ClusterRole takes effect without a binding or a label.
  fails: view-can-read
  answer: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: {name: $(kind.plural)-view}
    rules: [{apiGroups: [$(kind.group)], resources: [$(kind.plural)], verbs: [get, list, watch]}]
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: {name: $(kind.plural)-edit}
    rules: [{apiGroups: [$(kind.group)], resources: [$(kind.plural)], verbs: [create, patch, delete]}]
- misconception: The label can have any value.
  fails: view-can-read
  answer: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: {name: $(kind.plural)-view, labels: {rbac.authorization.k8s.io/aggregate-to-view: "yes"}}
    rules: [{apiGroups: [$(kind.group)], resources: [$(kind.plural)], verbs: [get, list, watch]}]
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: {name: $(kind.plural)-edit, labels: {rbac.authorization.k8s.io/aggregate-to-edit: "true"}}
    rules: [{apiGroups: [$(kind.group)], resources: [$(kind.plural)], verbs: [create, patch, delete]}]
- misconception: Only the verbs for reading are aggregated into view.
  fails: least-privilege
  answer: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: {name: $(kind.plural)-view, labels: {rbac.authorization.k8s.io/aggregate-to-view: "true"}}
    rules:
    - {apiGroups: [$(kind.group)], resources: [$(kind.plural)], verbs: [get, list, watch, create, patch, delete]}
- misconception: The API group contains no other resources, so a wildcard is safe.
  fails: least-privilege
  answer: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: {name: $(kind.plural)-view, labels: {rbac.authorization.k8s.io/aggregate-to-view: "true"}}
    rules: [{apiGroups: [$(kind.group)], resources: ["*"], verbs: [get, list, watch]}]
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: {name: $(kind.plural)-edit, labels: {rbac.authorization.k8s.io/aggregate-to-edit: "true"}}
    rules: [{apiGroups: [$(kind.group)], resources: [$(kind.plural)], verbs: [create, patch, delete]}]
- misconception: Additional permissions for admin are harmless.
  fails: least-privilege
  answer: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: {name: $(kind.plural)-view, labels: {rbac.authorization.k8s.io/aggregate-to-view: "true"}}
    rules: [{apiGroups: [$(kind.group)], resources: [$(kind.plural)], verbs: [get, list, watch]}]
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: {name: $(kind.plural)-edit, labels: {rbac.authorization.k8s.io/aggregate-to-edit: "true"}}
    rules: [{apiGroups: [$(kind.group)], resources: [$(kind.plural)], verbs: [create, patch, delete]}]
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: {name: $(kind.plural)-admin, labels: {rbac.authorization.k8s.io/aggregate-to-admin: "true"}}
    rules: [{apiGroups: [""], resources: [resourcequotas], verbs: [delete]}]
- misconception: edit can change everything that view can read.
  fails: edit-can-write
  answer: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: {name: $(kind.plural)-view, labels: {rbac.authorization.k8s.io/aggregate-to-view: "true"}}
    rules: [{apiGroups: [$(kind.group)], resources: [$(kind.plural)], verbs: [get, list, watch]}]
equivalent_mutants:
- {mutation: '*-edit, *: all verbs', reason: The goal accepts other verbs on this resource.}
- {mutation: '*set metadata.name to *', reason: The name of the object does not matter.}
