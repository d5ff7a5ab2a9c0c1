title: Predict evictions
type: exercise
terminal: false
minutes: 10
objectives:
- Predict what each taint effect does to running Pods.
- Apply `tolerationSeconds`.
variables:
  cases:
    shuffle:
    - toleration: {key: repair, operator: Exists, effect: NoSchedule}
      text: "{key: repair, operator: Exists, effect: NoSchedule}"
      answer: immediately
      wrong: stays
      reason: A toleration for NoSchedule does not match a NoExecute taint.
    - toleration: {key: repair, value: fan, effect: NoExecute, tolerationSeconds: 60}
      text: "{key: repair, value: fan, effect: NoExecute, tolerationSeconds: 60}"
      answer: immediately
      wrong: later
      reason: The values differ, so the toleration and its time do not apply.
    - toleration: {key: repair, effect: NoExecute}
      text: "{key: repair, effect: NoExecute}"
      answer: immediately
      wrong: stays
      reason: The operator defaults to Equal, and an empty value does not equal disk.
    - toleration: {key: repair, value: disk, effect: NoExecute, tolerationSeconds: 60}
      text: "{key: repair, value: disk, effect: NoExecute, tolerationSeconds: 60}"
      answer: later
      wrong: stays
      reason: The toleration matches, and expires 60 seconds after the taint is added.
    - toleration: {operator: Exists, effect: NoExecute, tolerationSeconds: 60}
      text: "{operator: Exists, effect: NoExecute, tolerationSeconds: 60}"
      answer: later
      wrong: immediately
      reason: The toleration matches every key, and expires after 60 seconds.
    - toleration: {key: repair, value: disk}
      text: "{key: repair, value: disk}"
      answer: stays
      wrong: immediately
      reason: An omitted effect matches every effect, and there is no time limit.
    - toleration: {key: repair, operator: Exists, effect: NoExecute}
      text: "{key: repair, operator: Exists, effect: NoExecute}"
      answer: stays
      wrong: later
      reason: The toleration matches and has no time limit.
  second:
  - {effect: NoSchedule, answer: stays, wrong: immediately}
  - {effect: PreferNoSchedule, answer: stays, wrong: later}
  - {effect: NoExecute, answer: immediately, wrong: later}
task: |
  The Pods `a`, `b`, `c` and `d` run on `n1`, and the Pod `e` runs on `n2`. You run these commands:

      kubectl taint nodes n1 repair=disk:NoExecute
      kubectl taint nodes n2 repair=disk:$(second.effect)

  Predict what happens to each Pod during the next hour. The questions write each toleration on one line, with braces around its fields.
cluster: {nodes: 2, start_delays: false}
given:
- apiVersion: v1
  kind: Pod
  metadata: {name: a}
  spec:
    containers: [{name: main, image: "nginx:1.27"}]
    nodeSelector: {kubernetes.io/hostname: n1}
    tolerations: [$(cases.0.toleration)]
- apiVersion: v1
  kind: Pod
  metadata: {name: b}
  spec:
    containers: [{name: main, image: "nginx:1.27"}]
    nodeSelector: {kubernetes.io/hostname: n1}
    tolerations: [$(cases.1.toleration)]
- apiVersion: v1
  kind: Pod
  metadata: {name: c}
  spec:
    containers: [{name: main, image: "nginx:1.27"}]
    nodeSelector: {kubernetes.io/hostname: n1}
    tolerations: [$(cases.2.toleration)]
- apiVersion: v1
  kind: Pod
  metadata: {name: d}
  spec:
    containers: [{name: main, image: "nginx:1.27"}]
    nodeSelector: {kubernetes.io/hostname: n1}
    tolerations: [$(cases.3.toleration)]
- apiVersion: v1
  kind: Pod
  metadata: {name: e}
  spec: {containers: [{name: main, image: "nginx:1.27"}], nodeSelector: {kubernetes.io/hostname: n2}}
parts:
- type: choice
  then:
  - kubectl: taint nodes n1 repair=disk:NoExecute
  - kubectl: taint nodes n2 repair=disk:$(second.effect)
wait: 0s
goals:
- id: pod-a
  points: 2
  question: Pod `a` has the toleration `$(cases.0.text)`.
  explanation: $(cases.0.reason)
  feedback: Check whether the toleration matches, and then whether it has a time limit.
  options:
    immediately: {text: It is evicted immediately., expect: [{absent: {kind: Pod, name: a}}]}
    later:
      text: It is evicted after 60 seconds.
      do: [{run: 59s}, {check: [{exists: {kind: Pod, name: a}}]}, {run: 2s}]
      expect: [{absent: {kind: Pod, name: a}}]
    stays: {text: It keeps running., do: [{run: 1h}], expect: [{exists: {kind: Pod, name: a}}]}
  hints: &hints
  - Only `NoExecute` affects running Pods.
  - First decide whether the toleration matches the taint by key, value and effect.
  - >-
    Without a match, the Pod is evicted immediately. With a match, it stays for `tolerationSeconds`, or indefinitely if that field is
    not set.
