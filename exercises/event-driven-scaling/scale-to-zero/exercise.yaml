title: Scale a worker to zero
type: exercise
minutes: 20
objectives:
- Configure a ScaledObject that scales to zero and activates in time.
- Set a target and a maximum.
variables:
  app: [orders, tickets, photos]
  q:
  - {each: 5, burst: 20, pods: 4, most: 6, flood: 40}
  - {each: 20, burst: 60, pods: 3, most: 5, flood: 160}
task: |
  The Deployment `$(app)` processes messages from the RabbitMQ queue `$(app)`. The queue is empty most of the day, but the
  ScaledObject `$(app)` always keeps a Pod running.
starter: |
  apiVersion: keda.sh/v1alpha1
  kind: ScaledObject
  metadata:
    name: $(app)
  spec:
    scaleTargetRef:
      name: $(app)
    minReplicaCount: 1
    triggers:
      - type: rabbitmq
        metadata:
          queueName: $(app)
          mode: QueueLength
          value: "1"
          host: amqp://guest:guest@rabbitmq:5672/
opening:
- kubectl apply -f answer.yaml
- kubectl get scaledobjects,deployments
cluster:
  nodes: 3
  metrics:
  - {kind: ScaledObject, name: $(app), trigger: 0, value: 0}
  start_delays: false
addons: [keda]
given:
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: $(app)}
  spec:
    replicas: 2
    selector:
      matchLabels: {app: $(app)}
    template:
      metadata:
        labels: {app: $(app)}
      spec:
        containers:
        - {name: main, image: nginx}
setup:
- run: 1m
parts:
- type: manifest
  kinds: [ScaledObject]
  subject: objects
rules:
  allow: [{kind: Deployment, name: $(app), fields: [spec.replicas]}]
wait: 6m
goals:
- id: zero
  points: 4
  goal: When the queue is empty, the Deployment has no Pods within six minutes.
  field: spec.minReplicaCount
  explanation: The Deployment has no Pods while the queue is empty.
  feedback: The Deployment must have no Pods while the queue is empty. The trigger must keep its queue and the mode `QueueLength`.
  expect:
  - replicas: {kind: Deployment, name: $(app), equals: 0}
  - count:
      kind: ScaledObject
      where: {'spec.triggers[0].metadata.mode': QueueLength, 'spec.triggers[0].metadata.queueName': $(app)}
      equals: 1
  hints:
  - Compare each requirement with the default values. Some defaults are already suitable.
  - "Use `minReplicaCount: 0`."
- id: activation
  points: 3
  goal: A single message starts a Pod within 45 seconds.
  after: [zero]
  field: spec.pollingInterval
  do:
  - metric: {kind: ScaledObject, name: $(app), trigger: 0, value: 1}
  - run: 45s
  explanation: One message starts a Pod in time.
  feedback: Check the polling interval and the activation threshold.
  expect:
  - replicas: {kind: Deployment, name: $(app), equals: 1}
  hints:
  - "`pollingInterval` and `activationValue` decide when the first Pod starts. Their defaults are suitable."
- id: target
  points: 4
  goal: The trigger's target is $(q.each) messages for each Pod, so $(q.burst) messages lead to $(q.pods) Pods within two minutes.
  after: [activation]
  field: spec.triggers
  do:
  - metric: {kind: ScaledObject, name: $(app), trigger: 0, value: $(q.burst)}
  - run: 2m
  explanation: The replica count follows the target.
  feedback: The trigger's `value` is the number of messages for each Pod.
  expect:
  - replicas: {kind: Deployment, name: $(app), equals: $(q.pods)}
  - field: {kind: ScaledObject, name: $(app), path: 'spec.triggers[0].metadata.value', matches: '$(q.each)(\.0*)?'}
  hints:
  - Look at the metadata of the trigger.
  - 'Use `value: "$(q.each)"`.'
- id: maximum
  points: 3
  goal: A long queue leads to $(q.most) Pods and never to more, and they are gone six minutes after it becomes empty.
  after: [target]
  field: spec.maxReplicaCount
  do:
  - metric: {kind: ScaledObject, name: $(app), trigger: 0, value: $(q.flood)}
  - run: 2m
  - check:
    - replicas: {kind: Deployment, name: $(app), equals: $(q.most)}
  - metric: {kind: ScaledObject, name: $(app), trigger: 0, value: 0}
  - run: 6m
  explanation: The replica count is limited, and it returns to zero.
  feedback: The maximum limits the Pods, and the last ones go after the cooldown period.
  expect:
  - replicas: {kind: Deployment, name: $(app), equals: 0}
  hints:
  - By default, KEDA scales up to 100 Pods.
  - "Use `maxReplicaCount: $(q.most)`."

