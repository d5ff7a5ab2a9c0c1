title: Allow the target port of a Service
kind: repair
minutes: 10
objectives:
- Use the Pod's port, not the Service's port, in a rule.
- Use a named port.
variables:
  app: [catalog, search, basket]
  old: [8080, 3000, 5000]
  new: [9090, 4000, 6060]
task: |
  The Service `$(app)` listens on port 80 and forwards to the container port named `http` of the Pods with the label `app: $(app)`.
  That port is $(old) in version 1 and $(new) in version 2, and both versions are running. The Pods also have an administration
  port, 9999.

  The current policy blocks every request.
starter: |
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
          - podSelector:
              matchLabels:
                app: frontend
        ports:
          - port: 80
opening:
- kubectl apply -f answer.yaml
- kubectl get pods,services --show-labels
cluster: {nodes: 2, start_delays: false}
given:
- apiVersion: v1
  kind: Pod
  metadata: {name: frontend, labels: {app: frontend}}
  spec: {nodeName: n1, containers: [{name: c, image: nginx}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: stranger, labels: {app: stranger}}
  spec: {nodeName: n1, containers: [{name: c, image: nginx}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: one, labels: {app: $(app), release: '1'}}
  spec:
    nodeName: n2
    containers:
    - name: c
      image: registry.example/$(app):1
      ports: [{name: http, containerPort: $(old)}, {name: admin, containerPort: 9999}]
- apiVersion: v1
  kind: Pod
  metadata: {name: two, labels: {app: $(app), release: '2'}}
  spec:
    nodeName: n2
    containers:
    - name: c
      image: registry.example/$(app):2
      ports: [{name: http, containerPort: $(new)}, {name: admin, containerPort: 9999}]
- apiVersion: v1
  kind: Service
  metadata: {name: $(app)}
  spec: {selector: {app: $(app)}, ports: [{port: 80, targetPort: http}]}
parts:
- type: manifest
  kinds: [NetworkPolicy]
rules:
  strict: true
wait: 0s
goals:
- id: both-versions
  points: 5
  goal: "The Pods with `app: frontend` in the same namespace can reach both versions."
  field: spec.ingress[0].ports
  explanation: The frontend can reach both versions.
  feedback: A policy sees the port on which a connection arrives at the Pod, and not that of the Service.
  expect:
  - connect: {from: default/frontend, to: svc/default/$(app), port: 80, allowed: true}
  - connect: {from: default/frontend, to: default/one, port: $(old), allowed: true}
  - connect: {from: default/frontend, to: default/two, port: $(new), allowed: true}
  hints:
  - Policies see a connection after the Service has translated its address and port.
  - &hint-1 A rule can refer to a container port by its name.
  - &hint-2 "Write `port: http`."
- id: others-blocked
  points: 4
  goal: The Pods of `$(app)` accept no other client and no other port. Other Pods are not isolated.
  field: spec.ingress[0]
  after: [both-versions]
  explanation: Other clients and the administration port are blocked.
  feedback: A rule without peers allows every client, and one without ports every port.
  expect:
  - connect: {from: default/frontend, to: default/one, port: 9999, allowed: false}
  - connect: {from: default/frontend, to: default/two, port: 9999, allowed: false}
  - connect: {from: default/stranger, to: default/one, port: $(old), allowed: false}
  - connect: {from: default/stranger, to: default/two, port: $(new), allowed: false}
  - connect: {from: 203.0.113.7, to: default/two, port: $(new), allowed: false}
  - connect: {from: default/stranger, to: default/frontend, port: 80, allowed: true}
  - connections:
      permitted:
      - podSelector: {matchLabels: {app: $(app)}}
        ingress:
        - from: [{podSelector: {matchLabels: {app: frontend}}}]
          ports: [{port: http}, {port: $(old)}, {port: $(new)}]
  hints:
  - Keep both `from` and `ports` in one rule, and keep the original `podSelector`.
- id: future-versions
  points: 3
  goal: The policy also works for a later version whose `http` port has another number, and it restricts no other traffic.
  field: spec.ingress[0].ports
  after: [both-versions]
  explanation: The policy also works for a version with another port number.
  feedback: The policy must allow exactly the port named http, whichever number it has, and restrict nothing else.
  do:
  - create:
      apiVersion: v1
      kind: Pod
      metadata: {name: three, labels: {app: $(app), release: '3'}}
      spec:
        nodeName: n1
        containers: [{name: c, image: 'registry.example/$(app):3', ports: [{name: http, containerPort: 12345}]}]
  expect:
  - connect: {from: default/frontend, to: default/three, port: 12345, allowed: true}
  - connect: {from: default/frontend, to: default/three, port: $(old), allowed: false}
  - connections:
      required:
      - podSelector: {matchLabels: {app: $(app)}}
        ingress: [{from: [{podSelector: {matchLabels: {app: frontend}}}], ports: [{port: http}]}]
      permitted:
      - podSelector: {matchLabels: {app: $(app)}}
        ingress: [{from: [{podSelector: {matchLabels: {app: frontend}}}], ports: [{port: http}]}]
  hints:
  - *hint-1
  - *hint-2

solution: |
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
          - podSelector:
              matchLabels:
                app: frontend
        ports:
          - port: http
walkthrough:
- diagnose: The policy allows port 80, but it sees the ports of the Pods.
  run: kubectl describe service $(app)
  shows: ["TargetPort:", "Endpoints:"]
- fix: A name is looked up in each Pod, so it fits every version.
- verify: The rule has the name.
  run: kubectl describe networkpolicy $(app)
  shows: http/TCP
alternatives:
- description: TCP can be stated explicitly.
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: $(app)}
    spec:
      podSelector: {matchLabels: {app: $(app)}}
      policyTypes: [Ingress]
      ingress: [{from: [{podSelector: {matchLabels: {app: frontend}}}], ports: [{protocol: TCP, port: http}]}]
- description: The peer can name the policy's own namespace.
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: $(app)}
    spec:
      podSelector: {matchLabels: {app: $(app)}}
      policyTypes: [Ingress]
      ingress:
      - {from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: default}}, podSelector: {matchLabels: {app: frontend}}}], ports: [{port: http}]}
