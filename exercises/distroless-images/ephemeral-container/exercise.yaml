title: Read a file with an ephemeral container
type: exercise
minutes: 10
objectives:
- Inspect the files of a running container that has no tools.
variables:
  app: [billing, mailer, tickets]
  port:
    integer: [20000, 29999]
task: |
  The Pod `$(app)` has one container, `app`, whose image has no shell, `cat` or `tar`. You need the content of its file
  `/etc/$(app).conf`.

  An ephemeral container cannot be changed or removed. Use other names while you experiment, or select **Undo**.
starter: |
  # This fails, because the image has no cat:
  # kubectl exec $(app) -- cat /etc/$(app).conf
opening:
- kubectl get pods
- kubectl exec $(app) -- cat /etc/$(app).conf
cluster:
  nodes: 1
  images:
    $(app):1:
      entrypoint: [/$(app)]
      files: {/$(app): ELF, /etc/$(app).conf: port = $(port)}
  start_delays: false
given:
- apiVersion: v1
  kind: Pod
  metadata: {name: $(app)}
  spec:
    containers:
    - {name: app, image: '$(app):1'}
setup:
- run: 1m
wait: 10s
goals:
- id: file-printed
  points: 7
  goal: An ephemeral container named `look` reads the file from `app` and prints it, so that `kubectl logs $(app) -c look` shows it.
  do:
  - kubectl: {command: logs $(app) -c look, may_fail: true}
  explanation: The ephemeral container read the file through the shared process namespace.
  feedback: An ephemeral container has its own file system, and sees the processes of another container only if it targets that one.
  causes:
  - when: [{field: {kind: Pod, name: $(app), path: spec.ephemeralContainers, includes: {name: look, command: [cat, /etc/$(app).conf]}}}]
    text: Each container has its own file system, so this path leads into the image of `look`, and not into `app`.
  expect:
  - output: {stdout_contains: port = $(port)}
  - field:
      kind: Pod
      name: $(app)
      path: spec.ephemeralContainers
      includes: {name: look, targetContainerName: app}
  hints:
  - "`kubectl debug` adds a container to a running Pod, and `-c` names it."
  - With `--target=app`, the new container sees the processes of `app`. The application is process 1.
  - The files of process 1 are under `/proc/1/root`.
- id: not-restarted
  points: 3
  goal: The application is not restarted.
  after: [file-printed]
  explanation: The application was not restarted.
  feedback: An ephemeral container is added to the running Pod, which needs no restart.
  expect:
  - container: {pod: $(app), container: app, state: running, restarts: 0}
  hints:
  - An ephemeral container joins the running Pod. Select Undo if you have replaced the Pod or its image.

solution: |
  kubectl debug $(app) --image=busybox:1.37 --target=app -c look -- cat /proc/1/root/etc/$(app).conf
walkthrough:
- fix: The new container brings its own `cat`. With `--target`, it sees the application as process 1, whose files are under `/proc/1/root`.
- verify: Its log has the file.
  run: kubectl logs $(app) -c look
  shows: port = $(port)
alternatives:
- description: Any image with cat works, and the command can use its shell.
  answer: |
    kubectl debug $(app) --image=alpine:3.22 --target=app --container=look -- sh -c "cat /proc/1/root/etc/$(app).conf"
- description: The flags can be in any order.
  answer: |
    kubectl debug pod/$(app) -c look --target=app --image=busybox -- cat /proc/1/root/etc/$(app).conf
    kubectl logs $(app) -c look
wrong_answers:
- answer: |
    kubectl debug $(app) --image=busybox:1.37 -c look -- cat /etc/$(app).conf
  fails: file-printed
  misconception: The containers of a Pod share their files.
- answer: |
    kubectl debug $(app) --image=busybox:1.37 -c look -- cat /proc/1/root/etc/$(app).conf
  fails: file-printed
  misconception: An ephemeral container shares the process namespace without --target.
- answer: |
    kubectl debug $(app) --image=busybox:1.37 --copy-to=copy -c look -- cat /etc/$(app).conf
  fails: file-printed
  misconception: A copy of a Pod has the files of the running container.
- answer: |
    kubectl debug $(app) --image=busybox:1.37 -c look -- echo "port = $(port)"
  fails: file-printed
  misconception: The content can be printed without reading the file.
