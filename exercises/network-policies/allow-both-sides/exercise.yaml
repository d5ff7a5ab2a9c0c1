title: Find the side that blocks a connection
kind: build
minutes: 15
objectives:
- Check the egress of the client and the ingress of the server.
- Allow one connection without allowing others.
variables:
  caller: [billing, tickets, orders]
  called: [ledger, archive, stock]
  port: [6000, 7100, 8443]
task: |
  In the namespace `office`, connections from the Pods `app: $(caller)` to the Pods `app: $(called)` on TCP port $(port) time out.
  You may add a policy or change one of these:

  | Policy | Selects | Types | Allows |
  |---|---|---|---|
  | `default-deny` | All Pods | Ingress, Egress | Nothing |
  | `$(caller)-egress` | `app: $(caller)` | Egress | All ports of `app: $(called)` |
  | `$(called)-ingress` | `app: $(called)` | Ingress | TCP port $(port) from `app: report` |
  | `report-egress` | `app: report` | Egress | Everything |
  | `test-egress` | `app: test` | Egress | Everything |
starter: |
  # Select the right Pods, check the policy type, and add a rule.
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: allow-$(caller)
    namespace: office
  spec:
    podSelector: {}
    policyTypes:
      - Ingress
opening:
- kubectl get networkpolicies -n office
- kubectl get pods -n office --show-labels
cluster: {nodes: 2, start_delays: false}
given:
- {apiVersion: v1, kind: Namespace, metadata: {name: office}}
- {apiVersion: v1, kind: Namespace, metadata: {name: other}}
- apiVersion: v1
  kind: Pod
  metadata: {name: caller, namespace: office, labels: {app: $(caller)}}
  spec: {nodeName: n1, containers: [{name: c, image: nginx}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: called, namespace: office, labels: {app: $(called)}}
  spec: {nodeName: n2, containers: [{name: c, image: nginx}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: report, namespace: office, labels: {app: report}}
  spec: {nodeName: n1, containers: [{name: c, image: nginx}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: test, namespace: office, labels: {app: test}}
  spec: {nodeName: n1, containers: [{name: c, image: nginx}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: caller, namespace: other, labels: {app: $(caller)}}
  spec: {nodeName: n1, containers: [{name: c, image: nginx}]}
- apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: {name: default-deny, namespace: office}
  spec: {podSelector: {}, policyTypes: [Ingress, Egress]}
- apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: {name: $(caller)-egress, namespace: office}
  spec:
    podSelector: {matchLabels: {app: $(caller)}}
    policyTypes: [Egress]
    egress: [{to: [{podSelector: {matchLabels: {app: $(called)}}}]}]
- apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: {name: $(called)-ingress, namespace: office}
  spec:
    podSelector: {matchLabels: {app: $(called)}}
    ingress: [{from: [{podSelector: {matchLabels: {app: report}}}], ports: [{port: $(port)}]}]
- apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: {name: report-egress, namespace: office}
  spec: {podSelector: {matchLabels: {app: report}}, policyTypes: [Egress], egress: [{}]}
- apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: {name: test-egress, namespace: office}
  spec: {podSelector: {matchLabels: {app: test}}, policyTypes: [Egress], egress: [{}]}
parts:
- type: manifest
  kinds: [NetworkPolicy]
rules:
  strict: true
  allow: [{kind: NetworkPolicy, namespace: office}]
wait: 0s
goals:
- id: connection-allowed
  points: 6
  goal: "`app: $(caller)` can connect to `app: $(called)` on TCP port $(port), and `app: report` still can."
  field: spec.ingress
  explanation: Both $(caller) and report can connect to $(called).
  feedback: The client's egress and the server's ingress must both allow a connection.
  expect:
  - connect: {from: office/caller, to: office/called, port: $(port), allowed: true}
  - connect: {from: office/report, to: office/called, port: $(port), allowed: true}
  hints:
  - A connection must be allowed by the egress rules of the client and by the ingress rules of the server.
  - The client's egress is already allowed. Which clients does `$(called)` accept?
  - "Write an ingress policy that selects `app: $(called)`, with one peer and one port. Policies are additive."
- id: others-unchanged
  points: 6
  goal: No other connection is allowed or blocked that was not before.
  field: spec
  after: [connection-allowed]
  explanation: No other connection has changed.
  feedback: Policies add up, and applying one under an existing name replaces its rules.
  expect:
  - connections:
      required:
      - {namespace: office, podSelector: {}, ingress: [], egress: []}
      - namespace: office
        podSelector: {matchLabels: {app: $(called)}}
        ingress:
        - from: [{podSelector: {matchLabels: {app: report}}}, {podSelector: {matchLabels: {app: $(caller)}}}]
          ports: [{port: $(port)}]
      - namespace: office
        podSelector: {matchLabels: {app: $(caller)}}
        egress: [{to: [{podSelector: {matchLabels: {app: $(called)}}}]}]
      - namespace: office
        podSelector: {matchExpressions: [{key: app, operator: In, values: [report, test]}]}
        egress: [{}]
      permitted:
      - {namespace: office, podSelector: {}, ingress: [], egress: []}
      - namespace: office
        podSelector: {matchLabels: {app: $(called)}}
        ingress:
        - from: [{podSelector: {matchLabels: {app: report}}}, {podSelector: {matchLabels: {app: $(caller)}}}]
          ports: [{port: $(port)}]
      - namespace: office
        podSelector: {matchLabels: {app: $(caller)}}
        egress: [{to: [{podSelector: {matchLabels: {app: $(called)}}}]}]
      - namespace: office
        podSelector: {matchExpressions: [{key: app, operator: In, values: [report, test]}]}
        egress: [{}]
  hints:
  - "Leave the existing policies as they are, and add one that selects only `app: $(called)`."
- id: rules-are-minimal
  points: 3
  goal: Neither side allows anything more, even where the other side would still block it.
  field: spec.podSelector
  after: [others-unchanged]
  explanation: Neither side allows more than necessary.
  feedback: A rule without peers allows every Pod, and one without ports every port.
  expect:
  - connections:
      direction: ingress
      permitted:
      - {namespace: office, podSelector: {}, ingress: [], egress: []}
      - namespace: office
        podSelector: {matchLabels: {app: $(called)}}
        ingress:
        - from: [{podSelector: {matchLabels: {app: report}}}, {podSelector: {matchLabels: {app: $(caller)}}}]
          ports: [{port: $(port)}]
  - connections:
      direction: egress
      permitted:
      - {namespace: office, podSelector: {}, egress: []}
      - namespace: office
        podSelector: {matchLabels: {app: $(caller)}}
        egress: [{to: [{podSelector: {matchLabels: {app: $(called)}}}]}]
      - namespace: office
        podSelector: {matchExpressions: [{key: app, operator: In, values: [report, test]}]}
        egress: [{}]
  hints:
  - Your rule needs both a peer and a port, in the same list item.

solution: |
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: allow-$(caller)
    namespace: office
  spec:
    podSelector:
      matchLabels:
        app: $(called)
    policyTypes:
      - Ingress
    ingress:
      - from:
          - podSelector:
              matchLabels:
                app: $(caller)
        ports:
          - port: $(port)
walkthrough:
- fix: The client's egress is already allowed, so only the server's ingress is missing. A new policy adds to the existing ones.
- verify: The rule has one peer and one port.
  run: kubectl describe networkpolicy allow-$(caller) -n office
  shows: ["To Port:", "app=$(caller)"]
alternatives:
- description: The existing policy can get a second peer.
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: $(called)-ingress, namespace: office}
    spec:
      podSelector: {matchLabels: {app: $(called)}}
      policyTypes: [Ingress]
      ingress:
      - {from: [{podSelector: {matchLabels: {app: report}}}, {podSelector: {matchLabels: {app: $(caller)}}}], ports: [{port: $(port)}]}
- description: One selector can match both clients.
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: $(called)-ingress, namespace: office}
    spec:
      podSelector: {matchLabels: {app: $(called)}}
      policyTypes: [Ingress]
      ingress:
      - {from: [{podSelector: {matchExpressions: [{key: app, operator: In, values: [report, $(caller)]}]}}], ports: [{port: $(port)}]}
wrong_answers:
- misconception: Applying a policy with an existing name adds to its rules.
  fails: connection-allowed
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: $(called)-ingress, namespace: office}
    spec:
      podSelector: {matchLabels: {app: $(called)}}
      policyTypes: [Ingress]
      ingress: [{from: [{podSelector: {matchLabels: {app: $(caller)}}}], ports: [{port: $(port)}]}]
- misconception: An egress rule of the client is enough.
  fails: connection-allowed
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: allow-$(caller), namespace: office}
    spec:
      podSelector: {matchLabels: {app: $(caller)}}
      policyTypes: [Egress]
      egress: [{to: [{podSelector: {matchLabels: {app: $(called)}}}], ports: [{port: $(port)}]}]
- misconception: Allowing all Pods in the namespace is harmless.
  fails: others-unchanged
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: allow-$(caller), namespace: office}
    spec:
      podSelector: {matchLabels: {app: $(called)}}
      policyTypes: [Ingress]
      ingress: [{from: [{podSelector: {}}], ports: [{port: $(port)}]}]
- misconception: The rule does not need a port.
  fails: others-unchanged
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: allow-$(caller), namespace: office}
    spec:
      podSelector: {matchLabels: {app: $(called)}}
      policyTypes: [Ingress]
      ingress: [{from: [{podSelector: {matchLabels: {app: $(caller)}}}]}]
- misconception: The policy can select all Pods, because the client's egress is restricted.
  fails: rules-are-minimal
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: allow-$(caller), namespace: office}
    spec:
      podSelector: {}
      policyTypes: [Ingress]
      ingress: [{from: [{podSelector: {matchLabels: {app: $(caller)}}}], ports: [{port: $(port)}]}]
equivalent_mutants:
- {mutation: '*set metadata.name to *', reason: The name of the object does not matter.}
- {mutation: drop spec.policyTypes*, reason: The default value is the same.}
