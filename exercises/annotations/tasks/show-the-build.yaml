title: Tell the application its build number
type: practice
panels: [Metadata, Cluster]
variables:
  name: [gallery, showroom, portfolio]
task: >-
  The gallery prints the variable `BUILD` in its footer. The value is a copy of the annotation, and the pipeline updates only the annotation,
  so the footer has been wrong for months.
files:
  $(name).yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: $(name)
    spec:
      replicas: 1
      selector:
        matchLabels:
          app: $(name)
      template:
        metadata:
          labels:
            app: $(name)
          annotations:
            example.com/build: "1191"
        spec:
          containers:
            - name: nginx
              image: nginx:1.27
              env:
                - name: BUILD
                  value: "1042"
opening:
- kubectl apply -f $(name).yaml
goals:
- goal: "`kubectl exec deploy/$(name) -- printenv BUILD` prints `1191`."
  feedback: >-
    A container can read the metadata of its own Pod, which comes from the Pod template. Look at `Environment` in `kubectl describe
    deployments`.
  do:
  - shell: kubectl exec deploy/$(name) -- printenv BUILD 2>&1 || true
  expect:
  - output: {contains: "1191"}
  hints:
  - The downward API can copy an annotation of the Pod into a variable.
  - &hint-1 Replace `value` with `valueFrom`, as in the lesson's `about.yaml`. The path is that of the Pod, so it begins with `metadata`.
- goal: When the pipeline changes the annotation in the template, the variable follows.
  after: [1]
  feedback: The variable must refer to the annotation instead of repeating its value.
  do:
  - patch:
      kind: Deployment
      name: $(name)
      patch:
        spec:
          template:
            metadata:
              annotations: {example.com/build: "1192"}
  - run: 1m
  - shell: kubectl exec deploy/$(name) -- printenv BUILD 2>&1 || true
  expect:
  - output: {contains: "1192"}
  hints:
  - A `value` is a copy, which does not follow the annotation.
  - *hint-1
solution:
  files:
    $(name).yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: $(name)
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: $(name)
        template:
          metadata:
            labels:
              app: $(name)
            annotations:
              example.com/build: "1191"
          spec:
            containers:
              - name: nginx
                image: nginx:1.27
                env:
                  - name: BUILD
                    valueFrom:
                      fieldRef:
                        fieldPath: metadata.annotations['example.com/build']
  run: kubectl apply -f $(name).yaml
walkthrough:
- fix: The downward API reads the annotation of the Pod when the container starts, so there is no copy to keep up to date.
- verify: The variable has the value of the annotation.
  run: kubectl exec deploy/$(name) -- printenv BUILD
  shows: "1191"
