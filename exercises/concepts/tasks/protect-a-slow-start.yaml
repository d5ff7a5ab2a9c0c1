title: Protect a slow start
variables:
  name: [search, finder, lookup]
  seconds: [90, 70, 100]
task: The search index loads for $(seconds) seconds before it creates the file `/tmp/ready`. Its liveness probe restarts it long before that.
files:
  $(name).yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: $(name)
    spec:
      selector:
        matchLabels:
          app: $(name)
      template:
        metadata:
          labels:
            app: $(name)
        spec:
          containers:
            - name: index
              image: busybox:1.37
              command: [sh, -c, sleep $(seconds); touch /tmp/ready; sleep 86400]
              livenessProbe:
                exec:
                  command: [cat, /tmp/ready]
opening: [kubectl apply -f $(name).yaml, sleep 180, kubectl get pods]
wait: 4m
goals:
- goal: The container has a startup probe, and loads for its $(seconds) seconds without a restart.
  feedback: Multiply `failureThreshold` by `periodSeconds`. Is the result more than $(seconds)?
  do:
  - shell: kubectl get deployment $(name) -o jsonpath='{.spec.template.spec.containers[0].command[*]} {.spec.template.spec.containers[0].args[*]}'
  expect:
  - field: {kind: Deployment, name: $(name), path: "spec.template.spec.containers[0].startupProbe.successThreshold", equals: 1}
  - count: {kind: Pod, selector: app=$(name), equals: 1}
  - count: {kind: Pod, selector: app=$(name), where: {"status.containerStatuses[0].restartCount": 0, "status.containerStatuses[0].ready": true}, equals: 1}
  - output: {contains: "sleep $(seconds); touch"}
  hints:
  - Keep the liveness probe. Add a `startupProbe` with the same `exec`.
  - "With the default period of 10 seconds, `failureThreshold: 12` allows two minutes."
- goal: If `/tmp/ready` disappears later, the liveness probe still restarts the container.
  after: [1]
  do:
  - kubectl: exec deploy/$(name) -- rm /tmp/ready
  - run: 80s
  expect:
  - count: {kind: Pod, selector: app=$(name), where: {"status.containerStatuses[0].restartCount": 1}, equals: 1}
  hints:
  - A startup probe ends after its first success. Keep the original `livenessProbe` beside it.
solution:
  files:
    $(name).yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: $(name)
      spec:
        selector:
          matchLabels:
            app: $(name)
        template:
          metadata:
            labels:
              app: $(name)
          spec:
            containers:
              - name: index
                image: busybox:1.37
                command: [sh, -c, sleep $(seconds); touch /tmp/ready; sleep 86400]
                startupProbe:
                  exec:
                    command: [cat, /tmp/ready]
                  failureThreshold: 12
                livenessProbe:
                  exec:
                    command: [cat, /tmp/ready]
  run: kubectl apply -f $(name).yaml
walkthrough:
- symptom: The liveness probe fails while the index is still loading.
  minutes: 1
  run: kubectl events --types=Warning
  shows: Liveness probe failed
- fix: The liveness probe waits until a startup probe has succeeded. Twelve tries, ten seconds apart, allow two minutes.
- verify: The new Pod has started without a restart.
  minutes: 3
  run: kubectl get pods
  shows: 1/1 Running 0
wrong_answers:
- replace: ["sleep $(seconds); ", ""]
  fails: [1]
  misconception: The program must adapt to its probes.
