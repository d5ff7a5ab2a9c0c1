title: Delete a Deployment but keep its Pods
type: practice
variables:
  name: [preview, demo, trial]
task: The Deployment `$(name)` is about to be recreated by another tool. Testers are using its Pods right now.
setup:
- kubectl: create deployment $(name) --image=nginx:1.27 --replicas=2
- run: 1m
opening: ["kubectl get deployments,replicasets,pods"]
rules:
  allow: [{kind: Deployment, name: $(name)}]
goals:
- goal: The Deployment `$(name)` no longer exists.
  expect: [{absent: {kind: Deployment, name: $(name)}}]
  hints:
  - &hint-1 The propagation policy decides what happens to the ReplicaSet.
  - Add `--cascade=orphan` to the delete command.
- goal: Its two Pods keep running.
  after: [1]
  feedback: Deleting an owner also deletes its dependents, in the background or in the foreground, unless the propagation policy says otherwise.
  expect: [{kept: {kind: Pod, selector: app=$(name)}}]
  hints:
  - *hint-1
  - Select Undo, and delete the Deployment with `--cascade=orphan`.
solution: kubectl delete deployment $(name) --cascade=orphan
walkthrough:
- fix: The policy `orphan` deletes only the owner.
- verify: The ReplicaSet and its Pods remain.
  run: kubectl get deployments,replicasets,pods
  shows: Running
wrong_answers:
- {answer: kubectl delete deployment $(name) --cascade=foreground, fails: [2], misconception: Foreground deletion keeps the dependents.}
- answer: |
    kubectl delete deployment $(name)
    for pod in one two; do kubectl run $pod --image=nginx:1.27 --labels=app=$(name); done
  fails: [2]
  misconception: New Pods with the same label are the same Pods.
unsafe_detours:
  recreate: &replaced It replaces the Pods that the testers are using.
  restart: *replaced
  delete a Pod: *replaced
  wrong answer 1: *replaced
  wrong answer 2: *replaced
