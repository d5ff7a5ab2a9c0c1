title: Complete a multi-stage build
variables:
  name: [prints, posters, canvases]
  stage: [dependencies, modules, installer]
task: The final stage of this Dockerfile is unfinished, so its container crashes. Complete it, and build it with `docker build -t $(name):1 .`
cluster: {nodes: 1}
image_tag: $(name):1
files:
  Dockerfile: |
    FROM node:24-slim AS $(stage)
    WORKDIR /build
    COPY package.json ./
    RUN npm install --omit=dev

    FROM gcr.io/distroless/nodejs24-debian13:nonroot
    WORKDIR /app
    CMD ["server.js"]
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
goals:
- goal: A Pod with the image `$(name):1` keeps running.
  feedback: Try `kubectl run test --image=$(name):1`, and read its log. The program needs its source file and its dependencies.
  do:
  - shell: docker images $(name):1
  - check: [{output: {contains: $(name)}}]
  - shell: kubectl run check --image=$(name):1; sleep 30
  expect: [{container: {pod: check, container: check, state: running, restarts: 0}}]
  hints:
  - Run a Pod with the image, and read its log. The final stage needs both the dependencies and `server.js`.
  - Copy `/build/node_modules` from the stage `$(stage)`, and `server.js` from the build context.
- goal: The image has no shell.
  after: [1]
  do:
  - shell: kubectl run check --image=$(name):1; sleep 10; kubectl exec check -- sh -c true 2>&1 || true
  expect: [{output: {contains: executable file not found}}]
  hints:
  - The last `FROM` decides what the image contains. Use a distroless image without the tag `debug`.
solution:
  files:
    Dockerfile: |
      FROM node:24-slim AS $(stage)
      WORKDIR /build
      COPY package.json ./
      RUN npm install --omit=dev

      FROM gcr.io/distroless/nodejs24-debian13:nonroot
      WORKDIR /app
      COPY --from=$(stage) /build/node_modules ./node_modules
      COPY server.js ./
      CMD ["server.js"]
  run: docker build -t $(name):1 .
walkthrough:
- fix: The final stage has only its base image. Copy the dependencies from the first stage, and the program from the build context.
- verify: A Pod with the image keeps running.
  minutes: 0
  run: |
    kubectl run trial --image=$(name):1
    sleep 30
    kubectl get pod trial
  shows: Running 0
wrong_answers:
- answer: |
    echo 'COPY --from=build /app/node_modules ./node_modules' >> Dockerfile
    echo 'COPY server.js ./' >> Dockerfile
    docker build -t $(name):1 .
  fails: [1]
  misconception: The first stage is always named `build`.
- {answer: "docker build -t $(name):1 .", fails: [1], misconception: The final stage inherits the files of earlier stages.}
