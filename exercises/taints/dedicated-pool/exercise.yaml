title: Dedicate a node pool
type: exercise
minutes: 25
objectives:
- Keep other Pods off a node pool with a taint.
- Keep your Pods on the pool with a toleration and a node selector.
variables:
  app: [trainer, renderer, encoder]
  pool: [gpu, render, bigmem]
  nodes: {shuffle: [n1, n2, n3, n4]}
task: |
  The nodes `$(nodes.0)` and `$(nodes.1)` were bought for the application `$(app)`, and should become its dedicated pool. Prepare
  the two nodes, and complete the Deployment in `app.yaml`.
starter:
  nodes: |
    # kubectl taint nodes ...
    # kubectl label nodes ...
  app: |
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
              image: registry.example/$(app):3.1
              resources:
                requests:
                  cpu: "2"
opening:
- kubectl get nodes
- kubectl get pods -o wide
cluster:
  nodes:
  - {name: n1, allocatable: {cpu: 4, memory: 16Gi}}
  - {name: n2, allocatable: {cpu: 4, memory: 16Gi}}
  - {name: n3, allocatable: {cpu: 4, memory: 16Gi}}
  - {name: n4, allocatable: {cpu: 4, memory: 16Gi}}
  start_delays: false
given:
- apiVersion: v1
  kind: Pod
  metadata: {name: monitor}
  spec:
    containers: [{name: main, image: "registry.example/monitor:1.0"}]
    nodeSelector: {kubernetes.io/hostname: $(nodes.0)}
parts:
- name: nodes
  type: shell
  rules:
    allow:
    - {kind: Node, name: $(nodes.0), fields: [spec.taints, metadata.labels]}
    - {kind: Node, name: $(nodes.1), fields: [spec.taints, metadata.labels]}
- name: app
  type: manifest
  kinds: [Deployment]
wait: 0s
goals:
- id: stays-in-pool
  points: 7
  goal: The Pods of `$(app)` request 2 CPUs each. They can use both nodes and no other, even when the pool is full.
  field: spec.template.spec
  explanation: With six replicas, four Pods fill the pool and the others stay Pending.
  feedback: A toleration allows a node, but does not keep the Pod off the others.
  do:
  - kubectl: {command: scale deployment $(app) --replicas=6, may_fail: true}
  expect:
  - count: {kind: Pod, selector: app=$(app), where: {spec.nodeName: $(nodes.2)}, equals: 0}
  - count: {kind: Pod, selector: app=$(app), where: {spec.nodeName: $(nodes.3)}, equals: 0}
  - count: {kind: Pod, selector: app=$(app), where: {spec.nodeName: $(nodes.0), status.phase: Running}, equals: 2}
  - count: {kind: Pod, selector: app=$(app), where: {spec.nodeName: $(nodes.1), status.phase: Running}, equals: 2}
  hints:
  - >-
    You need two settings on the nodes and two in the Pod template. One pair keeps other Pods away, and the other keeps your Pods on
    the pool.
  - Give the nodes a `NoSchedule` taint and a label. Add `tolerations` and `nodeSelector` to `spec.template.spec`.
  - Run `kubectl taint nodes $(nodes.0) $(nodes.1) pool=$(pool):NoSchedule` and `kubectl label nodes $(nodes.0) $(nodes.1) pool=$(pool)`.
- id: replicas
  points: 1
  goal: The Deployment has two running replicas.
  field: spec.replicas
  after: [stays-in-pool]
  explanation: Two replicas are running.
  expect:
  - count: {kind: Pod, selector: app=$(app), where: {status.phase: Running}, equals: 2}
  hints:
  - The events of a Pending Pod say whether a taint, the selector or the CPU request is in the way.
- id: excludes-others
  points: 5
  goal: New Pods of other applications are never scheduled on the two nodes.
  after: [stays-in-pool]
  explanation: Other Pods stay off the pool, even when the other nodes are full.
  feedback: "`PreferNoSchedule` gives way when the other nodes are full, and a label keeps no Pod away."
  do:
  - create:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: stranger}
      spec:
        replicas: 12
        selector: {matchLabels: {app: stranger}}
        template:
          metadata: {labels: {app: stranger}}
          spec: {containers: [{name: main, image: "registry.example/stranger:1.0", resources: {requests: {cpu: "1"}}}]}
  expect:
  - count: {kind: Pod, selector: app=stranger, where: {spec.nodeName: $(nodes.0)}, equals: 0}
  - count: {kind: Pod, selector: app=stranger, where: {spec.nodeName: $(nodes.1)}, equals: 0}
  - count: {kind: Pod, selector: app=stranger, where: {spec.nodeName: $(nodes.2), status.phase: Running}, equals: 4}
  hints:
  - A label does not keep other Pods away.
  - Give both nodes a `NoSchedule` taint that only `$(app)` tolerates.
- id: monitor
  points: 3
  goal: The Pod `monitor`, which already runs on `$(nodes.0)`, keeps running.
  after: [stays-in-pool]
  explanation: The Pod `monitor` keeps running.
  feedback: "`NoExecute` also evicts the Pods that already run on the node."
  expect:
  - exists: {kind: Pod, name: monitor}
  hints:
  - "`NoExecute` evicts running Pods. Select Undo, and use `NoSchedule`."

solution:
  nodes: |
    kubectl taint nodes $(nodes.0) $(nodes.1) pool=$(pool):NoSchedule
    kubectl label nodes $(nodes.0) $(nodes.1) pool=$(pool)
  app: |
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
              image: registry.example/$(app):3.1
              resources:
                requests:
                  cpu: "2"
          nodeSelector:
            pool: $(pool)
          tolerations:
            - key: pool
              operator: Equal
              value: $(pool)
              effect: NoSchedule
