title: Tolerate several taints
type: exercise
minutes: 10
objectives:
- Find the taints that keep a Pod off a node.
- Write a specific toleration for each of them.
variables:
  key: [gpu, fpga, tpu]
  value: ["true", reserved, research]
  app: [trainer, render, encode]
  team: [vision, audio, robotics]
task: |
  The Pod `$(app)` stays Pending. The nodes `n2` and `n3` have the hardware that it selects, but `n3` is under repair. `n2` has two
  taints:

  ```text
  $(key)=$(value):NoSchedule
  team=$(team):NoExecute
  ```

  An existing toleration of a Pod cannot be edited, so use `kubectl replace --force -f answer.yaml` to try a new version.
starter: |
  apiVersion: v1
  kind: Pod
  metadata:
    name: $(app)
  spec:
    containers:
      - name: main
        image: registry.example/$(app):1.4
    nodeSelector:
      hardware: $(key)
    tolerations:
      - key: $(key)
        effect: NoSchedule
opening:
- kubectl apply -f answer.yaml
- kubectl get nodes -L hardware
- kubectl get nodes -o custom-columns=NAME:.metadata.name,TAINTS:.spec.taints
- kubectl get pods -A
cluster:
  nodes:
  - n1
  - {name: n2, labels: {hardware: $(key)}, taints: ["$(key)=$(value):NoSchedule", "team=$(team):NoExecute"]}
  - {name: n3, labels: {hardware: $(key)}, taints: ["$(key)=$(value):NoSchedule", "repair:NoSchedule"]}
  start_delays: false
parts:
- type: manifest
  kinds: [Pod]
wait: 0s
goals:
- id: scheduled
  points: 4
  goal: The scheduler places the Pod `$(app)` on `n2`, without the help of `nodeName`.
  field: spec.tolerations
  explanation: The scheduler places the Pod on n2.
  feedback: Every taint of a node needs a matching toleration.
  expect:
  - scheduled: {pod: $(app), node: n2}
  - event: {kind: Pod, name: $(app), reason: Scheduled}
  hints:
  - Each of the node's taints needs a matching toleration.
  - A toleration without an operator uses `Equal`, and an omitted value is the empty string.
  - >-
    Write two tolerations: one with the key `$(key)`, the value `"$(value)"` and the effect `NoSchedule`, and one with the key `team`,
    the value `$(team)` and the effect `NoExecute`.
- id: not-evicted
  points: 3
  goal: The Pod can stay there indefinitely.
  field: spec.tolerations
  after: [scheduled]
  explanation: The Pod is never evicted.
  feedback: "`tolerationSeconds` limits how long a `NoExecute` taint is tolerated."
  do:
  - run: 720h
  - kubectl: {command: "get pod $(app) -o jsonpath='{.spec.tolerations[?(@.key==\"team\")].tolerationSeconds}'", may_fail: true}
  expect:
  - condition: {kind: Pod, name: $(app), type: Ready}
  - output: {matches: ""}
  hints:
  - "`tolerationSeconds` limits how long a Pod stays. Leave it out."
- id: specific
  points: 3
  goal: It does not tolerate taints with any other key.
  field: spec.tolerations
  after: [scheduled]
  explanation: The Pod tolerates no other taints.
  feedback: "A toleration with `operator: Exists` and no key matches every taint."
  do:
  - kubectl: get pod $(app) -o jsonpath='{.spec.tolerations[*].key}'
  - check: [{output: {matches: '(($(key)|team|node\.kubernetes\.io/\S+)\s*)+'}}]
  - kubectl: taint nodes n2 outage:NoExecute
  - run: 1m
  - check: [{absent: {kind: Pod, name: $(app)}}]
  - kubectl: taint nodes n2 outage-
  - kubectl: taint nodes n2 inspection=today:NoSchedule
  - answer: {}
  expect:
  - unschedulable: {pod: $(app)}
  hints:
  - A toleration without a key matches every taint. Give each one a `key`.

solution: |
  apiVersion: v1
  kind: Pod
  metadata:
    name: $(app)
  spec:
    containers:
      - name: main
        image: registry.example/$(app):1.4
    nodeSelector:
      hardware: $(key)
    tolerations:
      - key: $(key)
        operator: Equal
        value: "$(value)"
        effect: NoSchedule
      - key: team
        operator: Equal
        value: $(team)
        effect: NoExecute
walkthrough:
- symptom: The Pod must tolerate every taint of a node.
  run: kubectl describe pod $(app)
  shows: FailedScheduling
- fix: The first toleration lacks the value, and the second taint has no toleration at all.
- verify: The Pod runs on `n2`.
  run: kubectl get pod $(app) -o wide
  shows: Running*n2
