title: Take back the keys to every Secret
diagnosis: true
variables:
  group: [dba, data-team, db-admins]
task: >-
  The group `$(group)` needs the database passwords in `shop` and `staging`. Somebody granted the ClusterRole `secret-reader` in the quickest
  way, and now the group can read the payment keys too.
given:
- apiVersion: v1
  kind: Namespace
  metadata: {name: shop}
- apiVersion: v1
  kind: Namespace
  metadata: {name: staging}
- apiVersion: v1
  kind: Namespace
  metadata: {name: payments}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata: {name: secret-reader}
  rules:
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get, list, watch]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata: {name: $(group)}
  subjects:
  - {apiGroup: rbac.authorization.k8s.io, kind: Group, name: $(group)}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: secret-reader}
opening:
- kubectl auth can-i get secrets -n payments --as=kim --as-group=$(group)
rules:
  allow:
  - {kind: ClusterRoleBinding, name: $(group)}
  - {kind: RoleBinding}
goals:
- goal: The group cannot read Secrets in `payments`, or in a future namespace.
  feedback: "`kubectl get clusterrolebindings -o wide | grep $(group)` shows where the permission comes from."
  expect:
  - can_i:
      user: kim
      groups: [$(group)]
      verb: get
      resource: secrets
      namespace: payments
      allowed: false
  - can_i:
      user: kim
      groups: [$(group)]
      verb: get
      resource: secrets
      namespace: future
      allowed: false
  - can_i:
      user: kim
      groups: [$(group)]
      verb: list
      resource: secrets
      allowed: false
  hints:
  - Which kind of binding applies to all namespaces? Look for the group in its list.
  - The role is fine. Replace the one binding with two others.
- goal: Every member can still read Secrets in `shop` and `staging`, and can do nothing else.
  after: [1]
  feedback: Which kind of binding grants a ClusterRole in one namespace?
  expect:
  - permissions:
      required:
      - subject: group $(group)
        namespaces: [shop, staging]
        rules: [{apiGroups: [""], resources: [secrets], verbs: [get, list]}]
      permitted:
      - subject: group $(group)
        namespaces: [shop, staging]
        rules: [{apiGroups: [""], resources: [secrets], verbs: [get, list, watch]}]
  hints:
  - A RoleBinding grants a ClusterRole in one namespace.
  - "`kubectl create rolebinding` has the flags `--clusterrole` and `--group`."
solution: |-
  kubectl delete clusterrolebinding $(group)
  kubectl create rolebinding $(group) -n shop --clusterrole=secret-reader --group=$(group)
  kubectl create rolebinding $(group) -n staging --clusterrole=secret-reader --group=$(group)
walkthrough:
- symptom: A member of the group can read the payment keys.
  run: kubectl auth can-i get secrets -n payments --as=kim --as-group=$(group)
  shows: "yes"
- diagnose: The permission comes from a ClusterRoleBinding, which applies to every namespace.
  run: kubectl get clusterrolebindings | grep secret-reader
  shows: $(group)
- fix: Keep the role, and grant it with one RoleBinding for each namespace.
- verify: Test one namespace that must be closed, and one that must be open.
  run: |
    kubectl auth can-i get secrets -n payments --as=kim --as-group=$(group)
    kubectl auth can-i get secrets -n shop --as=kim --as-group=$(group)
  shows: ["no", "yes"]
wrong_answers:
- append: kubectl create rolebinding $(group) --clusterrole=secret-reader --group=$(group)
  fails: [2]
  misconception: Only the Secrets in `payments` need protection.
