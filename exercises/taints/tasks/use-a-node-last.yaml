title: Use the expensive node last
type: practice
variables:
  name: [rented, cloud, hired]
task: >-
  The node `$(name)` is billed by use. It should take Pods only when the node `owned` is full. Each `render` Pod requests 3 of a node's
  8 cores. Prepare the cluster for the next job, which the goals simulate by scaling `render`.
cluster:
  nodes: [owned, $(name)]
given:
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: render}
  spec:
    replicas: 0
    selector:
      matchLabels: {app: render}
    template:
      metadata:
        labels: {app: render}
      spec:
        containers:
        - name: nginx
          image: nginx:1.27
          resources:
            requests: {cpu: 3}
rules:
  allow:
  - kind: Node
    name: $(name)
    fields: [spec.taints]
  - kind: Deployment
    name: render
    fields: [spec.replicas]
  limits:
  - {says: "Each `render` Pod requests 3 of a node's 8 cores", kind: Deployment, name: render,
    fields: ["spec.template.spec.containers[0].resources"]}
goals:
- goal: With two replicas, both run on `owned`.
  feedback: The scheduler spreads the replicas over all nodes that are equally good, and a taint counts against the node that has it.
  do:
  - kubectl: scale deployment render --replicas=0
  - run: 10s
  - kubectl: scale deployment render --replicas=2
  - run: 20s
  expect:
  - count:
      kind: Pod
      selector: app=render
      where: {spec.nodeName: owned}
      equals: 2
  hints:
  - One of the three effects only lowers the score of a node. Choose any key.
  - Taint the other node with the effect `PreferNoSchedule`.
- goal: With four replicas, all four run.
  after: [1]
  feedback: "`NoSchedule`, `NoExecute` and a cordon keep Pods away even when all other nodes are full."
  do:
  - kubectl: scale deployment render --replicas=4
  - run: 20s
  expect:
  - field: {kind: Deployment, name: render, path: status.readyReplicas, equals: 4}
  hints:
  - "`NoSchedule` keeps Pods away even if there is no room elsewhere."
  - Replace your taint with one that has the effect `PreferNoSchedule`.
solution: kubectl taint nodes $(name) expensive:PreferNoSchedule
walkthrough:
- fix: "`PreferNoSchedule` only lowers the score of the node, so it is still used when nothing else fits."
- verify: The node has the taint.
  run: kubectl describe node $(name)
  shows: PreferNoSchedule
wrong_answers:
- answer: kubectl taint nodes $(name) expensive:NoSchedule
  fails: [2]
  misconception: A NoSchedule taint gives way when the other nodes are full.
