title: Fix a probe that needs a shell
type: exercise
minutes: 10
objectives:
- Write a probe that needs no programs in the image.
variables:
  app: [shop, stock, prices]
  port: [8080, 9000, 3000]
task: |
  The application `$(app)` serves HTTP on port $(port). Since it was moved to a distroless image, its Pod never becomes ready.
starter: |
  apiVersion: v1
  kind: Pod
  metadata:
    name: $(app)
  spec:
    containers:
      - name: app
        image: $(app):1
        readinessProbe:
          exec:
            command:
              - sh
              - -c
              - wget -q -O- localhost:$(port)
          periodSeconds: 5
opening:
- kubectl apply -f answer.yaml
- kubectl get pods
cluster:
  nodes: 1
  images:
    $(app):1:
      entrypoint: [/$(app)]
      files: {/$(app): ELF}
      listens: [$(port)]
    $(app):2:
      entrypoint: [/$(app)]
      files: {/$(app): ELF}
      listens: []
  start_delays: false
parts:
- type: manifest
  kinds: [Pod]
rules:
  allow:
  - {rule: probes}
goals:
- id: ready
  points: 5
  goal: The Pod `$(app)` becomes ready within a minute.
  field: spec.containers[0].readinessProbe
  explanation: The Pod becomes ready.
  feedback: "`kubectl describe pod` shows the result of the probe."
  expect:
  - condition: {kind: Pod, name: $(app), type: Ready, status: 'True'}
  hints:
  - An exec probe runs a program from the image. Which programs does this one need?
  - The kubelet performs `httpGet`, `tcpSocket` and `grpc` probes itself.
  - &hint-1 "Use `httpGet` with `port: $(port)`."
- id: detects-failure
  points: 5
  goal: If the image is replaced by a faulty version that does not listen on the port, the Pod is not ready.
  field: spec.containers[0].readinessProbe
  after: [ready]
  do:
  - kubectl: set image pod/$(app) app=$(app):2
  - run: 2m
  explanation: The readiness probe detects the faulty version.
  feedback: The Pod needs a readiness probe that fails when the application does not listen on its port.
  expect:
  - condition: {kind: Pod, name: $(app), type: Ready, status: 'False'}
  - field: {kind: Pod, name: $(app), path: 'spec.containers[0].readinessProbe.periodSeconds', greater_than: 0}
  hints:
  - The Pod still needs a readiness probe that contacts the server.
  - *hint-1

solution: |
  apiVersion: v1
  kind: Pod
  metadata:
    name: $(app)
  spec:
    containers:
      - name: app
        image: $(app):1
        readinessProbe:
          httpGet:
            path: /
            port: $(port)
walkthrough:
- symptom: The probe needs `sh`, and a distroless image has no shell.
  run: kubectl describe pod $(app)
  shows: Readiness probe
- fix: With `httpGet`, the kubelet sends the request itself.
- verify: The Pod is ready.
  run: kubectl get pods
  shows: 1/1 Running
alternatives:
- description: A TCP probe also detects a closed port.
  answer: |
    apiVersion: v1
    kind: Pod
    metadata: {name: $(app)}
    spec:
      containers:
      - name: app
        image: $(app):1
        readinessProbe: {tcpSocket: {port: $(port)}, periodSeconds: 5}
- description: The probe can refer to a named port.
  answer: |
    apiVersion: v1
    kind: Pod
    metadata: {name: $(app)}
    spec:
      containers:
      - name: app
        image: $(app):1
        ports: [{name: http, containerPort: $(port)}]
        readinessProbe: {httpGet: {path: /, port: http}}
wrong_answers:
- answer: |
    apiVersion: v1
    kind: Pod
    metadata: {name: $(app)}
    spec:
      containers:
      - name: app
        image: $(app):1
        readinessProbe: {exec: {command: [wget, -q, -O-, "localhost:$(port)"]}}
  fails: ready
  misconception: The image lacks only the shell, not wget.
- answer: |
    apiVersion: v1
    kind: Pod
    metadata: {name: $(app)}
    spec:
      containers: [{name: app, image: "$(app):1"}]
  fails: detects-failure
  misconception: Removing the probe is an acceptable fix.
- answer: |
    apiVersion: v1
    kind: Pod
    metadata: {name: $(app)}
    spec:
      containers:
      - name: app
        image: $(app):1
        livenessProbe: {exec: {command: [/bin/sh, -c, "true"]}}
  fails: detects-failure
  misconception: A liveness probe that cannot run restarts the container.
- answer: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: $(app)
    spec:
      containers:
        - name: app
          image: $(app):1
          startupProbe:
            httpGet:
              path: /
              port: $(port)
  fails: detects-failure
  misconception: A startup probe can replace a readiness probe.
equivalent_mutants:
- mutation: set spec.containers[0].readinessProbe.httpGet.path to *
  reason: This application responds to every path.
- mutation: drop spec.containers[0].readinessProbe.httpGet.path
  reason: The default path is /.
