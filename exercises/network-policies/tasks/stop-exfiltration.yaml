title: Keep the data in the cluster
variables:
  name: [albums, catalog, library]
task: >-
  A library in `$(name)` turns out to send customer data to 198.51.100.7, and tomorrow it may use another address. `$(name)` needs only
  the database, which it finds by the name `orders`.
setup:
- kubectl: run web --image=nginx:1.27-alpine --labels=app=web --port=80 --expose
- kubectl: run $(name) --image=nginxinc/nginx-unprivileged:1.27-alpine --labels=app=$(name) --port=8080 --expose
- kubectl: run orders --image=redis:8.0-alpine --labels=app=orders --port=6379 --expose
- run: 1m
files:
  policy.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: $(name)-egress
    spec:
      podSelector:
        matchLabels:
          app: $(name)
opening:
- kubectl exec $(name) -- nc -zv -w 2 198.51.100.7 443
rules:
  allow:
  - {kind: NetworkPolicy}
goals:
- goal: "`$(name)` cannot connect to any address outside the cluster, or to `web`."
  feedback: The Pod must be isolated for egress. Even a DNS rule should name its destination.
  expect:
  - connect: {from: default/$(name), to: 198.51.100.7, port: 443, allowed: false}
  - connect: {from: default/$(name), to: 203.0.113.10, port: 80, allowed: false}
  - connect: {from: default/$(name), to: 198.51.100.7, port: 53, protocol: UDP, allowed: false}
  - connect: {from: default/$(name), to: 198.51.100.7, port: 6379, allowed: false}
  - connect: {from: default/$(name), to: default/web, port: 80, allowed: false}
  - connections:
      permitted:
      - podSelector: {matchLabels: {app: $(name)}}
        egress: [{to: [{namespaceSelector: {}}, {ipBlock: {cidr: 10.244.0.0/16}}, {ipBlock: {cidr: 10.96.0.0/12}}]}]
  hints:
  - A Pod is isolated for egress as soon as a policy with that type selects it.
  - You need `policyTypes` and two egress rules. A peer in `to` can be a `podSelector`.
- goal: "`kubectl exec $(name) -- nc -zv -w 2 orders 6379` works, and no other port of `orders` is reachable."
  after: [1]
  feedback: Run the command. Does it fail at the name, or at the connection?
  do:
  - kubectl: {command: exec $(name) -- nc -zv -w 2 orders 6379, may_fail: true}
  expect:
  - output: {contains: open}
  - connect: {from: default/$(name), to: default/orders, port: 80, allowed: false}
  hints:
  - The command looks up the name `orders` before it connects, and both steps need a rule.
  - Copy the rule for DNS from `checkout-egress.yaml` in the lesson.
- goal: "`web` can still call `$(name)`."
  after: [1]
  feedback: Read `Policy Types` in `kubectl describe networkpolicy`.
  expect:
  - connect: {from: default/web, to: default/$(name), port: 8080, allowed: true}
  hints:
  - List only `Egress` in `policyTypes`, so that incoming connections stay as they are.
solution:
  files:
    policy.yaml: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: $(name)-egress
      spec:
        podSelector:
          matchLabels:
            app: $(name)
        policyTypes:
          - Egress
        egress:
          - to:
              - podSelector:
                  matchLabels:
                    app: orders
            ports:
              - port: 6379
          - to:
              - namespaceSelector:
                  matchLabels:
                    kubernetes.io/metadata.name: kube-system
                podSelector:
                  matchLabels:
                    k8s-app: kube-dns
            ports:
              - protocol: UDP
                port: 53
              - protocol: TCP
                port: 53
  run: kubectl apply -f policy.yaml
walkthrough:
- fix: "Allow only what is needed: the database, and the DNS server to find it."
- verify: The database is reachable, and the outside address is not.
  run: |
    kubectl exec $(name) -- nc -zv -w 2 orders 6379
    kubectl exec $(name) -- nc -zv -w 2 198.51.100.7 443
  shows: ["open", "timed out"]
wrong_answers:
- replace: ["  egress:\n", "  egress:\n    - ports: [{port: 53}]\n"]
  fails: [1]
  misconception: Only DNS servers listen on port 53.
