title: Segment a three-tier application
type: exercise
minutes: 25
objectives:
- Deny all traffic in a namespace by default.
- Allow each required connection on both sides.
variables:
  ns: [shop, staging, billing]
  api: [8080, 9000, 7070]
  db: [5432, 3306, 27017]
task: |
  The Pods in the namespace `$(ns)` have the labels `tier: web`, `tier: api` and `tier: db`. They need these connections:

  1. From every client outside the namespace, including the internet, to `web` on TCP port 80. Pods in the namespace may
     connect there too, but they do not need to.
  2. From `web` to `api` on TCP port $(api).
  3. From `api` to `db` on TCP port $(db).
  4. From every Pod in the namespace to UDP and TCP port 53 of CoreDNS, which runs in the namespace `kube-system` with the label
     `k8s-app: kube-dns`.
starter: |
  # Complete this policy, and add one for each tier.
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: default-deny
    namespace: $(ns)
  spec:
    podSelector: {}
    policyTypes:
      - Ingress
opening:
- kubectl get pods -A --show-labels
cluster: {nodes: 2, start_delays: false}
given:
- {apiVersion: v1, kind: Namespace, metadata: {name: $(ns)}}
- {apiVersion: v1, kind: Namespace, metadata: {name: test}}
- apiVersion: v1
  kind: Pod
  metadata: {name: web, namespace: $(ns), labels: {tier: web}}
  spec: {nodeName: n1, containers: [{name: c, image: nginx}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: api, namespace: $(ns), labels: {tier: api}}
  spec: {nodeName: n2, containers: [{name: c, image: nginx}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: db, namespace: $(ns), labels: {tier: db}}
  spec: {nodeName: n2, containers: [{name: c, image: nginx}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: tool, namespace: $(ns)}
  spec: {nodeName: n1, containers: [{name: c, image: nginx}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: web, namespace: test, labels: {tier: web}}
  spec: {nodeName: n1, containers: [{name: c, image: nginx}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: db, namespace: test, labels: {tier: db, k8s-app: kube-dns}}
  spec: {nodeName: n1, containers: [{name: c, image: nginx}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: dns, namespace: kube-system, labels: {k8s-app: kube-dns}}
  spec: {nodeName: n2, containers: [{name: c, image: registry.k8s.io/coredns/coredns}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: other, namespace: kube-system}
  spec: {nodeName: n2, containers: [{name: c, image: nginx}]}
parts:
- type: manifest
  kinds: [NetworkPolicy]
wait: 0s
goals:
- id: others-blocked
  points: 6
  goal: All other connections to and from the namespace's Pods are blocked, whatever labels the Pods have.
  field: spec
  explanation: All other connections are blocked.
  feedback: A Pod that no policy selects is not isolated.
  expect:
  - connections:
      permitted:
      - namespace: $(ns)
        podSelector: {}
        ingress: []
        egress:
        - to:
          - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}
            podSelector: {matchLabels: {k8s-app: kube-dns}}
          ports: [{port: 53, protocol: UDP}, {port: 53}]
        - {to: [{podSelector: {matchLabels: {tier: web}}}], ports: [{port: 80}]}
      - namespace: $(ns)
        podSelector: {matchLabels: {tier: web}}
        ingress: [{ports: [{port: 80}]}]
        egress: [{to: [{podSelector: {matchLabels: {tier: api}}}], ports: [{port: $(api)}]}]
      - namespace: $(ns)
        podSelector: {matchLabels: {tier: api}}
        ingress: [{from: [{podSelector: {matchLabels: {tier: web}}}], ports: [{port: $(api)}]}]
        egress: [{to: [{podSelector: {matchLabels: {tier: db}}}], ports: [{port: $(db)}]}]
      - namespace: $(ns)
        podSelector: {matchLabels: {tier: db}}
        ingress: [{from: [{podSelector: {matchLabels: {tier: api}}}], ports: [{port: $(db)}]}]
  hints:
  - Start with one policy that isolates all Pods in both directions and allows DNS.
- id: tiers-connected
  points: 5
  goal: Connections 1 to 3 are allowed.
  field: spec
  after: [others-blocked]
  explanation: The connections to web, api and db work.
  feedback: The client's egress and the server's ingress must both allow a connection.
  expect:
  - connections:
      required:
      - {namespace: $(ns), podSelector: {}, ingress: [], egress: []}
      - namespace: $(ns)
        podSelector: {matchLabels: {tier: web}}
        ingress: [{ports: [{port: 80}]}]
        egress: [{to: [{podSelector: {matchLabels: {tier: api}}}], ports: [{port: $(api)}]}]
      - namespace: $(ns)
        podSelector: {matchLabels: {tier: api}}
        ingress: [{from: [{podSelector: {matchLabels: {tier: web}}}], ports: [{port: $(api)}]}]
        egress: [{to: [{podSelector: {matchLabels: {tier: db}}}], ports: [{port: $(db)}]}]
      - namespace: $(ns)
        podSelector: {matchLabels: {tier: db}}
        ingress: [{from: [{podSelector: {matchLabels: {tier: api}}}], ports: [{port: $(db)}]}]
  hints:
  - Add one policy for each tier. A connection between two tiers needs an egress rule and an ingress rule.
  - &hint-1 The ingress rule of `web` has `ports` but no `from`. Every other rule needs both a peer and ports.
- id: dns-allowed
  points: 3
  goal: Every Pod in the namespace can reach the DNS server.
  field: spec.egress
  after: [others-blocked]
  explanation: Every Pod can reach the DNS server.
  feedback: DNS uses port 53 with both UDP and TCP, and a port without a protocol means TCP.
  expect:
  - connections:
      required:
      - namespace: $(ns)
        podSelector: {}
        ingress: []
        egress:
        - to:
          - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}
            podSelector: {matchLabels: {k8s-app: kube-dns}}
          ports: [{port: 53, protocol: UDP}, {port: 53}]
  hints:
  - Allow egress to the DNS Pods on port 53, for UDP and TCP, in a policy that selects all Pods.
- id: ingress-minimal
  points: 6
  goal: The ingress rules block every forbidden connection to these Pods by themselves.
  field: spec
  after: [tiers-connected]
  explanation: The ingress rules allow only what is needed.
  feedback: An ingress rule that allows too much goes unnoticed while the client's egress rules block the connection.
  expect:
  - connections:
      direction: ingress
      permitted:
      - namespace: $(ns)
        podSelector: {}
        ingress: []
        egress:
        - to:
          - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}
            podSelector: {matchLabels: {k8s-app: kube-dns}}
          ports: [{port: 53, protocol: UDP}, {port: 53}]
        - {to: [{podSelector: {matchLabels: {tier: web}}}], ports: [{port: 80}]}
      - namespace: $(ns)
        podSelector: {matchLabels: {tier: web}}
        ingress: [{ports: [{port: 80}]}]
        egress: [{to: [{podSelector: {matchLabels: {tier: api}}}], ports: [{port: $(api)}]}]
      - namespace: $(ns)
        podSelector: {matchLabels: {tier: api}}
        ingress: [{from: [{podSelector: {matchLabels: {tier: web}}}], ports: [{port: $(api)}]}]
        egress: [{to: [{podSelector: {matchLabels: {tier: db}}}], ports: [{port: $(db)}]}]
      - namespace: $(ns)
        podSelector: {matchLabels: {tier: db}}
        ingress: [{from: [{podSelector: {matchLabels: {tier: api}}}], ports: [{port: $(db)}]}]
  hints:
  - Read each ingress rule as if there were no egress rules.
  - *hint-1
- id: egress-minimal
  points: 4
  goal: The egress rules block every forbidden connection from these Pods by themselves.
  field: spec.egress
  after: [ingress-minimal]
  explanation: The egress rules allow only what is needed.
  feedback: An egress rule that allows too much goes unnoticed while the server's ingress rules block the connection.
  expect:
  - connections:
      direction: egress
      permitted:
      - namespace: $(ns)
        podSelector: {}
        ingress: []
        egress:
        - to:
          - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}
            podSelector: {matchLabels: {k8s-app: kube-dns}}
          ports: [{port: 53, protocol: UDP}, {port: 53}]
        - {to: [{podSelector: {matchLabels: {tier: web}}}], ports: [{port: 80}]}
      - namespace: $(ns)
        podSelector: {matchLabels: {tier: web}}
        ingress: [{ports: [{port: 80}]}]
        egress: [{to: [{podSelector: {matchLabels: {tier: api}}}], ports: [{port: $(api)}]}]
      - namespace: $(ns)
        podSelector: {matchLabels: {tier: api}}
        ingress: [{from: [{podSelector: {matchLabels: {tier: web}}}], ports: [{port: $(api)}]}]
        egress: [{to: [{podSelector: {matchLabels: {tier: db}}}], ports: [{port: $(db)}]}]
      - namespace: $(ns)
        podSelector: {matchLabels: {tier: db}}
        ingress: [{from: [{podSelector: {matchLabels: {tier: api}}}], ports: [{port: $(db)}]}]
  hints:
  - Read each egress rule as if there were no ingress rules. Each needs both a peer and ports.

solution: |
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: default-deny
    namespace: $(ns)
  spec:
    podSelector: {}
    policyTypes:
      - Ingress
      - Egress
    egress:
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
  ---
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: web
    namespace: $(ns)
  spec:
    podSelector:
      matchLabels:
        tier: web
    policyTypes:
      - Ingress
      - Egress
    ingress:
      - ports:
          - port: 80
    egress:
      - to:
          - podSelector:
              matchLabels:
                tier: api
        ports:
          - port: $(api)
  ---
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: api
    namespace: $(ns)
  spec:
    podSelector:
      matchLabels:
        tier: api
    policyTypes:
      - Ingress
      - Egress
    ingress:
      - from:
          - podSelector:
              matchLabels:
                tier: web
        ports:
          - port: $(api)
    egress:
      - to:
          - podSelector:
              matchLabels:
                tier: db
        ports:
          - port: $(db)
  ---
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: db
    namespace: $(ns)
  spec:
    podSelector:
      matchLabels:
        tier: db
    policyTypes:
      - Ingress
    ingress:
      - from:
          - podSelector:
              matchLabels:
                tier: api
        ports:
          - port: $(db)
walkthrough:
- fix: The first policy isolates all Pods and allows DNS. Each connection between two tiers then needs an egress rule and an ingress rule.
- verify: There is one policy for all Pods, and one for each tier.
  run: kubectl get networkpolicies -n $(ns)
  shows: tier=
alternatives:
- description: Default deny and DNS can be separate policies.
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: default-deny, namespace: $(ns)}
    spec: {podSelector: {}, policyTypes: [Ingress, Egress]}
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: dns, namespace: $(ns)}
    spec:
      podSelector: {}
      policyTypes: [Egress]
      egress:
      - {to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}, podSelector: {matchLabels: {k8s-app: kube-dns}}}], ports: [{protocol: UDP, port: 53}, {protocol: TCP, port: 53}]}
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: web, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {tier: web}}
      policyTypes: [Ingress, Egress]
      ingress: [{ports: [{port: 80}]}]
      egress: [{to: [{podSelector: {matchLabels: {tier: api}}}], ports: [{port: $(api)}]}]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: api, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {tier: api}}
      policyTypes: [Ingress, Egress]
      ingress: [{from: [{podSelector: {matchLabels: {tier: web}}}], ports: [{port: $(api)}]}]
      egress: [{to: [{podSelector: {matchLabels: {tier: db}}}], ports: [{port: $(db)}]}]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: db, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {tier: db}}
      policyTypes: [Ingress]
      ingress: [{from: [{podSelector: {matchLabels: {tier: api}}}], ports: [{port: $(db)}]}]
