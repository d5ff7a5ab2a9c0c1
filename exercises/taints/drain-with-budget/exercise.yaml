title: Drain a node without downtime
type: exercise
minutes: 25
objectives:
- Drain a node, and choose the flags that it needs.
- Keep replicas available with a PodDisruptionBudget.
variables:
  app: [db, index, mail, ledger, search]
task: |
  The node `n1` needs maintenance. It runs a Pod of the DaemonSet `agent` and all three replicas of the Deployment `$(app)`, which
  have the label `app=$(app)`. Each replica takes 20 seconds to become ready, and has an emptyDir volume whose contents may be lost.

  If you cause an outage, select **Undo** and try again.
starter: |
  # kubectl create poddisruptionbudget ...
  # kubectl drain ...
opening:
- kubectl get nodes
- kubectl get pods -o wide
cluster: {nodes: [n1, {name: n2, unschedulable: true}, {name: n3, unschedulable: true}], start_delays: false}
given:
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: $(app)}
  spec:
    replicas: 3
    selector: {matchLabels: {app: $(app)}}
    template:
      metadata: {labels: {app: $(app)}}
      spec:
        containers:
        - name: main
          image: registry.example/$(app):8.2
          readinessProbe: {exec: {command: [/bin/ready]}, initialDelaySeconds: 20}
          volumeMounts: [{name: scratch, mountPath: /scratch}]
        volumes: [{name: scratch, emptyDir: {}}]
- apiVersion: apps/v1
  kind: DaemonSet
  metadata: {name: agent}
  spec:
    selector: {matchLabels: {app: agent}}
    template: {metadata: {labels: {app: agent}}, spec: {containers: [{name: main, image: "registry.example/agent:1.0"}]}}
setup:
- kubectl: uncordon n2 n3
- run: 1m
rules:
  allow:
  - {kind: Node, name: n1, fields: [spec.unschedulable, spec.taints]}
  - {kind: Pod}
  - kind: Deployment
    name: $(app)
    fields: [spec.replicas, spec.strategy, spec.template.metadata.annotations, metadata.annotations]
goals:
- id: drained
  points: 4
  goal: Three replicas of `$(app)` run on other nodes, and none is left on `n1`.
  explanation: All three replicas run on other nodes.
  feedback: An eviction is refused while it would leave fewer ready Pods than the budget requires.
  expect:
  - count: {kind: Pod, where: {spec.nodeName: n1, "spec.containers[0].image": "registry.example/$(app):8.2"}, equals: 0}
  - count: {kind: Pod, selector: app=$(app), where: {status.phase: Running}, equals: 3}
  hints:
  - &hint-1 "`kubectl drain` cordons a node and evicts its Pods. Without a PodDisruptionBudget, it evicts all of them at once."
  - Create the budget first. If `kubectl drain` stops with an error, the message names the flag that you need.
  - >-
    Run `kubectl create pdb $(app) --selector=app=$(app) --min-available=2`. Then drain the node with `--ignore-daemonsets` and
    `--delete-emptydir-data`.
- id: available
  points: 4
  goal: At least two replicas were ready at every moment.
  after: [drained]
  feedback: Only evictions through the Eviction API respect a PodDisruptionBudget.
  expect:
  - ready_pods: {selector: app=$(app), at_least: 2}
  hints:
  - *hint-1
  - Select Undo, and create a budget with `--min-available=2` before the drain.
- id: cordoned
  points: 3
  goal: "`n1` accepts no new Pods."
  after: [drained]
  explanation: n1 accepts no new Pods.
  feedback: A drain begins by cordoning the node.
  do:
  - create:
      apiVersion: v1
      kind: Pod
      metadata: {name: visitor}
      spec: {nodeSelector: {kubernetes.io/hostname: n1}, containers: [{name: main, image: "registry.example/visitor:1.0"}]}
  expect:
  - unschedulable: {pod: visitor}
  hints:
  - "`kubectl get nodes` must show `SchedulingDisabled` for `n1`. Do not uncordon it."
