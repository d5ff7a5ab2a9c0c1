title: Back up the orders every hour
type: practice
variables:
  name: [previews, trials, scratch]
task: >-
  You can afford to lose at most one hour of changes in the namespace `shop`. The namespace `$(name)` is large, and needs no backup. Write
  `schedule.yaml`.
stage: front-page-in-namespace
cluster: {nodes: 1}
addons: [velero]
setup:
- kubectl: create namespace $(name)
files: {schedule.yaml: ""}
goals:
- goal: A Schedule named `hourly` saves the namespace `shop`, and no other.
  feedback: The Schedule belongs in Velero's namespace, and the list of namespaces belongs in its template.
  expect: [{field: {kind: Schedule, namespace: velero, name: hourly, path: spec.template.includedNamespaces, equals: [shop]}}]
  hints:
  - Start from the lesson's Schedule, and change three values.
  - Set `metadata.name`, and list only `shop` in `includedNamespaces`.
- goal: It creates one Backup in every hour.
  after: [1]
  feedback: The first field of the schedule is the minute, and the second is the hour. A `*` means every value.
  do:
  - shell: |
      count() { kubectl get backups -n velero -o name | grep -c /hourly- || true; }
      before=$(count )
      sleep 2h
      echo "$(( $(count ) - before )) Backups in two hours"
  expect:
  - output: {stdout: 2 Backups in two hours}
  - schedule: {kind: Schedule, namespace: velero, name: hourly, at_least_every: 1h}
  hints:
  - "`schedule` is a cron expression, which begins with the minute."
  - "`0 * * * *` means minute 0 of every hour."
- goal: Each Backup is kept for two days.
  after: [1]
  feedback: The time to live is a Go duration, whose largest unit is the hour. It belongs in the template.
  expect: [{field: {kind: Schedule, namespace: velero, name: hourly, path: spec.template.ttl, matches: "(48h(0m)?|2880m)(0s)?|172800s"}}]
  hints:
  - The `ttl` in the template is given in hours, such as `48h`.
takeaway: >-
  The objects of the shop are now saved every hour. A mistake that nobody notices within two days is in every remaining Backup, so many teams keep a nightly one for longer.
solution:
  files:
    schedule.yaml: |
      apiVersion: velero.io/v1
      kind: Schedule
      metadata:
        name: hourly
        namespace: velero
      spec:
        schedule: "0 * * * *"
        template:
          includedNamespaces:
            - shop
          ttl: 48h
  run: kubectl apply -f schedule.yaml
walkthrough:
- fix: The schedule means minute 0 of every hour, and the `ttl` of two days is written in hours.
- verify: The Schedule has created a Backup.
  minutes: 60
  run: kubectl get backups -n velero
  shows: hourly-
alternatives:
- replace: ["48h", "2880m"]
  description: The same duration in minutes.
