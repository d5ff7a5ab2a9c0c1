title: Repair the front page
diagnosis: true
minutes: 20
variables:
  name: [web, storefront, frontend]
  fault:
  - name: typing-errors
    image: nginx:1.277
    configmap: settings
    reference: {field: configMapRef, name: setings}
    probe: {path: /, port: 8080}
    service: {app: shop, port: 80, target: 80}
  - name: copied-file
    image: ngnix:1.27
    configmap: page-settings
    reference: {field: configMapRef, name: settings}
    probe: {path: /healthz, port: 80}
    service: {app: $(name), port: 80, target: 8080}
  - name: wrong-fields
    image: nginx:v1.27
    configmap: greeting
    reference: {field: secretRef, name: greeting}
    probe: {path: /, port: 443}
    service: {app: $(name), port: 8080, target: 80}
task: The file in the editor has been applied, but the front page does not work. It should run `nginx:1.27`. The Pod `client` and the ConfigMap are correct.
cluster: {nodes: 2, images: {"$(fault.image)": {pull: fails}}, visitors: {url: "http://$(name)"}}
setup:
- kubectl: create configmap $(fault.configmap) --from-literal=GREETING=Hello
- kubectl: run client --image=busybox:1.37 -- sleep infinity
files:
  shop.yaml: |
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
              image: $(fault.image)
              envFrom:
                - $(fault.reference.field):
                    name: $(fault.reference.name)
              readinessProbe:
                httpGet:
                  path: $(fault.probe.path)
                  port: $(fault.probe.port)
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: $(name)
    spec:
      selector:
        app: $(fault.service.app)
      ports:
        - port: $(fault.service.port)
          targetPort: $(fault.service.target)
opening: [kubectl apply -f shop.yaml, sleep 30, kubectl get pods]
wait: 2m
goals:
- goal: The `$(name)` containers start, with `GREETING` from the ConfigMap.
  feedback: Read the status and the events of the newest Pod.
  do:
  - patch: {kind: ConfigMap, name: $(fault.configmap), patch: {data: {GREETING: Hello from the ConfigMap}}}
  - kubectl: delete pods -l app=$(name)
  - run: 30s
  - shell: for pod in $(kubectl get pods -l app=$(name) -o name); do kubectl exec $pod -- printenv GREETING 2>/dev/null; done; true
  expect: [{output: {contains: Hello from the ConfigMap}}]
  hints:
  - "`kubectl events --types=Warning` shows the newest problem at the end. Each error hides the next one."
  - Two things must be right before a container starts. Compare `image` with the task, and `envFrom` with `kubectl get configmaps`.
- goal: Both replicas pass their readiness probe.
  after: [1]
  feedback: A probe must ask for a port and a path that the program serves. The events show its result.
  expect:
  - field: {kind: Deployment, name: $(name), path: status.readyReplicas, equals: 2}
  - field: {kind: Deployment, name: $(name), path: "spec.template.spec.containers[0].readinessProbe.periodSeconds", greater_than: 0}
  hints:
  - "`kubectl events --types=Warning` shows why the probe fails."
  - nginx serves the path `/` on port 80. The probe must ask for exactly that.
- goal: "`kubectl exec client -- wget -qO- http://$(name)` prints the nginx welcome page."
  after: [2]
  feedback: Follow the request through `kubectl describe service $(name)`.
  do: [{kubectl: {command: "exec client -- wget -qO- -T 2 http://$(name)", may_fail: true}}]
  expect: [{output: {contains: Welcome to nginx}}]
  hints:
  - Read the selector, the ports and the endpoints in `kubectl describe service $(name)`.
  - when: typing-errors
    hint: The selector must match the labels in `kubectl get pods --show-labels`.
  - when: copied-file
    hint: "`targetPort` must be the port on which nginx listens."
  - when: wrong-fields
    hint: A URL without a port means port 80, so that must be the `port` of the Service.
solution:
  files:
    shop.yaml: |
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
                envFrom:
                  - configMapRef:
                      name: $(fault.configmap)
                readinessProbe:
                  httpGet:
                    path: /
                    port: 80
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: $(name)
      spec:
        selector:
          app: $(name)
        ports:
          - port: 80
            targetPort: 80
  run: kubectl apply -f shop.yaml
walkthrough:
- symptom: "Neither Pod has started. Work in the order in which a Pod starts: image, configuration, probe, and then the Service."
  run: kubectl get pods
  shows: 0/1
- diagnose: The registry does not have this image. Compare it with `nginx:1.27`.
  run: kubectl events --types=Warning
  shows: Failed to pull image "$(fault.image)"
- fix: Correct the image.
  edit: shop.yaml
  replace:
    $(fault.image): nginx:1.27
  run: kubectl apply -f shop.yaml
- diagnose: The new Pod gets one step further, and then misses the source of its variables. Compare that with what exists.
  run: |
    kubectl events --types=Warning
    kubectl get configmaps
  shows: ["\"$(fault.reference.name)\" not found", "$(fault.configmap) 1"]
- fix: Use the name that the ConfigMap has.
  when: [typing-errors, copied-file]
  edit: shop.yaml
  replace:
    "name: $(fault.reference.name)": "name: $(fault.configmap)"
  run: kubectl apply -f shop.yaml
- fix: The name is right, but the object is a ConfigMap and not a Secret.
  when: wrong-fields
  edit: shop.yaml
  replace:
    secretRef: configMapRef
  run: kubectl apply -f shop.yaml
- diagnose: Now the container runs, but it is not ready. The event has the result of the probe.
  run: kubectl events --types=Warning
  shows: Readiness probe failed
- fix: '"Connection refused" means that nothing listens on that port. nginx listens on port 80.'
  when: [typing-errors, wrong-fields]
  edit: shop.yaml
  replace:
    "port: $(fault.probe.port)": "port: 80"
  run: kubectl apply -f shop.yaml
- fix: Status 404 means that nginx answers, but has no such page. Ask for `/`.
  when: copied-file
  edit: shop.yaml
  replace:
    "path: /healthz": "path: /"
  run: kubectl apply -f shop.yaml
- diagnose: The Pods are ready, but the Service has no endpoints. Its selector differs from their label.
  when: typing-errors
  run: |
    kubectl describe service $(name)
    kubectl get pods --show-labels
  shows: ["Selector:", "Endpoints:", "app=$(name)"]
- fix: Select the label of the Pods.
  when: typing-errors
  edit: shop.yaml
  replace:
    "app: shop": "app: $(name)"
  run: kubectl apply -f shop.yaml
- diagnose: The Pods are ready, and the Service has found them. But it sends requests to port 8080.
  when: copied-file
  run: kubectl describe service $(name)
  shows: ["TargetPort:", "Endpoints:"]
- fix: "`targetPort` is the port of the container."
  when: copied-file
  edit: shop.yaml
  replace:
    "targetPort: 8080": "targetPort: 80"
  run: kubectl apply -f shop.yaml
- diagnose: The Pods are ready, and the Service has found them. But it accepts requests on port 8080, and the URL means port 80.
  when: wrong-fields
  run: kubectl describe service $(name)
  shows: ["Port:*8080", "Endpoints:"]
- fix: "`port` is what clients connect to."
  when: wrong-fields
  edit: shop.yaml
  replace:
    "port: 8080": "port: 80"
  run: kubectl apply -f shop.yaml
- verify: Test as a client would.
  run: kubectl exec client -- wget -qO- http://$(name)
  shows: <title>Welcome
wrong_answers:
- append: kubectl set env deployment/$(name) GREETING=Hello
  fails: [1]
  misconception: A copy of a value is as good as a reference to it.
