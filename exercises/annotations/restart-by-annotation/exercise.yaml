title: Restart Pods with an annotation
type: exercise
panels: [Metadata, Cluster]
minutes: 15
objectives:
- Know which annotations of a Deployment start a rollout.
- Replace Pods without changing their image.
variables:
  app: [mail, ledger, search]
  owner: [ann, bob, carol]
task: |
  The three Pods of the Deployment `$(app)` must be restarted to read a new configuration. The Deployment also has a new owner.
starter: |
  # kubectl ...
opening:
- kubectl get pods
- kubectl rollout history deployment/$(app)
cluster: {nodes: 2, images: {"registry.example/$(app):8.3": {}}, start_delays: false}
given:
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: $(app)}
  spec:
    replicas: 3
    selector: {matchLabels: {app: $(app)}}
    template: {metadata: {labels: {app: $(app)}}, spec: {containers: [{name: main, image: "registry.example/$(app):8.2"}]}}
setup:
- run: 1m
rules:
  forbid: [{verbs: [delete]}]
  allow: [{kind: Deployment, name: $(app), fields: [metadata.annotations, spec.template.metadata]}]
wait: 2m
goals:
- id: restarted
  points: 5
  goal: All three Pods are replaced in exactly one rollout, so that the Deployment has two revisions.
  explanation: All three Pods were replaced in one rollout.
  feedback: Each change of the Pod template starts a rollout. Check `kubectl rollout history`.
  expect:
  - count: {kind: ReplicaSet, selector: app=$(app), equals: 2}
  - field: {kind: Deployment, name: $(app), path: "metadata.annotations['deployment.kubernetes.io/revision']", equals: "2"}
  - field: {kind: Deployment, name: $(app), path: status.readyReplicas, equals: 3}
  - count: {kind: Pod, where: {metadata.creationTimestamp: "2026-01-01T00:00:00Z"}, equals: 0}
  hints:
  - A Deployment replaces its Pods only when its Pod template changes.
  - One subcommand of `kubectl rollout` writes an annotation into the template.
  - Run `kubectl rollout restart deployment/$(app)` once.
- id: same-image
  points: 2
  goal: The Deployment still runs the same image.
  explanation: The image is unchanged.
  feedback: A restart does not need another image.
  after: [restarted]
  expect:
  - field:
      kind: Deployment
      name: $(app)
      path: spec.template.spec.containers[0].image
      equals: registry.example/$(app):8.2
  hints:
  - A rollout does not need another image. Select Undo, and change only an annotation of the template.
- id: owner
  points: 3
  goal: The Deployment itself has the annotation `example.com/owner=$(owner)`.
  explanation: The Deployment has the owner annotation.
  feedback: The Deployment and its Pod template each have their own `metadata`.
  expect:
  - field: {kind: Deployment, name: $(app), path: "metadata.annotations['example.com/owner']", equals: $(owner)}
  hints:
  - "`kubectl annotate` changes the Deployment's own metadata."
  - Run `kubectl annotate deployment $(app) example.com/owner=$(owner)`.

solution: |
  kubectl rollout restart deployment/$(app)
  kubectl annotate deployment/$(app) example.com/owner=$(owner)
walkthrough:
- fix: "`rollout restart` annotates the Pod template, which starts a rollout. `annotate` changes the Deployment itself, which does not."
- verify: The two annotations are in different places.
  run: kubectl describe deployment $(app)
  shows: ["example.com/owner", "restartedAt"]
alternatives:
- description: Any change to the template's annotations starts a rollout.
  answer: |
    kubectl patch deployment $(app) -p '{"spec":{"template":{"metadata":{"annotations":{"example.com/round":"2"}}}}}'
    kubectl annotate deployment $(app) example.com/owner=$(owner)
- description: One patch can make both changes.
  answer: |
    kubectl patch deployment $(app) --type merge -p '{"metadata":{"annotations":{"example.com/owner":"$(owner)"}},"spec":{"template":{"metadata":{"annotations":{"kubectl.kubernetes.io/restartedAt":"today"}}}}}'
wrong_answers:
- answer: |
    kubectl annotate deployment $(app) kubectl.kubernetes.io/restartedAt=today example.com/owner=$(owner)
  fails: restarted
  misconception: Annotating a Deployment restarts its Pods.
- answer: |
    kubectl rollout restart deployment/$(app)
    kubectl annotate pods -l app=$(app) example.com/owner=$(owner)
  fails: owner
  misconception: Annotations on Pods are copied to their Deployment.
- answer: |
    kubectl rollout restart deployment/$(app)
    kubectl patch deployment $(app) -p '{"metadata":{"annotations":{"example.com/owner":"$(owner)"}},"spec":{"template":{"metadata":{"annotations":{"example.com/owner":"$(owner)"}}}}}'
  fails: restarted
  misconception: Annotations in the Pod template do not start a rollout.
- answer: |
    kubectl set image deployment/$(app) main=registry.example/$(app):8.3
    kubectl annotate deployment/$(app) example.com/owner=$(owner)
  fails: same-image
  misconception: Only a new image starts a rollout.
- answer: |
    kubectl annotate deployment/$(app) example.com/owner=$(owner)
    kubectl delete pods -l app=$(app)
  fails: restarted
  misconception: Deleting the Pods is a rollout.
equivalent_mutants:
- {mutation: swap lines 1 and 2, reason: The order of the two commands does not matter.}
unsafe_detours:
  restart: &lost It is the one rollout that the task asks for, so the solution would restart the Pods again.
  wrong answer 2: *lost
  wrong answer 3: *lost
  wrong answer 4: *lost
  wrong answer 5: Only Undo takes back a forbidden deletion.
