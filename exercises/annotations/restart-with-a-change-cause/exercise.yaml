title: A restart that the history explains
type: exercise
minutes: 15
objectives:
- Start a rollout without changing the image.
- Record a change cause without overwriting that of the previous revision.
variables:
  title: [Summer sale, Prints for two, Open all night]
  ticket: [SHOP-412, SHOP-538, SHOP-977]
  owner: [kim, mira, theo]
task: |
  Marketing has changed the heading in the ConfigMap `settings` to `$(title)`, and they are asking why nobody sees it. Their
  ticket is $(ticket). The auditors read `kubectl rollout history`, so it must stay true. If you overwrite an entry, select **Undo**.

  Annotations can be written wherever a manifest has `metadata`. `kubectl edit deployment web` lets you make several changes at once.

  Leave the containers of `web`, and all other objects, as they are.
stage: safe-front-page
cluster: {nodes: 2}
panels: [Metadata, Cluster]
changes:
  settings.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: settings
    data:
      title: Aurora Prints
  web.yaml:
    "  name: web\n": "  name: web\n  annotations:\n    kubernetes.io/change-cause: Open the shop\n"
    "photo-shop:1.0\n": "photo-shop:1.0\n          env:\n            - name: SHOP_TITLE\n              valueFrom:\n                configMapKeyRef: {name: settings, key: title}\n"
setup:
- kubectl: patch configmap settings -p '{"data":{"title":"$(title)"}}'
- run: 1m
opening: [kubectl rollout history deployment/web]
rules:
  forbid: [{verbs: [delete]}]
  allow: [{kind: Deployment, name: web, fields: [metadata.annotations, spec.template.metadata, spec.paused]}]
  limits:
  - {says: "Leave the containers of `web`, and all other objects, as they are", rule: scope}
goals:
- id: restarted
  points: 4
  goal: Visitors see the new heading after exactly one rollout, so that `web` has two revisions.
  feedback: A container reads its variables when it starts, and each change of the Pod template starts a rollout.
  expect:
  - page: {contains: $(title)}
  - field: {kind: Deployment, name: web, path: "metadata.annotations['deployment.kubernetes.io/revision']", equals: "2"}
  hints:
  - A Deployment replaces its Pods only when its Pod template changes.
  - "`kubectl rollout restart` writes an annotation into the template."
- id: history
  points: 4
  goal: The change cause of revision 2 names $(ticket), and that of revision 1 is still `Open the shop`.
  feedback: A Deployment copies its change cause to its current ReplicaSet, at the moment at which you set it.
  causes:
  - when: [{count: {kind: ReplicaSet, where: {"metadata.annotations['kubernetes.io/change-cause']": Open the shop}, equals: 0}}]
    text: The change cause of revision 1 was overwritten, because that was still the current revision when the annotation changed.
  do: [{kubectl: rollout history deployment/web}]
  expect: [{output: {matches: '(?s).*\n1 +Open the shop\n2 +[^\n]*$(ticket).*'}}]
  hints: ["Set `kubernetes.io/change-cause` after the restart, or in the same request. Before it, revision 1 is the current one."]
- id: owner
  points: 2
  goal: From now on, every new Pod of `web` has the annotation `shop.example/owner=$(owner)`, for the tool that sends alerts.
  feedback: The Deployment and its Pod template each have their own `metadata`, and Pods get only that of the template.
  expect: [{field: {kind: Deployment, name: web, path: "spec.template.metadata.annotations['shop.example/owner']", equals: $(owner)}}]
  hints: ["Adding this annotation to the Pod template is itself a rollout, so you need no separate restart. `kubectl edit` or `kubectl patch` can make all changes at once."]
takeaway: >-
  The heading has changed, and the history says why. Any annotation in the Pod template starts a rollout, so the one that you needed anyway
  did the work of `kubectl rollout restart`.
solution: |
  kubectl patch deployment web -p '{"spec":{"template":{"metadata":{"annotations":{"shop.example/owner":"$(owner)"}}}}}'
  kubectl annotate deployment web kubernetes.io/change-cause=$(ticket) --overwrite
alternatives:
- description: One patch can make both changes.
  answer: |
    kubectl patch deployment web -p '{"metadata":{"annotations":{"kubernetes.io/change-cause":"$(ticket)"}},"spec":{"template":{"metadata":{"annotations":{"shop.example/owner":"$(owner)"}}}}}'
- description: The cause can say more.
  replace: ["=$(ticket)", "='New heading for $(ticket)'"]
wrong_answers:
- answer: kubectl annotate deployment web kubernetes.io/change-cause=$(ticket) shop.example/owner=$(owner) --overwrite
  fails: [restarted, history, owner]
  misconception: Annotating a Deployment restarts its Pods.
- answer: |
    kubectl annotate deployment web kubernetes.io/change-cause=$(ticket) --overwrite
    kubectl patch deployment web -p '{"spec":{"template":{"metadata":{"annotations":{"shop.example/owner":"$(owner)"}}}}}'
  fails: history
  misconception: A change cause describes the next revision.
  lasting_harm: &harm It is the one rollout that the task asks for, so the solution would start another.
- answer: |
    kubectl rollout restart deployment/web
    kubectl annotate deployment web kubernetes.io/change-cause=$(ticket) shop.example/owner=$(owner) --overwrite
  fails: owner
  misconception: Pods inherit the annotations of their Deployment.
  lasting_harm: *harm
unsafe_detours:
  restart: It is the one rollout that the task asks for, so the solution would start another.
equivalent_mutants:
- {mutation: "`kubectl annotate *`: kubernetes.io/change-cause=* becomes *", reason: The cause still names the ticket.}
- {mutation: "`kubectl annotate *`: drop --overwrite", reason: kubectl always overwrites this one annotation.}
