title: Diagnose two workloads
diagnosis: true
variables:
  name: [search, finder, lookup]
  second: [resizer, encoder, cropper]
  fault:
  - {name: cpu-unit, share: half, cpu: 500m, resources: {requests: {cpu: "500"}}, fix: --requests=cpu=500m, limit: 100Mi}
  - {name: memory-unit, share: a quarter of, cpu: 250m, resources: {requests: {cpu: 250m, memory: 256Gi}}, fix: --requests=memory=256Mi, limit: 250M}
  - {name: limit-only, share: a tenth of, cpu: 100m, resources: {limits: {cpu: "64"}}, fix: --requests=cpu=100m, limit: 128Mi}
task: The Deployments `$(name)` and `$(second)` do not work, for different reasons. `$(name)` needs $(fault.share) a core and at most 256 MiB. `$(second)` uses 250 MiB, and must keep a memory limit of at most 512 MiB.
given:
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: $(name)}
  spec:
    selector: {matchLabels: {app: $(name)}}
    template:
      metadata: {labels: {app: $(name)}}
      spec: {containers: [{name: main, image: "nginx:1.27", resources: $(fault.resources)}]}
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: $(second)}
  spec:
    selector: {matchLabels: {app: $(second)}}
    template:
      metadata: {labels: {app: $(second)}}
      spec:
        containers:
        - {name: main, image: polinux/stress, command: [stress, --vm, "1", --vm-bytes, 250M], resources: {limits: {memory: $(fault.limit)}}}
setup: [{run: 1m}]
opening: [kubectl get pods]
rules:
  allow: [{kind: Deployment}, {kind: Pod}]
goals:
- goal: "`$(name)` is ready and reserves $(fault.share) a core."
  feedback: Read the events of its Pod. `kubectl edit deployment $(name)` opens the Deployment in the editor.
  expect:
  - field: {kind: Deployment, name: $(name), path: status.readyReplicas, equals: 1}
  - field: {kind: Deployment, name: $(name), path: "spec.template.spec.containers[0].resources.requests.cpu", equals: $(fault.cpu)}
  hints:
  - Compare the event in `kubectl describe pod -l app=$(name)` with the Pod's `Requests`.
  - when: [cpu-unit, memory-unit]
    hint: One request has the wrong unit. Correct it with `kubectl edit deployment $(name)`; saving applies the change.
  - when: limit-only
    hint: Without a request, a container reserves its limit. Add a request with `kubectl edit deployment $(name)`; saving applies the change.
- goal: "`$(second)` is ready and still uses 250 MiB, with a memory limit of at most 512 MiB."
  feedback: Look at the `Last State` of its container.
  expect:
  - count: {kind: Pod, selector: app=$(second), where: {"status.containerStatuses[0].restartCount": 0, "status.containerStatuses[0].ready": true}, equals: 1}
  - field: {kind: Deployment, name: $(second), path: "spec.template.spec.containers[0].resources.limits.memory", matches: "([1-4][0-9][0-9]|50[0-9]|51[0-2])Mi?"}
  - field: {kind: Deployment, name: $(second), path: "spec.template.spec.containers[0].command", includes: 250M}
  hints:
  - Read `Last State` and `Limits` in `kubectl describe pod -l app=$(second)`.
  - The memory limit must be above 250Mi. Raise it with `kubectl edit deployment $(second)`.
solution: |
  kubectl set resources deployment $(name) $(fault.fix)
  kubectl set resources deployment $(second) --limits=memory=384Mi
walkthrough:
- symptom: One Pod has no node, and the other keeps restarting.
  run: kubectl get pods
  shows: 0/1
- diagnose: No node has enough CPU. Without the suffix `m`, the request means 500 whole cores.
  when: cpu-unit
  run: kubectl describe pod -l app=$(name)
  shows: ["cpu: 500", "Insufficient cpu"]
- fix: Half a core is 500 millicores. Change the Deployment, which then replaces its Pod.
  when: cpu-unit
  run: kubectl edit deployment $(name)
  replace:
    'cpu: "500"': "cpu: 500m"
- diagnose: No node has enough memory. The request says `Gi` where `Mi` was meant.
  when: memory-unit
  run: kubectl describe pod -l app=$(name)
  shows: ["memory: 256Gi", "Insufficient memory"]
- fix: Correct the unit in the Deployment, which then replaces its Pod.
  when: memory-unit
  run: kubectl edit deployment $(name)
  replace:
    "memory: 256Gi": "memory: 256Mi"
- diagnose: No node has enough CPU. The Deployment sets only a limit of 64 cores, and a missing request is copied from the limit.
  when: limit-only
  run: kubectl describe pod -l app=$(name)
  shows: ["cpu: 64", "Insufficient cpu"]
- fix: Request what the container needs. The Deployment then replaces its Pod.
  when: limit-only
  run: kubectl edit deployment $(name)
  replace:
    "limits:": "requests:"
    'cpu: "64"': "cpu: 100m"
- diagnose: The other container was killed for using more memory than its limit. `$(fault.limit)` is less than the 250 MiB that it needs.
  run: kubectl describe pod -l app=$(second)
  shows: ["OOMKilled", "memory: $(fault.limit)"]
- fix: Raise the limit, with some room to spare.
  run: kubectl edit deployment $(second)
  replace:
    "memory: $(fault.limit)": "memory: 384Mi"
- verify: Both Pods run without restarts.
  run: kubectl get pods
  shows: 1/1 Running 0
wrong_answers:
- answer: |
    kubectl set resources deployment $(name) $(fault.fix)
    kubectl get deployment $(second) -o yaml | sed 's/- 250M/- 50M/' | kubectl replace -f -
  fails: [2]
  misconception: The program must adapt to its limit.
