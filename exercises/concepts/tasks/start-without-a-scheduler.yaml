title: Work around a missing component
diagnosis: true
variables:
  name: [web, storefront, frontend]
task: |
  One component of this cluster is not running, and the Pod `$(name)` stays `Pending` without any event. Work out which step of the sequence is missing.

  Then take that step yourself. A Pod's node is the field `spec.nodeName`.
cluster: {nodes: 2, components: [etcd, kube-apiserver, kube-controller-manager, kubelet]}
files:
  $(name).yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: $(name)
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
opening: [kubectl apply -f $(name).yaml, sleep 30, kubectl get pods -o wide]
goals:
- goal: The Pod `$(name)` is ready.
  feedback: Look at the column `NODE` of `kubectl get pods -o wide`. Which component fills it in?
  expect: [{condition: {kind: Pod, name: $(name), type: Ready}}]
  hints:
  - The scheduler is missing, so nobody chooses a node. `kubectl get nodes` lists the candidates.
  - "Add `nodeName: n1` to `spec`, and recreate the Pod with `kubectl replace --force -f $(name).yaml`."
takeaway: "**Solved.** The scheduler only writes `nodeName`. The kubelet starts any Pod that names its node."
solution:
  files:
    $(name).yaml: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: $(name)
      spec:
        nodeName: n1
        containers:
          - name: nginx
            image: nginx:1.27
  run: kubectl replace --force -f $(name).yaml
