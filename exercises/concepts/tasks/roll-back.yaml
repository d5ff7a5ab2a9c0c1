title: Roll back two bad releases
diagnosis: true
variables:
  name: [web, storefront, frontend]
  fault:
  - {name: wrong-tags, releases: "nginx:1.27 nginx:1.288 nginx:1.299", image: "nginx:1.27", revision: 2}
  - {name: wrong-program, releases: "nginx:1.27 nginx:1.28 busybox:1.37 nginx:1.299", image: "nginx:1.28", revision: 3}
  - {name: first-updates, releases: "nginx:1.277 busybox:1.37", image: "nginx:1.26", revision: 1}
task: Two releases of the front page went wrong this morning, one after the other. Return to the last version that worked. `kubectl rollout history deployment/$(name) --revision=N` shows the template of a revision.
setup:
- kubectl: create deployment $(name) --image=nginx:1.26 --replicas=3
- run: 1m
- shell: |
    for image in $(fault.releases); do
      kubectl set image deployment/$(name) nginx=$image
      sleep 60
    done
opening: [kubectl get pods]
rules:
  allow: [{kind: Deployment, name: $(name)}, {kind: Pod}]
goals:
- goal: The Deployment `$(name)` has the template of the last revision that worked.
  feedback: Without a flag, `undo` goes back by only one revision.
  expect: [{field: {kind: Deployment, name: $(name), path: "spec.template.spec.containers[0].image", equals: $(fault.image)}}]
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
solution: kubectl rollout undo deployment/$(name) --to-revision=$(fault.revision)
walkthrough:
- symptom: The newest Pod does not become ready, so the rollout has stopped. Three older Pods still serve.
  run: kubectl get pods
  shows: 0/1
- diagnose: Each revision has a ReplicaSet. The one with three ready Pods has the last image that worked.
  run: kubectl get replicasets -o wide
  shows: 3 3 3*$(fault.image)
- diagnose: The last two revisions are the bad releases, so the one before them is the candidate.
  run: kubectl rollout history deployment/$(name)
  shows: $(fault.revision) <none>
- diagnose: Confirm that it has that image.
  run: kubectl rollout history deployment/$(name) --revision=$(fault.revision)
  shows: $(fault.image)
- fix: Name the revision. Without the flag, `undo` would return to the other bad release.
- verify: Only the three ready Pods are left.
  run: kubectl get pods
  shows: 1/1 Running
wrong_answers:
- answer: kubectl rollout undo deployment/$(name)
  fails: [1]
  misconception: A rollback returns to the last revision that worked.
unsafe_detours:
  recreate: Deleting the Deployment deletes its rollout history.
