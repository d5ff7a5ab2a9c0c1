title: Repair the front page
diagnosis: true
minutes: 20
variables:
  name: [web, storefront, frontend]
task: The file in the editor has been applied, but the front page does not work. It should run `nginx:1.27`. The Pod `client` and the ConfigMap are correct.
cluster: {nodes: 2, visitors: {url: "http://$(name)"}}
setup:
- kubectl: create configmap settings --from-literal=GREETING=Hello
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
              image: nginx:1.277
              envFrom:
                - configMapRef:
                    name: setings
              readinessProbe:
                httpGet:
                  path: /
                  port: 8080
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: $(name)
    spec:
      selector:
        app: shop
      ports:
        - port: 80
          targetPort: 80
opening: [kubectl apply -f shop.yaml, sleep 30, kubectl get pods]
wait: 2m
goals:
- goal: The `$(name)` containers start, with `GREETING` from the ConfigMap.
  feedback: Read the status and the events of the newest Pod.
  do:
  - patch: {kind: ConfigMap, name: settings, patch: {data: {GREETING: Hello from the ConfigMap}}}
  - kubectl: delete pods -l app=$(name)
  - run: 30s
  - shell: for pod in $(kubectl get pods -l app=$(name) -o name); do kubectl exec $pod -- printenv GREETING 2>/dev/null; done; true
  expect: [{output: {contains: Hello from the ConfigMap}}]
  hints:
  - &hint-1 "`kubectl events --types=Warning` shows the newest problem at the end. Each error hides the next one."
  - &hint-2 The first three errors are in the image, the name of the ConfigMap and the port of the probe.
- goal: Both replicas pass their readiness probe.
  after: [1]
  feedback: The events show the result of the probe.
  expect:
  - field: {kind: Deployment, name: $(name), path: status.readyReplicas, equals: 2}
  - field: {kind: Deployment, name: $(name), path: "spec.template.spec.containers[0].readinessProbe.periodSeconds", greater_than: 0}
  hints:
  - *hint-1
  - *hint-2
- goal: "`kubectl exec client -- wget -qO- http://$(name)` prints the nginx welcome page."
  after: [2]
  feedback: Does the Service have endpoints?
  do: [{kubectl: {command: "exec client -- wget -qO- -T 2 http://$(name)", may_fail: true}}]
  expect: [{output: {contains: Welcome to nginx}}]
  hints:
  - Compare the selector of the Service with `kubectl get pods --show-labels`.
solution: |
  sed -i 's/1.277/1.27/; s/setings/settings/; s/8080/80/; s/app: shop/app: $(name)/' shop.yaml
  kubectl apply -f shop.yaml
wrong_answers:
- append: kubectl set env deployment/$(name) GREETING=Hello
  fails: [1]
  misconception: A copy of a value is as good as a reference to it.
