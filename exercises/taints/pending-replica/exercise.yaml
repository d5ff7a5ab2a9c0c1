title: Schedule a Pending replica
type: exercise
minutes: 15
objectives:
- Match a taint that has no value.
- Change the tolerations in a Pod template without loosening other rules.
variables:
  key: [storage, fastlane, edge]
  app: [shop, search, wiki]
task: |
  The Deployment `$(app)` needs three replicas, each on a different node. Two replicas run, and the third is Pending.

  | Node | Taints |
  |---|---|
  | `n1`, `n2` | none |
  | `n3` | `$(key):NoSchedule` |
  | `n4` | `$(key):NoSchedule` and `broken:NoSchedule` |

  The anti-affinity rule leaves no node for an additional Pod, so the running Deployment has a `strategy` that removes an old Pod before it adds a new one.
starter: |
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
            image: registry.example/$(app):2.0
        affinity:
          podAntiAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              - labelSelector:
                  matchLabels:
                    app: $(app)
                topologyKey: kubernetes.io/hostname
        tolerations:
          - key: $(key)
            operator: Equal
            value: "true"
            effect: NoSchedule
opening:
- kubectl apply -f answer.yaml
- kubectl patch deployment $(app) -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":0,"maxUnavailable":1}}}}'
- kubectl get pods -o wide
cluster:
  nodes:
  - n1
  - n2
  - {name: n3, taints: ["$(key):NoSchedule"]}
  - {name: n4, allocatable: {cpu: 2, memory: 8Gi}, taints: ["$(key):NoSchedule", "broken:NoSchedule"]}
  start_delays: false
parts:
- type: manifest
  kinds: [Deployment]
rules:
  allow:
  - {rule: exposure}
wait: 0s
goals:
- id: three-nodes
  points: 5
  goal: One replica runs on each of `n1`, `n2` and `n3`.
  field: spec.template.spec.tolerations
  explanation: One replica runs on each of the three nodes.
  feedback: The events of a `Pending` Pod give the reason for each node.
  expect:
  - count: {kind: Pod, selector: app=$(app), where: {spec.nodeName: n3, status.phase: Running}, equals: 1}
  - count: {kind: Pod, selector: app=$(app), where: {spec.nodeName: n1, status.phase: Running}, equals: 1}
  - count: {kind: Pod, selector: app=$(app), where: {spec.nodeName: n2, status.phase: Running}, equals: 1}
  - count: {kind: Pod, selector: app=$(app), equals: 3}
  hints:
  - Compare the taint of `n3` with the toleration by key, value and effect.
  - A taint without a value has the empty string as its value, which does not equal `"true"`.
  - "In the toleration, use `operator: Exists` and remove `value`."
- id: anti-affinity
  points: 2
  goal: Two replicas never share a node.
  field: spec.template.spec.affinity
  after: [three-nodes]
  feedback: A preferred anti-affinity gives way when no other node is available.
  do:
  - kubectl: taint nodes n2 closed:NoExecute
  expect:
  - count: {kind: Pod, selector: app=$(app), where: {spec.nodeName: n1}, equals: 1}
  - count: {kind: Pod, selector: app=$(app), where: {spec.nodeName: n3}, equals: 1}
  hints:
  - Keep the required anti-affinity rule of the original file.
- id: avoids-broken-node
  points: 3
  goal: No replica runs on `n4`, even if you scale up.
  field: spec.template.spec.tolerations
  after: [three-nodes]
  explanation: A fourth replica does not run on n4.
  feedback: Compare the tolerations with the taint of n4.
  do:
  - kubectl: scale deployment $(app) --replicas=4
  expect:
  - count: {kind: Pod, selector: app=$(app), where: {spec.nodeName: n4}, equals: 0}
  hints:
  - "A toleration without a key also matches `broken`. Keep `key: $(key)`."

solution: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: $(app)
  spec:
    replicas: 3
    strategy:
      rollingUpdate:
        maxSurge: 0
        maxUnavailable: 1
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
            image: registry.example/$(app):2.0
        affinity:
          podAntiAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              - labelSelector:
                  matchLabels:
                    app: $(app)
                topologyKey: kubernetes.io/hostname
        tolerations:
          - key: $(key)
            operator: Exists
            effect: NoSchedule
