stage: public
about: >-
  The Ingress `shop` sends visitors from `shop.example` to the two Pods of `web`, but somebody has made a mistake.
  A real cluster also needs the Ingress controller ingress-nginx.
changes:
  services.yaml: {"targetPort: 8080": "targetPort: 3000"}
prepare:
- kubectl run visitor --image=curlimages/curl:8.11.1 -- sleep infinity
- kubectl rollout status deployment/web
- sleep 10
cluster: {nodes: 2}
hides_causes: true
