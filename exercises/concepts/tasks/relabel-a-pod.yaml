title: Promote a Pod
variables:
  name: [web-2, web-5, web-8]
  label: [debug, trace, canary]
task: The Pod `$(name)` has passed its tests and now serves customers. Update its labels.
setup:
- kubectl: run $(name) --image=nginx:1.27 --labels=app=web,env=test,$(label)=true
- run: 1m
opening: [kubectl get pods --show-labels]
rules:
  allow: [{kind: Pod, name: $(name), fields: [metadata.labels]}]
goals:
- goal: The selector `app=web,env=prod` matches `$(name)`.
  feedback: kubectl replaces the value of an existing label only if you allow it.
  expect: [{names: {kind: Pod, selector: "app=web,env=prod", equals: [$(name)]}}]
  hints:
  - Compare the selector with `kubectl get pods --show-labels`.
  - Use `kubectl label pod $(name)`. To replace a value, add `--overwrite`.
- goal: The Pod no longer has the label `$(label)`.
  expect: [{field: {kind: Pod, name: $(name), path: metadata.labels.$(label), absent: true}}]
  hints:
  - The examples in `kubectl label --help` show how to remove a label.
  - A key followed by a hyphen, such as `$(label)-`, removes that label.
solution: kubectl label pod $(name) env=prod $(label)- --overwrite
walkthrough:
- fix: "`--overwrite` replaces a value, and a hyphen after a key removes the label."
- verify: The selector matches the Pod.
  run: kubectl get pods -l app=web,env=prod --show-labels
  shows: $(name)
