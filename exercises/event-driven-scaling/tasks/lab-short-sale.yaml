title: Tune the worker for a sale
minutes: 10
variables:
  name: [thumbs, resizer, scaler]
task: The check sends 8 photos per second for 15 minutes. A Pod needs one second for a photo. With the present settings, customers wait for minutes.
cluster:
  nodes: 2
  metrics: [{kind: ScaledObject, name: $(name), trigger: 0, value: 0}]
addons: [keda]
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
      minReplicaCount: 0
      maxReplicaCount: 4
      triggers:
        - type: rabbitmq
          metadata:
            host: http://guest:guest@rabbitmq.default:15672/
            queueName: uploads
            mode: QueueLength
            value: "50"
opening: [kubectl apply -f $(name).yaml]
goals:
- goal: A photo waits for at most 20 seconds on average.
  feedback: How many Pods do 8 photos per second need? How many messages may wait for each Pod?
  do: &sale
  - generate_load: {target: deployment/$(name), rate: "00:00 8/s", queue: {kind: ScaledObject, name: $(name)}}
  - run: 15m
  expect: [{load_report: {target: deployment/$(name), mean_wait_at_most: 20}}]
  hints:
  - The maximum must be somewhat above 8, so that the Pods can catch up. A photo waits for about as many seconds as the target.
  - &hint-1 'Try `maxReplicaCount: 12` and `value: "10"`.'
- goal: The sale costs at most 200 pod-minutes.
  after: [1]
  do: *sale
  expect: [{load_report: {target: deployment/$(name), pod_minutes_at_most: 200}}]
  hints:
  - A very low target or a high maximum starts more Pods than the sale needs.
  - *hint-1
- goal: With an empty queue, the worker still scales to zero within half an hour.
  after: [1]
  do:
  - metric: {kind: ScaledObject, name: $(name), trigger: 0, value: 20}
  - run: 1m
  - metric: {kind: ScaledObject, name: $(name), trigger: 0, value: 0}
  - run: 30m
  expect:
  - replicas: {kind: Deployment, name: $(name), equals: 0}
  hints:
  - Keep `minReplicaCount` at 0, and `cooldownPeriod` well below half an hour.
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
        minReplicaCount: 0
        maxReplicaCount: 12
        triggers:
          - type: rabbitmq
            metadata:
              host: http://guest:guest@rabbitmq.default:15672/
              queueName: uploads
              mode: QueueLength
              value: "10"
  run: kubectl apply -f $(name).yaml
walkthrough:
- fix: Eight Pods only keep up, so a few more are needed to catch up. A photo waits for about as many seconds as the target.
- verify: The HPA has the new target and maximum. Check runs the sale.
  run: kubectl get hpa
  shows: /10*12
alternatives:
- replace: ["minReplicaCount: 0", "idleReplicaCount: 0\n  minReplicaCount: 9"]
  description: A high minimum that applies only while there are messages.
wrong_answers:
- answer: |
    sed -i 's/maxReplicaCount: 4/maxReplicaCount: 100/; s/"50"/"1"/' $(name).yaml
    kubectl apply -f $(name).yaml
  fails: [2]
  misconception: A high maximum and a low target cost nothing.
- answer: kubectl annotate scaledobject $(name) autoscaling.keda.sh/paused-replicas=10
  fails: [3]
  misconception: A fixed number of Pods is as cheap as autoscaling.
