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
  place: Jobs that somebody had started
  why: Their completed Pods filled a quota on the number of objects, so the rollout's extra Pod was refused.
  question: Suppose that you had deleted only the completed Pods. What would have happened to their Jobs?
  answer: Nothing. They would have stayed, and started no new Pods.
  wrong:
  - They would have run again, to replace the missing Pods.
  - The garbage collector would have deleted them too.
  reason: pod_refused
  evidence:
  - {run: kubectl events --types=Warning, shows: exceeded quota, means: The quota refuses the new Pod.}
  - {run: kubectl get pods, shows: Completed, means: Pods that finished long ago use it up.}
  repair: kubectl delete jobs export-week-11 export-week-12 export-week-13 export-week-14 export-week-15 export-week-16
  alternatives:
  - for week in 11 12 13 14 15 16; do kubectl patch job export-week-$week -p '{"spec":{"ttlSecondsAfterFinished":10}}'; done
  - kubectl delete pods --field-selector=status.phase=Succeeded
  refusal: what has filled the administrators' quota is still there
  gone:
  - count: {kind: Pod, namespace: shop, name_matches: export-week-.*, equals: 0}
  masks:
  - kubectl delete quota objects
  - kubectl patch quota objects -p '{"spec":{"hard":{"count/pods":"50"}}}'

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
  place: Jobs that somebody had started
  why: They had completed and still filled a quota on Jobs, so the CronJob could not create its Job.
  question: The CronJob has a history limit. Why did that not remove Theo's Jobs?
  answer: It covers only the Jobs that the CronJob owns.
  wrong:
  - It covers only Jobs that have failed.
  - It is applied only after the next run of the CronJob has succeeded.
  evidence:
  - {run: kubectl events --types=Warning, shows: exceeded quota, means: The quota refuses the Job that the CronJob tries to create.}
  - {run: kubectl get jobs, shows: check-4, means: Four finished Jobs use it up.}
  repair: kubectl delete jobs check-1 check-2 check-3 check-4
  alternatives:
  - for run in 1 2 3 4; do kubectl patch job check-$run -p '{"spec":{"ttlSecondsAfterFinished":10}}'; done
  refusal: what has filled the administrators' quota is still there
  gone:
  - count: {kind: Job, namespace: shop, name_matches: 'check-[1-4]', equals: 0}
  masks:
  - kubectl delete quota objects
  - kubectl delete job check-1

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
  place: A ReplicaSet without a Deployment
  why: It kept a Pod behind the Service `web` whose version answers with errors.
  question: Suppose that you had deleted only the broken Pod. What would have happened?
  answer: The ReplicaSet would have replaced it.
  wrong:
  - It would have stayed away, because its Deployment was gone.
  - The garbage collector would then have deleted the empty ReplicaSet.
  reason: server_error
  evidence:
  - {run: kubectl get pods -l app=web, shows: trial, means: A Pod that is not from the Deployment `web` gets some of the requests.}
  - {run: "kubectl get deployments,replicasets", shows: replicaset.apps/trial, means: "A ReplicaSet keeps it running, and has no Deployment."}
  repair: kubectl delete replicasets -l track=trial
  alternatives:
  - kubectl scale replicasets -l track=trial --replicas=0
  gone:
  - count: {kind: Pod, namespace: shop, selector: 'app=web,track=trial', equals: 0}
  masks:
  - |
    hash=$(kubectl get pods -l 'app=web,!track,pod-template-hash' -o jsonpath='{.items[0].metadata.labels.pod-template-hash}')
    kubectl set selector service web app=web,pod-template-hash=$hash

orphaned-pod:
  symptom: drain
  lesson: garbage-collection/owners-and-dependents
  story: Mira deleted the ReplicaSet of a trial, with an option that keeps the dependents.
  inject: |
    kubectl create -f - <<EOF
    apiVersion: apps/v1
    kind: ReplicaSet
    metadata: {name: tryout}
    spec:
      selector: {matchLabels: {track: tryout}}
      template:
        metadata: {labels: {app: web, track: tryout}, annotations: {shop.example/note: The trial is over.}}
        spec: $(kubectl get deployment web -o jsonpath='{.spec.template.spec}')
    EOF
    kubectl delete replicaset tryout --cascade=orphan
  place: A Pod that was left over from a trial
  why: It had no owner that would replace it, so `kubectl drain` refused to evict it.
  question: The Pod's ReplicaSet was gone. Why had the garbage collector not deleted the Pod?
  answer: Orphaning had removed its owner reference.
  wrong:
  - It waits until such a Pod has stopped running.
  - It deletes only the dependents of Deployments.
  evidence:
  - {run: kubectl drain n1 n2 n3 --pod-selector=app=web --dry-run=server, shows: no controller, means: kubectl does not evict a Pod that nothing would replace.}
  - {run: kubectl describe pods -l track=tryout, lacks: Controlled By, means: 'The Pod is from a trial, and has no owner.'}
  repair: kubectl delete pods -l track=tryout
  alternatives:
  - |
    kubectl drain n1 n2 n3 --pod-selector=track=tryout --force
    kubectl uncordon n1 n2 n3
  gone:
  - count: {kind: Pod, namespace: shop, name_matches: tryout-.*, where: {metadata.ownerReferences: null}, equals: 0}
  masks:
  - kubectl label pods -l track=tryout app-
