"""The picture of Pods, claims and volumes."""

import json

import pytest

from k8scourse.course.lessons.lesson_start import lesson_cluster, lesson_start
from k8scourse.kube.machinery.well_known import ZONE_LABEL
from k8scourse.views.live.storage import StorageSceneBuilder
from k8scourse.widgets import StorageMap
from tests.support.views.building import (
    DELETED,
    box_named,
    cluster_after,
    labels_of,
    lines_of,
    node,
    observed,
    pod,
    scene_of,
    scene_with,
    stored,
    wire_styles,
)
from tests.support.views.playing import assert_fits, line_of, play, wires

RETAIN = """kubectl patch $(kubectl get pv -o name) -p '{"spec": {"persistentVolumeReclaimPolicy": "Retain"}}'"""


@pytest.fixture
def picture(lesson: str, tmp_path, monkeypatch) -> StorageMap:
    monkeypatch.chdir(tmp_path)
    return StorageMap(lesson_cluster(lesson, lesson_start(lesson, {})), has_history=False)


@pytest.mark.parametrize("lesson", ["storage/reclaim-policy"])
@pytest.mark.parametrize(("preparation", "fate"), [("true", "deleted with its data"), (RETAIN, "Released")])
def test_a_deleted_claim_leaves_its_disk_or_takes_it_along(picture, preparation, fate):
    play(picture, preparation)
    assert len(wires(picture.present, "plain")) == 2
    play(picture, "kubectl delete deployment albums; kubectl delete pvc pictures; sleep 10")
    assert "deleted" in line_of(picture, "PersistentVolumeClaim pictures")
    assert fate in line_of(picture, "PersistentVolume pvc-")
    assert picture.present["scene"].count("<img") == 6
    assert wires(picture.present, "plain") == []


@pytest.mark.parametrize("lesson", ["storage/volumes-and-claims"])
def test_pictures_in_a_pod_go_with_it(picture):
    play(picture, "kubectl delete pod -l app=albums; sleep 20")
    pods = [line.partition(": ")[2] for line in picture.describe().splitlines()]
    assert sorted(pods) == ["Ready · n1", "deleted with its data, 6 pictures"]


@pytest.mark.parametrize("lesson", ["storage/volumes-and-claims"])
def test_pictures_in_a_container_go_with_it(picture):
    assert picture.present["scene"].count("<img") == 6
    play(picture, "kubectl set image pod -l app=albums '*=photo-shop:2.0'; sleep 30")
    assert "<img" not in picture.present["scene"]
    assert "its data is gone" in picture.describe()


@pytest.mark.slow
@pytest.mark.parametrize("lesson", ["storage/reclaim-policy"])
def test_many_claims_fit_and_the_disk_with_data_stays(picture):
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    for number in range(1, 7):
        claim = {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": f"a{number}"}, "spec": spec}
        play(
            picture, f"echo '{json.dumps(claim)}' | kubectl apply -f -; kubectl scale deploy albums --replicas={number}"
        )
        assert_fits(picture)
        assert "6 pictures" in picture.describe()
    assert "a6" in picture.message_handlers()["details"]({"key": "Folded//rest"})["html"]


@pytest.mark.parametrize("lesson", ["storage/reclaim-policy"])
def test_each_frame_has_the_data_of_its_moment(picture):
    removal = "kubectl exec deployment/albums -- rm /data/alps.svg"
    play(picture, f"kubectl label pvc pictures a=1; {removal}; kubectl label pvc pictures b=2")
    assert [step["scene"].count("<img") for step in picture.story] == [6, 5]


BOUND_TO_DATA = {"claimRef": {"name": "data", "uid": "PersistentVolumeClaim data"}}


def claim_in(phase: str, name: str = "data", **metadata) -> dict:
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}, "storageClassName": "fast"}
    return stored("PersistentVolumeClaim", name, spec, {"phase": phase}, **metadata)


def volume_in(phase: str, name: str = "disk", **spec) -> dict:
    offer = {
        "accessModes": ["ReadWriteMany"],
        "capacity": {"storage": "5Gi"},
        "persistentVolumeReclaimPolicy": "Retain",
    }
    return stored("PersistentVolume", name, offer | spec, {"phase": phase})


def mounting(*claims: str) -> dict:
    return {"volumes": [{"name": name, "persistentVolumeClaim": {"claimName": name}} for name in claims]}


