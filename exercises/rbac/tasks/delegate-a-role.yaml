title: Let the help desk grant one role
type: practice
variables:
  role: [debugger, inspector, responder]
task: >-
  The help desk's account, `helpdesk`, should grant the Role `$(role)` in `shop` to engineers who ask for it. The file has its own
  Role, which is not enough.
given:
- apiVersion: v1
  kind: Namespace
  metadata: {name: shop}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata: {name: $(role), namespace: shop}
  rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, delete]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata: {name: secret-reader, namespace: shop}
  rules:
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: helpdesk, namespace: shop}
  subjects:
  - {apiGroup: rbac.authorization.k8s.io, kind: User, name: helpdesk}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: helpdesk}
files:
  helpdesk.yaml: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata:
      name: helpdesk
      namespace: shop
    rules:
      - apiGroups: ["rbac.authorization.k8s.io"]
        resources: ["rolebindings"]
        verbs: ["create"]
opening:
- kubectl apply -f helpdesk.yaml
- kubectl create rolebinding ann -n shop --role=$(role) --user=ann --as=helpdesk
rules:
  allow:
  - {kind: RoleBinding}
goals:
- goal: "`helpdesk` can bind `$(role)`, without holding its permissions."
  feedback: >-
    Creating a binding needs either all the permissions of its role, or a special verb on that role. Repeat the `kubectl create rolebinding`
    command with `--as=helpdesk`, and read the error.
  do:
  - kubectl: {command: create rolebinding goal-check -n shop --role=$(role) --user=bob --as=helpdesk, may_fail: true}
  expect:
  - {accepted: true}
  - can_i: {user: helpdesk, verb: delete, resource: pods, namespace: shop, allowed: false}
  hints:
  - A special verb allows binding a role without having its permissions.
  - Add a rule with the verb `bind`, for `roles` in the API group `rbac.authorization.k8s.io`.
- goal: It cannot bind any other role, create a role, or add permissions to one.
  after: [1]
  feedback: A rule without `resourceNames` applies to every object of its resources, so the account could grant itself `cluster-admin` in `shop`.
  expect:
  - can_i:
      user: helpdesk
      verb: bind
      api_group: rbac.authorization.k8s.io
      resource: roles
      name: secret-reader
      namespace: shop
      allowed: false
  - can_i:
      user: helpdesk
      verb: bind
      api_group: rbac.authorization.k8s.io
      resource: clusterroles
      name: cluster-admin
      namespace: shop
      allowed: false
  - can_i: {user: helpdesk, verb: create, api_group: rbac.authorization.k8s.io, resource: roles, namespace: shop, allowed: false}
  - can_i: {user: helpdesk, verb: bind, api_group: rbac.authorization.k8s.io, resource: clusterroles, name: $(role), namespace: shop, allowed: false}
  - can_i: {user: helpdesk, verb: get, resource: secrets, namespace: shop, allowed: false}
  - can_i: {user: helpdesk, verb: escalate, api_group: rbac.authorization.k8s.io, resource: roles, name: $(role), namespace: shop, allowed: false}
  - can_i: {user: helpdesk, verb: bind, api_group: rbac.authorization.k8s.io, resource: clusterroles, name: edit, namespace: shop, allowed: false}
  hints:
  - Limit the rule with `resourceNames`, and grant only the verb `bind`.
solution:
  files:
    helpdesk.yaml: |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata:
        name: helpdesk
        namespace: shop
      rules:
        - apiGroups: ["rbac.authorization.k8s.io"]
          resources: ["rolebindings"]
          verbs: ["create"]
        - apiGroups: ["rbac.authorization.k8s.io"]
          resources: ["roles"]
          resourceNames: ["$(role)"]
          verbs: ["bind"]
  run: kubectl apply -f helpdesk.yaml
walkthrough:
- fix: "`bind` allows granting a role without having its permissions, and `resourceNames` limits that to one role."
- verify: A dry run shows that the help desk can grant the role.
  run: |
    kubectl create rolebinding trial -n shop --role=$(role) --user=sam --as=helpdesk --dry-run=server
  shows: created
- verify: The help desk has the verb for this role only.
  run: kubectl auth can-i --list -n shop --as=helpdesk
  shows: "[bind]"
takeaway: >-
  **Solved.** `helpdesk` can also bind `$(role)` to itself, so delegate only roles that you would trust the delegate with.
wrong_answers:
- replace: ["[\"bind\"]", "[\"*\"]"]
  fails: [2]
  misconception: Every verb is harmless if the rule names one Role.
