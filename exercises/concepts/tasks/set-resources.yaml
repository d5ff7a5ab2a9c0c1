title: Reserve CPU and memory
variables:
  name: [web, storefront, frontend]
  request: [64, 48, 96]
  limit: [128, 192, 256]
task: The front page has neither requests nor limits. Measurements show what each replica needs.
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
opening: [kubectl apply -f $(name).yaml]
goals:
- goal: Each replica reserves a quarter of a core and $(request) MiB of memory.
  feedback: A quarter of a core is 250 millicores.
  expect:
  - field: {kind: Deployment, name: $(name), path: "spec.template.spec.containers[0].resources.requests.cpu", equals: 250m}
  - field: {kind: Deployment, name: $(name), path: "spec.template.spec.containers[0].resources.requests.memory", equals: $(request)Mi}
  hints:
  - Add `resources` below `image`, with the same indentation. It has the two blocks `requests` and `limits`.
  - "Under `requests`, write `cpu: 250m` and `memory: $(request)Mi`."
- goal: A replica is killed if it uses more than $(limit) MiB.
  expect:
  - field: {kind: Deployment, name: $(name), path: "spec.template.spec.containers[0].resources.limits.memory", equals: $(limit)Mi}
  hints:
  - A request reserves memory, and a limit restricts it.
  - "Under `resources.limits`, write `memory: $(limit)Mi`."
- goal: Both replicas are ready.
  after: [1, 2]
  expect:
  - field: {kind: Deployment, name: $(name), path: status.readyReplicas, equals: 2}
  - field: {kind: Deployment, name: $(name), path: status.updatedReplicas, equals: 2}
  hints:
  - "`kubectl events --types=Warning` says why a Pod is not ready. Check the unit of each number."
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
              - name: nginx
                image: nginx:1.27
                resources:
                  requests:
                    cpu: 250m
                    memory: $(request)Mi
                  limits:
                    memory: $(limit)Mi
  run: kubectl apply -f $(name).yaml
walkthrough:
- fix: A request is reserved on the node, and a limit is enforced. A quarter of a core is `250m`.
- verify: Both replicas are available with these values.
  run: kubectl describe deployment $(name)
  shows: ["2 available", "cpu:", "memory:"]
