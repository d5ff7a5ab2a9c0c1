title: Make room for the payments
type: practice
variables:
  name: [payments, billing, cards]
task: >-
  A sale has begun, and `$(name)` is `Pending` in a full cluster. Let the scheduler make room. Look at the priorities of the running
  Pods before you choose one.
cluster:
  nodes:
  - name: n1
    allocatable: {cpu: 4}
given:
- apiVersion: scheduling.k8s.io/v1
  kind: PriorityClass
  metadata: {name: batch}
  value: 100
- apiVersion: scheduling.k8s.io/v1
  kind: PriorityClass
  metadata: {name: database}
  value: 5000
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: orders}
  spec:
    replicas: 1
    selector:
      matchLabels: {app: orders}
    template:
      metadata:
        labels: {app: orders}
      spec:
        priorityClassName: database
        containers:
        - name: redis
          image: redis:8.0
          resources:
            requests: {cpu: 2}
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: reports}
  spec:
    replicas: 2
    selector:
      matchLabels: {app: reports}
    template:
      metadata:
        labels: {app: reports}
      spec:
        priorityClassName: batch
        containers:
        - name: nginx
          image: nginx:1.27
          resources:
            requests: {cpu: 1}
setup:
- run: 1m
files:
  $(name).yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: $(name)
    spec:
      replicas: 1
      selector:
        matchLabels:
          app: $(name)
      template:
        metadata:
          labels:
            app: $(name)
        spec:
          containers:
            - name: nginx
              image: nginx:1.27
              resources:
                requests:
                  cpu: 1
opening:
- kubectl apply -f $(name).yaml
- kubectl get pods
goals:
- goal: "`$(name)` runs, and has taken the place of one `reports` Pod."
  feedback: A Pod preempts only Pods of lower priority. Try `kubectl get priorityclasses`.
  expect:
  - field: {kind: Deployment, name: $(name), path: status.readyReplicas, equals: 1}
  - field: {kind: Deployment, name: reports, path: status.readyReplicas, equals: 1}
  hints:
  - &hint-1 Create a PriorityClass whose value lies between those of `batch` and `database`.
  - >-
    Add `priorityClassName` to the Pod template, with the same indentation as `containers`. The value of a class cannot be changed;
    delete the class and create it again.
- goal: With four replicas, `$(name)` would displace all `reports` Pods, but never the database `orders`.
  after: [1]
  feedback: A Pod may preempt every Pod whose priority is lower than its own. Compare the values in `kubectl get priorityclasses`.
  do:
  - kubectl: scale deployment $(name) --replicas=4
  - run: 1m
  expect:
  - field: {kind: Deployment, name: $(name), path: status.readyReplicas, equals: 2}
  - field: {kind: Deployment, name: orders, path: status.readyReplicas, equals: 1}
  hints:
  - Compare the values in `kubectl get priorityclasses`. A Pod can displace every Pod with a lower one.
  - *hint-1
solution:
  files:
    $(name).yaml: |
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata:
        name: customer-facing
      value: 1000
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: $(name)
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: $(name)
        template:
          metadata:
            labels:
              app: $(name)
          spec:
            priorityClassName: customer-facing
            containers:
              - name: nginx
                image: nginx:1.27
                resources:
                  requests:
                    cpu: 1
  run: kubectl apply -f $(name).yaml
walkthrough:
- diagnose: A Pod can displace only Pods with a lower priority.
  run: kubectl get priorityclasses
  shows: ["batch", "database"]
- fix: Choose a value between these two.
- verify: "`$(name)` runs, and one report waits."
  run: kubectl get pods
  shows: ["$(name)*Running", "Pending"]
