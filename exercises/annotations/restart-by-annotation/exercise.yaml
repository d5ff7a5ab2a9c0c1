title: Restart Pods with an annotation
kind: build
minutes: 15
points: 10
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
scenario:
  cluster: {nodes: 2, images: {"registry.example/$(app):8.3": {}}}
  given:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(app)}
    spec:
      replicas: 3
      selector: {matchLabels: {app: $(app)}}
      template: {metadata: {labels: {app: $(app)}}, spec: {containers: [{name: main, image: "registry.example/$(app):8.2"}]}}
  do:
  - run: 1m
  - answer:
      type: shell
      forbid: [{verbs: [delete]}]
      may_change: [{kind: Deployment, name: $(app), fields: [metadata.annotations, spec.template.metadata]}]
  - run: 2m
checks:
- id: restarted
  points: 5
  goal: All three Pods are replaced in exactly one rollout, so that the Deployment has two revisions.
  success_message: All three Pods were replaced in one rollout.
  failure_message: The Pods were not replaced, or there was more than one rollout. Check `kubectl rollout history`.
  expect:
  - count: {kind: ReplicaSet, selector: app=$(app), equals: 2}
  - field: {kind: Deployment, name: $(app), path: "metadata.annotations['deployment.kubernetes.io/revision']", equals: "2"}
  - field: {kind: Deployment, name: $(app), path: status.readyReplicas, equals: 3}
  - count: {kind: Pod, where: {metadata.creationTimestamp: "2026-01-01T00:00:00Z"}, equals: 0}
- id: same-image
  points: 2
  goal: The Deployment still runs the same image.
  success_message: The image is unchanged.
  failure_message: The image has changed. A restart does not need another image.
  depends_on: [restarted]
  expect:
  - field:
      kind: Deployment
      name: $(app)
      path: spec.template.spec.containers[0].image
      equals: registry.example/$(app):8.2
- id: owner
  points: 3
  goal: The Deployment itself has the annotation `example.com/owner=$(owner)`.
  success_message: The Deployment has the owner annotation.
  failure_message: The Deployment's own metadata does not have the owner annotation.
  expect:
  - field: {kind: Deployment, name: $(app), path: "metadata.annotations['example.com/owner']", equals: $(owner)}
hints:
- A Deployment replaces its Pods only when its Pod template changes.
- One subcommand of `kubectl rollout` writes an annotation into the template. `kubectl annotate` changes the Deployment's own metadata.
- Run `kubectl rollout restart deployment/$(app)` and `kubectl annotate deployment $(app) example.com/owner=$(owner)`.