- id: pod-b
  points: 2
  question: Pod `b` has the toleration `$(cases.1.text)`.
  explanation: $(cases.1.reason)
  feedback: Check whether the toleration matches, and then whether it has a time limit.
  options:
    immediately: {text: It is evicted immediately., expect: [{absent: {kind: Pod, name: b}}]}
    later:
      text: It is evicted after 60 seconds.
      do: [{run: 59s}, {check: [{exists: {kind: Pod, name: b}}]}, {run: 2s}]
      expect: [{absent: {kind: Pod, name: b}}]
    stays: {text: It keeps running., do: [{run: 1h}], expect: [{exists: {kind: Pod, name: b}}]}
  hints: *hints
- id: pod-c
  points: 2
  question: Pod `c` has the toleration `$(cases.2.text)`.
  explanation: $(cases.2.reason)
  feedback: Check whether the toleration matches, and then whether it has a time limit.
  options:
    immediately: {text: It is evicted immediately., expect: [{absent: {kind: Pod, name: c}}]}
    later:
      text: It is evicted after 60 seconds.
      do: [{run: 59s}, {check: [{exists: {kind: Pod, name: c}}]}, {run: 2s}]
      expect: [{absent: {kind: Pod, name: c}}]
    stays: {text: It keeps running., do: [{run: 1h}], expect: [{exists: {kind: Pod, name: c}}]}
  hints: *hints
- id: pod-d
  points: 2
  question: Pod `d` has the toleration `$(cases.3.text)`.
  explanation: $(cases.3.reason)
  feedback: Check whether the toleration matches, and then whether it has a time limit.
  options:
    immediately: {text: It is evicted immediately., expect: [{absent: {kind: Pod, name: d}}]}
    later:
      text: It is evicted after 60 seconds.
      do: [{run: 59s}, {check: [{exists: {kind: Pod, name: d}}]}, {run: 2s}]
      expect: [{absent: {kind: Pod, name: d}}]
    stays: {text: It keeps running., do: [{run: 1h}], expect: [{exists: {kind: Pod, name: d}}]}
  hints: *hints
- id: pod-e
  points: 2
  question: Pod `e` has only the default tolerations.
  explanation: Only NoExecute evicts running Pods, and the default tolerations do not match your own taints.
  feedback: Check the taint's effect, and which keys the default tolerations have.
  options:
    immediately: {text: It is evicted immediately., expect: [{absent: {kind: Pod, name: e}}]}
    later:
      text: It is evicted after 300 seconds.
      do: [{run: 299s}, {check: [{exists: {kind: Pod, name: e}}]}, {run: 2s}]
      expect: [{absent: {kind: Pod, name: e}}]
    stays: {text: It keeps running., do: [{run: 1h}], expect: [{exists: {kind: Pod, name: e}}]}
  hints: *hints

solution: |
  pod-a: $(cases.0.answer)
  pod-b: $(cases.1.answer)
  pod-c: $(cases.2.answer)
  pod-d: $(cases.3.answer)
  pod-e: $(second.answer)
no_alternatives_reason: Each question has one correct option.
wrong_answers:
- answer: |
    pod-a: $(cases.0.wrong)
    pod-b: $(cases.1.answer)
    pod-c: $(cases.2.answer)
    pod-d: $(cases.3.answer)
    pod-e: $(second.answer)
  fails: pod-a
  misconception: The key alone determines whether and when a Pod is evicted.
- answer: |
    pod-a: $(cases.0.answer)
    pod-b: $(cases.1.wrong)
    pod-c: $(cases.2.answer)
    pod-d: $(cases.3.answer)
    pod-e: $(second.answer)
  fails: pod-b
  misconception: The key alone determines whether and when a Pod is evicted.
- answer: |
    pod-a: $(cases.0.answer)
    pod-b: $(cases.1.answer)
    pod-c: $(cases.2.wrong)
    pod-d: $(cases.3.answer)
    pod-e: $(second.answer)
  fails: pod-c
  misconception: The key alone determines whether and when a Pod is evicted.
- answer: |
    pod-a: $(cases.0.answer)
    pod-b: $(cases.1.answer)
    pod-c: $(cases.2.answer)
    pod-d: $(cases.3.wrong)
    pod-e: $(second.answer)
  fails: pod-d
  misconception: The key alone determines whether and when a Pod is evicted.
- answer: |
    pod-a: $(cases.0.answer)
    pod-b: $(cases.1.answer)
    pod-c: $(cases.2.answer)
    pod-d: $(cases.3.answer)
    pod-e: $(second.wrong)
  fails: pod-e
  misconception: All effects evict running Pods, or the default tolerations apply to every taint.
