"""Claims that start as a copy of another volume."""

import pytest

from k8scourse import Cluster

CLASSES = """
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: disk}
provisioner: disk.example.com
"""
FROM_CLAIM = {"kind": "PersistentVolumeClaim", "name": "db"}
FROM_SNAPSHOT = {"apiGroup": "snapshot.storage.k8s.io", "kind": "VolumeSnapshot", "name": "monday"}


def use_claim(cluster: Cluster, name: str, script: str = "true", size: str = "2Gi", **spec: object) -> None:
    spec |= {"storageClassName": "disk", "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": size}}}
    cluster.apply({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": name}, "spec": spec})
    cluster.apply(f"""
apiVersion: v1
kind: Pod
metadata: {{name: {name}}}
spec:
  containers:
  - {{name: c, image: busybox, command: [sh, -c, "{script}; sleep 1d"], volumeMounts: [{{name: v, mountPath: /data}}]}}
  volumes: [{{name: v, persistentVolumeClaim: {{claimName: {name}}}}}]
""")
    cluster.run("1m")


@pytest.fixture
def cluster() -> Cluster:
    flags = {"csi-provisioner": {"drivers": ["disk.example.com"]}}
    cluster = Cluster.from_config({"nodes": 1, "flags": flags})
    cluster.apply(CLASSES)
    use_claim(cluster, "db", "echo first > /data/orders")
    return cluster


def test_a_clone_has_its_own_copy_of_the_files(cluster: Cluster) -> None:
    use_claim(cluster, "clone", "echo second >> /data/orders", dataSource=FROM_CLAIM)
    assert cluster.kubectl("exec clone -- cat /data/orders").stdout == "first\nsecond\n"
    assert cluster.kubectl("exec db -- cat /data/orders").stdout == "first\n"


def test_a_clone_needs_the_volume_mode_of_its_source(cluster: Cluster) -> None:
    use_claim(cluster, "clone", volumeMode="Block", dataSource=FROM_CLAIM)
    assert "same volume mode" in cluster.explain("pvc/clone").headline


def test_snapshots_are_reported_as_not_simulated(cluster: Cluster) -> None:
    manifest = "{apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshot, metadata: {name: monday}}"
    for line in (f"echo '{manifest}' | kubectl apply -f -", "kubectl get volumesnapshotclasses"):
        assert "not simulated" in cluster.shell(line).notes[0]
    use_claim(cluster, "restored", dataSource=FROM_SNAPSHOT)
    assert "not simulated" in cluster.explain("pvc/restored").headline
