title: Get past a taint
diagnosis: true
variables:
  key: [accelerator, hardware, card]
  value: [a100, h100, l40]
task: >-
  The Deployment `upscaler` enlarges photos on a GPU, but its Pod is `Pending`. Another team set up the GPU node and tainted it.
cluster:
  nodes:
  - cpu-1
  - name: gpu-1
    allocatable: {nvidia.com/gpu: 2}
    taints: ["$(key)=$(value):NoSchedule"]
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
  feedback: Compare the key, the value and the effect with `kubectl describe node gpu-1`.
  expect:
  - count:
      kind: Pod
      selector: app=upscaler
      where: {spec.nodeName: gpu-1, status.phase: Running}
      equals: 1
  - field: {kind: Deployment, name: upscaler, path: spec.template.spec.nodeName, absent: true}
  hints:
  - "`kubectl describe node gpu-1 | grep Taints` prints the taint as `KEY=VALUE:EFFECT`."
  - Add `tolerations` to the Pod template, with the same indentation as `containers`, and apply the file.
- goal: The node keeps its taint.
  after: [1]
  expect:
  - field:
      kind: Node
      name: gpu-1
      path: spec.taints
      includes: {key: $(key)}
  hints:
  - The taint belongs to the other team. Select Undo, and change the Pod template instead.
- goal: Any other taint would still keep the Pod off the node.
  after: [1]
  do:
  - kubectl: taint nodes gpu-1 another=taint:NoSchedule --overwrite
  - kubectl: delete pods -l app=upscaler
  expect:
  - count: {kind: Pod, selector: app=upscaler, where: {spec.nodeName: gpu-1}, equals: 0}
  hints:
  - A toleration without a key matches every taint. Give yours the key of this one.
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
              - key: $(key)
                operator: Equal
                value: $(value)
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
wrong_answers:
- answer: |
    kubectl patch deployment upscaler -p '{"spec": {"template": {"spec": {"nodeName": "gpu-1"}}}}'
  fails: [1]
  misconception: Setting `nodeName` is a way to ask the scheduler for a node.
- answer: |
    kubectl patch deployment upscaler -p '{"spec": {"template": {"spec": {"tolerations": [{"operator": "Exists"}]}}}}'
  fails: [3]
  misconception: Tolerating everything is as good as finding the taint.
