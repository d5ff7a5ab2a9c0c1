title: Autoscale the gallery
type: practice
variables:
  name: [gallery, showroom, portfolio]
  target: [60, 40, 75]
  maximum: [{number: 6, word: six}, {number: 5, word: five}, {number: 8, word: eight}]
task: Each Pod of the Deployment `$(name)` requests `100m` of CPU. Create an HPA for it, with a manifest or with one command.
addons: [minikube]
setup:
- kubectl: create deployment $(name) --image=httpd:2.4
- kubectl: set resources deployment $(name) --requests=cpu=100m
- run: 1m
files: {$(name)-hpa.yaml: ""}
opening: [kubectl get deployments]
goals:
- goal: An HPA aims for a CPU utilization of $(target)%.
  feedback: Compare the column `TARGETS` of `kubectl get hpa` with the goal.
  expect:
  - count: {kind: HorizontalPodAutoscaler, where: {spec.scaleTargetRef.name: $(name), "spec.metrics[0].resource.name": cpu, "spec.metrics[0].resource.target.averageUtilization": $(target)}, equals: 1}
  hints:
  - Adapt `thumbs-hpa.yaml`, or the `kubectl autoscale` command of the lesson.
  - "`kubectl autoscale deployment $(name)` takes `--cpu`, `--min` and `--max`. To try again, delete the HPA first."
- goal: Without load, `$(name)` has two replicas.
  after: [1]
  feedback: Look at the column `MINPODS`.
  do: [{metric: {kind: Deployment, name: $(name), resource: cpu, value: 1m}}, {run: 7m}]
  expect: [{replicas: {kind: Deployment, name: $(name), equals: 2}}]
  hints:
  - Read `MINPODS` in `kubectl get hpa`.
  - Set `minReplicas` with `kubectl edit hpa`.
- goal: Under heavy load, it grows to $(maximum.word) replicas and no further.
  after: [1]
  feedback: Look at the column `MAXPODS`.
  do: [{metric: {kind: Deployment, name: $(name), resource: cpu, value: 300m}}, {run: 3m}]
  expect: [{replicas: {kind: Deployment, name: $(name), equals: $(maximum.number)}}]
  hints:
  - Read `MAXPODS` in `kubectl get hpa`.
  - Set `maxReplicas` with `kubectl edit hpa`.
solution: kubectl autoscale deployment $(name) --cpu=$(target)% --min=2 --max=$(maximum.number)
walkthrough:
- fix: The target is a percentage of the CPU request.
- verify: Without load, the HPA keeps its minimum.
  run: kubectl get hpa
  shows: $(target)% 2 $(maximum.number) 2
wrong_answers:
- {answer: kubectl autoscale deployment $(name) --cpu=$(target)% --max=$(maximum.number), fails: [2], misconception: An HPA keeps two replicas by default.}
