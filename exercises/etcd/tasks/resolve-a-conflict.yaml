title: Change a price without losing a change
type: practice
variables:
  name: [prices, tariffs, price-list]
task: Ann saved the ConfigMap `$(name)` in a file and changed the price of a poster to 12, but her request was rejected. Get her change into the cluster.
setup:
- kubectl: create configmap $(name) --from-literal=poster=10 --from-literal=print=3
opening:
- kubectl get configmap $(name) -o yaml > $(name).yaml
- "sed -i 's/poster: \"10\"/poster: \"12\"/' $(name).yaml"
- "kubectl patch configmap $(name) -p '{\"data\": {\"print\": \"4\"}}'  # Ben"
- kubectl replace -f $(name).yaml  # fails
rules:
  allow: [{kind: ConfigMap, name: $(name), fields: [data, metadata.annotations]}]
goals:
- goal: A poster costs 12.
  feedback: The server rejects an update whose `resourceVersion` is not the latest, because it is based on an old copy.
  expect: [{field: {kind: ConfigMap, name: $(name), path: data.poster, equals: "12"}}]
  hints:
  - Start from the current object, or send only the field that changes.
  - &hint-1 Use `kubectl edit configmap $(name)` or `kubectl patch`.
- goal: Ben's new price for a print is kept.
  after: [1]
  feedback: An old copy also has the old values of the other keys. Without its `resourceVersion`, nothing stops it from overwriting the newer ones.
  expect: [{field: {kind: ConfigMap, name: $(name), path: data.print, equals: "4"}}]
  hints:
  - Ann's file has the old price for a print. Select Undo, and do not send that file.
  - *hint-1
solution: |
  kubectl patch configmap $(name) -p '{"data": {"poster": "12"}}'
walkthrough:
- symptom: Somebody changed the object after Ann had read it. Her file would undo that change.
  run: kubectl replace -f $(name).yaml
  shows: Conflict
- fix: A patch sends only her own change.
- verify: Both prices are new.
  run: kubectl get configmap $(name) -o yaml
  shows: ["poster: \"12\"", "print: \"4\""]
wrong_answers:
- answer: grep -v resourceVersion $(name).yaml | kubectl replace -f -
  fails: [2]
  misconception: Removing the resourceVersion resolves a conflict.
