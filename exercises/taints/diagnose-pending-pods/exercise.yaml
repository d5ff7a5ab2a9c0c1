title: Diagnose Pending Pods
kind: explain
minutes: 15
objectives:
- Interpret a `FailedScheduling` event.
- Find the cause by comparing a Pod with the node that it should run on.
variables:
  cases:
    shuffle:
    - taints: ["gpu=shared:NoSchedule"]
      value: Shared
      label: pool
      cpu: 1
      answer: value
      wrong: second-taint
      reason: The toleration's value differs from the taint's value in its capitalization.
    - taints: ["gpu=shared:NoSchedule", "team=search:NoSchedule"]
      value: shared
      label: pool
      cpu: 1
      answer: second-taint
      wrong: value
      reason: The node also has a taint with the key team.
    - taints: ["gpu=shared:NoSchedule"]
      value: shared
      label: pool
      cpu: 3
      answer: resources
      wrong: second-taint
      reason: The Pod requests 3 cores, and only 2 are unreserved.
    - taints: ["gpu=shared:NoSchedule"]
      value: shared
      label: group
      cpu: 1
      answer: selector
      wrong: resources
      reason: The node's label has the key group, but the Pod selects the key pool.
task: |
  The Pods `first`, `second` and `third` are Pending, each for a different reason.
  `first` should run on `n1`, `second` on `n2`, and `third` on `n3`.

  Find the reasons with `kubectl describe pod NAME` and `kubectl describe node NAME`. Each event lists reasons for all nodes. Choose
  the reason why the Pod cannot run on its intended node.
opening:
- kubectl get nodes -L group,pool
- kubectl get nodes -o custom-columns=NAME:.metadata.name,TAINTS:.spec.taints
- kubectl get pods -A
cluster:
  nodes:
  - {name: n1, labels: {$(cases.0.label): a}, allocatable: {cpu: 4}, taints: $(cases.0.taints)}
  - {name: n2, labels: {$(cases.1.label): b}, allocatable: {cpu: 4}, taints: $(cases.1.taints)}
  - {name: n3, labels: {$(cases.2.label): c}, allocatable: {cpu: 4}, taints: $(cases.2.taints)}
  start_delays: false
given:
- apiVersion: v1
  kind: Pod
  metadata: {name: batch-1}
  spec: {containers: [{name: main, image: "nginx:1.27", resources: {requests: {cpu: 2}}}], nodeName: n1}
- apiVersion: v1
  kind: Pod
  metadata: {name: batch-2}
  spec: {containers: [{name: main, image: "nginx:1.27", resources: {requests: {cpu: 2}}}], nodeName: n2}
- apiVersion: v1
  kind: Pod
  metadata: {name: batch-3}
  spec: {containers: [{name: main, image: "nginx:1.27", resources: {requests: {cpu: 2}}}], nodeName: n3}
- apiVersion: v1
  kind: Pod
  metadata: {name: first}
  spec:
    containers: [{name: main, image: "nginx:1.27", resources: {requests: {cpu: $(cases.0.cpu)}}}]
    nodeSelector: {pool: a}
    tolerations: [{key: gpu, value: $(cases.0.value), effect: NoSchedule}]
- apiVersion: v1
  kind: Pod
  metadata: {name: second}
  spec:
    containers: [{name: main, image: "nginx:1.27", resources: {requests: {cpu: $(cases.1.cpu)}}}]
    nodeSelector: {pool: b}
    tolerations: [{key: gpu, value: $(cases.1.value), effect: NoSchedule}]
- apiVersion: v1
  kind: Pod
  metadata: {name: third}
  spec:
    containers: [{name: main, image: "nginx:1.27", resources: {requests: {cpu: $(cases.2.cpu)}}}]
    nodeSelector: {pool: c}
    tolerations: [{key: gpu, value: $(cases.2.value), effect: NoSchedule}]
