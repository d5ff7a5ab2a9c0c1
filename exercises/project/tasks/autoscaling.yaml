title: Scale to zero
minutes: 15
task: |
  `worker` occupies the GPU node even when nobody orders. Add a ScaledObject named `worker` to `shop/worker.yaml`. KEDA runs in the namespace `keda`. Its trigger `redis` takes `address` (`HOST:PORT`), `passwordFromEnv` (the name of the worker's variable), `listName` (here `orders`) and `listLength`, the orders per worker. To order 30 prints, run:

  `for i in $(seq 30); do kubectl exec -n default visitor -- curl -s -d picture=alps http://web.shop/orders; done`
panels: [Shop, Scaling, Cluster]
goals:
- goal: KEDA can read the queue, and after six minutes without orders, no worker runs.
  feedback: "`kubectl describe scaledobject worker` shows KEDA's errors."
  do: [{run: 6m}]
  expect:
  - condition: {kind: ScaledObject, namespace: shop, name: worker, type: Ready, status: "True"}
  - field: {kind: Deployment, namespace: shop, name: worker, path: "spec.replicas", equals: 0}
  hints: ["KEDA connects to Redis from its own namespace. That matters for the address and for your policies.", "Use `redis.shop.svc.cluster.local:6379`, and let the policy of Redis admit the namespace `keda`."]
- goal: A single order then starts a worker, and is printed within a minute.
  after: [1]
  do:
  - run: 6m
  - {kubectl: {command: "exec -n default visitor -- curl -sS -m 3 -d picture=alps http://web.shop/orders", may_fail: true}}
  - run: 1m
  - {kubectl: {command: "exec -n default visitor -- curl -sS -m 3 -u staff:sesame http://web.shop/staff", may_fail: true}}
  expect: [{output: {contains: 1 printed}}]
  hints: ["Check `listName`, and keep the defaults of `pollingInterval` and `activationListLength`."]
- goal: For 30 orders, more than one worker starts.
  after: [2]
  do:
  - shell: kubectl exec -n default visitor -- sh -c 'for i in $(seq 30); do curl -s -d picture=alps http://web.shop/orders; done'
  - run: 50s
  expect:
  - field: {kind: Deployment, namespace: shop, name: worker, path: "spec.replicas", greater_than: 1}
  hints: ["The number of workers is the length of the list divided by `listLength`, up to `maxReplicaCount`."]
- goal: Applying your files again does not reset the number of workers.
  after: [1]
  # With one trial, a file that happens to have that number would pass.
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
takeaway: An idle shop has no workers, and the queue keeps each order until one has started.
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
              address: redis.shop.svc.cluster.local:6379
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
- fix: KEDA runs in another namespace, so it needs the full name of Redis. Leave `replicas` to the autoscaler.
  edit: shop/worker.yaml
- fix: The policy of Redis must admit KEDA too.
- verify: Without orders, no worker runs.
  minutes: 6
  run: kubectl get deployment worker
  shows: 0/0
wrong_answers:
- replace: ["redis.shop.svc.cluster.local", "redis"]
  fails: [1]
  misconception: KEDA connects from the namespace of the ScaledObject.
- replace: ["name: keda", "name: shop"]
  fails: [1]
  misconception: Network policies do not apply to KEDA.
- replace: ["spec:\n  selector:", "spec:\n  replicas: 7\n  selector:"]
  fails: [4]
  misconception: With an autoscaler, `replicas` is only the number to start with.
