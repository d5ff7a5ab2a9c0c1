title: Remove duplicate files from layers
type: exercise
minutes: 10
objectives:
- Explain why changing or deleting a file in a later layer does not save space.
variables:
  tool: [report, backup, resize]
  size:
  - {bytes: 5000000, most: 6000000, text: 5 MB}
  - {bytes: 8000000, most: 9000000, text: 8 MB}
task: |
  The program `$(tool)` in the build context has a size of $(size.text), but this Dockerfile adds four times as much to the base
  image. The goals build your Dockerfile.
starter: |
  FROM debian:bookworm-slim
  COPY $(tool) /tmp/$(tool)
  RUN cp /tmp/$(tool) /usr/local/bin/$(tool)
  RUN chmod 755 /usr/local/bin/$(tool)
  RUN chown root:root /usr/local/bin/$(tool)
  RUN rm /tmp/$(tool)
  CMD ["/usr/local/bin/$(tool)"]
opening:
- docker build -t app .
- docker history app
cluster:
  nodes: 1
  files:
    $(tool): {size: $(size.bytes)}
  start_delays: false
parts:
- type: dockerfile
wait: 0s
goals:
- id: size
  points: 6
  goal: The layers contain the program only once.
  explanation: The layers contain the program at most once.
  feedback: An instruction that changes, moves or copies a file stores all of it again in a new layer.
  expect:
  - layer_bytes: {at_most: $(size.most)}
  hints:
  - Every instruction that changes a file stores the whole file again.
  - &hint-1 One `COPY` instruction can set both the destination and the mode.
  - &hint-2 Use `COPY --chmod=755 $(tool) /usr/local/bin/$(tool)`.
- id: program
  points: 4
  goal: The image starts `/usr/local/bin/$(tool)` without arguments. The file belongs to root and has the mode 0755, and no copy remains in `/tmp`.
  after: [size]
  explanation: The image starts the program from the right place.
  feedback: The image must start the program from the build context as `/usr/local/bin/$(tool)`, owned by root and with the mode 0755.
  expect:
  - image:
      argv: [/usr/local/bin/$(tool)]
  - image_file: {file: /usr/local/bin/$(tool), mode: '0755', owner: '0:0'}
  - image_file: {file: /tmp/$(tool), exists: false}
  - image_run: {starts: true}
  - layer_bytes: {at_least: $(size.bytes)}
  hints:
  - *hint-1
  - *hint-2

solution: |
  FROM debian:bookworm-slim
  COPY --chmod=755 $(tool) /usr/local/bin/$(tool)
  CMD ["/usr/local/bin/$(tool)"]
walkthrough:
- symptom: Each instruction that touches the file stores it again, and `rm` frees nothing.
  run: docker history app
  shows: ["COPY*MB", "RUN*MB"]
- fix: One `COPY` can set both the destination and the mode.
- verify: One layer has the program.
  minutes: 0
  run: |
    docker build -q -t app .
    docker history app
  shows: COPY*MB
alternatives:
- description: This program also runs on scratch.
  answer: |
    FROM scratch
    COPY --chmod=0755 $(tool) /usr/local/bin/
    ENTRYPOINT ["/usr/local/bin/$(tool)"]
- description: The layers of a build stage are not part of the image.
  answer: |
    FROM debian:bookworm-slim AS work
    COPY $(tool) /tmp/$(tool)
    RUN chmod 755 /tmp/$(tool)
    FROM debian:bookworm-slim
    COPY --from=work /tmp/$(tool) /usr/local/bin/$(tool)
    CMD ["/usr/local/bin/$(tool)"]
wrong_answers:
- answer: |
    FROM debian:bookworm-slim
    COPY $(tool) /tmp/$(tool)
    RUN mv /tmp/$(tool) /usr/local/bin/$(tool) && chmod 755 /usr/local/bin/$(tool)
    CMD ["/usr/local/bin/$(tool)"]
  fails: size
  misconception: Moving a file removes it from the earlier layer.
- answer: |
    FROM debian:bookworm-slim
    COPY $(tool) /usr/local/bin/$(tool)
    RUN chmod 755 /usr/local/bin/$(tool)
    CMD ["/usr/local/bin/$(tool)"]
  fails: size
  misconception: Changing the mode of a file uses no space.
- answer: |
    FROM debian:bookworm-slim
    COPY $(tool) /usr/local/bin/$(tool)
    CMD ["/usr/local/bin/$(tool)"]
  fails: program
  misconception: COPY makes a file executable.
- answer: |
    FROM debian:bookworm-slim
    RUN echo "#!/bin/sh" > /usr/local/bin/$(tool) && chmod 755 /usr/local/bin/$(tool)
    CMD ["/usr/local/bin/$(tool)"]
  fails: program
  misconception: Any file with the right name is sufficient.
