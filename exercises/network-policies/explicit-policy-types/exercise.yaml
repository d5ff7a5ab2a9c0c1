title: Add and remove egress rules with kubectl apply
kind: build
minutes: 15
objectives:
- Update a policy whose `policyTypes` was filled in by default.
variables:
  app: [reader, worker, mailer]
  target: [cache, queue, store]
task: |
  The policy `$(app)` was created with `kubectl apply`, without `policyTypes`. Change it twice with `kubectl apply`: first from
  `restrict.yaml`, and then from `restore.yaml`. Both files start as copies of the current policy.
starter:
  restrict: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: $(app)
    spec:
      podSelector:
        matchLabels:
          app: $(app)
      ingress:
        - from:
            - podSelector: {}
  restore: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: $(app)
    spec:
      podSelector:
        matchLabels:
          app: $(app)
      ingress:
        - from:
            - podSelector: {}
opening:
- kubectl get networkpolicy $(app) -o yaml
cluster: {nodes: 2, start_delays: false}
given:
- {apiVersion: v1, kind: Namespace, metadata: {name: far}}
- apiVersion: v1
  kind: Pod
  metadata: {name: mine, labels: {app: $(app)}}
  spec: {nodeName: n1, containers: [{name: c, image: nginx}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: target, labels: {app: $(target)}}
  spec: {nodeName: n2, containers: [{name: c, image: nginx}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: other, labels: {app: other}}
  spec: {nodeName: n2, containers: [{name: c, image: nginx}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: target, namespace: far, labels: {app: $(target)}}
  spec: {nodeName: n2, containers: [{name: c, image: nginx}]}
setup:
- apply:
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: $(app)}
    spec: {podSelector: {matchLabels: {app: $(app)}}, ingress: [{from: [{podSelector: {}}]}]}
parts:
- name: restrict
  type: manifest
  kinds: [NetworkPolicy]
  until:
    expect:
    - connections:
        required: &restricted
        - podSelector: {matchLabels: {app: $(app)}}
          ingress: [{from: [{podSelector: {}}]}]
          egress: [{to: [{podSelector: {matchLabels: {app: $(target)}}}]}]
        permitted: *restricted
    announce: Egress is restricted. Now lift the restriction with `restore.yaml`.
- name: restore
  type: manifest
  kinds: [NetworkPolicy]
rules:
  strict: true
  allow: [{kind: NetworkPolicy, name: $(app)}]
wait: 0s
goals:
- id: egress-restricted
  points: 7
  goal: "**restrict:** The Pods with `app: $(app)` can connect only to those with `app: $(target)` in the same namespace, on any port and without DNS. Their ingress is unchanged."
  explanation: The first version restricts egress and leaves ingress unchanged.
  feedback: Egress rules apply only if `policyTypes` lists `Egress`.
  do:
  - delete: {kind: NetworkPolicy, name: $(app)}
  - apply:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: $(app)}
      spec: {podSelector: {matchLabels: {app: $(app)}}, ingress: [{from: [{podSelector: {}}]}]}
  - answer: {part: restrict}
  expect:
  - connections: {required: *restricted, permitted: *restricted}
  hints:
  - &hint-1 Look at the stored `policyTypes` with `kubectl get networkpolicy $(app) -o yaml`.
  - "`kubectl apply` keeps a stored default, and rules for a direction that is not listed are ignored."
  - List `Ingress` and `Egress` in `policyTypes`.
- id: egress-restored
  points: 5
  goal: "**restore:** After that, these Pods can connect to every destination again. Their ingress is still unchanged."
  after: [egress-restricted]
  explanation: The second version allows all egress and leaves ingress unchanged.
  feedback: The server fills in `policyTypes` only when it is missing. Look at the stored list.
  expect:
  - connections:
      required: [{podSelector: {matchLabels: {app: $(app)}}, ingress: [{from: [{podSelector: {}}]}]}]
      permitted: [{podSelector: {matchLabels: {app: $(app)}}, ingress: [{from: [{podSelector: {}}]}]}]
  hints:
  - *hint-1
  - A listed direction without rules denies everything. List only `Ingress`.

solution:
  restrict: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: $(app)
    spec:
      podSelector:
        matchLabels:
          app: $(app)
      policyTypes:
        - Ingress
        - Egress
      ingress:
        - from:
            - podSelector: {}
      egress:
        - to:
            - podSelector:
                matchLabels:
                  app: $(target)
  restore: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: $(app)
    spec:
      podSelector:
        matchLabels:
          app: $(app)
      policyTypes:
        - Ingress
      ingress:
        - from:
            - podSelector: {}
walkthrough:
- diagnose: The API server has stored a default. It would stay when you add an egress rule.
  run: kubectl describe networkpolicy $(app)
  shows: "Policy Types:"
- fix: "State the types in both files: first both directions, and then only ingress."
- verify: Egress is unrestricted again.
  run: kubectl describe networkpolicy $(app)
  shows: Not affecting egress
alternatives:
- description: An empty egress rule allows all egress.
  answer:
    restrict: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: $(app)}
      spec:
        podSelector: {matchLabels: {app: $(app)}}
        policyTypes: [Ingress, Egress]
        ingress: [{from: [{podSelector: {}}]}]
        egress: [{to: [{podSelector: {matchLabels: {app: $(target)}}}]}]
    restore: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: $(app)}
      spec:
        podSelector: {matchLabels: {app: $(app)}}
        policyTypes: [Ingress, Egress]
        ingress: [{from: [{podSelector: {}}]}]
        egress: [{}]
