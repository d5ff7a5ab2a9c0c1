title: Limit the revision history
type: exercise
minutes: 10
objectives:
- Choose a history limit that still allows a required rollback.
variables:
  app: [shop, search, wiki]
  reach:
  - {limit: 1, sets: 2, back: 4, version: "1.3"}
  - {limit: 2, sets: 3, back: 3, version: "1.2"}
  - {limit: 3, sets: 4, back: 2, version: "1.1"}
task: |
  The Deployment `$(app)` starts with version 1.0 as revision 1. Configure it now for what happens next: the goals update it four
  times, to version 1.4 as revision 5.
starter: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: $(app)
  spec:
    replicas: 2
    selector:
      matchLabels:
        app: $(app)
    template:
      metadata:
        labels:
          app: $(app)
      spec:
        containers:
          - name: main
            image: registry.example/$(app):1.0
opening:
- kubectl apply -f answer.yaml
- kubectl get deployments,replicasets
panels: [Owners, Cluster]
cluster: {nodes: 2, start_delays: false}
parts:
- type: manifest
  kinds: [Deployment]
  subject: objects
  then:
  - kubectl: {command: "set image deployment/$(app) *=registry.example/$(app):1.1", may_fail: true}
  - kubectl: {command: "set image deployment/$(app) *=registry.example/$(app):1.2", may_fail: true}
  - kubectl: {command: "set image deployment/$(app) *=registry.example/$(app):1.3", may_fail: true}
  - kubectl: {command: "set image deployment/$(app) *=registry.example/$(app):1.4", may_fail: true}
goals:
- id: history
  points: 5
  goal: After the last update, no revision older than $(reach.back) is kept, and all later ones are.
  field: spec.revisionHistoryLimit
  explanation: Only the current ReplicaSet and the required old ones are kept.
  feedback: The limit does not count the current ReplicaSet.
  expect:
  - count: {kind: ReplicaSet, equals: $(reach.sets)}
  hints:
  - A rollback needs the ReplicaSet of that revision. A field in the Deployment's `spec` limits how many are kept.
  - &hint-1 "`revisionHistoryLimit` counts only old ReplicaSets."
  - &hint-2 Revision 5 is current. Count the old revisions from 4 down to $(reach.back).
- id: rollback
  points: 4
  goal: A rollback to revision $(reach.back) succeeds.
  field: spec.revisionHistoryLimit
  after: [history]
  feedback: A rollback needs the ReplicaSet of its revision.
  do:
  - kubectl: {command: rollout undo deployment/$(app) --to-revision=$(reach.back), may_fail: true}
  - run: 10s
  expect:
  - field:
      kind: Deployment
      name: $(app)
      path: spec.template.spec.containers[0].image
      equals: registry.example/$(app):$(reach.version)
  - field: {kind: Deployment, name: $(app), path: "metadata.annotations['deployment.kubernetes.io/revision']", equals: "6"}
  hints:
  - *hint-1
  - *hint-2
- id: replicas
  points: 3
  goal: The Deployment still has two running replicas.
  field: spec
  after: [history]
  explanation: Two replicas of version 1.4 are running.
  expect:
  - count:
      kind: Pod
      selector: app=$(app)
      where: {status.phase: Running, "spec.containers[0].image": "registry.example/$(app):1.4"}
      equals: 2
  hints:
  - Keep `replicas` and the Pod template as they were.

solution: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: $(app)
  spec:
    replicas: 2
    revisionHistoryLimit: $(reach.limit)
    selector:
      matchLabels:
        app: $(app)
    template:
      metadata:
        labels:
          app: $(app)
      spec:
        containers:
          - name: main
            image: registry.example/$(app):1.0
walkthrough:
- fix: "The limit counts only old revisions: here, those from 4 down to $(reach.back)."
- verify: The limit is stored. Check performs the four updates.
  run: kubectl get deployment $(app) -o yaml
  shows: "revisionHistoryLimit: $(reach.limit)"
alternatives:
- description: The update strategy does not affect the history.
  answer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(app)}
    spec:
      replicas: 2
      revisionHistoryLimit: $(reach.limit)
      strategy: {type: Recreate}
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app)}}
        spec: {containers: [{name: main, image: "registry.example/$(app):1.0"}]}
- description: Additional labels do not affect the history.
  answer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(app), labels: {team: web}}
    spec:
      replicas: 2
      revisionHistoryLimit: $(reach.limit)
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app), team: web}}
        spec: {containers: [{name: server, image: "registry.example/$(app):1.0"}]}
wrong_answers:
- answer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(app)}
    spec:
      replicas: 2
      revisionHistoryLimit: $(reach.sets)
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app)}}
        spec: {containers: [{name: main, image: "registry.example/$(app):1.0"}]}
  fails: history
  misconception: revisionHistoryLimit includes the current ReplicaSet.
- answer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(app)}
    spec:
      replicas: 2
      revisionHistoryLimit: 0
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app)}}
        spec: {containers: [{name: main, image: "registry.example/$(app):1.0"}]}
  fails: history
  misconception: A rollback works without the old ReplicaSets.
- answer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(app)}
    spec:
      replicas: 2
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app)}}
        spec: {containers: [{name: main, image: "registry.example/$(app):1.0"}]}
  fails: history
  misconception: By default, only a few revisions are kept.
equivalent_mutants:
- {mutation: "set spec.template.spec.containers[0].name to *", reason: The container's name does not matter.}
