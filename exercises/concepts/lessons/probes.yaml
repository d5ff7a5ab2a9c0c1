stage: front-page
about: The Deployment `web` runs one Pod of version 2.0. The Service `web` sends the visitors to it.
changes:
  web.yaml: {"replicas: 2": "replicas: 1", "photo-shop:1.0": "photo-shop:2.0"}
prepare: [sleep 30]
cluster: {nodes: 2}
panels: [Cluster+probes, Pod+probes]
