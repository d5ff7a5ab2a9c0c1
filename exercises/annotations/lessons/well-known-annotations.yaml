stage: front-page
about: The Deployment `web` runs two Pods of the shop, one of which is a minute older.
changes:
  web.yaml: {"replicas: 2": "replicas: 1"}
prepare: [sleep 60, kubectl scale deployment web --replicas=2, kubectl rollout status deployment/web]
panels: [Metadata, Cluster]
cluster: {nodes: 1}