walkthrough:
- symptom: Two nodes already have a replica, and two have a taint that is not tolerated.
  run: kubectl events --types=Warning
  shows: untolerated
- diagnose: The taint has no value, and the toleration asks for `"true"`.
  run: kubectl describe node n3
  shows: "Taints:"
- fix: "`Exists` matches the key with any value. The strategy is the one that the running Deployment already has."
- verify: The third replica runs on `n3`.
  run: kubectl get pods -o wide
  shows: Running*n3
alternatives:
- description: Equal without a value matches a taint without a value.
  answer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(app)}
    spec:
      replicas: 3
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app)}}
        spec:
          containers: [{name: main, image: "registry.example/$(app):2.0"}]
          affinity:
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
              - {labelSelector: {matchLabels: {app: $(app)}}, topologyKey: kubernetes.io/hostname}
          tolerations: [{key: $(key), effect: NoSchedule}]
- description: Pods with the same host port also cannot share a node.
  answer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(app)}
    spec:
      replicas: 3
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app)}}
        spec:
          containers:
          - {name: main, image: "registry.example/$(app):2.0", ports: [{containerPort: 80, hostPort: 8080}]}
          tolerations: [{key: $(key), operator: Exists}]
wrong_answers:
- answer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(app)}
    spec:
      replicas: 3
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app)}}
        spec:
          containers: [{name: main, image: "registry.example/$(app):2.0"}]
          affinity:
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
              - {labelSelector: {matchLabels: {app: $(app)}}, topologyKey: kubernetes.io/hostname}
          tolerations: [{key: $(key), operator: Equal, value: "", effect: NoExecute}]
  fails: three-nodes
  misconception: The effect does not matter if the key matches.
- answer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(app)}
    spec:
      replicas: 3
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app)}}
        spec:
          containers: [{name: main, image: "registry.example/$(app):2.0"}]
  fails: three-nodes
  misconception: Removing the anti-affinity rule solves the problem.
- answer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(app)}
    spec:
      replicas: 3
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app)}}
        spec:
          containers: [{name: main, image: "registry.example/$(app):2.0"}]
          affinity:
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
              - {labelSelector: {matchLabels: {app: $(app)}}, topologyKey: kubernetes.io/hostname}
          tolerations: [{operator: Exists, effect: NoSchedule}]
  fails: avoids-broken-node
  misconception: Tolerating every taint has no disadvantage.
- answer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(app)}
    spec:
      replicas: 3
      selector: {matchLabels: {app: $(app)}}
      tolerations: [{key: $(key), operator: Exists, effect: NoSchedule}]
      template:
        metadata: {labels: {app: $(app)}}
        spec:
          containers: [{name: main, image: "registry.example/$(app):2.0"}]
          affinity:
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
              - {labelSelector: {matchLabels: {app: $(app)}}, topologyKey: kubernetes.io/hostname}
  fails: rejected
  misconception: Tolerations belong in the Deployment's own spec.
- answer: |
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
              image: registry.example/$(app):2.0
          tolerations:
            - key: $(key)
              operator: Exists
              effect: NoSchedule
  fails: [anti-affinity]
  misconception: The scheduler always keeps replicas on different nodes.
equivalent_mutants:
- {mutation: "* spec.strategy*", reason: The strategy matters only when an existing Deployment is updated.}
- mutation: drop spec.template.spec.tolerations[0].operator
  reason: Equal without a value matches a taint without a value.
- {mutation: "drop spec.template.spec.tolerations[0].effect", reason: A toleration without an effect matches every effect.}
- {mutation: "set spec.template.spec.tolerations[0].operator to Equal", reason: The taint has no value.}
- {mutation: "set spec.template.spec.containers[0].name to *", reason: The container's name does not matter.}
- mutation: drop *labelSelector.matchLabels*
  reason: An empty selector matches all Pods in the namespace, and there are no others.
