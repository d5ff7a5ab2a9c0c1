title: Prepare a Deployment for its HPA
variables:
  name: [search, finder, lookup]
task: The HPA `$(name)` has never worked. In addition, every release applies `$(name).yaml`, which must not undo the HPA's decisions. A busy Pod of `$(name)` uses about `200m` of CPU.
addons: [minikube]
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
        spec:
          containers:
            - name: nginx
              image: nginx:1.27
opening:
- kubectl apply -f $(name).yaml
- kubectl autoscale deployment $(name) --cpu=50% --min=1 --max=4
- sleep 60
- kubectl get hpa
goals:
- goal: When its Pods are busy, `$(name)` grows to four replicas.
  feedback: Read the conditions in `kubectl describe hpa $(name)`. Of what is the target a percentage?
  do: [{metric: {kind: Deployment, name: $(name), resource: cpu, value: 200m}}, {run: 7m}]
  expect: [{replicas: {kind: Deployment, name: $(name), equals: 4}}]
  hints:
  - Utilization is a percentage of the CPU request. Compare the container with the one in the lesson's `web.yaml`.
  - Add `resources.requests.cpu` with `200m`, and apply the file.
- goal: Applying `$(name).yaml` at such a time changes neither the number of replicas nor the HPA's ability to scale.
  after: [1]
  do:
  # Two numbers are tried, because the file may have one of them.
  - shell: kubectl scale deployment $(name) --replicas=2 && kubectl apply -f $(name).yaml && kubectl get -f $(name).yaml -o jsonpath='{.spec.replicas} replicas'
  - check: [{output: {contains: 2 replicas}}]
  - metric: {kind: Deployment, name: $(name), resource: cpu, value: 200m}
  - run: 7m
  - shell: kubectl apply -f $(name).yaml && kubectl get -f $(name).yaml -o jsonpath='{.spec.replicas} replicas'
  expect:
  - output: {contains: 4 replicas}
  - field: {kind: Deployment, name: $(name), path: "spec.template.spec.containers[0].resources.requests.cpu", matches: ".+"}
  hints:
  - Which field do both the file and the HPA set?
  - Delete the line with `replicas`, keep the CPU request in the file, and apply it.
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
              - name: nginx
                image: nginx:1.27
                resources:
                  requests:
                    cpu: 200m
  run: kubectl apply -f $(name).yaml
walkthrough:
- symptom: Utilization is a percentage of the CPU request, and the container has none.
  run: kubectl describe hpa $(name)
  shows: ScalingActive False
- fix: Add the request. Also remove `replicas`, so that applying the file leaves that field to the HPA.
- verify: The HPA can calculate now.
  run: kubectl describe hpa $(name)
  shows: ScalingActive True
wrong_answers:
- {answer: kubectl set resources deployment $(name) --requests=cpu=200m, fails: [2], misconception: An HPA takes precedence over `replicas` in a manifest.}
- replace: ["spec:\n  selector:", "spec:\n  replicas: 4\n  selector:"]
  fails: [2]
  misconception: A manifest may state the HPA's maximum.
