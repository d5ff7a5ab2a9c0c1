title: Rescue a release
minutes: 20
diagnosis: true
task: Half of the customers of `shop.example` get an error. The overlay `production` is applied, and should send a tenth of them to `web-canary`. The base and the Gateway are correct.
cluster: {nodes: 2, visitors: {url: "http://shop.example", from: outside}}
addons: [gateway-api]
panels: [Cluster, Traffic]
setup:
- kubectl: create namespace infra
- kubectl: create namespace production
- create:
    apiVersion: gateway.networking.k8s.io/v1
    kind: Gateway
    metadata: {name: public, namespace: infra}
    spec: {gatewayClassName: example, listeners: [{name: http, protocol: HTTP, port: 80, allowedRoutes: {namespaces: {from: All}}}]}
files:
  overlays/production/kustomization.yaml: |
    resources:
      - ../../base
    namespace: production
    patches:
      - path: weights.yaml
  overlays/production/canary.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web-canary
    spec:
      selector:
        matchLabels:
          app: web-canary
      template:
        metadata:
          labels:
            app: web-canary
        spec:
          containers:
            - name: echo
              image: hashicorp/http-echo:1.0
              args: [-text=new]
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: web-canary
    spec:
      selector:
        app: canary
      ports:
        - port: 80
          targetPort: 5678
  overlays/production/weights.yaml: |
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata:
      name: shop
    spec:
      rules:
        - backendRefs:
            - {name: web, port: 80}
            - {name: web-canary, port: 80, weight: 1}
  base/kustomization.yaml: "resources: [web.yaml, route.yaml]"
  base/web.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
            - name: echo
              image: hashicorp/http-echo:1.0
              args: [-text=old]
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      selector:
        app: web
      ports:
        - port: 80
          targetPort: 5678
  base/route.yaml: |
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata:
      name: shop
    spec:
      parentRefs:
        - name: public
          namespace: infra
      hostnames:
        - shop.example
      rules:
        - backendRefs:
            - name: web
              port: 80
opening: [kubectl apply -k overlays/production, sleep 30]
rules:
  allow: [{kind: HTTPRoute, name: shop}, {kind: Deployment, name: web-canary}, {kind: Service, name: web-canary}]
goals:
- goal: Every request succeeds.
  feedback: Start with the status that `curl -si` shows, and then read the conditions of the route.
  expect: [{traffic: {url: "http://shop.example/"}}]
  hints:
  - You can stop the errors at once by giving the canary the weight 0. Then look for the causes.
  - Is every file of the overlay listed in its `kustomization.yaml`?
  - Status 500 means that a backend is invalid, and 503 that a Service has no ready Pods. Compare its selector with their labels.
- goal: "`web-canary` gets 10 percent of the requests, and `web` the rest."
  after: [1]
  expect:
  - traffic: {url: "http://shop.example/", gateway: infra/public, workload: web-canary, percent: 10}
  - traffic: {url: "http://shop.example/", gateway: infra/public, pods: "app=web", percent: 90}
  hints:
  - Weights are relative, and a backend without one has the weight 1.
  - Give `web` the weight 9 and the canary the weight 1, in `weights.yaml`.
- goal: "The overlay alone produces this state, and `kubectl diff -k overlays/production` finds no differences."
  after: [2]
  feedback: Does `kubectl kustomize overlays/production` print everything that the release needs? Put each change into the files, and apply them again.
  do:
  # kubectl diff overlooks what the files do not mention, so the objects are also created again.
  - shell: |
      result=$(kubectl diff -k overlays/production > /dev/null 2>&1 && echo no differences || echo a difference between the overlay and the cluster)
      { kubectl delete deployments,services,httproutes --all -n production; kubectl apply -k overlays/production; sleep 60; } > /dev/null 2>&1
      echo $result
  expect:
  - output: {stdout: no differences}
  - traffic: {url: "http://shop.example/", gateway: infra/public, workload: web-canary, percent: 10}
  hints:
  - Run that command. Put each difference into the overlay, and apply it.
solution: |
  cd overlays/production
  sed -i 's|  - ../../base|&\n  - canary.yaml|' kustomization.yaml
  sed -i 's/app: canary/app: web-canary/' canary.yaml
  sed -i 's/name: web, port: 80/&, weight: 9/' weights.yaml
  kubectl apply -k .
walkthrough:
- symptom: The route has a backend that does not exist. Its share of the requests gets status 500.
  run: kubectl describe httproute shop -n production
  shows: ["BackendNotFound", "Message:*web-canary"]
- diagnose: The overlay has a file for the canary, but does not list it under `resources`.
  run: |
    ls overlays/production
    cat overlays/production/kustomization.yaml
  shows: ["canary.yaml", "resources:"]
- fix: List the file.
  edit: overlays/production/kustomization.yaml
  replace:
    "- ../../base": "- ../../base\n  - canary.yaml"
  run: kubectl apply -k overlays/production
- diagnose: The Service exists now, but has no endpoints. Its selector differs from the label of the Pod.
  run: |
    kubectl describe service web-canary -n production
    kubectl get pods -n production --show-labels
  shows: ["Selector:", "Endpoints:", "app=web-canary"]
- fix: Correct the selector.
  edit: overlays/production/canary.yaml
  replace:
    "app: canary": "app: web-canary"
  run: kubectl apply -k overlays/production
- diagnose: The default weight is 1, so each backend gets half of the requests.
  run: kubectl get httproute shop -n production -o yaml
  shows: ["name: web", "weight: 1"]
- fix: Weights are relative. Nine to one gives the canary a tenth.
  edit: overlays/production/weights.yaml
  replace:
    "name: web, port: 80": "name: web, port: 80, weight: 9"
  run: kubectl apply -k overlays/production
- verify: Count the answers to twenty requests.
  run: |
    for i in $(seq 20); do curl -s -H "Host: shop.example" http://192.0.2.1/; done | sort | uniq -c
  shows: ["old", "new"]
alternatives:
- replace: ["s/app: canary/app: web-canary/", "s/app: web-canary/app: canary/"]
  description: The Pods get the label that the Service selects.
wrong_answers:
- answer: |
    cd overlays/production
    sed -i 's/app: canary/app: web-canary/' canary.yaml
    sed -i 's/name: web, port: 80/&, weight: 9/' weights.yaml
    kubectl apply -k .
    kubectl apply -n production -f canary.yaml
    cd ../..
  fails: [3]
  misconception: Every file in the directory of an overlay is part of it.
takeaway: A file that is not listed, a selector that matches nothing and a missing weight all apply without an error. Only a request shows them.
