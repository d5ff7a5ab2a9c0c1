title: Release a namespace that is stuck in Terminating
type: exercise
minutes: 15
objectives:
- Find out from a namespace's conditions what blocks its deletion.
- Do a finalizer's cleanup before you remove it.
variables:
  team: [red, blue, green]
  key: [invoices, orders, letters]
  total: ["1200", "4750", "860", "9315"]
task: |
  The namespace `$(team)` was deleted an hour ago and is still Terminating.

  The cluster used to run a backup tool. Before a ConfigMap with the tool's finalizer was removed, the tool copied it to the
  namespace `archive`. The tool has been uninstalled, so its work is now yours.
starter: |
  # kubectl create configmap ... -n archive
  # kubectl patch ...
opening:
- kubectl get namespaces
cluster: {nodes: 1, start_delays: false}
given:
- {apiVersion: v1, kind: Namespace, metadata: {name: $(team)}}
- {apiVersion: v1, kind: Namespace, metadata: {name: archive}}
- {apiVersion: v1, kind: Namespace, metadata: {name: bystander}}
- apiVersion: v1
  kind: ConfigMap
  metadata: {name: $(key), namespace: $(team), finalizers: [example.com/backup]}
  data: {total: $(total)}
- {apiVersion: v1, kind: ConfigMap, metadata: {name: notes, namespace: $(team)}}
- apiVersion: v1
  kind: ConfigMap
  metadata: {name: $(key), namespace: bystander, finalizers: [example.com/backup]}
  data: {total: "7"}
setup:
- kubectl: delete namespace $(team) --wait=false
- run: 1h
rules:
  allow: [{kind: ConfigMap, namespace: $(team)}, {kind: Namespace, name: $(team)}]
goals:
- id: deleted
  points: 5
  goal: Nothing remains of the namespace `$(team)`.
  explanation: The namespace and its contents are gone.
  feedback: A namespace is removed only after all of its objects. Read its conditions.
  expect:
  - absent: {kind: Namespace, name: $(team)}
  - absent: {kind: ConfigMap, namespace: $(team), name: $(key)}
  hints:
  - "`kubectl describe namespace $(team)` names the kind of the remaining object and its finalizer. Print the object with `-o yaml`."
  - Create the copy with `kubectl create configmap -n archive`. Then remove the finalizer from the original with `kubectl patch`.
  - >-
    Remove the finalizer with `kubectl patch configmap $(key) -n $(team) --type=json -p '[{"op": "remove", "path":
    "/metadata/finalizers/0"}]'`.
- id: archived
  points: 4
  goal: The namespace `archive` has a copy of the object that blocked the deletion, with the same name and data, and nothing would block the deletion of the copy.
  explanation: The archive has a copy of the ConfigMap.
  feedback: A copy of a manifest also has the finalizers of the original.
  expect:
  - field: {kind: ConfigMap, namespace: archive, name: $(key), path: data, equals: {total: $(total)}}
  - field: {kind: ConfigMap, namespace: archive, name: $(key), path: "metadata.finalizers[0]", absent: true}
  hints:
  - You need the data of the original. If it is already gone, select Undo.
  - Create the copy with `kubectl create configmap $(key) -n archive` and `--from-literal`.
- id: others-unchanged
  points: 3
  goal: The objects in other namespaces are unchanged.
  after: [deleted]
  explanation: The other namespaces are unchanged.
  expect:
  - field:
      kind: ConfigMap
      namespace: bystander
      name: $(key)
      path: metadata.finalizers
      includes: example.com/backup
  - field: {kind: Namespace, name: archive, path: status.phase, equals: Active}
  hints:
  - Select Undo, and remove the finalizer only from the object in `$(team)`.

solution: |
  kubectl create configmap $(key) -n archive --from-literal=total=$(total)
  kubectl patch configmap $(key) -n $(team) --type=json -p '[{"op":"remove","path":"/metadata/finalizers/0"}]'
walkthrough:
- symptom: The conditions name the kind that remains, and its finalizer.
  run: kubectl describe namespace $(team)
  shows: Remaining True
- diagnose: Read its data while it still exists.
  run: kubectl get configmaps -n $(team) -o yaml
  shows: ["name: $(key)", "total: \""]
- fix: Do the work of the finalizer first, and then remove it.
- verify: The namespace is gone, and the copy exists.
  run: |
    kubectl get namespace $(team)
    kubectl get configmaps -n archive
  shows: ["NotFound", "$(key)"]
alternatives:
- description: A merge patch can remove the whole list of finalizers.
  answer: |
    kubectl create configmap $(key) -n archive --from-literal=total=$(total)
    kubectl patch configmap $(key) -n $(team) --type=merge -p '{"metadata":{"finalizers":null}}'
- description: A merge patch can also set an empty list.
  answer: |
    kubectl create cm $(key) -n archive --from-literal total=$(total)
    kubectl patch cm $(key) -n $(team) --type merge -p '{"metadata":{"finalizers":[]}}'
- description: The value can be read from the original.
  answer: |
    total=$(kubectl get configmap $(key) -n $(team) -o jsonpath='{.data.total}')
    kubectl create configmap $(key) -n archive --from-literal=total="$total"
    kubectl patch configmap $(key) -n $(team) --type=merge -p '{"metadata":{"finalizers":null}}'
wrong_answers:
- append: |
    kubectl patch configmap $(key) -n archive -p '{"metadata":{"finalizers":["example.com/backup"]}}'
  fails: archived
  misconception: An exported copy can keep the finalizer, although no controller will remove it.
- answer: |
    kubectl create configmap $(key) -n archive --from-literal=total=$(total)
    kubectl delete configmap $(key) -n $(team) --force --grace-period=0 --wait=false
  fails: deleted
  misconception: --force removes finalizers.
- answer: |
    kubectl create configmap $(key) -n archive --from-literal=total=$(total)
    kubectl delete namespace $(team) --force --grace-period=0 --wait=false
  fails: deleted
  misconception: Deleting a stuck namespace again with --force releases it.
- answer: |
    kubectl create configmap $(key) -n archive --from-literal=total=$(total)
    kubectl patch namespace $(team) --type=merge -p '{"spec":{"finalizers":null}}'
  fails: deleted
  misconception: The namespace's own finalizer is the cause.
- answer: |
    kubectl patch configmap $(key) -n $(team) --type=merge -p '{"metadata":{"finalizers":null}}'
  fails: archived
  misconception: A finalizer can be removed without doing its cleanup.
- answer: |
    kubectl create configmap $(key) -n archive --from-literal=total=$(total)
    kubectl patch configmap $(key) -n $(team) --type=merge -p '{"metadata":{"finalizers":null}}'
    kubectl patch configmap $(key) -n bystander --type=merge -p '{"metadata":{"finalizers":null}}'
  fails: others-unchanged
  misconception: The finalizer must be removed from every object that has it.
- answer: |
    kubectl create configmap $(key) -n archive --from-literal=total=0
    kubectl patch configmap $(key) -n $(team) --type=json -p '[{"op":"remove","path":"/metadata/finalizers/0"}]'
  fails: archived
  misconception: A ConfigMap with the same name is a copy, whatever its data.
equivalent_mutants:
- {mutation: swap lines 1 and 2, reason: "The copy is made from a literal value, so the order does not matter."}
- {mutation: append kubectl delete namespace/$(team) *, reason: The namespace is already being deleted.}
unsafe_detours:
  wrong answer 1: The original is gone, and the only copy has a finalizer that blocks its deletion.
