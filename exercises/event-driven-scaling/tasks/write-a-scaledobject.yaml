title: Scale a worker on its queue
variables:
  name: [mailer, notifier, postman]
  queue: [mails, receipts, notices]
  maximum: [{number: 5, word: five}, {number: 4, word: four}, {number: 7, word: seven}]
task: The Deployment `$(name)` sends the order confirmations that wait in the queue `$(queue)`. The broker is at `http://guest:guest@rabbitmq.default:15672/`. Complete the ScaledObject.
cluster:
  nodes: 2
  metrics: [{kind: ScaledObject, name: $(name), trigger: 0, value: 0}]
addons: [keda]
setup:
- kubectl: create deployment $(name) --image=nginx:1.27
- run: 1m
files:
  $(name).yaml: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata:
      name: $(name)
    spec:
      scaleTargetRef:
        name: $(name)
goals:
- goal: A trigger reads the queue `$(queue)`, and `$(name)` has no Pods while it is empty.
  feedback: "`kubectl get scaledobject` must show `READY True`. If not, read `kubectl events --for scaledobject/$(name)`."
  do: [{run: 6m}]
  expect:
  - field: {kind: ScaledObject, name: $(name), path: "spec.triggers[0].metadata.queueName", equals: $(queue)}
  - field: {kind: ScaledObject, name: $(name), path: "spec.triggers[0].metadata.host", contains: rabbitmq.default}
  - replicas: {kind: Deployment, name: $(name), equals: 0}
  hints:
  - Add `maxReplicaCount` and `triggers` to `spec`, as in the lesson's `thumbs-scaler.yaml`.
  - The trigger needs `host`, `queueName`, `mode` and `value`. Put the number in quotes.
- goal: There is one Pod for every 25 messages.
  after: [1]
  feedback: Consider a queue with 75 messages. Look at the trigger's target.
  do:
  - metric: {kind: ScaledObject, name: $(name), trigger: 0, value: 75}
  - run: 3m
  - check: [{replicas: {kind: Deployment, name: $(name), equals: 3}}]
  - metric: {kind: ScaledObject, name: $(name), trigger: 0, value: 85}
  - run: 1m
  expect:
  - replicas: {kind: Deployment, name: $(name), equals: 4}
  - count: {kind: ScaledObject, where: {"spec.triggers[0].metadata.mode": MessageRate}, equals: 0}
  hints:
  - "With `mode: QueueLength`, `value` is the number of messages for each Pod."
- goal: A very long queue gets $(maximum.word) Pods, and no more.
  after: [1]
  do: [{metric: {kind: ScaledObject, name: $(name), trigger: 0, value: 300}}, {run: 3m}]
  expect: [{replicas: {kind: Deployment, name: $(name), equals: $(maximum.number)}}]
  hints:
  - "`maxReplicaCount` in `spec` limits the number of Pods."
solution:
  files:
    $(name).yaml: |
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata:
        name: $(name)
      spec:
        scaleTargetRef:
          name: $(name)
        maxReplicaCount: $(maximum.number)
        triggers:
          - type: rabbitmq
            metadata:
              host: http://guest:guest@rabbitmq.default:15672/
              queueName: $(queue)
              mode: QueueLength
              value: "25"
  run: kubectl apply -f $(name).yaml
walkthrough:
- fix: "`value` is the number of messages for each Pod. The minimum is zero by default."
- verify: The ScaledObject is ready.
  run: kubectl get scaledobject
  shows: "True"
wrong_answers:
- replace: ["\"25\"", "\"30\""]
  fails: [2]
  misconception: The target value is only a rough guide.
- replace: [rabbitmq.default, localhost]
  fails: [1]
  misconception: The broker runs beside KEDA.
- replace: [QueueLength, MessageRate]
  fails: [2]
  misconception: The rate of new messages is the length of the queue.
