title: "Incident: undo a bad release"
type: diagnosis
variables:
  name: [web, storefront, frontend]
task: Ten minutes ago, `$(name)` got two releases in quick succession, and it has been down since. Somebody also scaled it down from three replicas. Restore the service first; the cause can wait.
cluster:
  nodes: 2
  images:
    "registry.example/$(name):41": {listens: [80]}
    "registry.example/$(name):42": {exits: 1}
    "registry.example/$(name):43": {exits: 1}
given:
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: $(name)}
  spec:
    replicas: 3
    strategy: {type: Recreate}
    selector: {matchLabels: {app: $(name)}}
    template:
      metadata: {labels: {app: $(name)}}
      spec: {containers: [{name: $(name), image: "registry.example/$(name):41"}]}
setup:
- run: 5m
- kubectl: set image deployment/$(name) $(name)=registry.example/$(name):42
- run: 1m
- kubectl: set image deployment/$(name) $(name)=registry.example/$(name):43
- kubectl: scale deployment $(name) --replicas=1
- run: 9m
opening: [kubectl get pods]
rules:
  allow: [{kind: Deployment, name: $(name)}]
goals:
- goal: "`$(name)` runs the last version that worked."
  feedback: "`kubectl rollout undo` goes back by one revision unless you name another."
  expect: [{field: {kind: Deployment, name: $(name), path: "spec.template.spec.containers[0].image", equals: "registry.example/$(name):41"}}]
  hints:
  - "`kubectl rollout history deployment/$(name)` lists the revisions, and `--revision=1` shows one of them."
  - Pass the revision before both releases to `kubectl rollout undo` with `--to-revision`.
- goal: It has three ready replicas.
  after: [1]
  feedback: A revision does not include the number of replicas.
  expect: [{field: {kind: Deployment, name: $(name), path: status.readyReplicas, equals: 3}}]
  hints:
  - A rollback changes only the Pod template.
  - Set the number of replicas with `kubectl scale`.
solution: |
  kubectl rollout undo deployment/$(name) --to-revision=1
  kubectl scale deployment $(name) --replicas=3
walkthrough:
- symptom: The only Pod crashes.
  run: kubectl get pods
  shows: 0/1
- diagnose: There are three revisions, and the last two are today's releases. So revision 1 worked.
  run: |
    kubectl rollout history deployment/$(name)
    kubectl rollout history deployment/$(name) --revision=1
  shows: ["1 <none>", "Image:"]
- fix: Roll back to it. A rollback restores only the Pod template, so scale up too.
- verify: Three replicas are ready.
  run: kubectl get deployment $(name)
  shows: 3/3
wrong_answers:
- {answer: kubectl rollout undo deployment/$(name), fails: [1], misconception: An undo returns to the last working version.}
unsafe_detours:
  recreate: Deleting the Deployment deletes its rollout history.
