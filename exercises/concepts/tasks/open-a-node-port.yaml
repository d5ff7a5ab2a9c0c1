title: Open a node port
variables:
  name: [web, storefront, frontend]
  port: [30080, 30443, 31000]
task: The shop's own load balancer will forward to port $(port) of the nodes. Make the Service `$(name)` available there.
setup:
- kubectl: create deployment $(name) --image=nginx:1.27 --replicas=2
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
      ports:
        - port: 80
opening: [kubectl apply -f service.yaml, kubectl get nodes -o wide]
goals:
- goal: "`curl http://172.18.0.2:$(port)`, a request to a node, returns the nginx welcome page."
  feedback: Look at the columns `TYPE` and `PORT(S)` of `kubectl get service $(name)`.
  do: [{shell: "curl -sS -m 2 http://172.18.0.2:$(port) 2>&1 || true"}]
  expect: [{output: {contains: Welcome to nginx}}]
  hints:
  - Read `TYPE` in `kubectl get services`. Which type opens a port on every node?
  - "Add `type: NodePort` to `spec`, and `nodePort` to the item in `ports`."
solution:
  files:
    service.yaml: |
      apiVersion: v1
      kind: Service
      metadata:
        name: $(name)
      spec:
        type: NodePort
        selector:
          app: $(name)
        ports:
          - port: 80
            nodePort: $(port)
  run: kubectl apply -f service.yaml
walkthrough:
- fix: The type `NodePort` opens a port on every node. Without `nodePort`, Kubernetes would choose the number.
- verify: A request to a node reaches nginx.
  run: curl -s http://172.18.0.2:$(port)
  shows: <title>Welcome
