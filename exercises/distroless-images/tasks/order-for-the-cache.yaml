title: Stop repeating npm install
task: Every edit of `server.js` makes this build download all dependencies again. Reorder the Dockerfile. You can test it by building twice with `docker build --progress=plain .`, with an edit in between.
cluster: {nodes: 1}
files:
  Dockerfile: |
    FROM node:24-slim
    WORKDIR /app
    COPY package.json server.js ./
    RUN npm install --omit=dev
    CMD ["node", "server.js"]
  server.js: |
    const express = require("express");

    const app = express();
    app.get("/", (request, response) => response.send("Order prints here\n"));
    app.listen(8080);
  package.json: |
    {
      "name": "prints",
      "dependencies": {
        "express": "^5.1.0"
      },
      "devDependencies": {
        "eslint": "^9.0.0"
      }
    }
goals:
- goal: After an edit of `server.js`, the step `npm install` comes from the cache.
  feedback: A `COPY` runs again when one of its files has changed, and then all later steps do too. Which files does `npm install` need?
  do:
  - shell: |
      docker build -q . > /dev/null 2>&1
      echo '// edited by the check' >> server.js
      docker build --progress=plain . 2>&1 | grep -A 2 'RUN npm' || true
  expect: [{output: {contains: CACHED}}]
  hints:
  - Split the `COPY` instruction in two.
  - &hint-1 Copy `package.json` before `RUN`, and `server.js` after it.
- goal: The image still contains the edited `server.js` and the dependencies.
  after: [1]
  feedback: Both files must still be copied, `package.json` before the installation.
  do:
  - shell: docker build -q -t check:1 . && kubectl run check --image=check:1 && sleep 10 && kubectl exec check -- ls /app 2>&1 || true
  expect: [{output: {contains: [server.js, node_modules]}}]
  hints:
  - Both files must still be copied, and `npm install` must still run.
  - *hint-1
solution:
  files:
    Dockerfile: |
      FROM node:24-slim
      WORKDIR /app
      COPY package.json ./
      RUN npm install --omit=dev
      COPY server.js ./
      CMD ["node", "server.js"]
  run: docker build -q .
walkthrough:
- fix: A changed file repeats its own step and all later ones. So copy `server.js` after the installation.
- verify: After an edit, the installation comes from the cache.
  minutes: 0
  run: |
    echo '// edited' >> server.js
    docker build --progress=plain . 2>&1 | grep -A 1 'npm install'
  shows: CACHED
