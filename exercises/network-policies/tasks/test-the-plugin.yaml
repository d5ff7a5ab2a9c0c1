title: Test a cluster that you have inherited
type: practice
task: >-
  An auditor asks whether this cluster enforces NetworkPolicies. Find out by experiment. The namespace `probe` has the Pod `client`
  and the Service `server`, on port 80, for that purpose. The file has a policy to start from.
cluster: {nodes: 1, network_policy: false}
given:
- apiVersion: v1
  kind: Namespace
  metadata: {name: probe}
setup:
- kubectl: run server -n probe --image=nginx:1.27-alpine --labels=app=server --port=80 --expose
- kubectl: run client -n probe --image=busybox:1.37 --labels=app=client -- sleep infinity
- run: 1m
files:
  policy.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: experiment
      namespace: probe
    spec:
      podSelector: {}
      policyTypes:
        - Ingress
      ingress:
        - {}
opening:
- kubectl get pods -n probe
rules:
  allow:
  - {kind: NetworkPolicy, namespace: probe, name: experiment}
goals:
- goal: The policy `experiment` selects all Pods in `probe`, and should block every connection to them.
  feedback: A policy applies in its own namespace. An empty `podSelector` selects all Pods there, and an empty rule allows everything.
  expect:
  - field: {kind: NetworkPolicy, namespace: probe, name: experiment, path: spec.policyTypes, includes: Ingress}
  - field: {kind: NetworkPolicy, namespace: probe, name: experiment, path: spec.ingress, absent: true}
  - field: {kind: NetworkPolicy, namespace: probe, name: experiment, path: spec.podSelector.matchLabels, absent: true}
  - field: {kind: NetworkPolicy, namespace: probe, name: experiment, path: spec.podSelector.matchExpressions, absent: true}
  hints:
  - What does an empty rule allow?
  - Remove the empty rule, and apply the file.
- goal: The file `verdict.txt` contains your result, `enforced` or `ignored`.
  after: [1]
  feedback: The server accepts a policy whether or not the plugin enforces it, so only a connection from `client` to `server` on port 80 can tell.
  do:
  - shell: |
      [ "$(cat verdict.txt 2>/dev/null)" = ignored ] && echo the right verdict || echo another verdict or none
  expect:
  - output: {stdout: the right verdict}
  hints:
  - Try the connection with `kubectl exec -n probe client -- nc -zv -w 2 server 80`.
  - If it succeeds, the policy is ignored. Write your result with `echo WORD > verdict.txt`.
solution:
  files:
    policy.yaml: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: experiment
        namespace: probe
      spec:
        podSelector: {}
        policyTypes:
          - Ingress
  run: |-
    kubectl apply -f policy.yaml
    kubectl exec -n probe client -- nc -zv -w 2 server 80
    echo ignored > verdict.txt
walkthrough:
- fix: An empty rule allows everything. Without it, the policy should block every connection.
  edit: policy.yaml
  run: kubectl apply -f policy.yaml
- verify: The connection still succeeds, so nothing enforces the policy.
  run: kubectl exec -n probe client -- nc -zv -w 2 server 80
  shows: open
- fix: Write down the result.
  run: echo ignored > verdict.txt
wrong_answers:
- replace: ["podSelector: {}", "podSelector: {matchLabels: {app: nothing}}"]
  fails: [1]
  misconception: A policy that selects no Pod proves something about the plugin.
