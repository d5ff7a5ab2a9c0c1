stage: front-page
about: The Deployment `web` runs three Pods of the shop. The Service `web` sends the visitors to them.
changes:
  web.yaml: {"replicas: 2": "replicas: 3"}
cluster: {nodes: 2}
panels: [Cluster+hooks]
