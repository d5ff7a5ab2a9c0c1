# One pod for every ten uploads that wait. The Deployment names no number: the autoscaler writes it.
apiVersion: apps/v1
kind: Deployment
metadata: {name: thumbs}
spec:
  selector: {matchLabels: {app: thumbs}}
  template:
    metadata: {labels: {app: thumbs}}
    spec: {containers: [{name: thumbs, image: "registry.example/thumbs:5"}]}
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata: {name: thumbs}
spec:
  scaleTargetRef: {name: thumbs}
  minReplicaCount: 1
  maxReplicaCount: 12
  triggers:
  - type: rabbitmq
    metadata: {queueName: uploads, mode: QueueLength, value: "10", host: "http://guest:guest@rabbitmq/"}
