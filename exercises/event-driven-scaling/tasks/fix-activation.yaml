title: Wake up for a single photo
type: practice
variables:
  name: [thumbs, resizer, scaler]
  threshold: [10, 5, 20]
task: At night, a customer uploaded three photos and waited until the morning for the thumbnails. Find the reason in the ScaledObject.
cluster:
  nodes: 2
  metrics: [{kind: ScaledObject, name: $(name), trigger: 0, value: 3}]
addons: [keda]
setup:
- kubectl: create deployment $(name) --image=nginx:1.27 --replicas=0
files:
  $(name).yaml: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata:
      name: $(name)
    spec:
      scaleTargetRef:
        name: $(name)
      triggers:
        - type: rabbitmq
          metadata:
            host: http://guest:guest@rabbitmq.default:15672/
            queueName: uploads
            mode: QueueLength
            value: "10"
            activationValue: "$(threshold)"
opening: [kubectl apply -f $(name).yaml, sleep 60, kubectl get deployment $(name)]
goals:
- goal: A single message is enough for one Pod to run.
  feedback: A trigger is active only while its metric is greater than `activationValue`. `value` decides the number of Pods only after that.
  do: [{metric: {kind: ScaledObject, name: $(name), trigger: 0, value: 1}}, {run: 7m}]
  expect: [{replicas: {kind: Deployment, name: $(name), equals: 1}}]
  hints:
  - One setting decides between zero Pods and some Pods, and another decides how many.
  - The metric must be *greater* than `activationValue`.
- goal: With an empty queue, `$(name)` still scales to zero.
  after: [1]
  do: [{metric: {kind: ScaledObject, name: $(name), trigger: 0, value: 0}}, {run: 7m}]
  expect: [{replicas: {kind: Deployment, name: $(name), equals: 0}}]
  hints:
  - Keep `minReplicaCount` at 0, and change only `activationValue`.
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
        triggers:
          - type: rabbitmq
            metadata:
              host: http://guest:guest@rabbitmq.default:15672/
              queueName: uploads
              mode: QueueLength
              value: "10"
              activationValue: "0"
  run: kubectl apply -f $(name).yaml
walkthrough:
- diagnose: KEDA starts the first Pod only when the queue is longer than this.
  run: grep activation $(name).yaml
  shows: activationValue
- fix: With 0, one message is enough.
- verify: The ScaledObject is ready.
  run: kubectl get scaledobject
  shows: "True"
wrong_answers:
- answer: |
    sed -i 's/activationValue: "$(threshold)"/activationValue: "1"/' $(name).yaml
    kubectl apply -f $(name).yaml
  fails: [1]
  misconception: A trigger is active when the metric equals the threshold.
