title: Add a rule
type: practice
variables:
  name: [search, finder, lookup]
task: The shop has a new Service, `$(name)`, on port 80. Add it to the route in the editor.
addons: [gateway-api]
panels: [Traffic, Cluster]
setup:
- kubectl: create deployment web --image=hashicorp/http-echo:1.0 -- /http-echo -text=web
- kubectl: expose deployment web --port=80 --target-port=5678
- kubectl: create deployment $(name) --image=hashicorp/http-echo:1.0 -- /http-echo -text=$(name)
- kubectl: expose deployment $(name) --port=80 --target-port=5678
- create:
    apiVersion: gateway.networking.k8s.io/v1
    kind: Gateway
    metadata: {name: public}
    spec: {gatewayClassName: example, listeners: [{name: http, protocol: HTTP, port: 80}]}
- run: 1m
files:
  route.yaml: |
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
opening: [kubectl apply -f route.yaml, 'curl -s -H "Host: shop.example" http://192.0.2.1/$(name)']
rules:
  allow: [{kind: HTTPRoute, name: shop}]
goals:
- goal: "`http://shop.example/$(name)` goes to `$(name)`."
  feedback: Each entry of `rules` is one rule, whose `matches` lead to its own `backendRefs`.
  expect: [{traffic: {url: "http://shop.example/$(name)", gateway: default/public, pods: "app=$(name)"}}]
  hints:
  - Compare with the rules of the route in the lesson.
  - Add a second item to `rules`, with `matches` and `backendRefs`. Then run `kubectl apply -f route.yaml`.
- goal: All other paths go to `web`, including `/$(name)/help`.
  after: [1]
  feedback: "`PathPrefix`, which is the default, also matches every path below its value."
  expect:
  - traffic: {url: "http://shop.example/$(name)/help", gateway: default/public, pods: "app=web"}
  - traffic: {url: "http://shop.example/$(name)/7", gateway: default/public, pods: "app=web"}
  - traffic: {url: "http://shop.example/", gateway: default/public, pods: "app=web"}
  hints:
  - "`PathPrefix` also matches everything below the path. `Exact` does not."
solution:
  files:
    route.yaml: |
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
          - matches:
              - path:
                  type: Exact
                  value: /$(name)
            backendRefs:
              - name: $(name)
                port: 80
  run: kubectl apply -f route.yaml
walkthrough:
- fix: "`Exact` matches only this path, so everything below it still goes to `web`."
- verify: The two paths reach different backends.
  run: |
    curl -s -H "Host: shop.example" http://192.0.2.1/$(name)
    curl -s -H "Host: shop.example" http://192.0.2.1/$(name)/help
  shows: ["$(name)", "web"]
takeaway: The exact match wins, although the rule for all paths comes first.
