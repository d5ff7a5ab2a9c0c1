title: Balance cost and waiting time
type: exercise
minutes: 20
objectives:
- Tune a ScaledObject against a budget and a latency goal.
variables:
  q:
  - {app: shop, wait: 12, paid: 36}
  - {app: tickets, wait: 13, paid: 38}
task: |
  Each Pod of the Deployment `$(q.app)` processes one order per second from the queue `$(q.app)`. The current ScaledObject is cheap,
  but customers wait too long. Your version is tested with two load patterns, each with different timings of KEDA and the HPA:

  | Pattern | Orders | Duration of the test |
  |---|---|---|
  | Sale | 1 per second for 2 minutes, 3 per second for 2 minutes, and 1 per second for 2 minutes | 11 minutes |
  | Burst | 2 per second for 3 minutes, after a quiet period | 9 minutes |
starter: |
  apiVersion: keda.sh/v1alpha1
  kind: ScaledObject
  metadata:
    name: $(q.app)
  spec:
    scaleTargetRef:
      name: $(q.app)
    triggers:
      - type: rabbitmq
        metadata:
          queueName: $(q.app)
          mode: QueueLength
          value: "50"
          host: http://guest:guest@rabbitmq/
opening:
- kubectl apply -f answer.yaml
- kubectl get scaledobjects,deployments
cluster: {nodes: 2, start_delays: false}
addons: [keda]
given:
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: $(q.app)}
  spec:
    replicas: 1
    selector:
      matchLabels: {app: $(q.app)}
    template:
      metadata:
        labels: {app: $(q.app)}
      spec:
        containers:
        - name: main
          image: nginx
          readinessProbe:
            exec:
              command: ['true']
            initialDelaySeconds: 5
setup:
- run: 1m
parts:
- type: manifest
  kinds: [ScaledObject]
  subject: objects
rules:
  allow:
  - {kind: Deployment, name: $(q.app), fields: [spec.replicas]}
  - {rule: settings}
wait: 0s
goals:
- id: sale
  points: 8
  goal: In the sale, the mean wait is at most $(q.wait) seconds, and the running times of all Pods add up to at most $(q.paid) minutes.
  field: spec.triggers[0].metadata.value
  do:
  - generate_load:
      target: deployment/$(q.app)
      rate: 00:02 1/s, 00:04 3/s, 00:06 1/s, 00:08 0/s
      queue: {kind: ScaledObject, name: $(q.app)}
  - run: 11m
  explanation: The sale meets both goals.
  feedback: More Pods shorten the wait and raise the cost. The trigger must keep its queue and the mode `QueueLength`.
  expect:
  - load_report: {target: deployment/$(q.app), mean_wait_at_most: $(q.wait), pod_minutes_at_most: $(q.paid)}
  - count:
      kind: ScaledObject
      where: {'spec.triggers[0].metadata.mode': QueueLength, 'spec.triggers[0].metadata.queueName': $(q.app)}
      equals: 1
  hints:
  - The target determines how many orders wait for each Pod.
  - &hint-1 Orders accumulate during a cold start. The HPA then adds many Pods, which stay for five minutes.
  - &hint-2 "Try a `value` between 5 and 12, together with a low `maxReplicaCount` or with `minReplicaCount: 1`."
- id: burst
  points: 6
  goal: The burst stays within the same two limits.
  after: [sale]
  field: spec
  do:
  - generate_load:
      target: deployment/$(q.app)
      rate: 00:03 2/s, 00:06 0/s
      queue: {kind: ScaledObject, name: $(q.app)}
  - run: 9m
  explanation: The burst meets both goals.
  feedback: A burst waits for KEDA's next poll, and idle Pods cost until they are removed.
  expect:
  - load_report: {target: deployment/$(q.app), mean_wait_at_most: $(q.wait), pod_minutes_at_most: $(q.paid)}
  hints:
  - *hint-1
  - *hint-2

solution: |
  apiVersion: keda.sh/v1alpha1
  kind: ScaledObject
  metadata:
    name: $(q.app)
  spec:
    scaleTargetRef:
      name: $(q.app)
    maxReplicaCount: 5
    triggers:
      - type: rabbitmq
        metadata:
          queueName: $(q.app)
          mode: QueueLength
          value: "8"
          host: http://guest:guest@rabbitmq/
walkthrough:
- fix: A lower target shortens the wait. A low maximum keeps a cold start from adding many Pods that then stay for five minutes.
- verify: The HPA has the new target and maximum. Check runs both load patterns.
  run: kubectl get hpa
  shows: keda-hpa
alternatives:
- description: One permanent Pod avoids the backlog of a cold start.
  answer: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata: {name: $(q.app)}
    spec:
      scaleTargetRef: {name: $(q.app)}
      minReplicaCount: 1
      triggers:
      - {type: rabbitmq, metadata: {queueName: $(q.app), mode: QueueLength, value: "8", host: "http://guest:guest@rabbitmq/"}}
- description: With one permanent Pod, the target can be higher.
  answer: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata: {name: $(q.app)}
    spec:
      scaleTargetRef: {name: $(q.app)}
      minReplicaCount: 1
      maxReplicaCount: 20
      triggers:
      - {type: rabbitmq, metadata: {queueName: $(q.app), mode: QueueLength, value: "12", host: "http://guest:guest@rabbitmq/"}}
wrong_answers:
- answer: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata: {name: $(q.app)}
    spec:
      scaleTargetRef: {name: $(q.app)}
      minReplicaCount: 8
      triggers:
      - {type: rabbitmq, metadata: {queueName: $(q.app), mode: QueueLength, value: "5", host: "http://guest:guest@rabbitmq/"}}
  fails: sale
  misconception: A high minimum has no significant cost.
- answer: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata: {name: $(q.app)}
    spec:
      scaleTargetRef: {name: $(q.app)}
      maxReplicaCount: 2
      triggers:
      - {type: rabbitmq, metadata: {queueName: $(q.app), mode: QueueLength, value: "5", host: "http://guest:guest@rabbitmq/"}}
  fails: sale
  misconception: A low maximum saves money without affecting customers.
- answer: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata: {name: $(q.app)}
    spec:
      scaleTargetRef: {name: $(q.app)}
      triggers:
      - {type: rabbitmq, metadata: {queueName: $(q.app), mode: QueueLength, value: "60", host: "http://guest:guest@rabbitmq/"}}
  fails: sale
  misconception: The value of a trigger is the number of orders that a Pod processes per minute.
- answer: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata: {name: $(q.app)}
    spec:
      scaleTargetRef: {name: $(q.app)}
      triggers:
      - {type: rabbitmq, metadata: {queueName: $(q.app), mode: QueueLength, value: "8", host: "http://guest:guest@rabbitmq/"}}
  fails: burst
  timing_dependent: true
  misconception: A configuration that is cheap for one load pattern is cheap for all.
equivalent_mutants:
- mutation: set spec.maxReplicaCount to *
  reason: A slightly different maximum meets both goals.
