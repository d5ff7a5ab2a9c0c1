title: Permissions for the night shift
type: exercise
minutes: 20
objectives:
- Write rules for the subresources of Pods.
variables:
  group: [on-call, sre, support]
task: |
  Kim has joined the group `$(group)`, which investigates the shop's incidents at night. The shop is in the namespace `default`, and the group
  needs these commands for every Pod there. The Role in the editor is a first draft. To test as Kim, add `--as=kim --as-group=$(group)`.

  ```sh
  kubectl get pods
  kubectl logs POD
  kubectl exec POD -- COMMAND
  kubectl port-forward POD 8080
  kubectl debug POD -it --image=busybox:1.37
  ```

  The last command adds an ephemeral container to the Pod, watches the Pod until that container runs, and then attaches to it.

  Do not change or delete any object that already exists.
stage: front-page
panels: [Roles, Permissions]
starter: |
  # Complete the rules, and add a RoleBinding.
  apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata:
    name: debugger
  rules:
    - apiGroups: [""]
      resources: ["pods"]
      verbs: ["get", "exec", "logs", "debug"]
opening:
- kubectl get pods --as=kim --as-group=$(group)
cluster: {nodes: 1}
setup: [{kubectl: "run web --image=photo-shop:1.0 --labels=app=web"}, {run: 10s}]
parts:
- type: manifest
  kinds: [Role, RoleBinding, ClusterRole, ClusterRoleBinding]
rules:
  limits:
  - {says: "Do not change or delete any object that already exists", rule: scope}
wait: 0s
goals:
- id: pods-and-logs
  points: 3
  goal: The group can list Pods and read their logs.
  field: rules
  feedback: "`kubectl logs` gets the Pod, and then one of its subresources."
  check: can_read_pods_and_logs
  hints:
  - "`exec`, `logs` and `debug` are not verbs. These commands use subresources of Pods."
  - &hint-1 Run each command with `--as` and `--as-group`. The error names the subresource and the verb.
  - Allow get and list on `pods`, and get on `pods/log`.
- id: exec
  points: 3
  goal: It can use `kubectl exec`.
  field: rules
  explanation: '`kubectl exec` works.'
  feedback: Check the subresource and its verb.
  check: can_exec
  hints:
  - *hint-1
  - Allow create on `pods/exec`.
- id: port-forward-and-debug
  points: 4
  goal: It can use `kubectl port-forward` and `kubectl debug`.
  field: rules
  explanation: Both commands work.
  feedback: Each of these commands uses its own subresource, which its error names.
  check: can_forward_and_debug
  hints:
  - *hint-1
  - "`kubectl port-forward` needs create on `pods/portforward`."
  - "`kubectl debug -it` needs patch on `pods/ephemeralcontainers`, watch on `pods`, and create on `pods/attach`."
- id: least-privilege
  points: 4
  goal: Beyond that, it has at most what the default role `view` allows, and only in `default`. No other subject gains anything.
  field: rules
  after: [pods-and-logs]
  explanation: Nothing else was granted.
  feedback: A rule allows every combination of its resources and verbs.
  check: has_nothing_more
  hints:
  - A rule allows every combination of its resources and verbs. Keep `pods` out of the rules with create and patch.

takeaway: >-
  The night shift can look into every Pod, and cannot change a Deployment. These are still strong permissions: whoever runs a command in a
  container can read the Secrets and the token that it uses, and a debug container can be privileged unless Pod Security Admission forbids it.
solution: |
  apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata:
    name: debugger
  rules:
    - apiGroups: [""]
      resources: ["pods"]
      verbs: ["get", "list", "watch"]
    - apiGroups: [""]
      resources: ["pods/log"]
      verbs: ["get"]
    - apiGroups: [""]
      resources: ["pods/exec", "pods/attach", "pods/portforward"]
      verbs: ["create"]
    - apiGroups: [""]
      resources: ["pods/ephemeralcontainers"]
      verbs: ["patch"]
  ---
  apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata:
    name: debugger
    namespace: default
  subjects:
    - kind: Group
      name: $(group)
      apiGroup: rbac.authorization.k8s.io
  roleRef:
    kind: Role
    name: debugger
    apiGroup: rbac.authorization.k8s.io
