title: "Incident: the gallery is unreachable"
diagnosis: true
variables:
  name: [gallery, showroom, portfolio]
  port: [8080, 8000, 3000]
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
          image: nginx:1.27
          ports: [{containerPort: 80}]
          readinessProbe: {httpGet: {path: /, port: $(port)}}
- apiVersion: v1
  kind: Service
  metadata: {name: $(name)}
  spec: {selector: {app: $(name)}, ports: [{port: 80}]}
setup:
- kubectl: run client --image=curlimages/curl:8.11.1 --command -- sleep infinity
- run: 2m
rules:
  allow:
  - {kind: Deployment, name: $(name), fields: ["spec.template.spec.containers[0].readinessProbe", spec.template.metadata.annotations]}
  - {kind: Pod}
goals:
- goal: "`client` gets a page from `http://$(name)`."
  feedback: Does the Service have ready endpoints? If not, the Pods' events say why.
  do: [{shell: "kubectl exec client -- curl -sSf -m 5 http://$(name) 2>&1 || true"}]
  expect: [{output: {contains: Welcome to nginx}}]
  hints:
  - Look at the column `READY` of `kubectl get pods`, and then at `kubectl events --types=Warning`.
  - Compare the port of the readiness probe with the port of the container, in `kubectl edit deployment $(name)`.
- goal: The Pods still get traffic only after an HTTP request for `/` has succeeded.
  after: [1]
  feedback: A fix must keep the purpose of the object.
  expect: [{field: {kind: Deployment, name: $(name), path: "spec.template.spec.containers[0].readinessProbe.httpGet.path", equals: /}}]
  hints:
  - Keep the readiness probe, with an `httpGet` for `/`.
solution: |
  kubectl patch deployment $(name) -p '{"spec": {"template": {"spec": {"containers": [{"name": "nginx", "readinessProbe": {"httpGet": {"port": 80}}}]}}}}'
wrong_answers:
- {answer: kubectl rollout restart deployment $(name), fails: [1], misconception: A restart corrects a setting.}
