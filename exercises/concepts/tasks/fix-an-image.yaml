title: Repair a Pod that does not start
diagnosis: true
variables:
  name: [gallery, showroom, portfolio]
  fault:
  - {name: tag, image: "httpd:24", server: httpd, version: "2.4"}
  - {name: repository, image: "ngnix:1.27", server: nginx, version: "1.27"}
  - {name: separator, image: nginx-1.28, server: nginx, version: "1.28"}
task: The Pod `$(name)` was created from the file in the editor. It should run version $(fault.version) of the web server `$(fault.server)`, but it does not start.
files:
  $(name).yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: $(name)
    spec:
      containers:
        - name: $(fault.server)
          image: $(fault.image)
cluster: {nodes: 2, images: {"$(fault.image)": {pull: fails}}}
opening: [kubectl apply -f $(name).yaml, sleep 20, kubectl get pods]
goals:
- goal: The Pod `$(name)` runs version $(fault.version) of `$(fault.server)` and is ready.
  feedback: Read the events at the end of `kubectl describe pod $(name)`.
  expect:
  - condition: {kind: Pod, name: $(name), type: Ready}
  - field: {kind: Pod, name: $(name), path: "spec.containers[0].image", contains: "$(fault.server):$(fault.version)"}
  hints:
  - "`kubectl events --for pod/$(name)` says which image was not found."
  - >-
    An image is written as `NAME:TAG`. Correct it in the editor, and select **Apply**. The image is one of the few fields of a Pod
    that can be changed.
solution:
  files:
    $(name).yaml: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: $(name)
      spec:
        containers:
          - name: $(fault.server)
            image: $(fault.server):$(fault.version)
  run: kubectl apply -f $(name).yaml
walkthrough:
- symptom: The status says that the node cannot pull the image.
  run: kubectl get pods
  shows: 0/1
- diagnose: The events say exactly what the kubelet asked the registry for.
  run: kubectl describe pod $(name)
  shows: Failed to pull image "$(fault.image)"
- fix: The tag `24` does not exist. Version 2.4 has the tag `2.4`.
  when: tag
- fix: Two letters of the name are swapped, so the registry does not know the image.
  when: repository
- fix: Without a colon, the version is part of the name, and the tag is `latest`.
  when: separator
- verify: The Pod is ready.
  run: kubectl get pods
  shows: 1/1 Running