parts:
- type: choice
wait: 0s
goals:
- id: first
  points: 4
  question: Why is `first` Pending?
  explanation: $(cases.0.reason)
  feedback: After that cause is removed, `first` is still Pending. Compare it with `n1` again.
  options:
    value:
      text: Its toleration has a different value than the taint.
      do:
      - patch:
          kind: Pod
          name: first
          type: json
          patch: [{op: add, path: /spec/tolerations/-, value: {key: gpu, value: shared}}]
      expect: [{scheduled: {pod: first}}]
    second-taint:
      text: Its node has a taint for whose key it has no toleration.
      do:
      - patch:
          kind: Pod
          name: first
          type: json
          patch: [{op: add, path: /spec/tolerations/-, value: {key: team, operator: Exists}}]
      expect: [{scheduled: {pod: first}}]
    resources:
      text: Its node does not have enough unreserved CPU.
      do: [{delete: {kind: Pod, name: batch-1, grace_period: 0s}}, {run: 1m}]
      expect: [{scheduled: {pod: first}}]
    selector:
      text: Its node does not have the label that it selects.
      do: [{kubectl: label node n1 --overwrite pool=a}, {run: 1m}]
      expect: [{scheduled: {pod: first}}]
  hints: &hints
  - Compare the Pod's `Tolerations`, `Node-Selectors` and `Requests` with the node's `Taints`, `Labels` and `Allocated resources`.
  - The event counts each node once, for the first filter that rejects it. Taints are checked before labels, and labels before resources.
  - >-
    Check that every taint is tolerated, that the values are identical, that the label key is identical, and that the CPU requests fit
    into 4 cores.
- id: second
  points: 4
  question: Why is `second` Pending?
  explanation: $(cases.1.reason)
  feedback: After that cause is removed, `second` is still Pending. Compare it with `n2` again.
  options:
    value:
      text: Its toleration has a different value than the taint.
      do:
      - patch:
          kind: Pod
          name: second
          type: json
          patch: [{op: add, path: /spec/tolerations/-, value: {key: gpu, value: shared}}]
      expect: [{scheduled: {pod: second}}]
    second-taint:
      text: Its node has a taint for whose key it has no toleration.
      do:
      - patch:
          kind: Pod
          name: second
          type: json
          patch: [{op: add, path: /spec/tolerations/-, value: {key: team, operator: Exists}}]
      expect: [{scheduled: {pod: second}}]
    resources:
      text: Its node does not have enough unreserved CPU.
      do: [{delete: {kind: Pod, name: batch-2, grace_period: 0s}}, {run: 1m}]
      expect: [{scheduled: {pod: second}}]
    selector:
      text: Its node does not have the label that it selects.
      do: [{kubectl: label node n2 --overwrite pool=b}, {run: 1m}]
      expect: [{scheduled: {pod: second}}]
  hints: *hints
- id: third
  points: 4
  question: Why is `third` Pending?
  explanation: $(cases.2.reason)
  feedback: After that cause is removed, `third` is still Pending. Compare it with `n3` again.
  options:
    value:
      text: Its toleration has a different value than the taint.
      do:
      - patch:
          kind: Pod
          name: third
          type: json
          patch: [{op: add, path: /spec/tolerations/-, value: {key: gpu, value: shared}}]
      expect: [{scheduled: {pod: third}}]
    second-taint:
      text: Its node has a taint for whose key it has no toleration.
      do:
      - patch:
          kind: Pod
          name: third
          type: json
          patch: [{op: add, path: /spec/tolerations/-, value: {key: team, operator: Exists}}]
      expect: [{scheduled: {pod: third}}]
    resources:
      text: Its node does not have enough unreserved CPU.
      do: [{delete: {kind: Pod, name: batch-3, grace_period: 0s}}, {run: 1m}]
      expect: [{scheduled: {pod: third}}]
    selector:
      text: Its node does not have the label that it selects.
      do: [{kubectl: label node n3 --overwrite pool=c}, {run: 1m}]
      expect: [{scheduled: {pod: third}}]
  hints: *hints

solution: |
  first: $(cases.0.answer)
  second: $(cases.1.answer)
  third: $(cases.2.answer)
no_alternatives_reason: Each question has one correct option.
wrong_answers:
- answer: |
    first: $(cases.0.wrong)
    second: $(cases.1.answer)
    third: $(cases.2.answer)
  fails: first
  misconception: Every reason in the event applies to the node that the Pod is meant for.
- answer: |
    first: $(cases.0.answer)
    second: $(cases.1.wrong)
    third: $(cases.2.answer)
  fails: second
  misconception: Every reason in the event applies to the node that the Pod is meant for.
- answer: |
    first: $(cases.0.answer)
    second: $(cases.1.answer)
    third: $(cases.2.wrong)
  fails: third
  misconception: Every reason in the event applies to the node that the Pod is meant for.
