title: Take over an incident
variables:
  name: [checkout, cashier, till]
task: >-
  It is two in the morning, and `$(name)` is slow. You have never seen this Deployment, but its owners have left notes on it.
given:
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: $(name)
    annotations:
      example.com/owner: Payments team
      example.com/status: healthy
      example.com/maintenance: Planned for last Tuesday
      example.com/runbook: |
        If $(name) is slow, run 5 replicas.
        Then set example.com/status to degraded, and remove any old maintenance note.
  spec:
    selector:
      matchLabels: {app: $(name)}
    template:
      metadata:
        labels: {app: $(name)}
      spec:
        containers:
        - {name: nginx, image: "nginx:1.27"}
setup:
- run: 1m
opening:
- kubectl get deployments
rules:
  allow:
  - kind: Deployment
    name: $(name)
    fields: [spec.replicas, metadata.annotations]
goals:
- goal: You have followed the first step of the runbook.
  feedback: "`kubectl describe` shows the annotations near the top."
  do:
  - shell: |
      [ "$(kubectl get deployment $(name) -o jsonpath='{.spec.replicas}')" = 5 ] && echo step done || echo step not done
  expect:
  - output: {stdout: step done}
  hints:
  - &hint-1 Run `kubectl describe deployment $(name) | head -n 15`.
  - The first step takes one `kubectl scale` command.
- goal: You have updated the annotations as it says, and kept the others.
  after: [1]
  feedback: kubectl protects an existing value, and a hyphen after a key removes it.
  expect:
  - field: {kind: Deployment, name: $(name), path: "metadata.annotations['example.com/status']", equals: degraded}
  - field: {kind: Deployment, name: $(name), path: "metadata.annotations['example.com/maintenance']", absent: true}
  - field:
      kind: Deployment
      name: $(name)
      path: metadata.annotations['example.com/runbook']
      contains: replicas
  - field:
      kind: Deployment
      name: $(name)
      path: metadata.annotations['example.com/owner']
      equals: Payments team
  hints:
  - *hint-1
  - Use `kubectl annotate`. Changing an existing value needs `--overwrite`.
solution: |-
  kubectl scale deployment $(name) --replicas=5
  kubectl annotate deployment $(name) example.com/status=degraded --overwrite
  kubectl annotate deployment $(name) example.com/maintenance-
walkthrough:
- diagnose: The owners' notes are annotations.
  run: kubectl describe deployment $(name) | head -n 15
  shows: ["example.com/runbook", "replicas", "Then set"]
- fix: Follow the runbook. `--overwrite` changes an annotation, and a hyphen after the key removes one.
- verify: The replicas and the status have changed.
  run: kubectl describe deployment $(name)
  shows: ["status: degraded", "Replicas:"]
