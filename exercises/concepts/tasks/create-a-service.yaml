title: Give the catalog an address
variables:
  name: [catalog, stock, inventory]
  port: [8080, 3000, 9090]
task: The Pods of the Deployment `$(name)` listen on port $(port). Other Pods should reach them by name. The Pod `client` is there for your tests.
cluster: {nodes: 2, images: {registry.example/$(name): {listens: [$(port)]}}, visitors: {url: "http://$(name)"}}
setup:
- kubectl: create deployment $(name) --image=registry.example/$(name):1.0 --replicas=2
- kubectl: run client --image=busybox:1.37 -- sleep infinity
- run: 1m
files: {service.yaml: ""}
opening: [kubectl get pods --show-labels]
goals:
- goal: A Service named `$(name)` has both Pods as endpoints.
  feedback: Compare the selector in `kubectl describe service $(name)` with the labels of the Pods.
  expect:
  - count: {kind: EndpointSlice, selector: kubernetes.io/service-name=$(name), where: {"endpoints[1].conditions.ready": true}, equals: 1}
  hints:
  - Write a manifest like `service.yaml` in the lesson, or use `kubectl expose deployment`.
  - The selector must match the labels in `kubectl get pods --show-labels`.
- goal: A request from `client` to `http://$(name)`, on the default port 80, succeeds.
  after: [1]
  feedback: "`port` is what clients connect to, and `targetPort` is where the container listens."
  do: [{kubectl: {command: "exec client -- wget -qO- -T 2 http://$(name)", may_fail: true}}]
  expect: [{output: {exit: 0}}]
  hints:
  - Compare `Port` and `TargetPort` in `kubectl describe service $(name)` with the task.
  - The Service needs `port` 80 and `targetPort` $(port). Test it with `kubectl exec client -- wget -qO- http://$(name)`.
solution: kubectl expose deployment $(name) --port=80 --target-port=$(port)
walkthrough:
- fix: "`expose` copies the selector from the Deployment. `--port` is for clients, and `--target-port` is the port of the Pods."
- verify: Both Pods are endpoints, and a request succeeds.
  run: |
    kubectl describe service $(name)
    kubectl exec client -- wget -qO- http://$(name)
  shows: Endpoints:*$(port)
wrong_answers:
- answer: kubectl expose deployment $(name) --port=80
  fails: [2]
  misconception: A Service finds the port on which a container listens.
