title: Predict which connections are allowed
kind: predict
terminal: false
minutes: 10
objectives:
- Evaluate a set of NetworkPolicies for both ends of a connection.
variables:
  additive:
  - text: '`web` in `shop` connects to `api` on TCP port 8080.'
    source: shop/web
    target: shop/api
    port: 8080
    protocol: TCP
    answer: allowed
    wrong: blocked
  - text: '`web` in `shop` connects to `api` on TCP port 9090.'
    source: shop/web
    target: shop/api
    port: 9090
    protocol: TCP
    answer: blocked
    wrong: allowed
  - text: '`web` in `shop` connects to `api` on UDP port 8080.'
    source: shop/web
    target: shop/api
    port: 8080
    protocol: UDP
    answer: blocked
    wrong: allowed
  namespaces:
  - text: '`web` in `test` connects to `api` on TCP port 8080.'
    source: test/web
    target: shop/api
    port: 8080
    protocol: TCP
    answer: blocked
    wrong: allowed
  - text: '`web` in `test` connects to `db` on TCP port 5432.'
    source: test/web
    target: shop/db
    port: 5432
    protocol: TCP
    answer: allowed
    wrong: blocked
  directions:
  - text: '`api` connects to a server on the internet on TCP port 443.'
    source: shop/api
    target: 203.0.113.7
    port: 443
    protocol: TCP
    answer: allowed
    wrong: blocked
  - text: '`db` connects to a server on the internet on TCP port 443.'
    source: shop/db
    target: 203.0.113.7
    port: 443
    protocol: TCP
    answer: blocked
    wrong: allowed
  both_sides:
  - text: '`db` connects to `api` on TCP port 8080.'
    source: shop/db
    target: shop/api
    port: 8080
    protocol: TCP
    answer: blocked
    wrong: allowed
  - text: '`db` connects to `web` in `shop` on TCP port 80.'
    source: shop/db
    target: shop/web
    port: 80
    protocol: TCP
    answer: allowed
    wrong: blocked
  dns:
  - text: '`db` sends a DNS query to CoreDNS in `kube-system`.'
    source: shop/db
    target: kube-system/dns
    port: 53
    protocol: UDP
    answer: blocked
    wrong: allowed
  - text: '`api` sends a DNS query to CoreDNS in `kube-system`.'
    source: shop/api
    target: kube-system/dns
    port: 53
    protocol: UDP
    answer: allowed
    wrong: blocked
  hosts:
  - text: The kubelet on the node of `api` probes `api` on TCP port 8081.
    source: node/n1
    target: shop/api
    port: 8081
    protocol: TCP
    answer: allowed
    wrong: blocked
  - text: A host outside the cluster connects to `api` on TCP port 8080.
    source: 203.0.113.7
    target: shop/api
    port: 8080
    protocol: TCP
    answer: blocked
    wrong: allowed
task: |
  The namespace `shop` has the Pods `web`, `api` and `db`. Each has its name in the label `app`. The namespace `test` has
  another Pod with the label `app: web`. These are the only policies in the cluster:

  ```yaml
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: api-deny
    namespace: shop
  spec:
    podSelector:
      matchLabels:
        app: api
    policyTypes:
      - Ingress
  ---
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: api-allow
    namespace: shop
  spec:
    podSelector:
      matchLabels:
        app: api
    policyTypes:
      - Ingress
    ingress:
      - from:
          - podSelector:
              matchLabels:
                app: web
        ports:
          - port: 8080
  ---
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: db-egress
    namespace: shop
  spec:
    podSelector:
      matchLabels:
        app: db
    policyTypes:
      - Egress
    egress:
      - to:
          - podSelector: {}
  ```

  Predict whether the policies allow or block each new connection.
