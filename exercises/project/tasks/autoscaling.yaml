title: Waiting time and cost
type: milestone
minutes: 20
task: |
  Add a ScaledObject named `worker` to `shop/worker.yaml`. The orders are in the Redis list `orders`, and KEDA runs in the namespace `keda`. Check holds a sale of its own. To try one yourself, run:

  `kubectl exec -n default visitor -- sh -c 'for i in $(seq 40); do curl -so /dev/null -d picture=alps http://web.shop/orders; done'`
panels: [Scaling, Chart, Shop]
goals:
- goal: KEDA can read the queue, and ten minutes without orders leave no worker running.
  feedback: >-
    KEDA connects to Redis itself, from its own namespace, so it needs an address, a password and a policy that work from there. `kubectl
    describe scaledobject worker` shows its errors.
  feedback_fields: [triggers, ingress]
  do: [{run: 10m}, {show: Nobody has ordered for **ten minutes**.}]
  expect:
  - condition: {kind: ScaledObject, namespace: shop, name: worker, type: Ready, status: "True"}
  - field: {kind: Deployment, namespace: shop, name: worker, path: "spec.replicas", equals: 0}
  causes:
  - when: [{field: {kind: ScaledObject, namespace: shop, name: worker, path: "spec.triggers[0].metadata.address", equals: "redis:6379"}}]
    text: KEDA cannot find `redis`, the name in the trigger's `address`. A short name works only in its own namespace, and KEDA runs in another.
  hints:
  - KEDA connects to Redis from its own namespace. That matters for the address, and for your network policies.
  - Use the address `redis.shop:6379`, and let the policy of Redis admit the namespace `keda`.
- goal: The first order of the day is printed within a minute.
  after: [1]
  feedback: KEDA starts the first worker at its next poll, and only if the list that it reads is longer than the activation threshold.
  feedback_fields: [pollingInterval, triggers]
  test: Order the first print
  do: [{run: 1m}, {start_visitors: "http://web.shop"}, {order_prints: 1}, {run: 1m}]
  expect: [{printed: 1}]
  hints: ["Check `listName`. The order also waits for KEDA's next poll, so `pollingInterval` must leave time to start a Pod."]
- goal: In a sale, 40 orders that arrive at once are printed within two minutes.
  after: [2]
  feedback: >-
    KEDA asks for one worker for every `listLength` orders, up to the maximum. Each prints 20 orders in a minute, and the first starts only
    after KEDA's next poll.
  feedback_fields: [listLength, maxReplicaCount, pollingInterval]
  test: Start the sale
  do:
  - run: 1m
  - start_visitors: http://web.shop
  - order_prints: 40
  - show: The **sale** begins, and customers order 40 prints.
  - run: 55s
  - show: Almost a minute has passed.
  - run: 65s
  - show: "**Two minutes** have passed, and every print should be done."
  expect: [{printed: 40}]
  hints: ["The number of workers is the length of the queue divided by `listLength`, up to `maxReplicaCount`."]
- goal: In the hour of that sale, all workers together run for at most 10 minutes.
  after: [3]
  feedback: Printing takes two minutes in all. After that, every worker that was started stays idle until KEDA's cooldown period is over.
  feedback_fields: [cooldownPeriod, maxReplicaCount]
  test: Count the minutes of the sale
  do: [{run: 1m}, {start_visitors: "http://web.shop"}, {order_prints: 40}]
  expect: [{worker_minutes: 10}]
  hints:
  - Every worker that has started stays until the queue has been empty for the cooldown period.
  - Shorten `cooldownPeriod`, start fewer workers, or do both.
- goal: Applying your files again does not reset the number of workers.
  after: [1]
  feedback: "`kubectl apply` sets every field that a file has, even one that an autoscaler manages."
  # With one trial, a file that happens to have that number would pass.
  test: Apply the files again
  do:
  - kubectl: scale -n shop deployment/worker --replicas=6
  - shell: kubectl apply -f /shop/
  - check:
    - field: {kind: Deployment, namespace: shop, name: worker, path: "spec.replicas", equals: 6}
  - kubectl: scale -n shop deployment/worker --replicas=7
  - shell: kubectl apply -f /shop/
  expect:
  - field: {kind: Deployment, namespace: shop, name: worker, path: "spec.replicas", equals: 7}
  hints: ["Remove `replicas` from the Deployment."]
