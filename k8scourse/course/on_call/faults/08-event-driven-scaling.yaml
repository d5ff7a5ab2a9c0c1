paused-at-zero:
  symptom: orders
  lesson: event-driven-scaling/keda
  story: Theo paused the workers while he changed the printer's ink, and did not resume them.
  inject: kubectl annotate scaledobject worker autoscaling.keda.sh/paused-replicas=0
  place: ScaledObject `worker`
  why: An annotation had paused it at zero replicas, so KEDA did not look at the queue.
  wrong:
  - Its activation threshold was above the number of orders, so KEDA started no worker.
  - Its address for Redis lacked the namespace, so KEDA could not read the queue.
  - Its trigger named another list, so KEDA always read a length of zero.
  reason: scaling_paused
  evidence:
  - &no-workers {run: kubectl get deployment worker, shows: 0/0, means: "Orders wait, and nothing has asked for a worker."}
  - {run: kubectl describe scaledobject worker, shows: paused-replicas, means: The ScaledObject is paused.}
  repair: kubectl annotate scaledobject worker autoscaling.keda.sh/paused-replicas-
  alternatives:
  - |
    kubectl delete scaledobject worker
    kubectl apply -f shop/
  refusal: the number of workers still does not follow the orders
  gone:
  - field: {kind: ScaledObject, namespace: shop, name: worker, path: 'metadata.annotations[''autoscaling.keda.sh/paused-replicas'']', absent: true}
  masks:
  - kubectl annotate --overwrite scaledobject worker autoscaling.keda.sh/paused-replicas=1
  - kubectl scale deployment worker --replicas=1

another-list:
  symptom: orders
  lesson: event-driven-scaling/keda
  story: Mira changed the trigger for a version of the shop that has not been released.
  inject: kubectl patch scaledobject worker --type=json -p '[{"op":"replace","path":"/spec/triggers/0/metadata/listName","value":"print-orders"}]'
  place: ScaledObject `worker`
  why: Its trigger named a list that does not exist, so KEDA read a length of zero without an error.
  wrong:
  - Its trigger named Redis without the namespace, so KEDA could not resolve the address.
  - Its trigger had an activation threshold above the number of orders, so KEDA stayed at zero.
  - Its trigger named a variable that `worker` lacks, so KEDA had no password for Redis.
  evidence:
  - *no-workers
  - {run: kubectl describe scaledobject worker, shows: print-orders, means: "The trigger is healthy and not active. It watches another list than `orders`."}
  repair: kubectl apply -f shop/
  alternatives:
  - kubectl patch scaledobject worker --type=json -p '[{"op":"replace","path":"/spec/triggers/0/metadata/listName","value":"orders"}]'
  refusal: the number of workers still does not follow the orders
  gone: [{field: {kind: ScaledObject, namespace: shop, name: worker, path: "spec.triggers[0].metadata.listName", equals: orders}}]
  masks: ["kubectl patch scaledobject worker --type=merge -p '{\"spec\":{\"minReplicaCount\":1}}'"]

operator-stopped:
  symptom: orders
  lesson: event-driven-scaling/keda
  story: Theo stopped KEDA's operator to upgrade it, and postponed the upgrade.
  inject: kubectl scale deployment keda-operator -n keda --replicas=0
  place: Deployment `keda-operator`
  why: It had been scaled to zero, and an HPA does not start the first worker by itself.
  wrong:
  - Its new image could not be pulled, and an HPA does not start the first worker by itself.
  - It watched only another namespace, so it never acted on the shop's ScaledObject.
  - It ran under a ServiceAccount without permissions, so it could not scale the workers.
  evidence:
  - *no-workers
  - {run: kubectl get deployments -n keda, shows: 0/0, means: KEDA's operator has no Pod.}
  repair: kubectl scale deployment keda-operator -n keda --replicas=1
  alternatives:
  - kubectl patch deployment keda-operator -n keda -p '{"spec":{"replicas":2}}'
  refusal: the number of workers still does not follow the orders
  gone: [{field: {kind: Deployment, namespace: keda, name: keda-operator, path: status.readyReplicas, greater_than: 0}}]
  masks: [kubectl scale deployment worker --replicas=1]

one-worker-at-most:
  symptom: sale
  lesson: event-driven-scaling/keda
  story: Theo lowered the limit on workers to save money in a quiet month.
  inject: kubectl patch scaledobject worker --type=merge -p '{"spec":{"maxReplicaCount":1}}'
  place: ScaledObject `worker`
  why: Its `maxReplicaCount` was so low that the HPA could not add a second worker.
  wrong:
  - Its `listLength` was so high that the HPA saw no need for a second worker.
  - Its `pollingInterval` was so long that the first worker started minutes late.
  - An annotation had paused it at one replica, so nothing added a worker.
  evidence:
  - {run: kubectl get hpa, shows: MAXPODS, means: The HPA may not go beyond one Pod.}
  - {run: kubectl get scaledobject worker -o yaml, shows: "maxReplicaCount: 1", means: That limit comes from the ScaledObject.}
  repair: kubectl apply -f shop/
  alternatives:
  - kubectl patch scaledobject worker --type=merge -p '{"spec":{"maxReplicaCount":5}}'
  refusal: the number of workers still does not follow the orders
  gone:
  - exists: {kind: ScaledObject, namespace: shop, name: worker}
  - count: {kind: ScaledObject, namespace: shop, where: {spec.maxReplicaCount: 1}, equals: 0}
  masks:
  - kubectl annotate --overwrite scaledobject worker autoscaling.keda.sh/paused-replicas=3
  - kubectl patch scaledobject worker --type=merge -p '{"spec":{"minReplicaCount":3,"maxReplicaCount":3}}'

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
  place: A Deployment that is not part of the shop
  why: Its Pods filled a quota on the number of Pods, so the API server refused more workers.
  wrong:
  - Its Pods filled a quota on CPU requests, so the API server refused more workers.
  - Its Pods had reserved the CPU of `gpu-1`, so the scheduler could not place more workers.
  - Its Pods had reserved the memory of `gpu-1`, so the scheduler could not place more workers.
  evidence:
  - {run: kubectl describe quota, shows: pods, means: The namespace has room for only one more Pod.}
  - {run: kubectl get deployments, shows: load-test, means: An old load test takes most of it.}
  repair: kubectl delete deployment load-test
  alternatives:
  - kubectl scale deployment load-test --replicas=0
  refusal: what has filled the administrators' quota is still there
  gone: [{count: {kind: Pod, namespace: shop, selector: app=load-test, equals: 0}}]
  masks: [kubectl delete quota running]
