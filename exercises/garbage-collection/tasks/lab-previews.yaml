title: Clean up the previews
diagnosis: true
minutes: 15
variables:
  namespace: [preview-17, preview-23, preview-58]
task: The namespace `$(namespace)` was deleted an hour ago, but still exists. The controller that it waits for was uninstalled, and its cleanup has been done by hand. The namespace `default` has leftovers too.
given:
- {apiVersion: v1, kind: Namespace, metadata: {name: $(namespace)}}
- apiVersion: v1
  kind: Service
  metadata: {name: web, namespace: $(namespace), finalizers: [example.com/dns-record]}
  spec: {selector: {app: web}, ports: [{port: 80}]}
setup:
- kubectl: delete namespace $(namespace) --wait=false
- kubectl: create job import --image=busybox:1.37 -- echo finished
- kubectl: create deployment preview --image=nginx:1.27 --replicas=2
- run: 1h
opening: [kubectl get namespaces, "kubectl get jobs,deployments"]
rules:
  forbid: [{verbs: [delete], resources: [jobs]}]
  allow:
  - {kind: Service, namespace: $(namespace)}
  - {kind: Job, name: import}
  - {kind: Deployment, name: preview}
goals:
- goal: The namespace `$(namespace)` is gone, and so is everything in it.
  feedback: Read the conditions in `kubectl describe namespace $(namespace)`.
  expect:
  - absent: {kind: Namespace, name: $(namespace)}
  - absent: {kind: Service, namespace: $(namespace), name: web}
  hints:
  - Read the conditions in `kubectl describe namespace $(namespace)`.
  - The namespace's conditions name a kind and a finalizer. Find that object, and remove the finalizer from it.
- goal: Kubernetes has deleted the finished Job `import` for you.
  feedback: A finished Job stays until its owner deletes it, or until its own time to live is over.
  expect: [{absent: {kind: Job, name: import}}]
  hints:
  - You can add a time to live to a Job that has already finished.
  - Add `ttlSecondsAfterFinished` to its `spec`.
- goal: The Deployment `preview` is gone, but its two Pods keep running.
  feedback: Deleting an owner also deletes its dependents, unless the propagation policy says otherwise. **Undo** brings the Pods back.
  expect:
  - absent: {kind: Deployment, name: preview}
  - count: {kind: Pod, selector: app=preview, where: {status.phase: Running}, equals: 2}
  hints:
  - The propagation policy of a deletion decides what happens to the dependents.
  - "`--cascade=orphan` keeps the dependents."
solution: |
  kubectl patch service web -n $(namespace) --type=json -p '[{"op": "remove", "path": "/metadata/finalizers/0"}]'
  kubectl patch job import -p '{"spec": {"ttlSecondsAfterFinished": 60}}'
  kubectl delete deployment preview --cascade=orphan
walkthrough:
- symptom: The namespace waits until everything in it is gone.
  run: kubectl get namespaces
  shows: Terminating
- diagnose: Its conditions name the kind that remains, and the finalizer.
  run: |
    kubectl describe namespace $(namespace)
    kubectl get services -n $(namespace)
  shows: ["Remaining True", "web"]
- fix: The cleanup has been done, so remove the finalizer from the Service.
  run: kubectl edit service web -n $(namespace)
  replace:
    "  finalizers:\n  - example.com/dns-record\n": ""
- fix: A time to live also works for a Job that has already finished.
  run: |
    kubectl patch job import -p '{"spec": {"ttlSecondsAfterFinished": 60}}'
- fix: The policy `orphan` deletes only the owner.
  run: kubectl delete deployment preview --cascade=orphan
- verify: The namespace, the Job and the Deployment are gone, and the two Pods still run.
  run: |
    kubectl get namespace $(namespace)
    kubectl get jobs,deployments,pods
  shows: ["NotFound", "Running"]
takeaway: "**Solved.** The ReplicaSet is now an orphan. It keeps replacing its Pods until you delete it."
equivalent_mutants:
- {mutation: "append kubectl delete namespace/$(namespace)*", reason: The namespace has already been deleted.}
