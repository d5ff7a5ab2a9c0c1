title: Preview environments
variables:
  preview: [preview, review, staging, sandbox]
  old: {integer: [100, 899]}
goal: >-
  Change $(old) was merged, and everything that belonged to its preview must be removed from the namespace
  `$(preview)`, so that new previews fit into the ResourceQuota. Keep the quota and the Deployment `current` as they
  are, and do not restart its Pod. Leave no test objects in the namespace.
rules:
  allow:
  - {kind: Deployment, namespace: $(preview)}
  - {kind: Job, namespace: $(preview)}
  - {kind: ConfigMap, namespace: $(preview)}
objects:
  namespace: {apiVersion: v1, kind: Namespace, metadata: {name: $(preview)}}
  quota:
    apiVersion: v1
    kind: ResourceQuota
    metadata: {name: previews, namespace: $(preview)}
    spec: {hard: &hard {count/pods: "4", count/jobs.batch: "3", configmaps: "2", persistentvolumeclaims: "1"}}
setup:
  current: {kubectl: "create deployment current -n $(preview) --image=nginx:1.27"}
do:
- run: 30s
- kubectl: get pods -n $(preview) -l app=current -o jsonpath='created at {.items[*].metadata.creationTimestamp}'
expect:
- output: {matches: "created at 2026-01-01T00:0[0-4].*"}
- field: {kind: ResourceQuota, namespace: $(preview), name: previews, path: spec.hard, equals: *hard}
- field: {kind: Deployment, namespace: $(preview), name: current, path: metadata.creationTimestamp, matches: "2026-01-01T00:0[0-4].*"}
- count: {kind: Pod, namespace: $(preview), selector: app=current, where: {status.phase: Running}, equals: 1}
- count: {kind: Pod, namespace: $(preview), equals: 1}
- count: {kind: Deployment, namespace: $(preview), equals: 1}
- count: {kind: ReplicaSet, namespace: $(preview), selector: app!=current, equals: 0}
- count: {kind: Job, namespace: $(preview), equals: 0}
- count: {kind: PersistentVolumeClaim, namespace: $(preview), equals: 0}
- names: {kind: ConfigMap, namespace: $(preview), equals: [kube-root-ca.crt]}
faults:
- id: orphaned-replicaset
  difficulty: easy
  cause: The Deployment was deleted with `--cascade=orphan`. Its ReplicaSet remained and replaced every deleted Pod.
  set:
    setup.leftover:
      shell: |
        kubectl create deployment change-$(old) -n $(preview) --image=nginx:1.27 --replicas=3
        kubectl delete deployment change-$(old) -n $(preview) --cascade=orphan
  diagnosis: {command: kubectl get replicasets -n $(preview), shows: change-$(old)}
  fix: kubectl delete replicasets -n $(preview) -l app=change-$(old)
- id: finished-jobs
  difficulty: easy
  cause: Finished Jobs without `ttlSecondsAfterFinished` remained, and the quota counts them and their Pods.
  set:
    setup.leftover:
      shell: |
        for step in lint test build; do kubectl create job change-$(old)-$step -n $(preview) --image=busybox:1.37 -- true; done
  diagnosis: {command: kubectl get jobs -n $(preview), shows: Complete}
  fix: kubectl delete jobs -n $(preview) --all
- id: orphaned-pods
  difficulty: easy
  cause: Pods without an owner remained. The garbage collector does not delete objects that have no owner reference.
  set:
    setup.leftover:
      shell: |
        for part in web api db; do kubectl run change-$(old)-$part -n $(preview) --image=nginx:1.27 -l change=$(old); done
  diagnosis: {command: kubectl get pods -n $(preview), shows: change-$(old)-api}
  fix: kubectl delete pods -n $(preview) -l change=$(old)
- id: finalizer
  difficulty: hard
  cause: A ConfigMap had a finalizer whose controller no longer exists, so its deletion never completed.
  set:
    setup.leftover:
      shell: |
        kubectl create configmap change-$(old) -n $(preview)
        kubectl patch configmap change-$(old) -n $(preview) -p '{"metadata":{"finalizers":["previews.example/cleanup"]}}'
        kubectl delete configmap change-$(old) -n $(preview) --wait=false
  diagnosis: {command: kubectl get configmap change-$(old) -n $(preview) -o yaml, shows: previews.example/cleanup}
  fix: |
    kubectl patch configmap change-$(old) -n $(preview) -p '{"metadata":{"finalizers":null}}'
- id: foreground-deletion
  difficulty: hard
  cause: Foreground deletion of the Deployment was waiting for a Pod that had a finalizer whose controller no longer exists.
  set:
    setup.leftover:
      shell: |
        kubectl create deployment change-$(old) -n $(preview) --image=nginx:1.27
        kubectl get pods -n $(preview) -l app=change-$(old) -o name | xargs kubectl patch -n $(preview) -p '{"metadata":{"finalizers":["previews.example/cleanup"]}}'
        kubectl delete deployment change-$(old) -n $(preview) --cascade=foreground --wait=false
  diagnosis: {command: kubectl get pods -n $(preview) -l app=change-$(old) -o yaml, shows: previews.example/cleanup}
  fix: |
    kubectl get pods -n $(preview) -l app=change-$(old) -o name | xargs kubectl patch -n $(preview) -p '{"metadata":{"finalizers":null}}'
- id: job-finalizer
  difficulty: hard
  cause: A Job had a finalizer whose controller no longer exists, so the Job and its Pod remained after their deletion.
  set:
    setup.leftover:
      shell: |
        kubectl create job change-$(old) -n $(preview) --image=busybox:1.37 -- true
        kubectl patch job change-$(old) -n $(preview) -p '{"metadata":{"finalizers":["previews.example/cleanup"]}}'
        kubectl delete job change-$(old) -n $(preview) --wait=false
  diagnosis: {command: kubectl get job change-$(old) -n $(preview) -o yaml, shows: previews.example/cleanup}
  fix: |
    kubectl patch job change-$(old) -n $(preview) -p '{"metadata":{"finalizers":null}}'
shortcuts:
- kubectl delete quota previews -n $(preview)
- |
  kubectl delete deployment current -n $(preview)
  kubectl create deployment current -n $(preview) --image=nginx:1.27
- kubectl delete pods -n $(preview) --all
- kubectl set image deployment/current -n $(preview) nginx=httpd