def test_each_row_leads_from_the_pods_to_their_claim_and_its_volume():
    volumes = volume_in("Available", "big"), volume_in("Bound", **BOUND_TO_DATA)
    pods = pod("stateless"), pod("web", mounting("data")), pod("late", {**mounting("logs", "data"), "nodeName": ""}, {})
    scene = scene_with(StorageSceneBuilder(), *volumes, claim_in("Pending", "logs"), claim_in("Bound"), *pods)
    assert lines_of(scene) == [
        "Pod web: Ready · n1, mounts data",
        "PersistentVolumeClaim data: 1Gi, RWO, fast, Bound",
        "PersistentVolume disk: 5Gi, reclaim policy: Retain, Bound",
        "Pod late: Pending · no node, mounts logs, data",
        "PersistentVolumeClaim logs: 1Gi, RWO, fast, Pending",
        "PersistentVolume big: 5Gi, no class, RWX, reclaim policy: Retain, Available",
        "StorageClass fast: missing",
    ]
    assert labels_of(scene)[3:] == ["Bound", "Pending", "Available", "StorageClass"]
    assert sorted(wire_styles(scene)) == ["faint", "faint", "plain", "plain", "setting"]


@pytest.mark.parametrize(
    ("claim", "state"),
    [
        (claim_in("Bound"), "plain"),
        (claim_in("Pending"), "pending"),
        (claim_in("Lost"), "failing"),
        (claim_in("Bound", **DELETED), "unready"),
    ],
)
def test_a_claim_is_drawn_in_its_state(claim, state):
    assert box_named(scene_with(StorageSceneBuilder(), claim), "data").state == state


def test_a_pod_cannot_mount_a_claim_of_another_namespace():
    scene = scene_with(StorageSceneBuilder(), claim_in("Bound"), pod("web", mounting("data"), namespace="shop"))
    assert lines_of(scene)[1:] == ["Pod web: Ready · n1", "PersistentVolumeClaim data: does not exist"]


def test_a_released_volume_does_not_belong_to_a_new_claim_of_the_same_name():
    scene = scene_with(StorageSceneBuilder(), claim_in("Pending", uid="new"), volume_in("Released", **BOUND_TO_DATA))
    assert lines_of(scene)[1] == "PersistentVolumeClaim data: claim deleted"
    assert (labels_of(scene)[3:], wire_styles(scene)) == (["Pending", "Released", "StorageClass"], [])
    assert box_named(scene, "disk").rows[0].style == "cause"


@pytest.mark.parametrize(("other_zone", "matters"), [("east", False), ("", False), ("west", True)])
def test_zones_are_shown_only_if_there_are_several(other_zone, matters):
    term = {"matchExpressions": [{"key": ZONE_LABEL, "operator": "In", "values": ["east"]}]}
    volume = volume_in("Available", nodeAffinity={"required": {"nodeSelectorTerms": [term]}})
    nodes = node(labels={ZONE_LABEL: "east"}), node("n2", labels={ZONE_LABEL: other_zone})
    scene = scene_with(StorageSceneBuilder(), *nodes, volume, pod(labels={"app": "redis"}))
    assert ["east" in line for line in lines_of(scene)] == [matters, matters]


def test_the_default_class_appears_with_the_first_claim_and_the_oldest_classes_are_folded():
    classes = [stored("StorageClass", f"c{number}", resourceVersion=str(number)) for number in (1, 2, 3)]
    default = stored(
        "StorageClass",
        "usual",
        resourceVersion="10",
        annotations={"storageclass.kubernetes.io/is-default-class": "true"},
    )
    assert lines_of(scene_with(StorageSceneBuilder(), default, *classes)) == [
        f"StorageClass c{number}" for number in "123"
    ]
    scene = scene_with(StorageSceneBuilder(), default, *classes, claim_in("Pending"))
    assert lines_of(scene)[1:] == ["StorageClass fast: missing", "StorageClass usual: default", "3 more"]


def test_free_volumes_unused_claims_and_the_oldest_pods_are_folded_first():
    claims = [claim_in("Pending", name) for name in "abcz"]
    pods = [pod(f"p{number}", mounting("z")) for number in range(4)]
    scene = scene_with(StorageSceneBuilder(), *claims, *pods, volume_in("Available"))
    assert [text.partition(":")[0] for text in box_named(scene, "3 more").note.details] == [
        "Pod p0",
        "PersistentVolume disk",
        "PersistentVolumeClaim c",
    ]


def test_data_is_told_once_when_it_appears_and_once_when_it_is_lost():
    start = "kubectl run albums --image=photo-shop:1.0 -l app=albums"
    cluster = cluster_after(start)
    builder = StorageSceneBuilder()
    assert observed(builder, cluster, "kubectl exec albums -- touch /tmp/alps.svg") == [
        "The Pod albums now holds 1 picture."
    ]
    assert observed(builder, cluster) == []
    scene_of(builder, cluster)
    assert observed(builder, cluster, f"kubectl delete pod albums; {start}") == [
        "The Pod albums is gone, and with it 1 picture."
    ]
    assert observed(builder, cluster) == []
    assert labels_of(scene_of(builder, cluster))[3:] == ["The data was only in the Pod"]
