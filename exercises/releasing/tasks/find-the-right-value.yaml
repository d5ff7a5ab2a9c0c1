title: A value without effect
type: diagnosis
task: The release `blog` of `course/website`, version 1.0.0, was installed with the file in the editor. It should have two replicas and a memory limit, and it has neither.
setup:
- shell: helm repo add course https://charts.k8scourse.example
files:
  blog-values.yaml: |
    message: Our blog
    replicas: 2
    limits:
      memory: 128Mi
opening: [helm install blog course/website --version 1.0.0 -f blog-values.yaml, kubectl get deployments]
rules:
  allow: [{kind: Deployment, name: blog-website}, {kind: Service, name: blog-website}, {kind: ConfigMap, name: blog-website}, {kind: Secret}]
goals:
- goal: "`blog-website` has two ready Pods with the memory limit `128Mi`."
  feedback: Helm silently ignores a value that the chart's templates do not read. Compare the file with `helm show values course/website`.
  expect:
  - field: {kind: Deployment, name: blog-website, path: status.readyReplicas, equals: 2}
  - field: {kind: Deployment, name: blog-website, path: "spec.template.spec.containers[0].resources.limits.memory", equals: 128Mi}
  hints:
  - Compare the file with `helm show values course/website --version 1.0.0`.
  - The chart calls the number of Pods differently, and puts everything under `resources` into the container.
  - &hint-1 Put both values into the file, and run `helm upgrade blog course/website --version 1.0.0 -f blog-values.yaml`.
- goal: The release is still at version 1.0.0, and `blog-values.yaml` produces what it has applied.
  after: [1]
  feedback: "`helm upgrade` takes the newest chart unless you name a version, and `--set` and kubectl do not change your file."
  do:
  - shell: |
      wanted=$(helm template blog course/website --version 1.0.0 -f blog-values.yaml 2>&1)
      [ "$wanted" = "$(helm get manifest blog)" ] && echo "$wanted" | grep -q 128Mi && echo the same || echo a difference between the file and the release
  expect: [{output: {stdout: the same}}]
  hints:
  - *hint-1
- goal: The page still shows `Our blog`.
  after: [1]
  feedback: An upgrade with values of its own replaces all earlier ones.
  do: [{shell: "kubectl exec deployment/blog-website -- curl -s localhost 2>&1; true"}]
  expect: [{output: {contains: Our blog}}]
  hints:
  - Keep `message` in the file. An upgrade forgets the values that you leave out.
solution:
  files:
    blog-values.yaml: |
      message: Our blog
      replicaCount: 2
      resources:
        limits:
          memory: 128Mi
  run: |
    # --force-conflicts is needed only if you have changed a field with kubectl.
    helm upgrade blog course/website --version 1.0.0 -f blog-values.yaml --force-conflicts
walkthrough:
- symptom: There is one replica. Helm gives no warning about values that the chart does not use.
  run: kubectl get deployments
  shows: 1/1
- diagnose: The chart's defaults show the names that it reads.
  run: helm show values course/website --version 1.0.0
  shows: ["replicaCount", "resources:"]
- fix: Use these names, and upgrade to the same version.
  edit: blog-values.yaml
  run: helm upgrade blog course/website --version 1.0.0 -f blog-values.yaml
- verify: Both settings have arrived.
  run: kubectl describe deployment blog-website
  shows: ["2 available", "128Mi"]
wrong_answers:
- answer: |
    echo '{replicaCount: 2, resources: {limits: {memory: 128Mi}}}' > blog-values.yaml
    helm upgrade blog course/website --version 1.0.0 -f blog-values.yaml
  fails: [3]
  misconception: An upgrade adds to the earlier values.
takeaway: Each chart chooses its own names, so start from its `values.yaml`.
