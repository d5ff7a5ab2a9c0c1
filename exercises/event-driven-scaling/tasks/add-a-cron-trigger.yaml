title: Prepare for the lunchtime sale
type: practice
variables:
  name: [thumbs, resizer, scaler]
task: Every day at 12:00 UTC, a sale begins, and the first customers wait for Pods to start. It is now 11:00, and the queue is empty.
cluster:
  nodes: 2
  clock: "2026-01-01T11:00:00Z"
  metrics: [{kind: ScaledObject, name: $(name), trigger: 0, value: 0}]
addons: [keda]
clock: paused
setup:
- kubectl: create deployment $(name) --image=nginx:1.27
files:
  $(name).yaml: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata:
      name: $(name)
    spec:
      scaleTargetRef:
        name: $(name)
      maxReplicaCount: 30
      triggers:
        - type: rabbitmq
          metadata:
            host: http://guest:guest@rabbitmq.default:15672/
            queueName: uploads
            mode: QueueLength
            value: "10"
opening: [kubectl apply -f $(name).yaml]
goals:
- goal: From 11:45, and not earlier, six Pods run, even with an empty queue.
  feedback: >-
    A cron expression begins with the minute, followed by the hour, in the trigger's `timezone`. Between `start` and `end`, the trigger asks for
    `desiredReplicas`.
  do:
  - shell: "sleep $(( (1767267840 - $(date +%s) + 86400) % 86400 ))"  # until 11:44
  - check: [{replicas: {kind: Deployment, name: $(name), equals: 0}}]
  - run: 4m
  expect: [{replicas: {kind: Deployment, name: $(name), equals: 6}}]
  hints:
  - Add a second item to `triggers`, with the type `cron`, as in the lesson.
  - 11:45 is `45 11 * * *`. The trigger also needs `timezone`, `end` and `desiredReplicas`.
- goal: The schedule ends at 12:30, so that the Pods are gone ten minutes later.
  after: [1]
  feedback: The Pods stay until the trigger's `end` and the cooldown after it, and never go below the minimum.
  do:
  - shell: "sleep $(( (1767270540 - $(date +%s) + 86400) % 86400 ))"
  - check: [{replicas: {kind: Deployment, name: $(name), equals: 6}}]
  - run: 11m
  expect: [{replicas: {kind: Deployment, name: $(name), equals: 0}}]
  hints:
  - A cron expression begins with the minute, followed by the hour.
  - Set `end` to `30 12 * * *`.
- goal: The queue is still a trigger.
  after: [1]
  feedback: A ScaledObject can have several triggers, and follows the one that asks for the most Pods.
  expect:
  - field: {kind: ScaledObject, name: $(name), path: spec.triggers, includes: {type: rabbitmq}}
  hints:
  - "`triggers` is a list. Keep the item for the queue beside the new one."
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
        maxReplicaCount: 30
        triggers:
          - type: rabbitmq
            metadata:
              host: http://guest:guest@rabbitmq.default:15672/
              queueName: uploads
              mode: QueueLength
              value: "10"
          - type: cron
            metadata:
              timezone: Etc/UTC
              start: 45 11 * * *
              end: 30 12 * * *
              desiredReplicas: "6"
  run: kubectl apply -f $(name).yaml
walkthrough:
- fix: >-
    With several triggers, the highest result counts. So the cron trigger is a minimum for its period, and the queue can still ask for
    more.
- verify: Six Pods are ready before the sale.
  minutes: 48
  run: kubectl get deployment $(name)
  shows: 6/6
wrong_answers:
- replace: ["start: 45 11", "start: 0 0"]
  fails: [1]
  misconception: Pods that wait for the sale cost nothing.
