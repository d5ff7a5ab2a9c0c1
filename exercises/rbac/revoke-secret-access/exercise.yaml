title: Find out how support got the password
type: exercise
minutes: 20
objectives:
- Trace a permission back to every binding that grants it.
- Take a permission from one group without affecting those who share its roles.
variables:
  group: [support, helpdesk, customer-care]
  fault:
  - name: list-and-edit
    desk: pods,secrets
    editors: --group=developers --group=$(group)
    inventory: nodes
    listed: [nodes]
    first: kubectl create role front-desk --verb=list --resource=pods --dry-run=client -o yaml | kubectl replace -f -
    second: kubectl create rolebinding releases --clusterrole=edit --group=developers --dry-run=client -o yaml | kubectl replace -f -
    blunt: kubectl delete rolebinding releases
  - name: list-and-inventory
    desk: pods,secrets
    editors: --group=developers
    inventory: nodes,secrets
    listed: [nodes, secrets]
    first: kubectl create role front-desk --verb=list --resource=pods --dry-run=client -o yaml | kubectl replace -f -
    second: &split |-
      kubectl create clusterrolebinding inventory --clusterrole=inventory --group=platform --dry-run=client -o yaml | kubectl replace -f -
      kubectl create clusterrole node-reader --verb=list --resource=nodes
      kubectl create clusterrolebinding node-readers --clusterrole=node-reader --group=$(group)
    blunt: &narrow kubectl create clusterrole inventory --verb=list --resource=nodes --dry-run=client -o yaml | kubectl replace -f -
  - name: edit-and-inventory
    desk: pods
    editors: --group=developers --group=$(group)
    inventory: nodes,secrets
    listed: [nodes, secrets]
    first: kubectl create rolebinding releases --clusterrole=edit --group=developers --dry-run=client -o yaml | kubectl replace -f -
    second: *split
    blunt: *narrow
task: |
  The staff password has turned up in a ticket that Ann wrote. She is in the group `$(group)`, which was never meant to read Secrets. Its work
  is to list the shop's Pods in `default`, to read their logs, and to list the nodes.

  The roles and bindings were written by several people, and the groups `developers` and `platform` depend on some of them. Correct them, for example
  with `kubectl edit`. To test as Ann, add `--as=ann --as-group=$(group)` to a command.

  Change nothing but roles and bindings.
stage: front-page
cluster: {nodes: 1}
panels: [Roles, Permissions]
setup:
- shell: |
    kubectl create secret generic passwords --from-literal=staff=sesame
    kubectl create role front-desk --verb=list --resource=$(fault.desk)
    kubectl create rolebinding front-desk --role=front-desk --group=$(group)
    kubectl create role log-reader --verb=get --resource=pods,pods/log
    kubectl create rolebinding logs --role=log-reader --group=$(group) --group=platform
    kubectl create rolebinding releases --clusterrole=edit $(fault.editors)
    kubectl create clusterrole inventory --verb=list --resource=$(fault.inventory)
    kubectl create clusterrolebinding inventory --clusterrole=inventory --group=platform --group=$(group)
opening: ["kubectl get secrets --as=ann --as-group=$(group)"]
rules:
  allow: [{kind: Role}, {kind: RoleBinding}, {kind: ClusterRole}, {kind: ClusterRoleBinding}]
  limits:
  - {says: "Change nothing but roles and bindings", rule: scope}
wait: 0s
goals:
- id: one-way-closed
  points: 2
  goal: At most one binding still lets the group `$(group)` read Secrets.
  feedback: A group has the permissions of every binding that names it.
  causes:
  - when: [{can_i: {user: ann, groups: [$(group)], verb: list, resource: secrets, namespace: default, allowed: true}}]
    text: Ann can still list the Secrets in `default`. Permissions add up, so every binding that names her group counts.
  do:
  - shell: |
      kubectl get rolebindings,clusterrolebindings -o json |
        jq -r '.items[] | select(any(.subjects[]?; .name == "$(group)")) | .roleRef.kind + "/" + .roleRef.name' |
        while read role; do
          kubectl get $role --ignore-not-found -o json | jq -r 'select(any(.rules[]?.resources[]?; . == "secrets" or . == "*")) | .metadata.name'
        done | wc -l
  expect: [{output: {matches: '[01]\s*'}}]
  hints: ["`kubectl get rolebindings,clusterrolebindings -o wide` shows the groups of each binding. Describe the roles that they name."]
