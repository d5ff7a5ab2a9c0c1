title: Predict the command of a container
kind: predict
terminal: false
minutes: 10
objectives:
- Combine ENTRYPOINT, CMD, command and args.
- Distinguish a start error from an error of the program.
variables:
  first:
  - text: '`args: ["node", "server.js"]`'
    command: []
    args: [node, server.js]
    right: exits
    wrong: runs
  - text: '`args: ["/app/server.js"]`'
    command: []
    args: [/app/server.js]
    right: runs
    wrong: exits
  - text: '`args: ["/nodejs/bin/node", "server.js"]`'
    command: []
    args: [/nodejs/bin/node, server.js]
    right: exits
    wrong: runs
  - text: '`args: ["server.js"]`'
    command: []
    args: [server.js]
    right: runs
    wrong: exits
  second:
  - text: '`command: ["node", "server.js"]`'
    command: [node, server.js]
    args: []
    right: start-error
    wrong: runs
  - text: '`command: ["/nodejs/bin/node", "server.js"]`'
    command: [/nodejs/bin/node, server.js]
    args: []
    right: runs
    wrong: exits
  - text: '`command: ["/nodejs/bin/node", "/server.js"]`'
    command: [/nodejs/bin/node, /server.js]
    args: []
    right: exits
    wrong: runs
  third:
  - text: '`command: ["/nodejs/bin/node"]` and `args: ["server.js"]`'
    command: [/nodejs/bin/node]
    args: [server.js]
    right: runs
    wrong: exits
  - text: '`command: ["sh", "-c"]` and `args: ["node server.js"]`'
    command: [sh, -c]
    args: [node server.js]
    right: start-error
    wrong: runs
  - text: '`command: ["/nodejs/bin/node"]` and `args: ["node", "server.js"]`'
    command: [/nodejs/bin/node]
    args: [node, server.js]
    right: exits
    wrong: runs
  - text: '`command: ["node"]` and `args: ["server.js"]`'
    command: [node]
    args: [server.js]
    right: start-error
    wrong: runs
task: |
  An image is built from this Dockerfile:

  ```dockerfile
  FROM gcr.io/distroless/nodejs24-debian13:nonroot
  WORKDIR /app
  COPY server.js ./
  CMD ["server.js"]
  ```

  The base image sets `ENTRYPOINT ["/nodejs/bin/node"]`, and `/nodejs/bin` is not in `PATH`. Each question describes a container that uses the image.
cluster:
  nodes: 1
  unknown_programs_end: false  # server.js is a server, although its Pod has `restartPolicy: Never`
  files: {server.js: require("http").createServer().listen(8080)}
  start_delays: false
setup:
- build:
    dockerfile: |
      FROM gcr.io/distroless/nodejs24-debian13:nonroot
      WORKDIR /app
      COPY server.js ./
      CMD ["server.js"]
    tag: web:1
parts:
- type: choice
wait: 0s
goals:
- id: args-only
  points: 2
  question: The container sets $(first.text). What happens?
  explanation: '`args` replaces CMD, so Node.js treats the first argument as its script.'
  feedback: Write the ENTRYPOINT in front of the arguments. Which file does Node.js try to run?
  options:
    runs:
      text: The server runs.
      do: &steps-1
      - create:
          apiVersion: v1
          kind: Pod
          metadata: {name: web}
          spec:
            restartPolicy: Never
            containers:
            - {name: app, image: 'web:1', command: $(first.command), args: $(first.args)}
      expect:
      - container: {pod: web, container: app, state: running}
    exits:
      text: Node.js starts and exits with an error.
      do: *steps-1
      expect:
      - container: {pod: web, container: app, state: terminated, exit_code: 1}
    start-error:
      text: No process starts (`StartError`).
      do: *steps-1
      expect:
      - container: {pod: web, container: app, reason: StartError}
  hints: &hints
  - "`command` replaces ENTRYPOINT and also discards CMD. `args` replaces only CMD."
  - A program name without a slash is searched for in the directories of `PATH`.
  - "`StartError` means that the program was not found. A missing script is an error of Node.js."
- id: command-only
  points: 2
  question: The container sets $(second.text). What happens?
  explanation: '`command` replaces the whole command line. The program must be found, and then its script.'
  feedback: Can the runtime find the program? If so, can the program find its script in this image?
  options:
    runs:
      text: The server runs.
      do: &steps-2
      - create:
          apiVersion: v1
          kind: Pod
          metadata: {name: web}
          spec:
            restartPolicy: Never
            containers:
            - {name: app, image: 'web:1', command: $(second.command), args: $(second.args)}
      expect:
      - container: {pod: web, container: app, state: running}
    exits:
      text: Node.js starts and exits with an error.
      do: *steps-2
      expect:
      - container: {pod: web, container: app, state: terminated, exit_code: 1}
    start-error:
      text: No process starts (`StartError`).
      do: *steps-2
      expect:
      - container: {pod: web, container: app, reason: StartError}
  hints: *hints
- id: command-and-args
  points: 2
  question: The container sets $(third.text). What happens?
  explanation: The container runs `command` followed by `args`, and the ENTRYPOINT is not used.
  feedback: Join the two lists. Does the image contain the program, and what is its first argument?
  options:
    runs:
      text: The server runs.
      do: &steps-3
      - create:
          apiVersion: v1
          kind: Pod
          metadata: {name: web}
          spec:
            restartPolicy: Never
            containers:
            - {name: app, image: 'web:1', command: $(third.command), args: $(third.args)}
      expect:
      - container: {pod: web, container: app, state: running}
    exits:
      text: Node.js starts and exits with an error.
      do: *steps-3
      expect:
      - container: {pod: web, container: app, state: terminated, exit_code: 1}
    start-error:
      text: No process starts (`StartError`).
      do: *steps-3
      expect:
      - container: {pod: web, container: app, reason: StartError}
  hints: *hints

solution: |
  args-only: $(first.right)
  command-only: $(second.right)
  command-and-args: $(third.right)
no_alternatives_reason: Each question has one correct option.
wrong_answers:
- answer: |
    args-only: $(first.wrong)
    command-only: $(second.right)
    command-and-args: $(third.right)
  fails: args-only
  misconception: args replaces the whole command line.
- answer: |
    args-only: $(first.right)
    command-only: $(second.wrong)
    command-and-args: $(third.right)
  fails: command-only
  misconception: The paths in a command do not have to match the files of the image.
- answer: |
    args-only: $(first.right)
    command-only: $(second.right)
    command-and-args: $(third.wrong)
  fails: command-and-args
  misconception: Every image has a shell and finds node by its name.
