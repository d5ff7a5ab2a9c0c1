title: Shorten a revision history
variables:
  name: [web, storefront, frontend]
task: The Deployment `$(name)` has been released six times. The team wants to be able to roll back by up to three releases, and to keep nothing older.
setup:
- shell: |
    kubectl create deployment $(name) --image=nginx:1.22
    for TAG in 1.23 1.24 1.25 1.26 1.27; do kubectl set image deployment/$(name) nginx=nginx:$TAG; sleep 30; done
opening: [kubectl get replicasets]
rules:
  allow: [{kind: Deployment, name: $(name), fields: [spec.revisionHistoryLimit]}]
goals:
- goal: Exactly three old ReplicaSets remain beside the current one.
  feedback: The limit does not count the current ReplicaSet. A deleted revision returns only with Undo.
  expect: [{count: {kind: ReplicaSet, selector: app=$(name), equals: 4}}]
  hints:
  - "`kubectl edit deployment $(name)` shows the field with its default value, 10."
  - &hint-1 Set `spec.revisionHistoryLimit` to the number of old revisions.
- goal: That is still so after the next release.
  after: [1]
  feedback: Let the Deployment controller do the deleting.
  do: [{kubectl: "set image deployment/$(name) nginx=nginx:1.28"}, {run: 1m}]
  expect: [{count: {kind: ReplicaSet, selector: app=$(name), equals: 4}}]
  hints:
  - Deleting ReplicaSets by hand works only once.
  - *hint-1
solution: |
  kubectl patch deployment $(name) -p '{"spec": {"revisionHistoryLimit": 3}}'
walkthrough:
- fix: The limit counts the old ReplicaSets, and applies after every release.
  run: kubectl edit deployment $(name)
  replace:
    "revisionHistoryLimit: 10": "revisionHistoryLimit: 3"
- verify: Three old ones remain beside the current one.
  run: kubectl get replicasets
  shows: 0 0 0
wrong_answers:
- answer: |
    kubectl patch deployment $(name) -p '{"spec": {"revisionHistoryLimit": 4}}'
  fails: [1]
  misconception: The limit includes the current ReplicaSet.
unsafe_detours:
  recreate: Deleting the Deployment deletes its rollout history.
