title: Find out why a policy protects nothing
type: diagnosis
variables:
  name: [albums, catalog, library]
  fault:
  - {name: selectors, key: app, selects: order, peer_key: name, type: Ingress, ports: "  ports"}
  - {name: second-rule, key: role, selects: orders, peer_key: role, type: Ingress, ports: "- ports"}
  - {name: direction, key: component, selects: orders, peer_key: component, type: Egress, ports: "  ports"}
task: >-
  This policy was reviewed, merged and applied a year ago. Today, a penetration test read the whole database. The network plugin does
  enforce policies.
setup:
- kubectl: run web --image=nginx:1.27-alpine --labels=$(fault.key)=web --port=80 --expose
- kubectl: run $(name) --image=nginxinc/nginx-unprivileged:1.27-alpine --labels=$(fault.key)=$(name) --port=8080 --expose
- kubectl: run orders --image=redis:8.0-alpine --labels=$(fault.key)=orders --port=6379 --expose
- kubectl: run intruder -n default --image=busybox:1.37 --labels=$(fault.key)=intruder -- sleep infinity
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
          $(fault.key): $(fault.selects)
      policyTypes:
        - $(fault.type)
      ingress:
        - from:
            - podSelector:
                matchLabels:
                  $(fault.peer_key): $(name)
        $(fault.ports):
            - port: 6379
opening:
- kubectl apply -f policy.yaml
- kubectl exec intruder -- nc -zv -w 2 orders 6379
rules:
  allow:
  - {kind: NetworkPolicy}
goals:
- goal: Neither `intruder`, `web` nor a client outside the cluster can connect to `orders`.
  feedback: >-
    A policy protects only the Pods that its `podSelector` matches, and a rule without peers admits everyone. Read `kubectl describe
    networkpolicy`.
  expect:
  - connect: {from: default/intruder, to: default/orders, port: 6379, allowed: false}
  - connect: {from: default/web, to: default/orders, port: 6379, allowed: false}
  - connect: {from: 198.51.100.7, to: default/orders, port: 6379, allowed: false}
  hints:
  - "`kubectl describe networkpolicy` shows which Pods the policy selects, in which direction, and what each rule allows."
  - when: selectors
    hint: A selector that matches no Pod is not an error. Make `spec.podSelector` match the label of `orders`.
  - when: second-rule
    hint: Each dash under `ingress` begins a rule, and a rule without `from` admits everybody. Join the two rules.
  - when: direction
    hint: Rules for a direction that is not in `policyTypes` are ignored. Replace `Egress` with `Ingress` there.
- goal: Only `$(name)` still can, and only on port 6379.
  after: [1]
  feedback: Compare the peer with `kubectl get pods --show-labels`.
  expect:
  - connect: {from: default/$(name), to: default/orders, port: 6379, allowed: true}
  - connect: {from: default/$(name), to: default/orders, port: 80, allowed: false}
  - connections:
      permitted:
      - podSelector: {matchLabels: {$(fault.key): orders}}
        ingress: [{from: [{podSelector: {matchLabels: {$(fault.key): $(name)}}}], ports: [{port: 6379}]}]
  hints:
  - Compare the peer under `from` with `kubectl get pods --show-labels`.
  - "The policy needs one rule, with the label `$(fault.key): $(name)` and port 6379."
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
            $(fault.key): orders
        policyTypes:
          - Ingress
        ingress:
          - from:
              - podSelector:
                  matchLabels:
                    $(fault.key): $(name)
            ports:
              - port: 6379
  run: kubectl apply -f policy.yaml
walkthrough:
- symptom: A Pod that should be blocked can connect.
  run: kubectl exec intruder -- nc -zv -w 2 orders 6379
  shows: open
- diagnose: Read both selectors. The first chooses the protected Pods, and the second the clients.
  when: selectors
  run: kubectl describe networkpolicy protect-orders
  shows: "PodSelector:"
- diagnose: No Pod has either label. A policy that selects no Pod isolates nothing.
  when: selectors
  run: kubectl get pods --show-labels
  shows: ["app=orders", "app=$(name)"]
- fix: Correct both. With only the first, the policy would block `$(name)` too.
  when: selectors
- diagnose: The policy has two rules. The second one opens port 6379 to any source.
  when: second-rule
  run: kubectl describe networkpolicy protect-orders
  shows: ["To Port:", "From:", "-----"]
- fix: Remove the dash, so that one rule requires both the client and the port.
  when: second-rule
- diagnose: The policy applies only to outgoing connections, so its ingress rule is ignored.
  when: direction
  run: kubectl describe networkpolicy protect-orders
  shows: ["Not affecting ingress", "Policy Types:"]
- fix: List the direction that the rule is for.
  when: direction
- verify: Test one connection that must fail, and one that must work.
  run: |
    kubectl exec intruder -- nc -zv -w 2 orders 6379
    kubectl exec $(name) -- nc -zv -w 2 orders 6379
  shows: ["timed out", "open"]
takeaway: "**Solved.** After every change, test one connection that must work and one that must fail."
wrong_answers:
- replace: ["- port: 6379", "- {port: 6379, endPort: 6389}"]
  fails: [2]
  misconception: Ports on which nothing listens yet may be open.