- id: no-side-effects
  points: 3
  goal: The `agent` Pod on `n1` keeps running, and the other nodes still accept Pods.
  after: [drained]
  explanation: The agent still runs on n1, and the other nodes accept Pods.
  feedback: A drain leaves the Pods of a DaemonSet, and the number of replicas must stay as it is.
  do:
  - create:
      apiVersion: v1
      kind: Pod
      metadata: {name: visitor-2}
      spec: {nodeSelector: {kubernetes.io/hostname: n2}, containers: [{name: main, image: "registry.example/visitor:1.0"}]}
  - create:
      apiVersion: v1
      kind: Pod
      metadata: {name: visitor-3}
      spec: {nodeSelector: {kubernetes.io/hostname: n3}, containers: [{name: main, image: "registry.example/visitor:1.0"}]}
  expect:
  - count: {kind: Pod, selector: app=agent, where: {spec.nodeName: n1, status.phase: Running}, equals: 1}
  - scheduled: {pod: visitor-2, node: n2}
  - scheduled: {pod: visitor-3, node: n3}
  - replicas: {kind: Deployment, name: $(app), equals: 3}
  hints:
  - Drain only `n1`. With `--ignore-daemonsets`, the agent stays.

solution: |
  kubectl create poddisruptionbudget $(app) --selector=app=$(app) --min-available=2
  kubectl drain n1 --ignore-daemonsets --delete-emptydir-data
walkthrough:
- fix: Create the budget first. The drain then evicts one replica at a time, and retries until each replacement is ready.
- verify: Only the agent is left on `n1`.
  run: kubectl get pods -o wide
  shows: agent*n1
alternatives:
- description: With three replicas, maxUnavailable 1 equals minAvailable 2. The node may be cordoned first.
  answer: |
    kubectl cordon n1
    kubectl create poddisruptionbudget keep-two --selector=app=$(app) --max-unavailable=1
    kubectl drain n1 --ignore-daemonsets --delete-emptydir-data
- description: 50% of three replicas is rounded up to two.
  answer: |
    kubectl create pdb $(app) --selector app=$(app) --min-available 50%
    kubectl drain n1 --ignore-daemonsets --delete-emptydir-data --timeout=5m
- description: A rolling restart on a cordoned node also moves the replicas one at a time.
  answer: |
    kubectl cordon n1
    kubectl rollout restart deployment/$(app)
    kubectl rollout status deployment/$(app)
wrong_answers:
- answer: |
    kubectl drain n1 --ignore-daemonsets --delete-emptydir-data
  fails: available
  misconception: A drain keeps replicas available without a budget.
- answer: |
    kubectl create poddisruptionbudget $(app) --selector=app=$(app) --min-available=2
    kubectl cordon n1
    kubectl delete pods -l app=$(app)
  fails: available
  misconception: A budget also limits kubectl delete.
- answer: |
    kubectl create poddisruptionbudget $(app) --selector=app=$(app) --min-available=2
    kubectl drain n1 --ignore-daemonsets --delete-emptydir-data --disable-eviction
  fails: available
  misconception: A drain respects budgets even without the Eviction API.
- answer: |
    kubectl cordon n1
  fails: drained
  misconception: Cordoning a node evicts its Pods.
- answer: |
    kubectl create poddisruptionbudget $(app) --selector=app=$(app) --min-available=2
    kubectl drain n1 --delete-emptydir-data
  fails: drained
  misconception: A drain needs no flag for DaemonSet Pods.
- answer: |
    kubectl create poddisruptionbudget $(app) --selector=app=$(app) --min-available=3
    kubectl drain n1 --ignore-daemonsets --delete-emptydir-data
  fails: drained
  misconception: A drain can finish even if the budget allows no disruption.
- answer: |
    kubectl create poddisruptionbudget $(app) --selector=app=$(app) --min-available=2
    kubectl drain n1 --ignore-daemonsets --delete-emptydir-data
    kubectl uncordon n1
  fails: cordoned
  misconception: A drained node stays empty after it is uncordoned.
- answer: |
    kubectl create poddisruptionbudget $(app) --selector=app=$(app) --min-available=2
    kubectl taint nodes n1 memory=tonight:NoExecute
  fails: [available, no-side-effects]
  misconception: A NoExecute taint respects budgets.
- answer: |
    kubectl cordon n1
    for pod in $(kubectl get pods -l app=$(app) -o name); do
      kubectl label $pod app-
      sleep 30
    done
  fails: drained
  misconception: A Pod that has lost its label has left the node.
equivalent_mutants:
- {mutation: "line 1: $(app) becomes *", reason: The budget's name does not matter.}
unsafe_detours:
  recreate: &lost Fewer than two replicas are ready for a while, which is the outage to avoid.
  wrong answer 1: *lost
  wrong answer 2: *lost
  wrong answer 3: *lost
  wrong answer 8: *lost
