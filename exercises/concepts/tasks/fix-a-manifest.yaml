title: Correct a manifest
variables:
  name: [cache, sessions, memo]
task: |
  The file in the editor has two mistakes. Select **Apply**, which runs `kubectl apply -f $(name).yaml`, and read the error.
  Correct the file, and apply it again.
files:
  $(name).yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
    name: $(name)
    spec:
      containers:
        - name: redis
          image:redis:8.0
goals:
- goal: The Pod `$(name)` exists.
  feedback: The editor underlines what it cannot read, and the line below it says why.
  expect: [{exists: {kind: Pod, name: $(name)}}]
  hints:
  - Compare the file with `pod.yaml` in the lesson. Look at indentation, and at what follows each colon.
  - "`name` belongs to `metadata`, so indent it by two spaces. `image:` needs a space before its value."
- goal: It runs `redis:8.0` and is ready.
  after: [1]
  expect:
  - field: {kind: Pod, name: $(name), path: "spec.containers[0].image", equals: "redis:8.0"}
  - condition: {kind: Pod, name: $(name), type: Ready}
  hints:
  - Compare the image in `kubectl describe pod $(name)` with the goal.
  - "Write `image: redis:8.0`, and apply the file."
solution:
  files:
    $(name).yaml: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: $(name)
      spec:
        containers:
          - name: redis
            image: redis:8.0
  run: kubectl apply -f $(name).yaml
walkthrough:
- symptom: kubectl cannot read the file. Look at the line that it names, and at the one before.
  run: kubectl apply -f $(name).yaml
  shows: error
- fix: A colon needs a space before its value.
  edit: $(name).yaml
  replace:
    image:redis: "image: redis"
- diagnose: Now the file is valid YAML, but kubectl finds no name in its `metadata`.
  minutes: 0
  run: kubectl apply -f $(name).yaml
  shows: name may not be empty
- fix: The field `name` belongs to `metadata`, so it must be indented.
- verify: The Pod is ready.
  run: kubectl get pods
  shows: 1/1 Running
