title: Let a colleague restart Pods
variables:
  first: [ann, eva, noor]
  second: [bob, raj, tom]
  namespace: [shop, store, outlet]
task: >-
  `$(first)` is on call this week. She can read the Pods in `$(namespace)`, but cannot delete one that hangs. `$(second)`, who is on call with her, has
  no access at all.
given:
- apiVersion: v1
  kind: Namespace
  metadata: {name: $(namespace)}
files:
  on-call.yaml: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata:
      name: on-call
      namespace: $(namespace)
    rules:
      - apiGroups: [""]
        resources: ["pods"]
        verbs: ["get", "list", "watch"]
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata:
      name: on-call
      namespace: $(namespace)
    subjects:
      - kind: User
        name: $(first)
        apiGroup: rbac.authorization.k8s.io
    roleRef:
      kind: Role
      name: on-call
      apiGroup: rbac.authorization.k8s.io
opening:
- kubectl apply -f on-call.yaml
rules:
  allow:
  - {kind: RoleBinding}
goals:
- goal: "`$(first)` can read and delete Pods in `$(namespace)`."
  feedback: Test with `kubectl auth can-i delete pods -n $(namespace) --as=$(first)`.
  expect:
  - can_i: {user: $(first), verb: get, resource: pods, namespace: $(namespace), allowed: true}
  - can_i: {user: $(first), verb: list, resource: pods, namespace: $(namespace), allowed: true}
  - can_i: {user: $(first), verb: delete, resource: pods, namespace: $(namespace), allowed: true}
  hints:
  - &hint-1 What is allowed belongs in the Role, and who may do it belongs in the RoleBinding.
  - Add `delete` to the verbs of the Role, and apply the file.
- goal: So can `$(second)`.
  feedback: Who is listed in the binding?
  expect:
  - can_i: {user: $(second), verb: get, resource: pods, namespace: $(namespace), allowed: true}
  - can_i: {user: $(second), verb: list, resource: pods, namespace: $(namespace), allowed: true}
  - can_i: {user: $(second), verb: delete, resource: pods, namespace: $(namespace), allowed: true}
  hints:
  - *hint-1
  - Add an item for `$(second)` to `subjects`, and apply the file.
- goal: They can do nothing else, and nobody else has access.
  after: [1, 2]
  expect:
  - permissions:
      permitted:
      - subject: user $(first)
        namespaces: [$(namespace)]
        rules: [{apiGroups: [""], resources: [pods, pods/log], verbs: [get, list, watch, delete, deletecollection]}]
      - subject: user $(second)
        namespaces: [$(namespace)]
        rules: [{apiGroups: [""], resources: [pods, pods/log], verbs: [get, list, watch, delete, deletecollection]}]
  hints:
  - "`kubectl auth can-i --list -n $(namespace) --as=$(first)` lists all her permissions."
  - Add only one verb and one user to the original file, and no wildcard.
solution: |
  sed -i 's/"watch"/"watch", "delete"/' on-call.yaml
  kubectl apply -f on-call.yaml
  kubectl create rolebinding $(second)-on-call -n $(namespace) --role=on-call --user=$(second)
walkthrough:
- fix: The Role says what is allowed, so it gets the verb. The binding says who may do it, so it gets the user.
  edit: on-call.yaml
  replace:
    '"watch"': '"watch", "delete"'
    "roleRef:": "  - kind: User\n    name: $(second)\n    apiGroup: rbac.authorization.k8s.io\nroleRef:"
  run: kubectl apply -f on-call.yaml
- verify: Both can delete Pods.
  run: |
    kubectl auth can-i delete pods -n $(namespace) --as=$(first)
    kubectl auth can-i delete pods -n $(namespace) --as=$(second)
  shows: "yes"
wrong_answers:
- append: kubectl create rolebinding view -n $(namespace) --clusterrole=view --user=$(second)
  fails: [3]
  misconception: The role `view` covers only Pods.
