title: Restrict egress without breaking DNS
kind: repair
minutes: 15
objectives:
- Allow DNS for Pods that are isolated for egress.
- Set `policyTypes` explicitly.
variables:
  app: [payment-client, invoice-client, refund-client]
  gateway:
  - {cidr: 203.0.113.0/24, host: 203.0.113.10, other: 198.51.100.9}
  - {cidr: 198.51.100.0/24, host: 198.51.100.77, other: 203.0.113.5}
  - {cidr: 192.0.2.0/24, host: 192.0.2.200, other: 203.0.113.5}
task: |
  The policy `allow-gateway` should limit the Pods with the label `role: $(app)` to a payment gateway. Since it was applied, these
  Pods cannot resolve the gateway's name, and the shop cannot connect to them.

  The cluster's DNS server, CoreDNS, runs in the namespace `kube-system` with the label `k8s-app: kube-dns`.
starter: |
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: allow-gateway
    namespace: default
  spec:
    podSelector:
      matchLabels:
        role: $(app)
    egress:
      - to:
          - ipBlock:
              cidr: $(gateway.cidr)
        ports:
          - protocol: TCP
            port: 443
opening:
- kubectl apply -f answer.yaml
- kubectl get pods -A --show-labels
cluster: {nodes: 2, start_delays: false}
given:
- apiVersion: v1
  kind: Pod
  metadata: {name: pay, labels: {role: $(app)}}
  spec: {nodeName: n1, containers: [{name: c, image: nginx}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: shop, labels: {role: shop}}
  spec: {nodeName: n2, containers: [{name: c, image: nginx}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: decoy, labels: {k8s-app: kube-dns}}
  spec: {nodeName: n2, containers: [{name: c, image: nginx}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: other, namespace: kube-system}
  spec: {nodeName: n2, containers: [{name: c, image: nginx}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: dns, namespace: kube-system, labels: {k8s-app: kube-dns}}
  spec: {nodeName: n2, containers: [{name: c, image: registry.k8s.io/coredns/coredns}]}
parts:
- type: manifest
  kinds: [NetworkPolicy]
rules:
  strict: true
wait: 0s
goals:
- id: ingress-open
  points: 5
  goal: "Incoming connections to the Pods with `role: $(app)` are not restricted."
  field: spec.policyTypes
  explanation: The shop can connect to the Pods again.
  feedback: Without `policyTypes`, a policy always isolates its Pods for ingress.
  expect:
  - connect: {from: default/shop, to: default/pay, port: 80, allowed: true}
  - connect: {from: $(gateway.other), to: default/pay, port: 80, allowed: true}
  hints:
  - Which policy types does the API server fill in for a policy that has egress rules?
  - List only `Egress` in `policyTypes`.
- id: dns-allowed
  points: 4
  goal: They can reach the DNS server on UDP and TCP port 53.
  field: spec.egress
  explanation: The Pods can reach the DNS server.
  feedback: The DNS server is in `kube-system`, and a port without a protocol means TCP.
  expect:
  - connect: {from: default/pay, to: kube-system/dns, port: 53, protocol: UDP, allowed: true}
  - connect: {from: default/pay, to: kube-system/dns, port: 53, allowed: true}
  hints:
  - A DNS query is egress traffic. Give it a separate rule, with its own peer and ports.
  - The DNS peer needs a `namespaceSelector` and a `podSelector` in the same list item, and port 53 for both protocols.
- id: egress-limited
  points: 5
  goal: They can also connect to `$(gateway.cidr)` on TCP port 443, and to nothing else. Other Pods are not restricted.
  field: spec.egress
  after: [ingress-open, dns-allowed]
  explanation: The Pods can reach only the gateway and DNS.
  feedback: A rule allows every combination of its peers and ports.
  expect:
  - connections:
      required:
      - namespace: default
        podSelector: {matchLabels: {role: $(app)}}
        egress:
        - {to: [{ipBlock: {cidr: $(gateway.cidr)}}], ports: [{protocol: TCP, port: 443}]}
        - to:
          - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}
            podSelector: {matchLabels: {k8s-app: kube-dns}}
          ports: [{protocol: UDP, port: 53}, {protocol: TCP, port: 53}]
      permitted:
      - namespace: default
        podSelector: {matchLabels: {role: $(app)}}
        egress:
        - {to: [{ipBlock: {cidr: $(gateway.cidr)}}], ports: [{protocol: TCP, port: 443}]}
        - to:
          - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}
            podSelector: {matchLabels: {k8s-app: kube-dns}}
          ports: [{protocol: UDP, port: 53}, {protocol: TCP, port: 53}]
  hints:
  - Keep the rule for the gateway. A rule without `to`, or with two separate selectors, allows more than DNS.

solution: |
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: allow-gateway
    namespace: default
  spec:
    podSelector:
      matchLabels:
        role: $(app)
    policyTypes:
      - Egress
    egress:
      - to:
          - ipBlock:
              cidr: $(gateway.cidr)
        ports:
          - protocol: TCP
            port: 443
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
walkthrough:
- diagnose: The API server has added the type `Ingress`, which blocks the shop. And the only egress rule does not cover DNS.
  run: kubectl describe networkpolicy allow-gateway
  shows: ["Policy Types:", "To Port:"]
- fix: State the type, and add a rule for the DNS server.
- verify: Port 53 is allowed, and ingress is no longer affected.
  run: kubectl describe networkpolicy allow-gateway
  shows: ["53/", "Not affecting ingress"]
alternatives:
- description: DNS can have its own policy.
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: allow-gateway, namespace: default}
    spec:
      podSelector: {matchLabels: {role: $(app)}}
      policyTypes: [Egress]
      egress: [{to: [{ipBlock: {cidr: $(gateway.cidr)}}], ports: [{protocol: TCP, port: 443}]}]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: allow-dns, namespace: default}
    spec:
      podSelector: {matchLabels: {role: $(app)}}
      policyTypes: [Egress]
      egress:
      - {to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}, podSelector: {matchLabels: {k8s-app: kube-dns}}}], ports: [{protocol: UDP, port: 53}, {protocol: TCP, port: 53}]}
