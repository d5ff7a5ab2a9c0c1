title: Let a Job finish
type: diagnosis
variables:
  name: [proxy, helper, tunnel]
task: >-
  Every night, the Job `export` sends the shop's figures to the accountant, through the helper `$(name)`. The helper must run for as long as the
  export does. The latest export ended after 20 seconds, but the Job is still running. Change `export.yaml`, and replace the Job.
stage: front-page
cluster: {nodes: 1}
files:
  export.yaml: |
    apiVersion: batch/v1
    kind: Job
    metadata:
      name: export
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: export
              image: busybox:1.37
              command: [sleep, "20"]
            - name: $(name)
              image: nginx:1.27
opening: [kubectl apply -f export.yaml, sleep 60, "kubectl get jobs,pods"]
wait: 2m
goals:
- goal: The Job `export` completes.
  feedback: >-
    A Job completes only when all the regular containers of its Pod have ended, and an ordinary init container must end before they start. Read
    `kubectl describe pods`.
  expect: [{condition: {kind: Job, name: export, type: Complete}}]
  hints:
  - A sidecar stops when the main containers have ended.
  - "Move `$(name)` to `initContainers`, give it `restartPolicy: Always`, and run `kubectl replace --force -f export.yaml`."
- goal: The container `$(name)` runs while the export does.
  after: [1]
  feedback: A sidecar starts before the other containers, runs beside them, and is stopped when they have ended.
  expect: [{field: {kind: Job, name: export, path: spec.template.spec.initContainers, includes: {name: $(name), restartPolicy: Always}}}]
  hints:
  - "Keep the helper, as an init container with `restartPolicy: Always`."
takeaway: >-
  The Job completes. Only regular containers count for that, and the kubelet stops a sidecar when they have ended.
solution:
  files:
    export.yaml: |
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: export
      spec:
        template:
          spec:
            restartPolicy: Never
            initContainers:
              - name: $(name)
                image: nginx:1.27
                restartPolicy: Always
            containers:
              - name: export
                image: busybox:1.37
                command: [sleep, "20"]
  run: kubectl replace --force -f export.yaml
walkthrough:
- symptom: The Job is not complete, and one of the two containers still runs.
  run: kubectl get jobs,pods
  shows: 1/2
- diagnose: "`export` has ended, but `$(name)` never will. A Pod succeeds only when all its `containers` have ended."
  run: kubectl describe pods
  shows: ["State:", "Reason: Completed"]
- fix: >-
    An init container with `restartPolicy: Always` is a sidecar, which the kubelet stops at the end. The template of a Job is
    immutable, so recreate the Job.
- verify: The Job completes.
  run: kubectl get jobs
  shows: Complete 1/1
