title: Work around a missing component
diagnosis: true
variables:
  name: [web, storefront, frontend]
  fault:
  - name: no-scheduler
    components: [etcd, kube-apiserver, kube-controller-manager, kubelet]
    nodes: [n1, n2]
    spec: ""
  - name: other-scheduler
    components: [etcd, kube-apiserver, kube-controller-manager, kube-scheduler, kubelet]
    nodes: [worker-a, worker-b]
    spec: "\n  schedulerName: batch-scheduler"
task: |
  One component of this cluster is not running, and the Pod `$(name)` stays `Pending` without any event. Work out which step of the sequence is missing.

  Then take that step yourself. A Pod's node is the field `spec.nodeName`.
cluster: {nodes: $(fault.nodes), components: $(fault.components)}
files:
  $(name).yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: $(name)
    spec:$(fault.spec)
      containers:
        - name: nginx
          image: nginx:1.27
opening: [kubectl apply -f $(name).yaml, sleep 30, kubectl get pods -o wide]
goals:
- goal: The Pod `$(name)` is ready.
  feedback: Look at the column `NODE` of `kubectl get pods -o wide`. Which component fills it in?
  expect: [{condition: {kind: Pod, name: $(name), type: Ready}}]
  hints:
  - Look at the column `NODE` of `kubectl get pods -o wide`. Which component fills it in?
  - when: no-scheduler
    hint: The scheduler is missing, so nobody chooses a node. `kubectl get nodes` lists the candidates.
  - when: other-scheduler
    hint: The file asks for a scheduler that does not run, so nobody chooses a node. `kubectl get nodes` lists the candidates.
  - "Add `nodeName: $(fault.nodes.0)` to `spec`, and recreate the Pod with `kubectl replace --force -f $(name).yaml`."
takeaway: "**Solved.** The scheduler only writes `nodeName`. The kubelet starts any Pod that names its node."
solution:
  files:
    $(name).yaml: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: $(name)
      spec:
        nodeName: $(fault.nodes.0)
        containers:
          - name: nginx
            image: nginx:1.27
  run: kubectl replace --force -f $(name).yaml
walkthrough:
- symptom: The Pod exists, so the API server and etcd work. But it stays `Pending`.
  run: kubectl get pods
  shows: Pending
- diagnose: It has no node. A scheduler would either choose one or explain in an event why it cannot, so none has seen this Pod.
  run: kubectl describe pod $(name)
  shows: ["Node: <none>", "Events: <none>"]
- diagnose: The default scheduler ignores a Pod that asks for another one, and that one does not run.
  when: other-scheduler
  run: grep scheduler $(name).yaml
  shows: batch-scheduler
- diagnose: Choose a ready node yourself.
  run: kubectl get nodes
  shows: $(fault.nodes.0) Ready
- fix: Write the node into the manifest. This field cannot be edited in an existing Pod, so recreate the Pod.
- verify: The kubelet of that node has started the Pod.
  run: kubectl get pods
  shows: 1/1 Running
