stage: safe-front-page
about: The two Pods of `web` take their heading from the ConfigMap `settings`. The Service `web` sends the visitors to them.
changes:
  settings.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: settings
    data:
      title: Aurora Prints
  web.yaml:
    "photo-shop:1.0\n": |
      photo-shop:1.0
                env:
                  - name: SHOP_TITLE
                    valueFrom:
                      configMapKeyRef:
                        name: settings
                        key: title
cluster: {nodes: 1}
panels: [Metadata, Cluster]
