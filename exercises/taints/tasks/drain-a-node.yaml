title: Empty a node for a kernel update
type: diagnosis
variables:
  name: [checkout, cashier, till]
task: >-
  `n1` needs a new kernel tonight. Theo's `kubectl drain` never finished. Find out why. The cluster has spare capacity, and the
  budget is not yours to change. Add `--timeout=60s` to a drain so that it gives up.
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
        containers:
        - {name: nginx, image: "nginx:1.27"}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata: {name: $(name)}
  spec:
    minAvailable: 1
    selector:
      matchLabels: {app: $(name)}
setup:
- kubectl: cordon n2
- kubectl: create deployment $(name) --image=nginx:1.27
- kubectl: uncordon n2
- run: 1m
opening:
- kubectl get pods -o wide
rules:
  allow:
  - kind: Node
    name: n1
    fields: [spec.unschedulable]
  - kind: Deployment
    name: $(name)
    fields: [spec.replicas, spec.template.metadata.annotations]
  - {kind: Pod}
  limits:
  - {says: the budget is not yours to change, kind: PodDisruptionBudget}
goals:
- goal: "`n1` accepts no new Pods."
  feedback: A drain begins by cordoning the node, which the column `STATUS` of `kubectl get nodes` shows.
  expect:
  - field: {kind: Node, name: n1, path: spec.unschedulable, equals: true}
  hints:
  - A drain begins by cordoning the node. Try `kubectl drain n1 --ignore-daemonsets --timeout=60s`.
- goal: Only the DaemonSet's Pod is left on `n1`.
  feedback: Cordoning moves no Pod, and an eviction is refused while it would leave fewer ready Pods than the budget requires. Run `kubectl get pdb`.
  expect:
  - count:
      kind: Pod
      selector: app=$(name)
      where: {spec.nodeName: n1}
      equals: 0
  hints:
  - Read `ALLOWED DISRUPTIONS` in `kubectl get pdb`.
  - &hint-1 The only replica cannot be evicted while one must stay available.
  - Scale `$(name)` to two replicas. Then drain the node with `--ignore-daemonsets`.
- goal: The budget of `$(name)` is met and allows a disruption, so the next drain will finish too.
  feedback: A budget allows as many disruptions as there are ready Pods above its minimum.
  expect:
  - field: {kind: PodDisruptionBudget, name: $(name), path: status.disruptionsAllowed, greater_than: 0}
  hints:
  - *hint-1
  - Keep `$(name)` at two replicas.
solution: |-
  kubectl scale deployment $(name) --replicas=2
  kubectl drain n1 --ignore-daemonsets
walkthrough:
- symptom: The drain tries to evict one Pod again and again, and gives up.
  run: kubectl drain n1 --ignore-daemonsets --timeout=10s
  shows: Cannot evict
- diagnose: The budget needs one available Pod, and there is only one. So it allows no disruption.
  run: kubectl get pdb
  shows: $(name) 1 N/A 0
- fix: A second replica starts on the other node. When it is ready, the first may go.
- verify: Only the DaemonSet's Pod is left on `n1`.
  run: kubectl get pods -o wide
  shows: agent*n1
wrong_answers:
- answer: kubectl cordon n1; kubectl delete pods -l app=$(name)
  fails: [3]
  misconception: Deleting the Pod is as safe as evicting it.
