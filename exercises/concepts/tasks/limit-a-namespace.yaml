title: Limit a namespace
variables:
  name: [interns, students, playground]
  pods: [{number: 3, word: three}, {number: 2, word: two}, {number: 4, word: four}]
task: The namespace `$(name)` is for experiments, which must not fill the cluster.
setup: [{kubectl: create namespace $(name)}]
rules:
  allow: [{kind: ResourceQuota}]
goals:
- goal: The namespace `$(name)` accepts at most $(pods.word) Pods.
  feedback: "`kubectl get quota -A` shows each quota with its namespace."
  do:
  - kubectl: create deployment experiment --image=nginx:1.27 --replicas=5 -n $(name)
  - run: 30s
  expect: [{count: {kind: Pod, namespace: $(name), equals: $(pods.number)}}]
  hints:
  - Adapt the command that created the quota `small`. You can choose any name.
  - "`kubectl create quota` needs `--hard=pods=NUMBER` and `-n $(name)`."
- goal: The namespace `default` has no such limit.
  after: [1]
  expect: [{count: {kind: ResourceQuota, equals: 0}}]
  hints:
  - "`kubectl get quota -A` shows the namespace of each quota. Delete the one in `default`."
solution: kubectl create quota small --hard=pods=$(pods.number) -n $(name)
walkthrough:
- fix: A quota applies to the namespace in which it is created, so `-n` matters.
- verify: The quota shows what is used, and the limit.
  run: kubectl get quota -n $(name)
  shows: "pods:"
