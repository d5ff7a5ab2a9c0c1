title: Switch to green
type: practice
task: The new version, `web-green`, has passed its tests with one Pod. The Gateway sends all requests to the Service `web`, and its route stays as it is.
cluster: {nodes: 2, visitors: {url: "http://shop.example", from: outside}}
addons: [gateway-api]
panels: [Traffic, Cluster]
setup:
- create:
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web-blue}
    spec:
      replicas: 3
      selector: {matchLabels: {app: web, color: blue}}
      template:
        metadata: {labels: {app: web, color: blue}}
        spec: {containers: [{name: echo, image: "hashicorp/http-echo:1.0", args: [-text=blue]}]}
- create:
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web-green}
    spec:
      replicas: 1
      selector: {matchLabels: {app: web, color: green}}
      template:
        metadata: {labels: {app: web, color: green}}
        spec: {containers: [{name: echo, image: "hashicorp/http-echo:1.0", args: [-text=green]}]}
- kubectl: expose deployment web-blue --name=web --port=80 --target-port=5678
- create:
    apiVersion: gateway.networking.k8s.io/v1
    kind: Gateway
    metadata: {name: public}
    spec: {gatewayClassName: example, listeners: [{name: http, protocol: HTTP, port: 80}]}
- create:
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata:
      name: shop
    spec:
      parentRefs:
        - name: public
      hostnames:
        - shop.example
      rules:
        - backendRefs:
            - name: web
              port: 80
- run: 1m
opening: [kubectl get deployments, kubectl get service web -o wide]
rules:
  allow: [{kind: Service, name: web, fields: [spec.selector]}, {kind: Deployment, name: web-green, fields: [spec.replicas]}, {kind: Deployment, name: web-blue, fields: [spec.replicas]}]
  limits:
  - {says: its route stays as it is, kind: HTTPRoute}
goals:
- goal: "`web-green` has as many ready Pods as production needs, three."
  expect: [{field: {kind: Deployment, name: web-green, path: status.readyReplicas, equals: 3}}]
  hints:
  - Scale first, and switch when the Pods are ready.
  - Use `kubectl scale deployment web-green`.
- goal: All requests go to `web-green`.
  feedback: >-
    A Service spreads its requests over all ready Pods that have every label of its selector. Compare it with `kubectl get pods --show-labels`.
  expect: [{traffic: {url: "http://shop.example/", gateway: default/public, pods: "color=green"}}]
  hints:
  - Compare the selector of `web` with `kubectl get pods --show-labels`.
  - "`kubectl edit service web` opens the selector in the editor."
- goal: "`web-blue` still has three ready Pods, so that you can switch back."
  after: [2]
  expect: [{field: {kind: Deployment, name: web-blue, path: status.readyReplicas, equals: 3}}]
  hints:
  - Leave `web-blue` at three replicas. The selector alone keeps requests away from it.
solution: |
  kubectl scale deployment web-green --replicas=3
  kubectl rollout status deployment/web-green
  kubectl patch service web -p '{"spec": {"selector": {"color": "green"}}}'
walkthrough:
- fix: Scale first, and wait until the Pods are ready.
  run: |
    kubectl scale deployment web-green --replicas=3
    kubectl rollout status deployment/web-green
- fix: One change of the selector moves all requests.
  run: kubectl edit service web
  replace:
    "color: blue": "color: green"
- verify: The Service selects the three green Pods.
  run: kubectl describe service web
  shows: ["color=green", "Endpoints:"]
wrong_answers:
- answer: |
    kubectl scale deployment web-green --replicas=3
    kubectl set selector service web app=web
  fails: [2]
  misconception: A Service prefers the newest Pods.
takeaway: One label moved all traffic, and the same label can move it back.
