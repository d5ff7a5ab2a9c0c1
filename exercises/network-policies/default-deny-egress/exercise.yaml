title: Default deny for egress
type: exercise
minutes: 25
objectives:
- Allow each connection of an application at its source.
- Remember the connections that no diagram shows.
variables:
  payment: [{address: 203.0.113.20, port: 443}, {address: 203.0.113.64, port: 8443}, {address: 198.51.100.30, port: 443}]
task: |
  An auditor has found that any Pod of the shop could send the customers' orders to the internet. From now on, no Pod in `default` may open
  a connection that is not in this table, including the Pods that somebody starts tomorrow.

  | From | To | Port of the destination |
  |---|---|---|
  | `app: web` | `app: albums` | 8080 |
  | `app: web` and `app: worker` | `app: redis` | 6379 |
  | `app: web` | The payment provider, $(payment.address) | $(payment.port) |
  | `app: web` and `app: worker` | The DNS server, which has the label `k8s-app: kube-dns` in `kube-system` | 53, UDP and TCP |

  Do not change or delete any object that already exists.
stage: orders
cluster: {nodes: 1}
panels: [Connections+focus=web, Shop]
starter: |
  # Write the NetworkPolicies.
opening: [kubectl exec deployment/albums -- nc -zv -w 2 198.51.100.7 443]
parts:
- type: manifest
  kinds: [NetworkPolicy]
rules:
  limits:
  - {says: "Do not change or delete any object that already exists", rule: scope}
wait: 0s
goals:
- id: internet-blocked
  points: 2
  goal: "`web` and `worker` can reach nothing outside the cluster, other than the payment provider."
  feedback: A Pod is restricted only if a policy with the type `Egress` selects it.
  expect:
  - connections: {from: {app: web}, only_to: [10.0.0.0/8, $(payment.address)/32]}
  - connections: {from: {app: worker}, only_to: [10.0.0.0/8, $(payment.address)/32]}
  hints: ["Begin with a policy that selects all Pods, has the type `Egress`, and allows nothing."]
- id: others-blocked
  points: 4
  goal: No Pod in `default` can open any other connection.
  feedback: A Pod is restricted only if a policy with the type `Egress` selects it. A rule allows every combination of its peers and its ports.
  expect:
  - connections:
      permitted: &table
      - {namespace: default, podSelector: {}, egress: []}
      - namespace: default
        podSelector: {matchLabels: {app: web}}
        egress:
        - {to: [{podSelector: {matchLabels: {app: albums}}}], ports: [{port: 8080}]}
        - {to: [{ipBlock: {cidr: $(payment.address)/32}}], ports: [{port: $(payment.port)}]}
      - namespace: default
        podSelector: {matchExpressions: [{key: app, operator: In, values: [web, worker]}]}
        egress:
        - {to: [{podSelector: {matchLabels: {app: redis}}}], ports: [{port: 6379}]}
        - to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}, podSelector: {matchLabels: {k8s-app: kube-dns}}}]
          ports: [{port: 53, protocol: UDP}, {port: 53}]
  hints:
  - A Pod that somebody starts tomorrow must be selected by a policy too.
  - Write one rule for each row. The peer for DNS needs a `namespaceSelector` and a `podSelector` together.
- id: shop-works
  points: 4
  goal: Visitors see the gallery, and their orders are printed.
  after: [internet-blocked]
  feedback: A Pod finds a Service by its name, and a policy names the port of the Pod behind it. The logs of `web` and `worker` show what fails.
  causes:
  - when: [{count: {kind: NetworkPolicy, where: {"spec.policyTypes[0]": Ingress, spec.ingress: null}, equals: 1}}]
    text: One of your policies has the type `Ingress`, so it blocks incoming connections. Kubernetes adds that type if `policyTypes` is missing.
  test: Order three prints
  do:
  - order_prints: 3
  - run: 30s
  - show: Customers ordered **three prints** half a minute ago.
  expect: [{gallery: 6}, {printed: 3}]
  hints: ["Replies need no rule, so `albums` and Redis need none at all."]
- id: table-allowed
  points: 3
  goal: Every connection in the table is allowed, and incoming connections are not restricted.
  after: [internet-blocked]
  feedback: Without `policyTypes`, a policy also isolates its Pods for ingress. A port is TCP unless it names another protocol.
  causes:
  - when: [{count: {kind: NetworkPolicy, where: {"spec.policyTypes[0]": Ingress, spec.ingress: null}, equals: 1}}]
    text: One of your policies has the type `Ingress`, so it blocks incoming connections. Kubernetes adds that type if `policyTypes` is missing.
  expect: [{connections: {required: *table}}]
  hints: ["Give every policy `policyTypes: [Egress]`, and list port 53 twice."]
takeaway: >-
  The shop works, and `albums` and Redis can no longer open any connection. DNS is the gap that remains: a program can hide data in the names
  that it looks up, and a NetworkPolicy cannot filter those.
solution: |
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: default-deny-egress
  spec:
    podSelector: {}
    policyTypes: [Egress]
  ---
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: web-egress
  spec:
    podSelector:
      matchLabels: {app: web}
    policyTypes: [Egress]
    egress:
      - to:
          - podSelector:
              matchLabels: {app: albums}
        ports:
          - port: 8080
      - to:
          - ipBlock:
              cidr: $(payment.address)/32
        ports:
          - port: $(payment.port)
  ---
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: redis-clients
  spec:
    podSelector:
      matchExpressions:
        - {key: app, operator: In, values: [web, worker]}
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
            podSelector:
              matchLabels: {k8s-app: kube-dns}
        ports:
          - {port: 53, protocol: UDP}
          - {port: 53, protocol: TCP}
alternatives:
- description: TCP is the default protocol.
  replace: [", protocol: TCP", ""]
- description: An empty list of rules also allows nothing.
  replace: ["  podSelector: {}\n", "  podSelector: {}\n  egress: []\n"]
wrong_answers:
- replace: ["port: 8080", "port: 80"]
  fails: [others-blocked, shop-works, table-allowed]
  misconception: A policy names the port of the Service.
- replace: ["        - {port: 53, protocol: UDP}\n", ""]
  misconception: A port without a protocol, or with TCP, also allows UDP.
- replace: ["  podSelector: {}\n", "  podSelector:\n    matchLabels: {app: albums}\n"]
  fails: others-blocked
  misconception: Only the Pods that exist today need a policy.
- replace: ["    matchLabels: {app: web}\n  policyTypes: [Egress]\n", "    matchLabels: {app: web}\n"]
  misconception: A policy with only egress rules does not restrict incoming connections.
equivalent_mutants:
- {mutation: "NetworkPolicy: set metadata.name to *", reason: The name does not matter.}
- {mutation: "NetworkPolicy: drop spec.podSelector", reason: The default selects all Pods too.}
- {mutation: "NetworkPolicy: drop spec.egress[1].ports[1].protocol", reason: TCP is the default.}
