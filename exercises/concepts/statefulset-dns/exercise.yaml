title: Give StatefulSet Pods stable DNS names
type: exercise
minutes: 20
objectives:
- Run a StatefulSet whose Pods start in order.
- Provide DNS names for its Pods with a headless Service.
variables:
  app: [db, queue, ring]
  port: [5432, 6379, 7000]
task: |
  A replicated application has three members, which listen on port $(port) and must find each other by name. The manifest in the
  editor is incomplete, and it may need another object.

  Some fields of a StatefulSet cannot be updated, so delete it before you try a new version.
starter: |
  apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    name: $(app)
  spec:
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
            readinessProbe:
              tcpSocket:
                port: $(port)
              initialDelaySeconds: 10
opening:
- kubectl get statefulsets,services
cluster: {nodes: 2, images: {registry.example/$(app): {listens: [$(port)]}}, start_delays: false}
parts:
- type: manifest
  kinds: [StatefulSet, Service]
  subject: objects
wait: 0s
goals:
- id: members
  points: 3
  goal: Three Pods with the label `app=$(app)` are ready.
  field: spec.replicas
  explanation: Three Pods are ready.
  feedback: A StatefulSet names its Pods after itself, with a number.
  do:
  - run: 1m
  expect:
  - condition: {kind: Pod, name: $(app)-0, type: Ready}
  - condition: {kind: Pod, name: $(app)-1, type: Ready}
  - condition: {kind: Pod, name: $(app)-2, type: Ready}
  - count: {kind: Pod, selector: app=$(app), equals: 3}
  hints:
  - Which kind of workload gives its Pods stable names?
  - "Write a StatefulSet with `replicas: 3`, and the label `app: $(app)` in its selector and its template."
- id: order
  points: 2
  goal: Each Pod starts only after the previous one has passed its readiness probe.
  field: spec.podManagementPolicy
  after: [members]
  explanation: The Pods start one after another.
  feedback: The Pod management policy decides whether a Pod waits for the previous one.
  do:
  - run: 5s
  expect:
  - count: {kind: Pod, selector: app=$(app), equals: 1}
  hints:
  - By default, a StatefulSet waits for each Pod to be ready. Keep that `podManagementPolicy`, and the readiness probe.
- id: pod-names
  points: 4
  goal: The Pods have the DNS names `$(app)-0.$(app)`, `$(app)-1.$(app)` and `$(app)-2.$(app)`.
  field: spec.serviceName
  after: [members]
  explanation: Each Pod has its own DNS name.
  feedback: The Pods' DNS names need a Service, and the StatefulSet must name it.
  do:
  - run: 1m
  expect:
  - dns: {namespace: default, host: $(app)-0.$(app), resolves: {pod_ips_of: [$(app)-0]}}
  - dns: {namespace: default, host: $(app)-1.$(app), resolves: {pod_ips_of: [$(app)-1]}}
  - dns: {namespace: default, host: $(app)-2.$(app), resolves: {pod_ips_of: [$(app)-2]}}
  hints:
  - A StatefulSet numbers its Pods, but the DNS names come from a Service that you must create.
  - The StatefulSet's `serviceName` must be the name of a headless Service that selects its Pods.
  - >-
    Add a Service named `$(app)` with `clusterIP: None` and the selector `app: $(app)`. In the StatefulSet, set `serviceName: $(app)`
    and `replicas: 3`.
- id: headless
  points: 1
  goal: The name `$(app)` resolves to the addresses of all three Pods.
  field: spec.clusterIP
  after: [pod-names]
  explanation: The Service's name resolves to the addresses of all Pods.
  feedback: The name of a Service resolves to its cluster IP, unless it is headless.
  do:
  - run: 1m
  expect:
  - dns: {namespace: default, host: $(app), resolves: {pod_ips_of: [$(app)-0, $(app)-1, $(app)-2]}}
  hints:
  - An ordinary Service resolves to one virtual address.
  - "Make the Service headless with `clusterIP: None`."
- id: replacement
  points: 2
  goal: A Pod that replaces a deleted one gets the same DNS name.
  after: [pod-names]
  explanation: A replacement Pod has the same DNS name.
  feedback: Only a StatefulSet gives a replacement the same name.
  do:
  - run: 1m
  - kubectl: delete pod $(app)-1
  - run: 20s
  expect:
  - condition: {kind: Pod, name: $(app)-1, type: Ready}
  - dns: {namespace: default, host: $(app)-1.$(app), resolves: {pod_ips_of: [$(app)-1]}}
  hints:
  - Only a StatefulSet gives a replacement the name of the old Pod.

