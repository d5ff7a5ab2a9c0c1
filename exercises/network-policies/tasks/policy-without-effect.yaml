title: Find out why a policy protects nothing
diagnosis: true
variables:
  name: [albums, catalog, library]
task: >-
  This policy was reviewed, merged and applied a year ago. Today, a penetration test read the whole database. The network plugin does
  enforce policies.
setup:
- kubectl: run web --image=nginx:1.27-alpine --labels=app=web --port=80 --expose
- kubectl: run $(name) --image=nginxinc/nginx-unprivileged:1.27-alpine --labels=app=$(name) --port=8080 --expose
- kubectl: run orders --image=redis:8.0-alpine --labels=app=orders --port=6379 --expose
- kubectl: run intruder -n default --image=busybox:1.37 --labels=app=intruder -- sleep infinity
- run: 1m
files:
  policy.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: protect-orders
    spec:
      podSelector:
        matchLabels:
          app: order
      policyTypes:
        - Ingress
      ingress:
        - from:
            - podSelector:
                matchLabels:
                  name: $(name)
          ports:
            - port: 6379
opening:
- kubectl apply -f policy.yaml
- kubectl exec intruder -- nc -zv -w 2 orders 6379
rules:
  allow:
  - {kind: NetworkPolicy}
goals:
- goal: Neither `intruder`, `web` nor a client outside the cluster can connect to `orders`.
  feedback: Which Pods does the policy select? Try its selector with `kubectl get pods -l`.
  expect:
  - connect: {from: default/intruder, to: default/orders, port: 6379, allowed: false}
  - connect: {from: default/web, to: default/orders, port: 6379, allowed: false}
  - connect: {from: 198.51.100.7, to: default/orders, port: 6379, allowed: false}
  hints: &hints
  - A selector that matches no Pod is not an error. Check both selectors against the labels of the Pods.
- goal: Only `$(name)` still can, and only on port 6379.
  after: [1]
  feedback: Compare the peer with `kubectl get pods --show-labels`.
  expect:
  - connect: {from: default/$(name), to: default/orders, port: 6379, allowed: true}
  - connect: {from: default/$(name), to: default/orders, port: 80, allowed: false}
  - connections:
      permitted:
      - podSelector: {matchLabels: {app: orders}}
        ingress: [{from: [{podSelector: {matchLabels: {app: $(name)}}}], ports: [{port: 6379}]}]
  hints: *hints
solution:
  files:
    policy.yaml: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: protect-orders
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
  run: kubectl apply -f policy.yaml
takeaway: "**Solved.** After every change, test one connection that must work and one that must fail."
wrong_answers:
- replace: ["- port: 6379", "- {port: 6379, endPort: 6389}"]
  fails: [2]
  misconception: Ports on which nothing listens yet may be open.
