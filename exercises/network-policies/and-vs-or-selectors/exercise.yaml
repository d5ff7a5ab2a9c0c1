title: Combine a namespace selector and a Pod selector
type: exercise
minutes: 10
objectives:
- Distinguish one peer with two selectors from two separate peers.
variables:
  team: [ops, platform, observability]
  port: [9100, 9113, 9187]
task: |
  In the namespace `app`, the Pods with the label `metrics: "on"` expose metrics on TCP port $(port). The policy `metrics` was meant
  to admit only monitoring clients, but other Pods can connect too. A monitoring client meets both of these conditions:

  - The Pod has the label `type: monitoring`.
  - Its namespace has the label `team: $(team)`. More such namespaces may be created later.
starter: |
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: metrics
    namespace: app
  spec:
    podSelector:
      matchLabels:
        metrics: "on"
    policyTypes:
      - Ingress
    ingress:
      - from:
          - namespaceSelector:
              matchLabels:
                team: $(team)
          - podSelector:
              matchLabels:
                type: monitoring
        ports:
          - port: $(port)
opening:
- kubectl apply -f answer.yaml
- kubectl get pods -A --show-labels
cluster: {nodes: 2, start_delays: false}
given:
- {apiVersion: v1, kind: Namespace, metadata: {name: app}}
- {apiVersion: v1, kind: Namespace, metadata: {name: east, labels: {team: $(team)}}}
- {apiVersion: v1, kind: Namespace, metadata: {name: west, labels: {team: $(team)}}}
- {apiVersion: v1, kind: Namespace, metadata: {name: guests, labels: {team: guests}}}
- apiVersion: v1
  kind: Pod
  metadata: {name: web, namespace: app, labels: {metrics: 'on'}}
  spec: {nodeName: n1, containers: [{name: c, image: nginx}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: quiet, namespace: app}
  spec: {nodeName: n1, containers: [{name: c, image: nginx}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: fake, namespace: app, labels: {type: monitoring}}
  spec: {nodeName: n1, containers: [{name: c, image: nginx}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: scraper, namespace: east, labels: {type: monitoring}}
  spec: {nodeName: n2, containers: [{name: c, image: nginx}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: batch, namespace: east, labels: {type: batch}}
  spec: {nodeName: n2, containers: [{name: c, image: nginx}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: scraper, namespace: west, labels: {type: monitoring, shift: late}}
  spec: {nodeName: n2, containers: [{name: c, image: nginx}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: scraper, namespace: guests, labels: {type: monitoring}}
  spec: {nodeName: n2, containers: [{name: c, image: nginx}]}
parts:
- type: manifest
  kinds: [NetworkPolicy]
wait: 0s
goals:
- id: others-blocked
  points: 6
  goal: The Pods with metrics accept no other client, and no other port.
  field: spec.ingress[0].from
  explanation: All other clients and ports are blocked.
  feedback: The selectors in one peer must both match, while one of several peers is enough.
  expect:
  - connections:
      permitted:
      - namespace: app
        podSelector: {matchLabels: {metrics: 'on'}}
        ingress:
        - from:
          - namespaceSelector: {matchLabels: {team: $(team)}}
            podSelector: {matchLabels: {type: monitoring}}
          ports: [{port: $(port)}]
  hints:
  - Count the peers in the `from` list.
  - Separate peers are combined with OR. Selectors in one peer are combined with AND.
  - Replace the dash before `podSelector` in the `from` list with a space.
- id: monitoring-allowed
  points: 4
  goal: Every monitoring client can connect, and no other traffic is restricted.
  field: spec.ingress[0].from
  after: [others-blocked]
  explanation: The monitoring Pods can connect, and other traffic is not affected.
  feedback: A `podSelector` without a `namespaceSelector` matches only in the policy's own namespace.
  expect:
  - connections:
      required:
      - namespace: app
        podSelector: {matchLabels: {metrics: 'on'}}
        ingress:
        - from:
          - namespaceSelector: {matchLabels: {team: $(team)}}
            podSelector: {matchLabels: {type: monitoring}}
          ports: [{port: $(port)}]
  hints:
  - Keep the labels and the port of the original policy. Only the number of peers is wrong.

solution: |
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: metrics
    namespace: app
  spec:
    podSelector:
      matchLabels:
        metrics: "on"
    policyTypes:
      - Ingress
    ingress:
      - from:
          - namespaceSelector:
              matchLabels:
                team: $(team)
            podSelector:
              matchLabels:
                type: monitoring
        ports:
          - port: $(port)
walkthrough:
- diagnose: There are two peers, each under its own `From`. A client needs to match only one.
  run: kubectl describe networkpolicy metrics -n app
  shows: ["team=", "type="]
- fix: Without the second dash, both selectors belong to one peer.
- verify: A client must now match both.
  run: kubectl describe networkpolicy metrics -n app
  shows: ["team=", "type="]
alternatives:
- description: matchExpressions can express the same conditions.
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: metrics, namespace: app}
    spec:
      podSelector: {matchLabels: {metrics: "on"}}
      policyTypes: [Ingress]
      ingress:
      - {from: [{namespaceSelector: {matchExpressions: [{key: team, operator: In, values: [$(team)]}]}, podSelector: {matchExpressions: [{key: type, operator: In, values: [monitoring]}]}}], ports: [{port: $(port)}]}
- description: A second policy without rules changes nothing.
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: metrics, namespace: app}
    spec:
      podSelector: {matchLabels: {metrics: "on"}}
      policyTypes: [Ingress]
      ingress:
      - {from: [{namespaceSelector: {matchLabels: {team: $(team)}}, podSelector: {matchLabels: {type: monitoring}}}], ports: [{port: $(port)}]}
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: isolate, namespace: app}
    spec: {podSelector: {matchLabels: {metrics: "on"}}, policyTypes: [Ingress]}
wrong_answers:
- misconception: Selecting the namespace is enough.
  fails: others-blocked
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: metrics, namespace: app}
    spec:
      podSelector: {matchLabels: {metrics: "on"}}
      policyTypes: [Ingress]
      ingress: [{from: [{namespaceSelector: {matchLabels: {team: $(team)}}}], ports: [{port: $(port)}]}]
- misconception: A connection must match all rules of a policy.
  fails: others-blocked
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: metrics, namespace: app}
    spec:
      podSelector: {matchLabels: {metrics: "on"}}
      policyTypes: [Ingress]
      ingress:
      - {from: [{namespaceSelector: {matchLabels: {team: $(team)}}}], ports: [{port: $(port)}]}
      - {from: [{podSelector: {matchLabels: {type: monitoring}}}], ports: [{port: $(port)}]}
- misconception: An additional IP range is harmless.
  fails: others-blocked
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: metrics, namespace: app}
    spec:
      podSelector: {matchLabels: {metrics: "on"}}
      policyTypes: [Ingress]
      ingress:
      - {from: [{namespaceSelector: {matchLabels: {team: $(team)}}, podSelector: {matchLabels: {type: monitoring}}}, {ipBlock: {cidr: 8.8.8.0/24}}], ports: [{port: $(port)}]}
