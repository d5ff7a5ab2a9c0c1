title: Find the owner
diagnosis: true
variables:
  name: [banner, popup, teaser]
  owner: [campaign-b, campaign-d, campaign-k]
task: The Pod with the label `app=$(name)` belongs to a campaign that has ended. Whenever somebody deletes it, another one appears. The names of the Deployments do not help, so follow the owner references.
given:
# The Deployment adopts this ReplicaSet, so that the name of the Pod does not reveal it.
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata: {name: $(name), labels: {app: $(name)}}
  spec:
    selector: {matchLabels: {app: $(name)}}
    template:
      metadata: {labels: {app: $(name)}}
      spec: {containers: [{name: nginx, image: "nginx:1.27"}]}
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: campaign-a}
  spec:
    selector: {matchLabels: {app: voucher}}
    template:
      metadata: {labels: {app: voucher}}
      spec: {containers: [{name: nginx, image: "nginx:1.27"}]}
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: $(owner)}
  spec:
    selector: {matchLabels: {app: $(name)}}
    template:
      metadata: {labels: {app: $(name)}}
      spec: {containers: [{name: nginx, image: "nginx:1.27"}]}
setup:
- kubectl: create configmap $(name)-text --from-literal=text=Sale
- run: 1m
opening: [kubectl get deployments]
rules:
  allow: [{kind: Deployment, name: $(owner)}, {kind: ReplicaSet}, {kind: Pod}, {kind: ConfigMap, name: $(name)-text}]
goals:
- goal: No Pod with the label `app=$(name)` is left, and neither are its owners. The other campaign still exists.
  feedback: "`kubectl describe` shows an object's owner as `Controlled By`. Follow it to the top."
  expect:
  - count: {kind: Pod, selector: app=$(name), equals: 0}
  - count: {kind: ReplicaSet, selector: app=$(name), equals: 0}
  - absent: {kind: Deployment, name: $(owner)}
  - exists: {kind: Deployment, name: campaign-a}
  hints:
  - Start with `kubectl describe pod -l app=$(name) | grep Controlled`, and then describe that ReplicaSet.
  - Delete the object at the top, which has no owner itself.
- goal: The campaign's ConfigMap `$(name)-text` is gone too.
  feedback: Does the ConfigMap have an owner reference?
  expect: [{absent: {kind: ConfigMap, name: $(name)-text}}]
  hints:
  - Look for `ownerReferences` in `kubectl get configmap $(name)-text -o yaml`.
  - The ConfigMap has no owner, so it needs its own `kubectl delete`.
solution: |
  kubectl delete deployment $(owner)
  kubectl delete configmap $(name)-text
wrong_answers:
- {answer: kubectl delete deployment $(owner), fails: [2], misconception: The garbage collector removes unused ConfigMaps.}
- replace: ["deployment $(owner)", "deployments --all"]
  fails: [1]
  misconception: Deleting every candidate is as good as finding the owner.
