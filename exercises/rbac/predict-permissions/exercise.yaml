title: Predict which commands are authorized
type: exercise
terminal: false
minutes: 10
objectives:
- Evaluate roles and bindings for a request.
variables:
  namespace:
  - {command: get pods -n dev, answer: allowed, wrong: forbidden}
  - {command: get pods -n prod, answer: forbidden, wrong: allowed}
  - {command: get pods --all-namespaces, answer: forbidden, wrong: allowed}
  cluster_scope:
  - {command: get nodes, answer: forbidden, wrong: allowed}
  - {command: get namespaces, answer: allowed, wrong: forbidden}
  subresources:
  - {command: logs web -n dev, answer: forbidden, wrong: allowed}
  - {command: exec web -n dev -- ls, answer: forbidden, wrong: allowed}
  - {command: get pod web -n dev -o yaml, answer: allowed, wrong: forbidden}
  - {command: get pods -n dev -o yaml, answer: allowed, wrong: forbidden}
  verbs:
  - {command: get secret db -n dev, answer: forbidden, wrong: allowed}
  - {command: get secrets -n dev -o yaml, answer: allowed, wrong: forbidden}
  resource_names:
  - {command: get configmap settings -n prod, answer: allowed, wrong: forbidden}
  - {command: get configmaps -n prod, answer: forbidden, wrong: allowed}
  api_groups:
  - {command: get deployments -n dev, answer: forbidden, wrong: allowed}
  - {command: get deployments -n prod, answer: allowed, wrong: forbidden}
task: |
  The user `ann` is in the group `developers`. These are all the bindings for her and her group:

  | Binding | Subject | Role | Rule of the role |
  |---|---|---|---|
  | RoleBinding in `dev` | Group `developers` | ClusterRole `inspector` | `get`, `list` and `exec` on `pods` and `nodes` |
  | ClusterRoleBinding | Group `developers` | ClusterRole `namespace-lister` | `list` on `namespaces` |
  | RoleBinding in `dev` | User `ann` | Role `secret-lister` | `list` on `secrets` |
  | RoleBinding in `prod` | User `ann` | Role `settings-reader` | `get` and `list` on `configmaps`, with `resourceNames: ["settings"]` |
  | RoleBinding in `dev` | User `ann` | Role `deployment-lister` | `list` on `deployments` |
  | RoleBinding in `prod` | User `ann` | Role `apps-lister` | `list` on `deployments`, with `apiGroups: ["apps"]` |

  All rules except the last have `apiGroups: [""]`. Every object that a question names exists. Predict the result when Ann
  runs each command.
cluster: {nodes: 1, start_delays: false}
given:
- {apiVersion: v1, kind: Namespace, metadata: {name: dev}}
- {apiVersion: v1, kind: Namespace, metadata: {name: prod}}
- apiVersion: v1
  kind: Pod
  metadata: {name: web, namespace: dev}
  spec: {containers: [{name: nginx, image: 'nginx:1.27'}]}
