title: Configure a fallback
type: exercise
minutes: 15
objectives:
- Choose the replica count for the time during which a scaler fails.
variables:
  q:
  - {app: orders, most: 6, safe: 5}
  - {app: tickets, most: 7, safe: 6}
  - {app: photos, most: 7, safe: 5}
task: |
  KEDA scales the Deployment `$(q.app)` on the length of a queue. Last week, KEDA could not read the queue length for ten minutes.
  The load increased during that time, but the Deployment stayed at two Pods.
starter: |
  apiVersion: keda.sh/v1alpha1
  kind: ScaledObject
  metadata:
    name: $(q.app)
  spec:
    scaleTargetRef:
      name: $(q.app)
    pollingInterval: 10
    maxReplicaCount: $(q.most)
    triggers:
      - type: rabbitmq
        metadata:
          queueName: $(q.app)
          mode: QueueLength
          value: "10"
          host: amqp://guest:guest@rabbitmq:5672/
opening:
- kubectl apply -f answer.yaml
- kubectl get scaledobjects,deployments
cluster:
  nodes: 2
  metrics:
  - {kind: ScaledObject, name: $(q.app), trigger: 0, value: 20}
  start_delays: false
addons: [keda]
given:
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: $(q.app)}
  spec:
    replicas: 2
    selector:
      matchLabels: {app: $(q.app)}
    template:
      metadata:
        labels: {app: $(q.app)}
      spec:
        containers:
        - {name: main, image: nginx}
setup:
- run: 30s
parts:
- type: manifest
  kinds: [ScaledObject]
  subject: objects
rules:
  allow: [{kind: Deployment, name: $(q.app), fields: [spec.replicas]}]
wait: 45s
goals:
- id: fallback
  points: 7
  goal: $(q.safe) Pods run within two minutes after the scaler starts to fail.
  field: spec.fallback
  do:
  - metric: {kind: ScaledObject, name: $(q.app), trigger: 0, fails: true}
  - run: 2m
  explanation: $(q.safe) Pods run while the scaler fails.
  feedback: $(q.safe) Pods must run two minutes after the scaler starts to fail. The trigger must keep its queue and the mode `QueueLength`.
  expect:
  - replicas: {kind: Deployment, name: $(q.app), equals: $(q.safe)}
  - count:
      kind: ScaledObject
      where: {'spec.triggers[0].metadata.mode': QueueLength, 'spec.triggers[0].metadata.queueName': $(q.app)}
      equals: 1
  hints:
  - By default, KEDA keeps the current replica count while a scaler fails.
  - "`spec.fallback` has a number of consecutive failures and a replica count."
  - "Set `failureThreshold: 3` and `replicas: $(q.safe)` under `fallback`."
- id: normal-scaling
  points: 3
  goal: "While the scaler works, scaling stays as it is: one Pod for every 10 messages, from zero up to $(q.most) Pods."
  after: [fallback]
  field: spec.triggers
  do:
  - check:
    - replicas: {kind: Deployment, name: $(q.app), equals: 2}
    - field: {kind: ScaledObject, name: $(q.app), path: 'spec.triggers[0].metadata.value', matches: '10(\.0*)?'}
  - metric: {kind: ScaledObject, name: $(q.app), trigger: 0, value: 0}
  - run: 6m
  - check:
    - replicas: {kind: Deployment, name: $(q.app), equals: 0}
  - metric: {kind: ScaledObject, name: $(q.app), trigger: 0, value: 1}
  - run: 1m
  - check:
    - replicas: {kind: Deployment, name: $(q.app), equals: 1}
  - metric: {kind: ScaledObject, name: $(q.app), trigger: 0, value: 900}
  - run: 90s
  explanation: The queue length determines the replica count while the scaler works.
  feedback: While the scaler works, 20 messages must lead to 2 Pods, an empty queue to none, one message to one, and a long queue to $(q.most).
  expect:
  - replicas: {kind: Deployment, name: $(q.app), equals: $(q.most)}
  hints:
  - Add only `fallback`. Keep the minimum, the maximum and the trigger as they were.

