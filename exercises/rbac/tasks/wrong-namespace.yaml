title: The wrong namespace
type: discovery
variables:
  group: [developers, designers, testers]
  copy: [staging, testing, preview]
task: >-
  The group `$(group)` works on a copy of the shop in the namespace `$(copy)`. Kim wanted to stop that copy, forgot
  `-n $(copy)`, and closed the real shop in `default`. Find out why that was possible, and rearrange the permissions. You can use commands or
  `access.yaml`. Test with `--as=kim --as-group=$(group)`.
stage: safe-front-page
cluster: {nodes: 1}
panels: [Roles, Permissions, Cluster]
setup:
- shell: |
    kubectl create namespace $(copy)
    kubectl create deployment web -n $(copy) --image=photo-shop:2.0
    kubectl create clusterrolebinding $(group) --clusterrole=edit --group=$(group)
files:
  access.yaml: ""
opening: ["kubectl auth can-i delete deployments --as=kim --as-group=$(group)"]
rules:
  allow: [{kind: RoleBinding}, {kind: Role}, {kind: ClusterRole}, {kind: ClusterRoleBinding}, {kind: Deployment, name: web, fields: [spec.replicas]}]
goals:
- goal: The same mistake no longer closes the shop, and the group can still stop its copy.
  feedback: >-
    Permissions add up, and a ClusterRoleBinding applies in every namespace. `kubectl get clusterrolebindings -o wide | grep $(group)` shows
    what the group has in every namespace.
  feedback_fields: [clusterrolebinding]
  causes:
  - when: [{can_i: {user: kim, groups: [$(group)], verb: patch, api_group: apps, resource: deployments, namespace: default, allowed: true}}]
    text: Kim may still change the Deployments in `default`, because permissions only add up. A narrow binding takes nothing away from a wider one.
  test: Repeat the mistake
  do:
  - kubectl: {command: "scale deployment web --replicas=0 --as=kim --as-group=$(group)", may_fail: true}
  - run: 15s
  - show: "**Kim** scales `web` to zero, and forgets the namespace."
  - kubectl: {command: "scale deployment web -n $(copy) --replicas=0 --as=kim --as-group=$(group)", may_fail: true}
  expect: [{gallery: 6}, {output: {contains: scaled}}]
  hints:
  - No rule can forbid something, so the binding that reaches every namespace has to go.
  - Delete the ClusterRoleBinding `$(group)`. Then grant `edit` with a RoleBinding in `$(copy)`.
- goal: The group can list the Deployments and Pods of the real shop, and the nodes.
  after: [1]
  feedback: >-
    A request needs a role that lists its resource, and a binding that reaches it. Nodes are in no namespace.
    Try `kubectl get deployments,pods,nodes --as=kim --as-group=$(group)`.
  feedback_fields: [namespace, rolebinding]
  expect:
  - can_i: {user: kim, groups: [$(group)], verb: list, api_group: apps, resource: deployments, namespace: default, allowed: true}
  - can_i: {user: kim, groups: [$(group)], verb: list, resource: pods, namespace: default, allowed: true}
  - can_i: {user: kim, groups: [$(group)], verb: list, resource: nodes, allowed: true}
  hints:
  - "`view` covers the objects in a namespace, but no default role for people covers only nodes."
  - Write a ClusterRole for `nodes`, and grant it with a ClusterRoleBinding.
- goal: Outside `$(copy)`, the group can change nothing and read no Secret.
  after: [1]
  feedback: A ClusterRoleBinding grants its role in every namespace. Read `kubectl auth can-i --list --as=kim --as-group=$(group)`.
  expect:
  - permissions:
      permitted:
      - {subject: group $(group), namespaces: [$(copy)], rules: [{apiGroups: ["*"], resources: ["*"], verbs: ["*"]}]}
      - subject: group $(group)
        cluster_role: view
        rules:
        - {apiGroups: [""], resources: [nodes, nodes/status, persistentvolumes], verbs: [get, list, watch]}
        - {apiGroups: [apps, batch, metrics.k8s.io, networking.k8s.io, storage.k8s.io], resources: ["*"], verbs: [get, list, watch]}
  hints: ["Outside its own namespace, give the group at most `view`, and the verbs that read nodes."]
takeaway: >-
  Kim's mistake now ends with an error message, and the shop stays open. The role `edit` was right all along. What mattered was the binding,
  which decides where it applies.
solution:
  files:
    access.yaml: |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata:
        name: node-reader
      rules:
        - apiGroups: [""]
          resources: [nodes]
          verbs: [list]
  run: |
    kubectl apply -f access.yaml
    kubectl delete clusterrolebinding $(group)
    kubectl create rolebinding edit -n $(copy) --clusterrole=edit --group=$(group)
    kubectl create rolebinding view --clusterrole=view --group=$(group)
    kubectl create clusterrolebinding node-readers --clusterrole=node-reader --group=$(group)
alternatives:
- description: One ClusterRole has everything that the group may read.
  answer: |
    kubectl delete clusterrolebinding $(group)
    kubectl create rolebinding edit -n $(copy) --clusterrole=edit --group=$(group)
    kubectl create clusterrole observer --verb=get,list --resource=deployments,pods,nodes
    kubectl create clusterrolebinding observers --clusterrole=observer --group=$(group)
walkthrough:
- diagnose: A ClusterRoleBinding gives the group `edit` in every namespace.
  run: kubectl describe clusterrolebinding $(group)
  shows: [edit, Group]
- fix: Replace it with one binding for each place. Only the nodes need a binding for the whole cluster.
- verify: Kim can still see the nodes.
  run: kubectl get nodes --as=kim --as-group=$(group)
  shows: Ready
wrong_answers:
- replace: ["kubectl delete clusterrolebinding $(group)\n", ""]
  fails: [1]
  misconception: A narrower binding overrides a wider one.
  outcome: Permissions only add up. The old ClusterRoleBinding still grants `edit` in every namespace, so Kim can close the real shop again.
- replace: ["create clusterrolebinding node-readers", "create rolebinding node-readers"]
  fails: [2]
  misconception: A ClusterRole always applies to the whole cluster.
  outcome: A RoleBinding grants a ClusterRole only in its own namespace. Nodes are in no namespace, so the group cannot list them.
