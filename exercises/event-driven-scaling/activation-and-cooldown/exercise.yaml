title: Predict activation and cooldown
kind: predict
terminal: false
minutes: 10
objectives:
- Distinguish the decisions of the KEDA operator from those of the HPA.
- Apply the activation threshold and the cooldown period.
variables:
  app: [orders, tickets, photos]
  short:
  - {messages: 10, minutes: 3, right: ten, wrong: one}
  - {messages: 10, minutes: 7, right: one, wrong: ten}
  - {messages: 40, minutes: 2, right: ten, wrong: four}
  - {messages: 40, minutes: 8, right: four, wrong: ten}
  empty:
  - {seconds: 20, right: ten, wrong: zero}
  - {seconds: 120, right: zero, wrong: ten}
  - {seconds: 180, right: zero, wrong: one}
  wake:
  - {messages: 3, right: zero, wrong: one}
  - {messages: 5, right: zero, wrong: one}
  - {messages: 8, right: one, wrong: zero}
  - {messages: 35, right: four, wrong: one}
task: |
  A ScaledObject scales the Deployment `$(app)` with these settings:

  ```yaml
  spec:
    minReplicaCount: 0
    maxReplicaCount: 20
    cooldownPeriod: 60
    triggers:
      - type: rabbitmq
        metadata:
          host: amqp://guest:guest@rabbitmq:5672/
          queueName: $(app)
          mode: QueueLength
          value: "10"
          activationValue: "5"
  ```

  For several minutes, the queue has held 100 messages, and 10 Pods have been running. Every question starts from this state.
cluster:
  nodes: 3
  metrics:
  - {kind: ScaledObject, name: $(app), trigger: 0, value: 100}
  start_delays: false
addons: [keda]
given:
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: $(app)}
  spec:
    replicas: 10
    selector:
      matchLabels: {app: $(app)}
    template:
      metadata:
        labels: {app: $(app)}
      spec:
        containers:
        - {name: main, image: nginx}
- apiVersion: keda.sh/v1alpha1
  kind: ScaledObject
  metadata: {name: $(app)}
  spec:
    scaleTargetRef: {name: $(app)}
    maxReplicaCount: 20
    cooldownPeriod: 60
    triggers:
    - type: rabbitmq
      metadata: {queueName: $(app), mode: QueueLength, value: '10', host: 'amqp://guest:guest@rabbitmq:5672/', activationValue: '5'}
setup:
- run: 6m
parts:
- type: choice
wait: 0s
goals:
- id: shorter-queue
  points: 2
  question: The queue shrinks to $(short.messages) messages. How many Pods run $(short.minutes) minutes later?
  explanation: The trigger is still active, so the HPA scales down after its stabilization window of five minutes.
  feedback: Is the trigger still active? Which controller is responsible then, and how long does it wait?
  options:
    zero:
      text: 0 Pods
      do: &steps-1
      - metric: {kind: ScaledObject, name: $(app), trigger: 0, value: $(short.messages)}
      - run: $(short.minutes)m
      expect:
      - replicas: {kind: Deployment, name: $(app), equals: 0}
    one:
      text: 1 Pod
      do: *steps-1
      expect:
      - replicas: {kind: Deployment, name: $(app), equals: 1}
    four:
      text: 4 Pods
      do: *steps-1
      expect:
      - replicas: {kind: Deployment, name: $(app), equals: 4}
    ten:
      text: 10 Pods
      do: *steps-1
      expect:
      - replicas: {kind: Deployment, name: $(app), equals: 10}
  hints: &hints
  - Two controllers set the replica count. Decide first which one is responsible.
  - The KEDA operator scales from and to zero. The HPA scales between 1 and the maximum.
  - The cooldown period applies only to scaling to zero. The HPA has its own stabilization window of five minutes.
- id: empty-queue
  points: 2
  question: The queue becomes empty. How many Pods run $(empty.seconds) seconds later?
  explanation: KEDA keeps the Pods during the cooldown period, and then scales directly to zero.
  feedback: Which controller acts when no trigger is active, and how long does it wait?
  options:
    zero:
      text: 0 Pods
      do: &steps-2
      - metric: {kind: ScaledObject, name: $(app), trigger: 0, value: 0}
      - run: $(empty.seconds)s
      expect:
      - replicas: {kind: Deployment, name: $(app), equals: 0}
    one:
      text: 1 Pod
      do: *steps-2
      expect:
      - replicas: {kind: Deployment, name: $(app), equals: 1}
    ten:
      text: 10 Pods
      do: *steps-2
      expect:
      - replicas: {kind: Deployment, name: $(app), equals: 10}
  hints: *hints
