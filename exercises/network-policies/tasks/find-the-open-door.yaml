title: Find the open door
diagnosis: true
variables:
  name: [lockdown, hardening, strict]
  database: [orders, sales-db, purchases]
task: >-
  The namespace has a default-deny policy, and yet `web` can reach the database. A colleague has added a second deny policy, which changed
  nothing. The names of the policies may not tell the truth.
setup:
- kubectl: run web --image=nginx:1.27-alpine --labels=app=web --port=80 --expose
- kubectl: run albums --image=nginxinc/nginx-unprivileged:1.27-alpine --labels=app=albums --port=8080 --expose
- kubectl: run $(database) --image=redis:8.0-alpine --labels=app=$(database) --port=6379 --expose
- apply:
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: default-deny}
    spec:
      podSelector: {}
      policyTypes: [Ingress]
- apply:
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: deny-$(database)}
    spec:
      podSelector:
        matchLabels: {app: $(database)}
      policyTypes: [Ingress]
      ingress: []
- apply:
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: $(name)}
    spec:
      podSelector:
        matchLabels: {app: $(database)}
      policyTypes: [Ingress]
      ingress:
      - {}
- apply:
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: public}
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
    metadata: {name: api}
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
    metadata: {name: database}
    spec:
      podSelector:
        matchLabels: {app: $(database)}
      policyTypes: [Ingress]
      ingress:
      - from:
        - podSelector:
            matchLabels: {app: albums}
        ports:
        - {port: 6379}
- run: 1m
opening:
- kubectl exec web -- nc -zv -w 2 $(database) 6379
- kubectl get networkpolicies
rules:
  allow:
  - {kind: NetworkPolicy, name: $(name)}
  - {kind: NetworkPolicy, name: deny-$(database)}
goals:
- goal: "`web` cannot connect to `$(database)`."
  feedback: >-
    Some rule allows this connection. Read each policy that selects `$(database)` with `kubectl describe networkpolicy NAME`.
  do:
  - shell: |
      ! kubectl exec web -- nc -z -w 2 $(database) 6379 > /dev/null 2>&1 && echo blocked || echo open
  expect:
  - output: {stdout: blocked}
  hints:
  - No policy can take away what another one allows. You must change or delete the one that allows it.
  - "Look for `From: <any>` in the descriptions."
- goal: Customers reach `web`, `web` reaches `albums`, and only `albums` reaches `$(database)`.
  after: [1]
  expect:
  - connect: {from: 198.51.100.7, to: default/web, port: 80, allowed: true}
  - connect: {from: default/web, to: default/albums, port: 8080, allowed: true}
  - connect: {from: default/albums, to: default/$(database), port: 6379, allowed: true}
  - connect: {from: default/web, to: default/$(database), port: 6379, allowed: false}
  - connect: {from: 198.51.100.7, to: default/$(database), port: 6379, allowed: false}
  - connections:
      permitted:
      - podSelector: {matchLabels: {app: $(database)}}
        ingress: [{from: [{podSelector: {matchLabels: {app: albums}}}]}]
  hints:
  - Select Undo, and remove only the rule that admits other clients than `albums` to the database.
solution: kubectl delete networkpolicy $(name)
wrong_answers:
- answer: kubectl delete networkpolicy deny-$(database)
  fails: [1]
  misconception: An empty list of rules allows everything.
- answer: |
    kubectl patch networkpolicy $(name) -p '{"spec": {"ingress": [{"from": [{"podSelector": {"matchExpressions": [{"key": "app", "operator": "NotIn", "values": ["web"]}]}}]}]}}'
  fails: [2]
  misconception: Excluding the one known client closes the door.
