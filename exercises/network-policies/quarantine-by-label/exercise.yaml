title: Quarantine a Pod with a label
type: exercise
minutes: 20
objectives:
- Isolate Pods in both directions.
- Use `matchExpressions` to make an exception to an allow policy.
variables:
  ns: [shop, staging, billing]
  mark: [quarantine, suspect, frozen]
task: |
  During a security incident, your team wants to disconnect any Pod in the namespace `$(ns)` with one command:

  ```sh
  kubectl label pod NAME -n $(ns) $(mark)=yes
  ```

  The namespace already has the policy `web`, which limits the Pods with `app: web` to incoming connections on port 80. You may
  change it and add policies. In YAML, write the label's value as `"yes"`, with quotes.
starter: |
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: web
    namespace: $(ns)
  spec:
    podSelector:
      matchLabels:
        app: web
    policyTypes:
      - Ingress
    ingress:
      - ports:
          - port: 80
opening:
- kubectl get networkpolicies -n $(ns)
- kubectl get pods -n $(ns) --show-labels
cluster: {nodes: 2, start_delays: false}
given:
- {apiVersion: v1, kind: Namespace, metadata: {name: $(ns)}}
- apiVersion: v1
  kind: Pod
  metadata: {name: web-1, namespace: $(ns), labels: {app: web}}
  spec: {nodeName: n1, containers: [{name: c, image: nginx}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: web-2, namespace: $(ns), labels: {app: web}}
  spec: {nodeName: n2, containers: [{name: c, image: nginx}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: tool, namespace: $(ns), labels: {app: tool}}
  spec: {nodeName: n2, containers: [{name: c, image: nginx}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: visitor}
  spec: {nodeName: n1, containers: [{name: c, image: nginx}]}
setup:
- apply:
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: web, namespace: $(ns)}
    spec: {podSelector: {matchLabels: {app: web}}, ingress: [{ports: [{port: 80}]}]}
parts:
- type: manifest
  kinds: [NetworkPolicy]
  subject: objects
rules:
  allow: [{kind: Pod, namespace: $(ns), fields: [metadata.labels.$(mark)]}]
wait: 0s
goals:
- id: pod-isolated
  points: 7
  goal: A Pod with the label cannot accept or open any connection, not even for DNS.
  field: spec.podSelector
  explanation: A Pod with the label cannot accept or open connections.
  feedback: Policies only add permissions, so none can take away what another allows. Check every policy that selects the Pod.
  do:
  - kubectl: label pod web-1 tool -n $(ns) $(mark)=yes
  expect:
  - connections: {permitted: [{namespace: $(ns), podSelector: {matchLabels: {$(mark): 'yes'}}, ingress: [], egress: []}]}
  hints:
  - Start with a policy that selects the label, lists both policy types, and has no rules.
  - Policies are additive. As long as the policy `web` selects a quarantined Pod, its port 80 stays open.
  - Add a `matchExpressions` condition with the operator `DoesNotExist` to the `podSelector` of `web`.
- id: reversible
  points: 3
  goal: Removing the label restores the Pod's connections.
  after: [pod-isolated]
  do:
  - kubectl: label pod web-1 -n $(ns) $(mark)=yes
  - kubectl: label pod web-1 -n $(ns) $(mark)-
  expect:
  - connect: {from: default/visitor, to: $(ns)/web-1, port: 80, allowed: true}
  - connect: {from: $(ns)/web-1, to: 203.0.113.7, port: 443, allowed: true}
  hints:
  - The policies must tell quarantined Pods from the others by the label alone.
- id: others-unchanged
  points: 4
  goal: For Pods without the label, nothing changes.
  field: spec.podSelector
  after: [pod-isolated]
  explanation: Pods without the label are not affected.
  feedback: A change of a selector affects every Pod that it matched before, or matches now.
  do:
  - kubectl: label pod web-1 -n $(ns) $(mark)=yes
  expect:
  - connect: {from: default/visitor, to: $(ns)/web-2, port: 80, allowed: true}
  - connect: {from: default/visitor, to: $(ns)/web-2, port: 22, allowed: false}
  - connect: {from: $(ns)/web-2, to: 203.0.113.7, port: 443, allowed: true}
  - connect: {from: default/visitor, to: $(ns)/tool, port: 22, allowed: true}
  - connect: {from: $(ns)/tool, to: default/visitor, port: 22, allowed: true}
  - connections:
      permitted:
      - namespace: $(ns)
        podSelector: {matchLabels: {app: web}, matchExpressions: [{key: $(mark), operator: DoesNotExist}]}
        ingress: [{ports: [{port: 80}]}]
  - connections:
      required:
      - namespace: $(ns)
        podSelector: {matchLabels: {app: web}, matchExpressions: [{key: $(mark), operator: DoesNotExist}]}
        ingress: [{ports: [{port: 80}]}]
      - namespace: $(ns)
        podSelector: {matchExpressions: [{key: $(mark), operator: Exists}]}
        ingress: []
        egress: []
  hints:
  - Keep the rules and the `matchLabels` of the policy `web`. Only add a condition to its selector.

solution: |
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: web
    namespace: $(ns)
  spec:
    podSelector:
      matchLabels:
        app: web
      matchExpressions:
        - key: $(mark)
          operator: DoesNotExist
    policyTypes:
      - Ingress
    ingress:
      - ports:
          - port: 80
  ---
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: quarantine
    namespace: $(ns)
  spec:
    podSelector:
      matchLabels:
        $(mark): "yes"
    policyTypes:
      - Ingress
      - Egress
walkthrough:
- fix: A policy without rules isolates the marked Pods. Policies add up, so `web` must also stop selecting them.
- verify: No Pod can match both selectors.
  run: kubectl get networkpolicies -n $(ns)
  shows: $(mark)
alternatives:
- description: NotIn also matches Pods without the label.
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: web, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {app: web}, matchExpressions: [{key: $(mark), operator: NotIn, values: ["yes"]}]}
      policyTypes: [Ingress]
      ingress: [{ports: [{port: 80}]}]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: quarantine, namespace: $(ns)}
    spec: {podSelector: {matchExpressions: [{key: $(mark), operator: Exists}]}, policyTypes: [Ingress, Egress]}
