stage: front-page
about: The only node has four cores. `web` has one Pod, which requests one core, and the three Pods of `thumbnails` take the others.
changes:
  web.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 1
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
            - name: photo-shop
              image: photo-shop:1.0
              resources:
                requests:
                  cpu: 1
  thumbnails.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: thumbnails
    spec:
      replicas: 3
      selector:
        matchLabels:
          app: thumbnails
      template:
        metadata:
          labels:
            app: thumbnails
        spec:
          terminationGracePeriodSeconds: 5
          containers:
            - name: resize
              image: busybox:1.37
              command: [sleep, infinity]
              resources:
                requests:
                  cpu: 1
cluster: {nodes: [{name: n1, allocatable: {cpu: 4}}]}
