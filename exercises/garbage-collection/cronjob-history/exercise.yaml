title: Limit the history of a CronJob
type: exercise
minutes: 15
objectives:
- Limit a CronJob's finished Jobs by number and by time.
- Distinguish the CronJob's fields from those of its Job template.
variables:
  job: [report, sync, digest]
  keep: [1, 2]
  ttl:
  - {seconds: 3600, before: 58, after: 60, word: one hour}
  - {seconds: 1800, before: 28, after: 30, word: 30 minutes}
task: |
  Each run of the CronJob `$(job)` succeeds after one second, and leaves a Job and a Pod behind. Sometimes a colleague suspends the
  CronJob for days. Do not suspend it yourself.
starter: |
  apiVersion: batch/v1
  kind: CronJob
  metadata:
    name: $(job)
  spec:
    schedule: "*/10 * * * *"
    jobTemplate:
      spec:
        template:
          spec:
            restartPolicy: Never
            containers:
              - name: main
                image: registry.example/$(job):1.0
opening:
- kubectl apply -f answer.yaml
- kubectl get cronjobs
panels: [Owners, Cluster]
cluster: {nodes: 1, images: {"registry.example/$(job):1.0": {exits: {code: 0, after: 1s}}}, start_delays: false}
parts:
- type: manifest
  kinds: [CronJob]
  subject: objects
wait: 121m
goals:
- id: history
  points: 5
  goal: The CronJob still runs every ten minutes, and the number of successful Jobs that it keeps is $(keep).
  field: spec.successfulJobsHistoryLimit
  explanation: The CronJob runs on schedule and keeps the required number of Jobs.
  feedback: Count the Jobs with `kubectl get jobs` after an hour.
  do:
  - run: 10m
  expect:
  - count: {kind: Job, equals: $(keep)}
  - count: {kind: Job, where: {status.succeeded: 1}, equals: $(keep)}
  - field: {kind: CronJob, name: $(job), path: spec.schedule, matches: '(\*/10|0/10|0-5[0-9]/10|0,10,20,30,40,50)( +\*){4}'}
  - field: {kind: CronJob, name: $(job), path: status.lastScheduleTime, equals: "2026-01-01T02:10:00Z"}
  hints:
  - You need one limit by number and one by time. One is a field of the CronJob, and the other is a field of its Jobs.
  - "Set `successfulJobsHistoryLimit: $(keep)` in the CronJob's `spec`."
- id: kept
  points: 3
  goal: While it is suspended, the last Job is kept for $(ttl.word) after it finished.
  field: spec.jobTemplate.spec.ttlSecondsAfterFinished
  after: [history]
  explanation: After a suspension, the last Job is kept until its time expires.
  feedback: The time to live of a Job is given in seconds, and counts from its end.
  do:
  - kubectl: patch cronjob $(job) --type=merge -p '{"spec":{"suspend":true}}'
  - run: $(ttl.before)m
  expect:
  - count: {kind: Job, where: {status.startTime: "2026-01-01T02:00:00Z"}, equals: 1}
  hints:
  - &hint-1 "`successfulJobsHistoryLimit` belongs in `spec`, and `ttlSecondsAfterFinished` in `spec.jobTemplate.spec`."
  - &hint-2 "Set `ttlSecondsAfterFinished: $(ttl.seconds)`."
- id: deleted
  points: 4
  goal: After that time, every Job is deleted with its Pod.
  field: spec.jobTemplate.spec.ttlSecondsAfterFinished
  after: [history]
  explanation: After a suspension, all Jobs and Pods are deleted on time.
  feedback: A history limit keeps its Jobs for any length of time.
  do:
  - kubectl: patch cronjob $(job) --type=merge -p '{"spec":{"suspend":true}}'
  - run: $(ttl.after)m
  expect:
  - count: {kind: Job, equals: 0}
  - count: {kind: Pod, equals: 0}
  hints:
  - *hint-1
  - *hint-2

solution: |
  apiVersion: batch/v1
  kind: CronJob
  metadata:
    name: $(job)
  spec:
    schedule: "*/10 * * * *"
    successfulJobsHistoryLimit: $(keep)
    jobTemplate:
      spec:
        ttlSecondsAfterFinished: $(ttl.seconds)
        template:
          spec:
            restartPolicy: Never
            containers:
              - name: main
                image: registry.example/$(job):1.0
