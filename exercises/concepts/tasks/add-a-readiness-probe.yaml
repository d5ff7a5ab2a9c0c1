title: Add a readiness probe
variables:
  name: [gallery, showroom, portfolio]
task: The gallery counts as ready as soon as its container starts. Its web server listens on port 80 and serves the path `/`.
files:
  $(name).yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: $(name)
    spec:
      replicas: 2
      selector:
        matchLabels:
          app: $(name)
      template:
        metadata:
          labels:
            app: $(name)
        spec:
          containers:
            - name: httpd
              image: httpd:2.4
opening: [kubectl apply -f $(name).yaml]
wait: 2m
goals:
- goal: A replica is ready only while it responds to an HTTP request.
  feedback: Which of the three probes decides about readiness, and which kind of check sends an HTTP request?
  do: [{kubectl: "get deployment $(name) -o jsonpath='{.spec.template.spec.containers[0].readinessProbe}'"}]
  expect: [{output: {matches: '.*httpGet.*'}}]
  hints:
  - Which of the probes in the lesson decides whether a Pod is ready?
  - Add `readinessProbe` below `image`. It needs `httpGet` with a `path` and a `port`.
- goal: Both replicas pass the probe.
  after: [1]
  feedback: Has the rollout finished? If not, the events of the new Pod show the result of the probe.
  expect:
  - count: {kind: Pod, selector: app=$(name), equals: 2}
  - field: {kind: Deployment, name: $(name), path: status.updatedReplicas, equals: 2}
  - field: {kind: Deployment, name: $(name), path: status.readyReplicas, equals: 2}
  hints:
  - "`kubectl events --types=Warning` shows the result of the probe."
  - The probe needs a path that exists, such as `/`, and the port on which the container listens.
solution:
  files:
    $(name).yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: $(name)
      spec:
        replicas: 2
        selector:
          matchLabels:
            app: $(name)
        template:
          metadata:
            labels:
              app: $(name)
          spec:
            containers:
              - name: httpd
                image: httpd:2.4
                readinessProbe:
                  httpGet:
                    path: /
                    port: 80
  run: kubectl apply -f $(name).yaml
walkthrough:
- fix: The probe belongs to the container. The kubelet requests this path, and the Pod is ready only while that succeeds.
- verify: Both replicas are available with the probe.
  run: kubectl describe deployment $(name)
  shows: ["2 available", "Readiness:"]
