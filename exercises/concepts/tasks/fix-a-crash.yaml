title: Stop a crash loop
type: diagnosis
variables:
  name: [orders, sales-db, purchases]
  fault:
  - {name: missing-variable, server: postgres, image: "postgres:17", port: 5432, variable: POSTGRES_PASSWORD, env: ""}
  - name: other-variable
    server: mysql
    image: mysql:8.4
    port: 3306
    variable: MYSQL_ROOT_PASSWORD
    env: "\n      env:\n        - name: ROOT_PASSWORD\n          value: test-only"
  - name: empty-value
    server: mariadb
    image: mariadb:11.4
    port: 3306
    variable: MARIADB_ROOT_PASSWORD
    env: "\n      env:\n        - name: MARIADB_ROOT_PASSWORD"
task: The database for the shop's orders keeps crashing. Find out what it needs, and provide it. This is a test system, so any value is acceptable.
files:
  $(name).yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: $(name)
    spec:
      containers:
        - name: $(fault.server)
          image: $(fault.image)$(fault.env)
opening: [kubectl apply -f $(name).yaml, sleep 60, kubectl get pods]
goals:
- goal: The Pod `$(name)` is ready and does not restart.
  feedback: A container that keeps ending usually says why in its log. It gets only the variables that its Pod had when it was created.
  expect:
  - condition: {kind: Pod, name: $(name), type: Ready}
  - container: {pod: $(name), container: $(fault.server), state: running, restarts: 0}
  hints:
  - "`kubectl logs $(name)` names the variable that the database needs."
  - >-
    Below `image`, the list `env` needs an item with exactly that `name`, and a `value`. Then run `kubectl replace --force -f
    $(name).yaml`.
- goal: It still runs the database of `$(fault.image)`.
  after: [1]
  feedback: Another image, or a `command`, replaces the database instead of repairing it.
  do:
  - shell: |
      kubectl exec $(name) -- bash -c 'echo > /dev/tcp/localhost/$(fault.port)' 2>/dev/null && echo a database || echo nothing on port $(fault.port)
  expect:
  - field: {kind: Pod, name: $(name), path: "spec.containers[0].image", equals: "$(fault.image)"}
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
          - name: $(fault.server)
            image: $(fault.image)
            env:
              - name: $(fault.variable)
                value: test-only
  run: kubectl replace --force -f $(name).yaml
walkthrough:
- symptom: The container starts, ends, and is restarted. So the image is there, and the program itself gives up.
  run: kubectl get pods
  shows: 0/1
- diagnose: A program usually says in its log why it ends. This one needs an environment variable.
  run: kubectl logs $(name)
  shows: $(fault.variable)
- fix: Add the variable. The variables of an existing Pod cannot be changed, so recreate the Pod.
  when: missing-variable
- fix: The file sets a variable with another name. Correct it, and recreate the Pod, whose variables cannot be changed.
  when: other-variable
- fix: The file names the variable, but gives it no value. Add one, and recreate the Pod, whose variables cannot be changed.
  when: empty-value
- verify: The Pod is ready, and `RESTARTS` stays at 0.
  run: kubectl get pods
  shows: 1/1 Running 0
wrong_answers:
- replace: ["image: $(fault.image)", "image: $(fault.image)\n      command: [sleep, infinity]"]
  fails: [2]
  misconception: A container that no longer crashes is repaired.