- description: The sources of web can be listed as all addresses and all Pods.
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: default-deny, namespace: $(ns)}
    spec:
      podSelector: {}
      policyTypes: [Ingress, Egress]
      egress:
      - {to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}, podSelector: {matchLabels: {k8s-app: kube-dns}}}], ports: [{protocol: UDP, port: 53}, {protocol: TCP, port: 53}]}
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: web, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {tier: web}}
      policyTypes: [Ingress, Egress]
      ingress: [{from: [{ipBlock: {cidr: 0.0.0.0/0}}, {namespaceSelector: {}}], ports: [{port: 80}]}]
      egress: [{to: [{podSelector: {matchLabels: {tier: api}}}], ports: [{port: $(api)}]}]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: api, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {tier: api}}
      policyTypes: [Ingress, Egress]
      ingress: [{from: [{podSelector: {matchLabels: {tier: web}}}], ports: [{port: $(api)}]}]
      egress: [{to: [{podSelector: {matchLabels: {tier: db}}}], ports: [{port: $(db)}]}]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: db, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {tier: db}}
      policyTypes: [Ingress]
      ingress: [{from: [{podSelector: {matchLabels: {tier: api}}}], ports: [{port: $(db)}]}]
wrong_answers:
- misconception: An ingress rule of the server is enough.
  fails: tiers-connected
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: default-deny, namespace: $(ns)}
    spec:
      podSelector: {}
      policyTypes: [Ingress, Egress]
      egress:
      - {to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}, podSelector: {matchLabels: {k8s-app: kube-dns}}}], ports: [{protocol: UDP, port: 53}, {protocol: TCP, port: 53}]}
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: web, namespace: $(ns)}
    spec: {podSelector: {matchLabels: {tier: web}}, policyTypes: [Ingress], ingress: [{ports: [{port: 80}]}]}
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: api, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {tier: api}}
      policyTypes: [Ingress]
      ingress: [{from: [{podSelector: {matchLabels: {tier: web}}}], ports: [{port: $(api)}]}]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: db, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {tier: db}}
      policyTypes: [Ingress]
      ingress: [{from: [{podSelector: {matchLabels: {tier: api}}}], ports: [{port: $(db)}]}]
