paused-at-zero:
  symptom: orders
  lesson: event-driven-scaling/keda
  story: Theo paused the workers while he changed the printer's ink, and did not resume them.
  inject: kubectl annotate scaledobject worker autoscaling.keda.sh/paused-replicas=0
  place: ScaledObject `worker`
  why: An annotation had paused it at zero replicas, so KEDA did not look at the queue.
  question: What happened to the orders that arrived while the workers were paused?
  answer: They waited in Redis, and KEDA counted them when it resumed.
  wrong:
  - KEDA held them back, and handed them to the first worker that started.
  - They were refused, because no worker was ready.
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
  question: The trigger named a list that does not exist. Why was the ScaledObject still ready?
  answer: Redis reports the length of a missing list as zero.
  wrong:
  - KEDA tests a trigger only when the ScaledObject is created.
  - KEDA had created the list when it first connected.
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
  question: The HPA of `worker` still existed while the operator was stopped. Why did it start no worker?
  answer: An HPA leaves a workload at zero alone. KEDA starts the first Pod.
  wrong:
  - An HPA cannot change a Deployment itself. It only advises KEDA.
  - An HPA waits for its stabilization window, which only the operator can end.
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
  question: Suppose that you had raised the maximum in the HPA, and not in the ScaledObject. What would have happened?
  answer: KEDA would have changed it back, because it manages that HPA.
  wrong:
  - It would have lasted, because only the HPA adds a second worker.
  - KEDA would have copied it into the ScaledObject.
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
  question: The HPA had asked for more workers. What did the Deployment show?
  answer: More replicas than Pods, because the missing Pods were never created.
  wrong:
  - One replica, because the HPA checks the quota before it scales.
  - The full number of Pods, of which all but one were Pending.
  evidence:
  - {run: kubectl describe quota, shows: pods, means: The namespace has room for only one more Pod.}
  - {run: kubectl get deployments, shows: load-test, means: An old load test takes most of it.}
  repair: kubectl delete deployment load-test
  alternatives:
  - kubectl scale deployment load-test --replicas=0
  refusal: what has filled the administrators' quota is still there
  gone: [{count: {kind: Pod, namespace: shop, selector: app=load-test, equals: 0}}]
  masks: [kubectl delete quota running]
