title: Tune failover times
type: exercise
minutes: 25
objectives:
- Use `tolerationSeconds` to choose how long a Pod waits for a failed node.
- Cover both taints that a failed node can get.
variables:
  slow: [web, shop, portal]
  fast: [cache, proxy, queue]
  outage: [{minutes: 7, seconds: 420}, {minutes: 8, seconds: 480}, {minutes: 9, seconds: 540}]
task: |
  The node `n1` is unreliable. Sometimes it is unreachable (its `Ready` condition is `Unknown`), and sometimes it reports that it is
  not ready (`Ready` is `False`). The Deployment `$(slow)` is expensive to move, but `$(fast)` must fail over quickly.

  Each has one replica, which starts on `n1`. The goals then uncordon `n2` and let `n1` fail. Their times count from the change of
  the condition.
starter: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: $(slow)
  spec:
    replicas: 1
    selector:
      matchLabels:
        app: $(slow)
    template:
      metadata:
        labels:
          app: $(slow)
      spec:
        containers:
          - name: main
            image: registry.example/$(slow):5.0
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: $(fast)
  spec:
    replicas: 1
    selector:
      matchLabels:
        app: $(fast)
    template:
      metadata:
        labels:
          app: $(fast)
      spec:
        containers:
          - name: main
            image: registry.example/$(fast):5.0
opening:
- kubectl apply -f answer.yaml
- kubectl get pods -o wide
cluster: {nodes: [n1, {name: n2, unschedulable: true}], start_delays: false}
parts:
- type: manifest
  kinds: [Deployment]
  subject: objects
  then:
  - kubectl: uncordon n2
rules:
  allow: [{kind: Node, fields: [spec.unschedulable, spec.taints]}]
wait: 0s
goals:
- id: slow-stays-unreachable
  points: 4
  goal: The Pod of `$(slow)` is not restricted to particular nodes, and stays on `n1` if that is unreachable for up to $(outage.minutes) minutes.
  field: spec.template.spec.tolerations
  explanation: "`$(slow)` stays when the node is unreachable for $(outage.minutes) minutes."
  feedback: The default toleration lasts 300 seconds.
  do:
  - patch:
      kind: Node
      name: n1
      subresource: status
      patch: {status: {conditions: [{type: Ready, status: Unknown, reason: NodeStatusUnknown}]}}
  - run: $(outage.seconds)s
  - patch:
      kind: Node
      name: n1
      subresource: status
      patch: {status: {conditions: [{type: Ready, status: "True", reason: KubeletReady}]}}
  - run: 1m
  expect:
  - count:
      kind: Pod
      selector: app=$(slow)
      where: {spec.nodeName: n1, metadata.deletionTimestamp: null, status.phase: Running}
      equals: 1
  - count: {kind: Pod, selector: app=$(slow), equals: 1}
  - field: {kind: Deployment, name: $(slow), path: spec.template.spec.nodeSelector, absent: true}
  - field:
      kind: Deployment
      name: $(slow)
      path: spec.template.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution
      absent: true
  hints:
  - &hint-1 A failed node gets a `NoExecute` taint. By default, a Pod tolerates it for 300 seconds.
  - &hint-2 >-
    The keys are `node.kubernetes.io/unreachable` and `node.kubernetes.io/not-ready`. Each needs a toleration with `effect: NoExecute`
    and `tolerationSeconds`.
  - For `$(slow)`, use a value between $(outage.seconds) and 900.
- id: slow-stays-not-ready
  points: 2
  goal: It also stays if `n1` is not ready for that long.
  field: spec.template.spec.tolerations
  after: [slow-stays-unreachable]
  explanation: "`$(slow)` also stays when the node is not ready."
  feedback: A node that is not ready has its own taint.
  do:
  - patch:
      kind: Node
      name: n1
      subresource: status
      patch: {status: {conditions: [{type: Ready, status: "False", reason: KubeletNotReady}]}}
  - run: $(outage.seconds)s
  - patch:
      kind: Node
      name: n1
      subresource: status
      patch: {status: {conditions: [{type: Ready, status: "True", reason: KubeletReady}]}}
  - run: 1m
  expect:
  - count:
      kind: Pod
      selector: app=$(slow)
      where: {spec.nodeName: n1, metadata.deletionTimestamp: null, status.phase: Running}
      equals: 1
  - count: {kind: Pod, selector: app=$(slow), equals: 1}
  hints:
  - Give `$(slow)` the same toleration for `node.kubernetes.io/not-ready`.
