title: Plan tonight's drain
type: practice
task: >-
  The print lab will upgrade `worker-2` tonight. Such a drain has hung before. Rehearse it on the copy, and find the commands
  with which it finishes. The team that owns the namespace `billing` asks you to leave its objects as they are.
cluster: {export: print-lab}
panels: [Cluster+node-labels]
opening: [kubectl get pods -n billing]
rules:
  allow:
  - {kind: Node, fields: [spec.unschedulable, spec.taints, metadata.labels]}
  - {kind: Pod}
goals:
- goal: "`worker-2` is cordoned, and only the Pod of the DaemonSet is left on it."
  feedback: A drain evicts a Pod only while its budget allows a disruption, and a budget counts only the replicas that are ready.
  expect:
  - field: {kind: Node, name: worker-2, path: spec.unschedulable, equals: true}
  - count: {kind: Pod, namespace: billing, where: {spec.nodeName: worker-2}, equals: 0}
  - count: {kind: Pod, namespace: printing, where: {spec.nodeName: worker-2}, equals: 0}
  hints:
  - Try `kubectl drain worker-2 --ignore-daemonsets --timeout=20s`. Then ask `course status -n billing` why the budget has no Pod to spare.
  - The second replica of `invoices` needs another node with the label `disk=ssd`. Compare `kubectl get nodes -L disk`.
- goal: "`invoices` has had a ready Pod at every moment."
  after: [1]
  feedback: Only an eviction respects the budget, and deleting a Pod does not. **Undo** takes back a moment without a ready Pod.
  expect: [{ready_pods: {namespace: billing, selector: app=invoices, at_least: 1}}]
  hints: [Let `kubectl drain` remove the Pod.]
takeaway: >-
  The budget was right to refuse, because the second replica had no node. Someone had left `worker-3` cordoned. On the real cluster, first ask why,
  and remember that `invoices` has only one Pod until `worker-2` is back.
solution: |
  kubectl uncordon worker-3
  kubectl drain worker-2 --ignore-daemonsets
unsafe_detours:
  recreate: &outage It stops the only ready Pod of `invoices`, which the task forbids.
  delete a Pod: *outage
wrong_answers:
- answer: kubectl drain worker-2 --ignore-daemonsets --disable-eviction
  fails: [2]
  misconception: A budget that blocks a drain can safely be bypassed.
  outcome: "`--disable-eviction` deletes the only ready Pod of `invoices`. No other node can take its replacement, so the service is down."
  lasting_harm: *outage
- answer: |
    kubectl uncordon worker-3
    kubectl cordon worker-2
  fails: [1]
  misconception: Pods leave a cordoned node by themselves.
  outcome: A cordon only keeps new Pods away. Those that already run on `worker-2` stay there until a drain evicts them.
