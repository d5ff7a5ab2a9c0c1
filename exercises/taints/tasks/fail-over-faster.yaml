title: Bring the checkout back sooner
variables:
  name: [checkout, cashier, till]
task: >-
  Last night, a node failed, and customers could not pay for six minutes. The `$(name)` Pod runs on `n1`. The times in the goals count
  from the moment at which the node is tainted.
cluster:
  nodes:
  - n1
  - name: n2
    taints: ["spare:PreferNoSchedule"]
files:
  $(name).yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: $(name)
    spec:
      replicas: 1
      selector:
        matchLabels:
          app: $(name)
      template:
        metadata:
          labels:
            app: $(name)
        spec:
          containers:
            - name: nginx
              image: nginx:1.27
opening:
- kubectl apply -f $(name).yaml
- sleep 10
- kubectl describe pods | grep -A 1 Tolerations
goals:
- goal: If `n1` becomes unreachable, a replacement runs within a minute.
  feedback: Which tolerations does `kubectl describe pods` show?
  do:
  - patch:
      kind: Node
      name: n1
      subresource: status
      patch:
        status:
          conditions:
          - {type: Ready, status: Unknown, reason: NodeStatusUnknown}
  - run: 60s
  expect:
  - count:
      kind: Pod
      selector: app=$(name)
      where: {spec.nodeName: n2, status.phase: Running}
      equals: 1
  hints:
  - >-
    Your own toleration for a key replaces the default one. It needs `key`, `operator: Exists`, `effect: NoExecute` and
    `tolerationSeconds`.
  - Write two, for `node.kubernetes.io/unreachable` and `node.kubernetes.io/not-ready`, with about 20 seconds each.
- goal: The same holds if `n1` reports that it is not ready.
  after: [1]
  feedback: This failure has its own taint.
  do:
  - patch:
      kind: Node
      name: n1
      subresource: status
      patch:
        status:
          conditions:
          - {type: Ready, status: "False", reason: KubeletNotReady}
  - run: 60s
  expect:
  - count:
      kind: Pod
      selector: app=$(name)
      where: {spec.nodeName: n2, status.phase: Running}
      equals: 1
  hints:
  - A node that is not ready gets another taint than an unreachable one.
  - Add the same toleration for `node.kubernetes.io/not-ready`.
- goal: An interruption of ten seconds does not evict the Pod.
  after: [1]
  do:
  - patch:
      kind: Node
      name: n1
      subresource: status
      patch:
        status:
          conditions:
          - {type: Ready, status: Unknown, reason: NodeStatusUnknown}
  - run: 9s
  expect:
  - count:
      kind: Pod
      selector: app=$(name)
      where: {spec.nodeName: n2}
      equals: 0
  hints:
  - "`tolerationSeconds` must be longer than the interruption. Use about 20."
solution:
  files:
    $(name).yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: $(name)
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: $(name)
        template:
          metadata:
            labels:
              app: $(name)
          spec:
            tolerations:
              - key: node.kubernetes.io/unreachable
                operator: Exists
                effect: NoExecute
                tolerationSeconds: 20
              - key: node.kubernetes.io/not-ready
                operator: Exists
                effect: NoExecute
                tolerationSeconds: 20
            containers:
              - name: nginx
                image: nginx:1.27
  run: kubectl apply -f $(name).yaml
walkthrough:
- diagnose: By default, a Pod stays on a failed node for five minutes.
  run: kubectl describe pods
  shows: for 300s
- fix: Your own tolerations replace the defaults. Twenty seconds outlast a short interruption.
- verify: The new Pod has them.
  run: kubectl describe pods
  shows: for 20s