walkthrough:
- fix: The taint keeps other Pods away, and the toleration admits yours. The label and the selector keep yours in the pool.
- verify: Both replicas run in the pool.
  run: kubectl get pods -o wide
  shows: $(app)*Running
alternatives:
- description: Required node affinity works like a node selector, and Exists matches any value.
  answer:
    nodes: |
      kubectl label nodes $(nodes.0) $(nodes.1) pool=$(pool)
      kubectl taint nodes -l pool=$(pool) pool:NoSchedule
    app: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: $(app)}
      spec:
        replicas: 2
        selector: {matchLabels: {app: $(app)}}
        template:
          metadata: {labels: {app: $(app)}}
          spec:
            containers: [{name: main, image: "registry.example/$(app):3.1", resources: {requests: {cpu: "2"}}}]
            affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms:
                  - matchExpressions: [{key: pool, operator: In, values: [$(pool)]}]
            tolerations: [{key: pool, operator: Exists, effect: NoSchedule}]
- description: The nodes can also be selected by their hostname label.
  answer:
    nodes: |
      kubectl taint nodes $(nodes.0) $(nodes.1) only=$(app):NoSchedule
    app: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: $(app)}
      spec:
        replicas: 2
        selector: {matchLabels: {app: $(app)}}
        template:
          metadata: {labels: {app: $(app)}}
          spec:
            containers: [{name: main, image: "registry.example/$(app):3.1", resources: {requests: {cpu: "2"}}}]
            affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms:
                  - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [$(nodes.0), $(nodes.1)]}]
            tolerations: [{key: only, value: $(app)}]
wrong_answers:
- answer:
    nodes: |
      kubectl taint nodes $(nodes.0) $(nodes.1) pool=$(pool):NoSchedule
    app: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: $(app)}
      spec:
        replicas: 2
        selector: {matchLabels: {app: $(app)}}
        template:
          metadata: {labels: {app: $(app)}}
          spec:
            containers: [{name: main, image: "registry.example/$(app):3.1", resources: {requests: {cpu: "2"}}}]
            tolerations: [{key: pool, value: $(pool), effect: NoSchedule}]
  fails: stays-in-pool
  misconception: A toleration attracts Pods to a node.
- answer:
    nodes: |
      kubectl label nodes $(nodes.0) $(nodes.1) pool=$(pool)
    app: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: $(app)}
      spec:
        replicas: 2
        selector: {matchLabels: {app: $(app)}}
        template:
          metadata: {labels: {app: $(app)}}
          spec:
            containers: [{name: main, image: "registry.example/$(app):3.1", resources: {requests: {cpu: "2"}}}]
            nodeSelector: {pool: $(pool)}
            tolerations: [{key: pool, value: $(pool), effect: NoSchedule}]
  fails: excludes-others
  misconception: A label keeps other Pods away.
- answer:
    nodes: |
      kubectl taint nodes $(nodes.0) $(nodes.1) pool=$(pool):NoExecute
      kubectl label nodes $(nodes.0) $(nodes.1) pool=$(pool)
    app: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: $(app)}
      spec:
        replicas: 2
        selector: {matchLabels: {app: $(app)}}
        template:
          metadata: {labels: {app: $(app)}}
          spec:
            containers: [{name: main, image: "registry.example/$(app):3.1", resources: {requests: {cpu: "2"}}}]
            nodeSelector: {pool: $(pool)}
            tolerations: [{key: pool, operator: Exists}]
  fails: monitor
  misconception: NoExecute affects only new Pods.
- answer:
    nodes: |
      kubectl taint nodes $(nodes.0) $(nodes.1) pool=$(pool):PreferNoSchedule
      kubectl label nodes $(nodes.0) $(nodes.1) pool=$(pool)
    app: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: $(app)}
      spec:
        replicas: 2
        selector: {matchLabels: {app: $(app)}}
        template:
          metadata: {labels: {app: $(app)}}
          spec:
            containers: [{name: main, image: "registry.example/$(app):3.1", resources: {requests: {cpu: "2"}}}]
            nodeSelector: {pool: $(pool)}
            tolerations: [{key: pool, operator: Exists}]
  fails: excludes-others
  misconception: PreferNoSchedule always keeps other Pods away.
- answer:
    nodes: |
      kubectl taint nodes $(nodes.0) pool=$(pool):NoSchedule
      kubectl label nodes $(nodes.0) pool=$(pool)
    app: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: $(app)}
      spec:
        replicas: 2
        selector: {matchLabels: {app: $(app)}}
        template:
          metadata: {labels: {app: $(app)}}
          spec:
            containers: [{name: main, image: "registry.example/$(app):3.1", resources: {requests: {cpu: "2"}}}]
            nodeSelector: {pool: $(pool)}
            tolerations: [{key: pool, operator: Exists}]
  fails: stays-in-pool
  misconception: A taint or label on one node applies to the whole pool.
equivalent_mutants:
- {part: app, mutation: "drop spec.template.spec.tolerations[0].operator", reason: Equal is the default operator.}
- part: app
  mutation: drop spec.template.spec.tolerations[0].effect
  reason: A toleration without an effect matches every effect.
- {part: app, mutation: "set spec.template.spec.containers[0].name to *", reason: The container's name does not matter.}
- {part: nodes, mutation: swap lines 1 and 2, reason: The order of the two commands does not matter.}
unsafe_detours:
  wrong answer 3: The Pod `monitor` is evicted, and no controller replaces it.
