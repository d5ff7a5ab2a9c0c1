title: Get the print orders through
type: diagnosis
variables:
  name: [printer, plotter, press]
task: >-
  `web` cannot send orders to the Service `$(name)`. The namespace denies everything except DNS by default, and that must stay. The
  file has the two policies for this connection.
given:
- apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: {name: default-deny-except-dns}
  spec:
    podSelector: {}
    policyTypes: [Ingress, Egress]
    egress:
    - to:
      - namespaceSelector:
          matchLabels: {kubernetes.io/metadata.name: kube-system}
        podSelector:
          matchLabels: {k8s-app: kube-dns}
      ports:
      - {protocol: UDP, port: 53}
      - {protocol: TCP, port: 53}
- apiVersion: v1
  kind: Pod
  metadata:
    name: $(name)
    labels: {app: print-server}
  spec:
    containers:
    - name: nginx-unprivileged
      image: nginxinc/nginx-unprivileged:1.27-alpine
      ports:
      - {name: http, containerPort: 8080}
- apiVersion: v1
  kind: Service
  metadata:
    name: $(name)
    labels: {app: $(name)}
  spec:
    selector: {app: print-server}
    ports:
    - {port: 80, targetPort: http}
setup:
- kubectl: run web --image=nginx:1.27-alpine --labels=app=web
- kubectl: run intruder -n default --image=busybox:1.37 --labels=app=intruder -- sleep infinity
- run: 1m
files:
  policies.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: web-egress
    spec:
      podSelector:
        matchLabels:
          app: web
      policyTypes:
        - Egress
      egress:
        - to:
            - podSelector:
                matchLabels:
                  app: $(name)
          ports:
            - port: 8080
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: $(name)-ingress
    spec:
      podSelector:
        matchLabels:
          app: print-server
      policyTypes:
        - Ingress
      ingress:
        - from:
            - podSelector:
                matchLabels:
                  app: web
          ports:
            - port: 80
opening:
- kubectl apply -f policies.yaml
- kubectl exec web -- nc -zv -w 2 $(name) 80
rules:
  allow:
  - {kind: NetworkPolicy, name: web-egress}
  - {kind: NetworkPolicy, name: $(name)-ingress}
goals:
- goal: "`kubectl exec web -- nc -zv -w 2 $(name) 80` succeeds."
  feedback: >-
    The client's egress and the server's ingress must both allow a connection. They see the Pod behind the Service and its port, and not the
    Service.
  do:
  - kubectl: {command: exec web -- nc -zv -w 2 $(name) 80, may_fail: true}
  expect:
  - output: {contains: open}
  hints:
  - "`kubectl describe service $(name)` shows the selector and the endpoint, with its port."
  - Each policy has one error. One uses the label of the Service, and the other its port.
- goal: Neither policy allows any other Pod or port, even if the other side would.
  after: [1]
  feedback: A rule without peers allows every Pod, and one without ports every port.
  do:
  - apply:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: goal-check}
      spec:
        podSelector:
          matchLabels: {app: intruder}
        policyTypes: [Ingress, Egress]
        ingress:
        - {}
        egress:
        - {}
  expect:
  - connect: {from: default/intruder, to: default/$(name), port: 8080, allowed: false}
  - connect: {from: default/web, to: default/intruder, port: 8080, allowed: false}
  - connect: {from: default/web, to: 198.51.100.7, port: 8080, allowed: false}
  - connect: {from: default/web, to: default/$(name), port: 9090, allowed: false}
  - connect: {from: 198.51.100.7, to: default/$(name), port: 8080, allowed: false}
  - connections:
      direction: ingress
      permitted:
      - podSelector: {matchLabels: {app: print-server}}
        ingress: [{from: [{podSelector: {matchLabels: {app: web}}}], ports: [{port: 80}, {port: 8080}, {port: http}]}]
  - connections:
      direction: egress
      permitted:
      - podSelector: {matchLabels: {app: web}}
        egress:
        - to: [{podSelector: {matchExpressions: [{key: app, operator: In, values: [print-server, $(name)]}]}}]
          ports: [{port: 80}, {port: 8080}, {port: http}]
        - ports: [{port: 53}, {port: 53, protocol: UDP}]
  hints:
  - Each rule needs exactly one peer and one port, in the same list item.
solution:
  files:
    policies.yaml: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: web-egress
      spec:
        podSelector:
          matchLabels:
            app: web
        policyTypes:
          - Egress
        egress:
          - to:
              - podSelector:
                  matchLabels:
                    app: print-server
            ports:
              - port: 8080
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: $(name)-ingress
      spec:
        podSelector:
          matchLabels:
            app: print-server
        policyTypes:
          - Ingress
        ingress:
          - from:
              - podSelector:
                  matchLabels:
                    app: web
            ports:
              - port: 8080
  run: kubectl apply -f policies.yaml
walkthrough:
- symptom: The name resolves, and then the connection times out. That is how a policy blocks.
  run: kubectl exec web -- nc -zv -w 2 $(name) 80
  shows: timed out
- diagnose: Policies see the Pod behind the Service. Note its label and its port.
  run: kubectl describe service $(name)
  shows: ["Selector:", "Endpoints:"]
- diagnose: The client's side allows another label, that of the Service.
  run: kubectl describe networkpolicy web-egress
  shows: app=$(name)
- diagnose: The server's side allows another port, that of the Service.
  run: kubectl describe networkpolicy $(name)-ingress
  shows: "To Port: 80/TCP"
- fix: Use the label and the port of the Pod on both sides.
- verify: The connection works.
  run: kubectl exec web -- nc -zv -w 2 $(name) 80
  shows: open
alternatives:
- replace: ["port: 8080", "port: http"]
  description: The name of the container port.
wrong_answers:
- replace: ["      ports:\n        - port: 8080\n---", "---"]
  fails: [2]
  misconception: It is enough that one side limits the port.
