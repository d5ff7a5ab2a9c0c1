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
alternatives:
- why: One pod that stays awake is paid by fewer orders for each.
  answer: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata: {name: $(q.app)}
    spec:
      scaleTargetRef: {name: $(q.app)}
      minReplicaCount: 1
      triggers:
      - {type: rabbitmq, metadata: {queueName: $(q.app), mode: QueueLength, value: "8", host: "http://guest:guest@rabbitmq/"}}
- why: Who never sleeps may let more orders wait for each pod.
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
wrong:
- answer: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata: {name: $(q.app)}
    spec:
      scaleTargetRef: {name: $(q.app)}
      minReplicaCount: 8
      triggers:
      - {type: rabbitmq, metadata: {queueName: $(q.app), mode: QueueLength, value: "5", host: "http://guest:guest@rabbitmq/"}}
  caught_by: sale
  misconception: Whoever has enough pods for the sale all day long has understood scaling.
- answer: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata: {name: $(q.app)}
    spec:
      scaleTargetRef: {name: $(q.app)}
      maxReplicaCount: 2
      triggers:
      - {type: rabbitmq, metadata: {queueName: $(q.app), mode: QueueLength, value: "5", host: "http://guest:guest@rabbitmq/"}}
  caught_by: sale
  misconception: A low maximum saves money without anybody noticing.
- answer: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata: {name: $(q.app)}
    spec:
      scaleTargetRef: {name: $(q.app)}
      triggers:
      - {type: rabbitmq, metadata: {queueName: $(q.app), mode: QueueLength, value: "60", host: "http://guest:guest@rabbitmq/"}}
  caught_by: sale
  misconception: The value is how many orders a pod serves in a minute.
- answer: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata: {name: $(q.app)}
    spec:
      scaleTargetRef: {name: $(q.app)}
      triggers:
      - {type: rabbitmq, metadata: {queueName: $(q.app), mode: QueueLength, value: "8", host: "http://guest:guest@rabbitmq/"}}
  caught_by: rush
  luck: true
  misconception: What was cheap on one day is cheap on every day.
equivalent:
- {change: "set spec.triggers[0].metadata.queueName to *", why: The simulated broker has one queue for each trigger.}
- {change: "set spec.triggers[0].metadata.host to *", why: The simulated broker answers at every address.}
- {change: "set spec.maxReplicaCount to *", why: One pod more or less decides nothing.}
