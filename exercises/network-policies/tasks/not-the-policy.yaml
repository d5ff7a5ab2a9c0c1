title: Is it the policy?
type: diagnosis
variables:
  name: [albums, catalog, library]
task: >-
  Since the policies were introduced, they are blamed for everything. Now `web` cannot reach `$(name)`, and a colleague wants to delete
  them all. Read the error first.
given:
- apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: {name: default-deny}
  spec:
    podSelector: {}
    policyTypes: [Ingress]
- apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: {name: $(name)}
  spec:
    podSelector:
      matchLabels: {app: $(name)}
    policyTypes: [Ingress]
    ingress:
    - from:
      - podSelector:
          matchLabels: {app: web}
      ports:
      - {port: 8080}
setup:
- kubectl: run web --image=nginx:1.27-alpine --labels=app=web
- kubectl: run $(name) --image=nginxinc/nginx-unprivileged:1.27-alpine --labels=app=$(name)
- run: 1m
files:
  service.yaml: |
    apiVersion: v1
    kind: Service
    metadata:
      name: $(name)
    spec:
      selector:
        app: $(name)
        version: v2
      ports:
        - port: 80
          targetPort: 8080
opening:
- kubectl apply -f service.yaml
- kubectl exec web -- nc -zv -w 2 $(name) 80
rules:
  allow:
  - kind: Pod
    name: $(name)
    fields: [metadata.labels]
goals:
- goal: "`kubectl exec web -- nc -zv -w 2 $(name) 80` succeeds."
  feedback: A policy drops packets, which looks like a timeout. A refused connection or an unknown name has another cause.
  do:
  - kubectl: {command: exec web -- nc -zv -w 2 $(name) 80, may_fail: true}
  expect:
  - output: {contains: open}
  hints:
  - A dropped packet causes a timeout. This error is a reply.
  - Does the Service have an endpoint? Compare its selector with the labels of the Pod.
solution:
  files:
    service.yaml: |
      apiVersion: v1
      kind: Service
      metadata:
        name: $(name)
      spec:
        selector:
          app: $(name)
        ports:
          - port: 80
            targetPort: 8080
  run: kubectl apply -f service.yaml
walkthrough:
- symptom: A policy drops packets, which causes a timeout. A refusal is a reply, so look elsewhere.
  run: kubectl exec web -- nc -zv -w 2 $(name) 80
  shows: refused
- diagnose: A Service without endpoints refuses connections.
  run: kubectl describe service $(name)
  shows: ["Selector:", "Endpoints:"]
- diagnose: A Pod must have all labels of the selector, and this one has no `version`.
  run: kubectl get pods --show-labels
  shows: app=$(name)
- fix: Remove that label from the selector.
- verify: The connection works, with all policies in place.
  run: kubectl exec web -- nc -zv -w 2 $(name) 80
  shows: open
