title: Complete a Deployment
variables:
  name: [gallery, showroom, portfolio]
task: The manifest for the gallery lacks the two blocks that connect a Deployment with its Pods.
files:
  $(name).yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: $(name)
    spec:
      replicas: 2
      # Add the selector here.
      template:
        # Add the labels of the Pods here.
        spec:
          containers:
            - name: httpd
              image: httpd:2.4
goals:
- goal: The Deployment `$(name)` has two ready replicas.
  feedback: Select Apply, and read what the API server requires.
  expect: [{field: {kind: Deployment, name: $(name), path: status.readyReplicas, equals: 2}}]
  hints:
  - Apply the file, and read which fields the error names.
  - The same label appears twice, under `selector.matchLabels` and under `template.metadata.labels`.
- goal: Its Pods have the label `app=$(name)`.
  after: [1]
  expect: [{count: {kind: Pod, selector: app=$(name), equals: 2}}]
  hints:
  - Look at `kubectl get pods --show-labels`.
  - "Use `app: $(name)` in both places. The selector is immutable, so delete the Deployment before you apply the file."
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
  run: kubectl apply -f $(name).yaml
walkthrough:
- symptom: The error names both missing blocks.
  run: kubectl apply -f $(name).yaml
  shows: selector
- fix: The template gives each Pod a label, and the selector finds the Pods by that label.
- verify: Two Pods run with it.
  run: kubectl get pods --show-labels
  shows: app=$(name)
