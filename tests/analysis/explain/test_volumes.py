"""What `explain` says about volumes, and about the volumes that a claim could get."""

import pytest

from k8scourse.analysis.explain.volumes import running_drivers
from tests.support.analysis.storage import CLAIM, CLASS, POD, cluster_with


def volume(name: str = "v", size: str = "1Gi", **spec: object) -> dict:
    common = {"accessModes": ["ReadWriteOnce"], "storageClassName": "slow", "capacity": {"storage": size}}
    source = {} if spec.keys() & {"csi", "nfs"} else {"hostPath": {"path": "/tmp/data"}}
    return {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": name}, "spec": common | source | spec}


@pytest.mark.parametrize(
    ("policy", "source", "fate"),
    [
        ("Retain", {}, "its data are retained"),
        ("Delete", {}, "its data are deleted"),
        ("Recycle", {}, "is erased"),
        ("Delete", {"nfs": {"server": "nas", "path": "/"}}, "no plugin can delete"),
        ("Recycle", {"csi": {"driver": "other.example.com", "volumeHandle": "1"}}, "no plugin can recycle"),
        ("Delete", {"csi": {"driver": "other.example.com", "volumeHandle": "1"}}, "stays Released"),
    ],
)
def test_a_bound_volume_says_what_deleting_its_claim_does(policy, source, fate) -> None:
    headline = cluster_with(volume(persistentVolumeReclaimPolicy=policy, **source), CLAIM).explain("pv/v").headline
    assert "belongs to claim default/c" in headline
    assert fate in headline


def test_a_pending_claim_and_each_volume_agree_on_what_matches() -> None:
    cluster = cluster_with(CLAIM)
    assert cluster.explain("pvc/c").steps[-1].text == "there are no volumes"
    cluster.apply(volume("taken", claimRef={"namespace": "shop", "name": "c"}))
    assert cluster.explain("pvc/c").steps[-1].text == "the only volume does not match"
    assert cluster.explain("pv/taken").headline.endswith("reserved for claim shop/c.")
    cluster.apply(volume("large", "2Gi"))
    cluster.apply(volume("exact"))
    step = cluster.explain("pvc/c").steps[-1]
    assert step.text == "matching volumes: 2 of 3"
    assert [line.partition(":")[0] for line in step.details] == ["exact", "large", "taken"]
    assert cluster.explain("pv/large").steps[-1].details == ("default/c: matches, but exact is a better match",)
    assert "will be bound" in cluster.explain("pv/exact").steps[-1].details[0]


@pytest.mark.parametrize(
    ("size", "notes"), [("1Gi", ()), ("2Gi", ("the claim requested 1Gi and received the whole volume (2Gi)",))]
)
def test_a_claim_notes_that_its_volume_is_larger(size, notes) -> None:
    explanation = cluster_with(volume(size=size), volume("small", "1Mi"), CLAIM).explain("pvc/c")
    assert (explanation.tone, explanation.notes) == ("good", notes)


@pytest.mark.parametrize(("name", "is_offered"), [("c", True), ("d", False)])
def test_released_data_is_offered_only_to_a_claim_with_the_same_name(name, is_offered) -> None:
    cluster = cluster_with(volume(), CLAIM)
    cluster.kubectl("delete pvc c")
    cluster.apply(CLAIM.replace("name: c", f"name: {name}"))
    assert (
        any("v has data from an earlier claim" in note for note in cluster.explain(f"pvc/{name}").notes) == is_offered
    )


def test_a_provisioned_claim_names_the_volume_that_was_passed_over() -> None:
    cluster = cluster_with(CLASS % "disks.example.com", volume("small", "1Mi"), CLAIM, POD % "n1")
    cluster.run("10s")
    assert "disks.example.com" in running_drivers(cluster)
    [note] = cluster.explain("pvc/c").notes
    assert note.startswith("the available volume small ")