- misconception: A port range is as good as the one port.
  fails: others-blocked
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: metrics, namespace: app}
    spec:
      podSelector: {matchLabels: {metrics: "on"}}
      policyTypes: [Ingress]
      ingress:
      - {from: [{namespaceSelector: {matchLabels: {team: $(team)}}, podSelector: {matchLabels: {type: monitoring}}}], ports: [{port: 1024, endPort: 65535}]}
- misconception: Only the namespaces that exist today matter.
  fails: monitoring-allowed
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: metrics, namespace: app}
    spec:
      podSelector: {matchLabels: {metrics: "on"}}
      policyTypes: [Ingress]
      ingress:
      - {from: [{namespaceSelector: {matchLabels: {team: $(team)}, matchExpressions: [{key: kubernetes.io/metadata.name, operator: In, values: [east, west]}]}, podSelector: {matchLabels: {type: monitoring}}}], ports: [{port: $(port)}]}
- misconception: Listing Egress without egress rules has no effect.
  fails: monitoring-allowed
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: metrics, namespace: app}
    spec:
      podSelector: {matchLabels: {metrics: "on"}}
      policyTypes: [Ingress, Egress]
      ingress:
      - {from: [{namespaceSelector: {matchLabels: {team: $(team)}}, podSelector: {matchLabels: {type: monitoring}}}], ports: [{port: $(port)}]}
equivalent_mutants:
- {mutation: '*set metadata.name to *', reason: The name of the object does not matter.}
- {mutation: drop spec.policyTypes*, reason: The default value is the same.}
