title: Find the owner
diagnosis: true
variables:
  name: [banner, popup, teaser]
  owner: [campaign-b, campaign-d, campaign-k]
  fault:
  - {name: second-deployment, apps: [voucher, $(name)], kind: Deployment, top: $(owner), others: [campaign-a, campaign-a]}
  - {name: no-deployment, apps: [voucher, lottery], kind: ReplicaSet, top: $(name), others: [campaign-a, $(owner)]}
  - {name: first-deployment, apps: [$(name), voucher], kind: Deployment, top: campaign-a, others: [$(owner), $(owner)]}
task: The Pod with the label `app=$(name)` belongs to a campaign that has ended. Whenever somebody deletes it, another one appears. The names of the Deployments do not help, so follow the owner references.
given:
# A Deployment with the same label adopts this ReplicaSet, so that the name of the Pod does not reveal it.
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
    selector: {matchLabels: {app: $(fault.apps.0)}}
    template:
      metadata: {labels: {app: $(fault.apps.0)}}
      spec: {containers: [{name: nginx, image: "nginx:1.27"}]}
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: $(owner)}
  spec:
    selector: {matchLabels: {app: $(fault.apps.1)}}
    template:
      metadata: {labels: {app: $(fault.apps.1)}}
      spec: {containers: [{name: nginx, image: "nginx:1.27"}]}
setup:
- kubectl: create configmap $(name)-text --from-literal=text=Sale
- run: 1m
opening: [kubectl get deployments]
rules:
  allow: [{kind: $(fault.kind), name: $(fault.top)}, {kind: ReplicaSet}, {kind: Pod}, {kind: ConfigMap, name: $(name)-text}]
goals:
- goal: No Pod with the label `app=$(name)` is left, and neither are its owners. Every other campaign still exists.
  feedback: "`kubectl describe` shows an object's owner as `Controlled By`. Follow it to the top."
  expect:
  - count: {kind: Pod, selector: app=$(name), equals: 0}
  - count: {kind: ReplicaSet, selector: app=$(name), equals: 0}
  - absent: {kind: $(fault.kind), name: $(fault.top)}
  - exists: {kind: Deployment, name: $(fault.others.0)}
  - exists: {kind: Deployment, name: $(fault.others.1)}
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
  kubectl delete $(fault.kind) $(fault.top)
  kubectl delete configmap $(name)-text
walkthrough:
- symptom: This Pod comes back whenever it is deleted, so a controller owns it.
  run: kubectl get pods -l app=$(name)
  shows: Running
- diagnose: "`Controlled By` names its owner."
  run: kubectl describe pod -l app=$(name)
  shows: Controlled By
- diagnose: The ReplicaSet has an owner too, which would create it again.
  when: [first-deployment, second-deployment]
  run: kubectl describe replicaset $(name)
  shows: Controlled By
- diagnose: The ReplicaSet has no line `Controlled By`, so it is the top. Neither Deployment has anything to do with it.
  when: no-deployment
  run: kubectl describe replicaset $(name) | head -n 7
  shows: "Name:"
- fix: Delete the Deployment. The garbage collector removes what it owns.
  when: [first-deployment, second-deployment]
  run: kubectl delete deployment $(fault.top)
- fix: Delete the ReplicaSet. The garbage collector removes its Pod.
  when: no-deployment
  run: kubectl delete replicaset $(name)
- diagnose: The ConfigMap is still there, because its metadata has no `ownerReferences`.
  run: kubectl get configmap $(name)-text -o yaml
  shows: "metadata:"
- fix: Delete it yourself.
  run: kubectl delete configmap $(name)-text
- verify: Nothing has come back.
  run: kubectl get replicasets,pods -l app=$(name)
  shows: No resources
wrong_answers:
- {answer: kubectl delete $(fault.kind) $(fault.top), fails: [2], misconception: The garbage collector removes unused ConfigMaps.}
- replace: ["$(fault.kind) $(fault.top)", "deployments --all"]
  fails: [1]
  misconception: Deleting every candidate is as good as finding the owner.