- {apiVersion: v1, kind: Secret, metadata: {name: db, namespace: dev}, stringData: {password: s3cret}}
- {apiVersion: v1, kind: ConfigMap, metadata: {name: settings, namespace: prod}}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata: {name: inspector}
  rules: [{apiGroups: [''], resources: [pods, nodes], verbs: [get, list, exec]}]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: inspector, namespace: dev}
  subjects: [{kind: Group, name: developers, apiGroup: rbac.authorization.k8s.io}]
  roleRef: {kind: ClusterRole, name: inspector, apiGroup: rbac.authorization.k8s.io}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata: {name: namespace-lister}
  rules: [{apiGroups: [''], resources: [namespaces], verbs: [list]}]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata: {name: namespace-lister}
  subjects: [{kind: Group, name: developers, apiGroup: rbac.authorization.k8s.io}]
  roleRef: {kind: ClusterRole, name: namespace-lister, apiGroup: rbac.authorization.k8s.io}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata: {name: secret-lister, namespace: dev}
  rules: [{apiGroups: [''], resources: [secrets], verbs: [list]}]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: secret-lister, namespace: dev}
  subjects: [{kind: User, name: ann, apiGroup: rbac.authorization.k8s.io}]
  roleRef: {kind: Role, name: secret-lister, apiGroup: rbac.authorization.k8s.io}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata: {name: settings-reader, namespace: prod}
  rules: [{apiGroups: [''], resources: [configmaps], resourceNames: [settings], verbs: [get, list]}]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: settings-reader, namespace: prod}
  subjects: [{kind: User, name: ann, apiGroup: rbac.authorization.k8s.io}]
  roleRef: {kind: Role, name: settings-reader, apiGroup: rbac.authorization.k8s.io}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata: {name: deployment-lister, namespace: dev}
  rules: [{apiGroups: [''], resources: [deployments], verbs: [list]}]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: deployment-lister, namespace: dev}
  subjects: [{kind: User, name: ann, apiGroup: rbac.authorization.k8s.io}]
  roleRef: {kind: Role, name: deployment-lister, apiGroup: rbac.authorization.k8s.io}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata: {name: apps-lister, namespace: prod}
  rules: [{apiGroups: [apps], resources: [deployments], verbs: [list]}]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: apps-lister, namespace: prod}
  subjects: [{kind: User, name: ann, apiGroup: rbac.authorization.k8s.io}]
  roleRef: {kind: Role, name: apps-lister, apiGroup: rbac.authorization.k8s.io}
parts:
- type: choice
wait: 0s
goals:
- id: namespace
  points: 2
  question: '`kubectl $(namespace.command)`'
  explanation: The ClusterRole inspector applies only in dev, the namespace of its RoleBinding.
  feedback: In which namespace is the binding that grants inspector?
  options:
    allowed:
      text: It is allowed.
      do:
      - kubectl: {command: --as=ann --as-group=developers $(namespace.command), may_fail: true}
      expect:
      - output: {exit: 0}
    forbidden:
      text: It is forbidden.
      do:
      - kubectl: {command: --as=ann --as-group=developers $(namespace.command), may_fail: true}
      expect:
      - output: {contains: is forbidden}
  hints: &hints
  - Work out the verb, API group, resource, name and namespace of each request. One rule must match all of them.
  - A RoleBinding applies only in its namespace, even if it refers to a ClusterRole.
  - "`get` and `list` are separate verbs. Logs and exec are subresources with their own permissions."
- id: cluster-scope
  points: 2
  question: '`kubectl $(cluster_scope.command)`'
  explanation: Listing a cluster-scoped resource requires a ClusterRoleBinding.
  feedback: The resource is cluster-scoped. Which kind of binding grants the rule for it?
  options:
    allowed:
      text: It is allowed.
      do:
      - kubectl: {command: --as=ann --as-group=developers $(cluster_scope.command), may_fail: true}
      expect:
      - output: {exit: 0}
    forbidden:
      text: It is forbidden.
      do:
      - kubectl: {command: --as=ann --as-group=developers $(cluster_scope.command), may_fail: true}
      expect:
      - output: {contains: is forbidden}
  hints: *hints
- id: subresources
  points: 2
  question: '`kubectl $(subresources.command)`'
  explanation: A rule for pods covers the Pod object, but not pods/log or pods/exec. There is no verb exec.
  feedback: Does the command use the Pod object itself, or one of its subresources?
  options:
    allowed:
      text: It is allowed.
      do:
      - kubectl: {command: --as=ann --as-group=developers $(subresources.command), may_fail: true}
      expect:
      - output: {exit: 0}
    forbidden:
      text: It is forbidden.
      do:
      - kubectl: {command: --as=ann --as-group=developers $(subresources.command), may_fail: true}
      expect:
      - output: {contains: is forbidden}
  hints: *hints
