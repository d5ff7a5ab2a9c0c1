"""A StorageClass, a claim and a Pod that uses it."""

from k8scourse import Cluster

CLASS = """{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: slow}, provisioner: %s,
  volumeBindingMode: WaitForFirstConsumer}"""
CLAIM = """{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: c},
  spec: {accessModes: [ReadWriteOnce], storageClassName: slow, resources: {requests: {storage: 1Gi}}}}"""
POD = """{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {nodeSelector: {kubernetes.io/hostname: %s},
  containers: [{name: c, image: nginx, volumeMounts: [{name: d, mountPath: /d}]}],
  volumes: [{name: d, persistentVolumeClaim: {claimName: c}}]}}"""


def cluster_with(*manifests: str) -> Cluster:
    cluster = Cluster.from_config({"nodes": 2, "provisioners": ["disks.example.com"]})
    for manifest in manifests:
        cluster.apply(manifest)
    return cluster
