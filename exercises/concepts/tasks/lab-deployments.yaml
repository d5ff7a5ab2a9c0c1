title: Make a Deployment ready for production
minutes: 20
variables:
  name: [checkout, cashier, till]
  cpu: [100, 150, 200]
  limit: [128, 192, 256]
task: The checkout service is the image `nginx:1.27`, which serves `/` on port 80. Write its Deployment, and then remove the bare Pod `$(name)-dev`.
cluster: {nodes: 3}
setup: [{kubectl: "run $(name)-dev --image=nginx:1.27"}, {run: 1m}]
files: {$(name).yaml: ""}
opening: [kubectl get pods]
rules:
  allow: [{kind: Pod, name: $(name)-dev}]
wait: 2m
goals:
- goal: The Deployment `$(name)` has three ready replicas of `nginx:1.27`.
  expect:
  - field: {kind: Deployment, name: $(name), path: "spec.template.spec.containers[0].image", equals: "nginx:1.27"}
  - field: {kind: Deployment, name: $(name), path: status.updatedReplicas, equals: 3}
  - field: {kind: Deployment, name: $(name), path: status.readyReplicas, equals: 3}
  hints:
  - Let kubectl write the manifest, and add to it for each goal.
  - "`kubectl create deployment $(name) --image=nginx:1.27 --replicas=3 --dry-run=client -o yaml > $(name).yaml` writes a first version."
- goal: Each reserves $(cpu) millicores and 64 MiB, and is limited to $(limit) MiB.
  after: [1]
  expect:
  - field: {kind: Deployment, name: $(name), path: "spec.template.spec.containers[0].resources.requests.cpu", equals: $(cpu)m}
  - field: {kind: Deployment, name: $(name), path: "spec.template.spec.containers[0].resources.requests.memory", equals: 64Mi}
  - field: {kind: Deployment, name: $(name), path: "spec.template.spec.containers[0].resources.limits.memory", equals: $(limit)Mi}
  hints:
  - "`resources` belongs to the container, next to `image`. Ctrl+Space in the editor lists the fields."
  - "Request `cpu: $(cpu)m` and `memory: 64Mi`, and set the limit `memory: $(limit)Mi`."
- goal: Each has a readiness probe and a liveness probe, and passes both.
  after: [1]
  feedback: A probe that fails appears in `kubectl events --types=Warning`.
  expect:
  - field: {kind: Deployment, name: $(name), path: "spec.template.spec.containers[0].readinessProbe.periodSeconds", greater_than: 0}
  - field: {kind: Deployment, name: $(name), path: "spec.template.spec.containers[0].livenessProbe.periodSeconds", greater_than: 0}
  - count: {kind: Pod, name_matches: "$(name)-.+-.+", where: {"status.containerStatuses[0].restartCount": 0}, equals: 3}
  hints:
  - Both probes belong to the container. `kubectl events --types=Warning` shows one that fails.
  - "Give `readinessProbe` and `livenessProbe` an `httpGet` with `path: /` and `port: 80`."
- goal: If a release has a broken image, all three old replicas keep serving.
  after: [1]
  feedback: How many replicas may be unavailable during a rollout?
  do:
  - kubectl: set image deployment/$(name) *=nginx:1.288
  - run: 1m
  expect: [{field: {kind: Deployment, name: $(name), path: status.readyReplicas, equals: 3}}]
  hints:
  - Look at the strategy in `kubectl describe deployment $(name)`.
  - "`maxUnavailable: 0` keeps all replicas during a rollout. With three replicas, the default of 25% is also rounded down to 0."
- goal: The bare Pod `$(name)-dev` is deleted.
  after: [1]
  expect: [{absent: {kind: Pod, name: $(name)-dev}}]
  hints:
  - No controller owns this Pod, so `kubectl delete pod` removes it for good.
solution:
  files:
    $(name).yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: $(name)
      spec:
        replicas: 3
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
                resources:
                  requests:
                    cpu: $(cpu)m
                    memory: 64Mi
                  limits:
                    memory: $(limit)Mi
                readinessProbe:
                  httpGet:
                    path: /
                    port: 80
                livenessProbe:
                  tcpSocket:
                    port: 80
  run: |
    kubectl apply -f $(name).yaml
    kubectl delete pod $(name)-dev
walkthrough:
- fix: >-
    The resources and both probes belong to the container. With three replicas, the default strategy already keeps all of them during
    a rollout.
- verify: Three replicas are ready, and the bare Pod is gone.
  run: kubectl get pods
  shows: 1/1 Running