- id: slow-replaced-unreachable
  points: 1
  goal: A replacement runs on `n2` once `n1` has been unreachable for 15 minutes.
  field: spec.template.spec.tolerations
  after: [slow-stays-unreachable]
  explanation: "`$(slow)` is replaced when the node stays unreachable."
  feedback: A toleration without `tolerationSeconds` lasts forever.
  do:
  - patch:
      kind: Node
      name: n1
      subresource: status
      patch: {status: {conditions: [{type: Ready, status: Unknown, reason: NodeStatusUnknown}]}}
  - run: 15m5s
  expect:
  - count: {kind: Pod, selector: app=$(slow), where: {spec.nodeName: n2, status.phase: Running}, equals: 1}
  hints:
  - The toleration of `$(slow)` for `unreachable` needs a `tolerationSeconds` below 900.
- id: slow-replaced-not-ready
  points: 1
  goal: The same holds once `n1` has been not ready for 15 minutes.
  field: spec.template.spec.tolerations
  after: [slow-replaced-unreachable]
  explanation: "`$(slow)` is also replaced when the node stays not ready."
  feedback: A node that is not ready has its own taint, and a toleration without `tolerationSeconds` lasts forever.
  do:
  - patch:
      kind: Node
      name: n1
      subresource: status
      patch: {status: {conditions: [{type: Ready, status: "False", reason: KubeletNotReady}]}}
  - run: 15m5s
  expect:
  - count: {kind: Pod, selector: app=$(slow), where: {spec.nodeName: n2, status.phase: Running}, equals: 1}
  hints:
  - The toleration of `$(slow)` for `not-ready` needs a `tolerationSeconds` below 900.
- id: fast-replaced-unreachable
  points: 4
  goal: The Pod of `$(fast)` is not restricted either, and a replacement runs on `n2` once `n1` has been unreachable for 30 seconds.
  field: spec.template.spec.tolerations
  explanation: "`$(fast)` is replaced in time when the node is unreachable."
  feedback: A Pod is evicted when its `tolerationSeconds` are over, which are 300 by default.
  do:
  - patch:
      kind: Node
      name: n1
      subresource: status
      patch: {status: {conditions: [{type: Ready, status: Unknown, reason: NodeStatusUnknown}]}}
  - run: 36s
  expect:
  - count: {kind: Pod, selector: app=$(fast), where: {spec.nodeName: n2, status.phase: Running}, equals: 1}
  - field: {kind: Deployment, name: $(fast), path: spec.template.spec.nodeSelector, absent: true}
  - field:
      kind: Deployment
      name: $(fast)
      path: spec.template.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution
      absent: true
  hints:
  - *hint-1
  - *hint-2
  - "For `$(fast)`, use `tolerationSeconds: 20`."
- id: fast-replaced-not-ready
  points: 2
  goal: The same holds once `n1` has been not ready for 30 seconds.
  field: spec.template.spec.tolerations
  after: [fast-replaced-unreachable]
  explanation: "`$(fast)` is also replaced in time when the node is not ready."
  feedback: A node that is not ready has its own taint.
  do:
  - patch:
      kind: Node
      name: n1
      subresource: status
      patch: {status: {conditions: [{type: Ready, status: "False", reason: KubeletNotReady}]}}
  - run: 36s
  expect:
  - count: {kind: Pod, selector: app=$(fast), where: {spec.nodeName: n2, status.phase: Running}, equals: 1}
  hints:
  - Give `$(fast)` the same toleration for `node.kubernetes.io/not-ready`.
