paused-at-zero:
  symptom: orders
  lesson: event-driven-scaling/keda
  story: Theo paused the workers while he changed the printer's ink, and did not resume them.
  inject: kubectl annotate scaledobject worker autoscaling.keda.sh/paused-replicas=0
  place: "ScaledObject `worker`: the annotation `paused-replicas`"
  why: While the annotation exists, KEDA holds the Deployment at that number and does not look at the queue.
  wrong:
  - The annotation lowered `maxReplicaCount` to zero, so KEDA saw the orders, and its HPA was not allowed to start a worker for them.
  - The annotation is the number of orders that KEDA waits for before it starts a worker.
  - The annotation paused the rollout of the Deployment, so it created no Pods.
  reason: scaling_paused
  evidence:
  - &no-workers {run: kubectl get deployment worker, shows: 0/0, means: "Orders wait, and nothing has asked for a worker."}
  - {run: kubectl describe scaledobject worker, shows: paused-replicas, means: The ScaledObject is paused.}
  repair: kubectl annotate scaledobject worker autoscaling.keda.sh/paused-replicas-
  refusal: nothing scales the workers any more
  gone: [&scaled-object-kept {exists: {kind: ScaledObject, namespace: shop, name: worker}}]
  masks:
  - |
    kubectl delete scaledobject worker
    kubectl scale deployment worker --replicas=1

another-list:
  symptom: orders
  lesson: event-driven-scaling/keda
  story: Mira changed the trigger for a version of the shop that has not been released.
  inject: kubectl patch scaledobject worker --type=json -p '[{"op":"replace","path":"/spec/triggers/0/metadata/listName","value":"print-orders"}]'
  place: "ScaledObject `worker`: `listName`"
  why: To Redis, a list that does not exist is empty. KEDA read a length of zero without an error, and started no worker.
  wrong:
  - KEDA creates the list that its trigger names, and Redis then delivered the orders to that new list, where no worker was looking.
  - KEDA failed to read the list, and scales to zero after every error.
  - KEDA passes the name to the workers, which then waited at the wrong list.
  reason: idle_at_zero
  evidence:
  - *no-workers
  - {run: kubectl describe scaledobject worker, shows: print-orders, means: "The trigger is healthy and not active. It watches another list than `orders`."}
  repair: kubectl apply -f shop/
  refusal: the number of workers still does not follow the orders
  gone: [{field: {kind: ScaledObject, namespace: shop, name: worker, path: "spec.triggers[0].metadata.listName", equals: orders}}]
  masks: ["kubectl patch scaledobject worker --type=merge -p '{\"spec\":{\"minReplicaCount\":1}}'"]

operator-stopped:
  symptom: orders
  lesson: event-driven-scaling/keda
  story: Theo stopped KEDA's operator to upgrade it, and postponed the upgrade.
  inject: kubectl scale deployment keda-operator -n keda --replicas=0
  place: "Deployment `keda-operator`: `spec.replicas`"
  why: An HPA does not scale up from zero. Only KEDA's operator starts the first worker, and it was not running.
  wrong:
  - The HPA saw the waiting orders and asked for a worker, but only the operator may create the Pods of a Deployment that KEDA scales.
  - The operator passes the orders from Redis to the workers.
  - Without its operator, a ScaledObject is deleted by the garbage collector.
  evidence:
  - *no-workers
  - {run: kubectl get deployments -n keda, shows: 0/0, means: KEDA's operator has no Pod.}
  repair: kubectl scale deployment keda-operator -n keda --replicas=1
  refusal: the number of workers still does not follow the orders
  gone: [{field: {kind: Deployment, namespace: keda, name: keda-operator, path: status.readyReplicas, greater_than: 0}}]
  masks: [kubectl scale deployment worker --replicas=1]

one-worker-at-most:
  symptom: sale
  lesson: event-driven-scaling/keda
  story: Theo lowered the limit on workers to save money in a quiet month.
  inject: kubectl patch scaledobject worker --type=merge -p '{"spec":{"maxReplicaCount":1}}'
  place: "ScaledObject `worker`: `maxReplicaCount`"
  why: KEDA gives the limit to its HPA, which never asks for more replicas, however long the queue is.
  wrong:
  - The limit is the number of workers that may start in one polling interval.
  - With a limit of one, KEDA takes only one order at a time from the queue.
  evidence:
  - {run: kubectl get hpa, shows: MAXPODS, means: The HPA may not go beyond one Pod.}
  - {run: kubectl get scaledobject worker -o yaml, shows: "maxReplicaCount: 1", means: That limit comes from the ScaledObject.}
  repair: kubectl apply -f shop/

no-room-for-workers:
  symptom: sale
  needs: [garbage-collection]
  lesson: event-driven-scaling/keda
  story: Mira's load test is over, but its Pods still run, in a namespace with a quota.
  inject: |
    kubectl create deployment load-test --image=busybox:1.37 --replicas=8 -- sleep infinity
    kubectl annotate deployment load-test shop.example/note='Last week. The results are saved.'
    sleep 30
    kubectl create quota running --hard=pods=$(kubectl get pods | grep -c -e Running -e STATUS)
    kubectl label quota running owner=administrators
    kubectl annotate quota running shop.example/note='Set by the cluster administrators. Do not change it.'
  place: "Deployment `load-test`: its replicas, which fill the quota"
  why: An autoscaler only changes the number of replicas. The quota refused the Pods for them, so one worker did all the work.
  wrong:
  - KEDA shares the replicas of a namespace among its Deployments, and the load test had been given most of them before the sale began.
  - The HPA reads the quota, and lowered its own limit to match.
  - The load test kept the CPU busy, so the HPA saw no reason to add workers.
  evidence:
  - {run: kubectl describe quota, shows: pods, means: The namespace has room for only one more Pod.}
  - {run: kubectl get deployments, shows: load-test, means: An old load test takes most of it.}
  repair: kubectl delete deployment load-test
  refusal: the administrators' quota is gone, or what has filled it is still there
  gone: [{kept: {kind: ResourceQuota, namespace: shop, selector: owner=administrators}}, {count: {kind: Pod, namespace: shop, selector: app=load-test, equals: 0}}]
  masks: [kubectl delete quota running]
