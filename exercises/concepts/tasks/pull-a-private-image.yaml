title: Pull a private image
type: practice
variables:
  name: [gallery, showroom, portfolio]
  password: [read-only, pull-2026, let-me-in]
task: The image of `$(name)` is in the private registry `registry.example`. Your user name is `shop`, and your password is `$(password)`.
cluster:
  nodes: 2
  images: {registry.example/$(name): {pull: private}}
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
            - name: $(name)
              image: registry.example/$(name):1
opening: [kubectl apply -f $(name).yaml, sleep 10, kubectl get pods]
rules:
  allow: [{kind: ServiceAccount, name: default, fields: [imagePullSecrets]}]
wait: 2m
goals:
- goal: A Secret has the login for the registry.
  feedback: >-
    The kubelet uses only a Secret of the type `kubernetes.io/dockerconfigjson`, and only for the server that it names. The default server is
    Docker Hub.
  do:
  - shell: |
      for login in $(kubectl get secrets -o jsonpath='{.items[?(@.type=="kubernetes.io/dockerconfigjson")].data.\.dockerconfigjson}'); do
        echo $login | base64 -d | jq -r '.auths | to_entries[] | select(.key | contains("registry.example")) | .value | if .auth then .auth | @base64d else .username + ":" + .password end'
      done | grep -qx 'shop:$(password)' && echo your login || echo no registry Secret with this server, user name and password
  expect:
  - output: {stdout: your login}
  hints:
  - "`kubectl create secret docker-registry --help` has an example."
  - It needs a name, `--docker-server`, `--docker-username` and `--docker-password`.
- goal: "`$(name)` has a ready Pod with the private image."
  after: [1]
  feedback: Read the events of the Pod.
  expect:
  - field: {kind: Deployment, name: $(name), path: "spec.template.spec.containers[0].image", equals: "registry.example/$(name):1"}
  - field: {kind: Deployment, name: $(name), path: status.readyReplicas, equals: 1}
  hints:
  - The kubelet uses a login only if the Pod refers to its Secret.
  - "`imagePullSecrets` belongs in the `spec` of the Pod template, next to `containers`. It is a list of items with a `name`."
solution: |
  kubectl create secret docker-registry registry --docker-server=registry.example --docker-username=shop --docker-password=$(password)
  kubectl patch deployment $(name) -p '{"spec":{"template":{"spec":{"imagePullSecrets":[{"name":"registry"}]}}}}'
walkthrough:
- symptom: The registry refuses the kubelet, which has no login.
  run: kubectl events --types=Warning
  shows: Failed to pull
- fix: Store the login in a Secret.
  run: kubectl create secret docker-registry registry --docker-server=registry.example --docker-username=shop --docker-password=$(password)
- fix: The kubelet uses it only for Pods that refer to it.
  edit: $(name).yaml
  replace:
    "containers:": "imagePullSecrets:\n        - name: registry\n      containers:"
  run: kubectl apply -f $(name).yaml
- verify: The new Pod is ready.
  run: kubectl get pods
  shows: 1/1 Running
takeaway: The kubelet used the Secret to pull the image. The container itself never sees it.
wrong_answers:
- replace: ["password=$(password)", "password=secret"]
  fails: [1]
  misconception: kubectl tests a login before it stores it.
