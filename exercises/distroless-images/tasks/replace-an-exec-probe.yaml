title: Make a distroless Pod ready
type: diagnosis
task: Since `prints` moved to a distroless image, its Pod runs but never becomes ready. The server itself works.
cluster:
  nodes: 1
  images: {"registry.example/prints:2": {entrypoint: [/prints], files: {/prints: ELF}, listens: [3000]}}
files:
  prints.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: prints
    spec:
      containers:
        - name: prints
          image: registry.example/prints:2
          readinessProbe:
            exec:
              command:
                - sh
                - -c
                - wget -qO- http://localhost:3000/
opening: [kubectl apply -f prints.yaml, sleep 30, kubectl get pods]
goals:
- goal: The Pod `prints` is ready, with the same image.
  feedback: >-
    An `exec` probe runs a program from the image, while the kubelet itself sends the other kinds of probe, to the port that they name. Read the
    Pod's events.
  expect:
  - condition: {kind: Pod, name: prints, type: Ready}
  - field: {kind: Pod, name: prints, path: "spec.containers[0].image", equals: "registry.example/prints:2"}
  hints:
  - "`kubectl events --types=Warning` shows the result of the probe."
  - &hint-1 The kubelet can send the request itself.
  - &hint-2 Replace `exec` with `httpGet`, and take the port from the old command.
- goal: A readiness probe still sends an HTTP request for `/` to the server.
  after: [1]
  feedback: Without a probe, a Pod counts as ready even if its server does not respond.
  expect: [{field: {kind: Pod, name: prints, path: "spec.containers[0].readinessProbe.httpGet.path", equals: /}}]
  hints:
  - *hint-1
  - *hint-2
solution:
  files:
    prints.yaml: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: prints
      spec:
        containers:
          - name: prints
            image: registry.example/prints:2
            readinessProbe:
              httpGet:
                path: /
                port: 3000
  run: kubectl replace --force -f prints.yaml
walkthrough:
- symptom: The container runs, but is not ready.
  run: kubectl get pods
  shows: 0/1 Running
- diagnose: The probe needs `sh`, and a distroless image has no shell.
  run: kubectl describe pod prints
  shows: Readiness probe
- fix: With `httpGet`, the kubelet sends the request itself. A probe cannot be edited, so recreate the Pod.
- verify: The Pod is ready.
  run: kubectl get pods
  shows: 1/1 Running