- description: Each direction can have its own policy.
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: web, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {app: web}, matchExpressions: [{key: $(mark), operator: DoesNotExist}]}
      policyTypes: [Ingress]
      ingress: [{ports: [{port: 80}]}]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: quarantine, namespace: $(ns)}
    spec: {podSelector: {matchLabels: {$(mark): "yes"}}, policyTypes: [Ingress]}
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: quarantine-egress, namespace: $(ns)}
    spec: {podSelector: {matchLabels: {$(mark): "yes"}}, policyTypes: [Egress]}
wrong_answers:
- misconception: The stricter policy overrides the other one.
  fails: pod-isolated
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: web, namespace: $(ns)}
    spec: {podSelector: {matchLabels: {app: web}}, policyTypes: [Ingress], ingress: [{ports: [{port: 80}]}]}
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: quarantine, namespace: $(ns)}
    spec: {podSelector: {matchLabels: {$(mark): "yes"}}, policyTypes: [Ingress, Egress]}
- misconception: An empty egress list isolates Pods for egress.
  fails: pod-isolated
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: web, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {app: web}, matchExpressions: [{key: $(mark), operator: DoesNotExist}]}
      policyTypes: [Ingress]
      ingress: [{ports: [{port: 80}]}]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: quarantine, namespace: $(ns)}
    spec: {podSelector: {matchLabels: {$(mark): "yes"}}, ingress: [], egress: []}
- misconception: An empty podSelector matches only Pods that have been labeled.
  fails: [reversible, others-unchanged]
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: web, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {app: web}, matchExpressions: [{key: $(mark), operator: DoesNotExist}]}
      policyTypes: [Ingress]
      ingress: [{ports: [{port: 80}]}]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: quarantine, namespace: $(ns)}
    spec: {podSelector: {}, policyTypes: [Ingress, Egress]}
- misconception: Removing the rule from the policy web affects only quarantined Pods.
  fails: others-unchanged
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: web, namespace: $(ns)}
    spec:
      podSelector: {matchLabels: {app: web}, matchExpressions: [{key: $(mark), operator: DoesNotExist}]}
      policyTypes: [Ingress]
      ingress: [{}]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: quarantine, namespace: $(ns)}
    spec: {podSelector: {matchLabels: {$(mark): "yes"}}, policyTypes: [Ingress, Egress]}
equivalent_mutants:
- {mutation: '*set metadata.name to quarantinex', reason: The name of the object does not matter.}
- {mutation: '*drop spec.policyTypes*', reason: The default value is the same.}
