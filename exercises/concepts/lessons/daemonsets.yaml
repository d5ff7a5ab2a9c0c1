stage: front-page
about: The Deployment `web` runs two Pods of the shop. The node `n3` is closed to new Pods, because it is being repaired.
prepare: [kubectl rollout status deployment/web, kubectl cordon n3]
cluster: {nodes: 3}
