title: Make an egress rule count
type: practice
variables:
  name: [orders, sales-db, purchases]
task: >-
  This cluster enforces policies. Last month, an egress rule was added to the policy of `$(name)`, so that the database can reach only
  the backup servers. It can still reach everything.
setup:
- kubectl: run web --image=nginx:1.27-alpine --labels=app=web --port=80 --expose
- kubectl: run albums --image=nginxinc/nginx-unprivileged:1.27-alpine --labels=app=albums --port=8080 --expose
- kubectl: run $(name) --image=redis:8.0-alpine --labels=app=$(name) --port=6379 --expose
- apply:
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: $(name)}
    spec:
      podSelector:
        matchLabels: {app: $(name)}
      ingress:
      - from:
        - podSelector:
            matchLabels: {app: albums}
        ports:
        - {port: 6379}
- run: 1m
files:
  policy.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: $(name)
    spec:
      podSelector:
        matchLabels:
          app: $(name)
      ingress:
        - from:
            - podSelector:
                matchLabels:
                  app: albums
          ports:
            - port: 6379
      egress:
        - to:
            - ipBlock:
                cidr: 192.0.2.0/24
          ports:
            - port: 22
opening:
- kubectl apply -f policy.yaml
- kubectl exec $(name) -- nc -zv -w 2 198.51.100.7 443
rules:
  allow:
  - {kind: NetworkPolicy}
goals:
- goal: "`$(name)` can connect only to 192.0.2.0/24, on port 22."
  feedback: >-
    Rules count only for the directions in `policyTypes`, and the server fills in that list only when it is missing. Compare the file with
    `kubectl get networkpolicy $(name) -o yaml`.
  expect:
  - connect: {from: default/$(name), to: 192.0.2.5, port: 22, allowed: true}
  - connect: {from: default/$(name), to: 198.51.100.7, port: 443, allowed: false}
  - connect: {from: default/$(name), to: 198.51.100.7, port: 22, allowed: false}
  - connect: {from: default/$(name), to: 192.0.2.5, port: 443, allowed: false}
  - connect: {from: default/$(name), to: default/web, port: 80, allowed: false}
  - connections:
      permitted:
      - podSelector: {matchLabels: {app: $(name)}}
        egress: [{to: [{ipBlock: {cidr: 192.0.2.0/24}}], ports: [{port: 22}]}]
  hints:
  - Compare the file with `kubectl get networkpolicy -o yaml`.
  - The stored policy has a field that the file does not have. Write it explicitly.
- goal: It still accepts only `albums`, on port 6379.
  after: [1]
  feedback: A direction that is not in `policyTypes` is not restricted, even if it has rules.
  expect:
  - connect: {from: default/albums, to: default/$(name), port: 6379, allowed: true}
  - connect: {from: default/web, to: default/$(name), port: 6379, allowed: false}
  - connect: {from: default/albums, to: default/$(name), port: 80, allowed: false}
  - connect: {from: 198.51.100.7, to: default/$(name), port: 6379, allowed: false}
  - connections:
      permitted:
      - podSelector: {matchLabels: {app: $(name)}}
        ingress: [{from: [{podSelector: {matchLabels: {app: albums}}}], ports: [{port: 6379}]}]
  hints:
  - "`policyTypes` must list both directions, and the ingress rule must stay."
solution:
  files:
    policy.yaml: |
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
          - Egress
        ingress:
          - from:
              - podSelector:
                  matchLabels:
                    app: albums
            ports:
              - port: 6379
        egress:
          - to:
              - ipBlock:
                  cidr: 192.0.2.0/24
            ports:
              - port: 22
  run: kubectl apply -f policy.yaml
walkthrough:
- diagnose: The stored policy still has the default from before the rule was added, so the rule is ignored.
  run: kubectl describe networkpolicy $(name)
  shows: ["Not affecting egress", "Policy Types:"]
- fix: State both types.
- verify: The egress rule is in effect.
  run: kubectl describe networkpolicy $(name)
  shows: ["192.0.2.0/24", "Policy Types:"]
wrong_answers:
- replace: ["192.0.2.0/24", "192.0.0.0/8"]
  fails: [1]
  misconception: Any range that contains the servers is narrow enough.
