title: What does an intruder find in your image?
type: experiment
task: >-
  An **image** holds all the files with which a program runs. A **Dockerfile** builds it in **layers** on a **base image**, which brings
  Python and often much more. Suppose that someone breaks into the running shop, its **container**. They first look for a **shell**, the program that
  runs typed commands.
stage: built-front-page
cluster: {nodes: 1}
panels: [Pod+files]
image_tag: my-shop:1.1
setup: [{kubectl: delete deployment web}, {run: 10s}]
files:
  app/Dockerfile: |
    # A build stage. Only what you copy from it is shipped.
    FROM python:3.13-slim AS build
    RUN pip install --target /libs cheroot redis

    # The image
    FROM python:3.13-slim
    RUN pip install --target /libs cheroot redis
    ENV PYTHONPATH=/libs
    WORKDIR /app
    COPY photo_shop photo_shop
    USER root
    ENTRYPOINT ["python3", "-m", "photo_shop"]
controls:
- label: Base image
  lines: ^FROM .*
  options:
    Debian Linux: FROM python:3.13-slim
    Alpine Linux: FROM python:3.13-alpine
    distroless: FROM gcr.io/distroless/python3-debian13
- label: Libraries are
  lines: ^(RUN|COPY) .*/libs.*
  options:
    installed in the image: RUN pip install --target /libs cheroot redis
    copied in: COPY --from=build /libs /libs
- label: The shop runs as
  lines: ^USER .*
  options: {administrator: USER root, ordinary user: USER 10001}
parts:
- type: shell
  then: [{kubectl: "create deployment web --image=my-shop:1.1"}]
wait: 10s
goals:
- goal: Does the image build, and does the shop run?
  panel: Layers
  do: [{show: Docker **builds the image**. Each bar is the size of a layer.}]
  expect: [{gallery: 6}]
  explanation: The image has Python, the libraries and the shop, which is all that the shop needs.
  causes:
  - when: &not-built [{count: {kind: Pod, where: {status.phase: Pending}, equals: 1}}]
    text: "`RUN` needs a shell, and a distroless image has none. The libraries must come from the build stage."
- goal: Is the intruder left without a shell?
  do:
  - &running {show: "This is the container in the shop's **Pod**, where Kubernetes runs the image."}
  - shell: kubectl exec deployment/web -- sh -c 'echo evil > /tmp/malware' || true
  - show: The **intruder** tries to start the shell `sh`, and to install a program.
  expect: [{gallery: 6}, {intruder: {selector: app=web, finds_no: [shell]}}]
  explanation: A **distroless** image has Python, but no shell and no tool that installs programs.
  causes:
  - &no-image {when: *not-built, text: There is no image to test.}
  - when: &built [{gallery: 6}]
    text: This base image is a Linux distribution. Even a small one brings a shell and tools.
- goal: Is the shop's code safe from being overwritten?
  do:
  - *running
  - show: Through Python, the **intruder** can change any **writable** folder. The code is in `/app`.
  expect: [{gallery: 6}, {intruder: {selector: app=web, cannot_write: /app/evil.py}}]
  explanation: The files belong to `root`, the administrator. An ordinary user may only read them.
  causes:
  - *no-image
  - when: *built
    text: The shop runs as `root`, the administrator, who may overwrite any file, with or without a shell.
takeaway: Build with all the tools, ship only the result, and run it as an ordinary user.
