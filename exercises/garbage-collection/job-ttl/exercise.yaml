title: Clean up finished work with a TTL
type: exercise
minutes: 15
objectives:
- Convert a bare Pod to a Job.
- Have a Job deleted a set time after it finishes.
variables:
  job: [import, resize, billing]
  work: [{seconds: 1800, minutes: 30}, {seconds: 3600, minutes: 60}, {seconds: 2700, minutes: 45}]
task: |
  The Pod in the editor runs for $(work.minutes) minutes and then succeeds. Nothing would delete it afterward, so it has not been
  created yet.
starter: |
  apiVersion: v1
  kind: Pod
  metadata:
    name: $(job)
  spec:
    restartPolicy: Never
    containers:
      - name: main
        image: registry.example/$(job):1.0
opening:
- kubectl get jobs,pods
panels: [Owners, Cluster]
cluster: {nodes: 1, images: {"registry.example/$(job):1.0": {exits: {code: 0, after: $(work.seconds)s}}}, start_delays: false}
parts:
- type: manifest
  kinds: [Job, Pod]
  subject: objects
wait: 0s
goals:
- id: completes
  points: 3
  goal: A Job named `$(job)` runs the image's own program once, and there is no other Pod with that image.
  field: spec.template
  explanation: The Job completes with one Pod.
  feedback: A `command` replaces the image's own program.
  do:
  - run: $(work.seconds)s
  - run: 10s
  expect:
  - field: {kind: Job, name: $(job), path: status.succeeded, equals: 1}
  - condition: {kind: Job, name: $(job), type: Complete, status: "True"}
  - count: {kind: Pod, where: {"spec.containers[0].image": "registry.example/$(job):1.0"}, equals: 1}
  - field: {kind: Job, name: $(job), path: "spec.template.spec.containers[0].command", absent: true}
  - field: {kind: Job, name: $(job), path: "spec.template.spec.containers[0].args", absent: true}
  hints:
  - Pods have no time to live, but Jobs do. The Pod's `spec` becomes the Job's `spec.template.spec`.
  - "Use `apiVersion: batch/v1` and `kind: Job`."
- id: kept
  points: 4
  goal: The Job and its Pod are kept for two hours after the Job finishes.
  field: spec.ttlSecondsAfterFinished
  after: [completes]
  explanation: The Job and its Pod still exist just before the two hours end.
  feedback: The time to live of a Job is given in seconds, and counts from its end.
  do:
  - run: $(work.seconds)s
  - run: 119m50s
  expect:
  - exists: {kind: Job, name: $(job)}
  - count: {kind: Pod, equals: 1}
  hints:
  - &hint-1 "`ttlSecondsAfterFinished` belongs in the Job's own `spec`. It counts seconds from the end of the Job."
  - &hint-2 Two hours are 7200 seconds.
- id: deleted
  points: 5
  goal: After that, both are deleted automatically.
  field: spec.ttlSecondsAfterFinished
  after: [completes]
  explanation: The Job and its Pod are deleted after two hours.
  feedback: A finished Job stays until its time to live is over, and without one it stays forever.
  do:
  - run: $(work.seconds)s
  - run: 121m
  expect:
  - absent: {kind: Job, name: $(job)}
  - count: {kind: Pod, equals: 0}
  hints:
  - *hint-1
  - *hint-2

solution: |
  apiVersion: batch/v1
  kind: Job
  metadata:
    name: $(job)
  spec:
    ttlSecondsAfterFinished: 7200
    template:
      spec:
        restartPolicy: Never
        containers:
          - name: main
            image: registry.example/$(job):1.0
walkthrough:
- fix: Only a Job has a time to live. The Pod's `spec` becomes that of its template.
- verify: The Job runs. The two hours begin when it ends.
  run: kubectl get jobs
  shows: Running
alternatives:
- description: OnFailure also works, and a few more seconds are within the tolerance.
  answer: |
    apiVersion: batch/v1
    kind: Job
    metadata: {name: $(job)}
    spec:
      ttlSecondsAfterFinished: 7210
      backoffLimit: 2
      template: {spec: {restartPolicy: OnFailure, containers: [{name: work, image: "registry.example/$(job):1.0"}]}}
- description: A deadline that is longer than the work has no effect.
  answer: |
    apiVersion: batch/v1
    kind: Job
    metadata: {name: $(job)}
    spec:
      ttlSecondsAfterFinished: 7200
      activeDeadlineSeconds: 10000
      template: {spec: {restartPolicy: Never, containers: [{name: main, image: "registry.example/$(job):1.0"}]}}
wrong_answers:
- answer: |
    apiVersion: batch/v1
    kind: Job
    metadata: {name: $(job)}
    spec:
      activeDeadlineSeconds: 7200
      template: {spec: {restartPolicy: Never, containers: [{name: main, image: "registry.example/$(job):1.0"}]}}
  fails: deleted
  misconception: activeDeadlineSeconds deletes a finished Job.
- answer: |
    apiVersion: batch/v1
    kind: Job
    metadata: {name: $(job)}
    spec:
      ttlSecondsAfterFinished: 120
      template: {spec: {restartPolicy: Never, containers: [{name: main, image: "registry.example/$(job):1.0"}]}}
  fails: kept
  misconception: The TTL is given in minutes.
- answer: |
    apiVersion: batch/v1
    kind: Job
    metadata: {name: $(job)}
    spec:
      template:
        spec:
          ttlSecondsAfterFinished: 7200
          restartPolicy: Never
          containers: [{name: main, image: "registry.example/$(job):1.0"}]
  fails: rejected
  misconception: The TTL belongs in the Pod template.
- answer: |
    apiVersion: v1
    kind: Pod
    metadata: {name: $(job)}
    spec: {activeDeadlineSeconds: 7200, restartPolicy: Never, containers: [{name: main, image: "registry.example/$(job):1.0"}]}
  fails: completes
  misconception: A Pod is deleted when its deadline passes.
- answer: |
    apiVersion: batch/v1
    kind: Job
    metadata:
      name: $(job)
    spec:
      ttlSecondsAfterFinished: 7200
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: main
              image: registry.example/$(job):1.0
              command: [sleep, "$(work.seconds)"]
  fails: completes
  misconception: A Job that completes has done its work, whatever it ran.
equivalent_mutants:
- {mutation: "set spec.template.spec.containers[0].name to *", reason: The container's name does not matter.}
- {mutation: set spec.template.spec.restartPolicy to OnFailure, reason: A successful container ends under both policies.}
- {mutation: set spec.ttlSecondsAfterFinished to 7201, reason: A difference of one second is within the tolerance.}
