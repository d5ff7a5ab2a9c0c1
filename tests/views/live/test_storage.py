"""The picture of Pods, claims and volumes."""

import json

import pytest

from k8scourse.course.learner.lesson_start import lesson_cluster, lesson_start
from k8scourse.widgets import StorageMap
from tests.views.live.playing import assert_fits, line_of, play, wires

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
