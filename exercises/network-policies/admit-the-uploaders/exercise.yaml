title: Admit the agencies' uploaders
type: exercise
minutes: 15
objectives:
- Decide which selectors belong in one peer, and which need a peer of their own.
variables:
  partner: [agency, studio, press]
  role: [uploader, publisher, importer]
task: |
  Photo agencies run their own Pods in your cluster, and some of those upload to `albums`, on port 8080. A Pod may do so if it has the label
  `role: $(role)` **and** its namespace has the label `partner: $(partner)`. More such namespaces will follow. The only other client of
  `albums` is the shop's own `web`.

  Mira wrote the policy in the editor for that. Even so, an agency's `blog` has replaced a picture, and so has a Pod in the shop's namespace.

  Change no existing object other than the one in the editor.
stage: gallery-on-volume
cluster: {nodes: 1}
panels: [Connections+focus=albums, Shop]
setup:
- shell: |
    kubectl create namespace north
    kubectl label namespace north partner=$(partner)
    kubectl run upload -n north --image=nginx:1.27-alpine --labels=role=$(role)
    kubectl run blog -n north --image=nginx:1.27-alpine --labels=app=web
    kubectl run experiment --image=nginx:1.27-alpine --labels=role=$(role)
    sleep 10
starter: |
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: albums
  spec:
    podSelector:
      matchLabels:
        app: albums
    policyTypes: [Ingress]
    ingress:
      - from:
          - podSelector:
              matchLabels:
                role: $(role)
          - namespaceSelector:
              matchLabels:
                partner: $(partner)
          - podSelector:
              matchLabels:
                app: web
opening:
- kubectl apply -f answer.yaml
- kubectl get pods -A --show-labels
parts:
- type: manifest
  kinds: [NetworkPolicy]
rules:
  limits:
  - {says: "Change no existing object other than the one in the editor", rule: scope}
wait: 0s
goals:
- id: intruders-blocked
  points: 2
  goal: The Pod `experiment` in the shop's namespace cannot connect to `albums`.
  feedback: A connection is allowed if it matches any one entry of `from`.
  expect: [{connect: {from: default/experiment, to: svc/default/albums, port: 80, allowed: false}}]
  hints: ["Which entry of `from` does that Pod match?"]
- id: others-blocked
  points: 4
  goal: "`albums` accepts no other client, and no other port."
  field: spec.ingress[0].from
  feedback: The selectors in one peer must both match, while one of several peers is enough. A rule without `ports` opens all of them.
  causes:
  - when:
    - field: {kind: NetworkPolicy, name: albums, path: "spec.ingress[0].ports", absent: true}
    - count: {kind: NetworkPolicy, where: {spec.ingress: null}, equals: 0}
    text: The first rule has no `ports`, so it opens every port.
  expect:
  - connections:
      permitted: &intended
      - namespace: default
        podSelector: {matchLabels: {app: albums}}
        ingress:
        - from:
          - {namespaceSelector: {matchLabels: {partner: $(partner)}}, podSelector: {matchLabels: {role: $(role)}}}
          - {podSelector: {matchLabels: {app: web}}}
          ports: [{port: 8080}]
  hints:
  - Each dash under `from` begins a peer. Two of the three selectors belong in the same one.
  - Remove the dash before `namespaceSelector`, and add the port.
- id: clients-allowed
  points: 4
  goal: Visitors see the gallery, every agency's `$(role)` can connect, and no other traffic is restricted.
  field: spec.ingress[0].from
  after: [intruders-blocked]
  feedback: A `podSelector` without a `namespaceSelector` matches only in the policy's own namespace.
  do: [{run: 5s}]
  expect: [{gallery: 6}, {connections: {required: *intended}}]
  hints: ["`web` needs a peer of its own, without a `namespaceSelector`."]
takeaway: >-
  One dash was the difference between "and" and "or". The agencies choose the labels of their own Pods, so the namespace's label is the part
  that you can trust, as long as only you may set it.
solution: |
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: albums
  spec:
    podSelector:
      matchLabels:
        app: albums
    policyTypes: [Ingress]
    ingress:
      - from:
          - podSelector:
              matchLabels:
                role: $(role)
            namespaceSelector:
              matchLabels:
                partner: $(partner)
          - podSelector:
              matchLabels:
                app: web
        ports:
          - port: 8080
alternatives:
- description: matchExpressions can express the same condition.
  replace: ["matchLabels:\n              role: $(role)", "matchExpressions: [{key: role, operator: In, values: [$(role)]}]"]
- description: The shop's namespace can be named.
  replace: ["              app: web\n", "              app: web\n          namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: default}}\n"]
wrong_answers:
- replace: ["          namespaceSelector:", "        - namespaceSelector:"]
  fails: [intruders-blocked, others-blocked]
  misconception: A connection must match all peers of a rule.
- replace: ["              app: web\n", "              app: web\n          namespaceSelector: {}\n"]
  fails: others-blocked
  misconception: Only the shop's Pods can have the label `app=web`.
- replace: ["        - podSelector:\n            matchLabels:\n              app: web\n", ""]
  fails: clients-allowed
  misconception: Pods of the same namespace can always connect.
equivalent_mutants:
- {mutation: set metadata.name to *, reason: The name does not matter.}
- {mutation: drop spec.policyTypes*, reason: Ingress is the default.}
