title: Start the printers one after another
type: exercise
minutes: 20
objectives:
- Limit the rate at which an HPA scales, through a ScaledObject.
variables:
  rate: [{up: 2, steps: [1, 3, 5, 7], most: 7, down: [7, 6, 5]}, {up: 3, steps: [1, 4, 7, 10], most: 10, down: [10, 9, 8]}]
task: |
  Each worker switches on a printer of its own, and a printer draws a lot of power while it warms up. In the last sale, the HPA doubled the
  workers every 15 seconds, and the fuse blew. Printers that cool down together have set off the fire alarm, too.

  Change how quickly `worker` scales. A ScaledObject passes `spec.advanced.horizontalPodAutoscalerConfig.behavior` on to its HPA.

  Change only the ScaledObject, and keep its target and its queue.
stage: prints
addons: [keda]
cluster: {nodes: 1}
panels: [Scaling, Chart, Shop]
starter: |
  apiVersion: keda.sh/v1alpha1
  kind: ScaledObject
  metadata:
    name: worker
  spec:
    scaleTargetRef:
      name: worker
    minReplicaCount: 1
    maxReplicaCount: $(rate.most)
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
wait: 30s
goals:
- id: scale-up
  points: 5
  goal: While the queue is long, $(rate.up) workers are added at once every minute, from one up to $(rate.most).
  field: spec.advanced
  feedback: A policy limits the change within its `periodSeconds`. With several policies, the HPA follows the one that allows the most.
  causes:
  - when: [{field: {kind: ScaledObject, name: worker, path: "spec.advanced.horizontalPodAutoscalerConfig.behavior.scaleUp.policies[1].type", one_of: [Pods, Percent]}}, {field: {kind: HorizontalPodAutoscaler, name: keda-hpa-worker, path: spec.behavior.scaleUp.selectPolicy, equals: Max}}]
    text: You have several policies for scaling up, and the HPA follows the one that allows the largest change.
  test: Fill the queue
  do:
  # The test sets the queue's length itself, so it would not notice that KEDA cannot read it.
  - check: [{condition: {kind: ScaledObject, name: worker, type: Ready}}]
  - &long {metric: {kind: ScaledObject, name: worker, trigger: 0, value: 500}}
  - run: 4m
  - show: The queue has been long for **four minutes**.
  expect: [{replicas: {kind: Deployment, name: worker, steps: $(rate.steps), gap: {at_least: 59s, at_most: 76s}}}]
  hints: ["Under `scaleUp`, use one policy with `type: Pods`, `value: $(rate.up)` and `periodSeconds: 60`."]
- id: scale-down
  points: 5
  goal: When the queue is empty, the first worker stops within half a minute, and then one more every two minutes, until one is left.
  field: spec.advanced
  feedback: Scaling down has its own policies, and by default waits for a stabilization window of five minutes.
  test: Empty the queue
  do: [*long, {run: 6m}]
  check: the_workers_stop_one_by_one
  hints: ["Under `scaleDown`, set `stabilizationWindowSeconds: 0`, and allow one Pod in 120 seconds."]
takeaway: >-
  The fuse holds, and the price is a longer queue at the start of a rush. Limit the rate whenever a new Pod burdens something that cannot
  scale, such as a database that accepts connections slowly.
solution: |
  apiVersion: keda.sh/v1alpha1
  kind: ScaledObject
  metadata:
    name: worker
  spec:
    scaleTargetRef:
      name: worker
    minReplicaCount: 1
    maxReplicaCount: $(rate.most)
    advanced:
      horizontalPodAutoscalerConfig:
        behavior:
          scaleUp:
            policies:
              - {type: Pods, value: $(rate.up), periodSeconds: 60}
          scaleDown:
            stabilizationWindowSeconds: 0
            policies:
              - {type: Pods, value: 1, periodSeconds: 120}
    triggers:
      - type: redis
        metadata:
          address: redis.default:6379
          passwordFromEnv: REDIS_PASSWORD
          listName: orders
          listLength: "10"
alternatives:
- description: With selectPolicy Min, the stricter of two policies applies.
  replace: ["scaleUp:\n          policies:\n", "scaleUp:\n          selectPolicy: Min\n          policies:\n            - {type: Percent, value: 900, periodSeconds: 60}\n"]
- description: The default window for scaling up can be stated.
  replace: ["scaleUp:\n", "scaleUp:\n          stabilizationWindowSeconds: 0\n"]
wrong_answers:
- replace: ["scaleUp:\n          policies:\n", "scaleUp:\n          policies:\n            - {type: Percent, value: 900, periodSeconds: 60}\n"]
  fails: scale-up
  misconception: The strictest of several policies applies by default.
- replace: ["          stabilizationWindowSeconds: 0\n", ""]
  fails: scale-down
  misconception: A policy for scaling down replaces the stabilization window.
- replace: ["periodSeconds: 60", "periodSeconds: 15"]
  fails: scale-up
  misconception: A policy's value counts per minute.
equivalent_mutants:
- {mutation: "set spec.advanced.*.periodSeconds to *1", reason: One more second is within the tolerance.}
- {mutation: "set spec.advanced.*.stabilizationWindowSeconds to 1", reason: One more second is within the tolerance.}
- {mutation: "drop spec.triggers[0].metadata.listLength", reason: "With the default of 5, a long queue also asks for all workers."}
