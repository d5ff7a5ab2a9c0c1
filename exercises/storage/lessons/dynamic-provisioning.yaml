stage: orders-on-volume
about: >-
  `web` shows the gallery and takes orders, and `albums` uses the claim `pictures`. Redis is meant to use the claim `orders`.
changes:
  orders.yaml: {"spec:\n": "spec:\n  storageClassName: fast-storage\n"}
cluster: {nodes: 1}
panels: [Storage, Cluster]
