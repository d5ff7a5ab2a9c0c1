stage: front-page
prepare:
- kubectl rollout status deployment/web
- kubectl create secret generic passwords --from-literal=staff=sesame
- kubectl create secret generic payment-key --from-literal=key=top-secret
panels: [Roles, Permissions, Cluster]
cluster: {nodes: 1}
