title: Give a new team its namespace
variables:
  user: [lena, sara, nina]
task: >-
  The group `print` gets the namespace `print`. Its lead, `$(user)`, decides who else may work there. Use the default roles where they
  fit.
given:
- apiVersion: v1
  kind: Namespace
  metadata: {name: print}
- apiVersion: v1
  kind: Namespace
  metadata: {name: shop}
rules:
  allow:
  - {kind: RoleBinding}
  - {kind: ClusterRoleBinding, name: print-reads-nodes}
goals:
- goal: The group can deploy applications in `print`, but cannot grant access.
  expect:
  - can_i:
      user: paul
      groups: [print]
      verb: create
      api_group: apps
      resource: deployments
      namespace: print
      allowed: true
  - can_i:
      user: paul
      groups: [print]
      verb: patch
      api_group: apps
      resource: deployments
      namespace: print
      allowed: true
  - can_i:
      user: paul
      groups: [print]
      verb: create
      resource: services
      namespace: print
      allowed: true
  - can_i:
      user: paul
      groups: [print]
      verb: create
      api_group: rbac.authorization.k8s.io
      resource: rolebindings
      namespace: print
      allowed: false
  hints:
  - Compare the default ClusterRoles `view`, `edit` and `admin`.
  - Bind `edit` to the group with a RoleBinding in `print`.
- goal: "`$(user)` can also create RoleBindings there, but cannot raise the namespace's quota."
  feedback: Compare the last two rows in the table of default roles.
  expect:
  - can_i:
      user: $(user)
      groups: [print]
      verb: create
      api_group: rbac.authorization.k8s.io
      resource: rolebindings
      namespace: print
      allowed: true
  - can_i:
      user: $(user)
      groups: [print]
      verb: patch
      resource: resourcequotas
      namespace: print
      allowed: false
  hints:
  - Which default ClusterRole can manage access within a namespace?
  - Bind `admin` to `$(user)` with a RoleBinding in `print`.
- goal: The group can list the cluster's nodes, through a binding named `print-reads-nodes`.
  feedback: Nodes are cluster-scoped, and `view` does not include them.
  expect:
  - can_i:
      user: paul
      groups: [print]
      verb: list
      resource: nodes
      allowed: true
  - exists: {kind: ClusterRoleBinding, name: print-reads-nodes}
  hints:
  - Nodes are in no namespace, so a RoleBinding cannot grant access to them.
  - For the nodes, use `kubectl create clusterrole` and `kubectl create clusterrolebinding`.
- goal: Nobody in the team has any other access outside `print`.
  after: [1, 2, 3]
  expect:
  - can_i:
      user: $(user)
      groups: [print]
      verb: list
      resource: pods
      namespace: shop
      allowed: false
  - can_i:
      user: $(user)
      groups: [print]
      verb: get
      resource: secrets
      namespace: shop
      allowed: false
  - can_i:
      user: $(user)
      groups: [print]
      verb: delete
      resource: nodes
      allowed: false
  - can_i: {user: $(user), groups: [print], verb: patch, resource: nodes, allowed: false}
  - can_i: {user: $(user), groups: [print], verb: update, resource: nodes, allowed: false}
  - can_i: {user: $(user), groups: [print], verb: list, resource: pods, namespace: default, allowed: false}
  hints:
  - A ClusterRoleBinding applies to every namespace. Use one only for the nodes.
solution: |-
  kubectl create rolebinding team -n print --clusterrole=edit --group=print
  kubectl create rolebinding lead -n print --clusterrole=admin --user=$(user)
  kubectl create clusterrole node-reader --verb=get,list --resource=nodes
  kubectl create clusterrolebinding print-reads-nodes --clusterrole=node-reader --group=print
walkthrough:
- fix: A RoleBinding grants a default role in one namespace. Nodes are in no namespace, so they need a ClusterRoleBinding.
- verify: The lead can grant access, and another member cannot.
  run: |
    kubectl auth can-i create rolebindings -n print --as=$(user)
    kubectl auth can-i create rolebindings -n print --as=sam --as-group=print
  shows: ["yes", "no"]
wrong_answers:
- replace: ["--verb=get,list", "--verb=get,list,patch"]
  fails: [4]
  misconception: Only deleting a node can do harm.