walkthrough:
- fix: Each command uses a subresource. Separate rules keep `create` and `patch` away from the Pods themselves.
- verify: A member of the group has these permissions.
  run: kubectl auth can-i --list --as=sam --as-group=$(group)
  shows: pods
alternatives:
- description: kubectl first tries these subresources with get.
  answer: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: {name: debugger, namespace: default}
    rules:
    - {apiGroups: [""], resources: [pods], verbs: [get, list, watch]}
    - {apiGroups: [""], resources: [pods/log], verbs: [get]}
    - {apiGroups: [""], resources: [pods/exec, pods/attach, pods/portforward], verbs: [get, create]}
    - {apiGroups: [""], resources: [pods/ephemeralcontainers], verbs: [patch]}
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: debugger, namespace: default}
    subjects: [{kind: Group, name: $(group), apiGroup: rbac.authorization.k8s.io}]
    roleRef: {kind: Role, name: debugger, apiGroup: rbac.authorization.k8s.io}
- description: The role view can provide the read permissions.
  answer: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: {name: debugger, namespace: default}
    rules:
    - {apiGroups: [""], resources: [pods/exec, pods/attach, pods/portforward], verbs: [create]}
    - {apiGroups: [""], resources: [pods/ephemeralcontainers], verbs: [patch]}
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: debugger, namespace: default}
    subjects: [{kind: Group, name: $(group), apiGroup: rbac.authorization.k8s.io}]
    roleRef: {kind: Role, name: debugger, apiGroup: rbac.authorization.k8s.io}
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: viewer, namespace: default}
    subjects: [{kind: Group, name: $(group), apiGroup: rbac.authorization.k8s.io}]
    roleRef: {kind: ClusterRole, name: view, apiGroup: rbac.authorization.k8s.io}
wrong_answers:
- misconception: The role edit is suitable for debugging.
  fails: [port-forward-and-debug, least-privilege]
  answer: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: debugger, namespace: default}
    subjects: [{kind: Group, name: $(group), apiGroup: rbac.authorization.k8s.io}]
    roleRef: {kind: ClusterRole, name: edit, apiGroup: rbac.authorization.k8s.io}
- misconception: pods/* matches all subresources of Pods.
  fails: [pods-and-logs, exec, port-forward-and-debug]
  answer: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: {name: debugger, namespace: default}
    rules:
    - {apiGroups: [""], resources: [pods], verbs: [get, list, watch]}
    - {apiGroups: [""], resources: ["pods/*"], verbs: [get, create, patch]}
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: debugger, namespace: default}
    subjects: [{kind: Group, name: $(group), apiGroup: rbac.authorization.k8s.io}]
    roleRef: {kind: Role, name: debugger, apiGroup: rbac.authorization.k8s.io}
- misconception: Running a command in a container needs only get.
  fails: [exec, port-forward-and-debug]
  answer: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: {name: debugger, namespace: default}
    rules:
    - {apiGroups: [""], resources: [pods], verbs: [get, list, watch]}
    - {apiGroups: [""], resources: [pods/log], verbs: [get]}
    - {apiGroups: [""], resources: [pods/exec, pods/attach, pods/portforward], verbs: [get]}
    - {apiGroups: [""], resources: [pods/ephemeralcontainers], verbs: [patch]}
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: debugger, namespace: default}
    subjects: [{kind: Group, name: $(group), apiGroup: rbac.authorization.k8s.io}]
    roleRef: {kind: Role, name: debugger, apiGroup: rbac.authorization.k8s.io}
- misconception: All resources and verbs can be combined in one rule.
  fails: least-privilege
  answer: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: {name: debugger, namespace: default}
    rules:
    - {apiGroups: [""], resources: [pods, pods/log, pods/ephemeralcontainers, pods/exec, pods/attach, pods/portforward], verbs: [get, list, watch, create, patch]}
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: debugger, namespace: default}
    subjects: [{kind: Group, name: $(group), apiGroup: rbac.authorization.k8s.io}]
    roleRef: {kind: Role, name: debugger, apiGroup: rbac.authorization.k8s.io}
equivalent_mutants:
- {mutation: 'RoleBinding*: set metadata.name to *', reason: The name of the object does not matter.}
- {mutation: '*drop roleRef.apiGroup', reason: The default value is the same.}
- {mutation: '*drop subjects[0].apiGroup', reason: The default value is the same.}
