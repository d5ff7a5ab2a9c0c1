title: Run a DaemonSet on tainted nodes
kind: build
minutes: 20
objectives:
- Know which taints the Pods of a DaemonSet tolerate automatically.
- Write tolerations that include some tainted nodes and exclude others.
variables:
  key: [gpu, fpga, license]
  value: ["true", shared, lab]
  app: [log-agent, node-probe, dns-cache]
task: |
  The DaemonSet `$(app)` should run on all nodes except quarantined ones, but it runs on none.

  | Node | State |
  |---|---|
  | `n1` | no taints |
  | `n2` | tainted `node-role.kubernetes.io/control-plane:NoSchedule` |
  | `n3` | cordoned |
  | `n4` | tainted `$(key)=$(value):NoSchedule` |
  | `n5` | tainted `quarantine:NoExecute` and `quarantine:NoSchedule` |
starter: |
  apiVersion: apps/v1
  kind: DaemonSet
  metadata:
    name: $(app)
  spec:
    selector:
      matchLabels:
        app: $(app)
    template:
      metadata:
        labels:
          app: $(app)
      spec:
        nodeSelector:
          agents: wanted
        containers:
          - name: main
            image: registry.example/$(app):1.9
opening:
- kubectl apply -f answer.yaml
- kubectl get daemonsets
cluster:
  nodes:
  - n1
  - name: n2
    labels: {node-role.kubernetes.io/control-plane: ""}
    taints: ["node-role.kubernetes.io/control-plane:NoSchedule"]
  - {name: n3, unschedulable: true}
  - {name: n4, taints: ["$(key)=$(value):NoSchedule"]}
  - {name: n5, taints: ["quarantine:NoExecute", "quarantine:NoSchedule"]}
  start_delays: false
parts:
- type: manifest
  kinds: [DaemonSet]
rules:
  strict: true
  allow:
  - {rule: placement}
wait: 0s
goals:
- id: ordinary-nodes
  points: 2
  goal: The DaemonSet `$(app)` has a Pod with the label `app=$(app)` on `n1` and on `n3`.
  field: spec.template.spec
  explanation: The DaemonSet runs on n1 and on the cordoned node n3.
  feedback: Check what else in the template restricts the nodes.
  expect:
  - count: {kind: Pod, selector: app=$(app), where: {spec.nodeName: n1, status.phase: Running}, equals: 1}
  - count: {kind: Pod, selector: app=$(app), where: {spec.nodeName: n3, status.phase: Running}, equals: 1}
  - exists: {kind: DaemonSet, name: $(app)}
  hints:
  - Check whether any node has the label in the node selector. Then see with `kubectl get pods -o wide` which nodes are left out.
  - Remove the `nodeSelector`.
- id: control-plane
  points: 3
  goal: It runs on the control plane node `n2`.
  field: spec.template.spec.tolerations
  after: [ordinary-nodes]
  explanation: The DaemonSet runs on the control plane node.
  feedback: The control plane taint is not tolerated automatically.
  expect:
  - count: {kind: Pod, selector: app=$(app), where: {spec.nodeName: n2, status.phase: Running}, equals: 1}
  hints:
  - Read the taints in `kubectl describe node n2`.
  - "Tolerate `node-role.kubernetes.io/control-plane` with `operator: Exists`."
- id: custom-taint
  points: 3
  goal: It runs on `n4`.
  field: spec.template.spec.tolerations
  after: [ordinary-nodes]
  explanation: The DaemonSet runs on n4.
  feedback: Custom taints are not tolerated automatically.
  expect:
  - count: {kind: Pod, selector: app=$(app), where: {spec.nodeName: n4, status.phase: Running}, equals: 1}
  hints:
  - Read the taints in `kubectl describe node n4`.
  - "Tolerate `$(key)` with `operator: Exists`."
- id: quarantine
  points: 4
  goal: It does not run on `n5`, and its Pod is evicted from any node that gets the taint `quarantine:NoExecute` later.
  field: spec.template.spec.tolerations
  after: [ordinary-nodes]
  explanation: The DaemonSet avoids n5, and leaves nodes that are quarantined later.
  feedback: Compare the tolerations with the taint of a quarantined node.
  do:
  - check: [{count: {kind: Pod, selector: app=$(app), where: {spec.nodeName: n5}, equals: 0}}]
  - kubectl: taint nodes n1 n2 n4 quarantine:NoExecute
  - run: 1h
  expect:
  - count: {kind: Pod, selector: app=$(app), where: {spec.nodeName: n1}, equals: 0}
  - count: {kind: Pod, selector: app=$(app), where: {spec.nodeName: n2}, equals: 0}
  - count: {kind: Pod, selector: app=$(app), where: {spec.nodeName: n4}, equals: 0}
  - count: {kind: Pod, selector: app=$(app), where: {spec.nodeName: n3, status.phase: Running}, equals: 1}
  hints:
  - A toleration without a key matches every taint. Give each one a `key`.

