title: Two namespaces of three
kind: build
minutes: 15
points: 12
objectives:
- Use one ClusterRole in chosen namespaces.
- Reach for a role that exists before writing one.
variables:
  team: [payments, search, mobile]
  spaces: {shuffle: [alpha, beta, gamma]}
task: |
  Everybody in the group `$(team)` shall see what runs in the namespaces `$(spaces.0)` and `$(spaces.1)`: pods and their
  logs, Deployments, Services, ConfigMaps, events. Not in `$(spaces.2)`, and nowhere may they change anything or read
  Secrets. Two commands are enough.
starter: |
  # kubectl create ...
scenario:
  world: {nodes: 0}
  given:
  - {apiVersion: v1, kind: Namespace, metadata: {name: alpha}}
  - {apiVersion: v1, kind: Namespace, metadata: {name: beta}}
  - {apiVersion: v1, kind: Namespace, metadata: {name: gamma}}
  do:
  - answer: {as: kubectl, verbs: [create, get, describe, delete, label, annotate]}
checks:
- id: sees
  points: 5
  right: The group sees what runs in $(spaces.0) and in $(spaces.1).
  wrong: In $(spaces.0) or $(spaces.1) something stays hidden from the group. (Ready-made roles are ClusterRoles.)
  expect:
  - can_i: {user: kim, groups: ["$(team)"], verb: list, resource: pods, namespace: "$(spaces.0)", allowed: true}
  - can_i: {user: kim, groups: ["$(team)"], verb: get, resource: pods, subresource: log, name: any, namespace: "$(spaces.0)", allowed: true}
  - can_i: {user: kim, groups: ["$(team)"], verb: watch, api_group: apps, resource: deployments, namespace: "$(spaces.0)", allowed: true}
  - can_i: {user: kim, groups: ["$(team)"], verb: list, resource: events, namespace: "$(spaces.0)", allowed: true}
  - can_i: {user: kim, groups: ["$(team)"], verb: list, resource: pods, namespace: "$(spaces.1)", allowed: true}
  - can_i: {user: kim, groups: ["$(team)"], verb: get, resource: configmaps, name: any, namespace: "$(spaces.1)", allowed: true}
  - can_i: {user: kim, groups: ["$(team)"], verb: list, resource: services, namespace: "$(spaces.1)", allowed: true}
- id: outside
  points: 4
  needs: [sees]
  right: "$(spaces.2) stays closed, and the rest of the cluster, too."
  wrong: The group sees more than two namespaces. Which kind of binding holds in one namespace?
  expect:
  - can_i: {user: kim, groups: ["$(team)"], verb: list, resource: pods, namespace: "$(spaces.2)", allowed: false}
  - can_i: {user: kim, groups: ["$(team)"], verb: list, resource: pods, namespace: kube-system, allowed: false}
  - can_i: {user: kim, groups: ["$(team)"], verb: list, resource: pods, allowed: false}
- id: looks-only
  points: 3
  needs: [sees]
  right: Nobody there changes anything or reads a Secret, and a user who happens to be called $(team) gets nothing.
  wrong: The group may do more than look around, or somebody who does not belong to it may look, too.
  expect:
  - can_i: {user: kim, groups: ["$(team)"], verb: list, resource: secrets, namespace: "$(spaces.0)", allowed: false}
  - can_i: {user: kim, groups: ["$(team)"], verb: delete, resource: pods, name: any, namespace: "$(spaces.0)", allowed: false}
  - can_i: {user: kim, groups: ["$(team)"], verb: patch, api_group: apps, resource: deployments, name: any, namespace: "$(spaces.1)", allowed: false}
  - can_i: {user: "$(team)", verb: list, resource: pods, namespace: "$(spaces.0)", allowed: false}
hints:
- Every cluster has roles for people already. `kubectl get clusterroles` lists them; the ones without "system:" are meant for you.
- The ClusterRole `view` shows all that is asked for, and no Secrets. A RoleBinding grants it in one namespace.
- "kubectl create rolebinding $(team)-view --clusterrole=view --group=$(team) -n $(spaces.0)"
