title: Can you keep the GPU machine for printing?
type: experiment
task: >-
  Kubernetes places each running program, a **Pod**, on a machine, a **node**. A **Deployment** says how many Pods a program gets.
  Only the shop's `printer` needs the expensive node `gpu`, but `web` has moved in.
  A **taint** on a node keeps Pods away, unless they have a **toleration** for it.
cluster:
  nodes:
  - {name: ordinary, allocatable: {cpu: 16, memory: 64Gi}}
  - {name: gpu, labels: {hardware: gpu}, allocatable: {cpu: 2, memory: 4Gi}}
panels: [Cluster+taints+plain]
setup:
- create:
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 2
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        # With the hook, an evicted Pod stays long enough to be seen leaving.
        spec: {containers: [{name: shop, image: "photo-shop:1.0", lifecycle: {preStop: {sleep: {seconds: 3}}}}]}
- run: 10s
files:
  gpu.yaml: |
    apiVersion: v1
    kind: Node
    metadata:
      name: gpu
    spec:
      unschedulable: false
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: printer
    spec:
      replicas: 0  # until an order arrives
      selector:
        matchLabels:
          app: printer
      template:
        metadata:
          labels:
            app: printer
        spec:
          containers:
            - name: printer
              image: photo-shop:1.0
              args: [worker]
controls:
- label: Taint on gpu
  of: Node
  field: spec.taints
  options:
    none: null
    blocks new Pods: [{key: printing, effect: NoSchedule}]
    also evicts: [{key: printing, effect: NoExecute}]
- label: printer tolerates the taint
  of: printer
  field: spec.template.spec.tolerations
  options: {"no": null, "yes": [{key: printing}]}
- label: printer insists on a GPU
  of: printer
  field: spec.template.spec.nodeSelector
  options: {"no": null, "yes": {hardware: gpu}}
wait: 0s
goals:
- goal: Is the node `gpu` free of `web`?
  do:
  - show: "`web` has one Pod on each node when your settings arrive."
  - run: 5s
  - kubectl: scale deployment web --replicas=5
  - kubectl: scale deployment printer --replicas=1
  - show: Customers arrive. `web` gets **three more Pods**, and `printer` its first.
  - run: 5s
  - show: "`web` has grown from one Pod on each node to **five Pods**."
  expect: [{count: {kind: Pod, selector: app=web, where: {spec.nodeName: gpu}, equals: 0}}]
  explanation: "`web` has no toleration. `NoExecute` keeps its new Pods away, and also **evicts**, or removes, the Pod that was already there."
  causes:
  - when: &untainted [{field: {kind: Node, name: gpu, path: spec.taints, absent: true}}]
    text: Without a taint, `gpu` is a node like any other, and Kubernetes spreads `web` over both.
  - when: [{count: {kind: Pod, selector: app=web, where: {spec.nodeName: gpu}, equals: 1}}]
    text: "`NoSchedule` keeps the new Pods away, but the Pod that was already there stays."
- goal: Does `printer` run on the node `gpu`?
  do:
  - run: 5s
  - show: Nobody has ordered a print yet.
  - kubectl: scale deployment printer --replicas=1
  - show: An order arrives, and `printer` needs **a node for its Pod**.
  - run: 5s
  - show: An order has arrived, and Kubernetes has looked for a node for `printer`.
  expect: [{count: {kind: Pod, selector: app=printer, where: {spec.nodeName: gpu}, equals: 1}}]
  explanation: Its `nodeSelector` rules out the other node. If `gpu` has a taint, a toleration lets the Pod in.
  causes:
  - when: [{count: {kind: Pod, selector: app=printer, where: {spec.nodeName: null}, equals: 1}}]
    text: It waits forever. It accepts only `gpu`, and without a toleration, the taint keeps it away from there.
  - when: [{field: {kind: Deployment, name: printer, path: spec.template.spec.tolerations, includes: {key: printing}}}]
    text: A toleration permits a node, and does not ask for it. Kubernetes chose the other node, which is far larger.
  - when: *untainted
    text: Nothing says that it needs a GPU, so Kubernetes chose the other node, which is far larger.
  - when: [{count: {kind: Pod, selector: app=printer, where: {spec.nodeName: ordinary}, equals: 1}}]
    text: The taint keeps away every Pod without a toleration, even this one.
takeaway: The taint keeps others out, the toleration lets `printer` in, and the `nodeSelector` sends it there.
