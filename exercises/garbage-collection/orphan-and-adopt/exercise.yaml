title: Rename a Deployment without restarting its Pods
type: exercise
minutes: 20
objectives:
- Delete an owner and keep its dependents.
- Make a new Deployment adopt an existing ReplicaSet.
variables:
  app: [shop, search, wiki, forum, mail, maps]
task: |
  The Deployment `$(app)-old` must be renamed to `$(app)`, but its three Pods have open connections. The manifest of the new
  Deployment in `app.yaml` is not correct yet. Inspect the old Deployment before you delete it.
starter:
  remove: |
    # kubectl delete ...
  app: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: $(app)
    spec:
      replicas: 3
      selector:
        matchLabels:
          app: $(app)-new
      template:
        metadata:
          labels:
            app: $(app)-new
        spec:
          containers:
            - name: main
              image: registry.example/$(app):1.0
opening:
- kubectl get deployments,replicasets,pods
panels: [Owners, Cluster]
cluster: {nodes: 2, start_delays: false}
given:
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: $(app)-old}
  spec:
    replicas: 3
    selector: {matchLabels: {app: $(app)}}
    template: {metadata: {labels: {app: $(app)}}, spec: {containers: [{name: main, image: "registry.example/$(app):1.0"}]}}
setup:
- run: 1m
parts:
- name: remove
  type: shell
  rules:
    allow: [{kind: Deployment, name: $(app)-old}, {kind: ReplicaSet}]
  then:
  - run: 1m
- name: app
  type: manifest
  kinds: [Deployment]
goals:
- id: old-deleted
  points: 2
  goal: The Deployment `$(app)-old` is gone.
  explanation: The old Deployment is gone.
  expect:
  - absent: {kind: Deployment, name: $(app)-old}
  hints:
  - One propagation policy deletes only the owner. Inspect the old Deployment before you delete it.
  - Run `kubectl delete deployment $(app)-old --cascade=orphan`.
- id: same-pods
  points: 5
  goal: Its three original Pods are still running.
  after: [old-deleted]
  explanation: The original three Pods are still running.
  feedback: Deleting an owner also deletes its dependents, unless the propagation policy says otherwise.
  expect:
  - count: {kind: Pod, where: {metadata.creationTimestamp: "2026-01-01T00:00:00Z", status.phase: Running}, equals: 3}
  hints:
  - By default, the Pods are deleted with their owner. Select Undo, and use `--cascade=orphan`.
- id: adopted
  points: 3
  goal: The Deployment `$(app)` manages them through a single ReplicaSet, and has created no others.
  field: spec.selector
  after: [same-pods]
  explanation: The new Deployment has adopted the ReplicaSet.
  feedback: A Deployment adopts a ReplicaSet that has no owner and matches its selector. It keeps the Pods only if the templates are the same.
  expect:
  - count: {kind: ReplicaSet, equals: 1}
  - count: {kind: ReplicaSet, where: {"metadata.ownerReferences[0].name": $(app)}, equals: 1}
  - count: {kind: Pod, equals: 3}
  hints:
  - A Deployment adopts a ReplicaSet that has no owner and matches its selector. The Pods are kept if the Pod template is also identical.
  - "Use `app: $(app)` in the selector and in the template, and copy the container from `kubectl get replicaset -o yaml`."
- id: replaced
  points: 2
  goal: If the Pods are deleted, it replaces all three.
  field: spec.replicas
  after: [adopted]
  explanation: Deleted Pods are replaced.
  do:
  - kubectl: delete pod -l app=$(app)
  - run: 10s
  expect:
  - count: {kind: Pod, where: {status.phase: Running}, equals: 3}
  hints:
  - "The new Deployment needs `replicas: 3`."

solution:
  remove: |
    kubectl delete deployment $(app)-old --cascade=orphan
  app: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: $(app)
    spec:
      replicas: 3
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
- diagnose: The new Deployment keeps the Pods only if it has the same selector and template.
  run: kubectl describe deployment $(app)-old
  shows: ["Selector:", "Image:"]
- fix: "`orphan` leaves the ReplicaSet without an owner, and the new Deployment adopts it."
- verify: The old ReplicaSet has a new owner.
  run: |
    kubectl describe replicaset | grep -e ^Name: -e Controlled
  shows: Deployment/$(app)
alternatives:
- description: The deletion does not need to wait.
  answer:
    remove: |
      kubectl delete deployments.apps $(app)-old --cascade=orphan --wait=false
    app: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: $(app)}
      spec:
        replicas: 3
        selector: {matchLabels: {app: $(app)}}
        template:
          metadata: {labels: {app: $(app)}}
          spec: {containers: [{name: main, image: "registry.example/$(app):1.0"}]}
- description: A set-based selector can match the same label.
  answer:
    remove: |
      kubectl delete deploy/$(app)-old --cascade=orphan
    app: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: $(app)}
      spec:
        replicas: 3
        selector: {matchExpressions: [{key: app, operator: In, values: [$(app)]}]}
        template:
          metadata: {labels: {app: $(app)}}
          spec: {containers: [{name: main, image: "registry.example/$(app):1.0"}]}
wrong_answers:
- answer:
    remove: |
      kubectl delete deployment $(app)-old
    app: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: $(app)}
      spec:
        replicas: 3
        selector: {matchLabels: {app: $(app)}}
        template:
          metadata: {labels: {app: $(app)}}
          spec: {containers: [{name: main, image: "registry.example/$(app):1.0"}]}
  fails: same-pods
  misconception: Pods keep running after their Deployment is deleted.
- answer:
    remove: |
      kubectl delete deployment $(app)-old --cascade=foreground
    app: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: $(app)}
      spec:
        replicas: 3
        selector: {matchLabels: {app: $(app)}}
        template:
          metadata: {labels: {app: $(app)}}
          spec: {containers: [{name: main, image: "registry.example/$(app):1.0"}]}
  fails: same-pods
  misconception: Foreground deletion keeps the dependents.
- answer:
    remove: |
      kubectl delete deployment $(app)-old --cascade=orphan
    app: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: $(app)}
      spec:
        replicas: 3
        selector: {matchLabels: {app: $(app)-new}}
        template:
          metadata: {labels: {app: $(app)-new}}
          spec: {containers: [{name: main, image: "registry.example/$(app):1.0"}]}
  fails: adopted
  misconception: A Deployment finds existing Pods by its name.
- answer:
    remove: |
      kubectl delete deployment $(app)-old --cascade=orphan
    app: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: $(app)}
      spec:
        replicas: 3
        selector: {matchLabels: {app: $(app)}}
        template:
          metadata: {labels: {app: $(app)}}
          spec: {containers: [{name: main, image: "nginx:1.27"}]}
  fails: same-pods
  misconception: Adopted Pods are kept even if the Pod template differs.
- answer:
    remove: |
      kubectl get deployments
    app: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: $(app)}
      spec:
        replicas: 3
        selector: {matchLabels: {app: $(app)}}
        template:
          metadata: {labels: {app: $(app)}}
          spec: {containers: [{name: main, image: "registry.example/$(app):1.0"}]}
  fails: old-deleted
  misconception: A new Deployment takes over from an existing one with the same selector.
unsafe_detours:
  recreate: &lost It deletes original Pods, whose connections must stay open.
  restart: *lost
  delete a Pod: *lost
  wrong answer 1: *lost
  wrong answer 2: *lost
  wrong answer 4: *lost