solution: |
  apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    name: $(app)
  spec:
    serviceName: $(app)
    replicas: 3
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
            readinessProbe:
              tcpSocket:
                port: $(port)
              initialDelaySeconds: 10
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: $(app)
  spec:
    clusterIP: None
    selector:
      app: $(app)
    ports:
      - port: $(port)
walkthrough:
- fix: The DNS names come from a headless Service, which the StatefulSet names in `serviceName`.
- verify: A test Pod can look up one member.
  minutes: 2
  run: |
    kubectl run test --image=busybox:1.37 -- sleep infinity
    sleep 10
    kubectl exec test -- nslookup $(app)-1.$(app).default.svc.cluster.local
  shows: "Address: 10.244"
alternatives:
- description: A headless Service needs no port, and the order of the documents does not matter.
  answer: |
    apiVersion: v1
    kind: Service
    metadata: {name: $(app)}
    spec: {clusterIP: None, selector: {app: $(app)}}
    ---
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: $(app)}
    spec:
      serviceName: $(app)
      replicas: 3
      podManagementPolicy: OrderedReady
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app)}}
        spec:
          containers:
          - {name: main, image: "registry.example/$(app):1.0", readinessProbe: {tcpSocket: {port: $(port)}, initialDelaySeconds: 10}}
- description: The Service may also publish Pods that are not ready yet.
  answer: |
    apiVersion: v1
    kind: Service
    metadata: {name: $(app)}
    spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: $(app)}, ports: [{name: main, port: $(port)}]}
    ---
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: $(app)}
    spec:
      serviceName: $(app)
      replicas: 3
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app)}}
        spec:
          containers:
          - {name: main, image: "registry.example/$(app):1.0", readinessProbe: {tcpSocket: {port: $(port)}, initialDelaySeconds: 10}}
wrong_answers:
- answer: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: $(app)}
    spec:
      serviceName: $(app)
      replicas: 3
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app)}}
        spec:
          containers:
          - {name: main, image: "registry.example/$(app):1.0", readinessProbe: {tcpSocket: {port: $(port)}, initialDelaySeconds: 10}}
  fails: pod-names
  misconception: A StatefulSet creates the Service that it names.
- answer: |
    apiVersion: v1
    kind: Service
    metadata: {name: $(app)}
    spec: {clusterIP: None, selector: {app: $(app)}}
    ---
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: $(app)}
    spec:
      replicas: 3
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app)}}
        spec:
          containers:
          - {name: main, image: "registry.example/$(app):1.0", readinessProbe: {tcpSocket: {port: $(port)}, initialDelaySeconds: 10}}
  fails: pod-names
  misconception: A Service with the same name is enough without serviceName.
- answer: |
    apiVersion: v1
    kind: Service
    metadata: {name: $(app)}
    spec: {selector: {app: $(app)}, ports: [{port: $(port)}]}
    ---
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: $(app)}
    spec:
      serviceName: $(app)
      replicas: 3
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app)}}
        spec:
          containers:
          - {name: main, image: "registry.example/$(app):1.0", readinessProbe: {tcpSocket: {port: $(port)}, initialDelaySeconds: 10}}
  fails: headless
  misconception: A StatefulSet's Service does not need to be headless.
- answer: |
    apiVersion: v1
    kind: Service
    metadata: {name: $(app)}
    spec: {clusterIP: None, selector: {app: $(app)}}
    ---
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: $(app)}
    spec:
      serviceName: $(app)
      replicas: 3
      podManagementPolicy: Parallel
      selector: {matchLabels: {app: $(app)}}
      template:
        metadata: {labels: {app: $(app)}}
        spec:
          containers:
          - {name: main, image: "registry.example/$(app):1.0", readinessProbe: {tcpSocket: {port: $(port)}, initialDelaySeconds: 10}}
  fails: order
  misconception: The Parallel policy keeps the start order.
equivalent_mutants:
- {mutation: "Service: drop spec.ports*", reason: A headless Service needs no port for DNS names.}
- {mutation: "Service: set spec.ports[0].port to *", reason: The port does not affect DNS names.}
- {mutation: "StatefulSet: set spec.template.spec.containers[0].name to *", reason: The container's name does not matter.}
