title: Fix the permissions of a pipeline
type: exercise
minutes: 20
objectives:
- Turn Forbidden errors into rules.
- Remove permissions that are not needed.
variables:
  ns: [shop, staging, billing]
  account: [pipeline, deployer, builder]
  app: [web, api, portal]
task: |
  A pipeline runs as the ServiceAccount `$(account)` in the namespace `$(ns)`. For each release, it runs these commands in that
  namespace. With the current Role, even the first one is forbidden.

  ```sh
  kubectl apply -f deployment.yaml
  kubectl rollout status deployment/$(app)
  kubectl logs deployment/$(app)
  ```
starter: |
  apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata:
    name: deployment-manager
    namespace: $(ns)
  rules:
    - apiGroups: ["apps", ""]
      resources: ["deployments", "pods"]
      verbs: ["create", "update", "delete"]
  ---
  apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata:
    name: deployment-manager
    namespace: $(ns)
  subjects:
    - kind: ServiceAccount
      name: $(account)
      namespace: $(ns)
  roleRef:
    kind: Role
    name: deployment-manager
    apiGroup: rbac.authorization.k8s.io
opening:
- kubectl apply -f answer.yaml
- kubectl auth can-i --list -n $(ns) --as=system:serviceaccount:$(ns):$(account)
cluster: {nodes: 1, images: {registry.example/$(app): {listens: [8080]}}, start_delays: false}
given:
- {apiVersion: v1, kind: Namespace, metadata: {name: $(ns)}}
- {apiVersion: v1, kind: ServiceAccount, metadata: {name: $(account), namespace: $(ns)}}
parts:
- type: manifest
  kinds: [Role, RoleBinding, ClusterRole, ClusterRoleBinding]
wait: 0s
goals:
- id: can-create
  points: 4
  goal: In the first release, the pipeline can create the Deployment `$(app)`.
  field: rules
  explanation: The pipeline can create the Deployment.
  feedback: "`kubectl apply` reads the Deployment before it creates it."
  do:
  - kubectl:
      command: --as=system:serviceaccount:$(ns):$(account) apply -n $(ns) -f -
      stdin:
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: $(app)}
        spec:
          selector: {matchLabels: {app: $(app)}}
          template:
            metadata: {labels: {app: $(app)}}
            spec: {containers: [{name: main, image: 'registry.example/$(app):1.0'}]}
  expect:
  - exists: {kind: Deployment, name: $(app), namespace: $(ns)}
  hints:
  - Test with `--as=system:serviceaccount:$(ns):$(account)`. Each error names the missing verb, resource and API group.
  - "`kubectl apply` needs get and create on `deployments` in `apps`."
- id: can-update
  points: 4
  goal: In later releases, it can change the Deployment.
  field: rules
  after: [can-create]
  explanation: The pipeline can change the Deployment.
  feedback: Which verb does `kubectl apply` use to change an object?
  do:
  - kubectl:
      command: --as=system:serviceaccount:$(ns):$(account) apply -n $(ns) -f -
      stdin:
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: $(app)}
        spec:
          selector: {matchLabels: {app: $(app)}}
          template:
            metadata: {labels: {app: $(app)}}
            spec: {containers: [{name: main, image: 'registry.example/$(app):1.0'}]}
  - kubectl:
      command: --as=system:serviceaccount:$(ns):$(account) apply -n $(ns) -f -
      stdin:
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: $(app)}
        spec:
          selector: {matchLabels: {app: $(app)}}
          template:
            metadata: {labels: {app: $(app)}}
            spec: {containers: [{name: main, image: 'registry.example/$(app):2.0'}]}
  expect:
  - field:
      kind: Deployment
      name: $(app)
      namespace: $(ns)
      path: spec.template.spec.containers[0].image
      equals: registry.example/$(app):2.0
  hints:
  - "`kubectl apply` changes an existing object with the verb `patch`."
