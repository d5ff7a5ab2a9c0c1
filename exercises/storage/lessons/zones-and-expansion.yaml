about: >-
  The nodes `n1` and `n2` are in `zone-b`, and `n3` is in `zone-a`. The class `zonal` creates EBS disks, with the binding mode `Immediate`.
changes:
  zonal.yaml: |
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata:
      name: zonal
    provisioner: ebs.csi.aws.com
    volumeBindingMode: Immediate
cluster:
  nodes:
  - {name: n1, labels: {topology.kubernetes.io/zone: zone-b}}
  - {name: n2, labels: {topology.kubernetes.io/zone: zone-b}}
  - {name: n3, labels: {topology.kubernetes.io/zone: zone-a}}
addons: [aws-ebs-csi-driver]
panels: [Storage, Cluster]