- description: An empty ingress rule allows all incoming connections.
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: allow-gateway, namespace: default}
    spec:
      podSelector: {matchLabels: {role: $(app)}}
      policyTypes: [Ingress, Egress]
      ingress: [{}]
      egress:
      - {to: [{ipBlock: {cidr: $(gateway.cidr)}}], ports: [{protocol: TCP, port: 443}]}
      - {to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}, podSelector: {matchLabels: {k8s-app: kube-dns}}}], ports: [{protocol: UDP, port: 53}, {protocol: TCP, port: 53}]}
wrong_answers:
- misconception: A port without a protocol also matches UDP.
  fails: dns-allowed
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: allow-gateway, namespace: default}
    spec:
      podSelector: {matchLabels: {role: $(app)}}
      policyTypes: [Egress]
      egress:
      - {to: [{ipBlock: {cidr: $(gateway.cidr)}}], ports: [{protocol: TCP, port: 443}]}
      - {to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}, podSelector: {matchLabels: {k8s-app: kube-dns}}}], ports: [{port: 53}]}
- misconception: DNS uses only UDP.
  fails: dns-allowed
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: allow-gateway, namespace: default}
    spec:
      podSelector: {matchLabels: {role: $(app)}}
      policyTypes: [Egress]
      egress:
      - {to: [{ipBlock: {cidr: $(gateway.cidr)}}], ports: [{protocol: TCP, port: 443}]}
      - {to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}, podSelector: {matchLabels: {k8s-app: kube-dns}}}], ports: [{protocol: UDP, port: 53}]}
- misconception: A policy with only egress rules does not affect ingress.
  fails: ingress-open
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: allow-gateway, namespace: default}
    spec:
      podSelector: {matchLabels: {role: $(app)}}
      egress:
      - {to: [{ipBlock: {cidr: $(gateway.cidr)}}], ports: [{protocol: TCP, port: 443}]}
      - {to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}, podSelector: {matchLabels: {k8s-app: kube-dns}}}], ports: [{protocol: UDP, port: 53}, {protocol: TCP, port: 53}]}
- misconception: Every server on port 53 is the cluster's DNS server.
  fails: egress-limited
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: allow-gateway, namespace: default}
    spec:
      podSelector: {matchLabels: {role: $(app)}}
      policyTypes: [Egress]
      egress:
      - {to: [{ipBlock: {cidr: $(gateway.cidr)}}], ports: [{protocol: TCP, port: 443}]}
      - {ports: [{protocol: UDP, port: 53}, {protocol: TCP, port: 53}]}
- misconception: One rule can pair each peer with its own port.
  fails: egress-limited
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: allow-gateway, namespace: default}
    spec:
      podSelector: {matchLabels: {role: $(app)}}
      policyTypes: [Egress]
      egress:
      - {to: [{ipBlock: {cidr: $(gateway.cidr)}}, {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}, podSelector: {matchLabels: {k8s-app: kube-dns}}}], ports: [{port: 443}, {protocol: UDP, port: 53}, {protocol: TCP, port: 53}]}
equivalent_mutants:
- {mutation: '*set metadata.name to *', reason: The name of the object does not matter.}
- {mutation: drop metadata.namespace, reason: The default value is the same.}
- {mutation: 'drop spec.egress[0].ports[0].protocol', reason: The default value is the same.}
- {mutation: 'drop spec.egress[1].ports[1].protocol', reason: The default value is the same.}
