title: Update without downtime
type: exercise
minutes: 25
objectives:
- Choose `maxSurge` and `maxUnavailable` to meet availability and capacity requirements.
- Keep traffic away from a starting Pod with a readiness probe.
variables:
  app: [checkout, catalog, login]
  port: [8080, 9090, 3000]
task: |
  The Deployment `$(app)` runs four replicas of version 1.0, and `registry.example/$(app):2.0` is ready for release. The new version
  listens on port $(port), but cannot serve requests correctly during its first 20 seconds.
starter: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: $(app)
  spec:
    replicas: 4
    selector:
      matchLabels:
        app: $(app)
    template:
      metadata:
        labels:
          app: $(app)
      spec:
        containers:
          - name: main
            image: registry.example/$(app):1.0
opening:
- kubectl get deployments,pods
cluster: {nodes: 2, images: {registry.example/$(app): {listens: [$(port)]}}, start_delays: false}
setup:
- apply:
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(app)}
    spec:
      replicas: 4
      selector: {matchLabels: {app: $(app)}}
      template: {metadata: {labels: {app: $(app)}}, spec: {containers: [{name: main, image: "registry.example/$(app):1.0"}]}}
- run: 1m
parts:
- type: manifest
  kinds: [Deployment]
  subject: objects
rules:
  allow: [{kind: Deployment, name: $(app)}]
wait: 0s
goals:
- id: updated
  points: 3
  goal: Two minutes after the update, exactly four Pods exist, and all are ready and run version 2.0.
  field: spec.template.spec.containers[0].image
  explanation: After two minutes, four ready Pods run version 2.0.
  feedback: "`kubectl rollout status` shows what a rollout is waiting for."
  do:
  - run: 2m
  expect:
  - count:
      kind: Pod
      selector: app=$(app)
      where: {"spec.containers[0].image": "registry.example/$(app):2.0", "status.containerStatuses[0].ready": true}
      equals: 4
  - count: {kind: Pod, selector: app=$(app), equals: 4}
  hints:
  - The strategy limits the number of Pods, and the readiness probe determines when a Pod is ready.
  - Use version 2.0 of the image and four replicas. A readiness probe must use port $(port).
- id: readiness
  points: 4
  goal: No new Pod is ready during its first 20 seconds.
  field: spec.template.spec.containers[0].readinessProbe
  after: [updated]
  feedback: Without a readiness probe, a Pod is ready as soon as its container runs.
  do:
  - run: 19s
  expect:
  - count:
      kind: Pod
      selector: app=$(app)
      where: {"spec.containers[0].image": "registry.example/$(app):2.0", "status.containerStatuses[0].ready": true}
      equals: 0
  hints:
  - Without a readiness probe, a Pod is ready as soon as it starts.
  - "Add a `readinessProbe` on port $(port) with `initialDelaySeconds: 20`."
- id: availability
  points: 4
  goal: At least four Pods are ready at every moment.
  field: spec.strategy
  after: [readiness]
  explanation: At least four Pods were ready at every moment.
  feedback: By default, 25% of the replicas may be unavailable.
  do:
  - run: 2m
  expect:
  - ready_pods: {selector: app=$(app), at_least: 4}
  hints:
  - If no replica may be unavailable, the rollout needs room for one additional Pod.
  - "Set `maxUnavailable: 0` under `strategy.rollingUpdate`."
- id: surge
  points: 3
  goal: There are never more than five Pods, not counting terminating ones.
  field: spec.strategy
  after: [availability]
  explanation: The rollout used only one additional Pod.
  feedback: "`maxSurge` limits the additional Pods, and a percentage is rounded up."
  do:
  - run: 10s
  expect:
  - count: {kind: Pod, selector: app=$(app), equals: 5}
  hints:
  - One field of the strategy limits the additional Pods.
  - "Set `maxSurge: 1` under `strategy.rollingUpdate`."

solution: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: $(app)
  spec:
    replicas: 4
    strategy:
      rollingUpdate:
        maxSurge: 1
        maxUnavailable: 0
    selector:
      matchLabels:
        app: $(app)
    template:
      metadata:
        labels:
          app: $(app)
      spec:
        containers:
          - name: main
            image: registry.example/$(app):2.0
            readinessProbe:
              httpGet:
                port: $(port)
              initialDelaySeconds: 20
              periodSeconds: 5
