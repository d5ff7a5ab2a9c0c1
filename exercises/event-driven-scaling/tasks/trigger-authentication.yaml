title: Move a password out of a manifest
type: practice
variables:
  secret: [broker, queue-login, amqp-url]
task: The file `mailer.yaml` is about to go into Git, but it contains the broker's password. The Secret `$(secret)` already holds the same address. The queue has 30 messages.
cluster:
  nodes: 2
  metrics: [{kind: ScaledObject, name: mailer, trigger: 0, value: 30}]
addons: [keda]
setup:
- kubectl: create deployment mailer --image=nginx:1.27
- kubectl: create secret generic $(secret) --from-literal=address=http://shop:tulip-42@rabbitmq.default:15672/
files:
  mailer.yaml: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata:
      name: mailer
    spec:
      scaleTargetRef:
        name: mailer
      triggers:
        - type: rabbitmq
          metadata:
            host: http://shop:tulip-42@rabbitmq.default:15672/
            queueName: mails
            mode: QueueLength
            value: "10"
opening: [kubectl apply -f mailer.yaml, kubectl describe secret $(secret)]
goals:
- goal: A TriggerAuthentication supplies the scaler's `host` from the Secret `$(secret)`.
  feedback: >-
    `parameter` is the name that the scaler needs, and `name` and `key` say where the value is. `kubectl describe secret $(secret)` shows the
    key.
  expect:
  - count: {kind: TriggerAuthentication, where: {"spec.secretTargetRef[0].parameter": host, "spec.secretTargetRef[0].name": $(secret), "spec.secretTargetRef[0].key": address}, equals: 1}
  hints:
  - "`kubectl describe secret $(secret)` shows the name of its key."
  - Add a TriggerAuthentication to the file, separated by `---`, as in the lesson's `thumbs-auth.yaml`. Its `key` differs here.
- goal: The ScaledObject no longer contains the password.
  feedback: Remove it from the file, and apply the file.
  do: [{kubectl: "get scaledobject mailer -o jsonpath={.spec}"}]
  expect: [{output: {not_contains: tulip-42}}]
  hints:
  - Delete the line with `host`, and add `authenticationRef` with the same indentation as the trigger's `metadata`.
- goal: "`mailer` still follows its queue, with the address from the TriggerAuthentication."
  after: [2]
  feedback: A trigger uses a TriggerAuthentication only if it refers to it by name. Read `kubectl events --for scaledobject/mailer`.
  do: [{metric: {kind: ScaledObject, name: mailer, trigger: 0, value: 60}}, {run: 6m}]
  expect:
  - replicas: {kind: Deployment, name: mailer, equals: 6}
  - field: {kind: ScaledObject, name: mailer, path: "spec.triggers[0].authenticationRef.name", matches: ".+"}
  hints:
  - Read the events in `kubectl describe scaledobject`.
  - "`authenticationRef` must have the name of your TriggerAuthentication."
solution:
  files:
    mailer.yaml: |
      apiVersion: keda.sh/v1alpha1
      kind: TriggerAuthentication
      metadata:
        name: $(secret)
      spec:
        secretTargetRef:
          - parameter: host
            name: $(secret)
            key: address
      ---
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata:
        name: mailer
      spec:
        scaleTargetRef:
          name: mailer
        triggers:
          - type: rabbitmq
            metadata:
              queueName: mails
              mode: QueueLength
              value: "10"
            authenticationRef:
              name: $(secret)
  run: kubectl apply -f mailer.yaml
walkthrough:
- diagnose: Find the key of the Secret.
  run: kubectl describe secret $(secret)
  shows: "address:"
- fix: The TriggerAuthentication supplies that key as the parameter `host`, and the trigger refers to it.
- verify: The ScaledObject is ready without the password.
  run: kubectl get scaledobject
  shows: "True"
wrong_answers:
- replace: ["authenticationRef:\n        name: $(secret)", "  host: http://rabbitmq.default:15672/"]
  fails: [3]
  misconception: A trigger finds its TriggerAuthentication without a reference.
