title: Blocked by reports
type: practice
variables:
  name: [report, sitemap, inventory]
task: >-
  Version 2.0 was released a moment ago, and visitors still see the old design. The marketing team's CronJob has been running for more than an hour.
  They need it, and they always read the log of its latest run. The quota is not yours to change.
stage: safe-front-page
cluster: {nodes: 1}
panels: [Owners, Cluster]
changes:
  quota.yaml: |
    apiVersion: v1
    kind: ResourceQuota
    metadata:
      name: pods
    spec:
      hard:
        count/pods: "7"
  cronjob.yaml: |
    apiVersion: batch/v1
    kind: CronJob
    metadata:
      name: $(name)
    spec:
      schedule: "*/20 * * * *"
      concurrencyPolicy: Forbid
      successfulJobsHistoryLimit: 50
      jobTemplate:
        spec:
          template:
            metadata:
              labels:
                app: $(name)
            spec:
              restartPolicy: Never
              containers:
                - name: fetch
                  image: busybox:1.37
                  command: [wget, -qO-, http://web]
setup: [{run: 101m}, {kubectl: "set image deployment/web photo-shop=photo-shop:2.0"}, {run: 1m}]
files:
  cronjob.yaml: {}
opening: [kubectl get pods]
wait: 20m  # A ReplicaSet that has long been refused tries again only every 17 minutes.
rules:
  allow: [{kind: CronJob, name: $(name)}, {kind: Job}, {kind: Pod}]
  limits:
  - {says: The quota is not yours to change, kind: ResourceQuota}
goals:
- goal: Visitors get version 2.0.
  feedback: A quota on the number of objects also counts those that have finished. Read `kubectl events --types=Warning`.
  do: [{show: The release has had 20 more minutes.}]
  expect: [{page: {contains: v2}}]
  hints:
  - Finished Pods count for the quota, and each stays as long as its Job.
  - Lower `successfulJobsHistoryLimit`. A TTL in the template would apply only to future Jobs.
- goal: Three hours from now, the next release goes out too.
  after: [1]
  feedback: Deleting Jobs by hand helps only once, because the CronJob keeps as many finished Jobs as its history limits allow.
  test: Release in three hours
  do:
  - run: 3h
  - show: "**Three hours** have passed."
  - shell: kubectl set image deployment/web photo-shop=photo-shop:1.0; sleep 120
  - show: The **next release** has had two minutes.
  expect: [{page: {contains: v1}}]
  hints: [A release needs room for one more Pod than the shop has.]
- goal: The CronJob runs as often as before, and the log of its latest run can be read until the next one starts.
  after: [1]
  feedback: A log is deleted with its Pod, so keep at least one Job for the whole 20 minutes.
  test: Read the logs in an hour
  do:
  - run: 1h
  - shell: |
      for n in 1 2 3 4 5; do kubectl logs -l app=$(name) | grep -q v2 || lost=yes; sleep 240; done
      [ -z "$lost" ] || echo the latest log is missing
  expect: [{output: {not_contains: missing}}, {schedule: {kind: CronJob, name: $(name), at_least_every: 20m}}]
  hints: [A history limit of 1 is enough.]
takeaway: >-
  The release is out, and the next one will find room too. The CronJob now deletes its old Jobs, and the garbage collector deletes the Pods that
  they owned. A release does not resume at once, because a ReplicaSet waits longer after each refusal, up to 17 minutes.
solution:
  files:
    cronjob.yaml: {"successfulJobsHistoryLimit: 50": "successfulJobsHistoryLimit: 1"}
  run: kubectl apply -f cronjob.yaml
alternatives:
- description: Give future Jobs a time to live, and delete the present ones.
  answer:
    files:
      cronjob.yaml: {"  jobTemplate:\n    spec:\n": "  jobTemplate:\n    spec:\n      ttlSecondsAfterFinished: 1800\n"}
    run: kubectl apply -f cronjob.yaml; kubectl delete jobs --all
walkthrough:
- diagnose: The new ReplicaSet may not create its Pod.
  run: kubectl events --types=Warning
  shows: exceeded quota
- fix: Keep only the latest Job. The CronJob deletes the others at once.
- verify: One finished Job is left.
  run: kubectl get jobs
  shows: Complete
wrong_answers:
- answer: kubectl delete jobs --all
  fails: [2]
  misconception: Deleting the finished Jobs frees the quota for good.
  outcome: The CronJob still keeps up to 50 finished Jobs. Their Pods soon fill the quota again, and block the next release.
- replace: ["successfulJobsHistoryLimit: 1", "successfulJobsHistoryLimit: 0"]
  fails: [3]
  misconception: A log outlives its Pod.
  outcome: Each Job is deleted as soon as it has finished, with its Pod and its log. The marketing team has nothing to read.
