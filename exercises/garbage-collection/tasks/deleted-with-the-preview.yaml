title: Deleted with the preview
type: diagnosis
variables:
  fault:
  - {name: service, object: service/web, shop: web-settings, copy: settings}
  - {name: settings, object: configmap/settings, shop: settings, copy: preview-settings}
task: >-
  Someone deleted the Deployment `preview`, a test copy of the shop, and the real shop went down with it. Everything has just been restored as
  it had been, and tonight `preview` will be deleted again. `kubectl edit` lets you change any object.
stage: front-page
cluster: {nodes: 1}
panels: [Cluster]
changes:
  web.yaml: {"photo-shop:1.0\n": "photo-shop:1.0\n          envFrom: [{configMapRef: {name: $(fault.shop)}}]\n"}
prepare:
- kubectl create configmap $(fault.shop) --from-literal=SHOP_TITLE=Prints
- kubectl create configmap $(fault.copy) --from-literal=SHOP_TITLE=Preview
- kubectl create deployment preview --image=photo-shop:2.0
- kubectl rollout status deployment/web
setup:
- shell: |
    uid=$(kubectl get deployment preview -o jsonpath='{.metadata.uid}')
    owner='{"apiVersion": "apps/v1", "kind": "Deployment", "name": "preview", "uid": "'$uid'"}'
    for object in configmap/$(fault.copy) $(fault.object); do
      kubectl patch $object -p "{\"metadata\": {\"ownerReferences\": [$owner]}}"
    done
opening: ["kubectl get deployments,services,configmaps"]
rules:
  allow:
  - {kind: Service, name: web, fields: [metadata.ownerReferences]}
  - {kind: ConfigMap, name: $(fault.shop), fields: [metadata.ownerReferences]}
  - {kind: ConfigMap, name: $(fault.copy)}
  - {kind: Deployment, name: preview}
  - {kind: Pod}
goals:
- goal: Visitors see the gallery after `preview` is deleted and the Pods of `web` are replaced.
  feedback: An object is deleted with the owner in its `ownerReferences`, whoever else uses it. Look at `kubectl get services,configmaps -o yaml`.
  test: Delete the preview
  do:
  - show: The shop and its preview are running.
  - shell: kubectl delete deployment preview --ignore-not-found; sleep 10
  - show: The Deployment **preview** is deleted.
  - shell: kubectl delete pods -l app=web; sleep 20
  - show: The Pods of **web** are replaced.
  expect:
  - gallery: 6
  # A finalizer only postpones a deletion.
  - field: {kind: Service, name: web, path: metadata.deletionTimestamp, absent: true}
  - field: {kind: ConfigMap, name: $(fault.shop), path: metadata.deletionTimestamp, absent: true}
  hints:
  - "`kubectl get services,configmaps -o yaml` shows the `ownerReferences` of everything that the shop needs."
  - Run `kubectl edit $(fault.object)`, and delete `ownerReferences` with all the lines that belong to it.
- goal: The preview's own ConfigMap, `$(fault.copy)`, still disappears with it.
  after: [1]
  feedback: That ConfigMap does belong to the preview, so it should keep its owner. **Undo** brings the reference back.
  test: Delete only the preview
  do: [{shell: "kubectl delete deployment preview --ignore-not-found; sleep 10"}]
  expect: [{absent: {kind: ConfigMap, name: $(fault.copy)}}]
  hints: [Remove only the reference that is wrong.]
takeaway: >-
  The preview is gone, and the shop is not. One of the shop's objects had named the preview as its owner, and the garbage collector follows such
  a reference without asking who else needs the object.
solution: kubectl patch $(fault.object) -p '{"metadata":{"ownerReferences":null}}'
walkthrough:
- symptom: The shop needs a Service and a ConfigMap, and nothing in this list connects them with the preview.
  run: kubectl get services,configmaps
  shows: settings
- diagnose: An object of the real shop names the preview as its owner.
  run: kubectl get $(fault.object) -o yaml
  shows: [ownerReferences, "name: preview"]
- fix: Remove that reference. In a patch, `null` deletes a field, and `kubectl edit` works as well.
- verify: The object is still there, and nothing else has changed.
  run: kubectl get $(fault.object)
  shows: NAME
wrong_answers:
- answer: kubectl label $(fault.object) app=web --overwrite
  fails: [1]
  misconception: Labels decide what is deleted with a Deployment.
unsafe_detours:
  recreate: Creating the preview again deletes its dependents, which is the incident.
equivalent_mutants:
- {mutation: "append kubectl delete deployment/preview *", reason: "The preview is to be deleted anyway, and the shop no longer goes with it."}
