title: Match tolerations to taints
kind: predict
terminal: false
minutes: 10
objectives:
- Compare a toleration with a taint by key, value and effect.
- Recognize that a cordon is a taint.
variables:
  key: [gpu, ssd, licence]
  taint: [{value: shared, other: Shared}, {value: blue, other: Blue}, {value: fast, other: Fast}]
  nodes: {shuffle: [n1, n2, n3]}
task: |
  The cluster has three nodes:

  | Node | Cordoned | Taints that an administrator added |
  |---|---|---|
  | `$(nodes.0)` | yes | none |
  | `$(nodes.1)` | no | `$(key)=$(taint.value):NoSchedule` |
  | `$(nodes.2)` | no | `$(key)=$(taint.value):NoSchedule` and `team=red:NoExecute` |

  You create six Pods, and every node has enough resources for all of them. Predict where each Pod runs. The questions write each
  toleration on one line, with braces around its fields.
cluster:
  nodes:
  - {name: $(nodes.0), unschedulable: true}
  - {name: $(nodes.1), taints: ["$(key)=$(taint.value):NoSchedule"]}
  - {name: $(nodes.2), taints: ["$(key)=$(taint.value):NoSchedule", "team=red:NoExecute"]}
  start_delays: false
parts:
- type: choice
  then:
  - create: {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: main, image: nginx}]}}
  - create:
      apiVersion: v1
      kind: Pod
      metadata: {name: b}
      spec: {containers: [{name: main, image: nginx}], tolerations: [{key: $(key), effect: NoSchedule}]}
  - create:
      apiVersion: v1
      kind: Pod
      metadata: {name: c}
      spec:
        containers: [{name: main, image: nginx}]
        tolerations: [{key: $(key), operator: Exists, effect: NoSchedule}]
  - create:
      apiVersion: v1
      kind: Pod
      metadata: {name: d}
      spec:
        containers: [{name: main, image: nginx}]
        nodeSelector: {kubernetes.io/hostname: $(nodes.2)}
        tolerations: [{key: $(key), value: $(taint.value)}, {key: team, operator: Exists}]
  - create:
      apiVersion: v1
      kind: Pod
      metadata: {name: e}
      spec:
        containers: [{name: main, image: nginx}]
        tolerations: [{key: $(key), value: $(taint.other), effect: NoSchedule}]
  - create:
      apiVersion: v1
      kind: Pod
      metadata: {name: f}
      spec:
        containers: [{name: main, image: nginx}]
        nodeSelector: {kubernetes.io/hostname: $(nodes.0)}
        tolerations: [{operator: Exists, effect: NoSchedule}]
wait: 0s
goals:
- id: pod-a
  points: 2
  question: Pod `a` has no tolerations.
  explanation: Every node has a taint that the Pod does not tolerate.
  feedback: Check each node for a taint, including the one that a cordon adds.
  options:
    n1: {text: It runs on n1., expect: [{scheduled: {pod: a, node: n1}}]}
    n2: {text: It runs on n2., expect: [{scheduled: {pod: a, node: n2}}]}
    n3: {text: It runs on n3., expect: [{scheduled: {pod: a, node: n3}}]}
    pending: {text: It stays Pending., expect: [{unschedulable: {pod: a}}]}
  hints: &hints
  - A Pod can be scheduled on a node only if each of the node's taints is matched by one of its tolerations.
  - >-
    The keys must be equal or the key omitted, the effects equal or the effect omitted, and the values equal unless the operator is
    `Exists`.
  - A cordoned node has the taint `node.kubernetes.io/unschedulable:NoSchedule`.
- id: pod-b
  points: 2
  question: "Pod `b` has the toleration `{key: $(key), effect: NoSchedule}`."
  explanation: The operator defaults to Equal, and an empty value does not equal the taint's value.
  feedback: Check which operator and value apply when both are omitted.
  options:
    n1: {text: It runs on n1., expect: [{scheduled: {pod: b, node: n1}}]}
    n2: {text: It runs on n2., expect: [{scheduled: {pod: b, node: n2}}]}
    n3: {text: It runs on n3., expect: [{scheduled: {pod: b, node: n3}}]}
    pending: {text: It stays Pending., expect: [{unschedulable: {pod: b}}]}
  hints: *hints
