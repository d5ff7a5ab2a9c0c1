title: Fix an image and a target port
type: exercise
minutes: 20
objectives:
- Choose an image that exists and has a fixed tag.
- Make a Service forward to the port on which the container listens.
variables:
  app: [my-app, demo-app, hello-app]
  count: [2, 3, 4]
task: |
  The Deployment `$(app)` and its Service were copied from a tutorial, and they do not work. They should serve the welcome page of
  nginx, which listens on port 80.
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
            image: $(app):v1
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
cluster: {nodes: 2, images: {$(app): {pull: fails}}, start_delays: false}
parts:
- type: manifest
  kinds: [Deployment, Service]
rules:
  allow: [{kind: Deployment}]
wait: 5m
goals:
- id: available
  points: 4
  goal: The Deployment `$(app)` has $(count) ready replicas of the public `nginx` image.
  field: spec.template.spec.containers[0].image
  explanation: All replicas run nginx and are ready.
  feedback: The events of a Pod say whether its image can be pulled.
  expect:
  - condition: {kind: Deployment, name: $(app), type: Available}
  - field: {kind: Deployment, name: $(app), path: status.readyReplicas, equals: $(count)}
  - field:
      kind: Deployment
      name: $(app)
      path: spec.template.spec.containers[0].image
      matches: (docker.io/)?(library/)?nginx([:@].*)?
  hints:
  - Read why the Pods do not start in `kubectl events --types=Warning`.
  - "The image from the tutorial does not exist. Use `image: nginx:1.27`."
- id: reachable
  points: 4
  goal: "`http://$(app)` returns the nginx welcome page."
  field: spec.ports
  after: [available]
  explanation: The Service returns the nginx welcome page.
  feedback: A Service forwards to its `targetPort`, on which the program must listen.
  do:
  - kubectl: run client --image=busybox:1.37 -- sleep 3600
  - kubectl: {command: "exec client -- wget -qO- -T 2 http://$(app)", may_fail: true}
  expect:
  - output: {contains: Welcome to nginx}
  hints:
  - Compare the endpoints in `kubectl describe service $(app)` with the port of nginx.
  - "A Service's `targetPort` is the port on which the container listens. Use `targetPort: 80`."
- id: fixed-tag
  points: 4
  goal: The image's tag is a version number, so that a rollback can return to this version.
  field: spec.template.spec.containers[0].image
  after: [available]
  explanation: The image has a fixed tag, so a rollback returns to the same version.
  feedback: A tag such as `latest` can point to another version after a rollback.
  expect:
  - field:
      kind: Deployment
      name: $(app)
      path: spec.template.spec.containers[0].image
      matches: .*nginx(:[0-9].*|.*@sha256:.*)
  hints:
  - An image without a tag means `latest`.
  - Add a version, as in `nginx:1.27`.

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
            image: nginx:1.27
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
        targetPort: 80
walkthrough:
- symptom: No Pod starts.
  run: kubectl get pods
  shows: 0/1
- diagnose: The image from the tutorial does not exist.
  run: kubectl events --types=Warning
  shows: Failed to pull
- fix: Use nginx, with a version.
  edit: answer.yaml
  replace:
    $(app):v1: nginx:1.27
  run: kubectl apply -f answer.yaml
- diagnose: The Service has endpoints now, but not with port 80, on which nginx listens.
  run: kubectl describe service $(app)
  shows: "9376"
- fix: "`targetPort` is the port of the container."
- verify: A test Pod gets the page.
  run: |
    kubectl run test --image=busybox:1.37 -- sleep infinity
    sleep 10
    kubectl exec test -- wget -qO- http://$(app)
  shows: <title>Welcome
alternatives:
- description: targetPort defaults to the value of port.
  answer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(app)}
    spec:
      replicas: $(count)
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app)}}
        spec: {containers: [{name: main, image: "nginx:1.28"}]}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: $(app)}
    spec: {selector: {app: $(app)}, ports: [{port: 80}]}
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
        spec: {containers: [{name: web, image: "nginx:1.27.5", ports: [{name: http, containerPort: 80}]}]}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: $(app)}
    spec: {selector: {app: $(app)}, ports: [{port: 80, targetPort: http}]}
- description: A fully qualified image with a fixed tag may be pulled at every start.
  answer: |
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
              image: docker.io/library/nginx:1.27-alpine
              imagePullPolicy: Always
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
          targetPort: 80
wrong_answers:
- answer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(app)}
    spec:
      replicas: $(count)
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app)}}
        spec: {containers: [{name: main, image: "$(app):v2"}]}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: $(app)}
    spec: {selector: {app: $(app)}, ports: [{port: 80, targetPort: 80}]}
  fails: available
  misconception: Any image that a manifest names exists.
- answer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(app)}
    spec:
      replicas: $(count)
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app)}}
        spec: {containers: [{name: main, image: "nginx:latest"}]}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: $(app)}
    spec: {selector: {app: $(app)}, ports: [{port: 80, targetPort: 80}]}
  fails: fixed-tag
  misconception: The tag latest identifies a version.
- answer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(app)}
    spec:
      replicas: $(count)
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app)}}
        spec: {containers: [{name: main, image: nginx}]}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: $(app)}
    spec: {selector: {app: $(app)}, ports: [{port: 80, targetPort: 80}]}
  fails: fixed-tag
  misconception: An image without a tag always means the same version.
- answer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(app)}
    spec:
      replicas: $(count)
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app)}}
        spec: {containers: [{name: main, image: "nginx:1.27", ports: [{containerPort: 9376}]}]}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: $(app)}
    spec: {selector: {app: $(app)}, ports: [{port: 80, targetPort: 9376}]}
  fails: reachable
  misconception: containerPort makes the program listen on that port.
- answer: |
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
              image: httpd:2.4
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
          targetPort: 80
  fails: available
  misconception: Any web server that starts is the right application.
- answer: |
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
              image: nginx:1.27
              command: [sleep, infinity]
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
          targetPort: 80
  fails: reachable
  misconception: A ready Pod always serves requests.
equivalent_mutants:
- {mutation: "Deployment: set spec.template.spec.containers[0].name to *", reason: The container's name does not matter.}
- {mutation: "Service: drop spec.ports[0].targetPort", reason: targetPort defaults to the value of port.}
- {mutation: "Service: set spec.ports[0].targetPort to 0", reason: A targetPort of 0 counts as unset.}
