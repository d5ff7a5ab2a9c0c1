title: Remove an application
variables:
  name: [newsletter, mailing, bulletin]
task: The old $(name) application is no longer needed. A colleague has deleted its Pods twice, but they keep coming back.
setup:
- kubectl: create deployment $(name) --image=nginx:1.27 --replicas=2
- kubectl: create deployment web --image=nginx:1.27
- run: 10m
opening: [kubectl get pods]
rules:
  allow: [{kind: Deployment, name: $(name)}, {kind: Pod}]
goals:
- goal: No `$(name)` Pod runs, and none comes back.
  feedback: Which object holds the desired state? Try `kubectl get deployments`.
  expect: [{count: {kind: Pod, selector: app=$(name), equals: 0}}]
  hints:
  - As long as a Deployment asks for Pods, Kubernetes replaces them.
  - "`kubectl delete TYPE NAME` works for every type, including `deployment`."
- goal: The front page, `web`, keeps running.
  after: [1]
  expect: [{field: {kind: Deployment, name: web, path: status.readyReplicas, equals: 1}}]
  hints:
  - Select Undo until `kubectl get deployments` lists `web` again. Then delete only `$(name)`.
takeaway: "**Solved.** To change what runs, change the desired state, not the Pods."
solution: kubectl delete deployment $(name)
walkthrough:
- diagnose: A Deployment asks for these Pods, so Kubernetes replaces each one that is deleted.
  run: kubectl get deployments
  shows: $(name)
- fix: Delete the Deployment. Its Pods go with it.
- verify: Only the front page is left.
  run: kubectl get pods
  shows: web
wrong_answers:
- answer: kubectl delete pods -l app=$(name)
  fails: [1]
  misconception: Deleting Pods removes an application.
