title: Install a chart
type: practice
variables:
  name: [blog, news, journal]
  port: [8080, 3000, 9090]
task: The repository `course` has been added. Install its chart `website` for the shop's blog.
setup:
- shell: helm repo add course https://charts.k8scourse.example
- kubectl: run client --image=busybox:1.37 -- sleep infinity
editor: closed
files: {blog-values.yaml: ""}
opening: [helm search repo course --versions]
goals:
- goal: The release `$(name)` uses version 1.1.0 of the chart.
  feedback: Helm takes the newest chart unless you name a version. `helm list` shows it, and `helm uninstall $(name)` lets you begin again.
  do: [{shell: "helm history $(name) 2>/dev/null | tail -n 1 | grep -E -o website-..... 2>&1; true"}]
  expect: [{output: {stdout: website-1.1.0}}]
  hints:
  - Write the two values into `blog-values.yaml`, with the same structure as in `helm show values course/website`.
  - "`helm install $(name) course/website --version 1.1.0 -f blog-values.yaml`"
- goal: It has three ready Pods, and its values say so.
  after: [1]
  feedback: >-
    Helm silently ignores a value that the chart does not read, and does not record what kubectl changes. `helm show values course/website`
    shows the names.
  do: [{shell: "helm get values $(name) --all -o json | jq -r .replicaCount"}]
  expect:
  - field: {kind: Deployment, name: $(name)-website, path: status.readyReplicas, equals: 3}
  - output: {stdout: "3"}
  hints:
  - &hint-1 Compare `helm get values $(name)` with `helm show values course/website`.
  - "Set `replicaCount: 3`, and pass the file to `helm upgrade` with the same version."
- goal: Its Service has the port $(port), which also comes from its values.
  after: [1]
  feedback: Helm silently ignores a value that the chart does not read, and does not record what kubectl changes. `helm show values course/website` shows how the keys are nested.
  do: [{shell: "helm get values $(name) --all -o json | jq -r .service.port"}]
  expect:
  - field: {kind: Service, name: $(name)-website, path: "spec.ports[0].port", equals: $(port)}
  - output: {matches: '$(port)\s*'}
  hints:
  - *hint-1
  - Set `port` under `service`, and pass the file to `helm upgrade` with the same version.
solution: helm install $(name) course/website --version 1.1.0 --set replicaCount=3 --set service.port=$(port)
walkthrough:
- diagnose: Look up what the chart calls the two values.
  run: helm show values course/website --version 1.1.0
  shows: ["replicaCount", "port:"]
- fix: A dot in `--set` stands for nesting. A values file with `-f` works too.
- verify: Both values have arrived.
  run: kubectl get deployments,services
  shows: ["3/3", "$(port)/TCP"]
alternatives:
- description: The values are in a file.
  answer:
    files:
      blog-values.yaml: |
        replicaCount: 3
        service:
          port: $(port)
    run: helm install $(name) course/website --version 1.1.0 -f blog-values.yaml
wrong_answers:
- answer: |
    helm install $(name) course/website --version 1.1.0 --set replicaCount=3
    kubectl patch service $(name)-website --type=json -p '[{"op": "replace", "path": "/spec/ports/0/port", "value": $(port)}]'
  fails: [3]
  misconception: Helm records a change that kubectl makes to a Service.
  outcome: The Service has the new port, but the release's values still have the old one. Helm renders each upgrade from those values.
- answer: |
    helm install $(name) course/website --version 1.1.0 --set service.port=$(port)
    kubectl scale deployment $(name)-website --replicas=3
  fails: [2]
  misconception: Helm records changes that are made with kubectl.
  outcome: Three Pods run, but the release's values do not say so. Helm renders each upgrade from those values.
takeaway: You configured three objects without reading or writing a manifest.