solution: |
  apiVersion: keda.sh/v1alpha1
  kind: ScaledObject
  metadata:
    name: $(app)
  spec:
    scaleTargetRef:
      name: $(app)
    maxReplicaCount: $(q.most)
    triggers:
      - type: rabbitmq
        metadata:
          queueName: $(app)
          mode: QueueLength
          value: "$(q.each)"
          host: amqp://guest:guest@rabbitmq:5672/
walkthrough:
- fix: The default minimum is zero. `value` is the number of messages for each Pod.
- verify: With an empty queue, no Pod is left.
  minutes: 6
  run: kubectl get deployment $(app)
  shows: 0/0
alternatives:
- description: The defaults can be written out, and the intervals can be shorter.
  answer: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata: {name: $(app)}
    spec:
      scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: $(app)}
      minReplicaCount: 0
      maxReplicaCount: $(q.most)
      pollingInterval: 10
      cooldownPeriod: 120
      triggers:
      - {type: rabbitmq, metadata: {queueName: $(app), mode: QueueLength, value: "$(q.each)", host: "amqp://guest:guest@rabbitmq:5672/"}}
- description: idleReplicaCount also allows zero Pods while no trigger is active.
  answer: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata: {name: $(app)}
    spec:
      scaleTargetRef: {name: $(app)}
      idleReplicaCount: 0
      minReplicaCount: 1
      maxReplicaCount: $(q.most)
      triggers:
      - {type: rabbitmq, metadata: {queueName: $(app), mode: QueueLength, value: "$(q.each)", host: "amqp://guest:guest@rabbitmq:5672/"}}
wrong_answers:
- answer: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata: {name: $(app)}
    spec:
      scaleTargetRef: {name: $(app)}
      minReplicaCount: 1
      maxReplicaCount: $(q.most)
      triggers:
      - {type: rabbitmq, metadata: {queueName: $(app), mode: QueueLength, value: "$(q.each)", host: "amqp://guest:guest@rabbitmq:5672/"}}
  fails: zero
  misconception: A Pod must keep running to notice new messages.
- answer: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata: {name: $(app)}
    spec:
      scaleTargetRef: {name: $(app)}
      pollingInterval: 300
      maxReplicaCount: $(q.most)
      triggers:
      - {type: rabbitmq, metadata: {queueName: $(app), mode: QueueLength, value: "$(q.each)", host: "amqp://guest:guest@rabbitmq:5672/"}}
  fails: activation
  misconception: A long polling interval does not delay activation.
- answer: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata: {name: $(app)}
    spec:
      scaleTargetRef: {name: $(app)}
      pollingInterval: 60
      maxReplicaCount: $(q.most)
      triggers:
      - {type: rabbitmq, metadata: {queueName: $(app), mode: QueueLength, value: "$(q.each)", host: "amqp://guest:guest@rabbitmq:5672/"}}
  fails: activation
  timing_dependent: true
  misconception: A polling interval is short enough if it worked once.
- answer: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata: {name: $(app)}
    spec:
      scaleTargetRef: {name: $(app)}
      maxReplicaCount: $(q.most)
      triggers:
      - {type: rabbitmq, metadata: {queueName: $(app), mode: QueueLength, value: "$(q.pods)", host: "amqp://guest:guest@rabbitmq:5672/"}}
  fails: target
  misconception: The value of a trigger is the number of Pods.
- answer: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata: {name: $(app)}
    spec:
      scaleTargetRef: {name: $(app)}
      triggers:
      - {type: rabbitmq, metadata: {queueName: $(app), mode: QueueLength, value: "$(q.each)", host: "amqp://guest:guest@rabbitmq:5672/"}}
  fails: maximum
  misconception: The default maximum depends on the size of the cluster.
- answer: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata:
      name: $(app)
    spec:
      scaleTargetRef:
        name: $(app)
      maxReplicaCount: $(q.most)
      triggers:
        - type: rabbitmq
          metadata:
            queueName: $(app)
            mode: MessageRate
            value: "$(q.each)"
            host: amqp://guest:guest@rabbitmq:5672/
  fails: zero
  misconception: The mode of a trigger does not matter.
