title: Keep old links working
type: practice
variables:
  old: [photos, pictures, images]
  name: [help, faq, manual]
task: Old links use `/$(old)` instead of `/albums`. Also, `/$(name)` returns 404, because the server behind it has its pages at `/`.
addons: [gateway-api]
panels: [Traffic, Cluster]
setup:
- kubectl: create deployment web --image=hashicorp/http-echo:1.0 -- /http-echo -text=web
- kubectl: expose deployment web --port=80 --target-port=5678
- kubectl: create deployment $(name) --image=nginx:1.27
- kubectl: expose deployment $(name) --port=80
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
        - matches:
            - path:
                type: PathPrefix
                value: /$(name)
          backendRefs:
            - name: $(name)
              port: 80
opening: [kubectl apply -f route.yaml, 'curl -si -H "Host: shop.example" http://192.0.2.1/$(name)']
rules:
  allow: [{kind: HTTPRoute, name: shop}]
goals:
- goal: "`/$(old)/7` is redirected to `/albums/7` with status 301, and so are the other paths below `/$(old)`."
  feedback: >-
    A redirect has status 302 by default, and replaces either the whole path or only the matched prefix. Read the status and `Location` with
    `curl -si`.
  expect:
  - traffic: {url: "http://shop.example/$(old)/7", status: 301, location: "http://shop.example/albums/7"}
  - traffic: {url: "http://shop.example/$(old)/2026/1", status: 301, location: "http://shop.example/albums/2026/1"}
  hints:
  - The redirect needs a new rule, without `backendRefs`.
  - "Use a `RequestRedirect` filter with `statusCode: 301` and `ReplacePrefixMatch`."
- goal: "`/$(name)` and `/$(name)/index.html` are answered by `$(name)` with status 200, and a page that it does not have with 404."
  feedback: >-
    A rewrite changes the path that the server receives, either as a whole or only in the matched prefix. `kubectl logs deployment/$(name)`
    shows it.
  expect:
  - traffic: {url: "http://shop.example/$(name)", gateway: default/public, pods: "app=$(name)"}
  - traffic: {url: "http://shop.example/$(name)/index.html", gateway: default/public, pods: "app=$(name)"}
  - traffic: {url: "http://shop.example/$(name)/missing.html", gateway: default/public, status: 404}
  hints:
  - The backend does not know the prefix `/$(name)`, so the existing rule must remove it.
  - Use a `URLRewrite` filter that replaces the prefix with `/`.
- goal: "`/albums/7` still goes to `web`."
  after: [1]
  expect: [{traffic: {url: "http://shop.example/albums/7", gateway: default/public, pods: "app=web"}}]
  hints:
  - Keep the rule for `web`, without a filter.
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
                  type: PathPrefix
                  value: /$(name)
            filters:
              - type: URLRewrite
                urlRewrite:
                  path: {type: ReplacePrefixMatch, replacePrefixMatch: /}
            backendRefs:
              - name: $(name)
                port: 80
          - matches:
              - path: {type: PathPrefix, value: /$(old)}
            filters:
              - type: RequestRedirect
                requestRedirect:
                  path: {type: ReplacePrefixMatch, replacePrefixMatch: /albums}
                  statusCode: 301
  run: kubectl apply -f route.yaml
walkthrough:
- fix: A rewrite changes the path that the backend sees. A redirect answers the client, so its rule has no backend.
- verify: The old link is redirected, and the other page is found.
  run: |
    curl -s -H "Host: shop.example" http://192.0.2.1/$(old)/7 -i
    curl -s -H "Host: shop.example" http://192.0.2.1/$(name) -i
  shows: ["HTTP/1.1 301", "/albums/7", "200 OK"]
takeaway: These fields work with every controller that supports them, unlike the annotations of an Ingress.
