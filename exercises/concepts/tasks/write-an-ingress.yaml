title: Route two paths
variables:
  name: [gallery, showroom, portfolio]
  path: [photos, pictures, images]
task: The Services `web` and `$(name)` both have port 80, and the cluster has the IngressClass `nginx`. Publish them under one host name.
cluster: {nodes: 2, visitors: {url: "http://shop.example", from: outside}}
addons: [ingress-nginx]
setup:
- kubectl: create deployment web --image=nginx:1.27
- kubectl: create deployment $(name) --image=httpd:2.4
- kubectl: expose deployment web --port=80
- kubectl: expose deployment $(name) --port=80
- run: 1m
files: {ingress.yaml: ""}
opening: [kubectl get services]
wait: 2m
goals:
- goal: An Ingress named `shop` is handled by the controller `nginx`.
  expect: [{field: {kind: Ingress, name: shop, path: spec.ingressClassName, equals: nginx}}]
  hints:
  - Begin with `ingress.yaml` from the lesson.
  - Set `metadata.name` to `shop`, and `spec.ingressClassName` to `nginx`.
- goal: "`http://shop.example/$(path)`, and everything below it, goes to port 80 of `$(name)`."
  after: [1]
  feedback: "`kubectl describe ingress shop` lists the rules with their endpoints."
  do: [{kubectl: "get ingress shop -o jsonpath='{.spec.rules[*].http.paths[?(@.backend.service.name==\"$(name)\")].backend.service.port.number}'"}]
  expect:
  - route: {url: "http://shop.example/$(path)/2026", service: $(name)}
  - route: {url: "http://shop.example/$(path)", service: $(name)}
  - output: {matches: "80( 80)*"}
  hints:
  - "`kubectl describe ingress shop` lists each path with its backend."
  - "Add an item to `paths` with `path: /$(path)`, `pathType: Prefix` and the Service `$(name)`."
- goal: All other paths of `shop.example` go to `web`.
  after: [1]
  expect:
  - route: {url: "http://shop.example/", service: web}
  - route: {url: "http://shop.example/cart", service: web}
  - traffic: {url: "http://shop.example/", pods: app=web}
  hints:
  - The longest matching path wins, whatever the order.
  - "Send `path: /` with `pathType: Prefix` to `web`."
solution:
  files:
    ingress.yaml: |
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata:
        name: shop
      spec:
        ingressClassName: nginx
        rules:
          - host: shop.example
            http:
              paths:
                - path: /
                  pathType: Prefix
                  backend:
                    service:
                      name: web
                      port:
                        number: 80
                - path: /$(path)
                  pathType: Prefix
                  backend:
                    service:
                      name: $(name)
                      port:
                        number: 80
  run: kubectl apply -f ingress.yaml
walkthrough:
- fix: One host has two paths. The longest matching prefix wins, so `/` gets everything else.
- verify: Each path leads to a Service with endpoints.
  run: kubectl describe ingress shop
  shows: ["web:80", "$(name):80"]
wrong_answers:
- answer: kubectl create ingress shop --class=nginx --rule=shop.example/*=web:8080 --rule=shop.example/$(path)*=$(name):80
  fails: [3]
  misconception: An Ingress finds the port of a Service.
