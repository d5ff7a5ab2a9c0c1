about: The Deployment `orders` runs one Redis server, with the claim `orders-data` of the class `fast-storage`.
changes:
  fast-storage.yaml: |
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata:
      name: fast-storage
    provisioner: ebs.csi.aws.com
    volumeBindingMode: WaitForFirstConsumer
  shared.yaml: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: orders-data
    spec:
      accessModes:
        - ReadWriteOnce
      storageClassName: fast-storage
      resources:
        requests:
          storage: 5Gi
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: orders
    spec:
      replicas: 1
      selector:
        matchLabels:
          app: orders
      template:
        metadata:
          labels:
            app: orders
        spec:
          containers:
            - name: redis
              image: redis:8.0
              volumeMounts:
                - name: data
                  mountPath: /data
          volumes:
            - name: data
              persistentVolumeClaim:
                claimName: orders-data
prepare: [kubectl rollout status deployment/orders]
cluster: {nodes: 3}
addons: [aws-ebs-csi-driver]
panels: [Storage, Cluster]