- id: pod-c
  points: 2
  question: "Pod `c` has the toleration `{key: $(key), operator: Exists, effect: NoSchedule}`."
  explanation: Exists matches any value. The other tainted node has a second taint that the Pod does not tolerate.
  feedback: Every taint of a node needs a matching toleration.
  options:
    n1: {text: It runs on n1., expect: [{scheduled: {pod: c, node: n1}}]}
    n2: {text: It runs on n2., expect: [{scheduled: {pod: c, node: n2}}]}
    n3: {text: It runs on n3., expect: [{scheduled: {pod: c, node: n3}}]}
    pending: {text: It stays Pending., expect: [{unschedulable: {pod: c}}]}
  hints: *hints
- id: pod-d
  points: 2
  question: "Pod `d` selects `$(nodes.2)` and has the tolerations `{key: $(key), value: $(taint.value)}` and `{key: team, operator: Exists}`."
  explanation: A toleration without an effect matches every effect, so both taints are tolerated.
  feedback: Check what an omitted effect matches.
  options:
    n1: {text: It runs on n1., expect: [{scheduled: {pod: d, node: n1}}]}
    n2: {text: It runs on n2., expect: [{scheduled: {pod: d, node: n2}}]}
    n3: {text: It runs on n3., expect: [{scheduled: {pod: d, node: n3}}]}
    pending: {text: It stays Pending., expect: [{unschedulable: {pod: d}}]}
  hints: *hints
- id: pod-e
  points: 2
  question: "Pod `e` has the toleration `{key: $(key), value: $(taint.other), effect: NoSchedule}`."
  explanation: Values are case-sensitive.
  feedback: Compare the two values character by character.
  options:
    n1: {text: It runs on n1., expect: [{scheduled: {pod: e, node: n1}}]}
    n2: {text: It runs on n2., expect: [{scheduled: {pod: e, node: n2}}]}
    n3: {text: It runs on n3., expect: [{scheduled: {pod: e, node: n3}}]}
    pending: {text: It stays Pending., expect: [{unschedulable: {pod: e}}]}
  hints: *hints
- id: pod-f
  points: 2
  question: "Pod `f` selects `$(nodes.0)` and has the toleration `{operator: Exists, effect: NoSchedule}`."
  explanation: A cordon is a NoSchedule taint, and a toleration without a key matches every key.
  feedback: Check how a cordoned node keeps Pods away.
  options:
    n1: {text: It runs on n1., expect: [{scheduled: {pod: f, node: n1}}]}
    n2: {text: It runs on n2., expect: [{scheduled: {pod: f, node: n2}}]}
    n3: {text: It runs on n3., expect: [{scheduled: {pod: f, node: n3}}]}
    pending: {text: It stays Pending., expect: [{unschedulable: {pod: f}}]}
  hints: *hints

solution: |
  pod-a: pending
  pod-b: pending
  pod-c: $(nodes.1)
  pod-d: $(nodes.2)
  pod-e: pending
  pod-f: $(nodes.0)
no_alternatives_reason: Each question has one correct option.
wrong_answers:
- answer: |
    pod-a: $(nodes.0)
    pod-b: pending
    pod-c: $(nodes.1)
    pod-d: $(nodes.2)
    pod-e: pending
    pod-f: $(nodes.0)
  fails: pod-a
  misconception: A cordoned node accepts Pods without tolerations.
- answer: |
    pod-a: pending
    pod-b: $(nodes.1)
    pod-c: $(nodes.1)
    pod-d: $(nodes.2)
    pod-e: pending
    pod-f: $(nodes.0)
  fails: pod-b
  misconception: The default operator is Exists.
- answer: |
    pod-a: pending
    pod-b: pending
    pod-c: $(nodes.2)
    pod-d: $(nodes.2)
    pod-e: pending
    pod-f: $(nodes.0)
  fails: pod-c
  misconception: One toleration is enough for a node with two taints.
- answer: |
    pod-a: pending
    pod-b: pending
    pod-c: $(nodes.1)
    pod-d: pending
    pod-e: pending
    pod-f: $(nodes.0)
  fails: pod-d
  misconception: A toleration must name an effect.
- answer: |
    pod-a: pending
    pod-b: pending
    pod-c: $(nodes.1)
    pod-d: $(nodes.2)
    pod-e: $(nodes.1)
    pod-f: $(nodes.0)
  fails: pod-e
  misconception: Values are not case-sensitive.
- answer: |
    pod-a: pending
    pod-b: pending
    pod-c: $(nodes.1)
    pod-d: $(nodes.2)
    pod-e: pending
    pod-f: pending
  fails: pod-f
  misconception: A cordon cannot be tolerated.
