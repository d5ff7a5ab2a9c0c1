title: Close the door for future Pods
variables:
  name: [debug, scratch, tinker]
task: >-
  Each part of the shop has a policy. Last week, somebody started a Pod `$(name)` with no password, and nothing protected it. Make sure
  that this cannot happen again.
setup:
- kubectl: run web --image=nginx:1.27-alpine --labels=app=web --port=80 --expose
- kubectl: run albums --image=nginxinc/nginx-unprivileged:1.27-alpine --labels=app=albums --port=8080 --expose
- kubectl: run orders --image=redis:8.0-alpine --labels=app=orders --port=6379 --expose
- kubectl: run $(name) -n default --image=busybox:1.37 --labels=app=$(name) -- sleep infinity
- apply:
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: web}
    spec:
      podSelector:
        matchLabels: {app: web}
      policyTypes: [Ingress]
      ingress:
      - ports:
        - {port: 80}
- apply:
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: albums}
    spec:
      podSelector:
        matchLabels: {app: albums}
      policyTypes: [Ingress]
      ingress:
      - from:
        - podSelector:
            matchLabels: {app: web}
        ports:
        - {port: 8080}
- apply:
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: orders}
    spec:
      podSelector:
        matchLabels: {app: orders}
      policyTypes: [Ingress]
      ingress:
      - from:
        - podSelector:
            matchLabels: {app: albums}
        ports:
        - {port: 6379}
- run: 1m
files: {policy.yaml: ""}
opening:
- kubectl get networkpolicies
rules:
  allow:
  - {kind: NetworkPolicy}
goals:
- goal: Nothing can connect to `$(name)`, or to a new Pod with any other labels.
  feedback: An empty `podSelector` selects every Pod, also a future one. A policy without rules allows nothing, while an empty rule allows everything.
  do:
  - kubectl: run future --image=nginx:1.27
  - run: 10s
  expect:
  - connect: {from: default/web, to: default/$(name), port: 80, allowed: false}
  - connect: {from: default/web, to: default/future, port: 80, allowed: false}
  - connect: {from: 198.51.100.7, to: default/future, port: 80, allowed: false}
  - connections:
      permitted:
      - podSelector: {matchExpressions: [{key: app, operator: NotIn, values: [web, albums, orders]}]}
        ingress: []
  hints:
  - You need one policy that selects every Pod and has no rules. Try to write it from memory.
  - Its `spec` has only an empty `podSelector` and `policyTypes`.
- goal: The shop's connections are as before.
  after: [1]
  feedback: A policy isolates its Pods in every direction that `policyTypes` lists, and then only a rule can allow a connection.
  expect:
  - connect: {from: 198.51.100.7, to: default/web, port: 80, allowed: true}
  - connect: {from: default/web, to: default/albums, port: 8080, allowed: true}
  - connect: {from: default/albums, to: default/orders, port: 6379, allowed: true}
  - connect: {from: default/web, to: default/orders, port: 6379, allowed: false}
  hints:
  - Keep the existing policies, and list only `Ingress` in the `policyTypes` of yours.
solution:
  files:
    policy.yaml: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: default-deny-ingress
      spec:
        podSelector: {}
        policyTypes:
          - Ingress
  run: kubectl apply -f policy.yaml
walkthrough:
- fix: The empty selector matches every Pod, also future ones. Without rules, the policy allows nothing, and the other policies still apply.
- verify: All Pods are isolated.
  run: kubectl describe networkpolicy default-deny-ingress
  shows: <none>
wrong_answers:
- replace: ["podSelector: {}", "podSelector: {}\n  ingress: [{ports: [{port: 8080}]}]"]
  fails: [1]
  misconception: A default-deny policy must repeat the ports that other policies allow.
