title: Modernize the partners' image
type: exercise
minutes: 20
objectives:
- Use a maintained distroless base image that does not run as root.
- Find out which files and libraries an application needs, and copy only those.
variables:
  dir: [/usr/src/app, /srv/app, /app]
  partner:
  - {name: museum, title: Museum prints}
  - {name: airport, title: Prints to go}
  - {name: harbor, title: Harbor gallery}
task: |
  The $(partner.name) runs its own copy of the shop, from an image that Mira wrote years ago. Its Dockerfile still builds, but its base images no
  longer receive updates, it runs as root, and it gives the partner everything in your folder.

  The goals build your Dockerfile in the original folder, so a `.dockerignore` that you add does not count. Change only the Dockerfile.
  To try it, select **Build**, and run `kubectl run trial --image=partner:1 --labels=app=web`, so that the visitors reach it.
  The image must contain no password and no setuid file.
stage: address
cluster:
  nodes: 1
  start_delays: false
  files:
    .env: REDIS_PASSWORD=tulip-42
    requirements-dev.txt: numpy
    $(partner.name)/title.txt: $(partner.title)
    $(partner.name)/contract.txt: The discount code of the staff is tulip-42.
panels: [Layers, Cluster]
image_tag: partner:1
starter: |
  FROM python:3.9-slim AS build
  COPY requirements*.txt ./
  RUN pip install --target /libraries -r requirements.txt -r requirements-dev.txt

  FROM gcr.io/distroless/python3-debian11
  WORKDIR $(dir)
  COPY --from=build /libraries /libraries
  ENV PYTHONPATH=/libraries
  COPY . .
  ENV SHOP_TITLE_FILE=$(dir)/$(partner.name)/title.txt
  ENTRYPOINT ["python3", "-m", "photo_shop"]
  CMD ["web"]
opening:
- ls -A . $(partner.name)
parts:
- type: dockerfile
  then:
  - create:
      apiVersion: v1
      kind: Pod
      metadata: {name: partner, labels: {app: web}}
      spec:
        securityContext: {runAsNonRoot: true}
        containers: [{name: app, image: "answer:1"}]
rules:
  limits:
  - {says: "Change only the Dockerfile", rule: scope}
  - {says: "The image must contain no password and no setuid file", rule: security}
wait: 0s
goals:
- id: running
  points: 4
  goal: "In a Pod that sets `runAsNonRoot: true` and nothing else, the image shows the gallery under the heading `$(partner.title)`."
  explanation: The partner's shop runs as a user other than root.
  feedback: The last stage has only what you copy into it, and runs as the user of its base image unless you name another.
  expect:
  - container: {pod: partner, container: app, state: running}
  - gallery: 6
  - page: {contains: $(partner.title)}
  hints:
  - A distroless image runs as root, unless its tag is `nonroot`.
  - The shop needs its package, its libraries, and the file that `SHOP_TITLE_FILE` names.
- id: base-images
  points: 2
  goal: The last stage is based on `gcr.io/distroless/python3-debian13:nonroot`, and the libraries are installed with its version of Python, 3.13.
  explanation: Both stages use maintained base images with the same version of Python.
  feedback: A library can contain compiled code, which works only with the version of Python for which it was installed.
  expect:
  - image: {base: 'gcr.io/distroless/python3-debian13:nonroot', has_shell: false}
  - not_pulled: docker.io/library/python:3.9*
  - not_pulled: docker.io/library/python:3.1[0-24-9]*
  hints:
  - Look at every `FROM`. Use `python:3.13-slim` for the build stage.
- id: no-private-files
  points: 3
  goal: No layer has `.env` or the partner's contract.
  after: [running]
  explanation: The image has neither the password nor the contract.
  feedback: Copying a folder takes everything in it, including hidden files.
  expect:
  - not_in_layers: tulip-42
  hints:
  - Only the final stage becomes the image. Look at what each of its `COPY` instructions adds.
  - Copy `photo_shop`, and of the partner's folder only `title.txt`.
- id: dependencies
  points: 3
  goal: "`/libraries` has the libraries that the shop needs, but none that only its developers use."
  explanation: The image has only the libraries that the shop needs.
  feedback: Whatever the build stage installs into `/libraries` is copied with that directory.
  expect:
  - image_file: {file: /libraries/cheroot, exists: true}
  - image_file: {file: /libraries/numpy, exists: false}
  hints:
  - Read the two files that `pip install` is given, and leave out `requirements-dev.txt`.

solution: |
  FROM python:3.13-slim AS build
  COPY requirements.txt ./
  RUN pip install --target /libraries -r requirements.txt

  FROM gcr.io/distroless/python3-debian13:nonroot
  WORKDIR $(dir)
  COPY --from=build /libraries /libraries
  ENV PYTHONPATH=/libraries
  COPY photo_shop photo_shop
  COPY $(partner.name)/title.txt ./
  ENV SHOP_TITLE_FILE=$(dir)/title.txt
  ENTRYPOINT ["python3", "-m", "photo_shop"]
  CMD ["web"]
walkthrough:
- diagnose: "`COPY . .` puts all of this into the image."
  run: ls -A . $(partner.name)
  shows: [".env", contract.txt]
- fix: Use current base images, the last one with the tag `nonroot`. Install only the shop's libraries, and copy only its package and the heading.
- verify: The final stage adds only these layers.
  minutes: 0
  run: |
    docker build -q -t partner:1 .
    docker history partner:1
  shows: COPY
alternatives:
- description: The numeric user can be repeated.
  append: USER 65532:65532
- description: The heading can be a variable of the image.
  replace: ["ENV SHOP_TITLE_FILE=$(dir)/title.txt", 'ENV SHOP_TITLE="$(partner.title)"']
wrong_answers:
- replace: [":nonroot", ""]
  fails: [running, base-images]
  misconception: An image without a shell does not run as root.
- replace: ["COPY $(partner.name)/title.txt ./\n", ""]
  fails: running
  misconception: A program needs only its source and its libraries.
- replace: ["python:3.13-slim", "python:3.9-slim"]
  fails: base-images
  misconception: The build stage does not matter, because it is not in the image.
- replace: ["/title.txt ./", " ./"]
  fails: no-private-files
  misconception: A multi-stage build keeps private files out of the image automatically.
- replace: ["requirements.txt ./\nRUN pip install", "requirements*.txt ./\nRUN pip install -r requirements-dev.txt"]
  fails: dependencies
  misconception: Everything that the build stage installs stays behind.
equivalent_mutants:
- {mutation: "drop `CMD *`", reason: "Without an argument, the shop takes the role `web`."}
