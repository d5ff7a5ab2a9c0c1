title: Combine two triggers with a formula
type: exercise
minutes: 20
objectives:
- Use scaling modifiers when the highest result of the triggers is not suitable.
variables:
  q:
  - {app: parcels, each: 5, both: 15, many: 40}
  - {app: letters, each: 10, both: 30, many: 80}
  - {app: gifts, each: 4, both: 12, many: 32}
task: |
  To send one parcel, a Pod of the Deployment `$(q.app)` needs one message from the queue `labels` and one from the queue `boxes`.
  Messages in only one of the queues cannot be processed, but the current ScaledObject starts Pods for them.
starter: |
  apiVersion: keda.sh/v1alpha1
  kind: ScaledObject
  metadata:
    name: $(q.app)
  spec:
    scaleTargetRef:
      name: $(q.app)
    pollingInterval: 15
    cooldownPeriod: 30
    maxReplicaCount: 9
    triggers:
      - type: rabbitmq
        name: labels
        metadata:
          queueName: labels
          mode: QueueLength
          value: "$(q.each)"
          host: amqp://guest:guest@rabbitmq:5672/
      - type: rabbitmq
        name: boxes
        metadata:
          queueName: boxes
          mode: QueueLength
          value: "$(q.each)"
          host: amqp://guest:guest@rabbitmq:5672/
opening:
- kubectl apply -f answer.yaml
- kubectl get scaledobjects,deployments
cluster:
  nodes: 2
  metrics:
  - {kind: ScaledObject, name: $(q.app), trigger: 0, value: 40}
  - {kind: ScaledObject, name: $(q.app), trigger: 1, value: 0}
  start_delays: false
addons: [keda]
given:
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: $(q.app)}
  spec:
    replicas: 0
    selector:
      matchLabels: {app: $(q.app)}
    template:
      metadata:
        labels: {app: $(q.app)}
      spec:
        containers:
        - {name: main, image: nginx}
parts:
- type: manifest
  kinds: [ScaledObject]
  subject: objects
rules:
  allow: [{kind: Deployment, name: $(q.app), fields: [spec.replicas]}]
goals:
- id: one-queue-empty
  points: 5
  goal: While `boxes` is empty, the Deployment has no Pods.
  field: spec.advanced
  explanation: There are no Pods while `boxes` is empty.
  feedback: There must be no Pods with 40 labels and no boxes. Both triggers must keep their host and the mode `QueueLength`.
  expect:
  - replicas: {kind: Deployment, name: $(q.app), equals: 0}
  - count:
      kind: ScaledObject
      where: {'spec.triggers[0].metadata.mode': QueueLength, 'spec.triggers[0].metadata.host': 'amqp://guest:guest@rabbitmq:5672/'}
      equals: 1
  - count:
      kind: ScaledObject
      where: {'spec.triggers[1].metadata.mode': QueueLength, 'spec.triggers[1].metadata.host': 'amqp://guest:guest@rabbitmq:5672/'}
      equals: 1
  hints:
  - With two triggers, the HPA normally uses the higher result.
  - "`spec.advanced.scalingModifiers` has a `formula` that refers to the names of the triggers, and a `target`."
  - &hint-1 "Use `formula: min(labels, boxes)`."
- id: fewer-boxes
  points: 7
  goal: Within 90 seconds, there is one Pod for every $(q.each) parcels that can be sent.
  after: [one-queue-empty]
  field: spec.advanced.scalingModifiers
  do:
  - metric: {kind: ScaledObject, name: $(q.app), trigger: 1, value: $(q.both)}
  - run: 90s
  - check:
    - replicas: {kind: Deployment, name: $(q.app), equals: 3}
  - metric: {kind: ScaledObject, name: $(q.app), trigger: 0, value: 100}
  - metric: {kind: ScaledObject, name: $(q.app), trigger: 1, value: $(q.many)}
  - run: 90s
  explanation: The shorter queue determines the replica count.
  feedback: 40 labels and $(q.both) boxes must lead to 3 Pods within 90 seconds, and 100 labels and $(q.many) boxes to 8.
  expect:
  - replicas: {kind: Deployment, name: $(q.app), equals: 8}
  hints:
  - The result of the formula is divided by `target`.
  - 'Use `target: "$(q.each)"`.'
- id: fewer-labels
  points: 3
  goal: The same holds when `labels` is the shorter queue, and no Pods remain six minutes after it becomes empty.
  after: [fewer-boxes]
  field: spec.advanced.scalingModifiers
  do:
  - metric: {kind: ScaledObject, name: $(q.app), trigger: 0, value: $(q.both)}
  - metric: {kind: ScaledObject, name: $(q.app), trigger: 1, value: 60}
  - run: 90s
  - check:
    - replicas: {kind: Deployment, name: $(q.app), equals: 3}
  - metric: {kind: ScaledObject, name: $(q.app), trigger: 0, value: 0}
  - run: 6m
  explanation: The formula also works when `labels` is the shorter queue.
  feedback: The formula's result replaces the metrics of the triggers, also for activation.
  expect:
  - replicas: {kind: Deployment, name: $(q.app), equals: 0}
  hints:
  - The formula must use both queues.
  - *hint-1

