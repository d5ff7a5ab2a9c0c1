title: Let support read the logs
type: discovery
variables:
  user: [ann, lena, raj]
task: >-
  A customer has reported an error, and `$(user)` from the support team wants to look it up in the shop's log. The Role in `support.yaml` lets
  the team see the Pods, but `kubectl logs` is refused.
stage: front-page
cluster: {nodes: 1}
panels: [Roles, Permissions]
setup: [{kubectl: create rolebinding support-team --role=support --user=$(user)}]
files:
  support.yaml: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata:
      name: support
    rules:
      - apiGroups: [apps]
        resources: [deployments]
        verbs: [get, list, watch]
      - apiGroups: [""]
        resources: [pods]
        verbs: [get, list, watch]
opening: [kubectl apply -f support.yaml, "kubectl logs deployment/web --as=$(user)"]
rules:
  allow: [{kind: Role}, {kind: RoleBinding}]
goals:
- goal: "`$(user)` can read the log of every Pod in the namespace `default`, and keeps the present permissions."
  feedback: A rule for a resource does not cover its subresources. The error of `kubectl logs deployment/web --as=$(user)` names the one that is missing.
  feedback_fields: [resources]
  causes:
  - when: [{can_i: {user: $(user), verb: get, api_group: apps, resource: pods, subresource: log, namespace: default, allowed: true}}, &no_log {can_i: {user: $(user), verb: get, resource: pods, subresource: log, namespace: default, allowed: false}}]
    text: The rule for `pods/log` has the API group `apps`, but a subresource is in the same group as its resource.
  - when: [{can_i: {user: $(user), verb: logs, resource: pods, namespace: default, allowed: true}}, *no_log]
    text: No request has the verb `logs`, so that verb allows nothing.
  expect:
  - permissions:
      required:
      - subject: user $(user)
        namespaces: [default]
        rules:
        - {apiGroups: [apps], resources: [deployments], verbs: [get, list, watch]}
        - {apiGroups: [""], resources: [pods], verbs: [get, list, watch]}
        - {apiGroups: [""], resources: [pods/log], verbs: [get]}
  hints:
  - Read the verb, the resource and the API group in the error of `kubectl logs`.
  - Add a rule that allows `get` on `pods/log`, in the core group.
- goal: Nobody gains any other permission.
  after: [1]
  feedback: A binding grants everything in its role, and a wildcard or a default role covers far more than the logs. Read `kubectl auth can-i --list --as=$(user)`.
  feedback_fields: [resources]
  expect:
  - permissions:
      permitted:
      - subject: user $(user)
        namespaces: [default]
        rules:
        - {apiGroups: [apps], resources: [deployments], verbs: [get, list, watch]}
        - {apiGroups: [""], resources: [pods, pods/log], verbs: [get, list, watch]}
  hints: [Name only the subresource and the verb from the error.]
takeaway: >-
  Support can look up the customer's error, and still cannot run a command in a Pod, because that is another subresource, `pods/exec`.
solution:
  files:
    support.yaml: |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata:
        name: support
      rules:
        - apiGroups: [apps]
          resources: [deployments]
          verbs: [get, list, watch]
        - apiGroups: [""]
          resources: [pods]
          verbs: [get, list, watch]
        - apiGroups: [""]
          resources: [pods/log]
          verbs: [get]
  run: kubectl apply -f support.yaml
walkthrough:
- fix: The log is a subresource, so a rule must name it.
- verify: The request is allowed.
  run: kubectl logs deployment/web --as=$(user)
  shows: Listening
wrong_answers:
- replace: ["[pods/log]", "[pods/logs]"]
  fails: [1]
  misconception: The subresource has the name of the kubectl command.
  outcome: The subresource is named `pods/log`. The server accepts a rule for `pods/logs`, but no request ever matches it.
- replace: ["[pods/log]", '["*"]']
  fails: [2]
  misconception: A wildcard is harmless if it only allows reading.
  outcome: The wildcard covers every resource of the core group. `$(user)` can now also read ConfigMaps and Secrets.
- replace: ["resources: [pods/log]\n    verbs: [get]", "resources: [pods]\n    verbs: [logs]"]
  fails: [1]
  misconception: Each kubectl command is a verb in a Role.
  outcome: "`kubectl logs` sends a `get` request for the subresource `pods/log`. No request has the verb `logs`, so the rule allows nothing."
