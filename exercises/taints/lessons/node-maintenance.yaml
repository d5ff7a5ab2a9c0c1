stage: safe-front-page
about: The Deployment `web` runs two Pods of version 2.0, which needs ten seconds to start. Both are on `n1`.
changes:
  web.yaml: {"photo-shop:1.0": "photo-shop:2.0"}
prepare:
- kubectl cordon n2
- kubectl rollout restart deployment/web
- kubectl rollout status deployment/web
- kubectl uncordon n2
- sleep 20
cluster: {nodes: 2}
