title: Can you tidy up and keep what you need?
type: experiment
task: >-
  Programs run in **Pods**, and Pods have owners. Every hour, a **CronJob** creates a **Job**, whose Pod prints a report. For each
  version of the shop, a **Deployment** creates a **ReplicaSet**, which owns that version's Pods. When an owner is deleted, the **garbage
  collector** deletes what it owned.
stage: address
cluster: {nodes: 1}
panels: [Owners]
files:
  cleanup.yaml: |
    apiVersion: batch/v1
    kind: CronJob
    metadata:
      name: report
    spec:
      schedule: "0 * * * *"
      successfulJobsHistoryLimit: 100
      jobTemplate:
        spec:
          ttlSecondsAfterFinished: 86400
          template:
            spec:
              restartPolicy: Never
              containers:
                - name: report
                  image: busybox:1.37
                  command: [echo, 12 prints sold]
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      revisionHistoryLimit: 10
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
            - name: shop
              image: photo-shop:1.0
controls:
- label: Job's time to live (TTL)
  of: CronJob
  field: spec.jobTemplate.spec.ttlSecondsAfterFinished
  options: {0 s: 0, 10 min: 600, 1 h: 3600, 2 h: 7200, 1 day: 86400}
- {label: Old versions (revisions), of: Deployment, field: spec.revisionHistoryLimit, options: [0, 1, 2, 10]}
wait: 10s
goals:
- goal: Are only the latest one or two reports left?
  do:
  - run: 59m45s
  - show: "**1:00.** The first Job starts."
  - run: 1h
  - show: "**2:00.** The second Job starts."
  - run: 1h
  - show: "**3:00.** The third Job starts."
  - run: 30m
  - show: "**3:30.** Three Jobs have run. A report can be read as long as its Pod exists."
  - shell: kubectl logs -l job-name 2>/dev/null | wc -l
  expect: [{output: {matches: "[12]"}}]
  explanation: A Job is deleted when its time to live is over, and its Pod is collected with it. The latest is still there.
  causes:
  - when: [{count: {kind: Job, equals: 0}}]
    text: Even the latest Job is already deleted. The garbage collector took its Pod too, and with it the report.
  - when: [{count: {kind: Job, equals: 3}}]
    text: All three Jobs are still there with their Pods, and each hour adds another.
- goal: Are only one or two old versions left to go back to?
  do:
  - shell: kubectl set env deployment/web VERSION=2; sleep 10
  - show: A small update creates **revision 2**.
  - shell: kubectl set env deployment/web VERSION=3; sleep 10
  - show: Another one creates **revision 3**.
  - shell: kubectl set image deployment/web '*=photo-shop:2.1'; sleep 10
  - show: "**Revision 4** is broken."
  - shell: kubectl rollout undo deployment/web; sleep 10
  - show: You **go back** from the broken revision 4. If 3 is still there, it becomes 5.
  - shell: kubectl get replicasets -o name | wc -l
  expect:
  - field: {kind: Deployment, name: web, path: "spec.template.spec.containers[0].image", equals: "photo-shop:1.0"}
  - output: {matches: "[123]"}
  explanation: The previous version's ReplicaSet was kept, so it could start a Pod again. Those beyond the limit are deleted.
  causes:
  - when: [{count: {kind: ReplicaSet, equals: 1}}]
    text: There is nothing to go back to. An old ReplicaSet is the Deployment's only record of an old version.
  - when: [{count: {kind: ReplicaSet, equals: 4}}]
    text: Three old ReplicaSets are left, and each update adds another, up to the limit.
takeaway: You decide how long an owner stays, and what it owns goes with it.
