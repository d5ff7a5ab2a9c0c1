title: Read a file without a shell
variables:
  name: [invoices, receipts, bills]
task: The Pod `$(name)` has a distroless image, and its container is named `app`. Support needs its file `/etc/$(name).conf`. The Pod must not be restarted.
cluster:
  nodes: 1
  images: {"registry.example/$(name):1": {entrypoint: [/$(name)], files: {/$(name): ELF, /etc/$(name).conf: "tax = 19\n"}}}
given:
- apiVersion: v1
  kind: Pod
  metadata: {name: $(name)}
  spec: {containers: [{name: app, image: "registry.example/$(name):1"}]}
setup: [{run: 1m}]
opening: [kubectl get pods]
goals:
- goal: The file `$(name).conf` on your computer has the same content.
  feedback: An ephemeral container has its own files. Where does it see those of process 1?
  do: [{shell: cat $(name).conf 2>&1 || true}]
  expect: [{output: {contains: tax = 19}}]
  hints:
  - Use `kubectl debug` with `--target=app`, and run `cat` there.
  - The path begins with `/proc/1/root`. Save the output with `>`.
solution: |
  kubectl debug $(name) -i -q --image=busybox:1.37 --profile=general --target=app \
    -- cat /proc/1/root/etc/$(name).conf > $(name).conf
walkthrough:
- symptom: The image has no `cat`.
  run: kubectl exec $(name) -- cat /etc/$(name).conf
  shows: not found
- fix: An ephemeral container brings one. With `--target`, it finds the files of the application under `/proc/1/root`.
- verify: You have the file, and the Pod has not restarted.
  run: |
    ls
    kubectl get pods
  shows: Running 0
