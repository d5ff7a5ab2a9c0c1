title: Let marketing change the banner
type: practice
variables:
  user: [mia, zoe, lara]
task: >-
  `$(user)` from marketing asks you every day to change the shop's heading, which is in the ConfigMap `banner`. Let her do it herself, with
  `kubectl edit`, which reads the object and then patches it.
stage: front-page
cluster: {nodes: 1}
panels: [Roles, Permissions]
changes:
  banner.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: banner}
    data: {text: Sale}
  web.yaml: {"photo-shop:1.0\n": "photo-shop:1.0\n          env:\n            - name: SHOP_TITLE\n              valueFrom:\n                configMapKeyRef: {name: banner, key: text}\n"}
setup:
- kubectl: create configmap prices --from-literal=poster=20
opening:
- kubectl get configmaps
rules:
  allow:
  - {kind: RoleBinding}
goals:
- goal: "`$(user)` can edit the ConfigMap `banner`."
  feedback: Each request needs its own verb, and a Role applies only to the subjects of a binding.
  expect:
  - can_i: {user: $(user), verb: get, resource: configmaps, name: banner, namespace: default, allowed: true}
  - can_i: {user: $(user), verb: patch, resource: configmaps, name: banner, namespace: default, allowed: true}
  hints:
  - You need a Role and a RoleBinding.
  - "`kubectl edit` needs the verbs `get` and `patch`."
- goal: She cannot read or change anything else, or delete the banner. Nobody else gains access.
  after: [1]
  feedback: A rule applies to every object of its resources, unless it lists their names. Each additional verb is an additional permission.
  expect:
  - permissions:
      permitted:
      - subject: user $(user)
        namespaces: [default]
        rules: [{apiGroups: [""], resources: [configmaps], resourceNames: [banner], verbs: [get, list, watch, patch, update]}]
  hints:
  - A rule can be limited to objects with certain names.
  - "`kubectl create role` has the flag `--resource-name`."
takeaway: >-
  She can change the heading, and cannot even see the prices. Visitors get her text when the Pods are next replaced.
solution: |-
  kubectl create role banner-editor --verb=get,patch --resource=configmaps --resource-name=banner
  kubectl create rolebinding $(user) --role=banner-editor --user=$(user)
walkthrough:
- fix: The Role has the two verbs, for one object. The binding grants it to her.
- verify: She can change the banner, but not delete it.
  run: |
    kubectl auth can-i patch configmap/banner --as=$(user)
    kubectl auth can-i delete configmap/banner --as=$(user)
  shows: ["yes", "no"]
wrong_answers:
- answer: >-
    kubectl create role editor --verb=get,patch --resource=configmaps; kubectl create rolebinding $(user) --role=editor --user=$(user)
  fails: [2]
  misconception: A rule always covers all objects of a resource.
- replace: ["--user=$(user)", "--user=$(user) --group=system:authenticated"]
  fails: [2]
  misconception: A narrow Role can be granted to everybody.
