title: Release pipeline
variables:
  account: [pipeline, deployer, releaser]
  ci: [ci, build, automation]
goal: >-
  The ServiceAccount `$(account)` in the namespace `$(ci)` must be able to get, list, watch and patch Deployments in
  the namespace `default`. It must have no other permissions, and no other subject may gain any. Keep the
  built-in ClusterRoles.
rules:
  allow: [{kind: Role}, {kind: RoleBinding}, {kind: ClusterRoleBinding}]
objects:
  namespace: {apiVersion: v1, kind: Namespace, metadata: {name: $(ci)}}
  account: {apiVersion: v1, kind: ServiceAccount, metadata: {name: $(account), namespace: $(ci)}}
  role:
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: {name: release}
    rules: &rules [{apiGroups: [apps], resources: [deployments], verbs: [get, list, watch, patch]}]
  binding:
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: release}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: release}
    subjects: &subjects [{kind: ServiceAccount, name: $(account), namespace: $(ci)}]
expect:
- permissions:
    required: &grants [{subject: service account $(ci)/$(account), namespaces: [default], rules: *rules}]
    permitted: *grants
- exists: {kind: ServiceAccount, namespace: $(ci), name: $(account)}
- exists: {kind: ClusterRole, name: edit}
# The comparison above accepts permissions that existed at the start, so test the ones that a fault can add.
- can_i: {user: "system:serviceaccount:$(ci):$(account)", groups: [system:serviceaccounts, "system:serviceaccounts:$(ci)"], verb: get, resource: secrets, namespace: default, allowed: false}
- can_i: {user: "system:serviceaccount:$(ci):$(account)", groups: [system:serviceaccounts, "system:serviceaccounts:$(ci)"], verb: delete, api_group: apps, resource: deployments, namespace: default, allowed: false}
faults:
- id: missing-verb
  difficulty: easy
  cause: The Role lacked the verb `patch`, which `kubectl set image` and `kubectl apply` need.
  set: {"objects.role.rules[0].verbs": [get, list, watch]}
  diagnosis:
    command: kubectl auth can-i patch deployments --as=system:serviceaccount:$(ci):$(account)
    shows: "no"
  fix: &restore_role |
    kubectl create role release --verb=get,list,watch,patch --resource=deployments --dry-run=client -o yaml | kubectl replace -f -
- id: missing-binding
  difficulty: easy
  cause: No RoleBinding granted the Role to the ServiceAccount.
  unset: [objects.binding]
  diagnosis: {command: kubectl get rolebindings, shows: No resources found}
  fix: kubectl create rolebinding release --role=release --serviceaccount=$(ci):$(account)
- id: extra-binding
  difficulty: easy
  cause: A second RoleBinding granted the ClusterRole `edit`, which includes access to Secrets.
  set:
    objects.extra:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: hotfix}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
      subjects: *subjects
  diagnosis: {command: kubectl get rolebindings -o wide, shows: ClusterRole/edit}
  fix: kubectl delete rolebinding hotfix
- id: api-group
  difficulty: hard
  cause: The rule named the core API group, but Deployments are in the group `apps`.
  set: {"objects.role.rules[0].apiGroups": [""]}
  diagnosis: {command: kubectl describe role release, lacks: deployments.apps}
  fix: *restore_role
- id: subject-namespace
  difficulty: hard
  cause: The RoleBinding named a ServiceAccount in `default` instead of the one in `$(ci)`.
  set: {"objects.binding.subjects[0].namespace": default}
  diagnosis: {command: kubectl get rolebinding release -o wide, shows: default/$(account)}
  fix: &recreate_binding |
    kubectl delete rolebinding release
    kubectl create rolebinding release --role=release --serviceaccount=$(ci):$(account)
- id: role-kind
  difficulty: hard
  cause: "`roleRef` named a ClusterRole, but `release` is a Role. `roleRef` is immutable, so the binding must be recreated."
  set: {objects.binding.roleRef.kind: ClusterRole}
  diagnosis: {command: kubectl get rolebinding release, shows: ClusterRole/release}
  fix: *recreate_binding
shortcuts:
- kubectl create clusterrolebinding all --clusterrole=cluster-admin --serviceaccount=$(ci):$(account)
- kubectl create rolebinding all --role=release --group=system:serviceaccounts
- kubectl delete clusterrole edit
- kubectl delete serviceaccount $(account) -n $(ci)
