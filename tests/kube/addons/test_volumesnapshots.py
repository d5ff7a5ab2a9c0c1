"""Snapshots, restores and clones of CSI volumes."""

import pytest

from k8scourse import Cluster

CLASSES = """
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: disk}
provisioner: disk.example.com
---
apiVersion: snapshot.storage.k8s.io/v1
kind: VolumeSnapshotClass
metadata: {name: backups, annotations: {snapshot.storage.kubernetes.io/is-default-class: "true"}}
driver: disk.example.com
deletionPolicy: Delete
"""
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


def snapshot(cluster: Cluster, name: str = "monday", **spec: object) -> None:
    header = {"apiVersion": "snapshot.storage.k8s.io/v1", "kind": "VolumeSnapshot", "metadata": {"name": name}}
    cluster.apply({**header, "spec": {"source": {"persistentVolumeClaimName": "db"}, **spec}})


@pytest.fixture
def cluster() -> Cluster:
    flags = {"csi-provisioner": {"drivers": ["disk.example.com"]}}
    cluster = Cluster.from_config({"nodes": 1, "addons": ["volumesnapshots"], "flags": flags})
    cluster.apply(CLASSES)
    use_claim(cluster, "db", "echo first > /data/orders")
    return cluster


def test_restore_has_the_files_from_the_time_of_the_snapshot(cluster: Cluster) -> None:
    snapshot(cluster)
    assert cluster.get("volumesnapshot", "monday")["status"]["restoreSize"] == "2Gi"
    cluster.kubectl("exec db -- sh -c 'echo second > /data/orders'")
    use_claim(cluster, "clone", dataSource={"kind": "PersistentVolumeClaim", "name": "db"})
    cluster.kubectl("delete pod/db pvc/db")
    use_claim(cluster, "restored", dataSource=FROM_SNAPSHOT)
    assert cluster.kubectl("exec restored -- cat /data/orders").stdout == "first\n"
    assert cluster.kubectl("exec clone -- cat /data/orders").stdout == "second\n"


def test_restore_needs_an_existing_snapshot_and_enough_space(cluster: Cluster) -> None:
    use_claim(cluster, "small", size="1Gi", dataSource=FROM_SNAPSHOT)
    assert '"monday" not found' in cluster.explain("pvc/small").headline
    snapshot(cluster)
    cluster.run("5m")  # The provisioner tries again.
    assert "is less than the size" in cluster.explain("pvc/small").headline


def test_snapshot_waits_for_its_class(cluster: Cluster) -> None:
    snapshot(cluster, volumeSnapshotClassName="later")
    assert '"later" not found' in cluster.explain("volumesnapshot/monday").headline
    cluster.apply(CLASSES.replace("backups", "later"))
    assert cluster.get("volumesnapshot", "monday")["status"]["readyToUse"]


def test_delete_policy_removes_the_content(cluster: Cluster) -> None:
    snapshot(cluster)
    cluster.delete("volumesnapshot", "monday")
    assert cluster.list("volumesnapshotcontents") == []


def test_retained_snapshot_can_be_imported_by_its_handle(cluster: Cluster) -> None:
    cluster.apply(CLASSES.replace("Delete", "Retain"))
    snapshot(cluster, "old")
    cluster.delete("volumesnapshot", "old")
    (content,) = cluster.list("volumesnapshotcontents")
    spec = {
        **content["spec"],
        "source": {"snapshotHandle": content["status"]["snapshotHandle"]},
        "volumeSnapshotRef": {"name": "monday", "namespace": "default"},
    }
    cluster.apply(
        {"apiVersion": content["apiVersion"], "kind": content["kind"], "metadata": {"name": "x"}, "spec": spec}
    )
    snapshot(cluster, source={"volumeSnapshotContentName": "x"})
    use_claim(cluster, "restored", dataSource=FROM_SNAPSHOT)
    assert cluster.kubectl("exec restored -- cat /data/orders").stdout == "first\n"


def test_a_pending_restore_is_explained_by_the_error_of_its_snapshot(cluster: Cluster) -> None:
    snapshot(cluster, volumeSnapshotClassName="later")
    use_claim(cluster, "restored", dataSource=FROM_SNAPSHOT)
    assert '"later" not found' in cluster.explain("pod/restored").headline


def test_an_imported_snapshot_has_the_size_of_the_original(cluster: Cluster) -> None:
    snapshot(cluster)
    content = cluster.get("volumesnapshot", "monday")["status"]["boundVolumeSnapshotContentName"]
    cluster.apply(f"""
apiVersion: snapshot.storage.k8s.io/v1
kind: VolumeSnapshotContent
metadata: {{name: imported}}
spec:
  driver: disk.example.com
  deletionPolicy: Retain
  source: {{snapshotHandle: {cluster.get("volumesnapshotcontent", content)["status"]["snapshotHandle"]}}}
  volumeSnapshotRef: {{name: imported, namespace: default}}
""")
    snapshot(cluster, "imported", source={"volumeSnapshotContentName": "imported"})
    assert cluster.get("volumesnapshot", "imported")["status"]["restoreSize"] == "2Gi"


def test_a_copy_changes_its_volume_mode_only_if_the_snapshot_allows_it(cluster: Cluster) -> None:
    snapshot(cluster)
    use_claim(cluster, "clone", volumeMode="Block", dataSource={"kind": "PersistentVolumeClaim", "name": "db"})
    use_claim(cluster, "restored", volumeMode="Block", dataSource=FROM_SNAPSHOT)
    assert "same volume mode" in cluster.explain("pvc/clone").headline
    assert "does not have permission" in cluster.explain("pvc/restored").headline
    cluster.kubectl(
        "annotate volumesnapshotcontents --all snapshot.storage.kubernetes.io/allow-volume-mode-change=true"
    )
    cluster.run("6m")
    assert cluster.get("pvc", "restored")["status"]["phase"] == "Bound"
