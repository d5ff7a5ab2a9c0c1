title: Resolve an update conflict
type: exercise
minutes: 10
objectives:
- Interpret a 409 Conflict.
- Change one field without overwriting another client's changes.
variables:
  name: [limits, quotas, budget]
  cpu: ['6', '12', '24']
  memory: ['16', '32', '64']
task: |
  Ann read the ConfigMap `$(name)` when its data was `cpu: "4"` and `memory: "8"`. Ben then set `memory` to `"$(memory)"` and added
  the label `checked=ben`. When Ann tried to replace the ConfigMap with her copy, she got this error:

  ```text
  Operation cannot be fulfilled on configmaps "$(name)": the object has been modified
  ```

  Make her change for her.
opening:
- kubectl get configmap $(name) -o yaml
panels: []
cluster:
  components: [etcd, kube-apiserver]
  start_delays: false
given:
- apiVersion: v1
  kind: ConfigMap
  metadata: {name: $(name)}
  data: {cpu: '4', memory: '8'}
setup:
- kubectl: patch configmap $(name) --type=merge -p '{"data":{"memory":"$(memory)"}}'
- kubectl: label configmap $(name) checked=ben
rules:
  allow:
  - kind: ConfigMap
    name: $(name)
    fields: [data.cpu]
wait: 0s
goals:
- id: cpu-changed
  points: 3
  goal: The key `cpu` has Ann's new value, `$(cpu)`.
  explanation: The ConfigMap contains Ann's value.
  feedback: etcd and the API server accept an update only if it is based on the latest version.
  expect:
  - field: {kind: ConfigMap, name: $(name), path: data.cpu, equals: $(cpu)}
  hints:
  - &hint-1 The conflict protected Ben's changes, because a replace request sends the whole object.
  - &hint-2 A patch contains only the fields to change, and applies to the current object.
  - "Use `kubectl patch configmap NAME --type=merge -p '{\"data\": {\"cpu\": \"...\"}}'`."
- id: others-kept
  points: 5
  goal: Both of Ben's changes are kept.
  after: [cpu-changed]
  explanation: Ben's value and label are unchanged.
  feedback: An update that is based on an old copy also writes the old values of everything else.
  expect:
  - field: {kind: ConfigMap, name: $(name), path: data.memory, equals: $(memory)}
  - field: {kind: ConfigMap, name: $(name), path: metadata.labels.checked, equals: ben}
  hints:
  - *hint-1
  - *hint-2

solution: |
  kubectl patch configmap $(name) --type=merge -p '{"data":{"cpu":"$(cpu)"}}'
walkthrough:
- fix: A patch contains only Ann's change, and applies to the current object.
- verify: Her change and both of Ben's are there.
  run: kubectl get configmap $(name) -o yaml
  shows: ["cpu: \"$(cpu)\"", "memory: \"$(memory)\"", "checked: ben"]
alternatives:
- description: A strategic merge patch also changes one entry of a map.
  answer: |
    kubectl patch configmap $(name) -p '{"data":{"cpu":"$(cpu)"}}'
- description: A JSON patch can test the old value first.
  answer: |
    kubectl patch configmap $(name) --type=json -p '[{"op":"test","path":"/data/cpu","value":"4"},{"op":"replace","path":"/data/cpu","value":"$(cpu)"}]'
wrong_answers:
- answer: |
    kubectl delete configmap $(name)
    kubectl create configmap $(name) --from-literal=cpu=$(cpu) --from-literal=memory=8
  fails: others-kept
  misconception: Recreating an object is a safe way to resolve a conflict.
- answer: |
    kubectl patch configmap $(name) --type=merge -p '{"data":{"cpu":"$(cpu)","memory":"8"}}'
  fails: others-kept
  misconception: A patch must contain all the data.
- answer: |
    kubectl patch configmap $(name) --type=merge -p '{"metadata":{"resourceVersion":"1"},"data":{"cpu":"$(cpu)"}}'
  fails: cpu-changed
  misconception: A patch must contain the resourceVersion that the client read earlier.
equivalent_mutants:
- mutation: 'line 1: drop --type=merge'
  reason: A strategic merge patch has the same effect here.
