title: Use a node only when it is needed
type: practice
variables:
  name: [rented, hourly, overflow]
task: >-
  You own the node `owned`, and pay for `$(name)` only while it has Pods. Each has room for three Pods of `web`. The scheduler likes to spread
  Pods, so you pay all day, although only a sale needs the second node.
stage: front-page
cluster:
  nodes: [{name: owned, allocatable: {cpu: 3}}, {name: $(name), allocatable: {cpu: 3}}]
changes:
  web.yaml: {"photo-shop:1.0\n": "photo-shop:1.0\n          resources:\n            requests:\n              cpu: 900m\n"}
opening: [kubectl get pods -o wide]
rules:
  allow: [{kind: Node, name: $(name), fields: [spec.taints]}, {kind: Deployment, name: web}, {kind: Pod}]
goals:
- goal: When the two Pods of `web` are replaced, both start on `owned`.
  feedback: A taint makes the scheduler avoid a node, and its effect says how strictly.
  test: Replace the Pods
  do: [{shell: kubectl delete pods -l app=web; sleep 20}, {show: The Pods of **web** have been replaced.}]
  expect: [{count: {kind: Pod, selector: app=web, where: {spec.nodeName: owned, status.phase: Running}, equals: 2}}]
  hints: ["Taint `$(name)`. The key is yours to choose."]
- goal: In a sale, all five replicas run.
  after: [1]
  feedback: "`NoSchedule` keeps Pods out even when no other node has room."
  test: Start the sale
  do: [{shell: kubectl scale deployment web --replicas=5; sleep 20}, {show: "**web** is scaled to five replicas."}]
  expect: [{field: {kind: Deployment, name: web, path: status.readyReplicas, equals: 5}}]
  hints: [Use the effect `PreferNoSchedule`.]
takeaway: The rented node now fills only when the other is full. It is a preference among several that the scheduler weighs, so do not rely on it for security.
solution: kubectl taint nodes $(name) billing=hourly:PreferNoSchedule
wrong_answers:
- replace: [PreferNoSchedule, NoSchedule]
  fails: [2]
  misconception: "`NoSchedule` gives way when the other nodes are full."
