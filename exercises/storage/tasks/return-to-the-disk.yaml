title: Bring Redis back to its disk
type: discovery
variables:
  label: [generation, series, hardware]
task: >-
  Theo has moved Redis to a newer node by giving it a node selector, and the shop has taken no orders since. Its disk has the record of three
  printed orders. He is right about one thing, though: Redis should run on a node with the label `$(label)=new`.
stage: orders-on-volume
cluster:
  nodes:
  - {name: n1, labels: {topology.kubernetes.io/zone: zone-a, $(label): old}}
  - {name: n2, unschedulable: true, labels: {topology.kubernetes.io/zone: zone-b, $(label): new}}
  - {name: n3, unschedulable: true, labels: {topology.kubernetes.io/zone: zone-a, $(label): new}}
panels: [Storage, Cluster+node-labels]
setup:
- order_prints: 3
- run: 15s
- shell: |
    kubectl uncordon n2 n3
    kubectl patch deployment redis -p '{"spec":{"template":{"spec":{"nodeSelector":{"kubernetes.io/hostname":"n2"}}}}}'
    sleep 30
opening: [kubectl get pods -l app=redis]
rules:
  allow: [{kind: Deployment, name: redis}, {kind: Pod}]
goals:
- goal: Redis runs, and has its three printed orders.
  feedback: A disk can be attached only to a node in its own zone. Compare the node affinity in `kubectl describe pv` with the zones of the nodes.
  expect: [{field: {kind: Deployment, name: redis, path: status.readyReplicas, equals: 1}}, {printed: 3}]
  hints: ["The disk cannot move, so the Pod must come to its zone. `kubectl edit deployment redis` opens the selector."]
- goal: The scheduler has placed it on a new node, and would never choose an old one.
  after: [1]
  feedback: "`kubectl get nodes --show-labels` shows the zone and the generation of each node."
  test: Close the new node
  do:
  - check: [{count: {kind: Pod, selector: app=redis, where: {spec.nodeName: n3}, equals: 1}}]
  - shell: kubectl cordon n3; kubectl delete pods -l app=redis; sleep 20
  - show: "**n3** is closed, and Redis should wait for it."
  expect:
  - count: {kind: Pod, selector: app=redis, where: {spec.nodeName: n1}, equals: 0}
  - field: {kind: Deployment, name: redis, path: spec.template.spec.nodeName, absent: true}
  hints: ["Select `$(label): new` instead of one host name. The scheduler takes the zone of the disk into account by itself."]
takeaway: The shop takes orders again. You said only what you care about, and the scheduler combined that with what the disk requires.
solution: |
  kubectl patch deployment redis -p '{"spec":{"template":{"spec":{"nodeSelector":{"kubernetes.io/hostname":null,"$(label)":"new"}}}}}'
wrong_answers:
- answer: kubectl rollout undo deployment redis
  misconception: Any node in the zone of the disk is good enough.