- id: fast-stays
  points: 2
  goal: The Pod of `$(fast)` stays on `n1` during either failure for up to 10 seconds.
  field: spec.template.spec.tolerations
  after: [fast-replaced-unreachable]
  explanation: "`$(fast)` stays during a failure of 10 seconds."
  feedback: A Pod is evicted as soon as its `tolerationSeconds` are over.
  do:
  - patch:
      kind: Node
      name: n1
      subresource: status
      patch: {status: {conditions: [{type: Ready, status: Unknown, reason: NodeStatusUnknown}]}}
  - run: 10s
  - patch:
      kind: Node
      name: n1
      subresource: status
      patch: {status: {conditions: [{type: Ready, status: "True", reason: KubeletReady}]}}
  - run: 1m
  - check: [{count: {kind: Pod, selector: app=$(fast), where: {spec.nodeName: n1, status.phase: Running}, equals: 1}}]
  - patch:
      kind: Node
      name: n1
      subresource: status
      patch: {status: {conditions: [{type: Ready, status: "False", reason: KubeletNotReady}]}}
  - run: 10s
  - patch:
      kind: Node
      name: n1
      subresource: status
      patch: {status: {conditions: [{type: Ready, status: "True", reason: KubeletReady}]}}
  - run: 1m
  expect:
  - count: {kind: Pod, selector: app=$(fast), where: {spec.nodeName: n1, status.phase: Running}, equals: 1}
  hints:
  - Both tolerations of `$(fast)` must last longer than 10 seconds.

solution: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: $(slow)
  spec:
    replicas: 1
    selector:
      matchLabels:
        app: $(slow)
    template:
      metadata:
        labels:
          app: $(slow)
      spec:
        containers:
          - name: main
            image: registry.example/$(slow):5.0
        tolerations:
          - key: node.kubernetes.io/unreachable
            operator: Exists
            effect: NoExecute
            tolerationSeconds: 600
          - key: node.kubernetes.io/not-ready
            operator: Exists
            effect: NoExecute
            tolerationSeconds: 600
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: $(fast)
  spec:
    replicas: 1
    selector:
      matchLabels:
        app: $(fast)
    template:
      metadata:
        labels:
          app: $(fast)
      spec:
        containers:
          - name: main
            image: registry.example/$(fast):5.0
        tolerations:
          - key: node.kubernetes.io/unreachable
            operator: Exists
            effect: NoExecute
            tolerationSeconds: 20
          - key: node.kubernetes.io/not-ready
            operator: Exists
            effect: NoExecute
            tolerationSeconds: 20
walkthrough:
- fix: Each kind of failure has its own taint, so each Deployment needs two tolerations.
- verify: They have replaced the defaults of 300 seconds.
  run: |
    kubectl describe pods | grep -e ^Name: -e NoExecute
  shows: ["for 600s", "for 20s"]
alternatives:
- description: A toleration without a key matches both taints.
  answer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(slow)}
    spec:
      replicas: 1
      selector: {matchLabels: {app: $(slow)}}
      template:
        metadata: {labels: {app: $(slow)}}
        spec:
          containers: [{name: main, image: "registry.example/$(slow):5.0"}]
          tolerations: [{operator: Exists, effect: NoExecute, tolerationSeconds: 720}]
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(fast)}
    spec:
      replicas: 1
      selector: {matchLabels: {app: $(fast)}}
      template:
        metadata: {labels: {app: $(fast)}}
        spec:
          containers: [{name: main, image: "registry.example/$(fast):5.0"}]
          tolerations: [{operator: Exists, effect: NoExecute, tolerationSeconds: 25}]
- description: Other times within the limits also work, and neither taint has a value.
  answer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(fast)}
    spec:
      replicas: 1
      selector: {matchLabels: {app: $(fast)}}
      template:
        metadata: {labels: {app: $(fast)}}
        spec:
          containers: [{name: main, image: "registry.example/$(fast):5.0"}]
          tolerations:
          - {key: node.kubernetes.io/not-ready, effect: NoExecute, tolerationSeconds: 29}
          - {key: node.kubernetes.io/unreachable, effect: NoExecute, tolerationSeconds: 15}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(slow)}
    spec:
      replicas: 1
      selector: {matchLabels: {app: $(slow)}}
      template:
        metadata: {labels: {app: $(slow)}}
        spec:
          containers: [{name: main, image: "registry.example/$(slow):5.0"}]
          tolerations:
          - {key: node.kubernetes.io/not-ready, effect: NoExecute, tolerationSeconds: 840}
          - {key: node.kubernetes.io/unreachable, effect: NoExecute, tolerationSeconds: 560}
