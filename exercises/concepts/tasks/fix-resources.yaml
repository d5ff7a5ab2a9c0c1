title: Diagnose two workloads
diagnosis: true
variables:
  name: [search, finder, lookup]
  second: [resizer, encoder, cropper]
task: The Deployments `$(name)` and `$(second)` do not work, for different reasons. `$(name)` needs half a core. `$(second)` uses 250 MiB, and must keep a memory limit of at most 512 MiB.
given:
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: $(name)}
  spec:
    selector: {matchLabels: {app: $(name)}}
    template:
      metadata: {labels: {app: $(name)}}
      spec: {containers: [{name: main, image: "nginx:1.27", resources: {requests: {cpu: "500"}}}]}
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: $(second)}
  spec:
    selector: {matchLabels: {app: $(second)}}
    template:
      metadata: {labels: {app: $(second)}}
      spec:
        containers:
        - {name: main, image: polinux/stress, command: [stress, --vm, "1", --vm-bytes, 250M], resources: {limits: {memory: 100Mi}}}
setup: [{run: 1m}]
opening: [kubectl get pods]
rules:
  allow: [{kind: Deployment}, {kind: Pod}]
goals:
- goal: "`$(name)` is ready and reserves half a core."
  feedback: Read the events of its Pod. `kubectl edit deployment $(name)` opens the Deployment in the editor.
  expect:
  - field: {kind: Deployment, name: $(name), path: status.readyReplicas, equals: 1}
  - field: {kind: Deployment, name: $(name), path: "spec.template.spec.containers[0].resources.requests.cpu", equals: 500m}
  hints: &hints
  - There is no file this time. `kubectl edit deployment NAME` opens a live object in the editor, and saving applies it.
  - "`kubectl set resources deployment NAME --requests=cpu=... --limits=memory=...` does the same with one command."
- goal: "`$(second)` is ready and still uses 250 MiB, with a memory limit of at most 512 MiB."
  feedback: Look at the `Last State` of its container.
  expect:
  - count: {kind: Pod, selector: app=$(second), where: {"status.containerStatuses[0].restartCount": 0, "status.containerStatuses[0].ready": true}, equals: 1}
  - field: {kind: Deployment, name: $(second), path: "spec.template.spec.containers[0].resources.limits.memory", matches: "([1-4][0-9][0-9]|50[0-9]|51[0-2])Mi?"}
  - field: {kind: Deployment, name: $(second), path: "spec.template.spec.containers[0].command", includes: 250M}
  hints: *hints
solution: |
  kubectl set resources deployment $(name) --requests=cpu=500m
  kubectl set resources deployment $(second) --limits=memory=384Mi
wrong_answers:
- answer: |
    kubectl set resources deployment $(name) --requests=cpu=500m
    kubectl get deployment $(second) -o yaml | sed s/250M/50M/ | kubectl replace -f -
  fails: [2]
  misconception: The program must adapt to its limit.
