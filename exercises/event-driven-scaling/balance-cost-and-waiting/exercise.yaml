title: Balance cost and waiting time
type: exercise
minutes: 20
objectives:
- Find out which settings of an autoscaler cost money, and which cost time.
variables:
  plan: [{orders: 60, seconds: 100, minutes: 10}, {orders: 80, seconds: 110, minutes: 12}]
task: |
  School photographers send their orders in one go, a class at a time, and wait at the counter. Theo's ScaledObject in the editor would get
  them printed, but for most of the time that you pay for, the workers would have nothing to do. A print takes three seconds.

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
    maxReplicaCount: 20
    triggers:
      - type: redis
        metadata:
          address: redis.default:6379
          passwordFromEnv: REDIS_PASSWORD
          listName: orders
          listLength: "2"
opening: [kubectl get deployments]
parts:
- type: manifest
  kinds: [ScaledObject]
  subject: objects
rules:
  allow:
  - {kind: Deployment, name: worker, fields: [spec.replicas]}
  - {rule: settings}
  limits:
  - {says: "Change only the ScaledObject", rule: scope}
  - {says: "keep its target and its queue", kind: ScaledObject}
wait: 1m
goals:
- id: cheaper
  points: 2
  goal: In an hour with one class of $(plan.orders) orders, all workers together run for at most 30 minutes.
  feedback: You pay for every worker until KEDA scales it away, whether it has work or not.
  causes:
  - when: [{field: {kind: ScaledObject, name: worker, path: spec.minReplicaCount, greater_than: 0}}]
    text: "`minReplicaCount` keeps a worker running for the whole hour, even without orders."
  do: [{order_prints: $(plan.orders)}]
  expect:
  - count: {kind: HorizontalPodAutoscaler, where: {spec.scaleTargetRef.name: worker}, equals: 1}
  - worker_minutes: 30
  hints: ["Watch the chart after an order. How many workers start, and when do they stop?"]
- id: cost
  points: 3
  goal: In that hour, they even run for at most $(plan.minutes) minutes.
  feedback: Every worker costs until it is removed. The cooldown period delays the step to zero, and the stabilization window all others.
  causes:
  - when: [{field: {kind: ScaledObject, name: worker, path: spec.minReplicaCount, greater_than: 0}}]
    text: "`minReplicaCount` keeps a worker running for the whole hour, even without orders."
  - when: [{field: {kind: ScaledObject, name: worker, path: spec.cooldownPeriod, absent: true}}]
    text: After the last order, the workers stay for KEDA's cooldown period, which is five minutes by default.
  do: [{order_prints: $(plan.orders)}]
  expect:
  - count: {kind: HorizontalPodAutoscaler, where: {spec.scaleTargetRef.name: worker}, equals: 1}
  - worker_minutes: $(plan.minutes)
  hints:
  - One permanent worker alone would cost 60 minutes. By default, workers stay for five minutes after the last order.
  - Lower the maximum, and shorten `cooldownPeriod`.
- id: latency
  points: 5
  goal: Those orders are printed within $(plan.seconds) seconds.
  after: [cheaper]
  feedback: From zero, the orders wait for KEDA's next poll, then for the first worker, and then for the HPA to add more.
  test: Send a class
  do:
  - order_prints: $(plan.orders)
  - show: "**$(plan.orders) orders** arrive at once."
  - run: $(plan.seconds)s
  expect: [{printed: $(plan.orders)}]
  hints: ["About four workers are enough, if they start early. Shorten `pollingInterval`."]
takeaway: >-
  The prints are on time for a fraction of the cost. Most of the money went into waiting after the work was done. A short cooldown has a price
  too: a customer who comes just afterward waits for a cold start.
solution: |
  apiVersion: keda.sh/v1alpha1
  kind: ScaledObject
  metadata:
    name: worker
  spec:
    scaleTargetRef:
      name: worker
    pollingInterval: 10
    cooldownPeriod: 30
    maxReplicaCount: 4
    triggers:
      - type: redis
        metadata:
          address: redis.default:6379
          passwordFromEnv: REDIS_PASSWORD
          listName: orders
          listLength: "2"
alternatives:
- description: Five workers that stop at once are within the budget too.
  replace: ["cooldownPeriod: 30\n  maxReplicaCount: 4", "cooldownPeriod: 10\n  maxReplicaCount: 5"]
- description: A higher target still reaches the maximum.
  replace: ['"2"', '"10"']
wrong_answers:
- replace: ["  cooldownPeriod: 30\n", ""]
  fails: cost
  misconception: Workers stop as soon as the queue is empty.
- replace: ["maxReplicaCount: 4", "maxReplicaCount: 1"]
  fails: latency
  misconception: A low maximum saves money without affecting customers.
- replace: ["maxReplicaCount: 4", "maxReplicaCount: 4\n  minReplicaCount: 1"]
  fails: [cheaper, cost]
  misconception: One idle worker costs next to nothing.
- replace: ["pollingInterval: 10", "pollingInterval: 60"]
  timing_dependent: true
  misconception: A configuration that is fast enough once is always fast enough.
equivalent_mutants:
- {mutation: "* spec.pollingInterval*", reason: &design It is another design that meets both limits.}
- {mutation: set spec.cooldownPeriod to *, reason: *design}
- {mutation: set spec.maxReplicaCount to 5, reason: *design}
- {mutation: "drop spec.triggers[0].metadata.listLength", reason: *design}
