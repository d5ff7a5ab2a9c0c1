title: Serve HTTPS
minutes: 10
task: The staff's password crosses the internet unencrypted. The Secret `shop-tls` has a certificate for `shop.example`. You have also bought the name `photos.example`.
goals:
- goal: "`https://shop.example` shows the gallery with that certificate, and HTTP redirects to it."
  feedback: "`kubectl describe ingress` shows which Secret terminates TLS for which host."
  do:
  - kubectl: "get ingress -n shop -o jsonpath={..secretName}"
  - check: [{output: {contains: shop-tls}}]
  - {kubectl: {command: "exec -n default visitor -- curl -sS -m 3 -i http://shop.example/", may_fail: true}}
  - check: [{output: {contains: 308 Permanent Redirect}}]
  - {kubectl: {command: "exec -n default visitor -- curl -sS -m 3 -k https://shop.example/", may_fail: true}}
  expect:
  - output: {contains: "Pictures: alps"}
  hints: ["Read `kubectl explain ingress.spec.tls`. With that field, ingress-nginx redirects HTTP by itself."]
- goal: "`http://photos.example` redirects permanently to `https://shop.example/`."
  do: [{kubectl: {command: "exec -n default visitor -- curl -sS -m 3 -i http://photos.example/", may_fail: true}}]
  expect: [{output: {contains: 301 Moved}}, {output: {contains: "Location: https://shop.example"}}]
  hints: ["An annotation applies to a whole Ingress, so write a second one.", "The key is `nginx.ingress.kubernetes.io/permanent-redirect`, and the value is the URL."]
- goal: The annotation `shop.example/on-call` of the Deployment `web` has an email address.
  expect:
  - field: {kind: Deployment, namespace: shop, name: web, path: "metadata.annotations['shop.example/on-call']", matches: ".+@.+"}
  hints: ["Put it in the `metadata` of the Deployment. In the Pod template, every change would start a rollout."]
takeaway: One annotation configured a controller, and another tells people whom to call.
solution:
  files:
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
    shop/routes.yaml: |
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata:
        name: shop
      spec:
        ingressClassName: nginx
        tls:
          - hosts: [shop.example]
            secretName: shop-tls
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
        name: photos
        annotations:
          nginx.ingress.kubernetes.io/permanent-redirect: https://shop.example/
      spec:
        ingressClassName: nginx
        rules:
          - host: photos.example
            http:
              paths:
                - path: /
                  pathType: Prefix
                  backend:
                    service:
                      name: web
                      port:
                        number: 80
  run: kubectl apply -f shop/
walkthrough:
- fix: With `tls`, the controller redirects HTTP by itself. An annotation applies to a whole Ingress, so the old name gets a second one.
- verify: Both addresses lead to HTTPS.
  run: |
    kubectl exec -n default visitor -- curl -sSi -m 3 http://shop.example
    kubectl exec -n default visitor -- curl -sSi -m 3 http://photos.example
  shows: https://shop.example
