title: Repair a Service
diagnosis: true
variables:
  name: [web, storefront, frontend]
  typo: [wbe, front, website]
  fault:
  - name: selector
    container: --image=nginx:1.27
    service: --port=80 --selector=app=$(typo)
    patch: '{"selector": {"app": "$(name)"}}'
  - name: target-port
    container: --image=nginxinc/nginx-unprivileged:1.27-alpine --port=8080
    service: --port=80 --target-port=80
    patch: '{"ports": [{"port": 80, "targetPort": 8080}]}'
  - name: port
    container: --image=nginx:1.27 --port=80
    service: --port=8080 --target-port=80
    patch: '{"ports": [{"port": 80, "targetPort": 80}]}'
task: The front page is running, but `kubectl exec client -- wget -qO- http://$(name)` fails. Correct the Service, and leave the Pods as they are.
cluster: {nodes: 2, visitors: {url: "http://$(name)"}}
setup:
- kubectl: create deployment $(name) $(fault.container) --replicas=2
- kubectl: expose deployment $(name) $(fault.service)
- kubectl: run client --image=busybox:1.37 -- sleep infinity
- run: 1m
rules:
  allow: [{kind: Service, name: $(name)}]
goals:
- goal: "`http://$(name)` returns the nginx welcome page to `client`."
  feedback: Follow the request through `kubectl describe service $(name)`.
  do: [{kubectl: {command: "exec client -- wget -qO- -T 2 http://$(name)", may_fail: true}}]
  expect: [{output: {contains: Welcome to nginx}}]
  hints:
  - Compare the selector and the ports in `kubectl describe service $(name)` with the labels and the port of the Pods.
  - when: selector
    hint: The selector matches no Pod. Correct it with `kubectl edit service $(name)`.
  - when: target-port
    hint: "`targetPort` must be the port of the container. Correct it with `kubectl edit service $(name)`."
  - when: port
    hint: A URL without a port means port 80. Correct `port` with `kubectl edit service $(name)`.
solution: |
  kubectl patch service $(name) --type=merge -p '{"spec": $(fault.patch)}'
walkthrough:
- symptom: The name of the Service resolves, but the request gets no page.
  run: kubectl exec client -- wget -qO- -T 2 http://$(name)
  shows: "wget:"
- diagnose: The Service has no endpoints, so its selector matches no ready Pod.
  when: selector
  run: kubectl describe service $(name)
  shows: ["Selector:", "Endpoints:"]
- diagnose: The Pods are ready, but have another label.
  when: selector
  run: kubectl get pods --show-labels
  shows: app=$(name)
- fix: Select the label that the Pods have.
  when: selector
  run: kubectl edit service $(name)
  replace:
    "app: $(typo)\n": "app: $(name)\n"
- diagnose: The Service has endpoints, so the selector is right. It sends requests to port 80 of the Pods.
  when: target-port
  run: kubectl describe service $(name)
  shows: ["TargetPort:", "Endpoints:"]
- diagnose: The container uses another port.
  when: target-port
  run: kubectl describe deployment $(name)
  shows: "Port: 8080"
- fix: "`port` is for clients, and `targetPort` is the port of the container."
  when: target-port
  run: kubectl edit service $(name)
  replace:
    "targetPort: 80": "targetPort: 8080"
- diagnose: The endpoints are right. But the Service accepts requests on port 8080, and a URL without a port means 80.
  when: port
  run: kubectl describe service $(name)
  shows: ["Port:*8080", "Endpoints:"]
- fix: "`port` is what clients connect to."
  when: port
  run: kubectl edit service $(name)
  replace:
    "port: 8080": "port: 80"
- verify: The same request now returns the page.
  run: kubectl exec client -- wget -qO- -T 2 http://$(name)
  shows: <title>Welcome
