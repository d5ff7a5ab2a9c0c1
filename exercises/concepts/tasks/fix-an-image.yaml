title: Repair a Pod that does not start
diagnosis: true
variables:
  name: [gallery, showroom, portfolio]
task: The Pod `$(name)` was created from the file in the editor. It should run version 2.4 of the web server `httpd`, but it does not start.
files:
  $(name).yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: $(name)
    spec:
      containers:
        - name: httpd
          image: httpd:24
cluster: {nodes: 2, images: {"httpd:24": {pull: fails}}}
opening: [kubectl apply -f $(name).yaml, sleep 20, kubectl get pods]
goals:
- goal: The Pod `$(name)` runs version 2.4 of `httpd` and is ready.
  feedback: Read the events at the end of `kubectl describe pod $(name)`.
  expect:
  - condition: {kind: Pod, name: $(name), type: Ready}
  - field: {kind: Pod, name: $(name), path: "spec.containers[0].image", contains: "httpd:2.4"}
  hints:
  - "`kubectl events --for pod/$(name)` says which image was not found."
  - Correct the tag in the editor, and select **Apply**. The image is one of the few fields of a Pod that can be changed.
solution:
  files:
    $(name).yaml: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: $(name)
      spec:
        containers:
          - name: httpd
            image: httpd:2.4
  run: kubectl apply -f $(name).yaml
