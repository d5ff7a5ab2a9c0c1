title: Quarantine a Pod with a label
type: exercise
minutes: 20
objectives:
- Isolate a Pod although policies can only allow.
variables:
  mark: [quarantine, isolated, suspect]
task: |
  The last time that an attacker got into the shop, Theo deleted the Pod, and the evidence went with it. Next time, one command should
  disconnect any Pod in `default`, and leave it running:

  ```sh
  kubectl label pod NAME $(mark)=yes
  ```

  The editor has the namespace's only policy. You may change it, and add others. In YAML, write the value as `"yes"`, with the quotes.

  Change no existing object other than the one in the editor.
stage: gallery-on-volume
setup: [{kubectl: "run blog --image=nginx:1.27-alpine --labels=app=blog"}, {run: 10s}]
cluster: {nodes: 1}
panels: [Connections, Shop]
starter: |
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: web
  spec:
    podSelector:
      matchLabels:
        app: web
    policyTypes: [Ingress]
    ingress:
      - ports:
          - port: 8080
opening:
- kubectl apply -f answer.yaml
- kubectl get pods --show-labels
parts:
- type: manifest
  kinds: [NetworkPolicy]
rules:
  limits:
  - {says: "Change no existing object other than the one in the editor", rule: scope}
wait: 0s
goals:
- id: blog-closed
  points: 2
  goal: With the label, `blog` accepts no connection from the photographer.
  feedback: A policy without rules isolates the Pods that it selects.
  do: [{kubectl: label pod blog $(mark)=yes --overwrite}]
  expect: [{connect: {from: default/photographer, to: default/blog, port: 80, allowed: false}}]
  hints: [Add a policy that selects the label and has no rules.]
- id: pod-isolated
  points: 4
  goal: A Pod with the label can neither accept nor open connections, not even for DNS, and even if it belongs to `web`.
  field: spec.podSelector
  feedback: Policies only add permissions, so none can take away what another allows. Check every policy that selects the Pod.
  expect:
  - connections: {permitted: [{namespace: default, podSelector: {matchLabels: {$(mark): "yes"}}, ingress: [], egress: []}]}
  hints:
  - Start with a policy that selects the label, lists both policy types, and has no rules.
  - As long as the policy `web` selects a quarantined Pod, its port stays open.
  - Add a `matchExpressions` condition with the operator `DoesNotExist` to the `podSelector` of `web`.
- id: others-unchanged
  points: 4
  goal: For Pods without the label, nothing changes. With `blog` in quarantine, visitors still see the gallery.
  field: spec.podSelector
  after: [blog-closed]
  feedback: A change of a selector affects every Pod that it matched before, or matches now.
  test: Quarantine the blog
  do:
  - kubectl: label pod blog $(mark)=yes --overwrite
  - run: 5s
  - show: The **blog** is in quarantine.
  expect:
  - gallery: 6
  - connections:
      permitted:
      - &web
        namespace: default
        podSelector: {matchLabels: {app: web}, matchExpressions: [{key: $(mark), operator: DoesNotExist}]}
        ingress: [{ports: [{port: 8080}]}]
  - connections:
      required:
      - *web
      - {namespace: default, podSelector: {matchExpressions: [{key: $(mark), operator: Exists}]}, ingress: [], egress: []}
  hints: [Keep the rule and the `matchLabels` of the policy `web`. Only add a condition to its selector.]
takeaway: >-
  One label now cuts a Pod off, but only because no other policy selects it. Every future policy has to leave it out too. In a real incident,
  also remove the Pod's `app` label, so that its Service stops sending visitors there. Connections that are already open may survive.
solution: |
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: web
  spec:
    podSelector:
      matchLabels:
        app: web
      matchExpressions:
        - {key: $(mark), operator: DoesNotExist}
    policyTypes: [Ingress]
    ingress:
      - ports:
          - port: 8080
  ---
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: quarantine
  spec:
    podSelector:
      matchLabels:
        $(mark): "yes"
    policyTypes: [Ingress, Egress]
alternatives:
- description: NotIn also matches the Pods without the label.
  replace: ["operator: DoesNotExist", 'operator: NotIn, values: ["yes"]']
- description: The quarantine can apply to any value of the label.
  replace: ["matchLabels:\n      $(mark): \"yes\"", "matchExpressions: [{key: $(mark), operator: Exists}]"]
wrong_answers:
- replace: ["    matchExpressions:\n      - {key: $(mark), operator: DoesNotExist}\n", ""]
  fails: pod-isolated
  misconception: A policy without rules overrides the other policies.
- replace: ["[Ingress, Egress]", "[Ingress]"]
  fails: pod-isolated
  misconception: A Pod that accepts no connections cannot open any.
- replace: ["podSelector:\n    matchLabels:\n      $(mark): \"yes\"", "podSelector: {}"]
  fails: others-unchanged
  misconception: A default-deny policy affects only suspicious Pods.
equivalent_mutants:
- {mutation: "NetworkPolicy: set metadata.name to *", reason: The name does not matter.}
- {mutation: "NetworkPolicy: drop spec.policyTypes*", reason: Ingress is the default.}