walkthrough:
- fix: The strategy adds one Pod before it removes one, and the probe keeps a new Pod unready for its first 20 seconds.
- verify: During the rollout, four Pods are ready, and a fifth is starting.
  run: kubectl get pods
  shows: 1/1 Running
- verify: All four are up to date.
  minutes: 1
  run: kubectl get deployment $(app)
  shows: 4/4 4 4
alternatives:
- description: A TCP probe also works, and 25% of four replicas is one.
  answer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(app)}
    spec:
      replicas: 4
      strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 25%, maxUnavailable: 0}}
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app)}}
        spec:
          containers:
          - name: main
            image: registry.example/$(app):2.0
            readinessProbe: {tcpSocket: {port: $(port)}, initialDelaySeconds: 20, periodSeconds: 5}
- description: The port can be named. 1% is rounded up to one for maxSurge and down to zero for maxUnavailable.
  answer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(app)}
    spec:
      replicas: 4
      strategy: {rollingUpdate: {maxSurge: 1%, maxUnavailable: 1%}}
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app)}}
        spec:
          containers:
          - name: main
            image: registry.example/$(app):2.0
            ports: [{name: http, containerPort: $(port)}]
            readinessProbe: {httpGet: {port: http}, initialDelaySeconds: 20, periodSeconds: 2}
- description: A startup probe also delays readiness.
  answer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: $(app)
    spec:
      replicas: 4
      strategy:
        rollingUpdate:
          maxSurge: 1
          maxUnavailable: 0
      selector:
        matchLabels:
          app: $(app)
      template:
        metadata:
          labels:
            app: $(app)
        spec:
          containers:
            - name: main
              image: registry.example/$(app):2.0
              startupProbe:
                httpGet:
                  port: $(port)
                initialDelaySeconds: 20
                periodSeconds: 5
wrong_answers:
- answer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(app)}
    spec:
      replicas: 4
      strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app)}}
        spec: {containers: [{name: main, image: "registry.example/$(app):2.0"}]}
  fails: readiness
  misconception: Kubernetes knows without a probe when a program can serve requests.
- answer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(app)}
    spec:
      replicas: 4
      minReadySeconds: 20
      strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app)}}
        spec: {containers: [{name: main, image: "registry.example/$(app):2.0"}]}
  fails: readiness
  misconception: minReadySeconds keeps traffic away from a new Pod.
- answer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(app)}
    spec:
      replicas: 4
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app)}}
        spec:
          containers:
          - name: main
            image: registry.example/$(app):2.0
            readinessProbe: {httpGet: {port: $(port)}, initialDelaySeconds: 20, periodSeconds: 5}
  fails: availability
  misconception: By default, a rolling update keeps all replicas available.
- answer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(app)}
    spec:
      replicas: 4
      strategy: {rollingUpdate: {maxSurge: 100%, maxUnavailable: 0}}
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app)}}
        spec:
          containers:
          - name: main
            image: registry.example/$(app):2.0
            readinessProbe: {httpGet: {port: $(port)}, initialDelaySeconds: 20, periodSeconds: 5}
  fails: surge
  misconception: maxSurge does not affect the number of Pods.
- answer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(app)}
    spec:
      replicas: 4
      strategy: {type: Recreate}
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app)}}
        spec:
          containers:
          - name: main
            image: registry.example/$(app):2.0
            readinessProbe: {httpGet: {port: $(port)}, initialDelaySeconds: 20, periodSeconds: 5}
  fails: availability
  misconception: Recreate updates a Deployment without downtime.
equivalent_mutants:
- {mutation: drop spec.strategy.rollingUpdate.maxSurge, reason: "The default, 25% of four replicas, is one."}
- {mutation: "set spec.template.spec.containers[0].name to *", reason: The container's name does not matter.}
- mutation: set spec.template.spec.containers[0].readinessProbe.initialDelaySeconds to *
  reason: A delay of one more second meets the requirements.
- mutation: drop spec.template.spec.containers[0].readinessProbe.periodSeconds
  reason: The default period also meets the requirements.
- mutation: set spec.template.spec.containers[0].readinessProbe.periodSeconds to *
  reason: The first probe succeeds, so the period does not matter.
