title: Can you empty the queue in a minute, with no idle worker at night?
type: experiment
task: >-
  At night, nobody orders prints, and a running worker only costs money. Then a sale begins, and 60 orders arrive at once. **KEDA** (Kubernetes Event-driven Autoscaling) looks at the queue,
  or **polls** it, and starts the first worker. The **HPA** (Horizontal Pod Autoscaler) then adds more. Each worker is a **Pod**, and prints an
  order in 3 seconds. Idle workers stay for a **cooldown** of five minutes. The settings are in a **ScaledObject**.
stage: prints
addons: [keda]
cluster: {nodes: 1}
changes:
  web.yaml: {"replicas: 2": "replicas: 1"}
  worker.yaml: {"replicas: 1": "replicas: 0"}
panels: [Scaling]
files:
  scaler.yaml: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata:
      name: worker
    spec:
      scaleTargetRef:
        name: worker
      pollingInterval: 30
      minReplicaCount: 0
      maxReplicaCount: 6
      triggers:
        - type: redis
          metadata:
            address: redis.default:6379
            passwordFromEnv: REDIS_PASSWORD
            listName: orders
            listLength: "20"
controls:
- label: Orders for each worker
  field: spec.triggers[0].metadata.listLength
  options: ["5", "10", "20", "30"]
- {label: Workers that always run, field: spec.minReplicaCount, options: [0, 1, 2]}
- {label: Look at the queue every, field: spec.pollingInterval, options: {5 s: 5, 10 s: 10, 30 s: 30, 60 s: 60}}
wait: 20s
goals:
- goal: Is the queue empty within a minute?
  measure: time to empty the queue
  do:
  - order_prints: 60
  - show: The sale begins with **60 orders**, just after KEDA has looked.
  - run: 10s
  - show: "**10 seconds** after the sale began."
  - run: 10s
  - show: "**20 seconds** after the sale began."
  - run: 10s
  - show: "**30 seconds** after the sale began."
  - run: 10s
  - show: "**40 seconds** after the sale began."
  - run: 10s
  - show: "**50 seconds** after the sale began."
  - run: 10s
  - show: "**One minute** after the sale began."
  expect: [{waiting: 0}]
  explanation: The first worker is there early, and the HPA adds enough others.
  causes:
  - when:
    - field: {kind: ScaledObject, name: worker, path: spec.minReplicaCount, equals: 0}
    - field: {kind: ScaledObject, name: worker, path: spec.pollingInterval, greater_than: 10}
    text: Nothing is printed until KEDA looks again. More workers cannot make up for that wait.
  - when: [{field: {kind: ScaledObject, name: worker, path: "spec.triggers[0].metadata.listLength", greater_than: 10}}]
    text: The work starts early, but with too few workers. The HPA divides the queue by the orders for each worker.
- goal: Are all workers off at night?
  do: [{show: "It is **night**, and nobody has ordered."}]
  expect: [{replicas: {kind: Deployment, name: worker, equals: 0}}]
  explanation: With an empty queue and a minimum of 0, KEDA runs no worker.
  causes:
  - when: [{field: {kind: ScaledObject, name: worker, path: spec.minReplicaCount, greater_than: 0}}]
    text: The minimum spares you the wait for KEDA, but you pay for it all night.
takeaway: Polling decides when the work starts, and the queue how many workers join.
