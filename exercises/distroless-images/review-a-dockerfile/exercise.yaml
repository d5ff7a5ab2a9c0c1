title: Review a Dockerfile
type: exercise
minutes: 20
objectives:
- Keep a file out of every layer.
- Order the instructions for the build cache.
- Give an image a user other than root.
variables:
  key: [deploy-key, signing-key, backup-key]
  tag: ["1.1", "1.2", "3.0"]
task: |
  The shop's image will be given to partners, and you are asked to review its Dockerfile first. It works, but every change to the source
  installs all libraries again. Mira says that the file `app/$(key)` is no problem, because the Dockerfile deletes it.

  Improve the Dockerfile, select **Build**, and release the result as `my-shop:$(tag)` in `web`. The partners' support scripts need `sh`.

  In the cluster, change nothing but the image of `web`.
stage: built-front-page
cluster: {nodes: 1}
panels: [Layers, Cluster]
image_tag: my-shop:$(tag)
changes:
  app/$(key): "tulip-42\n"
  app/Dockerfile: |
    FROM python:3.13-slim
    WORKDIR /app
    COPY . .
    RUN pip install -r requirements.txt
    RUN rm $(key)
    ENTRYPOINT ["python3", "-m", "photo_shop"]
    CMD ["web"]
files:
  app/Dockerfile: {}
opening: [ls app, "docker history my-shop:1.0"]
rules:
  allow: [{kind: Deployment, name: web, fields: ["spec.template.spec.containers[0].image"]}, {rule: containers}]
  limits:
  - {says: "In the cluster, change nothing but the image of `web`", rule: scope}
goals:
- id: released
  points: 3
  goal: Visitors see the gallery, from an image `my-shop:$(tag)` that has `sh` and does not run as root.
  feedback: Without a `USER` instruction, a container runs as the user of its base image, which is usually root.
  causes:
  - when: [{count: {kind: Pod, selector: app=web, where: {"spec.containers[0].image": "my-shop:$(tag)"}, equals: 2}}, {gallery: 6}, {image: {user: ""}}]
    text: The image names no user, so its containers run as root by default.
  check: the_new_image_serves_without_root
  hints: ["Add `USER 10001:10001` after the last `RUN`. After the build, run `kubectl set image deployment/web photo-shop=my-shop:$(tag)`."]
- id: secret
  points: 4
  goal: The image of `web` is the new one, no layer of it has the content of `$(key)`, and the file is still in `app`.
  feedback: A later layer only hides a file. **Layers** shows what each instruction has added.
  check: no_layer_has_the_key
  hints: ["Copy only `requirements.txt` and the folder `photo_shop`."]
- id: cache
  points: 3
  goal: After a change to the source, a build takes the libraries from the cache.
  feedback: A step is repeated if anything before it has changed.
  check: the_libraries_come_from_the_cache
  hints: ["Copy `requirements.txt`, install the libraries, and only then copy the source."]
takeaway: >-
  The new image builds quickly, has no key, and does not run as root. The old one still has it, so if that image ever left your computer,
  the key must be replaced.
solution:
  files:
    app/Dockerfile: |
      FROM python:3.13-slim
      WORKDIR /app
      COPY requirements.txt .
      RUN pip install -r requirements.txt
      COPY photo_shop photo_shop
      USER 10001:10001
      ENTRYPOINT ["python3", "-m", "photo_shop"]
      CMD ["web"]
  run: |
    docker build -t my-shop:$(tag) app
    kubectl set image deployment/web photo-shop=my-shop:$(tag)
alternatives:
- description: Any other UID will do.
  replace: ["10001:10001", "1000"]
- description: A .dockerignore file hides the key from the build.
  replace: ["COPY photo_shop photo_shop\nUSER 10001:10001\nENTRYPOINT [\"python3\", \"-m\", \"photo_shop\"]\nCMD [\"web\"]\nEOF\n", "COPY . .\nUSER 10001:10001\nENTRYPOINT [\"python3\", \"-m\", \"photo_shop\"]\nEOF\necho $(key) > app/.dockerignore\n"]
wrong_answers:
- replace: [COPY photo_shop photo_shop, "COPY . .\nRUN rm $(key)"]
  fails: secret
  misconception: Deleting a file removes it from the image.
- replace: [COPY requirements.txt ., "COPY photo_shop photo_shop\nCOPY requirements.txt ."]
  fails: cache
  misconception: The cache keeps a step whose own files have not changed.
- replace: ["USER 10001:10001\n", ""]
  fails: released
  misconception: Containers do not run as root unless they ask for it.
equivalent_mutants:
- {mutation: "swap `docker build *` and `kubectl set image *`", reason: The kubelet repeats a pull that has failed.}
