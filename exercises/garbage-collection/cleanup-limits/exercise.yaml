title: Predict automatic cleanup
kind: predict
terminal: false
minutes: 15
objectives:
- Distinguish limits by number from limits by time.
- Know the default limits, and what has no limit.
variables:
  history:
  - {limit: 1, answer: two, wrong: one}
  - {limit: 2, answer: three, wrong: two}
  - {limit: 3, answer: four, wrong: three}
  - {limit: 4, answer: five, wrong: four}
  report:
  - {text: no history limits, limit: null, answer: three}
  - {text: "`successfulJobsHistoryLimit: 0`", limit: 0, answer: zero}
  - {text: "`successfulJobsHistoryLimit: 1`", limit: 1, answer: one}
  - {text: "`successfulJobsHistoryLimit: 5`", limit: 5, answer: five}
  import:
  - {minutes: 5, ttl: 300, answer: after-10, wrong: after-5}
  - {minutes: 5, ttl: 600, answer: after-15, wrong: after-10}
  - {minutes: 10, ttl: 600, answer: after-20, wrong: after-10}
  - {minutes: 5, ttl: 900, answer: after-20, wrong: after-15}
  export:
  - {text: no TTL, ttl: null, answer: both, wrong: nothing}
  - {text: "`ttlSecondsAfterFinished: 3600`", ttl: 3600, answer: nothing, wrong: job}
task: |
  A cluster contains the following objects. All settings that are not mentioned have their default values.

  1. The Deployment `web` has `revisionHistoryLimit: $(history.limit)`. Six revisions have been rolled out completely.
  2. The CronJob `report` runs every hour and always succeeds. It has $(report.text).
  3. The Job `import` runs for $(import.minutes) minutes and then fails without retries. It has `ttlSecondsAfterFinished: $(import.ttl)`.
  4. The Job `export` succeeds after one second. It has $(export.text).
  5. Four bare Pods with `restartPolicy: Never` have succeeded.

  Predict what remains.
cluster:
  nodes: 2
  images: {failing: {exits: {code: 1, after: $(import.minutes)m}}, quick: {exits: {code: 0, after: 1s}}}
  start_delays: false
given:
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web}
  spec:
    replicas: 1
    revisionHistoryLimit: $(history.limit)
    selector: {matchLabels: {app: web}}
    template: {metadata: {labels: {app: web}}, spec: {containers: [{name: main, image: "web:1"}]}}
- apiVersion: batch/v1
  kind: CronJob
  metadata: {name: report}
  spec:
    schedule: 0 * * * *
    jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: quick}]}}}}
    successfulJobsHistoryLimit: $(report.limit)
- apiVersion: batch/v1
  kind: Job
  metadata: {name: import}
  spec:
    backoffLimit: 0
    ttlSecondsAfterFinished: $(import.ttl)
    template: {spec: {restartPolicy: Never, containers: [{name: main, image: failing}]}}
- apiVersion: batch/v1
  kind: Job
  metadata: {name: export}
  spec:
    template: {spec: {restartPolicy: Never, containers: [{name: main, image: quick}]}}
    ttlSecondsAfterFinished: $(export.ttl)