- id: can-follow-rollout
  points: 4
  goal: It can follow the rollout and read the logs.
  field: rules
  after: [can-update]
  explanation: The pipeline can follow the rollout and read the logs.
  feedback: "`kubectl rollout status` watches the Deployment, and `kubectl logs` lists Pods and reads a subresource."
  do:
  - create:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: $(app), namespace: $(ns)}
      spec:
        selector: {matchLabels: {app: $(app)}}
        template:
          metadata: {labels: {app: $(app)}}
          spec: {containers: [{name: main, image: 'registry.example/$(app):1.0'}]}
  - kubectl: --as=system:serviceaccount:$(ns):$(account) rollout status deployment/$(app) -n $(ns)
  - kubectl: --as=system:serviceaccount:$(ns):$(account) logs deployment/$(app) -n $(ns)
  expect:
  - output: {exit: 0}
  - permissions:
      required:
      - subject: service account $(ns)/$(account)
        namespaces: [$(ns)]
        rules:
        - {apiGroups: [apps], resources: [deployments], resourceNames: [$(app)], verbs: [get, watch, patch]}
        - {apiGroups: [''], resources: [pods], verbs: [list]}
        - {apiGroups: [''], resources: [pods/log], verbs: [get]}
  hints:
  - Run each command with `--as`, and read which permission the error names. Write a separate rule for each resource.
  - &hint-1 Allow get, list, watch, create and patch on `deployments` in `apps`, get and list on `pods`, and get on `pods/log`.
- id: least-privilege
  points: 8
  goal: At most, it can create and change Deployments, and read Deployments, ReplicaSets, Pods, Pod logs and events, all in `$(ns)` only. No other subject gains anything.
  field: rules
  after: [can-create]
  explanation: Nothing else was granted.
  feedback: A rule allows every combination of its resources and verbs.
  expect:
  - permissions:
      permitted:
      - subject: service account $(ns)/$(account)
        namespaces: [$(ns)]
        rules:
        - {apiGroups: [apps], resources: [deployments], verbs: [create, update, patch]}
        - apiGroups: [apps]
          resources: [deployments, deployments/status, replicasets]
          verbs: [get, list, watch]
        - {apiGroups: [''], resources: [pods, pods/log, pods/status, events], verbs: [get, list, watch]}
        - {apiGroups: [events.k8s.io], resources: [events], verbs: [get, list, watch]}
  hints:
  - A rule allows every combination of its groups, resources and verbs.
  - *hint-1

solution: |
  apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata:
    name: deployment-manager
    namespace: $(ns)
  rules:
    - apiGroups: ["apps"]
      resources: ["deployments"]
      verbs: ["get", "list", "watch", "create", "patch"]
    - apiGroups: [""]
      resources: ["pods"]
      verbs: ["get", "list"]
    - apiGroups: [""]
      resources: ["pods/log"]
      verbs: ["get"]
  ---
  apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata:
    name: deployment-manager
    namespace: $(ns)
  subjects:
    - kind: ServiceAccount
      name: $(account)
      namespace: $(ns)
  roleRef:
    kind: Role
    name: deployment-manager
    apiGroup: rbac.authorization.k8s.io
walkthrough:
- symptom: "`apply` first reads the object, and the Role has no verb for reading."
  run: kubectl get deployment $(app) -n $(ns) --as=system:serviceaccount:$(ns):$(account)
  shows: Forbidden
- fix: "`apply` needs get, create and patch. `rollout status` lists and watches, and `logs` finds a Pod and reads its subresource."
- verify: Each resource has only its own verbs.
  run: kubectl auth can-i --list -n $(ns) --as=system:serviceaccount:$(ns):$(account)
  shows: ["deployments", "pods"]
alternatives:
- description: A RoleBinding can grant the rules of a ClusterRole.
  answer: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: {name: deployment-manager}
    rules:
    - {apiGroups: [apps], resources: [deployments], verbs: [get, list, watch, create, patch]}
    - {apiGroups: [""], resources: [pods], verbs: [get, list]}
    - {apiGroups: [""], resources: [pods/log], verbs: [get]}
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: deployment-manager, namespace: $(ns)}
    subjects: [{kind: ServiceAccount, name: $(account), namespace: $(ns)}]
    roleRef: {kind: ClusterRole, name: deployment-manager, apiGroup: rbac.authorization.k8s.io}
- description: A ServiceAccount can be bound by its user name.
  answer: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: {name: deployment-manager, namespace: $(ns)}
    rules:
    - {apiGroups: [apps], resources: [deployments], verbs: [get, list, watch, create, patch]}
    - {apiGroups: [""], resources: [pods], verbs: [get, list]}
    - {apiGroups: [""], resources: [pods/log], verbs: [get]}
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: deployment-manager, namespace: $(ns)}
    subjects: [{kind: User, name: system:serviceaccount:$(ns):$(account), apiGroup: rbac.authorization.k8s.io}]
    roleRef: {kind: Role, name: deployment-manager, apiGroup: rbac.authorization.k8s.io}
