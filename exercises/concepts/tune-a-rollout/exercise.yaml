title: Release quickly, and fail quickly
type: exercise
minutes: 25
objectives:
- Choose a rollout strategy that meets limits on capacity, cost and time.
- Make a failed rollout visible to a pipeline.
variables:
  size:
  - {replicas: 4, surge: 2, most: 6, totals: [4, 5, 6]}
  - {replicas: 8, surge: 4, most: 12, totals: [8, 9, 10, 11, 12]}
  - {replicas: 6, surge: 3, most: 9, totals: [6, 7, 8, 9]}
task: |
  The sale has begun, and the shop needs all $(size.replicas) replicas of `web`. Marketing wants the new design, `photo-shop:2.0`, online
  right now. That version listens on port 8080 and answers `/readyz`, but only ten seconds after it starts.

  Write the release in the editor. Each goal applies your manifest to the shop as it is now, so you can try as often as you like.

  Change no other object, and run the shop with its own command, in one container.
stage: safe-front-page
cluster: {nodes: 2}
changes:
  web.yaml:
    "replicas: 2": "replicas: $(size.replicas)"
    "          resources:\n            requests:\n              cpu: 100m\n              memory: 64Mi\n            limits:\n              memory: 128Mi\n": ""
    "          readinessProbe:\n            httpGet:\n              path: /readyz\n              port: 8080\n            periodSeconds: 5\n": ""
starter: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
  spec:
    replicas: $(size.replicas)
    selector:
      matchLabels:
        app: web
    template:
      metadata:
        labels:
          app: web
      spec:
        containers:
          - name: photo-shop
            image: photo-shop:1.0
            lifecycle:
              preStop:
                sleep:
                  seconds: 5
opening: [kubectl get deployments]
parts:
- type: manifest
  kinds: [Deployment]
  subject: objects
rules:
  allow: [{kind: Deployment, name: web}]
  limits:
  - {says: "Change no other object", rule: scope}
  - {says: "run the shop with its own command, in one container", rule: [containers, command]}
wait: 0s
goals:
- id: released
  points: 1
  goal: The rollout ends with $(size.replicas) Pods of version 2.0.
  field: spec.template.spec.containers[0].image
  feedback: A Deployment replaces its Pods when its Pod template changes.
  do: [{run: 2m}]
  expect:
  - count: {kind: Pod, selector: app=web, where: {"spec.containers[0].image": "photo-shop:2.0", status.phase: Running}, equals: $(size.replicas)}
  hints: ["Change the image to `photo-shop:2.0`."]
- id: updated
  points: 2
  goal: After 30 seconds, $(size.replicas) Pods with version 2.0 are ready.
  field: spec.strategy
  feedback: A rollout proceeds in waves, and each wave waits until its Pods are ready. The strategy sets the size of a wave.
  do: [{run: 30s}]
  expect:
  - count:
      kind: Pod
      selector: app=web
      where: {"spec.containers[0].image": "photo-shop:2.0", "status.containerStatuses[0].ready": true}
      equals: $(size.replicas)
  hints:
  - Each wave takes ten seconds to start, and then waits for the next probe. There is time for two waves.
  - Raise `maxSurge` as far as the other goals allow, and let the probe run every few seconds.
- id: no-errors
  points: 3
  goal: No visitor's request fails, and at least $(size.replicas) Pods are ready at every moment.
  after: [released]
  feedback: Without a readiness probe, a Pod is ready as soon as its container runs. By default, 25% of the replicas may be unavailable.
  test: Release version 2.0
  do: [{run: 8s}, {show: The first new Pods are starting.}, {run: 1m}]
  expect:
  - failed_requests: {at_most: 0}
  - ready_pods: {selector: app=web, at_least: $(size.replicas)}
  hints: ["Add a `readinessProbe` for `/readyz`, and set `maxUnavailable: 0` under `strategy.rollingUpdate`."]
- id: surge
  points: 2
  goal: The rollout never asks for more than $(size.most) Pods, because the budget has room for no more. Terminating Pods do not count.
  field: spec.strategy
  after: [released]
  feedback: "`maxSurge` limits the additional Pods, and a percentage is rounded up."
  do: [{run: 2s}]
  expect: [{field: {kind: Deployment, name: web, path: status.replicas, one_of: $(size.totals)}}]
  hints: ["Set `maxSurge: $(size.surge)`."]
