"""The component that must act next on a claim with static volumes or delayed binding."""

from tests.support.analysis.manifests import codes
from tests.support.analysis.storage import CLAIM, CLASS, POD, cluster_with

VOLUME = """{apiVersion: v1, kind: PersistentVolume, metadata: {name: v},
  spec: {accessModes: [ReadWriteOnce], storageClassName: slow, capacity: {storage: 1Gi},
    iscsi: {targetPortal: "10.0.0.1:3260", iqn: "iqn.2001-04.com.example:disk", lun: 0},
    nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [
      {key: kubernetes.io/hostname, operator: In, values: [n1]}]}]}}}}"""


def test_a_volume_that_came_after_its_claim_waits_for_the_binder() -> None:
    cluster = cluster_with(CLAIM, VOLUME)
    assert codes(cluster.explain("pvc/c")) == ["awaits_resync"]
    cluster.run("15s")
    assert "is bound to v" in cluster.explain("pvc/c").headline


def test_a_volume_on_another_node_than_the_pods_is_out_of_reach() -> None:
    cluster = cluster_with(CLASS % "kubernetes.io/no-provisioner", VOLUME, CLAIM, POD % "n2")
    assert "v: has a nodeAffinity for kubernetes.io/hostname=n1" in str(cluster.explain("pvc/c"))


def test_a_misspelt_class_is_named_before_there_is_a_pod() -> None:
    cluster = cluster_with(CLASS % "disks.example.com", CLAIM.replace("slow", "slwo"))
    assert "slwo" in cluster.explain("pvc/c").headline


def test_a_disk_of_an_older_kind_keeps_its_files_for_the_next_pod() -> None:
    cluster = cluster_with(VOLUME, CLAIM, POD % "n1")
    cluster.kubectl("exec p -- sh -c 'echo kept > /d/note'")
    cluster.kubectl("delete pod p")
    cluster.apply(POD % "n1")
    assert cluster.kubectl("exec p -- cat /d/note").stdout == "kept\n"
