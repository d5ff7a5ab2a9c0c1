title: An agent for every printer
type: practice
variables:
  name: [ink-monitor, paper-watch, spooler]
task: >-
  Two of the shop's nodes have a photo printer, and more will follow. Such nodes have the label `printer=photo`. The agent `$(name)` watches the ink, and must
  run exactly once on each of them. Theo has written it as a Deployment in `$(name).yaml`.
stage: front-page
cluster:
  nodes: [n1, {name: n2, labels: {printer: photo}}, {name: n3, labels: {printer: photo}}]
panels: [Cluster+node-labels]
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
            - name: agent
              image: nginx:1.27
opening: [kubectl apply -f $(name).yaml]
goals:
- goal: A workload named `$(name)` keeps one ready Pod on each node with a printer, and none elsewhere.
  feedback: A number of replicas does not say where the Pods run. Compare `kubectl get pods -o wide` with `kubectl get nodes --show-labels`.
  expect: [{field: {kind: DaemonSet, name: $(name), path: status.numberReady, equals: 2}}]
  hints: ["Change the kind to `DaemonSet`, remove `replicas`, and add a `nodeSelector` to the Pod template."]
- goal: When `n1` gets a printer and its label, it gets an agent too.
  after: [1]
  feedback: A DaemonSet follows the labels that its `nodeSelector` names.
  test: Connect a printer to n1
  do: [{shell: kubectl label node n1 printer=photo --overwrite; sleep 20}, {show: "**n1** has got the label."}]
  expect: [{field: {kind: DaemonSet, name: $(name), path: status.numberReady, equals: 3}}]
  hints: ["Select `printer: photo`, and not the names of nodes."]
- goal: The old Deployment is gone.
  after: [1]
  feedback: Applying a file with another kind creates a second object, and leaves the first.
  expect: [{absent: {kind: Deployment, name: $(name)}}]
  hints: ["Run `kubectl delete deployment $(name)`."]
takeaway: Every printer has its agent. From now on, labeling a node is all that it takes to install one.
solution: |
  kubectl delete deployment $(name)
  sed -i 's/Deployment/DaemonSet/; /replicas/d' $(name).yaml
  echo '      nodeSelector: {printer: photo}' >> $(name).yaml
  kubectl apply -f $(name).yaml
walkthrough:
- fix: The new kind is another object, so delete the Deployment.
  run: kubectl delete deployment $(name)
- fix: A DaemonSet has no replicas, and its node selector says which nodes get a Pod.
  edit: $(name).yaml
  replace:
    "kind: Deployment": "kind: DaemonSet"
    "  replicas: 2\n": ""
    "      containers:": "      nodeSelector:\n        printer: photo\n      containers:"
  run: kubectl apply -f $(name).yaml
- verify: Two nodes have the label, and each has its agent.
  run: kubectl get daemonsets
  shows: printer=photo
