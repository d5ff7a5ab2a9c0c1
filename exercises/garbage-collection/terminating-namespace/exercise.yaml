title: Reopen the campaign
type: exercise
minutes: 15
objectives:
- Find out from a namespace's conditions what blocks its deletion.
- Do a finalizer's cleanup before you remove it.
variables:
  team: [summer, easter, winter]
  key: [invoices, orders, vouchers]
  total: ["1200", "4750", "860", "9315"]
task: |
  The new campaign shop should open today at `http://web.$(team)`, but `campaign.yaml` cannot be applied. The previous campaign's namespace `$(team)`
  was deleted ten minutes ago, and is still `Terminating`.

  The cluster used to run a backup tool. Before a ConfigMap with the tool's finalizer was removed, the tool copied it to the namespace
  `archive`. Theo has uninstalled the tool, so its work is now yours.

  Change no existing object outside `$(team)`.
stage: front-page
url: http://web.$(team)
files:
  campaign.yaml: |
    apiVersion: v1
    kind: Namespace
    metadata:
      name: $(team)
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
      namespace: $(team)
    spec:
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
            - name: photo-shop
              image: photo-shop:1.0
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: web
      namespace: $(team)
    spec:
      selector:
        app: web
      ports:
        - port: 80
          targetPort: 8080
opening:
- kubectl get namespaces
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
setup:
- kubectl: delete namespace $(team) --wait=false
- run: 10m
rules:
  allow: [{kind: ConfigMap, namespace: $(team)}, {kind: Namespace, name: $(team)}]
  limits:
  - {says: "Change no existing object outside `$(team)`", rule: scope}
goals:
- id: deleted
  points: 5
  goal: Nothing remains of the old namespace, and visitors see the gallery at `http://web.$(team)`.
  feedback: A namespace is removed only after all of its objects. Read its conditions.
  expect:
  - field: {kind: Namespace, name: $(team), path: status.phase, equals: Active}
  - gallery: 6
  - absent: {kind: ConfigMap, namespace: $(team), name: $(key)}
  hints:
  - "`kubectl describe namespace $(team)` names the kind of the remaining object and its finalizer. Print the object with `-o yaml`."
  - Create the copy with `kubectl create configmap -n archive`. Then remove the finalizer from the original with `kubectl patch`.
  - >-
    Remove the finalizer with `kubectl patch configmap $(key) -n $(team) --type=json -p '[{"op": "remove", "path":
    "/metadata/finalizers/0"}]'`. Then apply `campaign.yaml`.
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

takeaway: >-
  The campaign is open, and the previous campaign's figures are in the archive. A finalizer stands for work that somebody still has to do. Removing it is
  safe only after you have done that work yourself, or know that nobody needs it.
solution: |
  kubectl create configmap $(key) -n archive --from-literal=total=$(total)
  kubectl patch configmap $(key) -n $(team) --type=json -p '[{"op":"remove","path":"/metadata/finalizers/0"}]'
  sleep 60
  kubectl apply -f campaign.yaml
walkthrough:
- symptom: The conditions name the kind that remains, and its finalizer.
  run: kubectl describe namespace $(team)
  shows: Remaining True
- diagnose: Read its data while it still exists.
  run: kubectl get configmaps -n $(team) -o yaml
  shows: ["name: $(key)", "total: \""]
- fix: Do the work of the finalizer first, and then remove it.
- verify: The namespace is new, and the copy exists.
  run: |
    kubectl get namespace $(team)
    kubectl get configmaps -n archive
  shows: ["Active", "$(key)"]
alternatives:
- description: A merge patch can remove the whole list of finalizers.
  replace: ["--type=json -p '[{\"op\":\"remove\",\"path\":\"/metadata/finalizers/0\"}]'", "--type=merge -p '{\"metadata\":{\"finalizers\":null}}'"]
- description: The value can be read from the original.
  replace: ["total=$(total)", "total=$(kubectl get configmap $(key) -n $(team) -o jsonpath='{.data.total}')"]
wrong_answers:
- answer: |
    kubectl delete configmap $(key) -n $(team) --force --wait=false
    kubectl create configmap $(key) -n archive --from-literal=total=$(total)
  fails: deleted
  misconception: "--force removes finalizers."
- replace: ["kubectl create configmap $(key) -n archive --from-literal=total=$(total)\n", ""]
  fails: archived
  misconception: A finalizer can be removed without doing its cleanup.
  lasting_harm: &harm The original is gone, and there is no copy of its data.
- replace: ["total=$(total)", "total=0"]
  fails: archived
  misconception: A ConfigMap with the same name is a copy, whatever its data.
  lasting_harm: *harm
equivalent_mutants:
- {mutation: "swap `kubectl create *` and `kubectl patch *`", reason: "The copy is made from a literal value, so the order does not matter."}
