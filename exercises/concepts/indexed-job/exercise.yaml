title: Run a parallel Job
type: exercise
minutes: 20
objectives:
- Set the completions and the parallelism of a Job.
- Give each Pod an index, and have the finished Job deleted.
variables:
  job: [resize, previews, thumbnails]
  wait: [{ttl: 300, before: 295, after: 15}, {ttl: 600, before: 595, after: 15}]
task: |
  Six batches of photos must be resized. A container of the image `registry.example/resize:1.0` processes one batch in 30 seconds
  and then ends. It reads the number of its batch, 0 to 5, from the environment variable `JOB_COMPLETION_INDEX`.

  The Job `$(job)` in the editor is incomplete. Most fields of a Job cannot be updated, so delete it before you try a new version.
starter: |
  apiVersion: batch/v1
  kind: Job
  metadata:
    name: $(job)
  spec:
    template:
      spec:
        containers:
          - name: main
            image: registry.example/resize:1.0
opening:
- kubectl get jobs,pods
cluster: {nodes: 2, images: {"registry.example/resize:1.0": {exits: {code: 0, after: 30s}}}, start_delays: false}
parts:
- type: manifest
  kinds: [Job]
  subject: objects
wait: 0s
goals:
- id: parallelism
  points: 3
  goal: The Job `$(job)` runs exactly two Pods at a time.
  field: spec.parallelism
  explanation: Two Pods run at a time.
  feedback: "`parallelism` says how many Pods run at once."
  do:
  - run: 10s
  expect:
  - count: {kind: Pod, selector: job-name=$(job), where: {status.phase: Running}, equals: 2}
  hints:
  - One field sets how many Pods must succeed, and another sets how many run at the same time.
  - "Set `parallelism: 2` and `completions: 6` in the Job's spec, and `restartPolicy: Never` in the Pod template."
- id: completions
  points: 3
  goal: It is complete after six successful runs of the image's own program.
  field: spec.completions
  after: [parallelism]
  explanation: The Job is complete after six successful runs of the image's program.
  feedback: "`completions` is the number of successful runs, and a `command` replaces the image's program."
  do:
  - run: 95s
  expect:
  - condition: {kind: Job, name: $(job), type: Complete}
  - count: {kind: Pod, selector: job-name=$(job), where: {status.phase: Succeeded}, equals: 6}
  - field: {kind: Job, name: $(job), path: "spec.template.spec.containers[0].command", absent: true}
  - field: {kind: Job, name: $(job), path: "spec.template.spec.containers[0].args", absent: true}
  hints:
  - Read `Completions` in `kubectl describe job $(job)`.
  - "Set `completions: 6`, and give the container no `command`."
- id: indexes
  points: 3
  goal: Each batch is processed once.
  field: spec.completionMode
  after: [completions]
  explanation: Each Pod had its own index from 0 to 5.
  feedback: A Job gives each Pod its own index only if its completion mode says so. A fixed value is the same in every Pod.
  do:
  - run: 95s
  - kubectl: >-
      get job $(job) -o jsonpath='{range .spec.template.spec.containers[*].env[?(@.name=="JOB_COMPLETION_INDEX")]}{.value}{.valueFrom}{end}'
  expect:
  - field: {kind: Job, name: $(job), path: status.completedIndexes, equals: 0-5}
  - output: {matches: "(.*fieldRef.*batch.kubernetes.io/job-completion-index.*)?"}
  hints:
  - "`completionMode` gives each Pod a number."
  - "Set `completionMode: Indexed`."
- id: cleanup
  points: 3
  goal: The Job and its Pods are deleted $(wait.ttl) seconds after the Job finishes.
  field: spec.ttlSecondsAfterFinished
  after: [completions]
  explanation: The Job and its Pods are deleted on time.
  feedback: A time to live counts in seconds from the end of the Job, while a deadline counts from its start.
  do:
  - run: 92s
  - run: $(wait.before)s
  - check: [{exists: {kind: Job, name: $(job)}}]
  - run: $(wait.after)s
  expect:
  - absent: {kind: Job, name: $(job)}
  - count: {kind: Pod, selector: job-name=$(job), equals: 0}
  hints:
  - Look for a time to live in `kubectl explain job.spec`.
  - "Set `ttlSecondsAfterFinished: $(wait.ttl)` in the Job's spec."