- id: activation
  points: 2
  question: The queue is empty for ten minutes, and then holds $(wake.messages) messages. How many Pods run two minutes later?
  explanation: KEDA starts a Pod only if the metric is greater than the activation threshold. The HPA then applies the target.
  feedback: Compare the queue length with `activationValue` first, and then with `value`.
  options:
    zero:
      text: 0 Pods
      do: &steps-3
      - metric: {kind: ScaledObject, name: $(app), trigger: 0, value: 0}
      - run: 10m
      - metric: {kind: ScaledObject, name: $(app), trigger: 0, value: $(wake.messages)}
      - run: 2m
      expect:
      - replicas: {kind: Deployment, name: $(app), equals: 0}
    one:
      text: 1 Pod
      do: *steps-3
      expect:
      - replicas: {kind: Deployment, name: $(app), equals: 1}
    four:
      text: 4 Pods
      do: *steps-3
      expect:
      - replicas: {kind: Deployment, name: $(app), equals: 4}
  hints: *hints
- id: broker-failure
  points: 2
  question: The broker stops responding. How many Pods run ten minutes later?
  explanation: Without a metric and without a fallback, the replica count stays unchanged.
  feedback: An error is not the same as an empty queue.
  options:
    zero:
      text: 0 Pods
      do: &steps-4
      - metric: {kind: ScaledObject, name: $(app), trigger: 0, fails: true}
      - run: 10m
      expect:
      - replicas: {kind: Deployment, name: $(app), equals: 0}
    ten:
      text: 10 Pods
      do: *steps-4
      expect:
      - replicas: {kind: Deployment, name: $(app), equals: 10}
    twenty:
      text: 20 Pods
      do: *steps-4
      expect:
      - replicas: {kind: Deployment, name: $(app), equals: 20}
  hints: *hints
- id: deletion
  points: 2
  question: Somebody deletes the ScaledObject, and then the queue becomes empty. How many Pods run ten minutes later?
  explanation: The HPA is deleted with its ScaledObject, and the Deployment keeps its replica count.
  feedback: Which controller is left to change the replica count?
  options:
    zero:
      text: 0 Pods
      do: &steps-5
      - kubectl: delete scaledobject $(app)
      - metric: {kind: ScaledObject, name: $(app), trigger: 0, value: 0}
      - run: 10m
      expect:
      - replicas: {kind: Deployment, name: $(app), equals: 0}
    one:
      text: 1 Pod
      do: *steps-5
      expect:
      - replicas: {kind: Deployment, name: $(app), equals: 1}
    ten:
      text: 10 Pods
      do: *steps-5
      expect:
      - replicas: {kind: Deployment, name: $(app), equals: 10}
  hints: *hints

solution: |
  shorter-queue: $(short.right)
  empty-queue: $(empty.right)
  activation: $(wake.right)
  broker-failure: ten
  deletion: ten
no_alternatives_reason: Each question has one correct option.
wrong_answers:
- answer: |
    shorter-queue: $(short.wrong)
    empty-queue: $(empty.right)
    activation: $(wake.right)
    broker-failure: ten
    deletion: ten
  fails: shorter-queue
  misconception: The wait before the HPA scales down is not its stabilization window.
- answer: |
    shorter-queue: $(short.right)
    empty-queue: $(empty.wrong)
    activation: $(wake.right)
    broker-failure: ten
    deletion: ten
  fails: empty-queue
  misconception: Scaling to zero does not depend on the cooldown period.
- answer: |
    shorter-queue: $(short.right)
    empty-queue: $(empty.right)
    activation: $(wake.wrong)
    broker-failure: ten
    deletion: ten
  fails: activation
  misconception: The activation threshold and the target have the same purpose.
- answer: |
    shorter-queue: $(short.right)
    empty-queue: $(empty.right)
    activation: $(wake.right)
    broker-failure: zero
    deletion: ten
  fails: broker-failure
  misconception: A failing trigger counts as an empty queue.
- answer: |
    shorter-queue: $(short.right)
    empty-queue: $(empty.right)
    activation: $(wake.right)
    broker-failure: ten
    deletion: zero
  fails: deletion
  misconception: Autoscaling continues after the ScaledObject is deleted.
