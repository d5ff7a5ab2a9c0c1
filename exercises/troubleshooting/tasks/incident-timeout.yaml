title: "Incident: the checkout times out"
type: diagnosis
variables:
  name: [prices, rates, quotes]
task: The Pod `checkout` gets no response from `http://$(name)`. The policy that protects `$(name)` should admit `checkout` and nobody else. The Pods `checkout` and `blog` have curl.
given:
- apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: {name: $(name)}
  spec:
    podSelector: {matchLabels: {app: $(name)}}
    ingress:
    - from: [{podSelector: {matchLabels: {app: checkout}}}]
      ports: [{port: 80}]
setup:
- kubectl: run $(name) --image=registry.example/$(name):1 --labels=app=$(name) --port=8080
- kubectl: expose pod $(name) --port=80 --target-port=8080
- kubectl: run checkout --image=curlimages/curl:8.11.1 --labels=app=checkout --command -- sleep infinity
- kubectl: run blog --image=curlimages/curl:8.11.1 --labels=app=blog --command -- sleep infinity
- run: 1m
cluster:
  nodes: 2
  images: {"registry.example/$(name):1": {listens: [8080]}}
rules:
  allow: [{kind: NetworkPolicy}]
goals:
- goal: "`checkout` gets a response from `http://$(name)`."
  feedback: A timeout suggests dropped packets. A policy sees the labels of the Pods, and the port on which a packet arrives at the Pod.
  do: [{shell: "kubectl exec checkout -- curl -sS -m 5 -o /dev/null -w 'status %{http_code}' http://$(name) 2>&1 || true"}]
  expect: [{output: {contains: status 200}}]
  hints:
  - Compare `kubectl describe service $(name)` with `kubectl describe networkpolicy $(name)`.
  - A policy sees the port of the Pod, not the port of the Service.
- goal: No other Pod can connect to `$(name)`, and no port that it does not use has been opened.
  after: [1]
  feedback: Without the policy, or with a rule that has no peers or no ports, more than `checkout` gets in.
  expect:
  - connections:
      permitted:
      - podSelector: {matchLabels: {app: $(name)}}
        ingress: [{from: [{podSelector: {matchLabels: {app: checkout}}}], ports: [{port: 80}, {port: 8080}]}]
  hints:
  - Keep the policy and its peer. Replace the wrong port instead of adding one.
solution: |
  kubectl patch networkpolicy $(name) --type=json -p '[{"op": "replace", "path": "/spec/ingress/0/ports/0/port", "value": 8080}]'
walkthrough:
- symptom: A timeout suggests that a policy drops the packets.
  run: kubectl exec checkout -- curl -sS -m 5 http://$(name)
  shows: "curl: (28)"
- diagnose: The policy admits `checkout` on port 80.
  run: kubectl describe networkpolicy $(name)
  shows: ["To Port:", "app=checkout"]
- diagnose: But a policy sees the connection after the Service has translated it to the port of the Pod.
  run: kubectl describe service $(name)
  shows: "TargetPort:"
- fix: Allow the port of the Pod instead.
  run: kubectl edit networkpolicy $(name)
  replace:
    "port: 80": "port: 8080"
- verify: "`checkout` gets a response, and `blog` still does not."
  run: |
    kubectl exec checkout -- curl -sSi -m 5 http://$(name)
    kubectl exec blog -- curl -sS -m 5 http://$(name)
  shows: ["200 OK", "curl: (28)"]
wrong_answers:
- {answer: kubectl delete networkpolicy $(name), fails: [2], misconception: A fix only has to remove the symptom.}
