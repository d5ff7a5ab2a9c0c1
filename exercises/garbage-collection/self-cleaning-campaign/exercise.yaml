title: A campaign that removes itself
type: exercise
minutes: 20
objectives:
- Combine a Job's time to live with owner references.
- Decide which objects belong to a temporary application.
variables:
  name: [flash-sale, late-night, weekend]
task: |
  The campaign shop `$(name)` has a Deployment and a Service of that name, and uses two ConfigMaps. It should close when the Job
  `$(name)-timer` finishes, three hours after it began. Nobody will be at work then, so let the cluster clean up.

  An owner reference has the owner's `apiVersion`, `kind`, `name` and `uid`. `kubectl edit` and `kubectl patch` can add one, and they can also
  give a running Job a time to live.

  Change nothing but owner references of the campaign's objects, and the Job's time to live.
stage: front-page
cluster: {nodes: 1}
panels: [Owners, Cluster]
changes:
  settings.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: branding}
    data: {SHOP_TITLE: Aurora Prints}
    ---
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: offers}
    data: {DISCOUNT: "20"}
  web.yaml: {"photo-shop:1.0\n": "photo-shop:1.0\n          envFrom:\n            - configMapRef: {name: branding}\n"}
setup:
- create:
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(name)}
    spec:
      selector: {matchLabels: {app: $(name)}}
      template:
        metadata: {labels: {app: $(name)}}
        spec:
          containers:
          - {name: photo-shop, image: "photo-shop:1.0", envFrom: [{configMapRef: {name: branding}}, {configMapRef: {name: offers}}]}
- kubectl: expose deployment $(name) --port=80 --target-port=8080
- kubectl: create job $(name)-timer --image=busybox:1.37 -- sleep 10800
- run: 10s
opening: ["kubectl get jobs,deployments,services,configmaps"]
rules:
  allow:
  - {kind: Job, name: $(name)-timer, fields: [spec.ttlSecondsAfterFinished]}
  - {kind: Deployment, name: $(name), fields: [metadata.ownerReferences]}
  - {kind: Service, name: $(name), fields: [metadata.ownerReferences]}
  - {kind: ConfigMap, fields: [metadata.ownerReferences]}
  limits:
  - {says: "Change nothing but owner references of the campaign's objects, and the Job's time to live", rule: scope}
goals:
- id: owned
  points: 2
  goal: If the Job is deleted, the Deployment `$(name)` is deleted with it.
  feedback: The garbage collector deletes an object when all its owners are gone.
  check: the_job_owns_the_deployment
  hints: ["Give the Deployment an owner reference to the Job. `kubectl get job $(name)-timer -o yaml` shows its `uid`."]
- id: removed
  points: 4
  goal: Ten minutes after the Job has finished, it is gone, and so is everything that only the campaign uses.
  feedback: The garbage collector deletes an object when its owner is deleted, and a finished Job is deleted only if it has a time to live.
  causes:
  - when: [{field: {kind: Job, name: $(name)-timer, path: spec.ttlSecondsAfterFinished, absent: true}}]
    text: Nothing deletes the Job when it has finished, and its dependents stay for as long as it exists.
  - when: [{field: {kind: Service, name: $(name), path: metadata.ownerReferences, absent: true}}]
    text: The Service `$(name)` has no owner, so the garbage collector leaves it.
  - when: [{field: {kind: ConfigMap, name: offers, path: metadata.ownerReferences, absent: true}}]
    text: The ConfigMap `offers` has no owner, so the garbage collector leaves it.
  test: Let the campaign end
  do:
  - &ending {shell: "kubectl wait --for=condition=Complete job/$(name)-timer --timeout=4h || true; sleep 600"}
  - show: The **Job** finished ten minutes ago.
  check: the_campaign_is_gone
  hints:
  - Set `spec.ttlSecondsAfterFinished` on the Job, and make it the owner of the other objects.
  - "`kubectl get job $(name)-timer -o jsonpath='{.metadata.uid}'` prints the UID. A Job's `apiVersion` is `batch/v1`."
- id: still-open
  points: 2
  goal: Until then, the campaign shop is open.
  after: [owned]
  feedback: An object whose owner reference has a wrong UID has no owner, and is deleted at once. **Undo** brings it back.
  check: the_campaign_is_open
  hints: [Copy the UID of the Job exactly.]
- id: shop-unharmed
  points: 4
  goal: Afterward, new Pods of the main shop, `web`, can still start.
  after: [owned]
  feedback: A Pod does not start without its ConfigMaps. `kubectl describe deployment` shows which ones each Deployment uses.
  test: Replace the Pods of web afterward
  do:
  - *ending
  - shell: kubectl delete pods -l app=web; sleep 30
  - show: The campaign is over, and the Pods of **web** have been replaced.
  expect: [{gallery: 6}]
  hints: ["Both shops use `branding`, so it must not belong to the campaign."]
takeaway: >-
  The time to live deletes the Job, and the garbage collector follows the owner references from there. It never asks who else uses an
  object, so something that is shared must not have a temporary owner.
solution: |
  uid=$(kubectl get job $(name)-timer -o jsonpath='{.metadata.uid}')
  for object in deployment/$(name) service/$(name) configmap/offers; do
    kubectl patch $object --type=merge -p '{"metadata":{"ownerReferences":[{"apiVersion":"batch/v1","kind":"Job","name":"$(name)-timer","uid":"'$uid'"}]}}'
  done
  kubectl patch job $(name)-timer -p '{"spec":{"ttlSecondsAfterFinished":0}}'
alternatives:
- description: The Job can stay for a few minutes.
  replace: ['Finished":0', 'Finished":300']
- description: A strategic merge patch adds the reference too.
  replace: [" --type=merge", ""]
wrong_answers:
- replace: [configmap/offers, configmap/offers configmap/branding]
  fails: shop-unharmed
  misconception: The garbage collector keeps an object that is still in use.
- replace: [" service/$(name) configmap/offers", ""]
  fails: removed
  misconception: A Deployment owns its Service and its ConfigMaps.
- replace: ["kubectl patch job $(name)-timer -p '{\"spec\":{\"ttlSecondsAfterFinished\":0}}'\n", ""]
  fails: removed
  misconception: A Job's dependents are deleted when it finishes.
equivalent_mutants:
- {mutation: "swap `for object *` and `kubectl patch job *`", reason: The Job is still running.}
