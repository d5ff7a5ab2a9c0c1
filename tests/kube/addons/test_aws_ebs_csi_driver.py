"""EBS volumes: zonal provisioning, online expansion and size limits."""

import pytest

from k8scourse.api import Cluster

MANIFEST = """apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: fast}
provisioner: ebs.csi.aws.com
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: true
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {accessModes: [ReadWriteOnce], storageClassName: fast, resources: {requests: {storage: 5Gi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: db}
spec:
  nodeSelector: {topology.kubernetes.io/zone: b}
  containers:
  - {name: main, image: "busybox:1.37", command: [sleep, infinity], volumeMounts: [{name: d, mountPath: /d}]}
  volumes: [{name: d, persistentVolumeClaim: {claimName: data}}]
"""


def _ask_for(cluster: Cluster, size: str) -> str:
    cluster.kubectl(f"""patch pvc data -p '{{"spec":{{"resources":{{"requests":{{"storage":"{size}"}}}}}}}}'""")
    cluster.run("2m")
    capacity: str = cluster.get("pvc", "data")["status"]["capacity"]["storage"]
    return capacity


def test_a_disk_grows_keeps_its_files_and_recovers_from_an_impossible_wish() -> None:
    zones = [{"name": f"n{zone}", "labels": {"topology.kubernetes.io/zone": zone}} for zone in "ab"]
    cluster = Cluster(nodes=zones, addons=["aws-ebs-csi-driver"])
    cluster.apply(MANIFEST)
    assert cluster.get("pod", "db")["spec"]["nodeName"] == "nb"
    cluster.kubectl("exec db -- sh -c 'echo kept > /d/note'")
    assert _ask_for(cluster, "20Gi") == "20Gi"
    assert _ask_for(cluster, "100Ti") == "20Gi"
    assert _ask_for(cluster, "30Gi") == "30Gi"
    cluster.kubectl("delete pod db --now")
    cluster.apply(MANIFEST.split("---")[-1])
    assert str(cluster.kubectl("exec db -- cat /d/note")).strip() == "kept"


def with_changes(*changes: tuple[str, str]) -> Cluster:
    cluster = Cluster(
        nodes=[{"name": "nb", "labels": {"topology.kubernetes.io/zone": "b"}}], addons=["aws-ebs-csi-driver"]
    )
    manifest = MANIFEST
    for old, new in changes:
        manifest = manifest.replace(old, new)
    cluster.apply(manifest)
    return cluster


def parameters(text: str) -> tuple[str, str]:
    return "allowVolumeExpansion: true", f"parameters: {{{text}}}"


@pytest.mark.parametrize(
    ("change", "said", "cause"),
    [
        (("ReadWriteOnce", "ReadWriteMany"), "Volume capabilities not supported", "capabilities not supported"),
        (parameters("type: st1"), "minimum is 125GiB", "125GiB"),
        (("5Gi", "500Ti"), "is too large for volume type gp3", "too large"),
        (
            parameters("IOPS: 4k"),
            'invalid iops: strconv.ParseInt: parsing "4k": invalid syntax',
            "iops must be a 32-bit integer",
        ),
        (parameters("iops: '4000', iopsPerGB: '50'"), "either IOPS or IOPSPerGb, not both", "mutually exclusive"),
        (parameters("type: gp4"), "could not create volume in EC2", "type gp4 does not exist"),
        (parameters("iopps: x"), "Invalid parameter key iopps", "iopps is unknown"),
        (parameters("csi.storage.k8s.io/fsType: xfs"), "with reserved namespace", "fsType is unknown"),
        (
            ("{accessModes", "{selector: {}, accessModes"),
            "claim Selector is not supported",
            "Selector is not supported",
        ),
    ],
)
def test_what_the_driver_rejects_stays_pending_and_says_why(change, said: str, cause: str) -> None:
    cluster = with_changes(change)
    cluster.run("1m")
    assert cluster.list("pv") == []
    assert said in cluster.kubectl("events --for pvc/data --types=Warning").stdout
    assert cause in cluster.explain("pvc/data").details()


def test_a_rejected_claim_is_tried_again_and_gets_whole_gibibytes() -> None:
    cluster = with_changes(parameters("type: st1"), ("5Gi", "1100Mi"))
    cluster.kubectl("delete storageclass fast")
    cluster.apply(MANIFEST.split("---")[0])
    cluster.run("1m")
    assert cluster.get("pvc", "data")["status"]["capacity"] == {"storage": "2Gi"}


def test_a_clone_has_the_files_of_its_original_and_a_read_only_claim_takes_no_more() -> None:
    cluster = with_changes()
    cluster.kubectl("exec db -- sh -c 'echo kept > /d/note'")
    twin = MANIFEST.replace("claimName: data", "claimName: twin, readOnly: true").replace("name: data", "name: twin")
    source = "{dataSource: {kind: PersistentVolumeClaim, name: data}, accessModes"
    cluster.apply(twin.replace("name: db", "name: reader").replace("{accessModes", source))
    assert cluster.kubectl("exec reader -- cat /d/note").stdout == "kept\n"
    assert "Read-only file system" in cluster.kubectl("exec reader -- touch /d/more").stderr


def test_a_claim_waits_for_its_attributes_class() -> None:
    cluster = with_changes()
    cluster.kubectl("""patch pvc data -p '{"spec":{"volumeAttributesClassName":"gold"}}'""")
    assert 'VolumeAttributesClass "gold"' in str(cluster.explain("pvc/data"))
    kind = {"apiVersion": "storage.k8s.io/v1", "kind": "VolumeAttributesClass", "metadata": {"name": "gold"}}
    cluster.apply({**kind, "driverName": "ebs.csi.aws.com", "parameters": {"iops": "9000"}})
    status = cluster.get("pvc", "data")["status"]
    assert (status["currentVolumeAttributesClassName"], status.get("modifyVolumeStatus")) == ("gold", None)


def test_a_claim_whose_node_has_gone_is_handed_back_to_the_scheduler() -> None:
    cluster = with_changes(("{name: data}", "{name: data, annotations: {volume.kubernetes.io/selected-node: gone}}"))
    cluster.run("1m")
    assert "failed to get selected CSINode gone" in cluster.kubectl("events --for pvc/data").stdout
    assert cluster.get("pvc", "data")["metadata"]["annotations"]["volume.kubernetes.io/selected-node"] == "nb"
    assert cluster.get("pod", "db")["status"]["phase"] == "Running"