solution: |
  apiVersion: batch/v1
  kind: Job
  metadata:
    name: $(job)
  spec:
    completions: 6
    parallelism: 2
    completionMode: Indexed
    ttlSecondsAfterFinished: $(wait.ttl)
    template:
      spec:
        restartPolicy: Never
        containers:
          - name: main
            image: registry.example/resize:1.0
walkthrough:
- fix: "`completions` counts the batches, and `parallelism` the Pods at a time. `Indexed` gives each Pod the number of its batch."
- verify: There was one Pod for each number from 0 to 5.
  minutes: 2
  run: kubectl get pods
  shows: Completed
alternatives:
- description: OnFailure also lets a successful container end.
  answer: |
    apiVersion: batch/v1
    kind: Job
    metadata: {name: $(job)}
    spec:
      completions: 6
      parallelism: 2
      completionMode: Indexed
      ttlSecondsAfterFinished: $(wait.ttl)
      template:
        spec:
          restartPolicy: OnFailure
          containers: [{name: resize, image: "registry.example/resize:1.0"}]
- description: Failure limits have no effect if nothing fails.
  answer: |
    apiVersion: batch/v1
    kind: Job
    metadata: {name: $(job)}
    spec:
      completions: 6
      parallelism: 2
      completionMode: Indexed
      backoffLimitPerIndex: 1
      activeDeadlineSeconds: 600
      ttlSecondsAfterFinished: $(wait.ttl)
      template:
        spec:
          restartPolicy: Never
          containers: [{name: resize, image: "registry.example/resize:1.0"}]
wrong_answers:
- answer: |
    apiVersion: batch/v1
    kind: Job
    metadata: {name: $(job)}
    spec:
      completions: 6
      completionMode: Indexed
      ttlSecondsAfterFinished: $(wait.ttl)
      template:
        spec:
          restartPolicy: Never
          containers: [{name: main, image: "registry.example/resize:1.0"}]
  fails: parallelism
  misconception: A Job runs all of its Pods at once by default.
- answer: |
    apiVersion: batch/v1
    kind: Job
    metadata: {name: $(job)}
    spec:
      parallelism: 2
      ttlSecondsAfterFinished: $(wait.ttl)
      template:
        spec:
          restartPolicy: Never
          containers: [{name: main, image: "registry.example/resize:1.0"}]
  fails: completions
  misconception: parallelism sets the total amount of work.
- answer: |
    apiVersion: batch/v1
    kind: Job
    metadata: {name: $(job)}
    spec:
      completions: 6
      parallelism: 2
      ttlSecondsAfterFinished: $(wait.ttl)
      template:
        spec:
          restartPolicy: Never
          containers: [{name: main, image: "registry.example/resize:1.0"}]
  fails: indexes
  misconception: The Pods of a Job always have indexes.
- answer: |
    apiVersion: batch/v1
    kind: Job
    metadata: {name: $(job)}
    spec:
      completions: 6
      parallelism: 2
      completionMode: Indexed
      template:
        spec:
          restartPolicy: Never
          containers: [{name: main, image: "registry.example/resize:1.0"}]
  fails: cleanup
  misconception: A finished Job is deleted by default.
- answer: |
    apiVersion: batch/v1
    kind: Job
    metadata: {name: $(job)}
    spec:
      completions: 6
      parallelism: 2
      completionMode: Indexed
      ttlSecondsAfterFinished: $(wait.ttl)
      template:
        spec:
          containers: [{name: main, image: "registry.example/resize:1.0"}]
  fails: rejected
  misconception: The default restart policy is valid for a Job.
- answer: |
    apiVersion: batch/v1
    kind: Job
    metadata:
      name: $(job)
    spec:
      completions: 6
      parallelism: 2
      completionMode: Indexed
      ttlSecondsAfterFinished: $(wait.ttl)
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: main
              image: registry.example/resize:1.0
              command: [sleep, "30"]
  fails: completions
  misconception: A Job that completes has done its work, whatever it ran.
equivalent_mutants:
- {mutation: set spec.ttlSecondsAfterFinished to *, reason: A difference of one second is within the tolerance.}
- {mutation: set spec.template.spec.restartPolicy to OnFailure, reason: A successful container ends under both policies.}
- {mutation: "set spec.template.spec.containers[0].name to *", reason: The container's name does not matter.}
