title: Move to a Gateway
type: milestone
minutes: 15
task: Replace the Ingresses in `shop/routes.yaml` with a Gateway of the class `example`. Visitors use the Ingresses until you delete them from the cluster, so no request has to fail. Gateway API has no standard field for a source range, so only its password will protect the staff page.
panels: [Shop, Traffic, Cluster]
goals:
- goal: The Gateway `public` serves the gallery at `https://shop.example`, with the certificate in `shop-tls`.
  feedback: >-
    A listener ends TLS with its certificate, and a route must attach to that listener. `kubectl describe gateway,httproute` shows what the
    controller has accepted.
  expect: [{traffic: {url: "https://shop.example/", gateway: shop/public}}]
  hints: ["A listener with the protocol `HTTPS` names the Secret under `tls.certificateRefs`. An HTTPRoute leads from there to `web`."]
- goal: It redirects `http://shop.example` and `http://photos.example` there, with the status 301.
  after: [1]
  feedback: A route attaches to every listener unless it names one, and a redirect has the status 302 by default.
  expect:
  - traffic: {url: "http://shop.example/", gateway: shop/public, status: 301, location: "https://shop.example/"}
  - traffic: {url: "http://photos.example/", gateway: shop/public, status: 301, location: "https://shop.example/"}
  hints: ["Attach each route to one listener with `sectionName`.", "The filter `RequestRedirect` takes `scheme`, `hostname` and `statusCode`."]
- goal: Your files have no Ingress.
  after: [1]
  expect: [{count: {kind: Ingress, namespace: shop, equals: 0}}]
  hints: ["Remove them from the file. `kubectl apply` deletes nothing, so also run `kubectl delete ingress NAME`."]
takeaway: The redirect is now a field that the API server validates, instead of an annotation for one controller.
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
  run: |
    kubectl apply -f shop/
    kubectl delete ingress shop photos staff
walkthrough:
- fix: >-
    The Gateway has the listeners and the certificate, and each route attaches to one listener. Applying does not delete the
    Ingresses, so do that yourself.
- verify: The Gateway has an address, and is programmed.
  run: kubectl get gateway public
  shows: "True"
