title: Repair a command after a migration
diagnosis: true
variables:
  name: [prints, posters, canvases]
task: Somebody changed the base image of this Dockerfile to distroless, and now the Pod `$(name)` crashes. Correct the Dockerfile, build it as `$(name):2`, and update the Pod.
cluster: {nodes: 1}
image_tag: $(name):2
files:
  Dockerfile: |
    FROM gcr.io/distroless/nodejs24-debian13:nonroot
    WORKDIR /app
    COPY server.js ./
    CMD node server.js
  server.js: |
    const http = require("http");

    http.createServer((request, response) => response.end("Order $(name) here\n")).listen(8080);
opening: ["docker build -q -t $(name):1 .", "kubectl run $(name) --image=$(name):1", sleep 20, kubectl get pods]
goals:
- goal: The Pod `$(name)` is ready, with the distroless image `$(name):2`.
  feedback: >-
    The container runs the image's ENTRYPOINT with CMD as its arguments, and the shell form of CMD begins with `/bin/sh -c`. Read `kubectl logs
    $(name)`.
  do: [{shell: "docker history $(name):2 2>&1 || true"}]
  expect:
  - output: {contains: distroless}
  - field: {kind: Pod, name: $(name), path: "spec.containers[0].image", equals: "$(name):2"}
  - condition: {kind: Pod, name: $(name), type: Ready}
  hints:
  - "`kubectl logs $(name)` shows which script Node.js tried to run."
  - "The last line has two problems: its form, and its first word."
  - Use the exec form with only the script. After the build, run `kubectl set image pod/$(name) $(name)=$(name):2`.
- goal: That image also starts in a Pod that sets no command or arguments.
  after: [1]
  feedback: A Pod's `command` and `args` replace those of the image only for that Pod. Look at the `CMD` line of the Dockerfile.
  do:
  - kubectl: run check --image=$(name):2
  - run: 30s
  expect:
  - container: {pod: check, container: check, state: running, restarts: 0}
  hints:
  - Correct `CMD` in the Dockerfile, and not the command of the Pod.
solution:
  files:
    Dockerfile: |
      FROM gcr.io/distroless/nodejs24-debian13:nonroot
      WORKDIR /app
      COPY server.js ./
      CMD ["server.js"]
  run: |
    docker build -q -t $(name):2 .
    kubectl set image pod/$(name) $(name)=$(name):2
walkthrough:
- symptom: The container starts and ends.
  run: kubectl get pods
  shows: 0/1
- diagnose: >-
    Node.js tries to load `/bin/sh` as a script. The base image already starts Node.js, and the shell form of `CMD` passes it `/bin/sh
    -c`.
  run: kubectl logs $(name)
  shows: /bin/sh
- fix: Use the exec form, with only the script.
- verify: The Pod is ready.
  run: kubectl get pods
  shows: 1/1 Running
wrong_answers:
- answer: |
    docker build -q -t $(name):2 .
    kubectl delete pod $(name)
    kubectl run $(name) --image=$(name):2 -- server.js
  fails: [2]
  misconception: Arguments in one Pod repair the image.
