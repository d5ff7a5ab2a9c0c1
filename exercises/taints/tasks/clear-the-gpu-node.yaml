title: Clear the GPU node
variables:
  name: [web, storefront, frontend]
  node: [gpu-1, gpu-4, gpu-7]
task: The new GPU node has been in the cluster for ten minutes, and web servers have already moved in.
cluster:
  nodes: [cpu-1, $(node)]
setup:
- kubectl: create deployment $(name) --image=nginx:1.27 --replicas=4
- run: 10m
opening:
- kubectl get pods -o wide
rules:
  allow:
  - kind: Node
    name: $(node)
    fields: [spec.taints]
  - {kind: Pod}
  - kind: Deployment
    name: $(name)
    fields: [spec.template.metadata.annotations]
goals:
- goal: "`$(node)` has the taint `gpu=true:NoSchedule`."
  feedback: "`kubectl describe node $(node)` lists the taints."
  expect:
  - field:
      kind: Node
      name: $(node)
      path: spec.taints
      includes: {key: gpu, value: "true", effect: NoSchedule}
  hints:
  - Add the taint first. Otherwise, new Pods can land on `$(node)` again.
  - The command has the form `kubectl taint nodes NODE KEY=VALUE:EFFECT`.
- goal: All four `$(name)` Pods run on `cpu-1`.
  after: [1]
  feedback: The taint applies only when a Pod is scheduled.
  expect:
  - count:
      kind: Pod
      selector: app=$(name)
      where: {spec.nodeName: cpu-1, status.phase: Running}
      equals: 4
  hints:
  - Look at `kubectl get pods -o wide`. `NoSchedule` does not move running Pods.
  - Replace the Pods with `kubectl rollout restart`.
solution: |-
  kubectl taint nodes $(node) gpu=true:NoSchedule
  kubectl rollout restart deployment/$(name)
walkthrough:
- fix: "`NoSchedule` affects only new Pods. So add the taint first, and then replace the Pods."
- verify: All of them run on `cpu-1`.
  run: kubectl get pods -o wide
  shows: Running*cpu-1
wrong_answers:
- answer: kubectl taint nodes $(node) gpu=true:NoSchedule
  fails: [2]
  misconception: NoSchedule removes running Pods.
