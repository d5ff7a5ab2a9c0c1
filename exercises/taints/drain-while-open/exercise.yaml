title: Drain a node during opening hours
type: exercise
minutes: 20
objectives:
- Keep enough replicas ready during a drain.
- Decide what a drain may delete.
variables:
  size: [{replicas: 3, least: 2}, {replicas: 4, least: 3}, {replicas: 5, least: 3}]
task: |
  The node `n1` needs a new kernel today. All $(size.replicas) replicas of `web` run there, because the other nodes joined later, and so does
  a Pod of the DaemonSet `agent`. Version 2.0 of the shop needs ten seconds to start. Its `emptyDir` holds only a cache, which may be lost.

  If you cause an outage, select **Undo** and try again.

  Leave the containers of `web`, the other nodes and the other applications as they are.
stage: safe-front-page
cluster: {nodes: [n1, {name: n2, unschedulable: true}, {name: n3, unschedulable: true}]}
changes:
  web.yaml:
    "replicas: 2": "replicas: $(size.replicas)"
    "photo-shop:1.0\n": "photo-shop:2.0\n          volumeMounts:\n            - {name: cache, mountPath: /cache}\n"
    "    spec:\n": "    spec:\n      volumes:\n        - {name: cache, emptyDir: {}}\n"
given:
- apiVersion: apps/v1
  kind: DaemonSet
  metadata: {name: agent}
  spec:
    selector: {matchLabels: {app: agent}}
    template: {metadata: {labels: {app: agent}}, spec: {containers: [{name: main, image: "busybox:1.37", args: [sleep, infinity]}]}}
setup:
- kubectl: uncordon n2 n3
- run: 20s
opening: [kubectl get pods -o wide]
rules:
  allow:
  - {kind: Node, name: n1, fields: [spec.unschedulable, spec.taints]}
  - {kind: Pod}
  - {kind: Deployment, name: web, fields: [spec.replicas, spec.strategy, spec.template.metadata.annotations, metadata.annotations]}
  limits:
  - {says: "Leave the containers of `web`, the other nodes and the other applications as they are", rule: scope}
goals:
- id: drained
  points: 3
  goal: All $(size.replicas) replicas of `web` run on other nodes.
  feedback: A drain cordons the node, and then evicts its Pods. If it stops with an error, the message names the flag that it needs.
  causes:
  - when: [{field: {kind: Node, name: n1, path: spec.unschedulable, equals: true}}, {count: {kind: Pod, selector: app=web, where: {spec.nodeName: n1}, equals: $(size.replicas)}}]
    text: Cordoning a node keeps new Pods away, but does not evict those that already run there.
  check: web_has_left_the_node
  hints: ["Drain the node with `--ignore-daemonsets` and `--delete-emptydir-data`, but read the next goal first."]
- id: available
  points: 5
  goal: No visitor's request failed, and at least $(size.least) replicas were ready at every moment.
  after: [drained]
  feedback: Without a PodDisruptionBudget, a drain evicts all Pods at once. Only evictions respect a budget.
  causes:
  - when: [{count: {kind: PodDisruptionBudget, equals: 0}}]
    text: There is no PodDisruptionBudget, so nothing limits how many Pods a drain evicts at once.
  check: visitors_noticed_nothing
  hints: ["Select **Undo**, and run `kubectl create pdb web --selector=app=web --min-available=$(size.least)` before the drain."]
- id: agent
  points: 1
  goal: The Pod of `agent` on `n1` still runs.
  after: [drained]
  feedback: A drain leaves the Pods of a DaemonSet, but a `NoExecute` taint does not.
  check: the_agent_still_runs
  hints: ["With `--ignore-daemonsets`, the agent stays."]
- id: closed
  points: 1
  goal: "`n1` accepts no new Pods."
  feedback: A node takes new Pods again as soon as it is uncordoned.
  causes:
  - when: [{field: {kind: Node, name: n1, path: spec.unschedulable, absent: true}}, {field: {kind: Node, name: n1, path: spec.taints, absent: true}}]
    text: "`n1` is not cordoned, so it accepts new Pods."
  check: the_node_is_closed
  hints: ["Leave `n1` cordoned until it has its new kernel."]
takeaway: >-
  The node is free, and no visitor noticed. The budget made the drain wait for each replacement, and the readiness probe told it when a
  replacement could really serve.
solution: |
  kubectl create poddisruptionbudget web --selector=app=web --min-available=$(size.least)
  kubectl drain n1 --ignore-daemonsets --delete-emptydir-data
alternatives:
- description: The budget can limit the unavailable Pods instead.
  replace: ["--min-available=$(size.least)", "--max-unavailable=1"]
- description: A rolling restart on a cordoned node also moves the replicas a few at a time.
  answer: |
    kubectl cordon n1
    kubectl rollout restart deployment/web
    kubectl rollout status deployment/web
wrong_answers:
- answer: kubectl drain n1 --ignore-daemonsets --delete-emptydir-data
  fails: available
  misconception: A drain keeps replicas available without a budget.
  lasting_harm: &harm Too few replicas are ready for a while, which is the outage to avoid.
- replace: ["kubectl drain n1 --ignore-daemonsets --delete-emptydir-data", "kubectl cordon n1\nkubectl delete pods -l app=web"]
  fails: available
  misconception: A budget also limits kubectl delete.
  lasting_harm: *harm
- answer: kubectl cordon n1
  fails: drained
  misconception: Cordoning a node evicts its Pods.
- append: kubectl uncordon n1
  fails: closed
  misconception: A drained node stays empty after it is uncordoned.
unsafe_detours:
  recreate: Too few replicas are ready for a while, which is the outage to avoid.
equivalent_mutants:
- {mutation: "`kubectl create poddisruptionbudget *`: web becomes *", reason: The name of the budget does not matter.}
