title: Wait until the Pods are gone
type: practice
variables:
  name: [preview, demo, trial]
task: >-
  `$(name)` is a copy of the shop for testers. A pipeline runs `teardown.sh`, and then deletes that copy's database, which must not happen while its
  Pods are still stopping. Correct the script. You can try it with `sh teardown.sh`, and then select **Undo**.
stage: front-page
cluster: {nodes: 1}
panels: [Owners, Cluster]
given:
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: $(name)}
  spec:
    replicas: 2
    selector: {matchLabels: {app: $(name)}}
    template:
      metadata: {labels: {app: $(name)}}
      spec:
        containers:
        - {name: photo-shop, image: "photo-shop:1.0", lifecycle: {preStop: {sleep: {seconds: 20}}}}
setup: [{run: 1m}]
files:
  teardown.sh: |
    kubectl delete deployment $(name)
rules:
  allow: [{kind: Deployment, name: $(name)}]
goals:
- goal: When `teardown.sh` ends, the Deployment and all of its Pods are gone, and each Pod has had its time to stop.
  feedback: >-
    By default, kubectl waits only for the object that it deletes, which goes before its dependents. `--force` removes a Pod's object
    while its container may still run. The script must also work on a new copy of
    `$(name)`.
  do:
  - shell: kubectl delete deployment $(name) --cascade=foreground --ignore-not-found
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: $(name)}
      spec:
        selector: {matchLabels: {app: $(name)}}
        template:
          metadata: {labels: {app: $(name)}}
          spec:
            containers:
            - {name: photo-shop, image: "photo-shop:1.0", lifecycle: {preStop: {sleep: {seconds: 20}}}}
  - run: 1m
  - shell: |
      start=$(date +%s)
      sh teardown.sh > /dev/null 2>&1
      seconds=$(( $(date +%s) - start ))
      [ $seconds -ge 20 ] && echo enough time || echo "the script ended after $seconds seconds, but a Pod needs 20 to stop"
  expect:
  - absent: {kind: Deployment, name: $(name)}
  - count: {kind: Pod, selector: app=$(name), equals: 0}
  - output: {stdout: enough time}
  hints: &hints
  - "`kubectl delete` waits until the object that you name is gone."
  - Add the flag `--cascade` with the policy that removes the dependents first.
- goal: The script waits only as long as the Pods need, and not for a fixed time.
  after: [1]
  feedback: Nobody knows in advance how long a Pod takes to stop.
  do:
  - shell: |
      {
        kubectl delete deployment $(name) --cascade=foreground --ignore-not-found
        kubectl create deployment $(name) --image=nginx:1.27
        sleep 30
        start=$(date +%s)
        sh teardown.sh
      } > /dev/null 2>&1
      seconds=$(( $(date +%s) - start ))
      [ $seconds -lt 15 ] && echo no delay || echo "$seconds seconds for a Pod that stops at once"
  expect:
  - output: {stdout: no delay}
  hints: *hints
takeaway: >-
  The script now ends when the last Pod is gone. In a foreground deletion, the Deployment stays until then, and kubectl waits for the Deployment.
solution:
  files:
    teardown.sh: |
      kubectl delete deployment $(name) --cascade=foreground
  run: sh teardown.sh
walkthrough:
- fix: kubectl waits until the Deployment is gone. With `foreground`, that happens only after its Pods are gone.
- verify: No Pod is left when the script ends.
  minutes: 0
  run: kubectl get pods -l app=$(name)
  shows: No resources
alternatives:
- answer: echo 'kubectl wait --for=delete pods -l app=$(name) --timeout=5m' >> teardown.sh
  description: The script waits for the Pods itself.
wrong_answers:
- answer: echo 'sleep 60' >> teardown.sh
  fails: [2]
  misconception: Pods always stop within a minute.
- answer: echo 'kubectl delete pods -l app=$(name) --force --grace-period=0' >> teardown.sh
  fails: [1]
  misconception: A Pod whose object is gone has stopped.
