title: Segment the photo shop
minutes: 20
variables:
  name: [albums, catalog, library]
task: >-
  An attacker controls the Pod `intruder`, and may take over `web` next. The default-deny policy in the file has stopped the attacker,
  and the shop too. Add policies below it, each after a line `---`.
setup:
- kubectl: run web --image=nginx:1.27-alpine --labels=app=web --port=80 --expose
- kubectl: run $(name) --image=nginxinc/nginx-unprivileged:1.27-alpine --labels=app=$(name) --port=8080 --expose
- kubectl: run orders --image=redis:8.0-alpine --labels=app=orders --port=6379 --expose
- kubectl: run intruder -n default --image=busybox:1.37 --labels=app=intruder -- sleep infinity
- run: 1m
files:
  policies.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: default-deny-ingress
    spec:
      podSelector: {}
      policyTypes:
        - Ingress
opening:
- kubectl apply -f policies.yaml
- kubectl get pods --show-labels
rules:
  allow:
  - {kind: NetworkPolicy}
goals:
- goal: Every client, also outside the cluster, can reach `web`, and only on port 80.
  feedback: Which part of a rule do you leave out to match every source?
  expect:
  - connect: {from: 198.51.100.7, to: default/web, port: 80, allowed: true}
  - connect: {from: default/intruder, to: default/web, port: 80, allowed: true}
  - connect: {from: default/intruder, to: default/web, port: 8080, allowed: false}
  - connect: {from: 198.51.100.7, to: default/web, port: 22, allowed: false}
  - connections:
      permitted:
      - podSelector: {matchLabels: {app: web}}
        ingress: [{ports: [{port: 80}]}]
  hints:
  - &hint-1 Write one policy for each part, and select that part in `spec.podSelector`.
  - The rule for `web` has `ports`, but no `from`.
- goal: Only `web` can reach `$(name)`, and only on port 8080.
  expect:
  - connect: {from: default/web, to: default/$(name), port: 8080, allowed: true}
  - connect: {from: default/intruder, to: default/$(name), port: 8080, allowed: false}
  - connect: {from: 198.51.100.7, to: default/$(name), port: 8080, allowed: false}
  - connect: {from: default/web, to: default/$(name), port: 80, allowed: false}
  - connections:
      permitted:
      - podSelector: {matchLabels: {app: $(name)}}
        ingress: [{from: [{podSelector: {matchLabels: {app: web}}}], ports: [{port: 8080}]}]
  hints:
  - *hint-1
  - The rule for `$(name)` has a `podSelector` for `web` under `from`, and port 8080.
- goal: Only `$(name)` can reach `orders`, and only on port 6379.
  expect:
  - connect: {from: default/$(name), to: default/orders, port: 6379, allowed: true}
  - connect: {from: default/intruder, to: default/orders, port: 6379, allowed: false}
  - connect: {from: default/web, to: default/orders, port: 6379, allowed: false}
  - connect: {from: 198.51.100.7, to: default/orders, port: 6379, allowed: false}
  - connect: {from: default/$(name), to: default/orders, port: 80, allowed: false}
  - connections:
      permitted:
      - podSelector: {matchLabels: {app: orders}}
        ingress: [{from: [{podSelector: {matchLabels: {app: $(name)}}}], ports: [{port: 6379}]}]
  hints:
  - *hint-1
  - The rule for `orders` has a `podSelector` for `$(name)` under `from`, and port 6379.
- goal: "`orders` cannot open any connection."
  feedback: Isolate it for egress. Its replies need no rule.
  expect:
  - connect: {from: default/orders, to: 198.51.100.7, port: 443, allowed: false}
  - connect: {from: default/orders, to: default/web, port: 80, allowed: false}
  - connect: {from: default/orders, to: 198.51.100.7, port: 53, protocol: UDP, allowed: false}
  - connections:
      permitted:
      - podSelector: {matchLabels: {app: orders}}
        egress: []
  hints:
  - Outgoing connections are restricted only by a policy of the type `Egress`.
  - For `orders`, list `Egress` in `policyTypes`, and write no egress rule.
solution:
  files:
    policies.yaml: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: default-deny-ingress
      spec:
        podSelector: {}
        policyTypes:
          - Ingress
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: web
      spec:
        podSelector:
          matchLabels:
            app: web
        policyTypes:
          - Ingress
        ingress:
          - ports:
              - port: 80
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: $(name)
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
                    app: web
            ports:
              - port: 8080
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: orders
      spec:
        podSelector:
          matchLabels:
            app: orders
        policyTypes:
          - Ingress
          - Egress
        ingress:
          - from:
              - podSelector:
                  matchLabels:
                    app: $(name)
            ports:
              - port: 6379
  run: kubectl apply -f policies.yaml
walkthrough:
- fix: Each part gets a policy that admits only its client. `orders` also has the type `Egress`, without a rule.
- verify: "`web` reaches the API, but not the database."
  run: |
    kubectl exec web -- nc -zv -w 2 $(name) 8080
    kubectl exec web -- nc -zv -w 2 orders 6379
  shows: ["open", "timed out"]
takeaway: >-
  **Solved.** An attacker in `web` now reaches only one port of `$(name)`, and one in `orders` cannot send the data anywhere.
wrong_answers:
- replace: ["- port: 6379", "- {port: 6379, endPort: 6389}"]
  fails: [3]
  misconception: Ports on which nothing listens yet may be open.