solution: |
  apiVersion: apps/v1
  kind: DaemonSet
  metadata:
    name: $(app)
  spec:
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
            image: registry.example/$(app):1.9
        tolerations:
          - key: node-role.kubernetes.io/control-plane
            operator: Exists
            effect: NoSchedule
          - key: $(key)
            operator: Equal
            value: "$(value)"
            effect: NoSchedule
walkthrough:
- symptom: No node matches the node selector, so no Pod is desired.
  run: kubectl get daemonsets
  shows: $(app) 0
- fix: Remove the selector, and tolerate the two taints by their keys. A DaemonSet tolerates a cordon by itself.
- verify: Every node except `n5` has a Pod.
  run: kubectl get pods -o wide
  shows: Running
alternatives:
- description: A toleration without an effect matches every effect.
  answer: |
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: $(app)}
    spec:
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app)}}
        spec:
          containers: [{name: main, image: "registry.example/$(app):1.9"}]
          tolerations:
          - {key: node-role.kubernetes.io/control-plane}
          - {key: $(key), operator: Exists}
- description: A toleration for all NoSchedule taints still excludes nodes with a NoExecute taint.
  answer: |
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: $(app)}
    spec:
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app)}}
        spec:
          containers: [{name: main, image: "registry.example/$(app):1.9"}]
          tolerations: [{operator: Exists, effect: NoSchedule}]
wrong_answers:
- answer: |
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: $(app)}
    spec:
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app)}}
        spec:
          containers: [{name: main, image: "registry.example/$(app):1.9"}]
          tolerations: [{key: $(key), operator: Exists}]
  fails: control-plane
  misconception: A DaemonSet runs on control plane nodes automatically.
- answer: |
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: $(app)}
    spec:
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app)}}
        spec:
          containers: [{name: main, image: "registry.example/$(app):1.9"}]
          tolerations: [{key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}]
  fails: custom-taint
  misconception: A DaemonSet ignores custom taints.
- answer: |
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: $(app)}
    spec:
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app)}}
        spec:
          containers: [{name: main, image: "registry.example/$(app):1.9"}]
          tolerations: [{operator: Exists}]
  fails: quarantine
  misconception: An agent should tolerate every taint.
- answer: |
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: $(app)}
    spec:
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app)}}
        spec:
          nodeSelector: {agents: wanted}
          containers: [{name: main, image: "registry.example/$(app):1.9"}]
          tolerations: [{key: node-role.kubernetes.io/control-plane}, {key: $(key), operator: Exists}]
  fails: ordinary-nodes
  misconception: A DaemonSet ignores its node selector.
- answer: |
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: $(app)}
    spec:
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app)}}
        spec:
          containers: [{name: main, image: "registry.example/$(app):1.9"}]
          tolerations:
          - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoExecute}
          - {key: $(key), operator: Exists, effect: NoSchedule}
  fails: control-plane
  misconception: A toleration for NoExecute also matches NoSchedule.
- answer: |
    apiVersion: apps/v1
    kind: DaemonSet
    metadata:
      name: $(app)
    spec:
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
              image: registry.example/$(app):1.9
          affinity:
            nodeAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                nodeSelectorTerms:
                  - matchExpressions: [{key: kubernetes.io/hostname, operator: NotIn, values: [n5]}]
          tolerations:
            - operator: Exists
            - key: node-role.kubernetes.io/control-plane
              operator: Exists
              effect: NoSchedule
            - key: $(key)
              operator: Equal
              value: "$(value)"
              effect: NoSchedule
  fails: quarantine
  misconception: Excluding one node by name also covers nodes that are quarantined later.
equivalent_mutants:
- mutation: drop spec.template.spec.tolerations[*].operator
  reason: Equal is the default operator, and the taint of n2 has no value.
- {mutation: "set spec.template.spec.tolerations[0].operator to Equal", reason: The taint of n2 has no value.}
- {mutation: "drop spec.template.spec.tolerations[*].effect", reason: A toleration without an effect matches every effect.}
- {mutation: "drop spec.template.spec.tolerations[0].key", reason: The NoExecute taint still excludes n5.}
- {mutation: "set spec.template.spec.containers[0].name to *", reason: The container's name does not matter.}
