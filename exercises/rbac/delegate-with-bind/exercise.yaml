title: Let a user grant only the view role
kind: build
minutes: 20
objectives:
- Use the verb `bind` with `resourceNames`.
- Explain privilege escalation prevention.
variables:
  user: [alice, dana, mira]
  ns: [payments, search, mobile]
task: |
  The user `$(user)` decides who may read the namespace `$(ns)`, so she needs to manage RoleBindings there. The Role in the editor
  is a first draft. If you create RoleBindings as her to test your work, delete them afterward.
starter: |
  # Complete the rules, and add a RoleBinding.
  apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata:
    name: access-manager
    namespace: $(ns)
  rules:
    - apiGroups: ["rbac.authorization.k8s.io"]
      resources: ["rolebindings"]
      verbs: ["get", "list"]
opening:
- kubectl auth can-i create rolebindings -n $(ns) --as=$(user)
cluster: {nodes: 0, start_delays: false}
given:
- {apiVersion: v1, kind: Namespace, metadata: {name: $(ns)}}
parts:
- type: manifest
  kinds: [Role, RoleBinding, ClusterRole, ClusterRoleBinding]
rules:
  strict: true
wait: 0s
goals:
- id: can-grant-view
  points: 5
  goal: She can create RoleBindings to the ClusterRole `view` in `$(ns)`, and delete them.
  field: rules
  explanation: She can grant view and revoke it.
  feedback: She needs permissions on RoleBindings, and permission to grant that role.
  do:
  - kubectl: --as=$(user) create rolebinding kim --clusterrole=view --user=kim -n $(ns)
  - check: [{can_i: {user: kim, verb: list, resource: pods, namespace: $(ns), allowed: true}}]
  - kubectl: --as=$(user) delete rolebinding kim -n $(ns)
  expect:
  - can_i: {user: kim, verb: list, resource: pods, namespace: $(ns), allowed: false}
  hints:
  - Permission to create RoleBindings is not enough. The API server also checks whether she may grant that role.
  - A special verb allows binding a role without having its permissions.
  - &hint-1 'Allow `bind` on `clusterroles` in the API group `rbac.authorization.k8s.io`, with `resourceNames: ["view"]`.'
- id: least-privilege
  points: 5
  goal: She cannot grant a more powerful role, not even to herself. At most, she can manage RoleBindings, read roles, and do what `view` allows.
  field: rules
  after: [can-grant-view]
  explanation: She cannot grant a more powerful role.
  feedback: A rule without `resourceNames` applies to every role.
  do:
  - kubectl: {command: --as=$(user) create rolebinding grants-edit --clusterrole=edit --user=kim -n $(ns), may_fail: true}
  - kubectl:
      command: --as=$(user) create rolebinding grants-cluster-admin --clusterrole=cluster-admin --user=$(user) -n $(ns)
      may_fail: true
  - kubectl: {command: --as=$(user) create role reads-secrets --verb=get --resource=secrets -n $(ns), may_fail: true}
  expect:
  - absent: {kind: RoleBinding, name: grants-edit, namespace: $(ns)}
  - absent: {kind: RoleBinding, name: grants-cluster-admin, namespace: $(ns)}
  - absent: {kind: Role, name: reads-secrets, namespace: $(ns)}
  - permissions:
      permitted:
      - subject: user $(user)
        cluster_role: view
        rules:
        - {apiGroups: [rbac.authorization.k8s.io], resources: [rolebindings], verbs: ['*']}
        - apiGroups: [rbac.authorization.k8s.io]
          resources: [roles, clusterroles]
          verbs: [get, list, watch]
        - apiGroups: [rbac.authorization.k8s.io]
          resources: [clusterroles]
          resourceNames: [view]
          verbs: [bind]
  hints:
  - Without `resourceNames`, `bind` applies to every role.
  - *hint-1
- id: one-namespace-only
  points: 2
  goal: She has no permissions outside `$(ns)`, and no other subject gains any.
  field: metadata.namespace
  after: [can-grant-view]
  explanation: Nothing was granted in other namespaces or to other subjects.
  feedback: A ClusterRoleBinding applies in every namespace.
  do:
  - kubectl: {command: --as=$(user) create rolebinding kim --clusterrole=view --user=kim -n default, may_fail: true}
  - kubectl: {command: --as=$(user) create clusterrolebinding kim --clusterrole=view --user=kim, may_fail: true}
  expect:
  - absent: {kind: RoleBinding, name: kim, namespace: default}
  - absent: {kind: ClusterRoleBinding, name: kim}
  - permissions: {permitted: [{subject: user $(user), namespaces: [$(ns)], cluster_role: cluster-admin}]}
  hints:
  - Grant her permissions with a RoleBinding in `$(ns)`, and not with a ClusterRoleBinding.

