title: One identity for each stage
type: practice
variables:
  namespace: [ci, build, release]
task: >-
  All stages of the shop's pipeline share the ServiceAccount `pipeline`, which has `edit` in `shop`. The test stage runs code from any pull
  request. The ServiceAccounts `test` and `deploy` already exist in `$(namespace)`. Give each only what it needs.
stage: front-page-in-namespace
cluster: {nodes: 1}
panels: [Roles, Permissions]
setup:
- create:
    apiVersion: v1
    kind: Namespace
    metadata: {name: $(namespace)}
- create:
    apiVersion: v1
    kind: ServiceAccount
    metadata: {name: pipeline, namespace: $(namespace)}
- create:
    apiVersion: v1
    kind: ServiceAccount
    metadata: {name: test, namespace: $(namespace)}
- create:
    apiVersion: v1
    kind: ServiceAccount
    metadata: {name: deploy, namespace: $(namespace)}
- create:
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: pipeline, namespace: shop}
    subjects:
    - {kind: ServiceAccount, name: pipeline, namespace: $(namespace)}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
opening:
- kubectl get rolebindings -n shop -o wide
rules:
  allow:
  - {kind: RoleBinding}
goals:
- goal: "`test` can list the Pods in `shop` and read their logs, but can change nothing and read no Secrets."
  feedback: "`kubectl logs` gets the Pod, and then its subresource `pods/log`."
  expect:
  - can_i: {user: "system:serviceaccount:$(namespace):test", verb: get, resource: pods, namespace: shop, allowed: true}
  - can_i: {user: "system:serviceaccount:$(namespace):test", verb: list, resource: pods, namespace: shop, allowed: true}
  - can_i:
      user: system:serviceaccount:$(namespace):test
      verb: get
      resource: pods
      subresource: log
      namespace: shop
      allowed: true
  - can_i: {user: "system:serviceaccount:$(namespace):test", verb: create, resource: pods, namespace: shop, allowed: false}
  - can_i: {user: "system:serviceaccount:$(namespace):test", verb: delete, resource: pods, namespace: shop, allowed: false}
  - can_i:
      user: system:serviceaccount:$(namespace):test
      verb: create
      resource: pods
      subresource: exec
      namespace: shop
      allowed: false
  - can_i:
      user: system:serviceaccount:$(namespace):test
      verb: patch
      api_group: apps
      resource: deployments
      name: web
      namespace: shop
      allowed: false
  - can_i: {user: "system:serviceaccount:$(namespace):test", verb: get, resource: secrets, namespace: shop, allowed: false}
  - can_i: {user: "system:serviceaccount:$(namespace):test", verb: list, resource: secrets, namespace: shop, allowed: false}
  hints:
  - Each stage needs a Role and a RoleBinding in `shop`. `kubectl create role` accepts `--resource=pods,pods/log`.
  - Name the subject as `--serviceaccount=$(namespace):test`.
- goal: "`deploy` can run `kubectl set image` on `web`, but cannot create or delete Deployments, or request Secrets."
  feedback: "`kubectl set image` only gets and patches the Deployment. A built-in role such as `edit` allows far more."
  expect:
  - can_i:
      user: system:serviceaccount:$(namespace):deploy
      verb: get
      api_group: apps
      resource: deployments
      name: web
      namespace: shop
      allowed: true
  - can_i:
      user: system:serviceaccount:$(namespace):deploy
      verb: patch
      api_group: apps
      resource: deployments
      name: web
      namespace: shop
      allowed: true
  - can_i:
      user: system:serviceaccount:$(namespace):deploy
      verb: create
      api_group: apps
      resource: deployments
      namespace: shop
      allowed: false
  - can_i:
      user: system:serviceaccount:$(namespace):deploy
      verb: delete
      api_group: apps
      resource: deployments
      namespace: shop
      allowed: false
  - can_i: {user: "system:serviceaccount:$(namespace):deploy", verb: get, resource: secrets, namespace: shop, allowed: false}
  - can_i:
      user: system:serviceaccount:$(namespace):deploy
      verb: list
      resource: secrets
      namespace: shop
      allowed: false
  hints:
  - "`kubectl set image` reads a Deployment, and then patches it."
  - Bind a Role with `get` and `patch` on `deployments` to `$(namespace):deploy`.
- goal: "`pipeline` has no access to `shop`."
  expect:
  - can_i: {user: "system:serviceaccount:$(namespace):pipeline", verb: list, resource: pods, namespace: shop, allowed: false}
  - can_i:
      user: system:serviceaccount:$(namespace):pipeline
      verb: patch
      api_group: apps
      resource: deployments
      namespace: shop
      allowed: false
  hints:
  - Look for it in `kubectl get rolebindings -n shop -o wide`, and delete that binding.
- goal: Apart from reading, `test` can do nothing, and `deploy` can only change Deployments. Nobody else gains access.
  after: [1, 2, 3]
  feedback: Every verb other than `get`, `list` and `watch` changes something. Compare `kubectl auth can-i --list` for each ServiceAccount with what it needs.
  expect:
  - permissions:
      permitted:
      - subject: service account $(namespace)/test
        namespaces: [shop]
        cluster_role: view
      - subject: service account $(namespace)/deploy
        namespaces: [shop]
        cluster_role: view
        rules: [{apiGroups: [apps], resources: [deployments], verbs: [patch, update]}]
  hints:
  - Read `kubectl describe roles -n shop`, and remove every verb and resource that no goal asks for.
takeaway: >-
  A pull request can no longer change the shop. `deploy` is still powerful, because whoever may change a Deployment can have its Pods print any Secret of the namespace.
solution: |-
  kubectl create role test -n shop --verb=get,list --resource=pods,pods/log
  kubectl create rolebinding test -n shop --role=test --serviceaccount=$(namespace):test
  kubectl create role deploy -n shop --verb=get,patch --resource=deployments
  kubectl create rolebinding deploy -n shop --role=deploy --serviceaccount=$(namespace):deploy
  kubectl delete rolebinding pipeline -n shop
walkthrough:
- fix: Each stage gets a Role and a binding in `shop`, where the objects are. Then the shared binding can go.
- verify: Only `deploy` can change a Deployment.
  run: |
    kubectl auth can-i patch deployments -n shop --as=system:serviceaccount:$(namespace):deploy
    kubectl auth can-i patch deployments -n shop --as=system:serviceaccount:$(namespace):test
  shows: ["yes", "no"]
wrong_answers:
- replace: ["--verb=get,list", "--verb=get,list,patch"]
  fails: [4]
  misconception: Only `create` and `delete` change Pods.
