finished-pods-in-the-quota:
  symptom: release
  lesson: garbage-collection/finished-jobs
  story: Mira's exports ran as Jobs without a time to live, in a namespace with a quota.
  inject: |
    for week in 11 12 13 14 15 16; do kubectl create job export-week-$week --image=busybox:1.37 -- true; done
    sleep 20
    kubectl create quota objects --hard=count/pods=$(kubectl get pods --no-headers | grep -vc smoke-test)
    kubectl label quota objects owner=administrators
    kubectl annotate quota objects shop.example/note='Set by the cluster administrators. Do not change it.'
  place: "The Jobs `export-week-…`: no `ttlSecondsAfterFinished`"
  why: Finished Jobs keep their Pods, and the quota counts those too, so there was no room for the rollout's extra Pod.
  wrong:
  - A Job that has finished keeps its place in the queue of the scheduler, so the new Pod had to wait until all six Jobs had expired.
  - The finished Pods still held their CPU requests, so no node had room.
  - The garbage collector was busy with the Jobs, and had not yet removed the old ReplicaSet.
  reason: pod_refused
  evidence:
  - {run: kubectl events --types=Warning, shows: exceeded quota, means: The quota refuses the new Pod.}
  - {run: kubectl get pods, shows: Completed, means: Pods that finished long ago use it up.}
  repair: kubectl delete jobs export-week-11 export-week-12 export-week-13 export-week-14 export-week-15 export-week-16
  refusal: the administrators' quota is gone, or what has filled it is still there
  gone: [&quota-kept {kept: {kind: ResourceQuota, namespace: shop, selector: owner=administrators}}, {absent: {kind: Job, namespace: shop, name: export-week-11}}]
  masks: [kubectl delete quota objects]

jobs-in-the-quota:
  symptom: smoke-test
  lesson: garbage-collection/finished-jobs
  story: Theo ran the smoke test by hand a few times, from a copy without a time to live.
  inject: |
    for run in 1 2 3 4; do kubectl create job check-$run --image=busybox:1.37 -- true; done
    kubectl create quota objects --hard=count/jobs.batch=4
    kubectl label quota objects owner=administrators
    kubectl annotate quota objects shop.example/note='Set by the cluster administrators. Do not change it.'
    sleep 480
  place: "The Jobs `check-…`: no `ttlSecondsAfterFinished`"
  why: Nothing deletes a finished Job that has no time to live and no CronJob, so the quota for Jobs stayed full.
  wrong:
  - A quota counts all objects that were created since it was applied, also the deleted ones, so every run of the test used it up further.
  - A CronJob waits until all other Jobs in its namespace have been deleted.
  - The history limit of the CronJob was reached, and it creates no Job beyond that limit.
  evidence:
  - {run: kubectl events --types=Warning, shows: exceeded quota, means: The quota refuses the Job that the CronJob tries to create.}
  - {run: kubectl get jobs, shows: check-4, means: Four finished Jobs use it up.}
  repair: kubectl delete jobs check-1 check-2 check-3 check-4
  refusal: the administrators' quota is gone, or what has filled it is still there
  gone: [*quota-kept, {absent: {kind: Job, namespace: shop, name: check-1}}]
  masks: [kubectl delete quota objects]

orphaned-replicaset:
  symptom: gallery
  lesson: garbage-collection/owners-and-dependents
  story: Mira deleted her trial of version 2.1, with an option that keeps the dependents.
  inject: |
    kubectl create -f - <<'EOF'
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: trial}
    spec:
      selector: {matchLabels: {track: trial}}
      template:
        metadata: {labels: {app: web, track: trial}}
        spec: {containers: [{name: photo-shop, image: "photo-shop:2.1", ports: [{name: http, containerPort: 8080}]}]}
    EOF
    kubectl label replicasets -l track=trial app-
    kubectl delete deployment trial --cascade=orphan
  place: "ReplicaSet `trial-…`: it had no owner"
  why: The garbage collector deletes only objects whose owner is gone. This one named no owner, so it stayed and kept a broken Pod behind the Service.
  wrong:
  - The Deployment `web` adopted the ReplicaSet, and rolled back to its version.
  - A finalizer kept the deleted Deployment, which went on creating Pods.
  reason: server_error
  evidence:
  - {run: kubectl get pods -l app=web, shows: trial, means: A Pod that is not from the Deployment `web` gets some of the requests.}
  - {run: "kubectl get deployments,replicasets", shows: replicaset.apps/trial, means: "A ReplicaSet keeps it running, and has no Deployment."}
  repair: kubectl delete replicasets -l track=trial
