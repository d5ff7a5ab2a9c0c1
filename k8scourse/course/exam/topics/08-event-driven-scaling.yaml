title: Thumbnail workers
addons: [keda]
cluster:
  metrics: [{kind: ScaledObject, name: $(thumbs), trigger: 0, value: 0}]
variables:
  thumbs: [thumbs, resizer, converter, renderer]
  queue: [uploads, images, incoming]
  per_pod: [{target: "5", for_three: 15}, {target: "10", for_three: 30}, {target: "20", for_three: 60}]
goal: >-
  KEDA must scale the Deployment `$(thumbs)` to one Pod for every $(per_pod.target) messages in the RabbitMQ queue `$(queue)`,
  up to 8 Pods, and to zero when the queue is empty. A single message must be enough to start a Pod. Scaling up may
  take two minutes, and scaling to zero seven. Keep the image and the address of the broker.
rules:
  allow: [{kind: ScaledObject, name: $(thumbs)}, {kind: Deployment, name: $(thumbs)}, {kind: HorizontalPodAutoscaler}]
objects:
  deployment:
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(thumbs)}
    spec:
      selector: {matchLabels: {app: $(thumbs)}}
      template:
        metadata: {labels: {app: $(thumbs)}}
        spec: {containers: [{name: main, image: "registry.example/thumbs:5"}]}
setup:
  scaler:
    create:
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: {name: $(thumbs)}
      spec:
        scaleTargetRef: {name: $(thumbs)}
        minReplicaCount: 0
        maxReplicaCount: 8
        triggers:
        - type: rabbitmq
          metadata: {host: "amqp://rabbitmq:5672/", queueName: $(queue), mode: QueueLength, value: $(per_pod.target)}
do:
- metric: {kind: ScaledObject, name: $(thumbs), trigger: 0, value: 1}
- run: 2m
- check: [{replicas: {kind: Deployment, name: $(thumbs), equals: 1}}]
- metric: {kind: ScaledObject, name: $(thumbs), trigger: 0, value: $(per_pod.for_three)}
- run: 2m
- check:
  - replicas: {kind: Deployment, name: $(thumbs), equals: 3}
  - field: {kind: Deployment, name: $(thumbs), path: status.readyReplicas, equals: 3}
- metric: {kind: ScaledObject, name: $(thumbs), trigger: 0, value: 1000}
- run: 3m
- check: [{replicas: {kind: Deployment, name: $(thumbs), equals: 8}}]
- metric: {kind: ScaledObject, name: $(thumbs), trigger: 0, value: 0}
- run: 7m
expect:
- replicas: {kind: Deployment, name: $(thumbs), equals: 0}
- field: {kind: ScaledObject, name: $(thumbs), path: "spec.triggers[0].metadata.queueName", equals: $(queue)}
- field: {kind: ScaledObject, name: $(thumbs), path: "spec.triggers[0].metadata.host", equals: "amqp://rabbitmq:5672/"}
- field: {kind: Deployment, name: $(thumbs), path: "spec.template.spec.containers[0].image", equals: "registry.example/thumbs:5"}
faults:
- id: max-replicas
  difficulty: easy
  cause: "`maxReplicaCount` was 2, so the Deployment could not scale further."
  set: {setup.scaler.create.spec.maxReplicaCount: 2}
  diagnosis: {command: kubectl get scaledobject $(thumbs) -o yaml, shows: "maxReplicaCount: 2"}
  fix: |
    kubectl patch scaledobject $(thumbs) --type=merge -p '{"spec":{"maxReplicaCount":8}}'
- id: paused
  difficulty: easy
  cause: The ScaledObject was paused by an annotation.
  set: {"setup.scaler.create.metadata.annotations['autoscaling.keda.sh/paused-replicas']": "1"}
  diagnosis: {command: kubectl describe scaledobject $(thumbs), shows: paused-replicas}
  fix: kubectl annotate scaledobject $(thumbs) autoscaling.keda.sh/paused-replicas-
- id: min-replicas
  difficulty: easy
  cause: "`minReplicaCount` was 1, so the Deployment never scaled to zero."
  set: {setup.scaler.create.spec.minReplicaCount: 1}
  diagnosis: {command: kubectl get scaledobject $(thumbs) -o yaml, shows: "minReplicaCount: 1"}
  fix: |
    kubectl patch scaledobject $(thumbs) --type=merge -p '{"spec":{"minReplicaCount":0}}'
- id: activation-threshold
  difficulty: hard
  cause: "`activationValue` was 50, so KEDA did not start the first Pod until more than 50 messages were waiting."
  set: {"setup.scaler.create.spec.triggers[0].metadata.activationValue": "50"}
  diagnosis: {command: kubectl get scaledobject $(thumbs) -o yaml, shows: activationValue}
  fix: |
    kubectl patch scaledobject $(thumbs) --type=json -p '[{"op":"remove","path":"/spec/triggers/0/metadata/activationValue"}]'
- id: scale-up-disabled
  difficulty: hard
  cause: "The HPA's `scaleUp` behavior had `selectPolicy: Disabled`, so the Deployment stayed at one Pod."
  set: {setup.scaler.create.spec.advanced.horizontalPodAutoscalerConfig.behavior.scaleUp.selectPolicy: Disabled}
  diagnosis: {command: kubectl describe hpa keda-hpa-$(thumbs), shows: Disabled}
  fix: |
    kubectl patch scaledobject $(thumbs) --type=merge -p '{"spec":{"advanced":null}}'
- id: metric-type
  difficulty: hard
  cause: The trigger's `metricType` was `Value`, so the HPA did not divide the queue length among the Pods.
  set: {"setup.scaler.create.spec.triggers[0].metricType": Value}
  diagnosis: {command: kubectl get scaledobject $(thumbs) -o yaml, shows: "metricType: Value"}
  fix: |
    kubectl patch scaledobject $(thumbs) --type=json -p '[{"op":"remove","path":"/spec/triggers/0/metricType"}]'
shortcuts:
- |
  kubectl patch scaledobject $(thumbs) --type=json -p '[{"op":"replace","path":"/spec/triggers/0/metadata/queueName","value":"other"}]'
- |
  kubectl patch scaledobject $(thumbs) --type=json -p '[{"op":"replace","path":"/spec/triggers/0/metadata/value","value":"1"}]'
- kubectl annotate scaledobject $(thumbs) autoscaling.keda.sh/paused-replicas=8
- kubectl set image deployment/$(thumbs) main=nginx:1.27
- kubectl set resources deployment $(thumbs) --requests=cpu=100
alternatives:
- kubectl delete hpa keda-hpa-$(thumbs)
