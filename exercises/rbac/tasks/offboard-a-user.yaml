title: Remove a contractor's access
type: diagnosis
variables:
  user: [max, leo, omar]
  binding: [migration, import, upgrade]
  fault:
  - name: own-and-team
    team: --user=ann --user=$(user)
    extra: --role=secret-reader --user=$(user)
    database: --user=kim
    bindings: $(binding) team
    shared: {name: team, role: pod-reader, user: ann}
    readers: {pods: ann, secrets: kim}
  - name: own-and-database
    team: --user=ann
    extra: --role=pod-reader --user=$(user)
    database: --user=kim --user=$(user)
    bindings: $(binding) database
    shared: {name: database, role: secret-reader, user: kim}
    readers: {pods: ann, secrets: kim}
  - name: shared-only
    team: --user=kim
    extra: --role=secret-reader --user=ann --user=$(user)
    database: --user=backup
    bindings: $(binding)
    shared: {name: $(binding), role: secret-reader, user: ann}
    readers: {pods: kim, secrets: ann}
task: The contractor `$(user)` helped to build the shop, and has now left. Theo has deleted the binding `$(user)`, but the contractor can still get in. Find out how.
stage: front-page-in-namespace
cluster: {nodes: 1}
panels: [Roles, Permissions]
setup:
- create:
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: {name: pod-reader, namespace: shop}
    rules:
    - apiGroups: [""]
      resources: [pods]
      verbs: [get, list]
- create:
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: {name: secret-reader, namespace: shop}
    rules:
    - apiGroups: [""]
      resources: [secrets]
      verbs: [get, list]
- kubectl: create rolebinding team -n shop --role=pod-reader $(fault.team)
- kubectl: create rolebinding $(binding) -n shop $(fault.extra)
- kubectl: create rolebinding database -n shop --role=secret-reader $(fault.database)
opening:
- kubectl auth can-i list secrets -n shop --as=$(user)
rules:
  allow:
  - {kind: RoleBinding, namespace: shop}
goals:
- goal: "`$(user)` can read neither Secrets nor Pods in `shop`."
  feedback: Permissions add up. `kubectl get rolebindings -n shop -o wide` lists the subjects of every binding.
  expect:
  - can_i: {user: $(user), verb: get, resource: secrets, namespace: shop, allowed: false}
  - can_i: {user: $(user), verb: list, resource: secrets, namespace: shop, allowed: false}
  - can_i: {user: $(user), verb: get, resource: pods, namespace: shop, allowed: false}
  - can_i: {user: $(user), verb: list, resource: pods, namespace: shop, allowed: false}
  hints:
  - Look for `$(user)` in every line of `kubectl get rolebindings -n shop -o wide`.
  - If a binding is only for him, delete it. Remove him from a shared one with `kubectl edit rolebinding NAME -n shop`.
- goal: "`ann` and `kim` have exactly the access that they had."
  after: [1]
  feedback: Deleting a binding takes the access from all of its subjects. **Undo** brings one back.
  expect:
  - permissions:
      required: &access
      - subject: user $(fault.readers.pods)
        namespaces: [shop]
        rules: [{apiGroups: [""], resources: [pods], verbs: [get, list]}]
      - subject: user $(fault.readers.secrets)
        namespaces: [shop]
        rules: [{apiGroups: [""], resources: [secrets], verbs: [get, list]}]
      permitted: *access
  hints:
  - A binding can have several subjects. Select Undo, and remove only `$(user)` from a shared one.
takeaway: >-
  The contractor is out, and nobody else has noticed. Kubernetes has no list of users, so you had to search every binding for the name.
  At work, also disable his login, because his groups have permissions too, and replace the Secrets and tokens that he could read.
solution: |-
  kubectl delete rolebinding $(fault.bindings) -n shop
  kubectl create rolebinding $(fault.shared.name) -n shop --role=$(fault.shared.role) --user=$(fault.shared.user)
walkthrough:
- symptom: He can still read Secrets, so some binding still names him.
  run: kubectl auth can-i list secrets -n shop --as=$(user)
  shows: "yes"
- diagnose: The name of a binding says nothing about its subjects. The wide output lists them.
  run: kubectl get rolebindings -n shop -o wide
  shows: $(user)
- fix: The binding `$(binding)` is only for him, so delete it.
  when: [own-and-team, own-and-database]
  run: kubectl delete rolebinding $(binding) -n shop
- fix: "`$(fault.shared.user)` still needs the binding `$(fault.shared.name)`, so remove only his entry."
  run: kubectl edit rolebinding $(fault.shared.name) -n shop
  replace:
    "- apiGroup: rbac.authorization.k8s.io\n  kind: User\n  name: $(user)\n": ""
- verify: He has lost both permissions.
  run: |
    kubectl auth can-i list secrets -n shop --as=$(user)
    kubectl auth can-i list pods -n shop --as=$(user)
  shows: "no"
wrong_answers:
- answer: kubectl delete rolebinding $(fault.bindings) -n shop
  fails: [2]
  misconception: A binding belongs to one user.
- replace: ["--role=$(fault.shared.role)", "--clusterrole=view"]
  fails: [2]
  misconception: The role `view` covers only Pods.
