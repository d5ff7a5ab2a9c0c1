title: Apply a change without undoing a hotfix
type: diagnosis
variables:
  name: [web, storefront, frontend]
task: Last night, somebody changed the Deployment `$(name)` with kubectl and did not update the file. Now `nginx:1.28` must be released from the file. Find the drift before you apply it.
setup:
- apply:
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: $(name)}
    spec:
      replicas: 2
      selector: {matchLabels: {app: $(name)}}
      template: {metadata: {labels: {app: $(name)}}, spec: {containers: [{name: nginx, image: "nginx:1.27"}]}}
- kubectl: scale deployment $(name) --replicas=6
- run: 1m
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
            - name: nginx
              image: nginx:1.27
rules:
  allow: [{kind: Deployment, name: $(name)}]
goals:
- goal: The Deployment runs `nginx:1.28`.
  feedback: >-
    `kubectl apply` sets every field that the file has, whoever has changed it since. `kubectl get deployments -o wide` shows the image that
    runs now.
  expect: [{field: {kind: Deployment, name: $(name), path: "spec.template.spec.containers[0].image", equals: "nginx:1.28"}}]
  hints:
  - &hint-1 In the output of `kubectl diff -f $(name).yaml`, lines with `-` are in the cluster, and lines with `+` would replace them.
  - Copy last night's change into the file, change the tag, and apply it.
- goal: Last night's change is still in effect.
  after: [1]
  feedback: >-
    `kubectl apply` overwrites a change in the cluster that the file does not have. `kubectl diff -f $(name).yaml` shows such changes, and
    **Undo** brings one back.
  expect: [{replicas: {kind: Deployment, name: $(name), equals: 6}}]
  hints:
  - Applying the file has overwritten the change. Select Undo, and run `kubectl diff -f $(name).yaml`.
- goal: Applying `$(name).yaml` again would keep both.
  after: [2]
  feedback: The file must describe the cluster.
  do: [{shell: kubectl apply -f $(name).yaml 2>&1 || true}]
  expect:
  - replicas: {kind: Deployment, name: $(name), equals: 6}
  - field: {kind: Deployment, name: $(name), path: "spec.template.spec.containers[0].image", equals: "nginx:1.28"}
  hints:
  - *hint-1
  - Put both the number of replicas and the new tag into the file.
solution: |
  sed -i 's/replicas: 2/replicas: 6/; s/1.27/1.28/' $(name).yaml
  kubectl apply -f $(name).yaml
walkthrough:
- symptom: The cluster has drifted from the file, which asks for two replicas.
  run: kubectl get deployment $(name)
  shows: 6/6
- diagnose: "`diff` shows everything that applying the file would change. The line with `-` is in the cluster, and would be lost."
  run: kubectl diff -f $(name).yaml
  shows: ["- replicas", "+ replicas"]
- fix: Copy last night's change into the file, together with the new version.
  edit: $(name).yaml
  replace:
    "replicas: 2": "replicas: 6"
    nginx:1.27: nginx:1.28
  run: kubectl apply -f $(name).yaml
- verify: Six replicas run the new version.
  run: kubectl get deployment $(name) -o wide
  shows: 6/6*nginx:1.28
