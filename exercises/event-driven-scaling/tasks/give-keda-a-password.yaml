title: A password that KEDA cannot borrow
type: practice
variables:
  key: [queue, orders-db, broker]
task: >-
  `worker` now reads its password from a mounted file, so it has no variable for KEDA to borrow, and nothing has been printed since. The password
  is in the Secret `redis-login`. Repair `scaler.yaml`, without writing the password into it or changing `worker`.
stage: prints
addons: [keda]
cluster: {nodes: 1}
panels: [Scaling, Chart, Shop]
changes:
  login.yaml: |
    apiVersion: v1
    kind: Secret
    metadata: {name: redis-login}
    stringData: {$(key): not-for-git}
  worker.yaml:
    "replicas: 1": "replicas: 0"
    "            - name: REDIS_PASSWORD\n              valueFrom:\n                secretKeyRef:\n                  name: passwords\n                  key: redis\n":
      "            - name: REDIS_PASSWORD_FILE\n              value: /login/$(key)\n          volumeMounts:\n            - {name: login, mountPath: /login}\n"
    "    spec:\n": "    spec:\n      volumes:\n        - {name: login, secret: {secretName: redis-login}}\n"
  scaler.yaml: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata:
      name: worker
    spec:
      scaleTargetRef:
        name: worker
      maxReplicaCount: 3
      triggers:
        - type: redis
          metadata:
            address: redis.default:6379
            listName: orders
            listLength: "10"
            passwordFromEnv: REDIS_PASSWORD
files:
  scaler.yaml: {}
opening: [kubectl get scaledobjects]
rules:
  allow: [{kind: ScaledObject, name: worker}, {kind: Deployment, name: worker, fields: [spec.replicas]}]
wait: 2m
goals:
- goal: KEDA can read the queue, with credentials from a TriggerAuthentication.
  feedback: The trigger names the TriggerAuthentication, and that names the Secret and its key. `kubectl describe secret redis-login` lists the keys.
  causes:
  - when:
    - count: {kind: TriggerAuthentication, equals: 1}
    - field: {kind: ScaledObject, name: worker, path: "spec.triggers[0].authenticationRef", absent: true}
    text: The trigger does not refer to your TriggerAuthentication, so KEDA does not use it.
  expect:
  - condition: {kind: ScaledObject, name: worker, type: Ready}
  - count: {kind: TriggerAuthentication, where: {"spec.secretTargetRef[0].name": redis-login}, equals: 1}
  hints: ["The scaler's parameter is `password`, and the key in the Secret is `$(key)`. `authenticationRef` belongs beside the trigger's `metadata`."]
- goal: Orders are printed.
  after: [1]
  feedback: Keep the address and the list of the trigger.
  test: Order three prints
  do: [{order_prints: 3}, {run: 1m}, {show: Customers ordered **three prints** a minute ago.}]
  expect: [{printed: 3}]
  hints: ["Remove only `passwordFromEnv` from the trigger's `metadata`."]
takeaway: The prints are on their way. KEDA now has its own path to the password, whatever the worker does with its variables.
solution:
  files:
    scaler.yaml:
      "apiVersion: keda.sh/v1alpha1\n": |
        apiVersion: keda.sh/v1alpha1
        kind: TriggerAuthentication
        metadata:
          name: redis
        spec:
          secretTargetRef:
            - {parameter: password, name: redis-login, key: $(key)}
        ---
        apiVersion: keda.sh/v1alpha1
      "        passwordFromEnv: REDIS_PASSWORD\n": "      authenticationRef:\n        name: redis\n"
  run: kubectl apply -f scaler.yaml
