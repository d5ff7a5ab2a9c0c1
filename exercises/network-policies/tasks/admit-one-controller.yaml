title: Admit the ingress controller
type: practice
variables:
  name: [edge, gateway, entry]
task: >-
  Customers reach `web`, in the namespace `shop`, through an ingress controller in the namespace `$(name)`. Since `shop` got a default-deny
  policy, the site is down. Complete the policy.
given:
- apiVersion: v1
  kind: Namespace
  metadata: {name: shop}
- apiVersion: v1
  kind: Namespace
  metadata: {name: $(name)}
- apiVersion: v1
  kind: Namespace
  metadata: {name: sandbox}
- apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: {name: default-deny, namespace: shop}
  spec:
    podSelector: {}
    policyTypes: [Ingress]
setup:
- kubectl: run web -n shop --image=nginx:1.27-alpine --labels=app=web --port=80 --expose
- kubectl: run controller -n $(name) --image=busybox:1.37 --labels=app=proxy -- sleep infinity
- kubectl: run dashboard -n $(name) --image=busybox:1.37 --labels=app=dashboard -- sleep infinity
- kubectl: run experiment -n sandbox --image=busybox:1.37 --labels=app=proxy -- sleep infinity
- kubectl: run cache -n shop --image=busybox:1.37 --labels=app=proxy -- sleep infinity
- run: 1m
files:
  policy.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: allow-controller
      namespace: shop
    spec:
      podSelector:
        matchLabels:
          app: web
      policyTypes:
        - Ingress
opening:
- kubectl get pods -A --show-labels | grep -v kube-system
rules:
  allow:
  - {kind: NetworkPolicy, name: allow-controller}
goals:
- goal: The Pod `controller` can connect to `web` on port 80.
  expect:
  - connect: {from: $(name)/controller, to: shop/web, port: 80, allowed: true}
  hints:
  - The peer must name both the namespace and the label of the Pod.
  - &hint-1 Put `namespaceSelector` and `podSelector` in the same list item, so that only the first of them has a dash.
- goal: No Pod with another label or in another namespace can, and no other port is open.
  after: [1]
  feedback: How many peers does `kubectl describe networkpolicy -n shop allow-controller` show?
  expect:
  - connect: {from: $(name)/dashboard, to: shop/web, port: 80, allowed: false}
  - connect: {from: sandbox/experiment, to: shop/web, port: 80, allowed: false}
  - connect: {from: shop/cache, to: shop/web, port: 80, allowed: false}
  - connect: {from: 198.51.100.7, to: shop/web, port: 80, allowed: false}
  - connect: {from: $(name)/controller, to: shop/web, port: 8080, allowed: false}
  - connections:
      permitted:
      - namespace: shop
        podSelector: {matchLabels: {app: web}}
        ingress:
        - from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: $(name)}}, podSelector: {matchLabels: {app: proxy}}}]
          ports: [{port: 80}]
  hints:
  - Each dash under `from` begins another peer, and a rule without `ports` allows all ports.
  - *hint-1
solution:
  files:
    policy.yaml: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: allow-controller
        namespace: shop
      spec:
        podSelector:
          matchLabels:
            app: web
        policyTypes:
          - Ingress
        ingress:
          - from:
              - namespaceSelector:
                  matchLabels:
                    kubernetes.io/metadata.name: $(name)
                podSelector:
                  matchLabels:
                    app: proxy
            ports:
              - port: 80
  run: kubectl apply -f policy.yaml
walkthrough:
- diagnose: Find the label of the controller.
  run: kubectl get pods -n $(name) --show-labels
  shows: app=proxy
- fix: Both selectors are in one list item, so a client must match both.
- verify: There is one peer, and one port.
  run: kubectl describe networkpolicy allow-controller -n shop
  shows: ["To Port:", "NamespaceSelector:", "app=proxy"]
wrong_answers:
- replace: ["- port: 80", "- {port: 80, endPort: 90}"]
  fails: [2]
  misconception: Ports on which nothing listens yet may be open.