- misconception: DNS works without a rule.
  fails: dns-allowed
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: default-deny, namespace: $(ns)}
    spec: {podSelector: {}, policyTypes: [Ingress, Egress]}
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: web, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {tier: web}}
      policyTypes: [Ingress, Egress]
      ingress: [{ports: [{port: 80}]}]
      egress: [{to: [{podSelector: {matchLabels: {tier: api}}}], ports: [{port: $(api)}]}]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: api, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {tier: api}}
      policyTypes: [Ingress, Egress]
      ingress: [{from: [{podSelector: {matchLabels: {tier: web}}}], ports: [{port: $(api)}]}]
      egress: [{to: [{podSelector: {matchLabels: {tier: db}}}], ports: [{port: $(db)}]}]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: db, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {tier: db}}
      policyTypes: [Ingress]
      ingress: [{from: [{podSelector: {matchLabels: {tier: api}}}], ports: [{port: $(db)}]}]
- misconception: Two peers mean the same as one peer with two selectors.
  fails: others-blocked
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: default-deny, namespace: $(ns)}
    spec:
      podSelector: {}
      policyTypes: [Ingress, Egress]
      egress:
      - {to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}}, {podSelector: {matchLabels: {k8s-app: kube-dns}}}], ports: [{protocol: UDP, port: 53}, {protocol: TCP, port: 53}]}
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: web, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {tier: web}}
      policyTypes: [Ingress, Egress]
      ingress: [{ports: [{port: 80}]}]
      egress: [{to: [{podSelector: {matchLabels: {tier: api}}}], ports: [{port: $(api)}]}]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: api, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {tier: api}}
      policyTypes: [Ingress, Egress]
      ingress: [{from: [{podSelector: {matchLabels: {tier: web}}}], ports: [{port: $(api)}]}]
      egress: [{to: [{podSelector: {matchLabels: {tier: db}}}], ports: [{port: $(db)}]}]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: db, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {tier: db}}
      policyTypes: [Ingress]
      ingress: [{from: [{podSelector: {matchLabels: {tier: api}}}], ports: [{port: $(db)}]}]
