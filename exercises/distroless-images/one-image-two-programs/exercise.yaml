title: One image, two programs
type: exercise
minutes: 15
objectives:
- Decide what belongs in `ENTRYPOINT` and what in `CMD`.
- Move an image to a base without a shell.
variables:
  tag: ["1.1", "1.5", "2.3"]
  start:
  - ENTRYPOINT python3 -m photo_shop
  - CMD ["python3", "-m", "photo_shop", "web"]
  - ENTRYPOINT ["python3", "-m", "photo_shop", "web"]
task: |
  Mira's new Dockerfile should give the shop a distroless image, and she asks you to release it as `my-shop:$(tag)`. It builds without an
  error, but she has never started it.

  `web` and `albums` both run `python3 -m photo_shop ROLE`. The manifest of `albums` has `args: [albums]`, and that of `web` has neither
  `command` nor `args`. Other teams copy these manifests, so change nothing in them but the image. **Build** uses the right tag.

  Leave all other objects as they are.
stage: built-gallery
cluster: {nodes: 1}
panels: [Cluster, Layers]
image_tag: my-shop:$(tag)
files:
  app/Dockerfile: |
    FROM python:3.13-slim AS build
    COPY requirements.txt .
    RUN pip install --target /libraries -r requirements.txt

    FROM gcr.io/distroless/python3-debian13
    WORKDIR /app
    COPY --from=build /libraries /libraries
    ENV PYTHONPATH=/libraries
    COPY photo_shop photo_shop
    USER 10001:10001
    $(start)
opening: [kubectl get deployments -o wide]
rules:
  allow:
  - {kind: Deployment, name: web, fields: ["spec.template.spec.containers[0].image"]}
  - {kind: Deployment, name: albums, fields: ["spec.template.spec.containers[0].image"]}
  - {rule: containers}
  limits:
  - {says: "change nothing in them but the image", kind: Deployment}
  - {says: "Leave all other objects as they are", rule: scope}
goals:
- id: released
  points: 6
  goal: "`web` and `albums` both run `my-shop:$(tag)`, and visitors see the gallery, also after the Pods are replaced."
  feedback: A container runs the `ENTRYPOINT`, followed by its `args` or else by `CMD`. The shell form of both instructions needs `/bin/sh`.
  test: Replace the Pods
  do: [&replace {shell: "kubectl delete pods -l 'app in (web,albums)'; sleep 40"}, {show: New Pods start from the released image.}]
  expect:
  - count: {kind: Pod, selector: "app in (web,albums)", where: {"spec.containers[0].image": "my-shop:$(tag)", "status.containerStatuses[0].ready": true}, equals: 3}
  - count: {kind: Pod, selector: "app in (web,albums)", equals: 3}
  - gallery: 6
  hints:
  - Write out the command line that each Deployment would get. The base image has an `ENTRYPOINT` of its own, which is Python.
  - Put what both have in common into `ENTRYPOINT`, as a JSON list, and the default role into `CMD`.
  - After the build, run `kubectl set image deployment web albums photo-shop=my-shop:$(tag)`.
- id: no-shell
  points: 4
  goal: An intruder in `web` finds no shell.
  feedback: The last `FROM` decides what the image contains.
  do: [*replace, {shell: "kubectl exec deployment/web -- sh -c 'echo the intruder has a shell' 2>&1 || true"}]
  expect: [{output: {contains: executable file not found}}]
  hints: [Keep the distroless base in the last stage.]
takeaway: >-
  Both programs run from one image. `ENTRYPOINT` has what never changes, and `CMD` the default that `args` may replace. A build checks
  neither, so start an image before you release it.
solution:
  files:
    app/Dockerfile: |
      FROM python:3.13-slim AS build
      COPY requirements.txt .
      RUN pip install --target /libraries -r requirements.txt

      FROM gcr.io/distroless/python3-debian13
      WORKDIR /app
      COPY --from=build /libraries /libraries
      ENV PYTHONPATH=/libraries
      COPY photo_shop photo_shop
      USER 10001:10001
      ENTRYPOINT ["python3", "-m", "photo_shop"]
      CMD ["web"]
  run: |
    docker build -t my-shop:$(tag) app
    kubectl set image deployment web albums photo-shop=my-shop:$(tag)
alternatives:
- description: The program's default role is web.
  replace: ["CMD [\"web\"]\n", ""]
- description: The interpreter can have its full path.
  replace: ['"python3"', '"/usr/bin/python3"']
wrong_answers:
- replace: ['"photo_shop"]', '"photo_shop", "web"]']
  fails: [released, no-shell]
  misconception: args replaces the end of ENTRYPOINT.
- replace: ['ENTRYPOINT ["python3", "-m", "photo_shop"]', ENTRYPOINT python3 -m photo_shop]
  fails: [released, no-shell]
  misconception: The shell form works without a shell.
- replace: [gcr.io/distroless/python3-debian13, "python:3.13-slim"]
  fails: no-shell
  misconception: Any small base image is distroless.