cluster: {nodes: 2, start_delays: false}
given:
- {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
- {apiVersion: v1, kind: Namespace, metadata: {name: test}}
- apiVersion: v1
  kind: Pod
  metadata: {name: web, namespace: shop, labels: {app: web}}
  spec: {containers: [{name: c, image: nginx}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: api, namespace: shop, labels: {app: api}}
  spec: {containers: [{name: c, image: nginx}], nodeName: n1}
- apiVersion: v1
  kind: Pod
  metadata: {name: db, namespace: shop, labels: {app: db}}
  spec: {containers: [{name: c, image: nginx}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: web, namespace: test, labels: {app: web}}
  spec: {containers: [{name: c, image: nginx}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: dns, namespace: kube-system, labels: {k8s-app: kube-dns}}
  spec: {containers: [{name: c, image: registry.k8s.io/coredns/coredns}]}
- apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: {name: api-deny, namespace: shop}
  spec: {podSelector: {matchLabels: {app: api}}, policyTypes: [Ingress]}
- apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: {name: api-allow, namespace: shop}
  spec:
    podSelector: {matchLabels: {app: api}}
    policyTypes: [Ingress]
    ingress: [{from: [{podSelector: {matchLabels: {app: web}}}], ports: [{port: 8080}]}]
- apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: {name: db-egress, namespace: shop}
  spec: {podSelector: {matchLabels: {app: db}}, policyTypes: [Egress], egress: [{to: [{podSelector: {}}]}]}
parts:
- type: choice
wait: 0s
goals:
- id: additive
  points: 2
  question: $(additive.text)
  explanation: Policies are additive, and a rule must match both the peer and the port.
  feedback: Check whether any rule of the two policies for api matches both the client and the port.
  options:
    allowed:
      text: It is allowed.
      expect:
      - connect:
          from: $(additive.source)
          to: $(additive.target)
          port: $(additive.port)
          protocol: $(additive.protocol)
          allowed: true
    blocked:
      text: It is blocked.
      expect:
      - connect:
          from: $(additive.source)
          to: $(additive.target)
          port: $(additive.port)
          protocol: $(additive.protocol)
          allowed: false
  hints: &hints
  - For each connection, check the egress of the client and then the ingress of the server. A side that is not isolated allows everything.
  - Policies are additive. One matching rule in any policy that selects the Pod is enough for that side.
  - A peer with only a `podSelector` matches Pods in the namespace of the policy.
- id: namespaces
  points: 2
  question: $(namespaces.text)
  explanation: A Pod in another namespace can reach a non-isolated Pod, but a podSelector alone does not match it.
  feedback: Is the server isolated for ingress? If so, in which namespace does its podSelector match Pods?
  options:
    allowed:
      text: It is allowed.
      expect:
      - connect:
          from: $(namespaces.source)
          to: $(namespaces.target)
          port: $(namespaces.port)
          protocol: $(namespaces.protocol)
          allowed: true
    blocked:
      text: It is blocked.
      expect:
      - connect:
          from: $(namespaces.source)
          to: $(namespaces.target)
          port: $(namespaces.port)
          protocol: $(namespaces.protocol)
          allowed: false
  hints: *hints
- id: directions
  points: 2
  question: $(directions.text)
  explanation: Only db is isolated for egress, and its podSelector matches no host outside the cluster.
  feedback: Check the policyTypes of the policies that select the client, and what an empty podSelector matches.
  options:
    allowed:
      text: It is allowed.
      expect:
      - connect:
          from: $(directions.source)
          to: $(directions.target)
          port: $(directions.port)
          protocol: $(directions.protocol)
          allowed: true
    blocked:
      text: It is blocked.
      expect:
      - connect:
          from: $(directions.source)
          to: $(directions.target)
          port: $(directions.port)
          protocol: $(directions.protocol)
          allowed: false
  hints: *hints
- id: both-sides
  points: 2
  question: $(both_sides.text)
  explanation: The egress rule of db allows it, so the result depends on the ingress of the server.
  feedback: Check the egress of the client and the ingress of the server separately.
  options:
    allowed:
      text: It is allowed.
      expect:
      - connect:
          from: $(both_sides.source)
          to: $(both_sides.target)
          port: $(both_sides.port)
          protocol: $(both_sides.protocol)
          allowed: true
    blocked:
      text: It is blocked.
      expect:
      - connect:
          from: $(both_sides.source)
          to: $(both_sides.target)
          port: $(both_sides.port)
          protocol: $(both_sides.protocol)
          allowed: false
  hints: *hints
- id: dns
  points: 2
  question: $(dns.text)
  explanation: DNS needs a rule only if the client is isolated for egress.
  feedback: Is the client isolated for egress? If so, does a rule match Pods in kube-system?
  options:
    allowed:
      text: It is allowed.
      expect:
      - connect: {from: $(dns.source), to: $(dns.target), port: $(dns.port), protocol: $(dns.protocol), allowed: true}
    blocked:
      text: It is blocked.
      expect:
      - connect: {from: $(dns.source), to: $(dns.target), port: $(dns.port), protocol: $(dns.protocol), allowed: false}
  hints: *hints
- id: hosts
  points: 2
  question: $(hosts.text)
  explanation: An isolated Pod accepts connections from its own node. Other hosts need a rule.
  feedback: Only one host can connect to an isolated Pod without a rule.
  options:
    allowed:
      text: It is allowed.
      expect:
      - connect:
          from: $(hosts.source)
          to: $(hosts.target)
          port: $(hosts.port)
          protocol: $(hosts.protocol)
          allowed: true
    blocked:
      text: It is blocked.
      expect:
      - connect:
          from: $(hosts.source)
          to: $(hosts.target)
          port: $(hosts.port)
          protocol: $(hosts.protocol)
          allowed: false
  hints: *hints

solution: |
  additive: $(additive.answer)
  namespaces: $(namespaces.answer)
  directions: $(directions.answer)
  both-sides: $(both_sides.answer)
  dns: $(dns.answer)
  hosts: $(hosts.answer)
no_alternatives_reason: Each question has one correct answer.
wrong_answers:
- misconception: A policy without rules overrides other policies, or the ports of a rule are ignored.
  fails: additive
  answer: |
    additive: $(additive.wrong)
    namespaces: $(namespaces.answer)
    directions: $(directions.answer)
    both-sides: $(both_sides.answer)
    dns: $(dns.answer)
    hosts: $(hosts.answer)
- misconception: A podSelector matches Pods in all namespaces, or namespaces block traffic by themselves.
  fails: namespaces
  answer: |
    additive: $(additive.answer)
    namespaces: $(namespaces.wrong)
    directions: $(directions.answer)
    both-sides: $(both_sides.answer)
    dns: $(dns.answer)
    hosts: $(hosts.answer)
- misconception: Ingress isolation also restricts egress, or an empty podSelector matches the internet.
  fails: directions
  answer: |
    additive: $(additive.answer)
    namespaces: $(namespaces.answer)
    directions: $(directions.wrong)
    both-sides: $(both_sides.answer)
    dns: $(dns.answer)
    hosts: $(hosts.answer)
- misconception: One side of a connection decides for both.
  fails: both-sides
  answer: |
    additive: $(additive.answer)
    namespaces: $(namespaces.answer)
    directions: $(directions.answer)
    both-sides: $(both_sides.wrong)
    dns: $(dns.answer)
    hosts: $(hosts.answer)
- misconception: DNS is treated differently from other egress traffic.
  fails: dns
  answer: |
    additive: $(additive.answer)
    namespaces: $(namespaces.answer)
    directions: $(directions.answer)
    both-sides: $(both_sides.answer)
    dns: $(dns.wrong)
    hosts: $(hosts.answer)
- misconception: Policies treat the Pod's own node like any other host.
  fails: hosts
  answer: |
    additive: $(additive.answer)
    namespaces: $(namespaces.answer)
    directions: $(directions.answer)
    both-sides: $(both_sides.answer)
    dns: $(dns.answer)
    hosts: $(hosts.wrong)
