title: Respond to a leaked token
type: practice
variables:
  namespace: [ci, build, release]
  name: [pipeline, deployer, runner]
task: >-
  The pipeline's token was printed in a public build log. It is valid for a day, and a copy is in `leaked.txt`. A token cannot be deleted,
  but it is valid only as long as the very object for which it was issued exists.
given:
- apiVersion: v1
  kind: Namespace
  metadata: {name: $(namespace)}
- apiVersion: v1
  kind: Namespace
  metadata: {name: shop}
- apiVersion: v1
  kind: ServiceAccount
  metadata: {name: $(name), namespace: $(namespace)}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: $(name), namespace: shop}
  subjects:
  - {kind: ServiceAccount, name: $(name), namespace: $(namespace)}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
setup:
# The goal tests this token, which neither expires nor changes with `leaked.txt`.
- shell: mkdir -p /tmp; kubectl create token $(name) -n $(namespace) --duration=8760h > /tmp/.old-token
opening:
- kubectl create token $(name) -n $(namespace) --duration=24h > leaked.txt
- kubectl --token=$(cat leaked.txt) auth whoami
rules:
  allow:
  - {kind: ServiceAccount, namespace: $(namespace), name: $(name)}
goals:
- goal: The leaked token no longer authenticates.
  feedback: This token is tied only to the UID of its ServiceAccount. New tokens, deleted Pods and changed bindings do not affect it.
  do:
  - shell: kubectl --token=$(cat /tmp/.old-token) auth whoami 2>&1 || true
  expect:
  - output: {contains: Unauthorized}
  hints:
  - The token contains the UID of the ServiceAccount. A new object with the same name has another UID.
  - Delete the ServiceAccount, and create it again.
- goal: With a new token, the ServiceAccount `$(name)` can still list the Pods in `shop`.
  after: [1]
  feedback: A binding refers to its subject by name and namespace, and a token needs an existing ServiceAccount.
  expect:
  - exists: {kind: ServiceAccount, namespace: $(namespace), name: $(name)}
  - can_i: {user: "system:serviceaccount:$(namespace):$(name)", verb: list, resource: pods, namespace: shop, allowed: true}
  hints:
  - A binding refers to a name and a namespace. Keep the binding, and create the ServiceAccount where it was.
solution: |-
  kubectl delete serviceaccount $(name) -n $(namespace)
  kubectl create serviceaccount $(name) -n $(namespace)
walkthrough:
- fix: The new ServiceAccount has another UID, so old tokens do not match it. Bindings refer to the name, and keep working.
- verify: The leaked token is refused.
  run: kubectl get pods -n shop --token=$(cat leaked.txt)
  shows: Unauthorized
wrong_answers:
- answer: echo revoked > leaked.txt
  fails: [1]
  misconception: Destroying one copy of a token revokes it.
