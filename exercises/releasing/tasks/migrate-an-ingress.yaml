title: Migrate an Ingress
type: practice
variables:
  name: [cart, basket, bag]
  port: [8080, 3000, 9090]
task: The Gateway `public` is ready. Write an HTTPRoute that does what the Ingress `shop` does. Customers still use the Ingress, so leave it in place.
addons: [ingress-nginx, gateway-api]
panels: [Traffic, Cluster]
setup:
- kubectl: create deployment web --image=hashicorp/http-echo:1.0 -- /http-echo -text=web
- kubectl: expose deployment web --port=80 --target-port=5678
- kubectl: create deployment $(name) --image=hashicorp/http-echo:1.0 -- /http-echo -text=$(name)
- kubectl: expose deployment $(name) --port=$(port) --target-port=5678
- kubectl: create ingress shop --class=nginx --rule=shop.example/*=web:80 --rule=shop.example/$(name)*=$(name):$(port)
- create:
    apiVersion: gateway.networking.k8s.io/v1
    kind: Gateway
    metadata: {name: public}
    spec: {gatewayClassName: example, listeners: [{name: http, protocol: HTTP, port: 80}]}
- run: 1m
files: {route.yaml: ""}
opening: [kubectl get gateway, kubectl describe ingress shop]
rules:
  limits:
  - {says: leave it in place, kind: Ingress, name: shop}
goals:
- goal: At the Gateway, `shop.example/$(name)` and everything below it goes to `$(name)`.
  feedback: Status 404 means that no rule of an attached route matches, and 500 that the backend is invalid. A backend needs the port of the Service.
  expect:
  - traffic: {url: "http://shop.example/$(name)", gateway: default/public, pods: "app=$(name)"}
  - traffic: {url: "http://shop.example/$(name)/items", gateway: default/public, pods: "app=$(name)"}
  - traffic: {url: "http://shop.example/$(name)/4821/price", gateway: default/public, pods: "app=$(name)"}
  hints:
  - Begin with `route.yaml` from the lesson.
  - 'Test with `curl -s -H "Host: shop.example" http://192.0.2.1/$(name)`.'
- goal: All other paths of `shop.example` go to `web`.
  feedback: A request that matches no rule gets status 404.
  expect:
  - traffic: {url: "http://shop.example/", gateway: default/public, pods: "app=web"}
  - traffic: {url: "http://shop.example/albums/7", gateway: default/public, pods: "app=web"}
  hints:
  - A rule without `matches` gets all other requests. Give it the backend `web`.
- goal: Other hosts get status 404.
  after: [2]
  feedback: A route without `hostnames` serves every host.
  expect: [{traffic: {url: "http://blog.example/", gateway: default/public, status: 404}}]
  hints:
  - A route without `hostnames` answers for every host. List `shop.example` there.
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
            backendRefs:
              - name: $(name)
                port: $(port)
  run: kubectl apply -f route.yaml
walkthrough:
- diagnose: Note the host, the paths and the port of each backend.
  run: kubectl describe ingress shop
  shows: ["web:80", "$(name):$(port)"]
- fix: Each path becomes a rule, and `parentRefs` takes the place of the class.
- verify: The Gateway routes both paths.
  run: |
    curl -s -H "Host: shop.example" http://192.0.2.1/
    curl -s -H "Host: shop.example" http://192.0.2.1/$(name)
  shows: ["web", "$(name)"]
takeaway: Both entrances work. The DNS record can now move to the Gateway without an outage.
