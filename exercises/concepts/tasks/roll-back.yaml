title: Roll back two bad releases
diagnosis: true
variables:
  name: [web, storefront, frontend]
task: Two releases of the front page went wrong this morning, one after the other. Return to the last version that worked. `kubectl rollout history deployment/$(name) --revision=N` shows the template of a revision.
setup:
- kubectl: create deployment $(name) --image=nginx:1.26 --replicas=3
- run: 1m
- kubectl: set image deployment/$(name) nginx=nginx:1.27
- run: 1m
- kubectl: set image deployment/$(name) nginx=nginx:1.288
- run: 1m
- kubectl: set image deployment/$(name) nginx=nginx:1.299
- run: 1m
opening: [kubectl get pods]
rules:
  allow: [{kind: Deployment, name: $(name)}, {kind: Pod}]
goals:
- goal: The Deployment `$(name)` has the template of the last revision that worked.
  feedback: Without a flag, `undo` goes back by only one revision.
  expect: [{field: {kind: Deployment, name: $(name), path: "spec.template.spec.containers[0].image", equals: "nginx:1.27"}}]
  hints:
  - "`kubectl get replicasets -o wide` shows which image still has ready Pods."
  - Find the revision with that image, and pass its number to `kubectl rollout undo` with `--to-revision`.
- goal: Exactly three Pods exist, and all are ready.
  after: [1]
  expect:
  - count: {kind: Pod, selector: app=$(name), equals: 3}
  - field: {kind: Deployment, name: $(name), path: status.readyReplicas, equals: 3}
  hints:
  - Follow the rollout with `kubectl rollout status deployment/$(name)`, and keep three replicas.
solution: kubectl rollout undo deployment/$(name) --to-revision=2
wrong_answers:
- answer: kubectl rollout undo deployment/$(name)
  fails: [1]
  misconception: A rollback returns to the last revision that worked.
unsafe_detours:
  recreate: Deleting the Deployment deletes its rollout history.
