title: Record change causes
kind: build
minutes: 15
objectives:
- Record the correct cause for each revision.
- Know what a rollback does to revisions and their causes.
variables:
  app: [shop, forum, wiki]
  bad: ["2.0", "3.0", "4.0"]
task: |
  The Deployment `$(app)` runs `registry.example/$(app):1.0` in the container `main`. Your team will try version $(bad) and then
  roll it back. The rollout history must tell that story, but it has no change causes yet.

  The order of the steps matters. If the history goes wrong, select **Undo**.
starter: |
  # kubectl annotate deployment/$(app) kubernetes.io/change-cause=...
  # kubectl set image ...
opening:
- kubectl rollout history deployment/$(app)
cluster: {nodes: 2, start_delays: false}
given:
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: $(app), labels: {app: $(app)}}
  spec:
    replicas: 2
    selector: {matchLabels: {app: $(app)}}
    template: {metadata: {labels: {app: $(app)}}, spec: {containers: [{name: main, image: "registry.example/$(app):1.0"}]}}
setup:
- run: 1m
rules:
  strict: true
  allow:
  - kind: Deployment
    name: $(app)
    fields: [metadata.annotations, "spec.template.spec.containers[0].image", spec.template.metadata.annotations]
wait: 2m
goals:
- id: rolled-back
  points: 4
  goal: The last two revisions are a rollout of `registry.example/$(app):$(bad)` and the return to version 1.0.
  explanation: The new image was rolled out, and version 1.0 runs again.
  feedback: Compare the images of the last two revisions with `kubectl rollout history --revision=N`.
  do:
  - shell: |
      kubectl get replicasets -l app=$(app) -o json | jq -r '.items
        | sort_by(.metadata.annotations["deployment.kubernetes.io/revision"] | tonumber)
        | .[-2:] | map(.spec.template.spec.containers[0].image) | join(", then ")'
  expect:
  - output: {stdout: "registry.example/$(app):$(bad), then registry.example/$(app):1.0"}
  hints:
  - &hint-1 Run `kubectl rollout history deployment/$(app)` after each command to see its effect.
  - &hint-2 >-
    The annotation `kubernetes.io/change-cause` is copied from the Deployment to its current ReplicaSet. Set the second cause only
    after you change the image.
  - Use `kubectl annotate`, `kubectl set image`, `kubectl annotate` and `kubectl rollout undo`, in this order.
- id: second-cause
  points: 4
  goal: "`kubectl rollout history` shows the cause `new layout` for the first of the two, and for no other."
  after: [rolled-back]
  explanation: The revision with the new image has the cause `new layout`.
  feedback: The revision with the new image must be the only one with the cause `new layout`.
  do:
  - shell: |
      kubectl get replicasets -l app=$(app) -o json | jq -r '.items
        | sort_by(.metadata.annotations["deployment.kubernetes.io/revision"] | tonumber)
        | .[-2].metadata.annotations["kubernetes.io/change-cause"] // "no cause"'
  expect:
  - output: {stdout: new layout}
  - count: {kind: ReplicaSet, where: {"metadata.annotations['kubernetes.io/change-cause']": new layout}, equals: 1}
  hints:
  - *hint-1
  - *hint-2
- id: first-cause
  points: 4
  goal: It shows the cause `initial release` for the newest revision.
  after: [rolled-back]
  explanation: The newest revision has the cause `initial release`.
  feedback: A rollback also restores the cause of the old revision, and a later annotation overwrites that of the newest.
  do:
  - shell: |
      kubectl get replicasets -l app=$(app) -o json | jq -r '.items
        | sort_by(.metadata.annotations["deployment.kubernetes.io/revision"] | tonumber)
        | .[-1].metadata.annotations["kubernetes.io/change-cause"] // "no cause"'
  expect:
  - output: {stdout: initial release}
  hints:
  - *hint-1
  - A rollback brings back the cause of the old revision. Set `initial release` before you change the image.

solution: |
  kubectl annotate deployment/$(app) kubernetes.io/change-cause='initial release'
  kubectl set image deployment/$(app) main=registry.example/$(app):$(bad)
  kubectl annotate deployment/$(app) kubernetes.io/change-cause='new layout'
  kubectl rollout undo deployment/$(app)
walkthrough:
- fix: The annotation is copied to the current revision. So record each cause while its revision is the current one.
- verify: The rollback has moved the first revision to the end, together with its cause.
  run: kubectl rollout history deployment/$(app)
  shows: ["new layout", "initial release"]
alternatives:
- description: One patch can change the image and the cause together.
  answer: |
    kubectl annotate deployment $(app) kubernetes.io/change-cause='initial release'
    kubectl patch deployment $(app) -p '{"metadata":{"annotations":{"kubernetes.io/change-cause":"new layout"}},"spec":{"template":{"spec":{"containers":[{"name":"main","image":"registry.example/$(app):$(bad)"}]}}}}'
    kubectl rollout undo deployment $(app) --to-revision=1
- description: Setting the old image again also creates revision 3, which then needs its cause.
  answer: |
    kubectl annotate deployment $(app) kubernetes.io/change-cause='initial release'
    kubectl set image deployment/$(app) main=registry.example/$(app):$(bad)
    kubectl annotate deployment $(app) kubernetes.io/change-cause='new layout'
    kubectl set image deployment/$(app) main=registry.example/$(app):1.0
    kubectl annotate deployment $(app) kubernetes.io/change-cause='initial release'
wrong_answers:
- answer: |
    kubectl set image deployment/$(app) main=registry.example/$(app):$(bad)
    kubectl annotate deployment/$(app) kubernetes.io/change-cause='new layout'
    kubectl rollout undo deployment/$(app)
  fails: first-cause
  misconception: Kubernetes records change causes automatically.
- answer: |
    kubectl annotate deployment/$(app) kubernetes.io/change-cause='initial release'
    kubectl set image deployment/$(app) main=registry.example/$(app):$(bad)
    kubectl rollout undo deployment/$(app)
  fails: second-cause
  misconception: A new revision has no cause until you set one.
- answer: |
    kubectl annotate deployment/$(app) kubernetes.io/change-cause='initial release'
    kubectl set image deployment/$(app) main=registry.example/$(app):$(bad)
    kubectl annotate deployment/$(app) kubernetes.io/change-cause='new layout'
  fails: rolled-back
  misconception: A rollout can be undone by annotating it.
- answer: |
    kubectl annotate deployment/$(app) kubernetes.io/change-cause='initial release'
    kubectl set image deployment/$(app) main=registry.example/$(app):$(bad)
    kubectl annotate deployment/$(app) kubernetes.io/change-cause='new layout'
    kubectl rollout undo deployment/$(app)
    kubectl annotate deployment/$(app) kubernetes.io/change-cause='undo of new layout'
  fails: first-cause
  misconception: A rollback does not restore the earlier cause.
