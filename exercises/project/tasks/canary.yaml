title: Start a canary
type: milestone
minutes: 15
task: Version 2.0 has a dark design. Its Deployment and Service, `canary`, are given, but your network policies do not know them yet. The Gateway's proxy runs in the namespace `gateway-system`.
panels: [Shop, Traffic, Connections+focus=albums]
files:
  shop/canary.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: canary
    spec:
      replicas: 1
      selector:
        matchLabels:
          app: canary
      template:
        metadata:
          labels:
            app: canary
        spec:
          automountServiceAccountToken: false
          containers:
            - name: photo-shop
              image: photo-shop:2.0
              resources:
                requests:
                  cpu: 100m
                  memory: 64Mi
                limits:
                  memory: 128Mi
              readinessProbe:
                httpGet:
                  path: /readyz
                  port: 8080
                periodSeconds: 5
              lifecycle:
                preStop:
                  sleep:
                    seconds: 5
              env:
                - name: ALBUMS_URL
                  value: http://albums
                - name: SHOP_TITLE
                  valueFrom:
                    configMapKeyRef:
                      name: settings
                      key: title
                - name: STAFF_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      name: passwords
                      key: staff
                - name: REDIS_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      name: passwords
                      key: redis
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities:
                  drop: [ALL]
          securityContext:
            runAsUser: 10001
            runAsNonRoot: true
            seccompProfile:
              type: RuntimeDefault
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: canary
    spec:
      selector:
        app: canary
      ports:
        - port: 80
          targetPort: 8080
goals:
- goal: "`canary` serves the gallery for 25 percent of the requests, and `web` for the rest."
  feedback: The proxy responds with 504 if it cannot connect to a Pod, and the shop with 503 if it cannot connect to `albums`.
  expect:
  - traffic: {url: "https://shop.example/", gateway: shop/public, workload: canary, percent: 25}
  - traffic: {url: "https://shop.example/", gateway: shop/public, workload: web, percent: 75}
  hints: ["Give the route two `backendRefs`, each with a `weight`.", "Policies add up, so you can put new ones into `shop/canary.yaml`: to `canary`, and from it to `albums`."]
- goal: "`canary` can take orders too."
  after: [1]
  feedback: A Pod with other labels needs its own place in the policies, and the same settings as `web`.
  do: [{kubectl: {command: "exec -n shop deployment/canary -- wget -qO- --post-data=picture=alps http://localhost:8080/orders", may_fail: true}}]
  expect: [{output: {contains: Thank you}}]
  hints: ["It also needs a connection to Redis."]
takeaway: A mistake in the new version now reaches only a quarter of your visitors.
solution:
  files:
    shop/routes.yaml: |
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
          - name: https
            protocol: HTTPS
            port: 443
            tls:
              certificateRefs:
                - name: shop-tls
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata:
        name: shop
      spec:
        parentRefs:
          - name: public
            sectionName: https
        hostnames: [shop.example]
        rules:
          - backendRefs:
              - name: web
                port: 80
                weight: 75
              - name: canary
                port: 80
                weight: 25
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata:
        name: redirect
      spec:
        parentRefs:
          - name: public
            sectionName: http
        hostnames: [shop.example, photos.example]
        rules:
          - filters:
              - type: RequestRedirect
                requestRedirect:
                  scheme: https
                  hostname: shop.example
                  statusCode: 301
    shop/canary.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: canary
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: canary
        template:
          metadata:
            labels:
              app: canary
          spec:
            automountServiceAccountToken: false
            containers:
              - name: photo-shop
                image: photo-shop:2.0
                resources:
                  requests:
                    cpu: 100m
                    memory: 64Mi
                  limits:
                    memory: 128Mi
                readinessProbe:
                  httpGet:
                    path: /readyz
                    port: 8080
                  periodSeconds: 5
                lifecycle:
                  preStop:
                    sleep:
                      seconds: 5
                env:
                  - name: ALBUMS_URL
                    value: http://albums
                  - name: SHOP_TITLE
                    valueFrom:
                      configMapKeyRef:
                        name: settings
                        key: title
                  - name: STAFF_PASSWORD
                    valueFrom:
                      secretKeyRef:
                        name: passwords
                        key: staff
                  - name: REDIS_PASSWORD
                    valueFrom:
                      secretKeyRef:
                        name: passwords
                        key: redis
                securityContext:
                  allowPrivilegeEscalation: false
                  readOnlyRootFilesystem: true
                  capabilities:
                    drop: [ALL]
            securityContext:
              runAsUser: 10001
              runAsNonRoot: true
              seccompProfile:
                type: RuntimeDefault
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: canary
      spec:
        selector:
          app: canary
        ports:
          - port: 80
            targetPort: 8080
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: canary
      spec:
        podSelector:
          matchLabels:
            app: canary
        policyTypes: [Ingress]
        ingress:
          - from:
              - namespaceSelector:
                  matchLabels:
                    kubernetes.io/metadata.name: gateway-system
            ports:
              - port: 8080
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: canary-to-albums
      spec:
        podSelector:
          matchLabels:
            app: albums
        policyTypes: [Ingress]
        ingress:
          - from:
              - podSelector:
                  matchLabels:
                    app: canary
            ports:
              - port: 8080
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: canary-to-redis
      spec:
        podSelector:
          matchLabels:
            app: redis
        policyTypes: [Ingress]
        ingress:
          - from:
              - podSelector:
                  matchLabels:
                    app: canary
            ports:
              - port: 6379
  run: kubectl apply -f shop/
walkthrough:
- fix: The weights split the visitors.
  edit: shop/routes.yaml
- fix: The namespace denies connections by default, so the canary needs policies for its visitors, for `albums` and for Redis.
- verify: The canary is ready, and has its share.
  run: |
    kubectl get deployment canary
    kubectl get httproute shop -o yaml
  shows: ["canary 1/1", "weight: 25"]
equivalent_mutants:
- {mutation: '*no limit on `ports`', reason: Each of these Pods listens on only one port.}
- {mutation: 'NetworkPolicy canary, *: no limit on `from`', reason: "The canary is a front page, and may be as open as `web`."}
