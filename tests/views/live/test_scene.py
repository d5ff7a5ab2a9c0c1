"""A scene shows each object's state, and objects keep their places."""

import pytest

from k8scourse import Cluster
from k8scourse.views.live.disclosure import SymptomsOnly
from k8scourse.views.live.drawing import still_html, to_text
from k8scourse.views.live.scene import SceneBuilder, pod_state


@pytest.mark.parametrize(
    ("script", "state"),
    [
        ("kubectl cordon n1; kubectl run p --image=nginx", "pending"),
        ("kubectl run p --image=nginx", "starting"),
        ("kubectl run p --image=nginx; sleep 5", "ready"),
        ("kubectl run p --image=busybox -- false; sleep 60", "failing"),
        ("kubectl run p --image=busybox --restart=Never -- true; sleep 5", "done"),
        ("kubectl run p --image=busybox -- sleep 99; sleep 5; kubectl delete pod p --wait=false", "terminating"),
    ],
)
def test_a_pod_is_drawn_in_its_state(script, state):
    cluster = Cluster(nodes=1, start_delays=True)
    cluster.shell(script)
    assert pod_state(cluster.get("pod", "p")) == state


def test_a_new_pod_takes_a_free_place_and_the_others_stay():
    cluster = Cluster(nodes=1)
    builder = SceneBuilder()

    def places_after(script):
        cluster.shell(script)
        return [pod and pod.label for pod in builder.scene(SceneBuilder().objects_of(cluster), {}).nodes[0].members]

    assert places_after("kubectl run a --image=nginx; kubectl run b --image=nginx") == ["a", "b"]
    assert places_after("kubectl delete pod a") == [None, "b"]
    assert places_after("kubectl run c --image=nginx") == ["c", "b"]


def test_system_pods_are_folded_and_many_replicas_are_grouped():
    cluster = Cluster(nodes=1, addons=["keda"])
    cluster.kubectl("create deployment web --image=nginx --replicas=40")
    assert [pod.label for pod in SceneBuilder().scene(SceneBuilder().objects_of(cluster), {}).nodes[0].members] == [
        "40 × web"
    ]


@pytest.mark.parametrize("cause", ["secret=yes", "app=wbe", "1.99"])
def test_a_diagnosis_shows_symptoms_only(cause):
    cluster = Cluster(nodes=[{"name": "n1", "taints": ["secret=yes:NoSchedule"]}])
    cluster.shell("kubectl run web --image=nginx:1.99; kubectl expose pod web --port=80 --selector=app=wbe")
    hidden = SymptomsOnly().scene(SceneBuilder().scene(SceneBuilder().objects_of(cluster), {}))
    assert cause in still_html(SceneBuilder().scene(SceneBuilder().objects_of(cluster), {}))
    assert cause not in still_html(hidden)
    assert "Pending" in to_text(hidden)
