title: Run a batch
type: practice
variables:
  name: [thumbnails, previews, miniatures]
task: Six batches of thumbnails must be created. The image `busybox:1.37` with the command `sleep 20` stands in for the real program.
files: {$(name).yaml: ""}
wait: 3m
goals:
- goal: The Job `$(name)` completes after six Pods have succeeded.
  feedback: "`completions` says how many Pods must succeed, and `parallelism` how many run at once. Both are 1 by default."
  expect:
  - condition: {kind: Job, name: $(name), type: Complete}
  - field: {kind: Job, name: $(name), path: status.succeeded, equals: 6}
  hints:
  - "`kubectl create job $(name) --image=busybox:1.37 --dry-run=client -o yaml -- sleep 20 > $(name).yaml` writes a first version."
  - Add `completions` and `parallelism` to the `spec` of the Job, next to `template`.
- goal: Three of its Pods run at the same time.
  after: [1]
  feedback: "`parallelism` says how many Pods run at once, and is 1 by default."
  expect: [{field: {kind: Job, name: $(name), path: spec.parallelism, equals: 3}}]
  hints:
  - Read `Parallelism` in `kubectl describe job $(name)`.
  - "Set `parallelism: 3` next to `template`, and create the Job again."
solution:
  files:
    $(name).yaml: |
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: $(name)
      spec:
        completions: 6
        parallelism: 3
        template:
          spec:
            restartPolicy: Never
            containers:
              - name: main
                image: busybox:1.37
                command: [sleep, "20"]
  run: kubectl apply -f $(name).yaml
walkthrough:
- fix: "`completions` is the number of Pods that must succeed, and `parallelism` the number at a time."
- verify: Six Pods have succeeded, in two rounds.
  run: kubectl get jobs
  shows: 6/6
