title: Migrate prints to distroless
minutes: 20
variables:
  name: [prints, posters, canvases]
task: The cluster refuses to start the Pod in `pod.yaml`, and the security team wants an image without a shell. Rewrite the Dockerfile. Build it with `docker build -t $(name):lab .`, and test it with `kubectl replace --force -f pod.yaml`.
cluster: {nodes: 1}
image_tag: $(name):lab
files:
  Dockerfile: |
    FROM node:24-slim
    WORKDIR /app
    COPY . .
    RUN npm install
    CMD node server.js
  pod.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: $(name)
    spec:
      containers:
        - name: $(name)
          image: $(name):lab
          securityContext:
            runAsNonRoot: true
          readinessProbe:
            httpGet:
              path: /
              port: 8080
  server.js: |
    const express = require("express");

    const app = express();
    app.get("/", (request, response) => response.send("Order $(name) here\n"));
    app.listen(8080);
  package.json: |
    {
      "name": "$(name)",
      "dependencies": {
        "express": "^5.1.0"
      },
      "devDependencies": {
        "eslint": "^9.0.0"
      }
    }
opening: ["docker build -q -t $(name):lab .", kubectl apply -f pod.yaml, sleep 10, kubectl get pods]
goals:
- goal: The Pod `$(name)` is ready, and still has `runAsNonRoot`.
  feedback: Read the Pod's events, and then its log. Check the user, the copied files and the command.
  expect:
  - condition: {kind: Pod, name: $(name), type: Ready}
  - field: {kind: Pod, name: $(name), path: "spec.containers[0].securityContext.runAsNonRoot", equals: true}
  hints:
  - "`kubectl describe pod $(name)` says why the container does not run."
  - &hint-1 The final stage starts from `gcr.io/distroless/nodejs24-debian13:nonroot`, and needs `node_modules` and `server.js`.
  - That base image starts Node.js itself, so `CMD` names only the script, in the exec form.
- goal: Its container has no shell.
  after: [1]
  feedback: Only the last stage becomes the image.
  do: [{shell: kubectl exec $(name) -- sh -c true 2>&1 || true}]
  expect: [{output: {contains: executable file not found}}]
  hints:
  - The last `FROM` decides whether the image has a shell.
  - *hint-1
- goal: The image has `express`, but not the development dependency `eslint`.
  after: [1]
  feedback: By default, `npm install` installs both kinds of dependencies.
  do: [{shell: "kubectl debug $(name) -i -q --image=busybox:1.37 --profile=general --target=$(name) -- sh -c 'ls /proc/1/root/*/node_modules /proc/1/root/*/*/node_modules /proc/1/root/usr/src/*/node_modules 2>/dev/null' 2>&1 || true"}]
  expect: [{output: {contains: express}}, {output: {not_contains: eslint}}]
  hints:
  - By default, npm also installs the development dependencies.
  - &hint-2 Use a build stage that copies only `package.json` and runs `npm install --omit=dev`.
- goal: An edit of `server.js` does not repeat `npm install`.
  feedback: What is copied before the installation?
  do:
  - shell: |
      docker build -q . > /dev/null 2>&1
      echo '// edited by the check' >> server.js
      docker build --progress=plain . 2>&1 | grep -A 2 'RUN npm' || true
  expect: [{output: {contains: CACHED}}]
  hints:
  - A step runs again if any file that was copied before it has changed.
  - *hint-2
solution:
  files:
    Dockerfile: |
      # The build stage. AS gives it a name.
      FROM node:24-slim AS build
      WORKDIR /app
      COPY package.json ./
      RUN npm install --omit=dev

      # The final stage. Use the same Node.js version as in the build stage.
      FROM gcr.io/distroless/nodejs24-debian13:nonroot
      WORKDIR /app
      COPY --from=build /app/node_modules ./node_modules
      COPY package.json server.js ./
      # The base image starts Node.js, so CMD names only the script.
      CMD ["server.js"]
  run: |
    docker build -q -t $(name):lab .
    kubectl replace --force -f pod.yaml
walkthrough:
- symptom: The Pod requires an unprivileged user, and the image runs as root.
  run: kubectl describe pod $(name)
  shows: runAsNonRoot
- fix: >-
    The first stage installs the production dependencies from `package.json` alone, so it stays in the cache. The final stage has no
    shell and does not run as root.
- verify: The container has no shell.
  run: |
    kubectl exec $(name) -- sh -c true
  shows: not found
- verify: The Pod is ready.
  run: kubectl get pods
  shows: 1/1 Running
