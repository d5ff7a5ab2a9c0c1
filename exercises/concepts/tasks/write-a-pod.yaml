title: Write a Pod with two containers
variables:
  name: [web, storefront, frontend]
task: The front page should have its own cache, which it reaches at `localhost`. Both programs must therefore run in one Pod. Write its manifest.
files: {$(name).yaml: ""}
goals:
- goal: The Pod `$(name)` has a container with the image `nginx:1.27`.
  feedback: Begin with the four top-level fields of `pod.yaml` in the lesson.
  expect: [{field: {kind: Pod, name: $(name), path: spec.containers, includes: {image: "nginx:1.27"}}}]
  hints:
  - Compare with the Pod manifest in the lesson, or let kubectl write the file.
  - "`kubectl run $(name) --image=nginx:1.27 --dry-run=client -o yaml > $(name).yaml` writes a first version."
- goal: It has a second container with the image `redis:8.0`.
  after: [1]
  expect: [{field: {kind: Pod, name: $(name), path: spec.containers, includes: {image: "redis:8.0"}}}]
  hints:
  - "`containers` is a list. Add an item that begins with a hyphen and has its own `name` and `image`."
  - A container cannot be added to an existing Pod. Run `kubectl replace --force -f $(name).yaml`.
- goal: Both containers are ready.
  after: [2]
  expect: [{condition: {kind: Pod, name: $(name), type: Ready}}]
  hints:
  - "`kubectl describe pod $(name)` shows the state of each container."
takeaway: "**Solved.** `kubectl get pods` shows `READY 2/2`: one Pod with two containers."
solution:
  files:
    $(name).yaml: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: $(name)
      spec:
        containers:
          - name: nginx
            image: nginx:1.27
          - name: redis
            image: redis:8.0
  run: kubectl apply -f $(name).yaml
walkthrough:
- fix: "`containers` is a list. Each item begins with a hyphen, and has its own name and image."
- verify: "`2/2` means that both containers are ready."
  run: kubectl get pods
  shows: 2/2
