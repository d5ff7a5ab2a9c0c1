title: Keep test systems out of production
type: practice
variables:
  name: [canary, beta, pilot]
task: >-
  The policy of `orders` admits every namespace, and a load test from `staging` has just filled the production database. Namespaces
  have the label `env`, and new ones are created every week.
given:
- apiVersion: v1
  kind: Namespace
  metadata:
    name: billing
    labels: {env: production}
- apiVersion: v1
  kind: Namespace
  metadata:
    name: preview
    labels: {env: $(name)}
- apiVersion: v1
  kind: Namespace
  metadata:
    name: staging
    labels: {env: test}
- apiVersion: v1
  kind: Namespace
  metadata: {name: sandbox}
setup:
- kubectl: run orders --image=redis:8.0-alpine --labels=app=orders --port=6379 --expose
- kubectl: run client -n billing --image=busybox:1.37 --labels=app=client -- sleep infinity
- kubectl: run client -n preview --image=busybox:1.37 --labels=app=client -- sleep infinity
- kubectl: run client -n staging --image=busybox:1.37 --labels=app=client -- sleep infinity
- kubectl: run client -n sandbox --image=busybox:1.37 --labels=app=client -- sleep infinity
- run: 1m
files:
  policy.yaml: |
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
      ingress:
        - from:
            - namespaceSelector: {}
          ports:
            - port: 6379
opening:
- kubectl apply -f policy.yaml
- kubectl get namespaces -L env
rules:
  allow:
  - {kind: NetworkPolicy}
goals:
- goal: Only namespaces whose `env` is `production` or `$(name)` can connect, on port 6379.
  feedback: "`NotIn` also matches a namespace without the label. The expressions of one selector must all match, and one of several peers is enough."
  expect:
  - connect: {from: billing/client, to: default/orders, port: 6379, allowed: true}
  - connect: {from: preview/client, to: default/orders, port: 6379, allowed: true}
  - connect: {from: staging/client, to: default/orders, port: 6379, allowed: false}
  - connect: {from: sandbox/client, to: default/orders, port: 6379, allowed: false}
  - connect: {from: billing/client, to: default/orders, port: 80, allowed: false}
  - connect: {from: 198.51.100.7, to: default/orders, port: 6379, allowed: false}
  hints:
  - A `namespaceSelector` accepts `matchExpressions` too. `NotIn` also matches a missing label.
  - &hint-1 "Write one expression with `key`, `operator: In` and a list of `values`."
- goal: A namespace gets access as soon as it gets such a label, and in no other way.
  after: [1]
  feedback: Select the label `env`, not the names of today's namespaces.
  do:
  - kubectl: label namespace sandbox env=production
  expect:
  - connect: {from: sandbox/client, to: default/orders, port: 6379, allowed: true}
  - connections:
      permitted:
      - podSelector: {matchLabels: {app: orders}}
        ingress:
        - from: [{namespaceSelector: {matchExpressions: [{key: env, operator: In, values: [production, $(name)]}]}}]
          ports: [{port: 6379}]
  hints:
  - Select the namespaces by the label `env`, and not by their names.
  - *hint-1
solution:
  files:
    policy.yaml: |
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
        ingress:
          - from:
              - namespaceSelector:
                  matchExpressions:
                    - key: env
                      operator: In
                      values:
                        - production
                        - $(name)
            ports:
              - port: 6379
  run: kubectl apply -f policy.yaml
walkthrough:
- fix: "`In` lists the allowed values, so a new namespace without one of them stays out."
- verify: These namespaces match the same selector.
  run: kubectl get namespaces -l 'env in (production,$(name))'
  shows: Active
wrong_answers:
- answer: |
    sed -i 's/{}/{matchExpressions: [{key: env, operator: Exists}, {key: env, operator: NotIn, values: [test]}]}/' policy.yaml
    kubectl apply -f policy.yaml
  fails: [2]
  misconception: Excluding the environments that exist today is enough.
