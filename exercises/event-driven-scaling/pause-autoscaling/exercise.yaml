title: Pause autoscaling
kind: build
minutes: 10
objectives:
- Hold a workload at a fixed replica count without removing its ScaledObject.
variables:
  q:
  - {app: orders, keep: 3}
  - {app: tickets, keep: 4}
  - {app: photos, keep: 2}
task: |
  The ScaledObject `$(q.app)` scales the Deployment `$(q.app)` on the length of a queue. A database migration is about to start, and
  it needs a constant number of clients. After the migration, a colleague will run:

  ```sh
  kubectl annotate scaledobject $(q.app) autoscaling.keda.sh/paused-replicas- autoscaling.keda.sh/paused-
  ```
starter: |
  # Write the command here.
opening:
- kubectl get scaledobjects,deployments
cluster:
  nodes: 2
  metrics:
  - {kind: ScaledObject, name: $(q.app), trigger: 0, value: 10}
  start_delays: false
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
        - {name: main, image: nginx}
- apiVersion: keda.sh/v1alpha1
  kind: ScaledObject
  metadata: {name: $(q.app)}
  spec:
    scaleTargetRef: {name: $(q.app)}
    maxReplicaCount: 8
    triggers:
    - type: rabbitmq
      metadata: {queueName: $(q.app), mode: QueueLength, value: '10', host: 'amqp://guest:guest@rabbitmq:5672/'}
setup:
- run: 1m
parts:
- type: shell
  then:
  - metric: {kind: ScaledObject, name: $(q.app), trigger: 0, value: 500}
rules:
  strict: true
  allow:
  - kind: ScaledObject
    name: $(q.app)
    fields: [metadata.annotations]
  - kind: Deployment
    name: $(q.app)
    fields: [spec.replicas]
wait: 2m
goals:
- id: paused
  points: 6
  goal: The Deployment has exactly $(q.keep) Pods, however long or short the queue is.
  do:
  - check:
    - replicas: {kind: Deployment, name: $(q.app), equals: $(q.keep)}
  - metric: {kind: ScaledObject, name: $(q.app), trigger: 0, value: 0}
  - run: 8m
  explanation: The replica count stays at $(q.keep) while the queue grows and shrinks.
  feedback: One annotation freezes the present number of replicas, and another sets a number.
  expect:
  - replicas: {kind: Deployment, name: $(q.app), equals: $(q.keep)}
  hints:
  - KEDA and the HPA overwrite a replica count that you set with `kubectl scale`.
  - Two annotations pause a ScaledObject. One keeps the current count, and the other sets a count.
  - &hint-1 Set the annotation `autoscaling.keda.sh/paused-replicas` on the ScaledObject.
- id: resumes
  points: 4
  goal: After your colleague's command, autoscaling works as before.
  after: [paused]
  do:
  - kubectl: annotate scaledobject $(q.app) autoscaling.keda.sh/paused-replicas- autoscaling.keda.sh/paused-
  - run: 2m
  - check:
    - replicas: {kind: Deployment, name: $(q.app), equals: 8}
  - metric: {kind: ScaledObject, name: $(q.app), trigger: 0, value: 10}
  - run: 6m
  explanation: Autoscaling resumes when the annotations are removed.
  feedback: Removing the annotations does not take back a change of the ScaledObject's `spec`.
  expect:
  - replicas: {kind: Deployment, name: $(q.app), equals: 1}
  hints:
  - Your colleague's command must be enough to undo the pause, so leave the `spec` as it was.
  - *hint-1

solution: |
  kubectl annotate scaledobject $(q.app) autoscaling.keda.sh/paused-replicas=$(q.keep)
walkthrough:
- fix: This annotation sets the number of replicas and stops scaling. Removing it resumes scaling.
- verify: The Deployment has that number.
  run: kubectl get deployment $(q.app)
  shows: $(q.keep)/$(q.keep)
alternatives:
- description: A patch sets the same annotation.
  answer: |
    kubectl patch scaledobject $(q.app) --type=merge -p '{"metadata":{"annotations":{"autoscaling.keda.sh/paused-replicas":"$(q.keep)"}}}'
- description: The short name of the resource works too.
  answer: |
    kubectl annotate --overwrite so/$(q.app) autoscaling.keda.sh/paused-replicas=$(q.keep)
wrong_answers:
- answer: |
    kubectl scale deployment $(q.app) --replicas=$(q.keep)
  fails: paused
  misconception: Autoscalers keep a replica count that was set with kubectl scale.
- answer: |
    kubectl annotate scaledobject $(q.app) autoscaling.keda.sh/paused=true
  fails: paused
  misconception: The paused annotation selects the replica count.
- answer: |
    kubectl patch scaledobject $(q.app) --type=merge -p '{"spec":{"maxReplicaCount":$(q.keep)}}'
  fails: paused
  misconception: maxReplicaCount also prevents scaling down.
- answer: |
    kubectl delete scaledobject $(q.app)
    kubectl scale deployment $(q.app) --replicas=$(q.keep)
  fails: resumes
  misconception: Deleting a ScaledObject is a way to pause it.
