title: Keep printing when KEDA is blind
type: exercise
minutes: 15
objectives:
- Choose a fallback from a deadline and a budget.
variables:
  plan: [{seconds: 150, each: 50, safe: 2}, {seconds: 105, each: 35, safe: 3}, {seconds: 75, each: 25, safe: 4}]
task: |
  In another cluster, somebody once took the permission to read the queue from KEDA's Redis user. For a whole morning, KEDA could log in, but every
  read failed. The shop itself was fine and took orders, but `worker` happened to be at zero, and stayed there. Prepare for the next time.
  A worker needs three seconds for a print, and every worker costs money.

  The `spec` of a ScaledObject can have a `fallback` for this case, with two fields:

  | Field | Meaning |
  |---|---|
  | `failureThreshold` | How many attempts to read the queue may fail in a row before the fallback begins |
  | `replicas` | How many Pods run from then on, until KEDA can read the queue again |

  Change only the ScaledObject, and keep its target and its queue. Do not weaken the connection to Redis.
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
    pollingInterval: 10
    maxReplicaCount: 6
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
  - {says: "Do not weaken the connection to Redis", rule: security}
wait: 45s
goals:
- id: fallback
  points: 4
  goal: Five minutes into such an outage, 80 orders arrive at once. They are printed within $(plan.seconds) seconds.
  field: spec.fallback
  feedback: While a scaler fails, KEDA keeps the current number of replicas, unless the ScaledObject has a fallback.
  causes:
  - when: [{field: {kind: ScaledObject, name: worker, path: spec.fallback.failureThreshold, greater_than: 40}}]
    text: "`failureThreshold` counts failed polls, and not seconds, so the fallback has not begun yet."
  test: Order during an outage
  do:
  - &outage {metric: {kind: ScaledObject, name: worker, trigger: 0, fails: true}}
  - run: 5m
  - order_prints: 80
  - show: KEDA cannot read the queue, and **80 orders** arrive.
  - run: $(plan.seconds)s
  expect: [{printed: 80}]
  hints: ["`spec.fallback` has a `failureThreshold` and a number of `replicas`. One worker prints $(plan.each) orders in $(plan.seconds) seconds."]
- id: budget
  points: 3
  goal: During the outage, no more workers run than that deadline needs.
  field: spec.fallback
  after: [fallback]
  feedback: The fallback's replicas run for the whole outage, whether or not there are orders.
  causes:
  - when: [{field: {kind: ScaledObject, name: worker, path: spec.fallback.replicas, greater_than: $(plan.safe)}}]
    text: The fallback starts more workers than the deadline needs.
  do: [*outage, {run: 5m}]
  expect: [{replicas: {kind: Deployment, name: worker, equals: $(plan.safe)}}]
  hints: ["Divide the orders by $(plan.each), and round up."]
- id: normal-scaling
  points: 3
  goal: While KEDA can read the queue, nothing changes. No worker runs without orders, and 100 orders get six.
  field: spec
  after: [fallback]
  feedback: A minimum applies at all times, and a fallback only while the scaler fails.
  causes:
  - when: [{field: {kind: ScaledObject, name: worker, path: spec.minReplicaCount, greater_than: 0}}]
    text: "`minReplicaCount` applies all the time, so workers run even while KEDA can read the queue and finds it empty."
  do:
  - check: [{replicas: {kind: Deployment, name: worker, equals: 0}}]
  - order_prints: 100
  - run: 60s
  expect: [{replicas: {kind: Deployment, name: worker, equals: 6}}]
  hints: ["Add only `fallback`, and keep the minimum, the maximum and the trigger."]
takeaway: >-
  The shop now keeps printing when KEDA's reads fail. A fallback does not begin if KEDA cannot even log in to Redis, and when it does begin,
  it hides the failure from your customers. Set up an alert for both cases.
solution: |
  apiVersion: keda.sh/v1alpha1
  kind: ScaledObject
  metadata:
    name: worker
  spec:
    scaleTargetRef:
      name: worker
    pollingInterval: 10
    maxReplicaCount: 6
    fallback:
      failureThreshold: 3
      replicas: $(plan.safe)
    triggers:
      - type: redis
        metadata:
          address: redis.default:6379
          passwordFromEnv: REDIS_PASSWORD
          listName: orders
          listLength: "10"
alternatives:
- description: A lower threshold meets the deadline too.
  replace: ["failureThreshold: 3", "failureThreshold: 1"]
- description: The fallback can be a lower limit.
  replace: ["failureThreshold: 3", "failureThreshold: 3\n    behavior: currentReplicasIfHigher"]
wrong_answers:
- replace: ["failureThreshold: 3", "failureThreshold: 120"]
  fails: fallback
  misconception: failureThreshold is a time in seconds.
- replace: ["replicas: $(plan.safe)", "replicas: 6"]
  fails: budget
  misconception: The maximum is the right fallback.
- replace: ["fallback:\n    failureThreshold: 3\n    replicas:", "minReplicaCount:"]
  fails: normal-scaling
  misconception: A higher minimum is equivalent to a fallback.
equivalent_mutants:
- {mutation: "* spec.pollingInterval*", reason: The deadlines leave time for a slower poll.}
- {mutation: set spec.fallback.failureThreshold to *, reason: The fallback still begins in time.}
