title: Get the metrics collected
diagnosis: true
variables:
  name: [gallery, showroom, portfolio]
task: >-
  The monitoring system collects metrics from Pods that have the annotation `prometheus.io/scrape` with the value `true`. The file has
  this annotation, but the dashboard is empty.
files:
  $(name).yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: $(name)
      annotations:
        prometheus.io/scrape: "true"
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
            - name: nginx
              image: nginx:1.27
opening:
- kubectl apply -f $(name).yaml
rules:
  allow:
  - {kind: Pod}
goals:
- goal: Both `$(name)` Pods have the annotation.
  feedback: Look at the Pods with `kubectl describe pods | grep Annotations`.
  expect:
  - count:
      kind: Pod
      selector: app=$(name)
      where: {"metadata.annotations['prometheus.io/scrape']": "true"}
      equals: 2
  hints:
  - The file has two `metadata` sections. Only one of them is copied to the Pods.
  - &hint-1 Move the annotation to `spec.template.metadata`.
- goal: Their replacements will have it too.
  after: [1]
  expect:
  - field:
      kind: Deployment
      name: $(name)
      path: spec.template.metadata.annotations['prometheus.io/scrape']
      equals: "true"
  hints:
  - New Pods are made from the template, and not from the running Pods.
  - *hint-1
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
            annotations:
              prometheus.io/scrape: "true"
          spec:
            containers:
              - name: nginx
                image: nginx:1.27
  run: kubectl apply -f $(name).yaml
walkthrough:
- symptom: The monitoring system looks at Pods, and they have no annotations.
  run: kubectl describe pods
  shows: "Annotations:"
- diagnose: The annotation is on the Deployment itself. Only what is under `Pod Template` is copied to the Pods.
  run: kubectl describe deployment $(name)
  shows: ["prometheus.io/scrape", "Pod Template:"]
- fix: Move it to the metadata of the template. This starts a rollout.
- verify: The new Pods have it.
  run: kubectl describe pods
  shows: prometheus.io/scrape
wrong_answers:
- answer: kubectl annotate pods -l app=$(name) prometheus.io/scrape=true
  fails: [2]
  misconception: Replacement Pods inherit annotations from the old Pods.
