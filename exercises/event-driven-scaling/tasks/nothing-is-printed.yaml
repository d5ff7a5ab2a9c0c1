title: Nothing is printed
type: diagnosis
variables:
  fault:
  - {name: list, service: redis, address: "redis.default:6379", variable: REDIS_PASSWORD, list: order, key: listName, old: order, new: orders}
  - {name: address, service: queue, address: "queue:6379", variable: REDIS_PASSWORD, list: orders, key: address, old: "queue:6379", new: "queue.default:6379"}
  - {name: password, service: redis, address: "redis.default:6379", variable: STAFF_PASSWORD, list: orders, key: passwordFromEnv, old: STAFF_PASSWORD, new: REDIS_PASSWORD}
task: >-
  Since Theo set up autoscaling, twelve customers have ordered, and none has got a print. No Pod has crashed. This
  command prints the length of a list in Redis: `kubectl exec deployment/redis -- redis-cli -a not-for-git llen LIST`
stage: prints
addons: [keda]
cluster: {nodes: 1}
panels: [Scaling, Chart, Shop]
changes:
  services.yaml: {"name: redis": "name: $(fault.service)"}
  web.yaml:
    "env:\n": &address "env:\n            - name: REDIS_ADDRESS\n              value: $(fault.service):6379\n"
  worker.yaml: {"replicas: 1": "replicas: 0", "env:\n": *address}
  scaler.yaml: |
    apiVersion: keda.sh/v1alpha1
    kind: ScaledObject
    metadata:
      name: worker
    spec:
      scaleTargetRef:
        name: worker
      maxReplicaCount: 6
      triggers:
        - type: redis
          metadata:
            address: $(fault.address)
            passwordFromEnv: $(fault.variable)
            listName: $(fault.list)
            listLength: "10"
setup:
- run: 30s
- kubectl: delete events --all  # KEDA's first poll came before Redis was ready, and its warning would mislead.
- order_prints: 12
- run: 5m  # After its first retries, KEDA may record only one event in five minutes.
files:
  scaler.yaml: {}
opening: [kubectl get deployments]
rules:
  allow: [{kind: ScaledObject, name: worker}, {kind: Deployment, name: worker, fields: [spec.replicas]}, {kind: Pod}]
goals:
- goal: The twelve customers get their prints.
  feedback: >-
    KEDA starts workers only if it can read the right list, and that list is longer than the activation threshold. Begin with `READY` and
    `ACTIVE` in `kubectl get scaledobject`.
  do: [{show: Twelve customers have ordered.}, {run: 2m}, {show: "**Two minutes** have passed."}]
  expect: [{printed: 12}]
  hints:
  - If `READY` is `False`, KEDA cannot read the queue, and `kubectl describe scaledobject worker` says why. If only `ACTIVE` is `False`, it finds the queue empty.
  - {when: list, hint: "Redis reports a list that does not exist as empty. The shop's list is `orders`."}
  - {when: address, hint: "KEDA looks up the address from the namespace `keda`. Add the namespace of the Service."}
  - {when: password, hint: "The variable must be one of the worker's. `kubectl describe deployment worker` lists them."}
- goal: The workers stop when nothing is waiting, and start again for the next order.
  after: [1]
  feedback: A worker that you start yourself prints today's orders, but does not repair the trigger.
  causes:
  - when: [{field: {kind: ScaledObject, name: worker, path: spec.minReplicaCount, equals: 1}}]
    text: KEDA never scales below `minReplicaCount`. That worker prints the orders, but does not show that the trigger works.
  test: Order after a pause
  do:
  - run: 10m
  - show: Nobody has ordered for **ten minutes**.
  - check: [{replicas: {kind: Deployment, name: worker, equals: 0}}]
  - order_prints: 1
  - run: 1m
  - show: A minute ago, another customer ordered **one print**.
  expect: [{printed: 13}]
  hints: ["Correct the trigger in `scaler.yaml`, and leave the minimum at zero."]
takeaway: >-
  The customers get their prints, because the queue has kept the orders. KEDA had never seen them, and with a minimum of zero, that left nobody to
  print. On a real cluster, set up an alarm for the length of the queue, since no Pod will fail to warn you.
solution: |
  sed -i 's/$(fault.key): .*/$(fault.key): $(fault.new)/' scaler.yaml
  kubectl apply -f scaler.yaml
walkthrough:
- when: list
  symptom: KEDA can read its list, and finds it empty.
  run: kubectl get scaledobject
  shows: True False
- when: list
  diagnose: The orders are in the list `orders`, and the trigger names another.
  run: kubectl exec deployment/redis -- redis-cli -a not-for-git llen orders
  shows: "12"
- when: [address, password]
  symptom: The ScaledObject is not ready.
  run: kubectl get scaledobject
  shows: "False"
- when: [address, password]
  diagnose: KEDA cannot read the queue, and its events say why.
  run: kubectl events --for scaledobject/worker
  shows: Warning
- fix: Correct the trigger.
  edit: scaler.yaml
  replace: {"$(fault.key): $(fault.old)": "$(fault.key): $(fault.new)"}
  run: kubectl apply -f scaler.yaml
- verify: A worker has started.
  run: kubectl get pods -l app=worker
  shows: Running
wrong_answers:
- answer: kubectl scale deployment worker --replicas=1
  misconception: The Deployment lacks replicas, so scaling it repairs the shop.
  outcome: The autoscaler owns the number of replicas. Its trigger is still wrong, so it stops the worker again.
unsafe_detours:
  restart: &no-volume This Redis has no volume, so it loses the waiting orders.
  recreate: *no-volume
  delete a Pod: *no-volume