- id: no-secrets
  points: 3
  goal: The group `$(group)` cannot read a Secret in any namespace. Apart from reading nodes, it has at most what the role `view` allows.
  feedback: Permissions add up, so every binding that names the group counts. The response to `list` contains each Secret in full.
  causes:
  - when: [{can_i: {user: ann, groups: [$(group)], verb: list, resource: secrets, namespace: default, allowed: true}}]
    text: Ann can still list the Secrets in `default`, and the response contains each of them in full. Permissions add up, so every binding that names her group counts.
  expect:
  - can_i: {user: ann, groups: [$(group)], verb: list, resource: secrets, namespace: default, allowed: false}
  - can_i: {user: ann, groups: [$(group)], verb: get, resource: secrets, namespace: default, allowed: false}
  - can_i: {user: ann, groups: [$(group)], verb: watch, resource: secrets, namespace: default, allowed: false}
  - permissions:
      permitted:
      - {subject: group $(group), cluster_role: view, rules: [{apiGroups: [""], resources: [nodes], verbs: [get, list, watch]}]}
      - {subject: group developers, cluster_role: cluster-admin}
      - {subject: group platform, cluster_role: cluster-admin}
  hints:
  - "`kubectl get rolebindings,clusterrolebindings -o wide | grep $(group)` lists the group's bindings. Describe the role of each."
  - More than one binding lets the group read Secrets. Test again after each change.
- id: still-works
  points: 3
  goal: The group can still do its work.
  after: [one-way-closed]
  feedback: A binding grants all the rules of its role. If the group needs only some of them, it needs another role.
  expect:
  - permissions:
      required:
      - subject: group $(group)
        namespaces: [default]
        rules:
        - {apiGroups: [""], resources: [pods], verbs: [get, list]}
        - {apiGroups: [""], resources: [pods/log], verbs: [get]}
      - subject: group $(group)
        rules: [{apiGroups: [""], resources: [nodes], verbs: [list]}]
  hints: ["Try all three activities as Ann. If one is refused now, grant it with a role that has nothing else."]
- id: others-unchanged
  points: 4
  goal: The groups `developers` and `platform` have exactly the permissions that they had before, and nobody else gains any.
  after: [one-way-closed]
  feedback: A change to a role affects everyone who is bound to it, and deleting a binding affects all its subjects.
  expect:
  - permissions:
      required:
      - &developers {subject: group developers, namespaces: [default], cluster_role: edit}
      - &logs {subject: group platform, namespaces: [default], rules: [{apiGroups: [""], resources: [pods, pods/log], verbs: [get]}]}
      - &inventory {subject: group platform, rules: [{apiGroups: [""], resources: $(fault.listed), verbs: [list]}]}
      permitted: [*developers, *logs, *inventory, {subject: group $(group), cluster_role: cluster-admin}]
  hints: ["If other groups share a binding, keep it and its role. Remove only `$(group)` from its `subjects`."]
takeaway: >-
  Two bindings led to the Secrets, so removing either one would have changed nothing. The password is still in the ticket, however. Taking a
  permission away does not take back what was read, so the next step is to change that password.
solution: |
  $(fault.first)
  $(fault.second)
alternatives:
- description: The group can leave all shared bindings, and get roles of its own.
  answer: |
    kubectl delete rolebinding front-desk releases
    kubectl delete clusterrolebinding inventory
    kubectl create rolebinding developers --clusterrole=edit --group=developers
    kubectl create clusterrolebinding platform --clusterrole=inventory --group=platform
    kubectl create role pod-reader --verb=get,list,watch --resource=pods
    kubectl create rolebinding pod-readers --role=pod-reader --group=$(group)
    kubectl create clusterrole node-reader --verb=get,list --resource=nodes
    kubectl create clusterrolebinding node-readers --clusterrole=node-reader --group=$(group)
- description: The role `view` includes no Secrets.
  append: kubectl create rolebinding viewers --clusterrole=view --group=$(group)
wrong_answers:
- answer: $(fault.first)
  fails: no-secrets
  misconception: A permission comes from only one binding.
- answer: |
    $(fault.first)
    $(fault.blunt)
  fails: others-unchanged
  misconception: Changing a shared role or binding affects only the group that you have in mind.
- answer: kubectl create rolebinding viewers --clusterrole=view --group=$(group)
  fails: [one-way-closed, no-secrets]
  misconception: A read-only role overrides the other roles of a group.
- append: kubectl delete rolebinding front-desk
  fails: still-works
  misconception: Whoever may get a Pod may also list Pods.
equivalent_mutants:
- {mutation: "swap `kubectl *` and `kubectl *`", reason: The changes are independent.}
- {mutation: "*: node-readers becomes node-readersx", reason: The name of a binding does not matter.}
