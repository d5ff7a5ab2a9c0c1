title: Close the staff page to strangers
type: milestone
minutes: 15
task: |
  Anyone on the internet can open `http://shop.example/staff`, and guess at its password all night. The staff work in the office, whose public addresses are `192.0.2.0/24`. So do you, and this command shows what they get:

  `curl -sS -u staff:sesame http://shop.example/staff`
goals:
- goal: Strangers get `403 Forbidden` for the staff page, even with an address inside the cluster, and still get the gallery.
  feedback: The controller ignores an annotation that it does not know. One that it knows applies to every path of its Ingress, but a host can have several Ingresses. `kubectl describe ingress` shows yours.
  feedback_fields: [annotations, path]
  causes:
  - when: [{traffic: {url: "http://shop.example/", status: 403}}]
    text: Strangers are turned away from the gallery too.
  test: Send a stranger
  do:
  - start_visitors: http://shop.example/staff
  - run: 5s
  - show: "**Strangers** open the staff page. The status 401 means that they may try a password, and 403 that they may not."
  - {kubectl: {command: "exec -n default visitor -- curl -si -m 3 http://shop.example/staff", may_fail: true}}
  expect:
  - traffic: {url: "http://shop.example/staff", status: 403}
  - traffic: {url: "http://shop.example/", workload: web}
  - output: {contains: 403 Forbidden}
  # A rule without a host is a second way to the same page.
  - traffic: {url: "http://shop.example/staff", headers: {Host: other.example}, status: 401, percent: 0}
  hints:
  - The gallery must stay public, so its Ingress cannot have the allowlist.
  - Add a second Ingress to `shop/routes.yaml`, with the same host and the path `/staff`. Give only this one the annotation.
- goal: The staff can still log in there, from every address of the office and from no other.
  after: [1]
  feedback: The range in the annotation must include the addresses of the staff.
  feedback_fields: [annotations]
  do: [{shell: "curl -sS -m 3 -u staff:sesame http://shop.example/staff || true"}]
  expect: [{output: {contains: "Orders: "}}, {admits: {url: "http://shop.example/staff", only: 192.0.2.0/24}}]
  hints: ["The value of `nginx.ingress.kubernetes.io/allowlist-source-range` is the range of the office."]
- goal: A colleague who sees an attack finds your email address in the annotation `shop.example/on-call` of the Deployment `web`.
  feedback: The Deployment and its Pod template each have their own `metadata`. Any address will do.
  expect:
  - field: {kind: Deployment, namespace: shop, name: web, path: "metadata.annotations['shop.example/on-call']", matches: ".+@.+"}
  hints: ["Put it in the `metadata` of the Deployment. In the Pod template, every change of the address would replace the Pods."]
takeaway: >-
  Strangers are now turned away before they reach the shop. The controller uses the Ingress with the longest matching path, so the annotation
  protects `/staff` and leaves the gallery open.
solution:
  files:
    shop/routes.yaml: |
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
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata:
        name: staff
        annotations:
          nginx.ingress.kubernetes.io/allowlist-source-range: 192.0.2.0/24
      spec:
        ingressClassName: nginx
        rules:
          - host: shop.example
            http:
              paths:
                - path: /staff
                  pathType: Prefix
                  backend:
                    service:
                      name: web
                      port:
                        number: 80
    shop/web.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
        annotations:
          shop.example/on-call: storefront@shop.example
      spec:
        replicas: 2
        selector:
          matchLabels:
            app: web
        template:
          metadata:
            labels:
              app: web
          spec:
            containers:
              - name: photo-shop
                image: photo-shop:1.0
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
  run: kubectl apply -f shop/
walkthrough:
- fix: An annotation applies to a whole Ingress, so the staff page gets an Ingress of its own.
  edit: shop/routes.yaml
- fix: The contact describes the Deployment, so it goes into the Deployment's own metadata.
- verify: The staff can still log in.
  run: curl -sS -u staff:sesame http://shop.example/staff
  shows: "Orders:"
wrong_answers:
- replace: ["192.0.2.0/24", "192.0.2.0/32"]
  fails: [2]
  misconception: The number after the slash does not matter.
  outcome: "`/32` stands for one address. The staff get `403 Forbidden` too."
- replace: ["192.0.2.0/24", "192.0.2.0/24,10.0.0.0/8"]
  fails: [1]
  misconception: A private address always belongs to a colleague.
  outcome: A client in `10.0.0.0/8` reaches the staff's login, although it is not in the office.
- replace: ["allowlist-source-range", "allowed-source-range"]
  fails: [1]
  misconception: The server would reject a misspelled annotation.
  outcome: The controller ignores a key that it does not know, so strangers reach the staff's login.
equivalent_mutants:
- {mutation: 'Ingress staff, *: one path only', reason: The shop has no page below `/staff`.}