takeaway: >-
  Your shop keeps its promise in a sale, and pays for no worker at night. This works because the queue keeps each order until a worker has
  started. Each additional worker shortens the wait, but also sits through the whole cooldown period.
solution:
  files:
    shop/worker.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: worker
      spec:
        selector:
          matchLabels:
            app: worker
        template:
          metadata:
            labels:
              app: worker
          spec:
            automountServiceAccountToken: false
            containers:
              - name: photo-shop
                image: photo-shop:1.0
                args: [worker]
                env:
                  - name: REDIS_PASSWORD
                    valueFrom:
                      secretKeyRef:
                        name: passwords
                        key: redis
                resources:
                  requests:
                    cpu: 100m
                    memory: 64Mi
                  limits:
                    memory: 128Mi
            nodeSelector:
              accelerator: gpu
            tolerations:
              - key: dedicated
                value: gpu
                effect: NoSchedule
      ---
      apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata:
        name: worker
      spec:
        scaleTargetRef:
          name: worker
        minReplicaCount: 0
        maxReplicaCount: 2
        cooldownPeriod: 60
        triggers:
          - type: redis
            metadata:
              address: redis.shop:6379
              passwordFromEnv: REDIS_PASSWORD
              listName: orders
              listLength: "5"
    shop/policies.yaml: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: default-deny
      spec:
        podSelector: {}
        policyTypes: [Ingress]
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: web
      spec:
        podSelector:
          matchLabels:
            app: web
        policyTypes: [Ingress]
        ingress:
          - ports:
              - port: 8080
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: albums
      spec:
        podSelector:
          matchLabels:
            app: albums
        policyTypes: [Ingress]
        ingress:
          - from:
              - podSelector:
                  matchLabels:
                    app: web
              - namespaceSelector:
                  matchLabels:
                    kubernetes.io/metadata.name: studio
            ports:
              - port: 8080
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: redis
      spec:
        podSelector:
          matchLabels:
            app: redis
        policyTypes: [Ingress]
        ingress:
          - from:
              - podSelector:
                  matchLabels:
                    app: web
              - podSelector:
                  matchLabels:
                    app: worker
              - namespaceSelector:
                  matchLabels:
                    kubernetes.io/metadata.name: keda
            ports:
              - port: 6379
  run: kubectl apply -f shop/
walkthrough:
- fix: KEDA runs in another namespace, so the address names that of Redis. Two workers are enough for the sale, and a short cooldown keeps them cheap. Leave `replicas` to the autoscaler.
  edit: shop/worker.yaml
- fix: The policy of Redis must admit KEDA too.
- verify: Without orders, no worker runs.
  minutes: 6
  run: kubectl get deployment worker
  shows: 0/0
wrong_answers:
- replace: ["redis.shop", "redis"]
  fails: [1]
  misconception: KEDA connects from the namespace of the ScaledObject.
- replace: ["name: keda", "name: shop"]
  fails: [1]
  misconception: KEDA is admitted without a rule for its own namespace.
  outcome: KEDA reads the list from its own namespace, `keda`. No rule admits that namespace, so its connection to Redis times out.
- replace: ["spec:\n  selector:", "spec:\n  replicas: 7\n  selector:"]
  fails: [5]
  misconception: With an autoscaler, `replicas` is only the number to start with.
  outcome: Each `kubectl apply` sets the number of workers to 7 again, whatever the autoscaler has chosen.
- replace: ["maxReplicaCount: 2", "maxReplicaCount: 1"]
  fails: [3]
  misconception: Orders wait only for printing, and not for a worker to start.
  outcome: One worker needs the whole two minutes for 40 prints. It starts only after KEDA's next poll, so the last orders are late.
- replace: ["cooldownPeriod: 60", "cooldownPeriod: 300"]
  fails: [4]
  misconception: Workers stop as soon as the queue is empty.
  outcome: KEDA waits for `cooldownPeriod` before it scales to zero. Both workers are idle for five minutes, and that time counts too.
alternatives:
- description: Many workers, which are removed almost at once.
  replace: ["maxReplicaCount: 2\n  cooldownPeriod: 60", "maxReplicaCount: 6\n  cooldownPeriod: 15"]
