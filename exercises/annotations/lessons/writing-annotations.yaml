stage: front-page
about: The Deployment `web` runs two Pods of version 2.1, which is broken. The Service `web` sends the visitors to them.
changes:
  web.yaml:
    "  name: web\n": |2
        name: web
        annotations:
          shop.example/on-call: "Storefront team <storefront@shop.example>"
          shop.example/build: "1187"
          shop.example/runbook: "If the gallery fails, go back to the image photo-shop:1.0."
    "image: photo-shop:1.0": "image: photo-shop:2.1"
cluster: {nodes: 2}
panels: [Metadata, Cluster]
