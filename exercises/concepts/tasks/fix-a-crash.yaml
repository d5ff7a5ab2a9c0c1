title: Stop a crash loop
diagnosis: true
variables:
  name: [orders, sales-db, purchases]
task: The database for the shop's orders keeps crashing. Find out what it needs, and provide it. This is a test system, so any value is acceptable.
files:
  $(name).yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: $(name)
    spec:
      containers:
        - name: postgres
          image: postgres:17
opening: [kubectl apply -f $(name).yaml, sleep 60, kubectl get pods]
goals:
- goal: The Pod `$(name)` is ready and does not restart.
  feedback: Read its log.
  expect:
  - condition: {kind: Pod, name: $(name), type: Ready}
  - container: {pod: $(name), container: postgres, state: running, restarts: 0}
  hints:
  - "`kubectl logs $(name)` names the variable that is missing."
  - Add `env` below `image`, with one item that has a `name` and a `value`. Then run `kubectl replace --force -f $(name).yaml`.
- goal: It still runs the database of `postgres:17`.
  after: [1]
  do:
  - shell: |
      kubectl exec $(name) -- bash -c 'echo > /dev/tcp/localhost/5432' 2>/dev/null && echo a database || echo nothing on port 5432
  expect:
  - field: {kind: Pod, name: $(name), path: "spec.containers[0].image", equals: "postgres:17"}
  - output: {stdout: a database}
  hints:
  - Keep the image, and do not replace its command. The log says what the database needs.
solution:
  files:
    $(name).yaml: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: $(name)
      spec:
        containers:
          - name: postgres
            image: postgres:17
            env:
              - name: POSTGRES_PASSWORD
                value: test-only
  run: kubectl replace --force -f $(name).yaml
wrong_answers:
- replace: ["image: postgres:17", "image: postgres:17\n      command: [sleep, infinity]"]
  fails: [2]
  misconception: A container that no longer crashes is repaired.
