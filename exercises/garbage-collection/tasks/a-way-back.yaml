title: A way back
type: practice
variables:
  limit: [{releases: 2, sets: 4}, {releases: 3, sets: 5}, {releases: 4, sets: 6}]
task: >-
  The gallery is broken, and there is nothing to roll back to. Version 1.0 worked. For the future, remember that a fault is sometimes
  noticed only after $(limit.releases) releases, and that the administrator complains about more than $(limit.sets) ReplicaSets.
stage: front-page
cluster: {nodes: 1}
panels: [Owners+revisions, Cluster]
changes:
  web.yaml: {"replicas: 2\n": "replicas: 2\n  revisionHistoryLimit: 0\n", "photo-shop:1.0": "photo-shop:2.1"}
files:
  web.yaml: {}
opening: [kubectl rollout undo deployment/web]
rules:
  allow: [{kind: Deployment, name: web}, {rule: containers, name: web}, {kind: Pod}]
goals:
- goal: Visitors see the gallery.
  feedback: Without a history, the only way back is a new release of the old version.
  feedback_fields: [image]
  expect: [{gallery: 6}]
  hints: [Change the image in `web.yaml`.]
- goal: If each of the next $(limit.releases) releases is broken, you can still roll back to the one before them.
  after: [1]
  feedback: >-
    Each release leaves one old ReplicaSet, and a rollback needs the ReplicaSet of its revision. `revisionHistoryLimit` says how many old ones
    are kept.
  feedback_fields: [revisionHistoryLimit]
  test: Ship the broken releases
  do:
  - shell: |
      good=$(kubectl get deployment web -o jsonpath='{.metadata.annotations.deployment\.kubernetes\.io/revision}')
      kubectl set image deployment/web '*=photo-shop:2.1'; sleep 15
      for n in $(seq 2 $(limit.releases)); do kubectl set env deployment/web RELEASE=$n; sleep 15; done
      kubectl annotate service web good=$good
  - show: "**$(limit.releases) releases** later, the gallery is broken."
  - shell: |
      kubectl rollout undo deployment/web --to-revision=$(kubectl get service web -o jsonpath='{.metadata.annotations.good}') || true
      sleep 15
  - show: You **roll back** to the last good revision.
  expect: [{gallery: 6}]
  hints: [The limit counts only the old ReplicaSets. The good one must be among them.]
- goal: However many releases follow, there are at most $(limit.sets) ReplicaSets.
  after: [1, 2]
  feedback: The current ReplicaSet exists in addition to those that the limit counts.
  causes:
  - when: [{field: {kind: Deployment, name: web, path: spec.revisionHistoryLimit, equals: $(limit.sets)}}]
    text: "`revisionHistoryLimit` keeps $(limit.sets) old ReplicaSets, and the current one exists in addition to them."
  test: Release eight times
  do: [{shell: "for n in $(seq 8); do kubectl set env deployment/web RELEASE=$n; sleep 15; done"}, {shell: "kubectl get replicasets -o name | wc -l"}]
  expect: [{output: {matches: "[1-$(limit.sets)]"}}]
  hints: [The limit must be lower than that number.]
takeaway: >-
  The gallery is open, and the next rollback will work. The Deployment now keeps as many old ReplicaSets as you might need, and deletes the
  oldest by itself.
solution:
  files:
    web.yaml: {"revisionHistoryLimit: 0": "revisionHistoryLimit: $(limit.releases)", "photo-shop:2.1": "photo-shop:1.0"}
  run: kubectl apply -f web.yaml
walkthrough:
- fix: Release the old image again, and keep one old ReplicaSet for each release that you may have to take back.
- verify: The Deployment has a history again.
  run: kubectl rollout history deployment/web
  shows: REVISION
wrong_answers:
- replace: ["revisionHistoryLimit: $(limit.releases)", "revisionHistoryLimit: 1"]
  fails: [2]
  misconception: A short history always has a good revision.
  outcome: After $(limit.releases) broken releases, the only old ReplicaSet is a broken one too. The good revision has been deleted, so no rollback reaches it.
- replace: ["revisionHistoryLimit: $(limit.releases)", "revisionHistoryLimit: $(limit.sets)"]
  fails: [3]
  misconception: The limit includes the current ReplicaSet.
  outcome: The limit counts only old ReplicaSets, so the Deployment keeps one more than it should.
