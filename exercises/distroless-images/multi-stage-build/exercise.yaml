title: Modernize a multi-stage build
type: exercise
minutes: 20
objectives:
- Use a maintained distroless base image that does not run as root.
- Copy only the files that an application needs.
variables:
  dir: [/usr/src/app, /srv/app, /app]
  start: [server.js, index.js, main.js]
task: |
  This Dockerfile still builds, but its base images no longer receive updates, it runs as root, and it copies too much. The build
  context includes a developer's own `node_modules`, and it has no `.dockerignore` file. The goals build your Dockerfile in the
  original context, so a `.dockerignore` that you add does not count. Change only the Dockerfile.
starter: |
  FROM node:14-slim AS base
  WORKDIR $(dir)
  COPY package*.json ./

  FROM base AS dependencies
  RUN npm install --only=production

  FROM gcr.io/distroless/nodejs:14 AS release
  WORKDIR $(dir)
  COPY --from=dependencies $(dir)/node_modules ./node_modules
  COPY . .
  CMD ["$(start)"]
opening:
- ls -A
cluster:
  nodes: 1
  files:
    package.json: '{"dependencies": {"express": "^5"}, "devDependencies": {"eslint": "^9"}}'
    package-lock.json: '{"lockfileVersion": 3}'
    $(start): require("express")().listen(8080)
    .env: DB_PASSWORD=tulip-42
    .git/config: '[core]'
    node_modules/eslint/package.json: '{}'
    .git/objects/pack: {size: 20000000}
    node_modules/express/local-change.js: '1'
  start_delays: false
given:
- apiVersion: v1
  kind: Namespace
  metadata:
    name: shop
    labels: {pod-security.kubernetes.io/enforce: restricted}
parts:
- type: dockerfile
  then:
  - create:
      apiVersion: v1
      kind: Pod
      metadata: {name: web, namespace: shop}
      spec:
        securityContext:
          runAsNonRoot: true
          seccompProfile: {type: RuntimeDefault}
        containers:
        - name: app
          image: answer:1
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop: [ALL]
wait: 0s
goals:
- id: running
  points: 4
  goal: "The image runs in a Pod that sets `runAsNonRoot: true` and no user. It keeps the working directory `$(dir)` and the `CMD`, and sets no `ENTRYPOINT`."
  explanation: The application runs as a non-root user.
  feedback: Check the user, the copied files and `CMD`, which holds the arguments for the ENTRYPOINT of the distroless image.
  expect:
  - container: {pod: web, namespace: shop, container: app, state: running}
  - image:
      cmd: [$(start)]
      workdir: $(dir)
      entrypoint: [/nodejs/bin/node]
  - image_file: {file: $(dir)/$(start), content: require("express")().listen(8080)}
  hints:
  - The user of an image comes from the base of its final stage.
  - Use `gcr.io/distroless/nodejs24-debian13:nonroot` there.
- id: base-images
  points: 2
  goal: The build stage uses Node.js 20 or later, and the final stage uses `gcr.io/distroless/nodejs24-debian13:nonroot`.
  after: [running]
  explanation: Both stages use maintained base images.
  feedback: The final stage must use `gcr.io/distroless/nodejs24-debian13:nonroot`, and no stage may use a version of Node.js before 20.
  expect:
  - image: {base: 'gcr.io/distroless/nodejs24-debian13:nonroot', has_shell: false}
  - not_pulled: docker.io/library/node:1[0-9]*
  hints:
  - Look at every `FROM`. Use `node:24-slim` for the build stage.
- id: no-private-files
  points: 3
  goal: "`.env` and `.git` are not in the image."
  after: [running]
  explanation: The image contains neither `.env` nor `.git`.
  feedback: "`COPY . .` takes the whole build context, including hidden files."
  expect:
  - image_file: {file: $(dir)/.env, exists: false}
  - image_file: {file: $(dir)/.git, exists: false}
  - layer_bytes: {at_most: 20000000}
  hints:
  - Only the final stage becomes the image. Look at what each of its `COPY` instructions adds.
  - Replace `COPY . .` with `COPY package.json $(start) ./`.
- id: dependencies
  points: 3
  goal: "`$(dir)/node_modules` contains only the production dependencies that the build installs."
  after: [running]
  explanation: The image contains only the installed production dependencies.
  feedback: By default, `npm install` also installs the development dependencies, and `COPY . .` also copies the developer's `node_modules`.
  expect:
  - image_file: {file: $(dir)/node_modules/express/package.json, exists: true}
  - image_file: {file: $(dir)/node_modules/express/local-change.js, exists: false}
  - image_file: {file: $(dir)/node_modules/eslint, exists: false}
  hints:
  - "`COPY . .` also copies the developer's `node_modules` over the installed one. Name the files that you need."
  - Use `node:24-slim` with `npm ci --omit=dev`, and `COPY package.json $(start) ./` in the final stage.