- apiVersion: v1
  kind: Pod
  metadata: {name: p1, labels: {bare: "yes"}}
  spec: {restartPolicy: Never, containers: [{name: c, image: quick}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: p2, labels: {bare: "yes"}}
  spec: {restartPolicy: Never, containers: [{name: c, image: quick}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: p3, labels: {bare: "yes"}}
  spec: {restartPolicy: Never, containers: [{name: c, image: quick}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: p4, labels: {bare: "yes"}}
  spec: {restartPolicy: Never, containers: [{name: c, image: quick}]}
setup:
- kubectl: set image deployment/web main=web:2
- kubectl: set image deployment/web main=web:3
- kubectl: set image deployment/web main=web:4
- kubectl: set image deployment/web main=web:5
- kubectl: set image deployment/web main=web:6
parts:
- type: choice
wait: 0s
goals:
- id: web
  points: 2
  question: How many ReplicaSets does `web` have?
  explanation: The limit counts only old ReplicaSets, so the current one is additional.
  feedback: Check which ReplicaSets the limit counts.
  options:
    one: {text: "1", expect: [{count: {kind: ReplicaSet, equals: 1}}]}
    two: {text: "2", expect: [{count: {kind: ReplicaSet, equals: 2}}]}
    three: {text: "3", expect: [{count: {kind: ReplicaSet, equals: 3}}]}
    four: {text: "4", expect: [{count: {kind: ReplicaSet, equals: 4}}]}
    five: {text: "5", expect: [{count: {kind: ReplicaSet, equals: 5}}]}
    six: {text: "6", expect: [{count: {kind: ReplicaSet, equals: 6}}]}
  hints:
  - &hint-1 ReplicaSets, the Jobs of a CronJob and terminated Pods are limited by number. A TTL is a limit by time.
  - &hint-2 "`revisionHistoryLimit` does not count the current ReplicaSet. By default, a CronJob keeps three successful Jobs."
- id: report
  points: 2
  question: How many Jobs of `report` exist after six runs?
  explanation: The history limit, which is 3 by default, determines how many successful Jobs are kept.
  feedback: Apply the history limit, or its default if there is none.
  options:
    zero: {text: "0", do: [{run: 361m}], expect: [{count: {kind: Job, name_matches: report-.*, equals: 0}}]}
    one: {text: "1", do: [{run: 361m}], expect: [{count: {kind: Job, name_matches: report-.*, equals: 1}}]}
    three: {text: "3", do: [{run: 361m}], expect: [{count: {kind: Job, name_matches: report-.*, equals: 3}}]}
    five: {text: "5", do: [{run: 361m}], expect: [{count: {kind: Job, name_matches: report-.*, equals: 5}}]}
    six: {text: "6", do: [{run: 361m}], expect: [{count: {kind: Job, name_matches: report-.*, equals: 6}}]}
  hints:
  - *hint-1
  - *hint-2
- id: import
  points: 2
  question: How long after its creation is the Job `import` deleted?
  explanation: The TTL starts when the Job finishes, even if it fails.
  feedback: Check when the TTL starts, and whether it applies to a failed Job.
  options:
    after-5:
      text: After 5 minutes.
      do: [{run: 4m}, {check: [{exists: {kind: Job, name: import}}]}, {run: 2m}]
      expect: [{absent: {kind: Job, name: import}}]
    after-10:
      text: After 10 minutes.
      do: [{run: 9m}, {check: [{exists: {kind: Job, name: import}}]}, {run: 2m}]
      expect: [{absent: {kind: Job, name: import}}]
    after-15:
      text: After 15 minutes.
      do: [{run: 14m}, {check: [{exists: {kind: Job, name: import}}]}, {run: 2m}]
      expect: [{absent: {kind: Job, name: import}}]
    after-20:
      text: After 20 minutes.
      do: [{run: 19m}, {check: [{exists: {kind: Job, name: import}}]}, {run: 2m}]
      expect: [{absent: {kind: Job, name: import}}]
    never:
      text: It is not deleted.
      misconception: The TTL applies only to successful Jobs.
      do: [{run: 24h}]
      expect: [{exists: {kind: Job, name: import}}]
  hints:
  - *hint-1
  - &hint-3 A TTL starts when the Job finishes. The Pod garbage collector acts only above 12,500 terminated Pods.
- id: export
  points: 2
  question: What remains of the Job `export` after a day?
  explanation: A Job is deleted only if it has a TTL, and its Pod is deleted with it.
  feedback: Check whether anything deletes the Job, and who owns its Pod.
  options:
    nothing:
      text: Nothing.
      do: [{run: 24h}]
      expect:
      - absent: {kind: Job, name: export}
      - count: {kind: Pod, selector: job-name=export, equals: 0}
    job:
      text: The Job, but not its Pod.
      do: [{run: 24h}]
      expect:
      - exists: {kind: Job, name: export}
      - count: {kind: Pod, selector: job-name=export, equals: 0}
    both:
      text: The Job and its Pod.
      do: [{run: 24h}]
      expect:
      - exists: {kind: Job, name: export}
      - count: {kind: Pod, selector: job-name=export, equals: 1}
  hints:
  - *hint-1
  - *hint-3
- id: bare-pods
  points: 2
  question: How many of the four bare Pods exist after a day?
  explanation: The cluster has far fewer than 12,500 terminated Pods, so none is deleted.
  feedback: Check what makes the Pod garbage collector act.
  options:
    zero: {text: "0", do: [{run: 24h}], expect: [{count: {kind: Pod, selector: bare=yes, equals: 0}}]}
    one: {text: "1", do: [{run: 24h}], expect: [{count: {kind: Pod, selector: bare=yes, equals: 1}}]}
    four: {text: "4", do: [{run: 24h}], expect: [{count: {kind: Pod, selector: bare=yes, equals: 4}}]}
  hints:
  - *hint-1
  - *hint-3

solution: |
  web: $(history.answer)
  report: $(report.answer)
  import: $(import.answer)
  export: $(export.answer)
  bare-pods: four
no_alternatives_reason: Each question has one correct option.
wrong_answers:
- answer: |
    web: $(history.wrong)
    report: $(report.answer)
    import: $(import.answer)
    export: $(export.answer)
    bare-pods: four
  fails: web
  misconception: revisionHistoryLimit includes the current ReplicaSet.
- answer: |
    web: $(history.answer)
    report: six
    import: $(import.answer)
    export: $(export.answer)
    bare-pods: four
  fails: report
  misconception: A CronJob keeps all of its Jobs.
- answer: |
    web: $(history.answer)
    report: $(report.answer)
    import: $(import.wrong)
    export: $(export.answer)
    bare-pods: four
  fails: import
  misconception: The TTL starts when the Job is created.
- answer: |
    web: $(history.answer)
    report: $(report.answer)
    import: $(import.answer)
    export: $(export.wrong)
    bare-pods: four
  fails: export
  misconception: The cleanup of a Job does not depend on its TTL.
- answer: |
    web: $(history.answer)
    report: $(report.answer)
    import: $(import.answer)
    export: $(export.answer)
    bare-pods: zero
  fails: bare-pods
  misconception: Terminated Pods are deleted by age.
