"""The picture of an autoscaler shows what it reads, unless the learner is to find that out."""

import pytest

from k8scourse import Cluster
from k8scourse.widgets import LivePicture
from k8scourse.widgets.panels import find_panels
from tests.support.views.clusters import TRIGGER, apply
from tests.support.views.playing import play

pytestmark = pytest.mark.parametrize("hides_causes", [False, True])


def scaling_picture(hides_causes: bool) -> LivePicture:
    cluster = Cluster(nodes=1, addons=["keda"])
    cluster.shell("kubectl create deployment web --image=nginx; kubectl set resources deploy web --requests=cpu=100m")
    [panel] = find_panels(["Scaling"], hides_causes=hides_causes, has_history=False).values()
    picture = panel(cluster)
    assert isinstance(picture, LivePicture)
    return picture


def test_the_utilization_is_drawn_unless_causes_are_hidden(hides_causes: bool) -> None:
    picture = scaling_picture(hides_causes)
    picture.cluster.set_metric(kind="Deployment", name="web", resource="cpu", value="37m")
    play(picture, "kubectl autoscale deployment web --cpu=80% --max=4; sleep 400")
    assert "metrics-server" in picture.present["scene"]
    assert ("37%" in picture.describe()) != hides_causes


def test_a_poll_that_changes_nothing_is_told_unless_causes_are_hidden(hides_causes: bool) -> None:
    picture = scaling_picture(hides_causes)
    spec = {"scaleTargetRef": {"name": "web"}, "maxReplicaCount": 1, "triggers": [TRIGGER]}
    picture.cluster.set_metric(kind="ScaledObject", name="work", value=3)
    play(picture, apply("keda.sh/v1alpha1", "ScaledObject", spec) + "; sleep 60")
    picture.cluster.set_metric(kind="ScaledObject", name="work", value=37)
    assert ("reads 37" in play(picture, "sleep 60")) != hides_causes


def test_the_name_of_the_queue_is_a_cause_also_when_it_is_selected(hides_causes):
    picture = scaling_picture(hides_causes)
    play(picture, "kubectl create deployment redis --image=redis:8; sleep 10")
    details = picture.message_handlers()["details"]({"key": "Queue//orders"}) or {}
    assert ("orders" in details["html"]) != hides_causes