solution: |
  apiVersion: keda.sh/v1alpha1
  kind: ScaledObject
  metadata:
    name: $(q.app)
  spec:
    scaleTargetRef:
      name: $(q.app)
    advanced:
      scalingModifiers:
        formula: min(labels, boxes)
        target: "$(q.each)"
    triggers:
      - type: rabbitmq
        name: labels
        metadata:
          queueName: labels
          mode: QueueLength
          value: "$(q.each)"
          host: amqp://guest:guest@rabbitmq:5672/
      - type: rabbitmq
        name: boxes
        metadata:
          queueName: boxes
          mode: QueueLength
          value: "$(q.each)"
          host: amqp://guest:guest@rabbitmq:5672/
walkthrough:
- fix: The shorter queue decides how many parcels can be sent, so scale on the minimum of the two.
- verify: The HPA has one combined metric.
  run: kubectl describe hpa
  shows: '"composite-metric"'
alternatives:
- description: A conditional expression calculates the minimum too.
  answer: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata: {name: $(q.app)}
    spec:
      scaleTargetRef: {name: $(q.app)}
      advanced: {scalingModifiers: {formula: "labels < boxes ? labels : boxes", target: "$(q.each)"}}
      triggers:
      - {type: rabbitmq, name: labels, metadata: {queueName: labels, mode: QueueLength, value: "1", host: "amqp://guest:guest@rabbitmq:5672/"}}
      - {type: rabbitmq, name: boxes, metadata: {queueName: boxes, mode: QueueLength, value: "1", host: "amqp://guest:guest@rabbitmq:5672/"}}
- description: The formula can include the division by the target.
  answer: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata: {name: $(q.app)}
    spec:
      scaleTargetRef: {name: $(q.app)}
      maxReplicaCount: 20
      advanced: {scalingModifiers: {formula: "min(a, b) / $(q.each)", target: "1"}}
      triggers:
      - {type: rabbitmq, name: a, metadata: {queueName: labels, mode: QueueLength, value: "5", host: "amqp://guest:guest@rabbitmq:5672/"}}
      - {type: rabbitmq, name: b, metadata: {queueName: boxes, mode: QueueLength, value: "5", host: "amqp://guest:guest@rabbitmq:5672/"}}
wrong_answers:
- answer: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata: {name: $(q.app)}
    spec:
      scaleTargetRef: {name: $(q.app)}
      triggers:
      - {type: rabbitmq, name: labels, metadata: {queueName: labels, mode: QueueLength, value: "$(q.each)", host: "amqp://guest:guest@rabbitmq:5672/"}}
      - {type: rabbitmq, name: boxes, metadata: {queueName: boxes, mode: QueueLength, value: "$(q.each)", host: "amqp://guest:guest@rabbitmq:5672/"}}
  fails: one-queue-empty
  misconception: A ScaledObject is active only if all triggers are active.
- answer: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata: {name: $(q.app)}
    spec:
      scaleTargetRef: {name: $(q.app)}
      advanced: {scalingModifiers: {formula: "boxes > 0 ? labels : 0", target: "$(q.each)"}}
      triggers:
      - {type: rabbitmq, name: labels, metadata: {queueName: labels, mode: QueueLength, value: "5", host: "amqp://guest:guest@rabbitmq:5672/"}}
      - {type: rabbitmq, name: boxes, metadata: {queueName: boxes, mode: QueueLength, value: "5", host: "amqp://guest:guest@rabbitmq:5672/"}}
  fails: fewer-boxes
  misconception: It is enough to check that the second queue is not empty.
- answer: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata: {name: $(q.app)}
    spec:
      scaleTargetRef: {name: $(q.app)}
      pollingInterval: 90
      advanced: {scalingModifiers: {formula: "min(labels, boxes)", target: "$(q.each)"}}
      triggers:
      - {type: rabbitmq, name: labels, metadata: {queueName: labels, mode: QueueLength, value: "5", host: "amqp://guest:guest@rabbitmq:5672/"}}
      - {type: rabbitmq, name: boxes, metadata: {queueName: boxes, mode: QueueLength, value: "5", host: "amqp://guest:guest@rabbitmq:5672/"}}
  fails: fewer-boxes
  timing_dependent: true
  misconception: The polling interval can be as long as the deadline.
- answer: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata: {name: $(q.app)}
    spec:
      scaleTargetRef: {name: $(q.app)}
      advanced: {scalingModifiers: {formula: boxes, target: "$(q.each)"}}
      triggers:
      - {type: rabbitmq, name: labels, metadata: {queueName: labels, mode: QueueLength, value: "5", host: "amqp://guest:guest@rabbitmq:5672/"}}
      - {type: rabbitmq, name: boxes, metadata: {queueName: boxes, mode: QueueLength, value: "5", host: "amqp://guest:guest@rabbitmq:5672/"}}
  fails: fewer-labels
  misconception: The same queue is always the shorter one.
