title: Audit the administrators
diagnosis: true
variables:
  group: [platform, sre, operations]
task: >-
  Only the group `$(group)` and the built-in group `system:masters` should control this cluster. Find the others. One of them does not
  use the name `cluster-admin`.
given:
- apiVersion: v1
  kind: Namespace
  metadata: {name: shop}
- apiVersion: v1
  kind: ServiceAccount
  metadata: {name: dashboard, namespace: shop}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata: {name: metrics-helper}
  rules:
  - apiGroups: ["*"]
    resources: ["*"]
    verbs: ["*"]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata: {name: node-reader}
  rules:
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get, list]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata: {name: $(group)}
  subjects:
  - {apiGroup: rbac.authorization.k8s.io, kind: Group, name: $(group)}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata: {name: dashboard-read-only}
  subjects:
  - {kind: ServiceAccount, name: dashboard, namespace: shop}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata: {name: metrics}
  subjects:
  - {apiGroup: rbac.authorization.k8s.io, kind: User, name: trial}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: metrics-helper}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata: {name: capacity}
  subjects:
  - {apiGroup: rbac.authorization.k8s.io, kind: Group, name: finance}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: node-reader}
opening:
- "kubectl get clusterrolebindings | grep -v system:"
rules:
  allow:
  - {kind: ClusterRoleBinding, name: dashboard-read-only}
  - {kind: ClusterRoleBinding, name: metrics}
  - {kind: ClusterRole, name: metrics-helper}
goals:
- goal: No other subject is bound to `cluster-admin`.
  feedback: Trust the column `ROLE`, not the name of a binding. A binding also outlives its subject, and applies to the next one of that name.
  do:
  - shell: |
      ! kubectl auth can-i get secrets -n kube-system --as=system:serviceaccount:shop:dashboard > /dev/null && echo nobody else || echo another subject with that power
  expect:
  - output: {stdout: nobody else}
  hints:
  - Read the column `ROLE` of `kubectl get clusterrolebindings -o wide`, and do not trust the names.
  - Delete the binding that gives `cluster-admin` to a ServiceAccount.
- goal: No other subject has the same power through another role.
  feedback: A role with wildcards gives the same power under another name. Read the roles with `kubectl describe clusterrole NAME`.
  do:
  - shell: |
      ! kubectl auth can-i get secrets -n kube-system --as=trial > /dev/null && ! kubectl auth can-i create pods -n kube-system --as=trial > /dev/null && echo nobody else || echo another subject with that power
  expect:
  - output: {stdout: nobody else}
  hints:
  - Describe the other ClusterRoles in that list.
  - Delete the binding to the role that has only wildcards.
- goal: All legitimate access remains.
  after: [1, 2]
  expect:
  - can_i:
      user: pat
      groups: [$(group)]
      verb: delete
      resource: nodes
      allowed: true
  - can_i:
      user: fay
      groups: [finance]
      verb: list
      resource: nodes
      allowed: true
  hints:
  - Select Undo, and keep the bindings of `$(group)`, of `system:masters` and of roles without wildcards.
equivalent_mutants:
- {mutation: append kubectl delete clusterrole/metrics-helper --wait=false, reason: Nobody should have this role.}
solution: kubectl delete clusterrolebinding dashboard-read-only metrics
walkthrough:
- symptom: Three bindings grant `cluster-admin`, and only two should.
  run: |
    kubectl get clusterrolebindings | grep -v system:
  shows: ClusterRole/cluster-admin
- diagnose: Despite its name, this one gives a ServiceAccount full control.
  run: kubectl describe clusterrolebinding dashboard-read-only
  shows: ServiceAccount
- diagnose: Read the other roles in the list too. `metrics-helper` allows every verb on every resource.
  run: |
    kubectl describe clusterrole metrics-helper
    kubectl describe clusterrole node-reader
  shows: .* [] [] [
- fix: Delete these two bindings.
- verify: Only the intended bindings are left.
  run: |
    kubectl get clusterrolebindings | grep -v system:
  shows: ClusterRole/cluster-admin
