title: Release a namespace that is stuck in Terminating
kind: repair
minutes: 15
points: 12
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
scenario:
  cluster: {nodes: 1}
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
  do:
  - kubectl: delete namespace $(team) --wait=false
  - run: 1h
  - answer: {type: shell, may_change: [{kind: ConfigMap, namespace: $(team)}, {kind: Namespace, name: $(team)}]}
  - run: 1m
checks:
- id: deleted
  points: 5
  goal: Nothing remains of the namespace `$(team)`.
  success_message: The namespace and its contents are gone.
  failure_message: The namespace or an object in it still exists. Read the namespace's conditions.
  expect:
  - absent: {kind: Namespace, name: $(team)}
  - absent: {kind: ConfigMap, namespace: $(team), name: $(key)}
- id: archived
  points: 4
  goal: The namespace `archive` has a copy of the object that blocked the deletion, with the same name and data, and nothing would block the deletion of the copy.
  success_message: The archive has a copy of the ConfigMap.
  failure_message: The archive has no ConfigMap with the same name and data, or the copy has a finalizer.
  expect:
  - field: {kind: ConfigMap, namespace: archive, name: $(key), path: data, equals: {total: $(total)}}
  - field: {kind: ConfigMap, namespace: archive, name: $(key), path: "metadata.finalizers[0]", absent: true}
- id: others-unchanged
  points: 3
  goal: The objects in other namespaces are unchanged.
  depends_on: [deleted]
  success_message: The other namespaces are unchanged.
  failure_message: An object in another namespace was changed.
  expect:
  - field:
      kind: ConfigMap
      namespace: bystander
      name: $(key)
      path: metadata.finalizers
      includes: example.com/backup
  - field: {kind: Namespace, name: archive, path: status.phase, equals: Active}
hints:
- "`kubectl describe namespace $(team)` names the kind of the remaining object and its finalizer. Print the object with `-o yaml`."
- Create the copy with `kubectl create configmap -n archive`. Then remove the finalizer from the original with `kubectl patch`.
- 'Remove the finalizer with `kubectl patch configmap $(key) -n $(team) --type=json -p ''[{"op": "remove", "path": "/metadata/finalizers/0"}]''`.'
