title: Keep a password out of an image
variables:
  name: [prints, posters, canvases]
task: This project's image contains `.env`, with a password. The Dockerfile belongs to another team, so leave it as it is. Build a clean image with `docker build -t $(name):2 .`
cluster: {nodes: 1}
image_tag: $(name):2
files:
  .dockerignore: ""
  Dockerfile: |
    FROM node:24-slim
    WORKDIR /app
    COPY . .
    CMD ["node", "server.js"]
  server.js: |
    const http = require("http");

    http.createServer((request, response) => response.end("Order $(name) here\n")).listen(8080);
  .env: |
    DB_PASSWORD=tulip-42
goals:
- goal: The image `$(name):2` contains `server.js`, but neither `.env` nor its password in another file.
  feedback: >-
    `COPY` takes everything in the build context that no line of `.dockerignore` matches. That file must be in the context's top directory, and
    counts from the next build.
  do:
  - shell: |
      docker images $(name):2 | grep -q $(name) && kubectl run check --image=$(name):2 && sleep 10 && kubectl exec check -- ls -A /app 2>&1 || echo no running image
      for file in $(kubectl exec check -- grep -rl tulip-42 /app 2>/dev/null); do echo "the password is in $file"; done
  expect:
  - output: {contains: server.js}
  - output: {not_contains: .env}
  - output: {not_contains: the password is in}
  hints:
  - Each line of `.dockerignore` is a pattern for files that the build does not see.
  - &hint-1 Write `.env` into `.dockerignore`, and build.
- goal: The file `.env` still exists on your computer, and no later build can copy it.
  after: [1]
  feedback: A build can copy whatever is in its context. Deleting or moving the file also takes it from the developers.
  do:
  - shell: |
      printf 'FROM node:24-slim\nCOPY .env /\n' > /tmp/check.Dockerfile
      cat .env
      docker build -q -f /tmp/check.Dockerfile . > /dev/null 2>&1 && echo a build can copy it || echo excluded
  expect: [{output: {contains: [tulip-42, excluded]}}]
  hints:
  - Keep the file, and exclude it from the build context.
  - *hint-1
solution:
  files:
    .dockerignore: |
      .env
  run: docker build -t $(name):2 .
walkthrough:
- fix: A file that `.dockerignore` lists is not part of the build context, so no instruction can copy it.
- verify: The image has the program, and no `.env`. `--command` runs `ls` in place of the program.
  minutes: 0
  run: kubectl run trial --rm -i --restart=Never --image=$(name):2 --command -- ls -A
  shows: server.js
wrong_answers:
- answer: |
    mv .env settings
    docker build -t $(name):2 .
  fails: [1]
  misconception: A password is safe in a file with another name.
- answer: |
    mv .env /tmp/env
    echo tmp > .dockerignore
    docker build -t $(name):2 .
    mv /tmp/env .env
  fails: [2]
  misconception: It is enough to move the file away for one build.
