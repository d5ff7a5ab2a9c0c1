title: Release without losing capacity
variables:
  name: [web, storefront, frontend]
task: Update the front page to `nginx:1.28`. It needs all four replicas, but its manifest allows two of them to be unavailable.
setup:
- apply:
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(name)}
    spec:
      replicas: 4
      strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 2}}
      selector: {matchLabels: {app: $(name)}}
      template:
        metadata: {labels: {app: $(name)}}
        spec: {containers: [{name: nginx, image: "nginx:1.27", readinessProbe: {httpGet: {path: /, port: 80}, initialDelaySeconds: 10}}]}
- run: 1m
files:
  $(name).yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: $(name)
    spec:
      replicas: 4
      strategy:
        rollingUpdate:
          maxSurge: 0
          maxUnavailable: 2
      selector:
        matchLabels:
          app: $(name)
      template:
        metadata:
          labels:
            app: $(name)
        spec:
          containers:
            - name: nginx
              image: nginx:1.27
              readinessProbe:
                httpGet:
                  path: /
                  port: 80
                initialDelaySeconds: 10
opening: [kubectl get deployment $(name)]
rules:
  allow: [{kind: Deployment, name: $(name)}]
wait: 3m
goals:
- goal: All four replicas run `nginx:1.28`.
  expect:
  - count: {kind: Pod, selector: app=$(name), where: {"spec.containers[0].image": "nginx:1.28", "status.containerStatuses[0].ready": true}, equals: 4}
  hints:
  - &hint-1 If no replica may be unavailable, the rollout needs room for an additional Pod.
  - "Set `maxUnavailable: 0` and `maxSurge: 1`, change the tag, and apply the file. Watch with `kubectl get pods -w`, and stop with Ctrl+C."
- goal: At least four Pods are ready at every moment.
  after: [1]
  feedback: This goal reads the history of the Pods. Undo goes back in time.
  causes:
  - when: [{field: {kind: Deployment, name: $(name), path: spec.strategy.rollingUpdate.maxUnavailable, one_of: [0, 0%]}}]
    text: The strategy is right now, but fewer than four Pods were ready earlier. Select **Start over**, and change both the strategy and the tag before you apply the file.
  expect: [{ready_pods: {selector: app=$(name), at_least: 4}}]
  hints:
  - *hint-1
  - "The strategy must be right before the image changes. Select Undo, and set `maxUnavailable: 0` and `maxSurge: 1` too."
solution: |
  kubectl patch deployment $(name) -p '{"spec": {"strategy": {"rollingUpdate": {"maxSurge": 1, "maxUnavailable": 0}}}}'
  kubectl set image deployment/$(name) nginx=nginx:1.28
walkthrough:
- diagnose: This strategy would stop two Pods before it starts a new one.
  run: kubectl describe deployment $(name)
  shows: RollingUpdateStrategy
- fix: Allow one additional Pod and no missing one, and change the tag in the same edit.
  edit: $(name).yaml
  replace:
    "maxSurge: 0": "maxSurge: 1"
    "maxUnavailable: 2": "maxUnavailable: 0"
    nginx:1.27: nginx:1.28
  run: kubectl apply -f $(name).yaml
- verify: The four old Pods stay ready while the first new one starts.
  minutes: 0
  run: kubectl get pods
  shows: 1/1 Running
- verify: All four have been replaced.
  minutes: 2
  run: kubectl get deployment $(name) -o wide
  shows: 4/4 4 4
wrong_answers:
- answer: kubectl set image deployment/$(name) nginx=nginx:1.28
  fails: [2]
  misconception: A rolling update never reduces capacity.
unsafe_detours:
  recreate: &lost Fewer than four Pods are ready for a while, which is the outage to avoid.
  restart: *lost
  delete a Pod: *lost
  wrong answer 1: *lost
