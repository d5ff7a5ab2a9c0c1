title: Repair a Service that does not respond
type: exercise
minutes: 15
objectives:
- Diagnose a Service by its selector, endpoints and target port.
- Select exactly the Pods of one application.
variables:
  app: [cart, search, mail]
  fault:
  - {name: selector, selector: run, target: http}
  - {name: port-name, selector: app, target: htpp}
  - {name: port-number, selector: app, target: 9376}
task: |
  The three Pods of the Deployment `$(app)` are ready, and their container listens on port 8080. However, requests to port 80 of the
  Service `$(app)` fail. The Deployments are correct, so change only the Service.
starter: |
  apiVersion: v1
  kind: Service
  metadata:
    name: $(app)
  spec:
    selector:
      $(fault.selector): $(app)
    ports:
      - name: web
        port: 80
        targetPort: $(fault.target)
opening:
- kubectl get pods --show-labels
- kubectl describe service $(app)
cluster: {nodes: 2, images: {"registry.example/$(app):3.1": {listens: [8080]}}, start_delays: false}
setup:
- apply:
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(app)}
    spec:
      replicas: 3
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app), tier: backend}}
        spec:
          containers: [{name: main, image: "registry.example/$(app):3.1", ports: [{name: http, containerPort: 8080}]}]
- apply:
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(app)-preview}
    spec:
      replicas: 3
      selector: {matchLabels: {app: $(app)-preview}}
      template:
        metadata: {labels: {app: $(app)-preview, tier: backend}}
        spec:
          containers: [{name: main, image: "registry.example/$(app):3.1", ports: [{name: http, containerPort: 8080}]}]
- apply:
    apiVersion: v1
    kind: Service
    metadata: {name: $(app)}
    spec: {selector: {$(fault.selector): $(app)}, ports: [{name: web, port: 80, targetPort: $(fault.target)}]}
- run: 10s
parts:
- type: manifest
  kinds: [Service]
goals:
- id: reachable
  points: 5
  goal: Port 80 of the Service `$(app)` forwards to the three Pods.
  field: spec
  explanation: Port 80 of the Service forwards to ready Pods, on the port where they listen.
  feedback: A Service forwards to the `targetPort` of the ready Pods that its selector matches.
  do:
  - kubectl: run client --image=busybox:1.37 -- sleep 3600
  - kubectl: {command: "exec client -- wget --spider -T 2 http://$(app)", may_fail: true}
  expect:
  - count:
      kind: EndpointSlice
      selector: kubernetes.io/service-name=$(app)
      where: {"endpoints[2].conditions.ready": true}
      equals: 1
  - output: {exit: 0}
  hints:
  - "`kubectl describe service $(app)` shows the selector, the target port and the endpoints. Compare them with `kubectl describe pods`."
  - The selector must match the labels of the Pods. A `targetPort` that is not a number must be the name of a container port.
  - "Use the selector `app: $(app)` and `targetPort: 8080`."
- id: right-pods
  points: 5
  goal: The Service also selects the new Pods after a rollout, and never those of `$(app)-preview`.
  after: [reachable]
  explanation: The Service selects only the Pods of `$(app)`, also after a rollout.
  feedback: A selector matches every Pod that has its labels, and `pod-template-hash` changes with each rollout.
  field: spec.selector
  do:
  - check:
    - count:
        kind: EndpointSlice
        selector: kubernetes.io/service-name=$(app)
        where: {"endpoints[3].conditions.ready": true}
        equals: 0
  - kubectl: scale deployment $(app)-preview --replicas=0
  - kubectl: rollout restart deployment $(app)
  - run: 2m
  expect:
  - count:
      kind: EndpointSlice
      selector: kubernetes.io/service-name=$(app)
      where: {"endpoints[2].conditions.ready": true}
      equals: 1
  hints:
  - In `kubectl get pods --show-labels`, which label stays the same in a rollout, and differs for the preview?
  - "Select only `app: $(app)`."

solution: |
  apiVersion: v1
  kind: Service
  metadata:
    name: $(app)
  spec:
    selector:
      app: $(app)
    ports:
      - name: web
        port: 80
        targetPort: http
walkthrough:
- symptom: The Service has no endpoints with port 8080. Note its selector and its target port.
  run: kubectl describe service $(app)
  shows: ["Selector:", "TargetPort:", "Endpoints:"]
- diagnose: Compare them with the labels and the port of the Pod template.
  run: kubectl describe deployment $(app)
  shows: ["Labels:*app=", "Port: 8080"]
- fix: The selector has the wrong key.
  when: selector
- fix: A target port that is not a number must be the exact name of a container port.
  when: port-name
- fix: Nothing listens on that port. Use the name of the container's port, or its number.
  when: port-number
- verify: All three Pods are endpoints.
  run: kubectl describe service $(app)
  shows: Endpoints:*8080
alternatives:
- description: The target port can be a number.
  answer: |
    apiVersion: v1
    kind: Service
    metadata: {name: $(app)}
    spec:
      selector: {app: $(app)}
      ports: [{name: web, port: 80, targetPort: 8080}]
- description: The type and the protocol can be stated.
  answer: |
    apiVersion: v1
    kind: Service
    metadata: {name: $(app)}
    spec:
      type: ClusterIP
      selector: {app: $(app)}
      ports: [{name: web, port: 80, targetPort: 8080, protocol: TCP}]
wrong_answers:
- answer: |
    apiVersion: v1
    kind: Service
    metadata: {name: $(app)}
    spec:
      selector: {name: $(app)}
      ports: [{name: web, port: 80, targetPort: 8080}]
  fails: reachable
  misconception: A Service selects a Deployment by its name.
- answer: |
    apiVersion: v1
    kind: Service
    metadata: {name: $(app)}
    spec:
      selector: {app: $(app)}
      ports: [{name: web, port: 80}]
  fails: reachable
  misconception: A Service detects the port on which the Pods listen.
- answer: |
    apiVersion: v1
    kind: Service
    metadata: {name: $(app)}
    spec:
      selector: {app: $(app)}
      ports: [{name: web, port: 80, targetPort: web}]
  fails: reachable
  misconception: targetPort is the name of the Service's own port.
- answer: |
    apiVersion: v1
    kind: Service
    metadata: {name: $(app)}
    spec:
      selector: {app: $(app)}
      ports: [{name: web, port: 8080, targetPort: 8080}]
  fails: reachable
  misconception: A Service must use the same port as its Pods.
- answer: |
    apiVersion: v1
    kind: Service
    metadata:
      name: $(app)
    spec:
      selector:
        tier: backend
      ports:
        - name: web
          port: 80
          targetPort: http
  fails: right-pods
  misconception: Any label that the Pods have is a suitable selector.
- answer: |
    apiVersion: v1
    kind: Service
    metadata:
      name: $(app)
    spec:
      selector:
        app: $(app)-preview
      ports:
        - name: web
          port: 80
          targetPort: http
  fails: right-pods
  misconception: A Service is correct as soon as it has endpoints.
equivalent_mutants:
- {mutation: "drop spec.ports[0].name", reason: A Service with one port does not need a port name.}
- {mutation: "set spec.ports[0].name to *", reason: The name of the Service's port does not matter.}