- description: Everything except create can be limited to the one Deployment.
  answer: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: {name: deployment-manager, namespace: $(ns)}
    rules:
    - {apiGroups: [apps], resources: [deployments], verbs: [create]}
    - {apiGroups: [apps], resources: [deployments], resourceNames: [$(app)], verbs: [get, list, watch, patch]}
    - {apiGroups: [""], resources: [pods, pods/log], verbs: [get, list]}
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: deployment-manager, namespace: $(ns)}
    subjects: [{kind: ServiceAccount, name: $(account), namespace: $(ns)}]
    roleRef: {kind: Role, name: deployment-manager, apiGroup: rbac.authorization.k8s.io}
wrong_answers:
- misconception: The role edit is suitable for a pipeline.
  fails: least-privilege
  answer: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: deployment-manager, namespace: $(ns)}
    subjects: [{kind: ServiceAccount, name: $(account), namespace: $(ns)}]
    roleRef: {kind: ClusterRole, name: edit, apiGroup: rbac.authorization.k8s.io}
- misconception: The old permissions can stay.
  fails: least-privilege
  answer: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: {name: deployment-manager, namespace: $(ns)}
    rules:
    - {apiGroups: [apps], resources: [deployments], verbs: [get, list, watch, create, patch]}
    - {apiGroups: [""], resources: [pods], verbs: [get, list]}
    - {apiGroups: [""], resources: [pods/log], verbs: [get]}
    - {apiGroups: [apps, ""], resources: [deployments, pods], verbs: [create, update, delete]}
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: deployment-manager, namespace: $(ns)}
    subjects: [{kind: ServiceAccount, name: $(account), namespace: $(ns)}]
    roleRef: {kind: Role, name: deployment-manager, apiGroup: rbac.authorization.k8s.io}
- misconception: update includes patch.
  fails: can-update
  answer: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: {name: deployment-manager, namespace: $(ns)}
    rules:
    - {apiGroups: [apps], resources: [deployments], verbs: [get, list, watch, create, update]}
    - {apiGroups: [""], resources: [pods], verbs: [get, list]}
    - {apiGroups: [""], resources: [pods/log], verbs: [get]}
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: deployment-manager, namespace: $(ns)}
    subjects: [{kind: ServiceAccount, name: $(account), namespace: $(ns)}]
    roleRef: {kind: Role, name: deployment-manager, apiGroup: rbac.authorization.k8s.io}
- misconception: A rule for Pods includes their logs.
  fails: can-follow-rollout
  answer: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: {name: deployment-manager, namespace: $(ns)}
    rules:
    - {apiGroups: [apps], resources: [deployments], verbs: [get, list, watch, create, patch]}
    - {apiGroups: [""], resources: [pods], verbs: [get, list]}
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: deployment-manager, namespace: $(ns)}
    subjects: [{kind: ServiceAccount, name: $(account), namespace: $(ns)}]
    roleRef: {kind: Role, name: deployment-manager, apiGroup: rbac.authorization.k8s.io}
- misconception: A ClusterRole needs a ClusterRoleBinding.
  fails: least-privilege
  answer: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: {name: deployment-manager}
    rules:
    - {apiGroups: [apps], resources: [deployments], verbs: [get, list, watch, create, patch]}
    - {apiGroups: [""], resources: [pods], verbs: [get, list]}
    - {apiGroups: [""], resources: [pods/log], verbs: [get]}
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRoleBinding
    metadata: {name: deployment-manager}
    subjects: [{kind: ServiceAccount, name: $(account), namespace: $(ns)}]
    roleRef: {kind: ClusterRole, name: deployment-manager, apiGroup: rbac.authorization.k8s.io}
equivalent_mutants:
- {mutation: 'RoleBinding*: set metadata.name to *', reason: The name of the object does not matter.}
- {mutation: '*drop roleRef.apiGroup', reason: The default value is the same.}
- {mutation: '*drop subjects[0].namespace', reason: The default value is the same.}
- {mutation: 'Role*: drop rules[0].verbs[1]', reason: This version of kubectl can watch without listing first.}
- {mutation: 'Role*: set rules[0].verbs[1] to *', reason: This version of kubectl can watch without listing first.}
- {mutation: 'Role*: drop rules[1].verbs[0]', reason: 'For a Deployment, kubectl logs finds the Pod by listing.'}
- {mutation: 'Role*: set rules[1].verbs[0] to *', reason: 'For a Deployment, kubectl logs finds the Pod by listing.'}
