title: Get past a taint
diagnosis: true
variables:
  key: [accelerator, hardware, card]
  value: [a100, h100, l40]
  fault:
  - {name: no-toleration, key: $(key), value: $(value), other_taint: another=taint, tolerations: ""}
  - name: other-value
    key: $(key)
    value: $(value)-shared
    other_taint: example.com/$(key)=$(value)
    tolerations: &outdated "\n      tolerations:\n        - key: $(key)\n          operator: Equal\n          value: $(value)\n          effect: NoSchedule"
  - {name: other-key, key: example.com/$(key), value: $(value), other_taint: $(key)=$(value)-shared, tolerations: *outdated}
task: >-
  The Deployment `upscaler` enlarges photos on a GPU, but its Pod is `Pending`. Another team set up the GPU node and tainted it.
cluster:
  nodes:
  - cpu-1
  - name: gpu-1
    allocatable: {nvidia.com/gpu: 2}
    taints: ["$(fault.key)=$(fault.value):NoSchedule"]
files:
  upscaler.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: upscaler
    spec:
      replicas: 1
      selector:
        matchLabels:
          app: upscaler
      template:
        metadata:
          labels:
            app: upscaler
        spec:$(fault.tolerations)
          containers:
            - name: busybox
              image: busybox:1.37
              command:
                - sleep
                - infinity
              resources:
                limits:
                  nvidia.com/gpu: 1
opening:
- kubectl apply -f upscaler.yaml
- kubectl get pods
goals:
- goal: The scheduler has placed an `upscaler` Pod on `gpu-1`, where it runs.
  feedback: A toleration must match the taint's key, value and effect exactly. Compare them with `kubectl describe node gpu-1`.
  expect:
  - count:
      kind: Pod
      selector: app=upscaler
      where: {spec.nodeName: gpu-1, status.phase: Running}
      equals: 1
  # The Pod of an earlier template keeps running while that of the present one cannot be placed.
  - count: {kind: Pod, selector: app=upscaler, where: {status.phase: Pending}, equals: 0}
  - field: {kind: Deployment, name: upscaler, path: spec.template.spec.nodeName, absent: true}
  hints:
  - "`kubectl describe node gpu-1 | grep Taints` prints the taint as `KEY=VALUE:EFFECT`."
  - when: no-toleration
    hint: Add `tolerations` to the Pod template, with the same indentation as `containers`, and apply the file.
  - when: [other-value, other-key]
    hint: The whole key and the whole value of the toleration must equal those of the taint. Correct the file, and apply it.
- goal: The node keeps its taint.
  after: [1]
  feedback: A taint keeps all other Pods off the node, so removing it opens the node to everyone.
  expect:
  - field:
      kind: Node
      name: gpu-1
      path: spec.taints
      includes: {key: $(fault.key)}
  hints:
  - The taint belongs to the other team. Select Undo, and change the Pod template instead.
- goal: Any other taint would still keep the Pod off the node.
  after: [1]
  feedback: "A toleration with `operator: Exists` matches every value, and without a key it matches every taint."
  do:
  - kubectl: taint nodes gpu-1 $(fault.other_taint):NoSchedule --overwrite
  - kubectl: delete pods -l app=upscaler
  expect:
  - count: {kind: Pod, selector: app=upscaler, where: {spec.nodeName: gpu-1}, equals: 0}
  hints:
  - A toleration without a key matches every taint. Keep only one toleration, with the key of this taint.
solution:
  files:
    upscaler.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: upscaler
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: upscaler
        template:
          metadata:
            labels:
              app: upscaler
          spec:
            tolerations:
              - key: $(fault.key)
                operator: Equal
                value: $(fault.value)
                effect: NoSchedule
            containers:
              - name: busybox
                image: busybox:1.37
                command:
                  - sleep
                  - infinity
                resources:
                  limits:
                    nvidia.com/gpu: 1
  run: kubectl apply -f upscaler.yaml
walkthrough:
- symptom: The Pod has no node.
  run: kubectl get pods
  shows: Pending
- diagnose: The scheduler gives one reason for each node. One has no GPU, and the other has a taint that the Pod does not tolerate.
  run: kubectl describe pod -l app=upscaler
  shows: FailedScheduling
- diagnose: Read the taint from the node, as `KEY=VALUE:EFFECT`.
  run: kubectl describe node gpu-1
  shows: "Taints:"
- fix: Add a toleration with that key, value and effect to the Pod template.
  when: no-toleration
- fix: The toleration has the right key, but another value. With `Equal`, both must match.
  when: other-value
- fix: The prefix is part of the key, and the toleration lacks it.
  when: other-key
- verify: The new Pod runs on `gpu-1`.
  run: kubectl get pods -o wide
  shows: Running*gpu-1
wrong_answers:
- answer: |
    kubectl patch deployment upscaler -p '{"spec": {"template": {"spec": {"nodeName": "gpu-1"}}}}'
  fails: [1]
  misconception: Setting `nodeName` is a way to ask the scheduler for a node.
- answer: |
    kubectl patch deployment upscaler -p '{"spec": {"template": {"spec": {"tolerations": [{"operator": "Exists"}]}}}}'
  fails: [3]
  misconception: Tolerating everything is as good as finding the taint.