walkthrough:
- fix: The history limit belongs to the CronJob. The time to live belongs to each Job, so it also works while the CronJob is suspended.
- verify: After four runs, only the newest are left.
  minutes: 45
  run: kubectl get jobs
  shows: Complete
alternatives:
- description: The limit for failed Jobs has no effect if no Job fails.
  answer: |
    apiVersion: batch/v1
    kind: CronJob
    metadata: {name: $(job)}
    spec:
      schedule: "0/10 * * * *"
      successfulJobsHistoryLimit: $(keep)
      failedJobsHistoryLimit: 0
      jobTemplate:
        spec:
          ttlSecondsAfterFinished: $(ttl.seconds)
          template: {spec: {restartPolicy: OnFailure, containers: [{name: main, image: "registry.example/$(job):1.0"}]}}
- description: The schedule can list the minutes.
  answer: |
    apiVersion: batch/v1
    kind: CronJob
    metadata: {name: $(job)}
    spec:
      schedule: "0,10,20,30,40,50 * * * *"
      concurrencyPolicy: Forbid
      successfulJobsHistoryLimit: $(keep)
      jobTemplate:
        spec:
          ttlSecondsAfterFinished: $(ttl.seconds)
          backoffLimit: 1
          template: {spec: {restartPolicy: Never, containers: [{name: work, image: "registry.example/$(job):1.0"}]}}
wrong_answers:
- answer: |
    apiVersion: batch/v1
    kind: CronJob
    metadata: {name: $(job)}
    spec:
      schedule: "*/10 * * * *"
      successfulJobsHistoryLimit: $(keep)
      jobTemplate:
        spec:
          template: {spec: {restartPolicy: Never, containers: [{name: main, image: "registry.example/$(job):1.0"}]}}
  fails: deleted
  misconception: A history limit also deletes Jobs by age.
- answer: |
    apiVersion: batch/v1
    kind: CronJob
    metadata: {name: $(job)}
    spec:
      schedule: "*/10 * * * *"
      jobTemplate:
        spec:
          ttlSecondsAfterFinished: $(ttl.seconds)
          template: {spec: {restartPolicy: Never, containers: [{name: main, image: "registry.example/$(job):1.0"}]}}
  fails: history
  misconception: A TTL alone limits the number of Jobs.
- answer: |
    apiVersion: batch/v1
    kind: CronJob
    metadata: {name: $(job)}
    spec:
      schedule: "*/10 * * * *"
      successfulJobsHistoryLimit: $(keep)
      ttlSecondsAfterFinished: $(ttl.seconds)
      jobTemplate:
        spec:
          template: {spec: {restartPolicy: Never, containers: [{name: main, image: "registry.example/$(job):1.0"}]}}
  fails: rejected
  misconception: The TTL is a field of the CronJob's own spec.
- answer: |
    apiVersion: batch/v1
    kind: CronJob
    metadata: {name: $(job)}
    spec:
      schedule: "*/10 * * * *"
      successfulJobsHistoryLimit: 0
      jobTemplate:
        spec:
          ttlSecondsAfterFinished: $(ttl.seconds)
          template: {spec: {restartPolicy: Never, containers: [{name: main, image: "registry.example/$(job):1.0"}]}}
  fails: history
  misconception: A history limit of 0 means no limit.
- answer: |
    apiVersion: batch/v1
    kind: CronJob
    metadata:
      name: $(job)
    spec:
      schedule: "*/20 * * * *"
      successfulJobsHistoryLimit: $(keep)
      jobTemplate:
        spec:
          ttlSecondsAfterFinished: $(ttl.seconds)
          template:
            spec:
              restartPolicy: Never
              containers:
                - name: main
                  image: registry.example/$(job):1.0
  fails: history
  misconception: Running less often is a way to limit the history.
equivalent_mutants:
- mutation: set spec.jobTemplate.spec.template.spec.containers[0].name to *
  reason: The container's name does not matter.
- mutation: set spec.jobTemplate.spec.template.spec.restartPolicy to OnFailure
  reason: A successful container ends under both policies.
- {mutation: set spec.jobTemplate.spec.ttlSecondsAfterFinished to *01, reason: A difference of one second is within the tolerance.}
