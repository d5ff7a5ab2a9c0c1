title: Use only the spare capacity
type: practice
variables:
  name: [reindex, rebuild, crawler]
task: >-
  `$(name)` sorts the shop's pictures by color, and should use only the cores that nobody else needs. At present, it keeps new Pods of `web` from
  starting. Those name no PriorityClass, like the Pods of every other team, and you cannot change them all.
stage: front-page
changes:
  web.yaml: {"replicas: 2": "replicas: 1", "photo-shop:1.0\n": "photo-shop:1.0\n          resources:\n            requests:\n              cpu: 1\n"}
cluster:
  nodes:
  - name: n1
    allocatable: {cpu: 4}
files:
  $(name).yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: $(name)
    spec:
      replicas: 3
      strategy:
        type: Recreate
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
- sleep 10
- kubectl get pods
rules:
  allow:
  - kind: Deployment
    name: web
    fields: [spec.replicas]
  limits:
  - {says: you cannot change them all, kind: Deployment, name: web}
goals:
- goal: When `web` is scaled to three replicas, all three run.
  feedback: A Pod preempts only Pods of a lower priority, and one without a class has the priority 0. A Pod gets its priority when it is created.
  do:
  - kubectl: scale deployment web --replicas=3
  - run: 1m
  expect:
  - field: {kind: Deployment, name: web, path: status.readyReplicas, equals: 3}
  hints:
  - Instead of raising everything else, lower `$(name)`.
  - Give it a PriorityClass with a negative value.
- goal: While `web` has one replica, three `$(name)` Pods run, and each still reserves a core.
  after: [1]
  do:
  - kubectl: scale deployment web --replicas=1
  - run: 1m
  expect:
  - count:
      kind: Pod
      selector: app=$(name)
      where: {status.phase: Running}
      equals: 3
  - field: {kind: Deployment, name: $(name), path: "spec.template.spec.containers[0].resources.requests.cpu", equals: "1"}
  hints:
  - Keep the replicas and the requests of `$(name)` as they were. Only its priority changes.
takeaway: >-
  The shop gets its cores whenever it asks, and no other manifest had to change. Such Pods can be stopped at any moment, so their work must be able to start again.
solution:
  files:
    $(name).yaml: |
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata:
        name: spare-capacity
      value: -10
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: $(name)
      spec:
        replicas: 3
        strategy:
          type: Recreate
        selector:
          matchLabels:
            app: $(name)
        template:
          metadata:
            labels:
              app: $(name)
          spec:
            priorityClassName: spare-capacity
            containers:
              - name: nginx
                image: nginx:1.27
                resources:
                  requests:
                    cpu: 1
  run: kubectl apply -f $(name).yaml
walkthrough:
- fix: A Pod without a class has the priority 0, so it can displace Pods with a negative one.
- verify: The new Pods have that priority.
  run: kubectl describe pods -l app=$(name)
  shows: "Priority: -10"
wrong_answers:
- answer: kubectl set resources deployment $(name) --requests=cpu=10m
  fails: [2]
  misconception: A Pod that requests less also uses less.
