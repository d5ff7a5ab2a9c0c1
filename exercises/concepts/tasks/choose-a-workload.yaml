title: Run an agent on every node
type: practice
variables:
  name: [logs, collector, shipper]
task: The log collector must run exactly once on each node, also when nodes are added. It was written as a Deployment, which cannot guarantee that. Turn it into the right kind.
cluster: {nodes: 3}
files:
  $(name).yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: $(name)
    spec:
      replicas: 2
      selector:
        matchLabels:
          app: $(name)
      template:
        metadata:
          labels:
            app: $(name)
        spec:
          containers:
            - name: collector
              image: registry.example/collector:1.0
opening: [kubectl apply -f $(name).yaml]
goals:
- goal: A workload named `$(name)` keeps one ready Pod on every node.
  feedback: >-
    A number of replicas does not follow the number of nodes, and does not say where the Pods run. Compare `kubectl get pods -o wide` with
    `kubectl get nodes`.
  expect: [{field: {kind: DaemonSet, name: $(name), path: status.numberReady, equals: 3}}]
  hints:
  - Which kind of workload follows the number of nodes?
  - Change `kind`, and remove the field that this kind does not have.
- goal: The old Deployment is gone.
  after: [1]
  expect: [{absent: {kind: Deployment, name: $(name)}}]
  hints:
  - Applying a file does not delete what it described earlier. Look at `kubectl get deployments`.
  - Delete the Deployment with `kubectl delete deployment $(name)`.
solution: |
  kubectl delete deployment $(name)
  sed -i 's/Deployment/DaemonSet/; /replicas/d' $(name).yaml
  kubectl apply -f $(name).yaml
walkthrough:
- fix: A DaemonSet runs one Pod on each node, so it has no `replicas`.
  edit: $(name).yaml
  replace:
    "kind: Deployment": "kind: DaemonSet"
    "  replicas: 2\n": ""
  run: kubectl apply -f $(name).yaml
- fix: Applying has created a new object, and left the old one.
  run: kubectl delete deployment $(name)
- verify: Each node has one Pod.
  run: kubectl get pods -o wide
  shows: Running