- id: no-false-alarm
  points: 1
  goal: "`kubectl rollout status` reports this release as a success."
  field: spec.progressDeadlineSeconds
  after: [released]
  feedback: A rollout counts as failed if it makes no progress within its deadline, even if its Pods are only starting.
  do: [{kubectl: {command: rollout status deployment/web, may_fail: true}}]
  expect: [{output: {contains: successfully rolled out}}]
  hints: [The deadline must be longer than a new Pod needs to become ready.]
- id: broken-release
  points: 3
  goal: If the next release is the broken `photo-shop:2.1`, no visitor notices, and the Deployment reports the failure within two minutes.
  after: [released]
  feedback: Version 2.1 accepts connections, and answers with the status 500. A stalled rollout is reported only after its progress deadline.
  test: Release the broken version
  do:
  - run: 1m
  - kubectl: set image deployment/web *=photo-shop:2.1
  - run: 2m5s  # A deadline of exactly two minutes is reported just after it has passed.
  - show: The broken **version 2.1** was released two minutes ago.
  expect:
  - failed_requests: {at_most: 0}
  - condition: {kind: Deployment, name: web, type: Progressing, status: "False"}
  hints: ["The probe must send an HTTP request. Set `progressDeadlineSeconds` in the Deployment's `spec` to 120 or less."]
takeaway: >-
  The new design was online in half a minute, and you paid for that with a few additional Pods. The deadline repairs nothing by itself: it
  makes `kubectl rollout status` fail, so that a pipeline can roll back.
solution: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
  spec:
    replicas: $(size.replicas)
    progressDeadlineSeconds: 90
    strategy:
      rollingUpdate:
        maxSurge: $(size.surge)
        maxUnavailable: 0
    selector:
      matchLabels:
        app: web
    template:
      metadata:
        labels:
          app: web
      spec:
        containers:
          - name: photo-shop
            image: photo-shop:2.0
            readinessProbe:
              httpGet: {path: /readyz, port: 8080}
              periodSeconds: 5
            lifecycle:
              preStop:
                sleep:
                  seconds: 5
alternatives:
- description: The surge can be a percentage.
  replace: ["maxSurge: $(size.surge)", "maxSurge: 50%"]
- description: The probe can wait until the shop has started.
  replace: ["periodSeconds: 5", "initialDelaySeconds: 12"]
- description: The deadline can be exactly two minutes.
  replace: ["progressDeadlineSeconds: 90", "progressDeadlineSeconds: 120"]
wrong_answers:
- replace: ["httpGet: {path: /readyz, port: 8080}", "tcpSocket: {port: 8080}"]
  fails: broken-release
  misconception: A program that accepts connections can serve requests.
- replace: ["      maxUnavailable: 0\n", ""]
  fails: no-errors
  misconception: By default, a rolling update keeps all replicas available.
- replace: ["      maxSurge: $(size.surge)\n", ""]
  fails: updated
  misconception: The default surge replaces all Pods at once.
- replace: ["maxSurge: $(size.surge)", "maxSurge: 100%"]
  fails: surge
  misconception: A larger surge costs nothing.
- replace: ["  progressDeadlineSeconds: 90\n", ""]
  fails: broken-release
  misconception: A Deployment reports a stalled rollout at once.
- replace: ["progressDeadlineSeconds: 90", "progressDeadlineSeconds: 5"]
  fails: no-false-alarm
  misconception: A shorter deadline is always better.
equivalent_mutants:
- {mutation: "set spec.template.spec.containers[0].name to *", reason: The container's name does not matter.}
- {mutation: "* spec.template.spec.containers[0].readinessProbe.periodSeconds*", reason: The default period also meets the deadline.}
- {mutation: "drop spec.template.spec.containers[0].readinessProbe.httpGet.path", reason: The front page also shows whether the shop works.}
- {mutation: set spec.progressDeadlineSeconds to 91, reason: It is still within two minutes.}
- mutation: "* spec.template.spec.containers[0].lifecycle*"
  reason: The Pods that stop in this release still have the hook. Only a later release that succeeds would miss it.