- misconception: Opening one more port for all Pods is harmless.
  fails: others-blocked
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: default-deny, namespace: $(ns)}
    spec:
      podSelector: {}
      policyTypes: [Ingress, Egress]
      egress:
      - {to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}, podSelector: {matchLabels: {k8s-app: kube-dns}}}], ports: [{protocol: UDP, port: 53}, {protocol: TCP, port: 53}]}
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: web, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {tier: web}}
      policyTypes: [Ingress, Egress]
      ingress: [{ports: [{port: 80}]}]
      egress: [{to: [{podSelector: {matchLabels: {tier: api}}}], ports: [{port: $(api)}]}]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: api, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {tier: api}}
      policyTypes: [Ingress, Egress]
      ingress: [{from: [{podSelector: {matchLabels: {tier: web}}}], ports: [{port: $(api)}]}]
      egress: [{to: [{podSelector: {matchLabels: {tier: db}}}], ports: [{port: $(db)}]}]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: db, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {tier: db}}
      policyTypes: [Ingress]
      ingress: [{from: [{podSelector: {matchLabels: {tier: api}}}], ports: [{port: $(db)}]}]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: extra, namespace: $(ns)}
    spec:
      podSelector: {}
      policyTypes: [Ingress, Egress]
      ingress: [{ports: [{port: 3307}]}]
      egress: [{ports: [{port: 3307}]}]
