title: Grant read access in two namespaces
type: exercise
minutes: 10
objectives:
- Grant a ClusterRole in selected namespaces.
- Bind a role to a group.
variables:
  team: [payments, search, mobile]
  spaces: {shuffle: [alpha, beta, gamma]}
task: |
  The group `$(team)` supports the applications in the namespaces `$(spaces.0)` and `$(spaces.1)`, but it has no permissions yet.
  The namespace `$(spaces.2)` belongs to another team.
starter: |
  # Write your kubectl commands here.
opening:
- kubectl get namespaces
- kubectl auth can-i get pods -n $(spaces.0) --as=kim --as-group=$(team)
cluster: {nodes: 0, start_delays: false}
given:
- {apiVersion: v1, kind: Namespace, metadata: {name: alpha}}
- {apiVersion: v1, kind: Namespace, metadata: {name: beta}}
- {apiVersion: v1, kind: Namespace, metadata: {name: gamma}}
parts:
- type: shell
  kinds: [RoleBinding, ClusterRoleBinding]
wait: 0s
goals:
- id: can-read
  points: 5
  goal: In both namespaces, the group can get and list Pods, Deployments, Services, ConfigMaps and events, and read Pod logs.
  explanation: The group can read both namespaces.
  feedback: Check the kinds of the subject and the role, and the namespace of each binding.
  expect:
  - permissions:
      required:
      - subject: group $(team)
        namespaces: [$(spaces.0), $(spaces.1)]
        rules:
        - {apiGroups: [''], resources: [pods, services, configmaps, events], verbs: [get, list]}
        - {apiGroups: [''], resources: [pods/log], verbs: [get]}
        - {apiGroups: [apps], resources: [deployments], verbs: [get, list]}
  hints:
  - One of the default ClusterRoles has all the required permissions.
  - &hint-1 A RoleBinding can refer to a ClusterRole. You need one in each namespace.
  - Start with `kubectl create rolebinding $(team)-view -n $(spaces.0) --clusterrole=view --group=$(team)`.
- id: two-namespaces-only
  points: 4
  goal: The group has no access to any other namespace, and no other subject gains anything.
  after: [can-read]
  explanation: Nothing was granted in other namespaces or to other subjects.
  feedback: Which kind of binding applies in one namespace?
  expect:
  - permissions:
      permitted: [{subject: group $(team), namespaces: [$(spaces.0), $(spaces.1)], cluster_role: cluster-admin}]
  hints:
  - A ClusterRoleBinding applies to every namespace.
  - *hint-1
- id: read-only
  points: 3
  goal: The group has no permission that the default role `view` lacks.
  after: [can-read]
  explanation: The group has no permissions beyond view.
  feedback: "`view` leaves out Secrets, and allows no changes."
  expect:
  - permissions: {permitted: [{subject: group $(team), cluster_role: view}]}
  hints:
  - Bind `view` itself, and no other role.

solution: |
  kubectl create rolebinding $(team)-view -n $(spaces.0) --clusterrole=view --group=$(team)
  kubectl create rolebinding $(team)-view -n $(spaces.1) --clusterrole=view --group=$(team)
walkthrough:
- fix: A RoleBinding grants the ClusterRole `view` in its own namespace only.
- verify: The group can read its own namespace, but not that of the other team.
  run: |
    kubectl auth can-i list pods -n $(spaces.0) --as=sam --as-group=$(team)
    kubectl auth can-i list pods -n $(spaces.2) --as=sam --as-group=$(team)
  shows: ["yes", "no"]
alternatives:
- description: A custom ClusterRole can list the resources.
  answer: |
    kubectl create clusterrole reader --verb=get,list --resource=pods,pods/log,deployments,services,configmaps,events
    kubectl create rolebinding $(team)-view -n $(spaces.0) --clusterrole=reader --group=$(team)
    kubectl create rolebinding $(team)-view -n $(spaces.1) --clusterrole=reader --group=$(team)
- description: A loop can create both bindings.
  answer: |
    for ns in $(spaces.0) $(spaces.1); do
      kubectl create rolebinding readers -n $ns --clusterrole=view --group=$(team)
    done
wrong_answers:
- misconception: A ClusterRole needs a ClusterRoleBinding.
  fails: two-namespaces-only
  answer: |
    kubectl create clusterrolebinding readers --clusterrole=view --group=$(team)
- misconception: A group can be bound as a user with the same name.
  fails: can-read
  answer: |
    kubectl create rolebinding $(team)-view -n $(spaces.0) --clusterrole=view --user=$(team)
    kubectl create rolebinding $(team)-view -n $(spaces.1) --clusterrole=view --user=$(team)
- misconception: view is a Role in every namespace.
  fails: can-read
  answer: |
    kubectl create rolebinding $(team)-view -n $(spaces.0) --role=view --group=$(team)
    kubectl create rolebinding $(team)-view -n $(spaces.1) --role=view --group=$(team)
- misconception: The role edit is suitable for read access.
  fails: read-only
  answer: |
    kubectl create rolebinding $(team)-view -n $(spaces.0) --clusterrole=edit --group=$(team)
    kubectl create rolebinding $(team)-view -n $(spaces.1) --clusterrole=edit --group=$(team)
- misconception: Granting the role to all authenticated users as well is harmless.
  fails: [two-namespaces-only, read-only]
  answer: |
    kubectl create rolebinding $(team)-view -n $(spaces.0) --clusterrole=view --group=$(team) --group=system:authenticated
    kubectl create rolebinding $(team)-view -n $(spaces.1) --clusterrole=view --group=$(team) --group=system:authenticated
- misconception: Unfamiliar bindings can be removed.
  fails: rule violation
  answer: |
    kubectl create rolebinding $(team)-view -n $(spaces.0) --clusterrole=view --group=$(team)
    kubectl create rolebinding $(team)-view -n $(spaces.1) --clusterrole=view --group=$(team)
    kubectl delete rolebindings --all -n kube-system
equivalent_mutants:
- {mutation: swap lines 1 and 2, reason: The order of the commands does not matter.}
- {mutation: 'line *: $(team)-view becomes *', reason: The name of the object does not matter.}
