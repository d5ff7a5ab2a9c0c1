title: Predict a stalled rollout
kind: predict
terminal: false
minutes: 10
objectives:
- Calculate how far a rolling update gets if the new Pods never become ready.
- State what a Deployment does when its progress deadline passes.
variables:
  app: [web, api, portal]
  size:
  - {all: 4, old: three, new: two}
  - {all: 5, old: four, new: three}
  - {all: 6, old: five, new: three}
  - {all: 8, old: six, new: four}
  - {all: 9, old: seven, new: five}
  wait: [{minutes: 5, answer: progressing}, {minutes: 15, answer: deadline-exceeded}]
task: |
  The Deployment `$(app)` has $(size.all) ready replicas and the default settings: `maxSurge` and `maxUnavailable` are both 25%.
  You set an image that does not exist:

      kubectl set image deployment/$(app) main=registry.example/$(app):typo

  Predict the state $(wait.minutes) minutes later.
cluster: {images: {"registry.example/$(app):typo": {pull: fails}}, nodes: 3, start_delays: false}
given:
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: $(app)}
  spec:
    replicas: $(size.all)
    selector: {matchLabels: {app: $(app)}}
    template: {metadata: {labels: {app: $(app)}}, spec: {containers: [{name: main, image: "registry.example/$(app):1.0"}]}}
parts:
- type: choice
  then:
  - kubectl: set image deployment/$(app) main=registry.example/$(app):typo
wait: $(wait.minutes)m
goals:
- id: old-pods
  points: 3
  question: How many Pods of the old version exist?
  explanation: 25% of $(size.all), rounded down, may be unavailable, so that many old Pods were removed.
  feedback: Calculate `maxUnavailable`, and round it down.
  options:
    zero:
      text: "0"
      expect:
      - count: {kind: Pod, where: {"spec.containers[0].image": "registry.example/$(app):1.0"}, equals: 0}
    three:
      text: "3"
      expect:
      - count: {kind: Pod, where: {"spec.containers[0].image": "registry.example/$(app):1.0"}, equals: 3}
    four:
      text: "4"
      expect:
      - count: {kind: Pod, where: {"spec.containers[0].image": "registry.example/$(app):1.0"}, equals: 4}
    five:
      text: "5"
      expect:
      - count: {kind: Pod, where: {"spec.containers[0].image": "registry.example/$(app):1.0"}, equals: 5}
    six:
      text: "6"
      expect:
      - count: {kind: Pod, where: {"spec.containers[0].image": "registry.example/$(app):1.0"}, equals: 6}
    seven:
      text: "7"
      expect:
      - count: {kind: Pod, where: {"spec.containers[0].image": "registry.example/$(app):1.0"}, equals: 7}
    eight:
      text: "8"
      expect:
      - count: {kind: Pod, where: {"spec.containers[0].image": "registry.example/$(app):1.0"}, equals: 8}
    nine:
      text: "9"
      expect:
      - count: {kind: Pod, where: {"spec.containers[0].image": "registry.example/$(app):1.0"}, equals: 9}
  hints: &hints
  - "`maxUnavailable` determines how many old Pods may be removed. `maxSurge` determines how many Pods may exist in total."
  - A percentage is rounded up for `maxSurge` and down for `maxUnavailable`.
  - The new Pods fill the gap between the remaining old Pods and the permitted total. The progress deadline is 600 seconds.
- id: new-pods
  points: 3
  question: How many Pods of the new version exist, ready or not?
  explanation: The new Pods replace the removed ones, and `maxSurge` allows 25% more, rounded up.
  feedback: Calculate the permitted total, and subtract the old Pods.
  options:
    one:
      text: "1"
      expect:
      - count: {kind: Pod, where: {"spec.containers[0].image": "registry.example/$(app):typo"}, equals: 1}
    two:
      text: "2"
      expect:
      - count: {kind: Pod, where: {"spec.containers[0].image": "registry.example/$(app):typo"}, equals: 2}
    three:
      text: "3"
      expect:
      - count: {kind: Pod, where: {"spec.containers[0].image": "registry.example/$(app):typo"}, equals: 3}
    four:
      text: "4"
      expect:
      - count: {kind: Pod, where: {"spec.containers[0].image": "registry.example/$(app):typo"}, equals: 4}
    five:
      text: "5"
      expect:
      - count: {kind: Pod, where: {"spec.containers[0].image": "registry.example/$(app):typo"}, equals: 5}
    six:
      text: "6"
      expect:
      - count: {kind: Pod, where: {"spec.containers[0].image": "registry.example/$(app):typo"}, equals: 6}
  hints: *hints
- id: status
  points: 3
  question: What does the Deployment report?
  explanation: A Deployment reports a failure after 600 seconds without progress, and does nothing else.
  feedback: Compare the time with the default of `progressDeadlineSeconds`.
  options:
    progressing:
      text: The rollout is still in progress.
      expect: [{condition: {kind: Deployment, name: $(app), type: Progressing, status: "True"}}]
    deadline-exceeded:
      text: The rollout has exceeded its progress deadline.
      expect:
      - condition: {kind: Deployment, name: $(app), type: Progressing, status: "False", reason: ProgressDeadlineExceeded}
    rolled-back:
      text: It has rolled back to the old version.
      misconception: A Deployment rolls back automatically.
      expect:
      - field:
          kind: Deployment
          name: $(app)
          path: spec.template.spec.containers[0].image
          equals: registry.example/$(app):1.0
  hints: *hints

solution: |
  old-pods: $(size.old)
  new-pods: $(size.new)
  status: $(wait.answer)
no_alternatives_reason: Each question has one correct option.
wrong_answers:
- answer: |
    old-pods: zero
    new-pods: $(size.new)
    status: $(wait.answer)
  fails: old-pods
  misconception: A failed rollout removes all old Pods.
- answer: |
    old-pods: $(size.old)
    new-pods: one
    status: $(wait.answer)
  fails: new-pods
  misconception: A rolling update always adds one Pod at a time.
- answer: |
    old-pods: $(size.old)
    new-pods: $(size.new)
    status: rolled-back
  fails: status
  misconception: A Deployment rolls back automatically.
