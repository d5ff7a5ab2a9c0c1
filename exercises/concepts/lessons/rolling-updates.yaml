stage: front-page
about: The Deployment `web` runs three Pods of version 1.0, with a readiness probe and the strategy `Recreate`.
changes:
  web.yaml:
    "replicas: 2\n": "replicas: 3\n  strategy:\n    type: Recreate\n"
    "photo-shop:1.0\n": |
      photo-shop:1.0
                readinessProbe:
                  httpGet:
                    path: /readyz
                    port: 8080
cluster: {nodes: 3}
panels: [Cluster+strategy]
