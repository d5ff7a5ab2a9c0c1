title: Repair a Service
diagnosis: true
variables:
  name: [web, storefront, frontend]
  typo: [wbe, front, website]
task: The front page is running, but `kubectl exec client -- wget -qO- http://$(name)` fails. Correct the Service, and leave the Pods as they are.
cluster: {nodes: 2, visitors: {url: "http://$(name)"}}
setup:
- kubectl: create deployment $(name) --image=nginx:1.27 --replicas=2
- kubectl: expose deployment $(name) --port=80 --selector=app=$(typo)
- kubectl: run client --image=busybox:1.37 -- sleep infinity
- run: 1m
rules:
  allow: [{kind: Service, name: $(name)}]
goals:
- goal: "`http://$(name)` returns the nginx welcome page to `client`."
  feedback: Does the Service have endpoints?
  do: [{kubectl: {command: "exec client -- wget -qO- -T 2 http://$(name)", may_fail: true}}]
  expect: [{output: {contains: Welcome to nginx}}]
  hints:
  - Compare `kubectl describe service $(name)` with `kubectl get pods --show-labels`.
  - Correct the selector with `kubectl edit service $(name)`.
solution: kubectl set selector service $(name) app=$(name)