solution: |
  apiVersion: keda.sh/v1alpha1
  kind: ScaledObject
  metadata:
    name: $(q.app)
  spec:
    scaleTargetRef:
      name: $(q.app)
    maxReplicaCount: $(q.most)
    fallback:
      failureThreshold: 3
      replicas: $(q.safe)
    triggers:
      - type: rabbitmq
        metadata:
          queueName: $(q.app)
          mode: QueueLength
          value: "10"
          host: amqp://guest:guest@rabbitmq:5672/
walkthrough:
- fix: After more than three failures in a row, KEDA uses this number of replicas.
- verify: The ScaledObject is ready. `FALLBACK` stays false while the scaler works.
  run: kubectl get scaledobject
  shows: "True"
alternatives:
- description: A lower threshold also meets the deadline.
  answer: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata: {name: $(q.app)}
    spec:
      scaleTargetRef: {name: $(q.app)}
      pollingInterval: 10
      maxReplicaCount: $(q.most)
      fallback: {failureThreshold: 1, replicas: $(q.safe), behavior: static}
      triggers:
      - {type: rabbitmq, metadata: {queueName: $(q.app), mode: QueueLength, value: "10", host: "amqp://guest:guest@rabbitmq:5672/"}}
- description: The fallback can be a lower limit.
  answer: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata: {name: $(q.app)}
    spec:
      scaleTargetRef: {name: $(q.app)}
      pollingInterval: 10
      maxReplicaCount: $(q.most)
      fallback: {failureThreshold: 2, replicas: $(q.safe), behavior: currentReplicasIfHigher}
      triggers:
      - {type: rabbitmq, metadata: {queueName: $(q.app), mode: QueueLength, value: "10", host: "amqp://guest:guest@rabbitmq:5672/"}}
wrong_answers:
- answer: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata: {name: $(q.app)}
    spec:
      scaleTargetRef: {name: $(q.app)}
      pollingInterval: 10
      maxReplicaCount: $(q.most)
      fallback: {failureThreshold: 300, replicas: $(q.safe)}
      triggers:
      - {type: rabbitmq, metadata: {queueName: $(q.app), mode: QueueLength, value: "10", host: "amqp://guest:guest@rabbitmq:5672/"}}
  fails: fallback
  misconception: failureThreshold is a time in seconds.
- answer: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata: {name: $(q.app)}
    spec:
      scaleTargetRef: {name: $(q.app)}
      maxReplicaCount: $(q.most)
      fallback: {failureThreshold: 10, replicas: $(q.safe)}
      triggers:
      - {type: rabbitmq, metadata: {queueName: $(q.app), mode: QueueLength, value: "10", host: "amqp://guest:guest@rabbitmq:5672/"}}
  fails: fallback
  timing_dependent: true
  misconception: Ten failures always happen within two minutes.
- answer: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata: {name: $(q.app)}
    spec:
      scaleTargetRef: {name: $(q.app)}
      pollingInterval: 10
      minReplicaCount: $(q.safe)
      maxReplicaCount: $(q.most)
      triggers:
      - {type: rabbitmq, metadata: {queueName: $(q.app), mode: QueueLength, value: "10", host: "amqp://guest:guest@rabbitmq:5672/"}}
  fails: normal-scaling
  misconception: A higher minimum is equivalent to a fallback.
- answer: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata: {name: $(q.app)}
    spec:
      scaleTargetRef: {name: $(q.app)}
      pollingInterval: 10
      idleReplicaCount: 0
      minReplicaCount: 1
      maxReplicaCount: $(q.most)
      triggers:
      - {type: rabbitmq, metadata: {queueName: $(q.app), mode: QueueLength, value: "10", host: "amqp://guest:guest@rabbitmq:5672/"}}
  fails: fallback
  misconception: A failing trigger counts as idle.
equivalent_mutants:
- mutation: set spec.fallback.failureThreshold to *
  reason: A slightly different threshold also meets the deadline.
