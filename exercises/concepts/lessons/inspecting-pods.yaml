stage: address
about: The Pod `web` has two mistakes. The Service `web` would send the visitors to it.
changes:
  pod.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: web
      labels:
        app: web
    spec:
      containers:
        - name: photo-shop
          image: photo-shop:10
          env:
            - name: PORT
              value: http
prepare: [sleep 20]
cluster: {nodes: 2}
panels: [Pod+settings+log+plain, Cluster+plain]
