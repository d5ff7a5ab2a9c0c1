title: The drain that never finished
type: discovery
variables:
  name: [keep-open, storefront, always-on]
task: >-
  `n1` needs a new kernel tonight, and has the shop's only Pod. Theo's `kubectl drain` did not finish, and he gave up. Find out why. The other
  node has room, and the budget `$(name)` must stay as it is.
stage: safe-front-page
cluster: {nodes: [n1, {name: n2, unschedulable: true}]}
changes:
  web.yaml: {"replicas: 2": "replicas: 1"}
setup:
- shell: |
    kubectl create poddisruptionbudget $(name) --selector=app=web --min-available=1
    kubectl uncordon n2
    kubectl cordon n1
opening: [kubectl get pods -o wide]
rules:
  allow: [{kind: Node, name: n1, fields: [spec.unschedulable, spec.taints]}, {kind: Deployment, name: web}, {kind: Pod}]
goals:
- goal: "`n1` is closed to new Pods, and has no Pod of `web`."
  feedback: A cordon moves no Pod, and a drain evicts one only while its budget allows a disruption. Look at `kubectl get pdb`.
  expect:
  - field: {kind: Node, name: n1, path: spec.unschedulable, equals: true}
  - count: {kind: Pod, selector: app=web, where: {spec.nodeName: n1}, equals: 0}
  hints: ["The budget wants one ready Pod at all times, so the drain can finish only with two replicas."]
- goal: The shop has had a ready Pod at every moment, and no visitor's request has failed.
  after: [1]
  feedback: Only an eviction respects the budget, and deleting a Pod does not. **Undo** takes back a moment without a ready Pod.
  expect: [{ready_pods: {selector: app=web, at_least: 1}}, {failed_requests: {at_most: 0}}]
  hints: [Let `kubectl drain` remove the Pod.]
- goal: The budget allows a disruption, so that the next drain will not hang.
  after: [1]
  feedback: A budget allows as many disruptions as there are ready Pods beyond its minimum.
  causes:
  - when: [{replicas: {kind: Deployment, name: web, equals: 1}}]
    text: "`web` is left with only one replica. A budget allows as many disruptions as there are ready Pods beyond its minimum."
  expect: [{field: {kind: PodDisruptionBudget, name: $(name), path: status.disruptionsAllowed, greater_than: 0}}]
  hints: [Keep two replicas.]
takeaway: The node is free, and the shop stayed open. The budget had done its job, because one Pod can never be moved without a gap.
solution: |
  kubectl scale deployment web --replicas=2
  kubectl drain n1
unsafe_detours:
  recreate: &outage It closes the shop for a moment, which the task forbids.
  delete a Pod: *outage
wrong_answers:
- answer: kubectl delete pods -l app=web; kubectl scale deployment web --replicas=2
  fails: [2]
  misconception: Deleting a Pod is as safe as evicting it.
  lasting_harm: It closes the shop for a moment, which the task forbids.
