title: Keep the evidence, and not the clutter
type: exercise
minutes: 15
objectives:
- Limit a CronJob's finished Jobs by number and by time.
- Keep failed Jobs long enough to investigate them.
variables:
  job: [watchdog, heartbeat, patrol]
  failures: [3, 4, 2]
task: |
  The CronJob `$(job)` requests the gallery every half hour. If the shop is down during the night, only the last failed test is left
  in the morning, so nobody can tell how the trouble began. Theo also suspends the CronJob for days at a time. It then
  starts no Jobs, and its old ones stay. Change the manifest, but do not suspend it yourself.

  Keep the test itself, and all other objects, as they are.
stage: front-page
cluster: {nodes: 1}
panels: [Owners, Cluster]
starter: |
  apiVersion: batch/v1
  kind: CronJob
  metadata:
    name: $(job)
  spec:
    schedule: "*/30 * * * *"
    jobTemplate:
      spec:
        backoffLimit: 0
        template:
          spec:
            restartPolicy: Never
            containers:
              - name: test
                image: busybox:1.37
                command: [wget, -qO-, -T, "2", "http://web"]
opening:
- kubectl apply -f answer.yaml
- kubectl get cronjobs
parts:
- type: manifest
  kinds: [CronJob]
  subject: objects
rules:
  limits:
  - {says: "do not suspend it yourself", rule: [health, maintenance]}
  - {says: "Keep the test itself, and all other objects, as they are", rule: [scope, containers, command]}
wait: 0s
goals:
- id: successes
  points: 3
  goal: The test still runs on the hour and on the half hour, and only the latest successful Job is kept.
  field: spec.successfulJobsHistoryLimit
  feedback: By default, a CronJob keeps three successful Jobs and one failed Job.
  causes:
  - when: [{field: {kind: CronJob, name: $(job), path: spec.successfulJobsHistoryLimit, equals: 3}}]
    text: The CronJob keeps three successful Jobs, which is the default.
  test: Wait for three runs
  do: [{run: 95m}]
  expect:
  - count: {kind: Job, equals: 1}
  - count: {kind: Job, where: {status.succeeded: 1, status.startTime: "2026-01-01T01:30:00Z"}, equals: 1}
  - schedule: {kind: CronJob, name: $(job), at_least_every: 30m, at_most_every: 30m}
  hints: ["Set `successfulJobsHistoryLimit: 1` in the CronJob's `spec`."]
- id: failures
  points: 4
  goal: After the shop has been down for three hours, exactly the last $(failures) failed Jobs are left.
  field: spec.failedJobsHistoryLimit
  feedback: Failed Jobs have a limit of their own, and a time to live applies to them too.
  causes:
  - when: [{field: {kind: CronJob, name: $(job), path: spec.failedJobsHistoryLimit, equals: 1}}]
    text: The CronJob keeps only one failed Job, which is the default.
  test: Close the shop for three hours
  do:
  - kubectl: scale deployment web --replicas=0
  - run: 185m
  - show: The shop has been down for **three hours**.
  expect: [{count: {kind: Job, where: {status.failed: 1}, equals: $(failures)}}]
  hints: ["Set `failedJobsHistoryLimit: $(failures)`. A time to live must be long enough for the oldest of them."]
- id: suspended
  points: 3
  goal: Four hours after the CronJob is suspended, none of its Jobs is left.
  field: spec.jobTemplate.spec.ttlSecondsAfterFinished
  feedback: A history limit keeps its Jobs for any length of time.
  causes:
  - when: [{field: {kind: CronJob, name: $(job), path: spec.jobTemplate.spec.ttlSecondsAfterFinished, absent: true}}]
    text: Nothing deletes a finished Job because of its age. A history limit only counts Jobs.
  do:
  - run: 35m
  - kubectl: patch cronjob $(job) --type=merge -p '{"spec":{"suspend":true}}'
  - run: 4h
  expect: [{count: {kind: Job, equals: 0}}]
  hints: ["`ttlSecondsAfterFinished` belongs in `spec.jobTemplate.spec`. Three hours are 10800 seconds."]
takeaway: >-
  Failures now stay long enough to be read, and nothing stays forever. Whichever limit is reached first deletes a Job together with its logs,
  so anything that you need for longer belongs in a log store.
solution: |
  apiVersion: batch/v1
  kind: CronJob
  metadata:
    name: $(job)
  spec:
    schedule: "*/30 * * * *"
    successfulJobsHistoryLimit: 1
    failedJobsHistoryLimit: $(failures)
    jobTemplate:
      spec:
        ttlSecondsAfterFinished: 10800
        backoffLimit: 0
        template:
          spec:
            restartPolicy: Never
            containers:
              - name: test
                image: busybox:1.37
                command: [wget, -qO-, -T, "2", "http://web"]
alternatives:
- description: Two hours are long enough too.
  replace: ["10800", "7200"]
- description: The schedule can list the minutes.
  replace: ["*/30", "0,30"]
wrong_answers:
- replace: ["      ttlSecondsAfterFinished: 10800\n", ""]
  fails: suspended
  misconception: A history limit also deletes Jobs by age.
- replace: ["10800", "600"]
  fails: failures
  misconception: A time to live applies only to successful Jobs.
- replace: ["  failedJobsHistoryLimit: $(failures)\n", ""]
  fails: failures
  misconception: A CronJob keeps all its failed Jobs.
equivalent_mutants:
- {mutation: "set spec.jobTemplate.spec.template.spec.containers[0].name to *", reason: The container's name does not matter.}
- {mutation: set spec.jobTemplate.spec.ttlSecondsAfterFinished to 10801, reason: It is still within four hours.}
