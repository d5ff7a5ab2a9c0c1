title: Process long tasks with a ScaledJob
type: exercise
minutes: 20
objectives:
- Configure a ScaledJob.
- Choose a scaling strategy for a queue that does not count messages in progress.
variables:
  q:
  - {app: invoices, most: 6}
  - {app: reports, most: 7}
  - {app: films, most: 8}
task: |
  Each message in the queue `$(q.app)` takes an hour to process, so a ScaledJob handles them. However, messages wait although the
  cluster has room. The queue length includes **only the messages that no Job has taken yet**.
starter: |
  apiVersion: keda.sh/v1alpha1
  kind: ScaledJob
  metadata:
    name: $(q.app)
  spec:
    jobTargetRef:
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: main
              image: registry.example/$(q.app):1.0
    maxReplicaCount: 2
    triggers:
      - type: rabbitmq
        metadata:
          queueName: $(q.app)
          mode: QueueLength
          value: "1"
          host: amqp://guest:guest@rabbitmq:5672/
opening:
- kubectl apply -f answer.yaml
- kubectl get scaledjobs
cluster:
  nodes: 2
  images:
    registry.example/$(q.app):1.0:
      exits: {code: 0, after: 1h}
  metrics:
  - {kind: ScaledJob, name: $(q.app), trigger: 0, value: 0}
  start_delays: false
addons: [keda]
parts:
- type: manifest
  kinds: [ScaledJob]
  subject: objects
  then:
  - run: 1m
  - enqueue: {scaled_job: $(q.app), messages: 3}
goals:
- id: one-job-each
  points: 4
  goal: Three messages get one Job each within a minute. Each Job has one Pod, which may run for the whole hour.
  field: spec.maxReplicaCount
  do:
  - check:
    - count: {kind: Job, equals: 3}
    - count: {kind: Pod, equals: 3}
  - run: 58m
  explanation: Three messages lead to three Jobs.
  feedback: Three messages must lead to three Jobs with one Pod each, which runs the image's own command for an hour.
  expect:
  - count: {kind: Pod, where: {status.phase: Running, 'spec.containers[0].command': null, 'spec.containers[0].args': null}, equals: 3}
  hints:
  - Compare the number of messages with `maxReplicaCount`, and keep the Job template as it is.
  - &hint-1 "Use `maxReplicaCount: $(q.most)`."
- id: later-messages
  points: 5
  goal: Messages that arrive while Jobs are running also get one Job each within a minute.
  after: [one-job-each]
  field: spec.scalingStrategy
  do:
  - enqueue: {scaled_job: $(q.app), messages: 2}
  - run: 1m
  explanation: Messages that arrive later also get Jobs.
  feedback: The default strategy subtracts the running Jobs from the queue's length, even if their messages have left the queue.
  expect:
  - count: {kind: Job, equals: 5}
  hints:
  - The default strategy subtracts the running Jobs from the queue length.
  - "`spec.scalingStrategy.strategy` selects another calculation."
  - "Use `strategy: accurate`."
- id: maximum
  points: 3
  goal: Up to $(q.most) Jobs run at the same time, and never more.
  after: [later-messages]
  field: spec.maxReplicaCount
  do:
  - enqueue: {scaled_job: $(q.app), messages: 15}
  - run: 2m
  explanation: The number of Jobs is limited to $(q.most).
  feedback: "`maxReplicaCount` limits the Jobs that run at the same time."
  expect:
  - count: {kind: Job, equals: $(q.most)}
  hints:
  - *hint-1

solution: |
  apiVersion: keda.sh/v1alpha1
  kind: ScaledJob
  metadata:
    name: $(q.app)
  spec:
    jobTargetRef:
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: main
              image: registry.example/$(q.app):1.0
    maxReplicaCount: $(q.most)
    scalingStrategy:
      strategy: accurate
    triggers:
      - type: rabbitmq
        metadata:
          queueName: $(q.app)
          mode: QueueLength
          value: "1"
          host: amqp://guest:guest@rabbitmq:5672/
walkthrough:
- fix: The default strategy subtracts the running Jobs, although their messages have already left this queue. `accurate` does not.
- verify: The ScaledJob is ready, with the new maximum.
  run: kubectl get scaledjobs
  shows: $(q.most)*True
