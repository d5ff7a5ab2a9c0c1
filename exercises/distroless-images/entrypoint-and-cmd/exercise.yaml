title: Split a command into ENTRYPOINT and CMD
type: exercise
minutes: 10
objectives:
- Write a Dockerfile whose default arguments a Pod can replace.
variables:
  app: [gateway, catalog, search]
  port: [8080, 8000, 3000]
  other: [9100, 9200]
task: |
  The build context contains the program `$(app)`, which the image must have as `/$(app)`. Two Pods use the image, and with this
  Dockerfile neither of them starts. The goals build your Dockerfile and start both Pods.
starter: |
  FROM gcr.io/distroless/static-debian13:nonroot
  COPY $(app) /$(app)
  CMD /$(app) --port=$(port)
opening:
- ls
cluster:
  nodes: 1
  files: {$(app): ELF}
  start_delays: false
parts:
- type: dockerfile
  then:
  - create:
      apiVersion: v1
      kind: Pod
      metadata: {name: default-port}
      spec:
        containers:
        - {name: app, image: 'answer:1'}
  - create:
      apiVersion: v1
      kind: Pod
      metadata: {name: other-port}
      spec:
        containers:
        - name: app
          image: answer:1
          args: [--port=$(other)]
wait: 0s
goals:
- id: default-port
  points: 5
  goal: A Pod that sets neither `command` nor `args` runs `/$(app) --port=$(port)`.
  explanation: The first Pod uses the default port.
  feedback: A container runs the ENTRYPOINT with CMD as its arguments, and the shell form needs a shell.
  expect:
  - container:
      pod: default-port
      container: app
      state: running
      argv: [/$(app), --port=$(port)]
  - image_file: {file: /$(app), content: ELF}
  hints:
  - The shell form needs `/bin/sh`, which this base image does not have.
  - &hint-1 Write `ENTRYPOINT ["/$(app)"]`, and put the port into CMD.
- id: other-port
  points: 5
  goal: "A Pod that sets `args: [\"--port=$(other)\"]` runs `/$(app) --port=$(other)`."
  explanation: The second Pod replaces only the arguments.
  feedback: A Pod's `args` replace CMD, and never the ENTRYPOINT.
  expect:
  - container:
      pod: other-port
      container: app
      state: running
      argv: [/$(app), --port=$(other)]
  - image_file: {file: /$(app), content: ELF}
  hints:
  - A Pod's `args` replaces CMD and keeps ENTRYPOINT.
  - *hint-1

solution: |
  FROM gcr.io/distroless/static-debian13:nonroot
  COPY $(app) /$(app)
  ENTRYPOINT ["/$(app)"]
  CMD ["--port=$(port)"]
walkthrough:
- symptom: The shell form of `CMD` needs `/bin/sh`, which this image does not have.
  run: |
    docker build -q -t app:1 .
    kubectl run old --image=app:1
    sleep 20
    kubectl events --types=Warning
  shows: /bin/sh
- fix: Use the exec form. A Pod's `args` replaces `CMD` and keeps `ENTRYPOINT`, so separate the program from its default argument.
- verify: The container of a Pod with its own argument starts.
  minutes: 0
  run: |
    docker build -q -t app:2 .
    kubectl run new --image=app:2 -- --port=$(other)
    sleep 5
    kubectl get pod new
  shows: Running
alternatives:
- description: The order of the instructions does not matter, and scratch is sufficient.
  answer: |
    FROM scratch
    CMD ["--port=$(port)"]
    ENTRYPOINT ["/$(app)"]
    COPY $(app) /
    USER 65532
- description: A larger base image works too.
  answer: |
    FROM gcr.io/distroless/base-debian13:nonroot
    COPY $(app) /$(app)
    WORKDIR /
    ENTRYPOINT ["/$(app)"]
    CMD ["--port=$(port)"]
wrong_answers:
- answer: |
    FROM gcr.io/distroless/static-debian13
    COPY $(app) /$(app)
    ENTRYPOINT ["/$(app)"]
    CMD ["--port=$(port)"]
  fails: rule violation
  misconception: Every distroless image runs as a user other than root.
- answer: |
    FROM gcr.io/distroless/static-debian13:nonroot
    COPY $(app) /$(app)
    CMD ["/$(app)", "--port=$(port)"]
  fails: other-port
  misconception: args is appended to CMD.
- answer: |
    FROM gcr.io/distroless/static-debian13:nonroot
    COPY $(app) /$(app)
    ENTRYPOINT ["/$(app)", "--port=$(port)"]
  fails: other-port
  misconception: args replaces the end of ENTRYPOINT.
- answer: |
    FROM gcr.io/distroless/static-debian13:nonroot
    COPY $(app) /$(app)
    ENTRYPOINT /$(app)
    CMD ["--port=$(port)"]
  fails: [default-port, other-port]
  misconception: Only CMD needs the exec form.
- answer: |
    FROM debian:bookworm-slim
    ENTRYPOINT ["/$(app)"]
    CMD ["--port=$(port)"]
  fails: [default-port, other-port]
  misconception: The program does not have to be copied into the image.
