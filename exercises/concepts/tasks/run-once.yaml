title: Run a program once
type: practice
variables:
  name: [report, summary, digest]
task: The Pod `$(name)` prints a report and ends successfully, but the kubelet starts it again and again.
files:
  $(name).yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: $(name)
    spec:
      containers:
        - name: main
          image: busybox:1.37
          command:
            - echo
            - 12 orders today
opening: [kubectl apply -f $(name).yaml, sleep 60, kubectl get pods]
goals:
- goal: The Pod `$(name)` has ended in the phase `Succeeded`.
  feedback: >-
    The Pod's `restartPolicy` decides whether the kubelet starts a container again after it has ended. The default does so even after a success.
  expect: [{field: {kind: Pod, name: $(name), path: status.phase, equals: Succeeded}}]
  hints:
  - Add `restartPolicy` to `spec`, with the same indentation as `containers`.
  - "Use `restartPolicy: Never`, and then run `kubectl replace --force -f $(name).yaml`."
- goal: Its log still contains the report.
  after: [1]
  feedback: The log is what the container's command has printed.
  do: [{kubectl: logs $(name)}]
  expect: [{output: {contains: 12 orders today}}]
  hints:
  - Read `kubectl logs $(name)`. The container must keep its original command.
takeaway: "**Solved.** `kubectl get pods` shows such a Pod as `Completed`."
solution:
  files:
    $(name).yaml: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: $(name)
      spec:
        restartPolicy: Never
        containers:
          - name: main
            image: busybox:1.37
            command:
              - echo
              - 12 orders today
  run: kubectl replace --force -f $(name).yaml
walkthrough:
- diagnose: The default restart policy restarts a container even after a success.
  run: kubectl get pod $(name) -o yaml
  shows: "restartPolicy: Always"
- fix: Choose `Never`. This field cannot be edited in an existing Pod, so recreate the Pod.
- verify: The Pod has ended, and its log is still there.
  run: |
    kubectl get pods
    kubectl logs $(name)
  shows: Completed
