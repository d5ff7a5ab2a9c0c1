title: "Incident: the gallery is unreachable"
type: diagnosis
variables:
  name: [gallery, showroom, portfolio]
  port: [8080, 8000, 3000]
  fault:
  - name: probe-port
    image: nginx:1.27
    ports: {container: 80, probe: $(port)}
    selects: $(name)
    kind: deployment
    patch: '{"template": {"spec": {"containers": [{"name": "nginx", "readinessProbe": {"httpGet": {"port": 80}}}]}}}'
  - name: target-port
    image: nginxinc/nginx-unprivileged:1.27-alpine
    ports: {container: 8080, probe: 8080}
    selects: $(name)
    kind: service
    patch: '{"ports": [{"port": 80, "targetPort": 8080}]}'
  - name: selector
    image: nginx:1.27
    ports: {container: 80, probe: 80}
    selects: $(name)-v1
    kind: service
    patch: '{"selector": {"app": "$(name)"}}'
task: Since this morning's release, requests to the Service `$(name)` fail. The Pod `client` has curl.
cluster: {nodes: 2, visitors: {url: "http://$(name)"}}
given:
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: $(name)}
  spec:
    replicas: 2
    selector: {matchLabels: {app: $(name)}}
    template:
      metadata: {labels: {app: $(name)}}
      spec:
        containers:
        - name: nginx
          image: $(fault.image)
          ports: [{containerPort: $(fault.ports.container)}]
          readinessProbe: {httpGet: {path: /, port: $(fault.ports.probe)}}
- apiVersion: v1
  kind: Service
  metadata: {name: $(name)}
  spec: {selector: {app: $(fault.selects)}, ports: [{port: 80}]}
setup:
- kubectl: run client --image=curlimages/curl:8.11.1 --command -- sleep infinity
- run: 2m
rules:
  allow:
  - {kind: Deployment, name: $(name), fields: ["spec.template.spec.containers[0].readinessProbe", spec.template.metadata.annotations]}
  - {kind: Service, name: $(name), fields: [spec.selector, spec.ports]}
  - {kind: Pod}
goals:
- goal: "`client` gets a page from `http://$(name)`."
  feedback: >-
    A Service forwards to the `targetPort` of the ready Pods that its selector matches. Follow the request from `kubectl describe service
    $(name)` to the Pods.
  do: [{shell: "kubectl exec client -- curl -sSf -m 5 http://$(name) 2>&1 || true"}]
  expect: [{output: {contains: Welcome to nginx}}]
  hints:
  - "Follow the request: read the endpoints in `kubectl describe service $(name)`, and then `kubectl get pods --show-labels`."
  - when: probe-port
    hint: Compare the port of the readiness probe with the port of the container, in `kubectl edit deployment $(name)`.
  - when: target-port
    hint: The endpoints must have the port of the container. Correct `targetPort` with `kubectl edit service $(name)`.
  - when: selector
    hint: The selector matches no Pod. Correct it with `kubectl edit service $(name)`.
- goal: The Pods still get traffic only after an HTTP request for `/` has succeeded.
  after: [1]
  feedback: Without an HTTP readiness probe, a Pod gets traffic even if its server does not respond.
  expect: [{field: {kind: Deployment, name: $(name), path: "spec.template.spec.containers[0].readinessProbe.httpGet.path", equals: /}}]
  hints:
  - Keep the readiness probe, with an `httpGet` for `/`.
solution: |
  kubectl patch $(fault.kind) $(name) -p '{"spec": $(fault.patch)}'
walkthrough:
- symptom: Reproduce the failure first. The name resolves, but nothing accepts the connection.
  run: kubectl exec client -- curl -sS -m 5 http://$(name)
  shows: "curl: (7)"
- diagnose: Follow the request to the Service. Does it have endpoints, and with which port?
  run: kubectl describe service $(name)
  shows: ["Selector:", "Endpoints:"]
- diagnose: There are none. The Pods have the right label, but are not ready.
  when: probe-port
  run: kubectl get pods --show-labels
  shows: 0/1
- diagnose: The readiness probe asks on another port than that of the container.
  when: probe-port
  run: kubectl describe deployment $(name)
  shows: ["Port: 80/TCP", "Readiness:"]
- fix: Correct the probe. Removing it would also send requests to Pods that cannot answer.
  when: probe-port
  run: kubectl edit deployment $(name)
  replace:
    "port: $(port)": "port: 80"
- diagnose: Both Pods are endpoints, with port 80. But the container of this release listens on another port.
  when: target-port
  run: kubectl describe deployment $(name)
  shows: "Port: 8080/TCP"
- fix: Send the requests to that port. Clients keep using port 80.
  when: target-port
  run: kubectl edit service $(name)
  replace:
    "targetPort: 80": "targetPort: 8080"
- diagnose: There are none. The Pods are ready, but their label differs from the selector.
  when: selector
  run: kubectl get pods --show-labels
  shows: app=$(name)
- fix: Select the label that the Pods have.
  when: selector
  run: kubectl edit service $(name)
  replace:
    "app: $(name)-v1": "app: $(name)"
- verify: Repeat the request that failed.
  run: kubectl exec client -- curl -sS -m 5 http://$(name)
  shows: <title>Welcome
wrong_answers:
- {answer: kubectl rollout restart deployment $(name), fails: [1], misconception: A restart corrects a setting.}