solution: |
  FROM node:24-slim AS modules
  WORKDIR $(dir)
  COPY package.json package-lock.json ./
  RUN npm ci --omit=dev

  FROM gcr.io/distroless/nodejs24-debian13:nonroot
  WORKDIR $(dir)
  COPY --from=modules $(dir)/node_modules ./node_modules
  COPY $(start) ./
  CMD ["$(start)"]
walkthrough:
- diagnose: "`COPY . .` puts all of this into the image."
  run: ls -A
  shows: [".env", ".git", "node_modules"]
- fix: Use current base images, the last one with the tag `nonroot`. Copy only the installed dependencies and the program.
- verify: The final stage adds only these two layers.
  minutes: 0
  run: |
    docker build -q -t app .
    docker history app
  shows: COPY
alternatives:
- description: The build stage can use another directory, and the numeric user can be repeated.
  answer: |
    FROM node:24-slim AS modules
    WORKDIR /build
    COPY package*.json ./
    RUN npm ci --omit=dev
    FROM gcr.io/distroless/nodejs24-debian13:nonroot
    WORKDIR $(dir)
    COPY --from=modules /build/node_modules $(dir)/node_modules
    COPY package.json $(start) ./
    USER 65532:65532
    CMD ["$(start)"]
- description: COPY can exclude files by name.
  answer: |
    FROM node:24-slim AS modules
    WORKDIR $(dir)
    COPY --exclude=node_modules --exclude=.env --exclude=.git . .
    RUN npm ci --omit=dev
    FROM gcr.io/distroless/nodejs24-debian13:nonroot
    COPY --from=modules $(dir) $(dir)
    WORKDIR $(dir)
    CMD ["$(start)"]
wrong_answers:
- answer: |
    FROM node:24-slim AS modules
    WORKDIR $(dir)
    COPY package*.json ./
    RUN npm ci --omit=dev
    FROM gcr.io/distroless/nodejs24-debian13
    WORKDIR $(dir)
    COPY --from=modules $(dir)/node_modules ./node_modules
    COPY $(start) ./
    CMD ["$(start)"]
  fails: running
  misconception: An image without a shell does not run as root.
- answer: |
    FROM node:24-slim AS modules
    WORKDIR $(dir)
    COPY package*.json ./
    RUN npm ci --omit=dev
    FROM gcr.io/distroless/nodejs24-debian13:nonroot
    WORKDIR $(dir)
    COPY --from=modules $(dir)/node_modules ./node_modules
    COPY $(start) ./
    CMD ["node", "$(start)"]
  fails: running
  misconception: CMD is the whole command line, even if the base image has an ENTRYPOINT.
- answer: |
    FROM node:24-slim AS modules
    WORKDIR $(dir)
    COPY package*.json ./
    RUN npm ci --omit=dev
    FROM gcr.io/distroless/nodejs24-debian13:nonroot
    WORKDIR $(dir)
    COPY --from=modules $(dir)/node_modules ./node_modules
    COPY . .
    CMD ["$(start)"]
  fails: [no-private-files, dependencies]
  misconception: A multi-stage build keeps private files out of the image automatically.
- answer: |
    FROM node:24-slim
    WORKDIR $(dir)
    COPY package*.json ./
    RUN npm ci --omit=dev
    COPY $(start) ./
    USER 1000
    CMD ["$(start)"]
  fails: running
  misconception: A slim image is equivalent to a distroless image.
- answer: |
    FROM node:24-slim AS modules
    WORKDIR $(dir)
    COPY package.json package-lock.json ./
    RUN npm ci --omit=dev

    FROM gcr.io/distroless/nodejs:14
    USER 65532
    WORKDIR $(dir)
    COPY --from=modules $(dir)/node_modules ./node_modules
    COPY $(start) ./
    CMD ["$(start)"]
  fails: base-images
  misconception: An old base image is safe if it does not run as root.
- answer: |
    FROM node:24-slim AS modules
    WORKDIR $(dir)
    COPY package.json package-lock.json ./
    RUN npm ci --omit=dev

    FROM gcr.io/distroless/nodejs24-debian13:nonroot
    WORKDIR $(dir)
    COPY --from=modules $(dir)/node_modules ./node_modules
    COPY $(start) ./
    COPY . /source
    CMD ["$(start)"]
  fails: no-private-files
  misconception: Private files are harmless outside the working directory.
