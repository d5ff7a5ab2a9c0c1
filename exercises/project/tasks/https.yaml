title: Serve HTTPS
type: milestone
minutes: 10
task: The staff's password crosses the internet unencrypted. The Secret `shop-tls` has a certificate for `shop.example`. You have also bought the name `photos.example`.
goals:
- goal: "`https://shop.example` shows the gallery with that certificate, and HTTP redirects to it."
  feedback: An Ingress uses a certificate only for the hosts that are listed with its Secret, which `kubectl describe ingress` shows.
  do:
  - kubectl: "get ingress -n shop -o jsonpath={..secretName}"
  - check: [{output: {contains: shop-tls}}]
  - {kubectl: {command: "exec -n default visitor -- curl -sS -m 3 -i http://shop.example/", may_fail: true}}
  - check: [{output: {contains: 308 Permanent Redirect}}]
  - {kubectl: {command: "exec -n default visitor -- curl -sS -m 3 -k https://shop.example/", may_fail: true}}
  expect:
  - output: {contains: "Pictures: alps"}
  hints: ["Read `kubectl explain ingress.spec.tls`. With that field, ingress-nginx redirects HTTP by itself."]
- goal: Every page of `http://photos.example` redirects permanently to `https://shop.example/`.
  feedback: An annotation applies to every host of its Ingress, but only to requests that match one of its paths.
  do:
  - kubectl: {command: "exec -n default visitor -- curl -sS -m 3 -i http://photos.example/", may_fail: true}
  - check: [&permanent {output: {matches: '(?s)HTTP/1.1 30[18] .*Location: https://shop.example.*'}}]
  - kubectl: {command: "exec -n default visitor -- curl -sS -m 3 -i http://photos.example/staff", may_fail: true}
  expect: [*permanent]
  hints: ["An annotation applies to a whole Ingress, so write a second one.", "The key is `nginx.ingress.kubernetes.io/permanent-redirect`, and the value is the URL."]
takeaway: Connections from visitors to the controller are now encrypted, and the shop itself has not changed. From the controller to the Pods, requests still travel as plain HTTP.
solution:
  files:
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
  run: kubectl apply -f shop/
walkthrough:
- fix: With `tls`, the controller redirects HTTP by itself. An annotation applies to a whole Ingress, so the old name gets a second one.
- verify: Both addresses lead to HTTPS.
  run: |
    kubectl exec -n default visitor -- curl -sSi -m 3 http://shop.example
    kubectl exec -n default visitor -- curl -sSi -m 3 http://photos.example
  shows: https://shop.example