wrong_answers:
- answer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(slow)}
    spec:
      replicas: 1
      selector: {matchLabels: {app: $(slow)}}
      template:
        metadata: {labels: {app: $(slow)}}
        spec:
          containers: [{name: main, image: "registry.example/$(slow):5.0"}]
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(fast)}
    spec:
      replicas: 1
      selector: {matchLabels: {app: $(fast)}}
      template:
        metadata: {labels: {app: $(fast)}}
        spec:
          containers: [{name: main, image: "registry.example/$(fast):5.0"}]
          tolerations: [{operator: Exists, effect: NoExecute, tolerationSeconds: 20}]
  fails: slow-stays-unreachable
  misconception: By default, a Pod waits indefinitely for its node.
- answer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(slow)}
    spec:
      replicas: 1
      selector: {matchLabels: {app: $(slow)}}
      template:
        metadata: {labels: {app: $(slow)}}
        spec:
          containers: [{name: main, image: "registry.example/$(slow):5.0"}]
          tolerations: [{operator: Exists, effect: NoExecute}]
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(fast)}
    spec:
      replicas: 1
      selector: {matchLabels: {app: $(fast)}}
      template:
        metadata: {labels: {app: $(fast)}}
        spec:
          containers: [{name: main, image: "registry.example/$(fast):5.0"}]
          tolerations: [{operator: Exists, effect: NoExecute, tolerationSeconds: 20}]
  fails: slow-replaced-unreachable
  misconception: A toleration without a time limit still allows failover.
- answer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(slow)}
    spec:
      replicas: 1
      selector: {matchLabels: {app: $(slow)}}
      template:
        metadata: {labels: {app: $(slow)}}
        spec:
          containers: [{name: main, image: "registry.example/$(slow):5.0"}]
          tolerations: [{operator: Exists, effect: NoExecute, tolerationSeconds: 600}]
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(fast)}
    spec:
      replicas: 1
      selector: {matchLabels: {app: $(fast)}}
      template:
        metadata: {labels: {app: $(fast)}}
        spec:
          containers: [{name: main, image: "registry.example/$(fast):5.0"}]
          tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 20}]
  fails: fast-replaced-not-ready
  misconception: Both kinds of node failure cause the same taint.
- answer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(slow)}
    spec:
      replicas: 1
      selector: {matchLabels: {app: $(slow)}}
      template:
        metadata: {labels: {app: $(slow)}}
        spec:
          containers: [{name: main, image: "registry.example/$(slow):5.0"}]
          tolerations: [{operator: Exists, effect: NoExecute, tolerationSeconds: 600}]
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(fast)}
    spec:
      replicas: 1
      selector: {matchLabels: {app: $(fast)}}
      template:
        metadata: {labels: {app: $(fast)}}
        spec:
          containers: [{name: main, image: "registry.example/$(fast):5.0"}]
          tolerations: [{operator: Exists, effect: NoExecute, tolerationSeconds: 0}]
  fails: fast-stays
  misconception: A Pod with tolerationSeconds 0 survives a short failure.
- answer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(slow)}
    spec:
      replicas: 1
      selector: {matchLabels: {app: $(slow)}}
      template:
        metadata: {labels: {app: $(slow)}}
        spec:
          containers: [{name: main, image: "registry.example/$(slow):5.0"}]
          tolerations: [{operator: Exists, effect: NoExecute, tolerationSeconds: 600}]
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(fast)}
    spec:
      replicas: 1
      selector: {matchLabels: {app: $(fast)}}
      template:
        metadata: {labels: {app: $(fast)}}
        spec:
          containers: [{name: main, image: "registry.example/$(fast):5.0"}]
          tolerations: [{operator: Exists, tolerationSeconds: 20}]
  fails: [fast-replaced-unreachable]
  misconception: tolerationSeconds is valid without the effect NoExecute.
equivalent_mutants:
- {mutation: "Deployment: drop spec.replicas", reason: One replica is the default.}
- {mutation: "Deployment: set spec.template.spec.containers[0].name to *", reason: The container's name does not matter.}
- mutation: "Deployment: drop spec.template.spec.tolerations[*].key"
  reason: A toleration without a key matches both taints.
- {mutation: "Deployment: drop spec.template.spec.tolerations[*].operator", reason: Neither taint has a value.}
- {mutation: "Deployment: set spec.template.spec.tolerations[*].operator to Equal", reason: Neither taint has a value.}
- mutation: "Deployment: set spec.template.spec.tolerations[*].tolerationSeconds to 601"
  reason: The time is within the limits.
- mutation: "Deployment: set spec.template.spec.tolerations[*].tolerationSeconds to 21"
  reason: The time is within the limits.