- id: verbs
  points: 2
  question: '`kubectl $(verbs.command)`'
  explanation: Ann cannot get one Secret, but she can list all Secrets with their values.
  feedback: A request with a name uses get, and one without a name uses list. The output format does not matter.
  options:
    allowed:
      text: It is allowed.
      do:
      - kubectl: {command: --as=ann --as-group=developers $(verbs.command), may_fail: true}
      expect:
      - output: {exit: 0}
    forbidden:
      text: It is forbidden.
      do:
      - kubectl: {command: --as=ann --as-group=developers $(verbs.command), may_fail: true}
      expect:
      - output: {contains: is forbidden}
  hints: *hints
- id: resource-names
  points: 2
  question: '`kubectl $(resource_names.command)`'
  explanation: A rule with resourceNames matches only requests for one of those names.
  feedback: Does the request name the object? RBAC does not filter lists.
  options:
    allowed:
      text: It is allowed.
      do:
      - kubectl: {command: --as=ann --as-group=developers $(resource_names.command), may_fail: true}
      expect:
      - output: {exit: 0}
    forbidden:
      text: It is forbidden.
      do:
      - kubectl: {command: --as=ann --as-group=developers $(resource_names.command), may_fail: true}
      expect:
      - output: {contains: is forbidden}
  hints: *hints
- id: api-groups
  points: 2
  question: '`kubectl $(api_groups.command)`'
  explanation: Deployments are in the API group apps, so only the rule in prod matches them.
  feedback: Which API group contains Deployments, and which group does the rule in this namespace name?
  options:
    allowed:
      text: It is allowed.
      do:
      - kubectl: {command: --as=ann --as-group=developers $(api_groups.command), may_fail: true}
      expect:
      - output: {exit: 0}
    forbidden:
      text: It is forbidden.
      do:
      - kubectl: {command: --as=ann --as-group=developers $(api_groups.command), may_fail: true}
      expect:
      - output: {contains: is forbidden}
  hints: *hints

solution: |
  namespace: $(namespace.answer)
  cluster-scope: $(cluster_scope.answer)
  subresources: $(subresources.answer)
  verbs: $(verbs.answer)
  resource-names: $(resource_names.answer)
  api-groups: $(api_groups.answer)
no_alternatives_reason: Each question has one correct answer.
wrong_answers:
- misconception: The kind of role, not the binding, decides where permissions apply.
  fails: namespace
  answer: |
    namespace: $(namespace.wrong)
    cluster-scope: $(cluster_scope.answer)
    subresources: $(subresources.answer)
    verbs: $(verbs.answer)
    resource-names: $(resource_names.answer)
    api-groups: $(api_groups.answer)
- misconception: Both kinds of binding have the same effect on cluster-scoped resources.
  fails: cluster-scope
  answer: |
    namespace: $(namespace.answer)
    cluster-scope: $(cluster_scope.wrong)
    subresources: $(subresources.answer)
    verbs: $(verbs.answer)
    resource-names: $(resource_names.answer)
    api-groups: $(api_groups.answer)
- misconception: Permissions on Pods and on their subresources are the same.
  fails: subresources
  answer: |
    namespace: $(namespace.answer)
    cluster-scope: $(cluster_scope.answer)
    subresources: $(subresources.wrong)
    verbs: $(verbs.answer)
    resource-names: $(resource_names.answer)
    api-groups: $(api_groups.answer)
- misconception: list includes get, or list returns only names.
  fails: verbs
  answer: |
    namespace: $(namespace.answer)
    cluster-scope: $(cluster_scope.answer)
    subresources: $(subresources.answer)
    verbs: $(verbs.wrong)
    resource-names: $(resource_names.answer)
    api-groups: $(api_groups.answer)
- misconception: resourceNames filters the result of a list.
  fails: resource-names
  answer: |
    namespace: $(namespace.answer)
    cluster-scope: $(cluster_scope.answer)
    subresources: $(subresources.answer)
    verbs: $(verbs.answer)
    resource-names: $(resource_names.wrong)
    api-groups: $(api_groups.answer)
- misconception: The API group of a rule does not matter.
  fails: api-groups
  answer: |
    namespace: $(namespace.answer)
    cluster-scope: $(cluster_scope.answer)
    subresources: $(subresources.answer)
    verbs: $(verbs.answer)
    resource-names: $(resource_names.answer)
    api-groups: $(api_groups.wrong)
