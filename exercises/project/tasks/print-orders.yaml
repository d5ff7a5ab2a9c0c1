title: Take print orders
type: milestone
minutes: 15
task: |
  `web` puts each order into a list in the database Redis, whose Deployment is given, but has no Service yet. With `args: [worker]`, the shop's image takes orders from that list and prints them. Both connect to `redis:6379`, with the password in `REDIS_PASSWORD`, which `shop/redis.yaml` takes from a Secret. To order a print, run:

  `kubectl exec -n default visitor -- curl -s -d picture=alps http://web.shop/orders`
files:
  shop/worker.yaml: ""
  shop/redis.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: redis
    spec:
      replicas: 1
      selector:
        matchLabels:
          app: redis
      template:
        metadata:
          labels:
            app: redis
        spec:
          containers:
            - name: redis
              image: redis:8.0
              args: [redis-server, --appendonly, 'yes', --requirepass, $(REDIS_PASSWORD)]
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
              readinessProbe:
                tcpSocket:
                  port: 6379
panels: [Shop+orders, Cluster]
goals:
- goal: The shop accepts an order, and Redis still asks for its password.
  feedback: >-
    `web` finds Redis by the name of its Service, and both need the same password. Order a print, and then read `kubectl logs -l app=web`.
  feedback_fields: [env, metadata]
  causes:
  - when:
    - count: {kind: Service, namespace: shop, where: {metadata.name: redis}, equals: 1}
    - count: {kind: Service, namespace: shop, where: {metadata.name: redis, "spec.ports[0].port": 6379}, equals: 0}
    text: "`web` connects to `redis` on port 6379, but the Service has another `port`."
  do:
  - kubectl: {command: "exec -n default visitor -- curl -sS -m 3 -d picture=alps http://web.shop/orders", may_fail: true}
  - check: [{output: {contains: Thank you}}]
  - shell: kubectl exec -n shop service/redis -- redis-cli llen orders 2>&1 || true
  expect: [{output: {contains: NOAUTH}}]
  hints: ["The host name `redis` needs a Service.", "Copy the variable `REDIS_PASSWORD` from `shop/redis.yaml` to `shop/web.yaml`."]
- goal: The Deployment `worker`, whose Pods have the label `app=worker`, prints it within a minute.
  after: [1]
  feedback: >-
    The `args` of a container choose the part of the shop that runs, and each container needs its own variables. Read `kubectl logs
    deployment/worker`.
  feedback_fields: [args, command, env]
  test: Order a print
  do:
  - {kubectl: {command: "exec -n default visitor -- curl -sS -m 3 -d picture=alps http://web.shop/orders", may_fail: true}}
  - run: 1m
  - {kubectl: {command: "exec -n default visitor -- curl -sS -m 3 -u staff:sesame http://web.shop/staff", may_fail: true}}
  expect:
  - field: {kind: Deployment, namespace: shop, name: worker, path: "spec.template.metadata.labels.app", equals: worker}
  - output: {contains: 1 printed}
  hints: ["The worker needs the password too. Nothing connects to it, so it needs no Service."]
takeaway: Your shop has all its parts. Scale `worker` to zero and order again, to see that the queue keeps an order until a worker is back.
solution:
  files:
    shop/web.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
      spec:
        replicas: 2
        selector:
          matchLabels:
            app: web
        template:
          metadata:
            labels:
              app: web
          spec:
            containers:
              - name: photo-shop
                image: photo-shop:1.0
                resources:
                  requests:
                    cpu: 100m
                    memory: 64Mi
                  limits:
                    memory: 128Mi
                readinessProbe:
                  httpGet:
                    path: /readyz
                    port: 8080
                  periodSeconds: 5
                lifecycle:
                  preStop:
                    sleep:
                      seconds: 5
                env:
                  - name: ALBUMS_URL
                    value: http://albums
                  - name: SHOP_TITLE
                    valueFrom:
                      configMapKeyRef:
                        name: settings
                        key: title
                  - name: STAFF_PASSWORD
                    valueFrom:
                      secretKeyRef:
                        name: passwords
                        key: staff
                  - name: REDIS_PASSWORD
                    valueFrom:
                      secretKeyRef:
                        name: passwords
                        key: redis
    shop/services.yaml: |
      apiVersion: v1
      kind: Service
      metadata:
        name: web
      spec:
        selector:
          app: web
        ports:
          - port: 80
            targetPort: 8080
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: albums
      spec:
        selector:
          app: albums
        ports:
          - port: 80
            targetPort: 8080
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: redis
      spec:
        selector:
          app: redis
        ports:
          - port: 6379
    shop/worker.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: worker
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: worker
        template:
          metadata:
            labels:
              app: worker
          spec:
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
  run: kubectl apply -f shop/
walkthrough:
- fix: The worker takes orders from Redis, so it needs the password.
  edit: shop/worker.yaml
- fix: "`web` needs the password too, and both find Redis through a Service."
- verify: The queue and the worker are ready for an order.
  run: kubectl get deployments
  shows: ["redis 1/1", "worker 1/1"]
wrong_answers:
- replace: ["    - port: 6379", "    - port: 80\n      targetPort: 6379"]
  fails: [1]
  misconception: A client connects to a Service on its `targetPort`.
  outcome: "`web` connects to `redis:6379`, but the Service accepts connections only on its `port`, which is 80. The order fails."
- replace: ["          args: [worker]\n", ""]
  fails: [2]
  misconception: The name of the Deployment selects what the program does.
  outcome: Without an argument, the image runs the web server. Nothing takes the orders from the list.
- replace:
  - |2
    args: [worker]
              env:
                - name: REDIS_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      name: passwords
                      key: redis
  - |2
    args: [worker]
  fails: [2]
  misconception: Every Pod in a namespace gets its Secrets.
  outcome: "`worker` has no password for Redis, so the order stays in the list."
