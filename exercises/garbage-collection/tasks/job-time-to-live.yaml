title: Let a Job clean up after itself
variables:
  name: [migrate, upgrade, seed]
task: Every release runs this Job, and the finished ones pile up. The team needs ten minutes to read the log, but not more than half an hour. Complete the manifest, and apply it.
files:
  $(name).yaml: |
    apiVersion: batch/v1
    kind: Job
    metadata:
      name: $(name)
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: $(name)
              image: busybox:1.37
              command:
                - echo
                - Database migrated
goals:
- goal: When `$(name).yaml` is applied, the Job completes, and its log can be read ten minutes later.
  feedback: The goal is about a new Job from your file. Is the time in seconds?
  do:
  - check: [{event: {kind: Job, name: $(name), reason: Completed}}]
  - shell: kubectl delete job $(name) --ignore-not-found --cascade=foreground; kubectl apply -f $(name).yaml || true
  - run: 10m
  - shell: kubectl logs job/$(name) || true
  expect: [{output: {contains: Database migrated}}]
  hints:
  - The log is deleted with the Job, so its time to live must be long enough.
  - &hint-1 Add `ttlSecondsAfterFinished` with the same indentation as `template`.
  - &hint-2 Any value from 600 to 1800 works.
- goal: Half an hour after it has finished, the Job is gone.
  after: [1]
  do:
  - shell: kubectl apply -f $(name).yaml
  - run: 31m
  expect: [{absent: {kind: Job, name: $(name)}}]
  hints:
  - *hint-1
  - *hint-2
solution:
  files:
    $(name).yaml: |
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: $(name)
      spec:
        ttlSecondsAfterFinished: 900
        template:
          spec:
            restartPolicy: Never
            containers:
              - name: $(name)
                image: busybox:1.37
                command:
                  - echo
                  - Database migrated
  run: kubectl apply -f $(name).yaml
walkthrough:
- fix: The time counts from the end of the Job. Fifteen minutes lie between the two limits.
- verify: The Job is still there.
  minutes: 10
  run: kubectl get jobs
  shows: Complete
- verify: Now it is gone.
  minutes: 10
  run: kubectl get jobs
  shows: No resources
wrong_answers:
- {answer: kubectl apply -f $(name).yaml, fails: [2], misconception: Finished Jobs are deleted by default.}
