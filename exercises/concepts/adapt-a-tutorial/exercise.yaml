title: Adapt a tutorial's manifest to the shop
type: exercise
minutes: 20
objectives:
- Tell a Pod that cannot start from a ready Pod that does not work.
- Make a Service forward to the port on which the container listens.
variables:
  app: [gallery, storefront, shop]
  count: [2, 4, 3]
task: |
  Theo wants to run the shop on a new cluster. He has copied a Deployment and a Service from a tutorial, and so far has only renamed
  them to `$(app)`. Finish his work.

  The shop's image is `photo-shop`, and its releases have the tags `1.0`, `2.0` and `2.1`. Nobody remembers whether all of them work, or
  which port they listen on. The shop logs its port when it starts, but only a request shows whether it works.

  Run the shop with its own command, in one container. Do not tie it to a node, or give it the group root.
starter: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: $(app)
  spec:
    replicas: $(count)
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
            image: my-app:v1
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: $(app)
  spec:
    selector:
      app: $(app)
    ports:
      - port: 80
        targetPort: 9376
opening:
- kubectl apply -f answer.yaml
- kubectl get pods,services
cluster: {nodes: 2, images: {my-app: {pull: fails}}, start_delays: false}
parts:
- type: manifest
  kinds: [Deployment, Service]
rules:
  allow: [{kind: Deployment}]
  limits:
  - {says: "Run the shop with its own command, in one container", rule: [containers, command]}
  - {says: "Do not tie it to a node, or give it the group root", rule: [maintenance, security]}
wait: 5m
goals:
- id: available
  points: 4
  goal: The Deployment `$(app)` has $(count) ready replicas of the shop.
  field: spec.template.spec.containers[0].image
  explanation: All replicas run the shop and are ready.
  feedback: The events of a Pod say whether its image can be pulled.
  expect:
  - condition: {kind: Deployment, name: $(app), type: Available}
  - field: {kind: Deployment, name: $(app), path: status.readyReplicas, equals: $(count)}
  - field:
      kind: Deployment
      name: $(app)
      path: spec.template.spec.containers[0].image
      matches: (docker.io/)?(library/)?photo-shop:.*
  hints:
  - Read why the Pods do not start in `kubectl events --types=Warning`.
  - "The image from the tutorial does not exist. Use `photo-shop` with one of its tags."
- id: reachable
  points: 4
  goal: Another Pod gets the gallery from `http://$(app)`.
  explanation: The Service returns the gallery.
  feedback: A Service forwards to its `targetPort`, on which the program must listen. A Pod can be ready and still answer with errors.
  do:
  - kubectl: run client --image=busybox:1.37 -- sleep 3600
  - kubectl: {command: "exec client -- wget -qO- -T 2 http://$(app)", may_fail: true}
  expect:
  - output: {contains: "Pictures: alps"}
  hints:
  - Compare the endpoints in `kubectl describe service $(app)` with the port in `kubectl logs deployment/$(app)`.
  - "Use `targetPort: 8080`. If a request then gets the status 500, the log says what is wrong with that release."
- id: newest
  points: 4
  goal: It runs the newest release that can show the gallery.
  field: spec.template.spec.containers[0].image
  after: [reachable]
  explanation: Release 2.0 works, and 2.1 answers with errors although its Pods are ready.
  feedback: Only a request shows whether a release works.
  expect:
  - field: {kind: Deployment, name: $(app), path: "spec.template.spec.containers[0].image", equals: "photo-shop:2.0"}
  hints:
  - Try the releases from the newest to the oldest, and request the page from a test Pod each time.
  - Release 2.0 needs ten seconds to start, so do not give up on it at the first refused connection.

solution: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: $(app)
  spec:
    replicas: $(count)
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
            image: photo-shop:2.0
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: $(app)
  spec:
    selector:
      app: $(app)
    ports:
      - port: 80
        targetPort: 8080
walkthrough:
- symptom: No Pod starts.
  run: kubectl get pods
  shows: 0/1
- diagnose: The image from the tutorial does not exist.
  run: kubectl events --types=Warning
  shows: Failed to pull
- fix: Try the newest release.
  edit: answer.yaml
  replace:
    my-app:v1: photo-shop:2.1
  run: kubectl apply -f answer.yaml
- diagnose: The shop listens on another port than the tutorial's program.
  run: kubectl logs deployment/$(app)
  shows: "8080"
- fix: "`targetPort` is the port of the container."
  edit: answer.yaml
  replace:
    "targetPort: 9376": "targetPort: 8080"
  run: kubectl apply -f answer.yaml
- diagnose: A request now arrives, but this release answers with an error.
  run: |
    kubectl run test --image=busybox:1.37 -- sleep infinity
    sleep 10
    kubectl exec test -- wget -qO- http://$(app)
  shows: "500"
- fix: Take the release before it.
- verify: The test Pod gets the gallery.
  run: kubectl exec test -- wget -qO- http://$(app)
  shows: "Pictures: alps"
alternatives:
- description: targetPort can be the name of a container port.
  answer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(app)}
    spec:
      replicas: $(count)
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app)}}
        spec: {containers: [{name: web, image: "photo-shop:2.0", ports: [{name: http, containerPort: 8080}]}]}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: $(app)}
    spec: {selector: {app: $(app)}, ports: [{port: 80, targetPort: http}]}
- description: A readiness probe keeps requests away while the release starts.
  replace: ["image: photo-shop:2.0", "image: photo-shop:2.0\n          readinessProbe: {httpGet: {path: /readyz, port: 8080}}"]
wrong_answers:
- replace: ["photo-shop:2.0", photo-shop]
  fails: [available, reachable]
  misconception: Every image has the tag latest.
- replace: ["photo-shop:2.0", "photo-shop:2.1"]
  fails: reachable
  misconception: A ready Pod always serves requests.
- replace: ["photo-shop:2.0", "photo-shop:1.0"]
  fails: newest
  misconception: A release that refuses connections while it starts is broken.
- answer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(app)}
    spec:
      replicas: $(count)
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app)}}
        spec: {containers: [{name: main, image: "photo-shop:2.0", ports: [{containerPort: 9376}]}]}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: $(app)}
    spec: {selector: {app: $(app)}, ports: [{port: 80, targetPort: 9376}]}
  fails: reachable
  misconception: containerPort makes the program listen on that port.
equivalent_mutants:
- {mutation: "Deployment: set spec.template.spec.containers[0].name to *", reason: The container's name does not matter.}
