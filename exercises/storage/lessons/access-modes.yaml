stage: gallery-on-volume
changes:
  shared.yaml: |
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata:
      name: shared
    provisioner: efs.csi.aws.com
    volumeBindingMode: WaitForFirstConsumer
cluster: {nodes: 2, provisioners: [efs.csi.aws.com]}
panels: [Storage, Cluster]