wrong_answers:
- misconception: All Pods of a Service use the same port number.
  fails: both-versions
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: $(app)}
    spec:
      podSelector: {matchLabels: {app: $(app)}}
      policyTypes: [Ingress]
      ingress: [{from: [{podSelector: {matchLabels: {app: frontend}}}], ports: [{port: $(old)}]}]
- misconception: A rule without ports allows only the ports of the Service.
  fails: [others-blocked, future-versions]
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: $(app)}
    spec:
      podSelector: {matchLabels: {app: $(app)}}
      policyTypes: [Ingress]
      ingress: [{from: [{podSelector: {matchLabels: {app: frontend}}}]}]
- misconception: The rule needs the Service's port as well.
  fails: [others-blocked, future-versions]
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: $(app)}
    spec:
      podSelector: {matchLabels: {app: $(app)}}
      policyTypes: [Ingress]
      ingress: [{from: [{podSelector: {matchLabels: {app: frontend}}}], ports: [{port: http}, {port: 80}]}]
- misconception: Listing the current port numbers is enough.
  fails: future-versions
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: $(app)}
    spec:
      podSelector: {matchLabels: {app: $(app)}}
      policyTypes: [Ingress]
      ingress: [{from: [{podSelector: {matchLabels: {app: frontend}}}], ports: [{port: $(old)}, {port: $(new)}]}]
equivalent_mutants:
- {mutation: '*set metadata.name to *', reason: The name of the object does not matter.}
- {mutation: drop spec.policyTypes*, reason: The default value is the same.}
