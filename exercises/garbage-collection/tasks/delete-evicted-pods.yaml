title: Remove the evicted Pods
variables:
  name: [web, storefront, frontend]
task: A node ran out of disk space last night. The Deployment `$(name)` has replaced its Pods, but the evicted ones are still listed, with the same status as the finished Pod `report`.
setup:
- kubectl: create deployment $(name) --image=nginx:1.27 --replicas=3
- kubectl: run report --image=busybox:1.37 --restart=Never -- echo 12 orders today
- run: 1m
- fail_pods: {selector: app=$(name), reason: Evicted}
- run: 1m
opening: [kubectl get pods]
rules:
  allow: [{kind: Pod}]
goals:
- goal: No evicted Pod is left.
  feedback: "`Evicted` is a reason, not a phase. Look at `status.phase` of such a Pod."
  expect: [{count: {kind: Pod, where: {status.phase: Failed}, equals: 0}}]
  hints:
  - Try a field selector with `kubectl get pods` first.
  - &hint-1 Evicted Pods have `status.phase=Failed`.
- goal: The finished Pod `report` still exists, and `$(name)` has three ready Pods.
  after: [1]
  feedback: A deletion takes every Pod that its selector matches. A Pod that has finished without an error has the phase `Succeeded`.
  expect:
  - exists: {kind: Pod, name: report}
  - field: {kind: Deployment, name: $(name), path: status.readyReplicas, equals: 3}
  hints:
  - Select Undo, and try your selector with `kubectl get pods` before you delete.
  - *hint-1
solution: kubectl delete pods --field-selector=status.phase=Failed
walkthrough:
- diagnose: Evicted Pods are in the phase `Failed`, and `report` is not. Try the selector with `get` first.
  run: kubectl get pods --field-selector=status.phase=Failed
  shows: $(name)-
- fix: Use the same selector to delete them.
- verify: "`report` and the replacements remain."
  run: kubectl get pods
  shows: report
wrong_answers:
- {answer: "kubectl delete pods --field-selector=status.phase!=Running", fails: [2], misconception: Every Pod that does not run has failed.}
