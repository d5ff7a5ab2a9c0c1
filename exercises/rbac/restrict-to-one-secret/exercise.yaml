title: Let a ServiceAccount read one Secret
type: exercise
minutes: 15
objectives:
- Limit a rule with `resourceNames`.
- Bind a Role to a ServiceAccount.
variables:
  app: [billing, mailer, backup]
  secret: [db-login, smtp-login, vault-key]
  ns: [shop, office, lab]
task: |
  This shop runs in the namespace `$(ns)`, and has gained a helper with the ServiceAccount `$(app)`. The helper reads the Secret
  `$(secret)` when it starts. Then it watches that Secret, with a field selector for its name, to notice a new password. Both requests are
  forbidden. The Secret `passwords` beside it opens the staff page, and is none of the helper's business.

  Do not change or delete any object that already exists.
stage: front-page
url: http://web.$(ns)
changes:
  web.yaml: &in-namespace {"metadata:\n  name: web\n": "metadata:\n  name: web\n  namespace: $(ns)\n"}
  services.yaml: *in-namespace
prepare: [kubectl rollout status deployment/web -n $(ns)]
panels: [Roles, Permissions]
starter: |
  # Complete the rules, and add a RoleBinding.
  apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata:
    name: $(app)
    namespace: $(ns)
  rules: []
opening:
- kubectl get serviceaccounts,secrets -n $(ns)
- kubectl auth can-i get secret/$(secret) -n $(ns) --as=system:serviceaccount:$(ns):$(app)
cluster: {nodes: 1}
given:
- {apiVersion: v1, kind: Namespace, metadata: {name: $(ns)}}
- {apiVersion: v1, kind: ServiceAccount, metadata: {name: $(app), namespace: $(ns)}}
- {apiVersion: v1, kind: Secret, metadata: {name: $(secret), namespace: $(ns)}, stringData: {password: one}}
- {apiVersion: v1, kind: Secret, metadata: {name: passwords, namespace: $(ns)}, stringData: {staff: sesame}}
parts:
- type: manifest
  kinds: [Role, RoleBinding, ClusterRole, ClusterRoleBinding]
rules:
  limits:
  - {says: "Do not change or delete any object that already exists", rule: scope}
wait: 0s
goals:
- id: can-get
  points: 3
  goal: The ServiceAccount can get the Secret `$(secret)`.
  explanation: The application can read its Secret.
  feedback: Check the rule, and the kind, name and namespace of the binding's subject.
  causes:
  - when: [{count: {kind: RoleBinding, namespace: $(ns), equals: 0}}]
    text: There is no RoleBinding in the namespace `$(ns)`, and a Role grants nothing until it is bound.
  expect:
  - can_request:
      user: system:serviceaccount:$(ns):$(app)
      method: GET
      url: /api/v1/namespaces/$(ns)/secrets/$(secret)
      allowed: true
  hints:
  - You need a Role and a RoleBinding in the namespace of the Secret.
  - "The binding's subject needs `kind: ServiceAccount`, a name and a namespace."
- id: can-watch
  points: 4
  goal: It can watch that Secret.
  field: rules
  explanation: The application can watch its Secret.
  feedback: Watching needs its own verb.
  expect:
  - can_request:
      user: system:serviceaccount:$(ns):$(app)
      method: GET
      url: /api/v1/namespaces/$(ns)/secrets?watch=1&fieldSelector=metadata.name%3D$(secret)&timeoutSeconds=1
      allowed: true
  - permissions:
      required:
      - subject: service account $(ns)/$(app)
        namespaces: [$(ns)]
        rules: [{apiGroups: [''], resources: [secrets], resourceNames: [$(secret)], verbs: [watch]}]
  hints:
  - Reading one object and watching it are two different verbs.
  - Add the verb `watch`.
- id: least-privilege
  points: 5
  goal: It may also list that one Secret, but it has no other permission, and no other subject gains any.
  field: rules
  after: [can-get]
  explanation: Nothing else was granted.
  feedback: A rule applies to every object of its resources, unless it lists their names.
  expect:
  - permissions:
      permitted:
      - subject: service account $(ns)/$(app)
        namespaces: [$(ns)]
        rules: [{apiGroups: [''], resources: [secrets], resourceNames: [$(secret)], verbs: [get, list, watch]}]
  hints:
  - "`resourceNames` limits a rule to named objects. It also works for a watch with a field selector for the name."

takeaway: >-
  The helper follows its own Secret, and cannot read the shop's. `resourceNames` can limit a watch or a list only because the client asks
  for that one name, so a client that lists all Secrets would still be refused.
