title: Find the open door
diagnosis: true
variables:
  name: [lockdown, hardening, strict]
  database: [orders, sales-db, purchases]
  fault:
  - name: empty-rule
    policy: $(name)
    rules: [{}]
    public_pods: &web {matchLabels: {app: web}}
    public_rule: &http {ports: [{port: 80}]}
    clients: &albums {matchLabels: {app: albums}}
    fix: delete networkpolicy $(name)
  - name: all-pods-public
    policy: public
    rules: []
    public_pods: {}
    public_rule: {}
    clients: *albums
    fix: >-
      patch networkpolicy public -p '{"spec": {"podSelector": {"matchLabels": {"app": "web"}}}}'
  - name: empty-peer
    policy: database
    rules: []
    public_pods: *web
    public_rule: *http
    clients: {}
    fix: >-
      patch networkpolicy database --type=json
      -p '[{"op": "add", "path": "/spec/ingress/0/from/0/podSelector/matchLabels", "value": {"app": "albums"}}]'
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
      ingress: $(fault.rules)
- apply:
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: public}
    spec:
      podSelector: $(fault.public_pods)
      policyTypes: [Ingress]
      ingress:
      - $(fault.public_rule)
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
        - podSelector: $(fault.clients)
        ports:
        - {port: 6379}
- run: 1m
opening:
- kubectl exec web -- nc -zv -w 2 $(database) 6379
- kubectl get networkpolicies
rules:
  allow:
  - {kind: NetworkPolicy, name: $(fault.policy)}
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
  - No policy can take away what another one allows. Describe each policy that selects `$(database)`, also with an empty selector.
  - when: empty-rule
    hint: "Look for `From: <any>`, and delete the policy that has it for the database."
  - when: all-pods-public
    hint: The policy for customers selects every Pod. Limit it to `web` with `kubectl edit`.
  - when: empty-peer
    hint: An empty `podSelector` under `from` admits every Pod. Limit it to `albums` with `kubectl edit`.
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
  - Select Undo, and take away only what admits other clients than `albums` to the database.
solution: kubectl $(fault.fix)
walkthrough:
- symptom: "`web` can connect. Policies only add permissions, so one of them allows this."
  run: kubectl exec web -- nc -zv -w 2 $(database) 6379
  shows: open
- diagnose: These policies select the database. `<none>` is an empty selector, which selects every Pod. Describe each of them.
  run: kubectl get networkpolicies
  shows: ["app=$(database)", "<none>"]
- diagnose: Despite its name, this one has an empty rule, which allows every source and port.
  when: empty-rule
  run: kubectl describe networkpolicy $(name)
  shows: <any>
- diagnose: Another policy admits the one client that needs the database.
  when: empty-rule
  run: kubectl describe networkpolicy database
  shows: app=albums
- fix: So nothing needs `$(name)`.
  when: empty-rule
- diagnose: This one is meant for `web`, but opens every Pod to every source.
  when: all-pods-public
  run: kubectl describe networkpolicy public
  shows: ["PodSelector:", "<any>"]
- fix: Customers still need it, so limit it to `web`.
  when: all-pods-public
  run: kubectl edit networkpolicy public
  replace:
    "podSelector: {}": "podSelector:\n    matchLabels:\n      app: web"
- diagnose: The peer of this one is an empty selector, which admits every Pod in the namespace.
  when: empty-peer
  run: kubectl describe networkpolicy database
  shows: "PodSelector: <none>"
- fix: "`albums` still needs it, so narrow the peer."
  when: empty-peer
  run: kubectl edit networkpolicy database
  replace:
    "podSelector: {}": "podSelector:\n        matchLabels:\n          app: albums"
- verify: "`web` is blocked, and `albums` is not."
  run: |
    kubectl exec web -- nc -zv -w 2 $(database) 6379
    kubectl exec albums -- nc -zv -w 2 $(database) 6379
  shows: ["timed out", "open"]
wrong_answers:
- answer: kubectl delete networkpolicy deny-$(database)
  fails: [1]
  misconception: An empty list of rules allows everything.
- answer: |
    kubectl patch networkpolicy $(fault.policy) -p '{"spec": {"ingress": [{"from": [{"podSelector": {"matchExpressions": [{"key": "app", "operator": "NotIn", "values": ["web"]}]}}]}]}}'
  fails: [2]
  misconception: Excluding the one known client closes the door.
