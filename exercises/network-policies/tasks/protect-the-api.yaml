title: Protect the API
variables:
  name: [albums, catalog, library]
  client: [web, storefront, frontend]
task: >-
  The file in the editor is the policy that protects the database, `orders`. The private API `$(name)` has none yet. Turn the file into a second
  policy, with another name, for `$(name)`.
setup:
- kubectl: run $(client) --image=nginx:1.27-alpine --labels=app=$(client) --port=80 --expose
- kubectl: run $(name) --image=nginxinc/nginx-unprivileged:1.27-alpine --labels=app=$(name) --port=8080 --expose
- kubectl: run orders --image=redis:8.0-alpine --labels=app=orders --port=6379 --expose
- kubectl: run intruder -n default --image=busybox:1.37 --labels=app=intruder -- sleep infinity
- apply:
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: allow-$(name)-to-orders}
    spec:
      podSelector:
        matchLabels: {app: orders}
      policyTypes: [Ingress]
      ingress:
      - from:
        - podSelector:
            matchLabels: {app: $(name)}
        ports:
        - {port: 6379}
- run: 1m
files:
  policy.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: allow-$(name)-to-orders
    spec:
      podSelector:
        matchLabels:
          app: orders
      policyTypes:
        - Ingress
      ingress:
        - from:
            - podSelector:
                matchLabels:
                  app: $(name)
          ports:
            - port: 6379
opening:
- kubectl exec intruder -- nc -zv -w 2 $(name) 8080
rules:
  allow:
  - {kind: NetworkPolicy}
goals:
- goal: Only `$(client)` can connect to `$(name)`.
  feedback: The first `podSelector` chooses the Pods to protect, and the second one their clients.
  expect:
  - connect: {from: default/$(client), to: default/$(name), port: 8080, allowed: true}
  - connect: {from: default/intruder, to: default/$(name), port: 8080, allowed: false}
  - connect: {from: default/orders, to: default/$(name), port: 8080, allowed: false}
  - connect: {from: 198.51.100.7, to: default/$(name), port: 8080, allowed: false}
  - connections:
      permitted:
      - podSelector: {matchLabels: {app: $(name)}}
        ingress: [{from: [{podSelector: {matchLabels: {app: $(client)}}}]}]
  hints:
  - "Four values change: the name, the protected Pods, the clients and the port."
  - "`spec.podSelector` selects `$(name)`, and the `podSelector` under `from` selects `$(client)`."
- goal: It can connect only to port 8080.
  after: [1]
  expect:
  - connect: {from: default/$(client), to: default/$(name), port: 80, allowed: false}
  - connect: {from: default/$(client), to: default/$(name), port: 6379, allowed: false}
  - connect: {from: default/$(client), to: default/$(name), port: 9090, allowed: false}
  - connect: {from: default/$(client), to: default/$(name), port: 8080, protocol: UDP, allowed: false}
  - connections:
      permitted:
      - podSelector: {matchLabels: {app: $(name)}}
        ingress: [{from: [{podSelector: {matchLabels: {app: $(client)}}}], ports: [{port: 8080}]}]
  hints:
  - A rule without `ports` allows all ports.
  - Put `ports` with 8080 in the same rule as `from`.
- goal: The database still accepts `$(name)`, and nobody else.
  after: [1]
  feedback: Check `kubectl get networkpolicies`.
  expect:
  - connect: {from: default/$(name), to: default/orders, port: 6379, allowed: true}
  - connect: {from: default/$(client), to: default/orders, port: 6379, allowed: false}
  - connect: {from: default/intruder, to: default/orders, port: 6379, allowed: false}
  - connections:
      permitted:
      - podSelector: {matchLabels: {app: orders}}
        ingress: [{from: [{podSelector: {matchLabels: {app: $(name)}}}]}]
  hints:
  - Look at `kubectl get networkpolicies`. A policy with the name of an existing one replaces it, so select Undo and choose another name.
solution:
  files:
    policy.yaml: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: allow-$(client)-to-$(name)
      spec:
        podSelector:
          matchLabels:
            app: $(name)
        policyTypes:
          - Ingress
        ingress:
          - from:
              - podSelector:
                  matchLabels:
                    app: $(client)
            ports:
              - port: 8080
  run: kubectl apply -f policy.yaml
walkthrough:
- fix: Change the name, so that the first policy stays. Then change the protected Pods, the client and the port.
- verify: The client connects, and the intruder does not.
  run: |
    kubectl exec $(client) -- nc -zv -w 2 $(name) 8080
    kubectl exec intruder -- nc -zv -w 2 $(name) 8080
  shows: ["open", "timed out"]
wrong_answers:
- replace: ["matchLabels:\n              app: $(client)", "matchExpressions: [{key: app, operator: NotIn, values: [intruder, orders]}]"]
  fails: [1]
  misconception: Excluding the Pods that exist today is enough.