alternatives:
- description: The eager strategy also starts a Job for each waiting message.
  answer: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledJob
    metadata: {name: $(q.app)}
    spec:
      jobTargetRef: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: "registry.example/$(q.app):1.0"}]}}}
      maxReplicaCount: $(q.most)
      scalingStrategy: {strategy: eager}
      triggers:
      - {type: rabbitmq, metadata: {queueName: $(q.app), mode: QueueLength, value: "1", host: "amqp://guest:guest@rabbitmq:5672/"}}
- description: The history limit, the restart policy and a shorter polling interval do not affect the result.
  answer: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledJob
    metadata: {name: $(q.app)}
    spec:
      jobTargetRef: {template: {spec: {restartPolicy: OnFailure, containers: [{name: main, image: "registry.example/$(q.app):1.0"}]}}}
      maxReplicaCount: $(q.most)
      successfulJobsHistoryLimit: 5
      pollingInterval: 10
      scalingStrategy: {strategy: accurate}
      triggers:
      - {type: rabbitmq, metadata: {queueName: $(q.app), mode: QueueLength, value: "1", host: "amqp://guest:guest@rabbitmq:5672/"}}
wrong_answers:
- answer: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledJob
    metadata: {name: $(q.app)}
    spec:
      jobTargetRef: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: "registry.example/$(q.app):1.0"}]}}}
      maxReplicaCount: $(q.most)
      triggers:
      - {type: rabbitmq, metadata: {queueName: $(q.app), mode: QueueLength, value: "1", host: "amqp://guest:guest@rabbitmq:5672/"}}
  fails: later-messages
  misconception: Every queue length includes the messages in progress.
- answer: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledJob
    metadata: {name: $(q.app)}
    spec:
      jobTargetRef: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: "registry.example/$(q.app):1.0"}]}}}
      pollingInterval: 90
      maxReplicaCount: $(q.most)
      scalingStrategy: {strategy: accurate}
      triggers:
      - {type: rabbitmq, metadata: {queueName: $(q.app), mode: QueueLength, value: "1", host: "amqp://guest:guest@rabbitmq:5672/"}}
  fails: one-job-each
  timing_dependent: true
  misconception: Long tasks allow a long polling interval.
- answer: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledJob
    metadata: {name: $(q.app)}
    spec:
      jobTargetRef: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: "registry.example/$(q.app):1.0"}]}}}
      scalingStrategy: {strategy: accurate}
      triggers:
      - {type: rabbitmq, metadata: {queueName: $(q.app), mode: QueueLength, value: "1", host: "amqp://guest:guest@rabbitmq:5672/"}}
  fails: maximum
  misconception: The default maximum depends on the size of the cluster.
- answer: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledJob
    metadata: {name: $(q.app)}
    spec:
      jobTargetRef: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: "registry.example/$(q.app):1.0"}]}}}
      maxReplicaCount: $(q.most)
      scalingStrategy: {strategy: accurate}
      triggers:
      - {type: rabbitmq, metadata: {queueName: $(q.app), mode: QueueLength, value: "3", host: "amqp://guest:guest@rabbitmq:5672/"}}
  fails: one-job-each
  misconception: The value of a trigger is the number of Jobs.
- answer: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledJob
    metadata:
      name: $(q.app)
    spec:
      jobTargetRef:
        template:
          spec:
            restartPolicy: Never
            containers:
              - name: main
                image: registry.example/$(q.app):1.0
                command: [sleep, "3600"]
      maxReplicaCount: $(q.most)
      scalingStrategy:
        strategy: accurate
      triggers:
        - type: rabbitmq
          metadata:
            queueName: $(q.app)
            mode: QueueLength
            value: "1"
            host: amqp://guest:guest@rabbitmq:5672/
  fails: one-job-each
  misconception: A Job does the work whatever its command is.
equivalent_mutants:
- mutation: drop spec.jobTargetRef.template.spec.restartPolicy
  reason: KEDA sets OnFailure by default.
- mutation: set spec.jobTargetRef.template.spec.containers[0].name to *
  reason: The container can have any name.