solution: |
  apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata:
    name: $(app)
    namespace: $(ns)
  rules:
    - apiGroups: [""]
      resources: ["secrets"]
      resourceNames: ["$(secret)"]
      verbs: ["get", "watch"]
  ---
  apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata:
    name: $(app)
    namespace: $(ns)
  subjects:
    - kind: ServiceAccount
      name: $(app)
      namespace: $(ns)
  roleRef:
    kind: Role
    name: $(app)
    apiGroup: rbac.authorization.k8s.io
walkthrough:
- fix: "`resourceNames` limits both verbs to one Secret."
- verify: The ServiceAccount has only this rule for Secrets.
  run: kubectl auth can-i --list -n $(ns) --as=system:serviceaccount:$(ns):$(app)
  shows: $(secret)
alternatives:
- description: list is limited to the same name.
  answer: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: {name: $(app), namespace: $(ns)}
    rules: [{apiGroups: [""], resources: [secrets], resourceNames: [$(secret)], verbs: [get, list, watch]}]
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: $(app), namespace: $(ns)}
    subjects: [{kind: ServiceAccount, name: $(app), namespace: $(ns)}]
    roleRef: {kind: Role, name: $(app), apiGroup: rbac.authorization.k8s.io}
- description: A RoleBinding can grant a ClusterRole with two rules.
  answer: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: {name: $(app)}
    rules:
    - {apiGroups: [""], resources: [secrets], resourceNames: [$(secret)], verbs: [get]}
    - {apiGroups: [""], resources: [secrets], resourceNames: [$(secret)], verbs: [watch]}
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: $(app), namespace: $(ns)}
    subjects: [{kind: ServiceAccount, name: $(app), namespace: $(ns)}]
    roleRef: {kind: ClusterRole, name: $(app), apiGroup: rbac.authorization.k8s.io}
wrong_answers:
- misconception: Without list, the other Secrets are safe.
  fails: least-privilege
  answer: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: {name: $(app), namespace: $(ns)}
    rules: [{apiGroups: [""], resources: [secrets], verbs: [get, watch]}]
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: $(app), namespace: $(ns)}
    subjects: [{kind: ServiceAccount, name: $(app), namespace: $(ns)}]
    roleRef: {kind: Role, name: $(app), apiGroup: rbac.authorization.k8s.io}
- misconception: get includes watch.
  fails: can-watch
  answer: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: {name: $(app), namespace: $(ns)}
    rules: [{apiGroups: [""], resources: [secrets], resourceNames: [$(secret)], verbs: [get]}]
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: $(app), namespace: $(ns)}
    subjects: [{kind: ServiceAccount, name: $(app), namespace: $(ns)}]
    roleRef: {kind: Role, name: $(app), apiGroup: rbac.authorization.k8s.io}
- misconception: resourceNames cannot limit a watch.
  fails: least-privilege
  answer: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: {name: $(app), namespace: $(ns)}
    rules:
    - {apiGroups: [""], resources: [secrets], resourceNames: [$(secret)], verbs: [get]}
    - {apiGroups: [""], resources: [secrets], verbs: [watch]}
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: $(app), namespace: $(ns)}
    subjects: [{kind: ServiceAccount, name: $(app), namespace: $(ns)}]
    roleRef: {kind: Role, name: $(app), apiGroup: rbac.authorization.k8s.io}
- misconception: The group of all ServiceAccounts in the namespace is as good as the one ServiceAccount.
  fails: least-privilege
  answer: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: {name: $(app), namespace: $(ns)}
    rules: [{apiGroups: [""], resources: [secrets], resourceNames: [$(secret)], verbs: [get, watch]}]
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: $(app), namespace: $(ns)}
    subjects: [{kind: Group, name: system:serviceaccounts:$(ns), apiGroup: rbac.authorization.k8s.io}]
    roleRef: {kind: Role, name: $(app), apiGroup: rbac.authorization.k8s.io}
- misconception: A Role takes effect without a binding.
  fails: [can-get, can-watch]
  answer: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: {name: $(app), namespace: $(ns)}
    rules: [{apiGroups: [""], resources: [secrets], resourceNames: [$(secret)], verbs: [get, watch]}]
equivalent_mutants:
- {mutation: 'RoleBinding*: set metadata.name to *', reason: The name of the object does not matter.}
- {mutation: '*drop roleRef.apiGroup', reason: The default value is the same.}
- {mutation: '*drop subjects[0].namespace', reason: The default value is the same.}
