title: Remove a contractor's access
diagnosis: true
variables:
  user: [max, leo, omar]
  binding: [migration, import, upgrade]
task: The contractor `$(user)` left on Friday. A colleague deleted the binding `$(user)`, but he can still get in. Find out how.
given:
- apiVersion: v1
  kind: Namespace
  metadata: {name: shop}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata: {name: pod-reader, namespace: shop}
  rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata: {name: secret-reader, namespace: shop}
  rules:
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get, list]
setup:
- kubectl: create rolebinding team -n shop --role=pod-reader --user=ann --user=$(user)
- kubectl: create rolebinding $(binding) -n shop --role=secret-reader --user=$(user)
- kubectl: create rolebinding database -n shop --role=secret-reader --user=kim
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
  - Two bindings name `$(user)`. One of them is only for him.
  - Remove him from the other with `kubectl edit rolebinding NAME -n shop`, or delete it and create it again without him.
- goal: "`ann` and `kim` have exactly the access that they had."
  after: [1]
  feedback: One binding is shared. Select Undo if you have deleted it.
  expect:
  - permissions:
      required: &access
      - subject: user ann
        namespaces: [shop]
        rules: [{apiGroups: [""], resources: [pods], verbs: [get, list]}]
      - subject: user kim
        namespaces: [shop]
        rules: [{apiGroups: [""], resources: [secrets], verbs: [get, list]}]
      permitted: *access
  hints:
  - A binding can have several subjects. Select Undo, and remove only `$(user)` from a shared one.
solution: |-
  kubectl delete rolebinding $(binding) team -n shop
  kubectl create rolebinding team -n shop --role=pod-reader --user=ann
wrong_answers:
- answer: kubectl delete rolebinding $(binding) team -n shop
  fails: [2]
  misconception: A binding belongs to one user.
- replace: ["--role=pod-reader", "--clusterrole=view"]
  fails: [2]
  misconception: The role `view` covers only Pods.
