title: Try a new front page
minutes: 20
task: The cluster has the GatewayClass `example`, whose proxy runs in the namespace `gateway-system`. The new front page, `web-canary`, is given. Keep your Ingresses, because the DNS record still points to them.
panels: [Traffic, Shop, Connections]
files:
  shop/gateway.yaml: ""
  shop/canary.yaml: |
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
              args: [-text=Photo shop with a new look]
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: web-canary
    spec:
      selector:
        app: web-canary
      ports:
        - port: 80
          targetPort: 5678
goals:
- goal: The Gateway `public` accepts HTTP on port 80, and sends `shop.example/albums` to `albums`.
  feedback: A status of 504 means that the proxy cannot connect. Whom do your policies admit?
  expect: [{traffic: {url: "http://shop.example/albums", gateway: shop/public, pods: "app=albums"}}]
  hints: &hints
  - You need a Gateway, an HTTPRoute with two rules, and a NetworkPolicy that admits the namespace `gateway-system`.
  - A policy names the port of the Pod, not that of the Service. For `web-canary`, they differ.
- goal: At the Gateway, `web-canary` answers 10 percent of the requests for `shop.example/`, and `web` the rest.
  after: [1]
  feedback: The **Traffic** picture shows why a request fails.
  expect:
  - traffic: {url: "http://shop.example/", gateway: shop/public, pods: "app=web-canary", percent: 10}
  - traffic: {url: "http://shop.example/", gateway: shop/public, pods: "app=web", percent: 90}
  hints: *hints
- goal: Pods of the namespace `default` cannot bypass the Gateway to reach `web-canary`.
  after: [2]
  expect: [{connect: {from: default/visitor, to: svc/shop/web-canary, port: 80, allowed: false}}]
  hints: *hints
- goal: The proxy cannot connect to the database `orders`.
  after: [2]
  feedback: Which Pods does your new policy select?
  do: [{kubectl: run like-proxy -n gateway-system --image=busybox:1.37 --labels=app.kubernetes.io/name=gateway-proxy -- sleep infinity}, {run: 10s}]
  expect: [{connect: {from: gateway-system/like-proxy, to: shop/orders-0, port: 5432, allowed: false}}]
  hints: *hints
takeaway: The shop has a second entrance, and a way to try a release on a few visitors. The finale tests whether it holds.
solution:
  files:
    shop/gateway.yaml: |
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata:
        name: public
      spec:
        gatewayClassName: example
        listeners:
          - name: http
            protocol: HTTP
            port: 80
      ---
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
                weight: 90
              - name: web-canary
                port: 80
                weight: 10
          - matches:
              - path:
                  type: PathPrefix
                  value: /albums
            backendRefs:
              - name: albums
                port: 80
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: from-gateway
      spec:
        podSelector:
          matchExpressions:
            - {key: app, operator: In, values: [web, web-canary, albums]}
        ingress:
          - from:
              - namespaceSelector:
                  matchLabels:
                    kubernetes.io/metadata.name: gateway-system
            ports:
              - port: 80
              - port: 5678
  run: kubectl apply -f shop/