alternatives:
- description: Exists matches any value.
  answer: |
    apiVersion: v1
    kind: Pod
    metadata: {name: $(app)}
    spec:
      containers: [{name: main, image: "registry.example/$(app):1.4"}]
      nodeSelector: {hardware: $(key)}
      tolerations:
      - {key: $(key), operator: Exists, effect: NoSchedule}
      - {key: team, operator: Exists, effect: NoExecute}
- description: A toleration without an effect matches every effect.
  answer: |
    apiVersion: v1
    kind: Pod
    metadata: {name: $(app)}
    spec:
      containers: [{name: main, image: "registry.example/$(app):1.4"}]
      nodeSelector: {hardware: $(key)}
      tolerations:
      - {key: $(key), value: "$(value)"}
      - {key: team, value: $(team)}
wrong_answers:
- answer: |
    apiVersion: v1
    kind: Pod
    metadata: {name: $(app)}
    spec:
      containers: [{name: main, image: "registry.example/$(app):1.4"}]
      nodeSelector: {hardware: $(key)}
      tolerations:
      - {key: $(key), value: "$(value)", effect: NoSchedule}
  fails: scheduled
  misconception: One toleration is enough, however many taints a node has.
- answer: |
    apiVersion: v1
    kind: Pod
    metadata: {name: $(app)}
    spec:
      containers: [{name: main, image: "registry.example/$(app):1.4"}]
      nodeSelector: {hardware: $(key)}
      tolerations:
      - {key: $(key), effect: NoSchedule}
      - {key: team, effect: NoExecute}
  fails: scheduled
  misconception: A toleration without an operator matches any value.
- answer: |
    apiVersion: v1
    kind: Pod
    metadata: {name: $(app)}
    spec:
      containers: [{name: main, image: "registry.example/$(app):1.4"}]
      nodeSelector: {hardware: $(key)}
      tolerations:
      - {key: $(key), operator: Exists, effect: NoSchedule}
      - {key: team, operator: Exists, effect: NoSchedule}
  fails: scheduled
  misconception: A toleration for NoSchedule also matches NoExecute.
- answer: |
    apiVersion: v1
    kind: Pod
    metadata: {name: $(app)}
    spec:
      containers: [{name: main, image: "registry.example/$(app):1.4"}]
      nodeSelector: {hardware: $(key)}
      tolerations:
      - {key: $(key), operator: Exists, effect: NoSchedule}
      - {key: team, operator: Exists, effect: NoExecute, tolerationSeconds: 600}
  fails: not-evicted
  misconception: tolerationSeconds only delays scheduling.
- answer: |
    apiVersion: v1
    kind: Pod
    metadata: {name: $(app)}
    spec:
      containers: [{name: main, image: "registry.example/$(app):1.4"}]
      nodeSelector: {hardware: $(key)}
      tolerations:
      - {operator: Exists}
  fails: specific
  misconception: Tolerating every taint has no disadvantage.
- answer: |
    apiVersion: v1
    kind: Pod
    metadata: {name: $(app)}
    spec:
      containers: [{name: main, image: "registry.example/$(app):1.4"}]
      nodeName: n2
  fails: scheduled
  misconception: nodeName bypasses every taint.
- answer: |
    apiVersion: v1
    kind: Pod
    metadata: {name: $(app)}
    spec:
      containers: [{name: main, image: "registry.example/$(app):1.4"}]
      nodeSelector: {hardware: $(key)}
      tolerations:
      - {key: $(key), operator: Exists, value: "$(value)", effect: NoSchedule}
      - {key: team, operator: Exists, effect: NoExecute}
  fails: rejected
  misconception: Exists can be combined with a value.
- answer: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: $(app)
    spec:
      containers:
        - name: main
          image: registry.example/$(app):1.4
      nodeSelector:
        hardware: $(key)
      tolerations:
        - key: $(key)
          operator: Equal
          value: "$(value)"
          effect: NoSchedule
        - operator: Exists
          effect: NoExecute
  fails: specific
  misconception: Tolerating every NoExecute taint has no disadvantage.
- answer: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: $(app)
    spec:
      containers:
        - name: main
          image: registry.example/$(app):1.4
      nodeSelector:
        hardware: $(key)
      tolerations:
        - key: $(key)
          operator: Equal
          value: "$(value)"
          effect: NoSchedule
        - key: team
          operator: Equal
          value: $(team)
          effect: NoExecute
          tolerationSeconds: 86400
  fails: not-evicted
  misconception: A long time limit is the same as no limit.
equivalent_mutants:
- {mutation: "drop spec.tolerations[*].operator", reason: Equal is the default operator.}
- {mutation: "drop spec.tolerations[*].effect", reason: A toleration without an effect matches every effect.}
- {mutation: "set spec.containers[0].name to *", reason: The container's name does not matter.}
