title: Find two faults in a route
type: diagnosis
variables:
  namespace: [billing, finance, accounts]
task: The route in the editor was applied without an error, but nothing works. The Gateway is correct. You may create objects in `$(namespace)`, whose Service `ledger` must stay private.
addons: [gateway-api]
panels: [Cluster, Traffic]
setup:
- kubectl: create namespace infra
- kubectl: create namespace shop
- kubectl: create namespace $(namespace)
- kubectl: create deployment web -n shop --image=hashicorp/http-echo:1.0 -- /http-echo -text=web
- kubectl: expose deployment web -n shop --port=80 --target-port=5678
- kubectl: create deployment payments -n $(namespace) --image=hashicorp/http-echo:1.0 -- /http-echo -text=payments
- kubectl: expose deployment payments -n $(namespace) --port=80 --target-port=5678
- kubectl: create deployment ledger -n $(namespace) --image=hashicorp/http-echo:1.0 -- /http-echo -text=ledger
- kubectl: expose deployment ledger -n $(namespace) --port=80 --target-port=5678
- create:
    apiVersion: gateway.networking.k8s.io/v1
    kind: Gateway
    metadata: {name: public, namespace: infra}
    spec: {gatewayClassName: example, listeners: [{name: http, protocol: HTTP, port: 80, allowedRoutes: {namespaces: {from: All}}}]}
- run: 1m
files:
  route.yaml: |
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata:
      name: shop
      namespace: shop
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
                value: /pay
          backendRefs:
            - name: payments
              namespace: $(namespace)
              port: 80
  more.yaml: ""
opening: [kubectl apply -f route.yaml, 'curl -si -H "Host: shop.example" http://192.0.2.1/']
rules:
  allow: [{kind: HTTPRoute, name: shop}]
  limits:
  - {says: The Gateway is correct, kind: Gateway}
goals:
- goal: "`http://shop.example/` goes to `web`."
  feedback: >-
    A route must name its Gateway, with the namespace if that is another one, and the port of the Service. What does `kubectl describe httproute
    shop -n shop` show as the status?
  expect: [{traffic: {url: "http://shop.example/", gateway: infra/public, pods: "app=web"}}]
  hints:
  - A route without a status has no parent. Compare `parentRefs` with `kubectl get gateways -A`.
  - Add the namespace of the Gateway to `parentRefs`.
- goal: "`http://shop.example/pay` goes to `payments` in `$(namespace)`."
  after: [1]
  feedback: A backend in another namespace needs a permission from that namespace. Read the condition `ResolvedRefs`.
  expect: [{traffic: {url: "http://shop.example/pay", gateway: infra/public, pods: "app=payments"}}]
  hints:
  - Read the conditions in `kubectl describe httproute shop -n shop`.
  - Write a ReferenceGrant in `$(namespace)` that names the one Service.
- goal: A route in `shop` could not publish `ledger`.
  after: [2]
  feedback: A ReferenceGrant without a name covers every Service in its namespace.
  do:
  - create:
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: try-ledger, namespace: shop}
      spec:
        parentRefs: [{name: public, namespace: infra}]
        hostnames: [ledger.example]
        rules: [{backendRefs: [{name: ledger, namespace: $(namespace), port: 80}]}]
  expect: [{traffic: {url: "http://ledger.example/", status: 500}}]
  hints:
  - A ReferenceGrant without a `name` under `to` covers every Service of its namespace.
solution:
  files:
    route.yaml: |
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata:
        name: shop
        namespace: shop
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
          - matches:
              - path:
                  type: PathPrefix
                  value: /pay
            backendRefs:
              - name: payments
                namespace: $(namespace)
                port: 80
    more.yaml: |
      apiVersion: gateway.networking.k8s.io/v1
      kind: ReferenceGrant
      metadata:
        name: payments-for-shop
        namespace: $(namespace)
      spec:
        from:
          - group: gateway.networking.k8s.io
            kind: HTTPRoute
            namespace: shop
        to:
          - group: ""
            kind: Service
            name: payments
  run: kubectl apply -f route.yaml -f more.yaml
walkthrough:
- symptom: The Gateway answers, but knows no route for this host.
  run: |
    curl -si -H "Host: shop.example" http://192.0.2.1/
  shows: HTTP*404
- diagnose: The Gateway is in `infra`. A `parentRefs` entry without a namespace means that of the route, `shop`.
  run: kubectl get gateways -A
  shows: infra
- fix: Name the namespace.
  edit: route.yaml
  run: kubectl apply -f route.yaml
- diagnose: Now the route has a status. It is not permitted to refer to a Service in another namespace.
  run: kubectl describe httproute shop -n shop
  shows: RefNotPermitted
- fix: Permit it in the namespace of the Service. The name keeps `ledger` private.
  edit: more.yaml
  run: kubectl apply -f more.yaml
- verify: Both paths work.
  run: |
    curl -s -H "Host: shop.example" http://192.0.2.1/
    curl -s -H "Host: shop.example" http://192.0.2.1/pay
  shows: ["web", "payments"]
takeaway: No status means no parent. After that, the two conditions name the fault.
