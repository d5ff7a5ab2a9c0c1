title: Predict the build cache
kind: predict
terminal: false
minutes: 10
objectives:
- Predict which steps of a build run again after a change.
variables:
  source:
  - {file: server.js, right: last, wrong: from-run}
  - {file: style.css, right: last, wrong: from-run}
  - {file: package-lock.json, right: from-copy, wrong: last}
  - {file: package.json, right: from-copy, wrong: last}
  text:
  - {file: README.md, right: none, wrong: last}
  - {file: NOTES.md, right: last, wrong: none}
  release:
  - {value: '1', right: none, wrong: from-run}
  - {value: '2', right: from-run, wrong: none}
task: |
  This Dockerfile has just been built. Its `.dockerignore` file excludes `README.md`. The numbers are not part of the file.

  ```text
  1  FROM node:24-slim
  2  ARG RELEASE=1
  3  WORKDIR /app
  4  COPY package.json package-lock.json ./
  5  RUN npm ci
  6  COPY . .
  7  CMD ["node", "server.js"]
  ```

  `ARG` defines a build variable, which `docker build --build-arg` can set. Each question makes one change to this state and builds again.
cluster:
  nodes: 0
  files:
    package.json: '{"dependencies": {"express": "^5"}}'
    package-lock.json: '{}'
    README.md: '1'
    .dockerignore: |
      README.md
      .dockerignore
    server.js: '1'
    style.css: '1'
    NOTES.md: '1'
  start_delays: false
setup:
- build:
    dockerfile: |
      FROM node:24-slim
      ARG RELEASE=1
      WORKDIR /app
      COPY package.json package-lock.json ./
      RUN npm ci
      COPY . .
      CMD ["node", "server.js"]
parts:
- type: choice
wait: 0s
goals:
- id: source-file
  points: 2
  question: The content of `$(source.file)` changes. Which steps run again?
  explanation: The first step that copies the file runs again, and so do all later steps.
  feedback: Which is the first step that copies this file?
  options:
    none:
      text: None
      do: &steps-1
      - write_files: {$(source.file): '{ }'}
      - build: {}
      expect:
      - build_cache:
          reused: [3, 4, 5, 6]
          rebuilt: []
    last:
      text: Only line 6
      do: *steps-1
      expect:
      - build_cache:
          reused: [3, 4, 5]
          rebuilt: [6]
    from-run:
      text: Lines 5 and 6
      do: *steps-1
      expect:
      - build_cache:
          reused: [3, 4]
          rebuilt: [5, 6]
    from-copy:
      text: Lines 4, 5 and 6
      do: *steps-1
      expect:
      - build_cache:
          reused: [3]
          rebuilt: [4, 5, 6]
  hints: &hints
  - A step is reused only if its inputs and all earlier steps are unchanged.
  - The inputs of `COPY` are the contents of its files. The inputs of `RUN` are its command and the build variables.
  - Files that `.dockerignore` excludes are not inputs of any step.
- id: documentation
  points: 2
  question: The content of `$(text.file)` changes. Which steps run again?
  explanation: '`COPY . .` depends on every file that `.dockerignore` does not exclude.'
  feedback: Is this file part of the build context?
  options:
    none:
      text: None
      do: &steps-2
      - write_files: {$(text.file): '{ }'}
      - build: {}
      expect:
      - build_cache:
          reused: [3, 4, 5, 6]
          rebuilt: []
    last:
      text: Only line 6
      do: *steps-2
      expect:
      - build_cache:
          reused: [3, 4, 5]
          rebuilt: [6]
    from-run:
      text: Lines 5 and 6
      do: *steps-2
      expect:
      - build_cache:
          reused: [3, 4]
          rebuilt: [5, 6]
    from-copy:
      text: Lines 4, 5 and 6
      do: *steps-2
      expect:
      - build_cache:
          reused: [3]
          rebuilt: [4, 5, 6]
  hints: *hints
- id: build-argument
  points: 2
  question: The build gets `--build-arg RELEASE=$(release.value)`. Which steps run again?
  explanation: A `RUN` step depends on the values of all build variables before it, even if its command does not mention them.
  feedback: Has the value changed? Which instruction can read build variables without mentioning them?
  options:
    none:
      text: None
      do: &steps-3
      - build:
          build_args: {RELEASE: $(release.value)}
      expect:
      - build_cache:
          reused: [3, 4, 5, 6]
          rebuilt: []
    last:
      text: Only line 6
      do: *steps-3
      expect:
      - build_cache:
          reused: [3, 4, 5]
          rebuilt: [6]
    from-run:
      text: Lines 5 and 6
      do: *steps-3
      expect:
      - build_cache:
          reused: [3, 4]
          rebuilt: [5, 6]
    from-copy:
      text: Lines 4, 5 and 6
      do: *steps-3
      expect:
      - build_cache:
          reused: [3]
          rebuilt: [4, 5, 6]
  hints: *hints

solution: |
  source-file: $(source.right)
  documentation: $(text.right)
  build-argument: $(release.right)
no_alternatives_reason: Each question has one correct option.
wrong_answers:
- answer: |
    source-file: $(source.wrong)
    documentation: $(text.right)
    build-argument: $(release.right)
  fails: source-file
  misconception: The position of the first step that copies a file does not matter.
- answer: |
    source-file: $(source.right)
    documentation: $(text.wrong)
    build-argument: $(release.right)
  fails: documentation
  misconception: The cache does not depend on .dockerignore.
- answer: |
    source-file: $(source.right)
    documentation: $(text.right)
    build-argument: $(release.wrong)
  fails: build-argument
  misconception: The cache of a RUN step does not depend on the values of build variables.
