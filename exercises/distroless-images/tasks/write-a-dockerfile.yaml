title: Build your first image
variables:
  name: [maintenance, closed, be-right-back]
task: The file `index.html` is the shop's maintenance page. The image `nginx:1.27` serves the files in `/usr/share/nginx/html`, and already has a command. Write a Dockerfile, and build it. The build context is the current directory, which is written as a dot.
cluster: {nodes: 1}
image_tag: $(name):1
files:
  Dockerfile: ""
  index.html: |
    Back in five minutes
goals:
- goal: An image named `$(name):1` exists.
  feedback: "`docker images` lists what you have built. The flag `-t` names an image."
  do: [{shell: "docker images $(name):1"}]
  expect: [{output: {contains: $(name)}}]
  hints:
  - "Two instructions are enough: `FROM` and `COPY SOURCE DESTINATION`."
  - Build with `docker build -t $(name):1 .`, including the dot.
- goal: A container of that image keeps running, and nginx serves the page.
  after: [1]
  feedback: Check the base image and the destination of `COPY`. Build again after each edit.
  do:
  - shell: kubectl run check --image=$(name):1; sleep 10; kubectl exec check -- curl -sS localhost 2>&1 || true
  expect: [{output: {contains: Back in five minutes}}]
  hints:
  - Compare the destination of your `COPY` with the directory that nginx serves.
  - Copy the page to `/usr/share/nginx/html/`, and build again.
solution:
  files:
    Dockerfile: |
      FROM nginx:1.27
      COPY index.html /usr/share/nginx/html/index.html
  run: docker build -t $(name):1 .
walkthrough:
- fix: "`FROM` takes over the files and the command of nginx, and `COPY` adds the page."
- verify: A Pod with the image serves the page.
  minutes: 0
  run: |
    kubectl run trial --image=$(name):1
    sleep 20
    kubectl exec trial -- curl -s localhost
wrong_answers:
- replace: ["html/index.html", "html/index.html\nCMD [\"node\", \"server.js\"]"]
  fails: [2]
  misconception: Every Dockerfile needs a `CMD`.