- description: kubectl apply removes a field that the previous manifest set, so the default is filled in again.
  answer:
    restrict: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: $(app)}
      spec:
        podSelector: {matchLabels: {app: $(app)}}
        policyTypes: [Ingress, Egress]
        ingress: [{from: [{podSelector: {}}]}]
        egress: [{to: [{podSelector: {matchLabels: {app: $(target)}}}]}]
    restore: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: $(app)}
      spec: {podSelector: {matchLabels: {app: $(app)}}, ingress: [{from: [{podSelector: {}}]}]}
wrong_answers:
- misconception: Adding an egress rule is enough to enforce it.
  fails: egress-restricted
  answer:
    restrict: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: $(app)}
      spec:
        podSelector: {matchLabels: {app: $(app)}}
        ingress: [{from: [{podSelector: {}}]}]
        egress: [{to: [{podSelector: {matchLabels: {app: $(target)}}}]}]
    restore: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: $(app)}
      spec: {podSelector: {matchLabels: {app: $(app)}}, ingress: [{from: [{podSelector: {}}]}]}
- misconception: policyTypes needs to list only the new direction.
  fails: egress-restricted
  answer:
    restrict: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: $(app)}
      spec:
        podSelector: {matchLabels: {app: $(app)}}
        policyTypes: [Egress]
        ingress: [{from: [{podSelector: {}}]}]
        egress: [{to: [{podSelector: {matchLabels: {app: $(target)}}}]}]
    restore: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: $(app)}
      spec:
        podSelector: {matchLabels: {app: $(app)}}
        policyTypes: [Ingress]
        ingress: [{from: [{podSelector: {}}]}]
- misconception: Removing the egress rules removes the isolation.
  fails: egress-restored
  answer:
    restrict: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: $(app)}
      spec:
        podSelector: {matchLabels: {app: $(app)}}
        policyTypes: [Ingress, Egress]
        ingress: [{from: [{podSelector: {}}]}]
        egress: [{to: [{podSelector: {matchLabels: {app: $(target)}}}]}]
    restore: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: $(app)}
      spec:
        podSelector: {matchLabels: {app: $(app)}}
        policyTypes: [Ingress, Egress]
        ingress: [{from: [{podSelector: {}}]}]
equivalent_mutants:
- {part: restore, mutation: drop spec.policyTypes*, reason: The default value is the same.}
