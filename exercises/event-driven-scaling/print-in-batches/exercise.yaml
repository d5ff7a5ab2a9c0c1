title: Print in batches
type: exercise
minutes: 20
objectives:
- Separate activation from scaling.
- Combine a queue with a schedule, so that no order waits forever.
variables:
  batch: [{size: 5, below: 4}, {size: 8, below: 7}, {size: 10, below: 9}]
  round: [{before: 7, minute: 10, end: 15}, {before: 2, minute: 5, end: 10}, {before: 12, minute: 15, end: 20}]
task: |
  The printer wastes a meter of paper whenever it warms up, so `worker` should no longer start for every single order. It should wait until
  $(batch.size) orders have come together. So that nobody waits all day, it should also print whatever is there at minute $(round.minute) of every hour.

  There is one printer. The tests begin shortly after a full hour, with the ScaledObject in the editor.

  Change only the ScaledObject, and keep its target and its queue.
stage: prints
addons: [keda]
cluster: {nodes: 1}
panels: [Scaling, Chart, Shop]
changes:
  worker.yaml: {"replicas: 1": "replicas: 0"}
starter: |
  apiVersion: keda.sh/v1alpha1
  kind: ScaledObject
  metadata:
    name: worker
  spec:
    scaleTargetRef:
      name: worker
    maxReplicaCount: 1
    triggers:
      - type: redis
        metadata:
          address: redis.default:6379
          passwordFromEnv: REDIS_PASSWORD
          listName: orders
          listLength: "10"
opening: [kubectl get deployments]
parts:
- type: manifest
  kinds: [ScaledObject]
  subject: objects
rules:
  allow: [{kind: Deployment, name: worker, fields: [spec.replicas]}]
  limits:
  - {says: "Change only the ScaledObject", rule: scope}
  - {says: "keep its target and its queue", kind: ScaledObject}
wait: 0s
goals:
- id: waits
  points: 3
  goal: With $(batch.below) orders in the queue, no worker starts before minute $(round.minute).
  field: spec.triggers[0].metadata
  feedback: "`listLength` decides how many workers run, and another setting whether any does. A trigger is active when the queue is longer than that threshold."
  causes:
  - when: [{field: {kind: ScaledObject, name: worker, path: "spec.triggers[0].type", equals: redis}}, {field: {kind: ScaledObject, name: worker, path: "spec.triggers[0].metadata.activationListLength", absent: true}}]
    text: A single order already activates the Redis trigger. `listLength` decides only how many workers run.
  do:
  - order_prints: $(batch.below)
  - run: $(round.before)m
  expect:
  - count: {kind: HorizontalPodAutoscaler, where: {spec.scaleTargetRef.name: worker}, equals: 1}
  - replicas: {kind: Deployment, name: worker, steps: [0]}
  hints: ['Add `activationListLength: "$(batch.below)"` to the trigger.']
- id: batch
  points: 3
  goal: $(batch.size) orders are printed within two minutes, by one worker.
  after: [waits]
  feedback: The queue must be longer than the activation threshold, and not only as long.
  test: Order a batch
  do:
  - order_prints: $(batch.size)
  - run: 2m
  - show: "**$(batch.size) orders** arrived two minutes ago."
  expect:
  - printed: $(batch.size)
  - count: {kind: HorizontalPodAutoscaler, where: {spec.maxReplicas: 1}, equals: 1}
  hints: ["Keep `maxReplicaCount: 1`, and a threshold of one less than the batch."]
- id: rounds
  points: 4
  goal: In every hour, a single order is printed by minute $(round.end). Ten minutes after that, no worker runs.
  field: spec.triggers
  feedback: A workload is active while any of its triggers is, and stays for the cooldown period afterward.
  test: Order a single print
  do:
  - order_prints: 1
  - run: $(round.end)m
  - show: It is **minute $(round.end)**.
  - shell: kubectl exec deployment/redis -- redis-cli --no-auth-warning -a not-for-git llen printed
  - check: [{output: {contains: "1"}}]
  - run: 10m
  - kubectl: get scaledobject worker -o jsonpath='{.spec.triggers[*].metadata.start}'
  expect:
  - replicas: {kind: Deployment, name: worker, equals: 0}
  - output: {matches: '\S+ (\*|\*/1|0-23) \* \* \*'}
  hints: ["Add a trigger of the type `cron`, with `timezone`, `start`, `end` and `desiredReplicas`. `$(round.minute) * * * *` means that minute of every hour."]
takeaway: >-
  The printer warms up for a batch, or once an hour. An activation threshold by itself would have left the last few orders in the queue for
  as long as nobody else orders.
solution: |
  apiVersion: keda.sh/v1alpha1
  kind: ScaledObject
  metadata:
    name: worker
  spec:
    scaleTargetRef:
      name: worker
    maxReplicaCount: 1
    triggers:
      - type: redis
        metadata:
          address: redis.default:6379
          passwordFromEnv: REDIS_PASSWORD
          listName: orders
          listLength: "10"
          activationListLength: "$(batch.below)"
      - type: cron
        metadata:
          timezone: Etc/UTC
          start: $(round.minute) * * * *
          end: $(round.end) * * * *
          desiredReplicas: "1"
alternatives:
- description: The worker can stop sooner.
  replace: ["maxReplicaCount: 1", "maxReplicaCount: 1\n  cooldownPeriod: 60"]
- description: Any time zone with whole hours has the same minutes.
  replace: [Etc/UTC, Europe/Berlin]
wrong_answers:
- replace: ['activationListLength: "$(batch.below)"', 'activationListLength: "$(batch.size)"']
  fails: batch
  misconception: A trigger is active when the queue reaches the activation threshold.
- replace: ["        activationListLength: \"$(batch.below)\"\n", ""]
  fails: waits
  misconception: No worker starts until the queue has `listLength` orders.
- replace: [" * * * *", " 0 * * *"]
  fails: rounds
  misconception: A schedule with the hour 0 runs every hour.
equivalent_mutants:
- {mutation: "drop spec.triggers[0].metadata.listLength", reason: "With one worker at most, the target does not matter."}
