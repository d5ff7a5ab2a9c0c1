title: The manifest from before
type: practice
variables:
  tool: [curl -f, wget -qO-]
task: >-
  The shop has been closed since `web` moved to its distroless image. Its manifest still has two habits from the old image. Correct `web.yaml`,
  and keep the image. The shop listens on port 8080, and answers `/readyz`.
stage: built-front-page
cluster: {nodes: 1}
changes:
  app/Dockerfile: {"FROM python:3.13-slim\n": "FROM python:3.13-slim AS build\n", "install -r requirements.txt\n": "install --target /libraries -r requirements.txt\nFROM gcr.io/distroless/python3-debian13:nonroot\nWORKDIR /app\nCOPY --from=build /libraries /libraries\nENV PYTHONPATH=/libraries\n"}
  web.yaml:
    "my-shop:1.0\n": "my-shop:1.0\n          command: [sh, -c, python3 -m photo_shop web]\n"
    "httpGet:\n              path: /readyz\n              port: 8080": "exec:\n              command: [sh, -c, $(tool) http://localhost:8080/readyz]"
prepare: [sleep 30]
files:
  web.yaml: {}
opening: [kubectl get pods]
rules:
  allow: [{kind: Deployment, name: web}, {rule: command}]
  limits: [{says: keep the image, rule: containers}]
goals:
- goal: Visitors see the gallery.
  feedback: Neither the container's command nor its probe can use a program that the image lacks. `kubectl describe pods` names the one that is missing.
  feedback_fields: [command, exec]
  causes:
  - when:
    - field: {kind: Deployment, name: web, path: "spec.template.spec.containers[0].command", absent: true}
    - field: {kind: Deployment, name: web, path: "spec.template.spec.containers[0].args[0]", one_of: [python, python3, sh]}
    text: The container runs the image's `ENTRYPOINT`, and `args` is only added to it. So the shop gets the name of a program as its argument.
  expect: [{gallery: 6}]
  hints:
  - Without `command`, the container runs what the image says.
  - Replace the `exec` probe with one that the kubelet performs itself.
- goal: A readiness probe still sends an HTTP request for `/readyz`.
  after: [1]
  feedback: An open port does not prove that the shop can serve a page.
  feedback_fields: [tcpSocket]
  expect: [{field: {kind: Deployment, name: web, path: "spec.template.spec.containers[0].readinessProbe.httpGet.path", equals: /readyz}}]
  hints: ["Use `httpGet`, with `path` and `port`."]
takeaway: The shop is open, and needs no tool in its image. The second mistake showed itself only after you had corrected the first, because a probe waits for a running container.
solution:
  files:
    web.yaml:
      "          command: [sh, -c, python3 -m photo_shop web]\n": ""
      "exec:\n              command: [sh, -c, $(tool) http://localhost:8080/readyz]": "httpGet:\n              path: /readyz\n              port: 8080"
  run: kubectl apply -f web.yaml
