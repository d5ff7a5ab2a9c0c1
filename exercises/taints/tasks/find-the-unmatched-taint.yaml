title: Find the taint that does not match
type: diagnosis
variables:
  name: [trainer, learner, tuner]
task: The Pod `$(name)` has a toleration for each of the three taints of `gpu-1`, and it is still `Pending`.
cluster:
  nodes:
  - name: gpu-1
    taints: ["gpu=true:NoSchedule", "team=search:NoSchedule", "spot=true:NoSchedule"]
files:
  $(name).yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: $(name)
    spec:
      tolerations:
        - key: gpu
          operator: Exists
        - key: team
          value: Search
          effect: NoSchedule
        - key: spot
          effect: NoSchedule
      containers:
        - name: busybox
          image: busybox:1.37
          command:
            - sleep
            - infinity
opening:
- kubectl apply -f $(name).yaml
- kubectl get pods
goals:
- goal: "`$(name)` runs on `gpu-1`, and its tolerations let the scheduler place it there."
  feedback: >-
    Each taint needs a toleration with the same key, value and effect, where an empty value also counts, and `nodeName` bypasses the scheduler.
    Recreate the Pod with `kubectl replace --force -f $(name).yaml`.
  do:
  - check: [{scheduled: {pod: $(name), node: gpu-1}}]
  - shell: |
      kubectl get pod $(name) -o json | jq 'del(.spec.nodeName, .spec.ephemeralContainers)' | kubectl replace --force -f -
  expect:
  - scheduled: {pod: $(name), node: gpu-1}
  hints:
  - "`kubectl describe node gpu-1 | grep -A 2 Taints` prints all three. Comparisons are case-sensitive."
  - Without `operator`, a toleration uses `Equal`, and a missing value does not equal `true`.
- goal: It would still be kept off a node with any other taint.
  after: [1]
  feedback: "A toleration with `operator: Exists` and no key matches every taint."
  do:
  - shell: kubectl get pod $(name) -o jsonpath='{range .spec.tolerations[*]}key={.key};{end}'
  expect:
  - output: {not_contains: key=;}
  hints:
  - A toleration without a key matches every taint. Give each one a `key`.
solution:
  files:
    $(name).yaml: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: $(name)
      spec:
        tolerations:
          - key: gpu
            operator: Exists
          - key: team
            value: search
            effect: NoSchedule
          - key: spot
            operator: Exists
            effect: NoSchedule
        containers:
          - name: busybox
            image: busybox:1.37
            command:
              - sleep
              - infinity
  run: kubectl replace --force -f $(name).yaml
walkthrough:
- symptom: At least one taint is not tolerated.
  run: kubectl describe pod $(name)
  shows: FailedScheduling
- diagnose: Compare each taint with its toleration in the file. `Search` is not `search`, and a toleration without a value does not equal `true`.
  run: kubectl describe node gpu-1 | grep -A 2 Taints
  shows: ["team=search", "spot=true"]
- fix: Correct the value, and use `Exists` for any value. Existing tolerations cannot be edited, so recreate the Pod.
- verify: The Pod runs.
  run: kubectl get pods
  shows: Running
wrong_answers:
- answer: |
    echo '  nodeName: gpu-1' >> $(name).yaml
    kubectl replace --force -f $(name).yaml
  fails: [1]
  misconception: Setting `nodeName` is a way to ask the scheduler for a node.
- replace: ["- key: gpu\n      operator", "- operator"]
  fails: [2]
  misconception: A toleration without a key matches only the present taints.
