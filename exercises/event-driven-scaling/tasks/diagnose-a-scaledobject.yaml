title: Diagnose a ScaledObject
diagnosis: true
variables:
  name: [thumbs, resizer, scaler]
task: Forty photos are waiting, but `$(name)` does not scale. Its ScaledObject was written for ten messages for each Pod.
cluster:
  nodes: 2
  metrics: [{kind: ScaledObject, name: $(name), trigger: 0, value: 40}]
addons: [keda]
given:
- apiVersion: keda.sh/v1alpha1
  kind: TriggerAuthentication
  metadata: {name: rabbitmq}
  spec: {secretTargetRef: [{parameter: host, name: rabbitmq, key: uri}]}
setup:
- kubectl: create deployment $(name) --image=nginx:1.27
- kubectl: create secret generic rabbitmq --from-literal=url=http://guest:guest@rabbitmq.default:15672/
- apply:
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata: {name: $(name)}
    spec:
      scaleTargetRef: {name: $(name)}
      triggers:
      - type: rabbitmq
        metadata: {queueName: uploads, mode: QueueLength, value: "10"}
        authenticationRef: {name: rabbitmq}
- run: 10s
opening: [kubectl get scaledobject]
rules:
  allow:
  - {kind: TriggerAuthentication, name: rabbitmq}
  - {kind: Secret, name: rabbitmq}
  - {kind: ScaledObject, name: $(name), fields: ["spec.triggers[0].authenticationRef"]}
goals:
- goal: At KEDA's next attempt, the ScaledObject becomes ready, and `$(name)` gets four Pods.
  feedback: Follow the references from the trigger to the TriggerAuthentication, and from there to the Secret and its key.
  do: [{run: 18m}]
  expect:
  - condition: {kind: ScaledObject, name: $(name), type: Ready}
  - replicas: {kind: Deployment, name: $(name), equals: 4}
  hints:
  - Compare `kubectl get triggerauthentication rabbitmq -o yaml` with `kubectl describe secret rabbitmq`.
  - Correct the key with `kubectl edit triggerauthentication rabbitmq`.
solution: |
  kubectl patch triggerauthentication rabbitmq --type=json -p '[{"op": "replace", "path": "/spec/secretTargetRef/0/key", "value": "url"}]'
walkthrough:
- symptom: The ScaledObject is not ready.
  run: kubectl get scaledobject
  shows: "False"
- diagnose: The scaler has no `host`, which should come from the TriggerAuthentication.
  run: kubectl events --types=Warning
  shows: host
- diagnose: The TriggerAuthentication reads `host` from the key `uri`, but the Secret has `url`.
  run: |
    kubectl get triggerauthentication rabbitmq -o yaml
    kubectl describe secret rabbitmq
  shows: ["key: uri", "parameter: host", "url:"]
- fix: Use the key that the Secret has.
  run: kubectl edit triggerauthentication rabbitmq
  replace:
    "key: uri": "key: url"
- verify: KEDA has tried again, and forty messages get four Pods.
  minutes: 3
  run: kubectl get deployment $(name)
  shows: 4/4
