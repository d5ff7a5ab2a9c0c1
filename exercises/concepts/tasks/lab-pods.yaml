title: Clean up a test environment
diagnosis: true
minutes: 15
variables:
  name: [preview, demo, trial]
task: The Pods `web` and `db` in the namespace `$(name)` come from the file in the editor, and neither works. The front page should run `nginx:1.27`. The namespace also contains leftovers.
setup:
- kubectl: create namespace $(name)
- kubectl: run scratch-1 --image=nginx:1.27 -n $(name) --labels=temporary=true
- kubectl: run scratch-2 --image=redis:8.0 -n $(name) --labels=temporary=true
- kubectl: run scratch-notes --image=redis:8.0 -n $(name) --labels=owner=ann
files:
  $(name).yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: web
      namespace: $(name)
    spec:
      containers:
        - name: nginx
          image: nginx:1.277
    ---
    apiVersion: v1
    kind: Pod
    metadata:
      name: db
      namespace: $(name)
    spec:
      containers:
        - name: postgres
          image: postgres:17
opening: [kubectl apply -f $(name).yaml, sleep 60]
rules:
  allow: [{kind: Pod, name: scratch-1}, {kind: Pod, name: scratch-2}]
goals:
- goal: The Pod `web` is ready.
  feedback: Read its events.
  expect: [{condition: {kind: Pod, name: web, namespace: $(name), type: Ready}}]
  hints:
  - Read the events in `kubectl describe pod web -n $(name)`.
  - Correct the tag of its image, and apply the file.
- goal: The Pod `db` is ready and runs the database of `postgres:17`.
  feedback: Read its log.
  do:
  - shell: |
      kubectl exec db -n $(name) -- bash -c 'echo > /dev/tcp/localhost/5432' 2>/dev/null && echo a database || echo nothing on port 5432
  expect:
  - condition: {kind: Pod, name: db, namespace: $(name), type: Ready}
  - field: {kind: Pod, name: db, namespace: $(name), path: "spec.containers[0].image", equals: "postgres:17"}
  - output: {stdout: a database}
  hints:
  - Read `kubectl logs db -n $(name)`.
  - Add the variable under `env`, and run `kubectl replace --force -f $(name).yaml`. This recreates both Pods, so make all changes in the file.
- goal: The selector `app=shop` matches `web` and `db`, and no other Pod.
  expect: [{names: {kind: Pod, namespace: $(name), selector: app=shop, equals: [db, web]}}]
  hints:
  - Look at `kubectl get pods -n $(name) --show-labels`.
  - "Add `app: shop` to `metadata.labels` of both Pods."
- goal: The Pods with the label `temporary=true` are deleted, and no others.
  expect:
  - absent: {kind: Pod, name: scratch-1, namespace: $(name)}
  - absent: {kind: Pod, name: scratch-2, namespace: $(name)}
  - exists: {kind: Pod, name: scratch-notes, namespace: $(name)}
  hints:
  - Try the selector with `kubectl get pods -n $(name) -l temporary=true`.
  - Replace `get` with `delete`.
solution:
  files:
    $(name).yaml: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: web
        namespace: $(name)
        labels:
          app: shop
      spec:
        containers:
          - name: nginx
            image: nginx:1.27
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: db
        namespace: $(name)
        labels:
          app: shop
      spec:
        containers:
          - name: postgres
            image: postgres:17
            env:
              - name: POSTGRES_PASSWORD
                value: test-only
  run: |
    kubectl replace --force -f $(name).yaml
    kubectl delete pods -n $(name) -l temporary=true
walkthrough:
- symptom: The two Pods fail in different ways. Every command needs `-n $(name)`.
  run: kubectl get pods -n $(name)
  shows: 0/1
- diagnose: "`web` has never started, so read its events. The tag has one digit too many."
  run: kubectl describe pod web -n $(name)
  shows: Failed to pull
- diagnose: "`db` starts and ends, so read its log. It needs a variable."
  run: kubectl logs db -n $(name)
  shows: must specify
- fix: Correct both, and add the labels. A new variable needs a new Pod.
  edit: $(name).yaml
  run: kubectl replace --force -f $(name).yaml
- diagnose: Three names begin with `scratch`, but only two of these Pods are temporary.
  run: kubectl get pods -n $(name) --show-labels
  shows: temporary=true
- fix: Delete by label, and not by name.
  run: kubectl delete pods -n $(name) -l temporary=true
- verify: The selector finds both Pods, and they are ready.
  run: kubectl get pods -n $(name) -l app=shop
  shows: 1/1 Running
wrong_answers:
- replace: ["image: postgres:17", "image: postgres:17\n      command: [sleep, infinity]"]
  fails: [2]
  misconception: A container that no longer crashes is repaired.
