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
- goal: The image `$(name):2` contains `server.js`, but not `.env`.
  feedback: Start a Pod with the image, and list `/app` with `ls -A`. Build again after each edit.
  do:
  - shell: docker images $(name):2 | grep -q $(name) && kubectl run check --image=$(name):2 && sleep 10 && kubectl exec check -- ls -A /app 2>&1 || echo no running image
  expect: [{output: {contains: server.js}}, {output: {not_contains: .env}}]
- goal: The file `.env` still exists on your computer, and no later build can copy it.
  after: [1]
  feedback: Exclude the file from the build context. Deleting it in a later layer is not enough.
  do:
  - shell: |
      printf 'FROM node:24-slim\nCOPY .env /\n' > /tmp/check.Dockerfile
      cat .env
      docker build -q -f /tmp/check.Dockerfile . > /dev/null 2>&1 && echo a build can copy it || echo excluded
  expect: [{output: {contains: [tulip-42, excluded]}}]
hints:
- Each line of `.dockerignore` is a pattern for files that the build does not see.
- Write `.env` into `.dockerignore`, and build.
solution:
  files:
    .dockerignore: |
      .env
  run: docker build -t $(name):2 .
