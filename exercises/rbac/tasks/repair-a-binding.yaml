title: Repair a binding that grants nothing
type: diagnosis
variables:
  namespace: [ops, tools, infra]
task: >-
  The nightly backup runs as the ServiceAccount `backup` in the namespace `$(namespace)`. It has failed since its permissions were "tidied up".
  The Role is correct.
given:
- apiVersion: v1
  kind: Namespace
  metadata: {name: shop}
- apiVersion: v1
  kind: Namespace
  metadata: {name: $(namespace)}
- apiVersion: v1
  kind: ServiceAccount
  metadata: {name: backup, namespace: $(namespace)}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata: {name: config-reader, namespace: shop}
  rules:
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [get, list]
files:
  binding.yaml: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata:
      name: backup
      namespace: shop
    subjects:
      - apiGroup: rbac.authorization.k8s.io
        kind: User
        name: backup
    roleRef:
      apiGroup: rbac.authorization.k8s.io
      kind: ClusterRole
      name: config-reader
opening:
- kubectl apply -f binding.yaml
- kubectl get configmaps -n shop --as=system:serviceaccount:$(namespace):backup
rules:
  allow:
  - {kind: RoleBinding}
goals:
- goal: The ServiceAccount can list the ConfigMaps in `shop`.
  feedback: >-
    A subject must match in kind, name and namespace, and `roleRef` must name an existing role of that kind. Run the failing command after each
    change.
  expect:
  - can_i:
      user: system:serviceaccount:$(namespace):backup
      verb: list
      resource: configmaps
      namespace: shop
      allowed: true
  hints:
  - Check the kind and the namespace of the subject, and then the kind of the role.
  - >-
    A ServiceAccount subject has a `namespace` and no `apiGroup`. `roleRef` is immutable, so use `kubectl replace --force -f
    binding.yaml`.
- goal: It has no other access, and nobody else gains any, not even a person named `backup`.
  after: [1]
  feedback: Every subject of a binding gets the whole role, and a group includes all of its members.
  expect:
  - permissions:
      permitted:
      - subject: service account $(namespace)/backup
        namespaces: [shop]
        rules: [{apiGroups: [""], resources: [configmaps], verbs: [get, list, watch]}]
  hints:
  - Read `kubectl describe rolebinding backup -n shop`. The ServiceAccount must be the only subject, and the Role must stay as it was.
solution:
  files:
    binding.yaml: |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata:
        name: backup
        namespace: shop
      subjects:
        - kind: ServiceAccount
          name: backup
          namespace: $(namespace)
      roleRef:
        apiGroup: rbac.authorization.k8s.io
        kind: Role
        name: config-reader
  run: kubectl replace --force -f binding.yaml
walkthrough:
- symptom: The ServiceAccount is denied.
  run: kubectl get configmaps -n shop --as=system:serviceaccount:$(namespace):backup
  shows: Forbidden
- diagnose: The binding is for a user named `backup`, and not for the ServiceAccount. It also refers to a ClusterRole.
  run: kubectl describe rolebinding backup -n shop
  shows: ["ClusterRole", "User backup"]
- diagnose: But `config-reader` is a Role.
  run: kubectl get roles -n shop
  shows: config-reader
- fix: Correct both kinds. `roleRef` is immutable, so recreate the binding.
- verify: The request is allowed.
  run: kubectl auth can-i list configmaps -n shop --as=system:serviceaccount:$(namespace):backup
  shows: "yes"
wrong_answers:
- replace: ["subjects:", "subjects:\n  - {kind: Group, name: \"system:serviceaccounts\"}"]
  fails: [2]
  misconception: A ServiceAccount needs a binding for its group too.
