title: Nothing reaches the printer
type: discovery
variables:
  label: [printer, workers, print-worker]
task: >-
  Since Theo applied the policies in `policies.yaml`, the shop takes orders but prints none. `worker` must reach Redis on port 6379. Follow that
  connection step by step, and correct the file. There is more than one mistake.
stage: prints
cluster: {nodes: 1}
panels: [Connections+focus=worker, Shop]
changes:
  policies.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: redis
    spec:
      podSelector:
        matchLabels: {app: redis}
      policyTypes: [Ingress]
      ingress:
        - from:
            - podSelector:
                matchLabels: {app: web}
            - podSelector:
                matchLabels: {app: $(label)}
          ports:
            - port: 6379
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: worker
    spec:
      podSelector:
        matchLabels: {app: worker}
      policyTypes: [Egress]
      egress:
        - to:
            - podSelector:
                matchLabels: {app: redis}
          ports:
            - port: 6379
        - to:
            - namespaceSelector:
                matchLabels: {kubernetes.io/metadata.name: kube-system}
          ports:
            - port: 53
files:
  policies.yaml: {}
opening: [kubectl get networkpolicies]
rules:
  allow: [{kind: NetworkPolicy}]
goals:
- goal: Orders are printed.
  feedback: A connection needs DNS, the egress of the client and the ingress of the server. `kubectl logs deployment/worker` says how far it gets.
  test: Order three prints
  do: [{order_prints: 3}, {run: 30s}, {show: Customers ordered **three prints** half a minute ago.}]
  expect: [{printed: 3}]
  hints:
  - A port without a protocol is TCP, and most DNS requests use UDP.
  - Compare the peers of Redis with `kubectl get pods --show-labels`.
- goal: Still, only `web` and `worker` can connect to Redis, and `worker` reaches only Redis and the DNS ports in `kube-system`.
  after: [1]
  feedback: A Pod that no policy selects is unrestricted, and a rule without peers or without ports allows all of them.
  expect:
  - connections:
      permitted:
      - podSelector: {matchLabels: {app: redis}}
        ingress: [{from: [{podSelector: {matchExpressions: [{key: app, operator: In, values: [web, worker]}]}}]}]
      - podSelector: {matchLabels: {app: worker}}
        egress:
        - to: [{podSelector: {matchLabels: {app: redis}}}]
        - to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}}]
          ports: [{port: 53}, {port: 53, protocol: UDP}]
  hints: ["Replace the wrong label, instead of adding another peer."]
takeaway: The printer is busy again. The first repair changed only the error in the log, from a failed lookup to a timeout, and that change was your sign of progress.
solution:
  files:
    policies.yaml: {"app: $(label)": "app: worker", "- port: 53\n": "- port: 53\n        - port: 53\n          protocol: UDP\n"}
  run: kubectl apply -f policies.yaml
wrong_answers:
- answer: kubectl delete networkpolicies redis worker
  fails: [2]
  misconception: A policy that blocks too much has to go.