solution: |
  apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata:
    name: access-manager
    namespace: $(ns)
  rules:
    - apiGroups: ["rbac.authorization.k8s.io"]
      resources: ["rolebindings"]
      verbs: ["create", "delete"]
    - apiGroups: ["rbac.authorization.k8s.io"]
      resources: ["clusterroles"]
      resourceNames: ["view"]
      verbs: ["bind"]
  ---
  apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata:
    name: access-manager
    namespace: $(ns)
  subjects:
    - kind: User
      name: $(user)
      apiGroup: rbac.authorization.k8s.io
  roleRef:
    kind: Role
    name: access-manager
    apiGroup: rbac.authorization.k8s.io
walkthrough:
- fix: "`bind` lets her grant a role whose permissions she does not have, and `resourceNames` limits that to `view`."
- verify: She may bind `view`, but not `admin`.
  run: kubectl auth can-i --list -n $(ns) --as=$(user)
  shows: "[view] [bind]"
alternatives:
- description: A user who has view can grant it without bind.
  answer: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: {name: access-manager, namespace: $(ns)}
    rules: [{apiGroups: [rbac.authorization.k8s.io], resources: [rolebindings], verbs: [create, delete]}]
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: access-manager, namespace: $(ns)}
    subjects: [{kind: User, name: $(user), apiGroup: rbac.authorization.k8s.io}]
    roleRef: {kind: Role, name: access-manager, apiGroup: rbac.authorization.k8s.io}
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: viewer, namespace: $(ns)}
    subjects: [{kind: User, name: $(user), apiGroup: rbac.authorization.k8s.io}]
    roleRef: {kind: ClusterRole, name: view, apiGroup: rbac.authorization.k8s.io}
- description: A RoleBinding can grant the rules of a ClusterRole.
  answer: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: {name: access-manager}
    rules:
    - {apiGroups: [rbac.authorization.k8s.io], resources: [rolebindings], verbs: [create, delete]}
    - {apiGroups: [rbac.authorization.k8s.io], resources: [clusterroles], resourceNames: [view], verbs: [bind]}
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: access-manager, namespace: $(ns)}
    subjects: [{kind: User, name: $(user), apiGroup: rbac.authorization.k8s.io}]
    roleRef: {kind: ClusterRole, name: access-manager, apiGroup: rbac.authorization.k8s.io}
wrong_answers:
- misconception: Granting roles requires the role admin.
  fails: least-privilege
  answer: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: access-manager, namespace: $(ns)}
    subjects: [{kind: User, name: $(user), apiGroup: rbac.authorization.k8s.io}]
    roleRef: {kind: ClusterRole, name: admin, apiGroup: rbac.authorization.k8s.io}
- misconception: Permission to create RoleBindings allows binding any role.
  fails: can-grant-view
  answer: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: {name: access-manager, namespace: $(ns)}
    rules: [{apiGroups: [rbac.authorization.k8s.io], resources: [rolebindings], verbs: [create, delete]}]
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: access-manager, namespace: $(ns)}
    subjects: [{kind: User, name: $(user), apiGroup: rbac.authorization.k8s.io}]
    roleRef: {kind: Role, name: access-manager, apiGroup: rbac.authorization.k8s.io}
- misconception: bind is safe without resourceNames.
  fails: least-privilege
  answer: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: {name: access-manager, namespace: $(ns)}
    rules:
    - {apiGroups: [rbac.authorization.k8s.io], resources: [rolebindings], verbs: [create, delete]}
    - {apiGroups: [rbac.authorization.k8s.io], resources: [clusterroles], verbs: [bind]}
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: access-manager, namespace: $(ns)}
    subjects: [{kind: User, name: $(user), apiGroup: rbac.authorization.k8s.io}]
    roleRef: {kind: Role, name: access-manager, apiGroup: rbac.authorization.k8s.io}
- misconception: Binding a ClusterRole requires a ClusterRoleBinding.
  fails: one-namespace-only
  answer: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: {name: access-manager}
    rules:
    - {apiGroups: [rbac.authorization.k8s.io], resources: [rolebindings], verbs: [create, delete]}
    - {apiGroups: [rbac.authorization.k8s.io], resources: [clusterroles], resourceNames: [view], verbs: [bind]}
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRoleBinding
    metadata: {name: access-manager}
    subjects: [{kind: User, name: $(user), apiGroup: rbac.authorization.k8s.io}]
    roleRef: {kind: ClusterRole, name: access-manager, apiGroup: rbac.authorization.k8s.io}
equivalent_mutants:
- {mutation: '*: all verbs', reason: 'She may manage RoleBindings, and a Role grants nothing but `bind` on a ClusterRole.'}
- {mutation: 'RoleBinding*: set metadata.name to *', reason: The name of the object does not matter.}
- {mutation: '*drop roleRef.apiGroup', reason: The default value is the same.}
- {mutation: '*drop subjects[0].apiGroup', reason: The default value is the same.}
