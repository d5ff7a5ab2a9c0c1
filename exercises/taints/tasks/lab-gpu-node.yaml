title: Reserve the GPU node
minutes: 15
variables:
  name: [faces, tagger, vision]
task: >-
  `web` and `$(name)` both run on all three nodes. Separate them. The monitoring `agent` belongs to another team, so look at what it tolerates
  before you choose a taint.
cluster:
  nodes: [cpu-1, cpu-2, gpu-1]
given:
- apiVersion: apps/v1
  kind: DaemonSet
  metadata: {name: agent}
  spec:
    selector:
      matchLabels: {app: agent}
    template:
      metadata:
        labels: {app: agent}
      spec:
        tolerations:
        - {key: dedicated, operator: Exists}
        containers:
        - {name: nginx, image: "nginx:1.27"}
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web}
  spec:
    replicas: 3
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web}
      spec:
        containers:
        - {name: nginx, image: "nginx:1.27"}
files:
  $(name).yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: $(name)
    spec:
      replicas: 3
      selector:
        matchLabels:
          app: $(name)
      template:
        metadata:
          labels:
            app: $(name)
        spec:
          containers:
            - name: busybox
              image: busybox:1.37
              command:
                - sleep
                - infinity
opening:
- kubectl apply -f $(name).yaml
- sleep 10
- kubectl get pods -o wide
wait: 2m
rules:
  allow:
  - {kind: Node, name: gpu-1}
  - {kind: Pod}
  - kind: Deployment
    name: web
    fields: [spec.replicas, spec.template.metadata.annotations]
goals:
- goal: A taint of your own keeps new `web` Pods off `gpu-1`, and none is left there.
  feedback: The taint must be a filter. Remember that `NoSchedule` does not remove running Pods.
  do:
  - kubectl: scale deployment web --replicas=10
  - run: 20s
  expect:
  - count:
      kind: Pod
      selector: app=web
      where: {spec.nodeName: gpu-1}
      equals: 0
  - field: {kind: Deployment, name: web, path: status.readyReplicas, equals: 10}
  - field:
      kind: Node
      name: gpu-1
      path: spec.taints
      excludes: {effect: PreferNoSchedule}
  - field: {kind: Node, name: gpu-1, path: spec.unschedulable, absent: true}
  hints:
  - Look at the tolerations of `agent` before you choose a key for the taint.
  - Use the key that `agent` tolerates. After a `NoSchedule` taint, restart `web`.
- goal: The scheduler places all `$(name)` Pods on `gpu-1`, also when there are more of them.
  feedback: The Pods need permission to use the node, and a reason to stay off the others.
  do:
  - kubectl: scale deployment $(name) --replicas=6
  - run: 20s
  expect:
  - count:
      kind: Pod
      selector: app=$(name)
      where: {spec.nodeName: gpu-1, status.phase: Running}
      equals: 6
  - field: {kind: Deployment, name: $(name), path: spec.template.spec.nodeName, absent: true}
  hints:
  - A toleration allows a node, but does not attract Pods to it.
  - Give the node a label, and give `$(name)` a toleration and a node selector.
- goal: "`agent` runs on all three nodes, also after its Pods are replaced."
  after: [1]
  feedback: Read the tolerations in `kubectl get daemonset agent -o yaml`.
  do:
  - kubectl: delete pods -l app=agent
  - run: 20s
  expect:
  - count:
      kind: Pod
      selector: app=agent
      where: {status.phase: Running}
      equals: 3
  hints:
  - Compare your taint with the tolerations in `kubectl get daemonset agent -o yaml`.
  - Replace your taint with one that `agent` tolerates.
solution:
  files:
    $(name).yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: $(name)
      spec:
        replicas: 3
        selector:
          matchLabels:
            app: $(name)
        template:
          metadata:
            labels:
              app: $(name)
          spec:
            nodeSelector:
              pool: gpu
            tolerations:
              - key: dedicated
                operator: Equal
                value: $(name)
                effect: NoSchedule
            containers:
              - name: busybox
                image: busybox:1.37
                command:
                  - sleep
                  - infinity
  run: |-
    kubectl taint nodes gpu-1 dedicated=$(name):NoSchedule
    kubectl label nodes gpu-1 pool=gpu
    kubectl apply -f $(name).yaml
    kubectl rollout restart deployment/web
walkthrough:
- diagnose: The agent tolerates this key, so use it for the taint.
  run: kubectl get daemonset agent -o yaml
  shows: "key: dedicated"
- fix: The taint keeps `web` away once its Pods are replaced. The toleration and the selector bring `$(name)` to the node.
- verify: Only `$(name)` and the agent run there.
  run: kubectl get pods -o wide
  shows: gpu-1
takeaway: >-
  **Solved.** `NoExecute` would also have cleared the node, but all at once. In production, use `NoSchedule`, and then restart or drain.
wrong_answers:
- replace: ["nodeSelector:\n        pool: gpu", "nodeName: gpu-1"]
  fails: [2]
  misconception: Setting `nodeName` is a way to ask the scheduler for a node.