- misconception: Ingress can be open inside the namespace if egress is restricted.
  fails: ingress-minimal
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: default-deny, namespace: $(ns)}
    spec:
      podSelector: {}
      policyTypes: [Ingress, Egress]
      egress:
      - {to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}, podSelector: {matchLabels: {k8s-app: kube-dns}}}], ports: [{protocol: UDP, port: 53}, {protocol: TCP, port: 53}]}
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: web, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {tier: web}}
      policyTypes: [Ingress, Egress]
      ingress: [{ports: [{port: 80}]}]
      egress: [{to: [{podSelector: {matchLabels: {tier: api}}}], ports: [{port: $(api)}]}]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: api, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {tier: api}}
      policyTypes: [Ingress, Egress]
      ingress: [{from: [{podSelector: {matchLabels: {tier: web}}}], ports: [{port: $(api)}]}]
      egress: [{to: [{podSelector: {matchLabels: {tier: db}}}], ports: [{port: $(db)}]}]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: db, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {tier: db}}
      policyTypes: [Ingress]
      ingress: [{from: [{podSelector: {}}], ports: [{port: $(db)}]}]
- misconception: Egress can be open inside the namespace if ingress is restricted.
  fails: egress-minimal
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: default-deny, namespace: $(ns)}
    spec:
      podSelector: {}
      policyTypes: [Ingress, Egress]
      egress:
      - {to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}, podSelector: {matchLabels: {k8s-app: kube-dns}}}], ports: [{protocol: UDP, port: 53}, {protocol: TCP, port: 53}]}
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: web, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {tier: web}}
      policyTypes: [Ingress, Egress]
      ingress: [{ports: [{port: 80}]}]
      egress: [{to: [{podSelector: {matchLabels: {tier: api}}}], ports: [{port: $(api)}]}]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: api, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {tier: api}}
      policyTypes: [Ingress, Egress]
      ingress: [{from: [{podSelector: {matchLabels: {tier: web}}}], ports: [{port: $(api)}]}]
      egress: [{to: [{podSelector: {matchLabels: {tier: db}}}]}]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: db, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {tier: db}}
      policyTypes: [Ingress]
      ingress: [{from: [{podSelector: {matchLabels: {tier: api}}}], ports: [{port: $(db)}]}]
equivalent_mutants:
- {mutation: '*set metadata.name to *', reason: The name of the object does not matter.}
- {mutation: '*drop spec.podSelector', reason: The default value is the same.}
- {mutation: '*drop spec.policyTypes*', reason: The default value is the same.}
- {mutation: '*drop spec.egress[0].ports[1].protocol', reason: The default value is the same.}
