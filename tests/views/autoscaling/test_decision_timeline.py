"""The timeline of KEDA and HPA decisions."""

import json

from k8scourse import Cluster
from k8scourse.analysis.clock import SECOND
from k8scourse.views import scaling_timeline
from k8scourse.views.autoscaling.decision_timeline import AUTOSCALER, KEDA, ScalingEntry, ScalingTimeline
from tests.support.analysis.scaling import DEPLOYMENT, SCALED
from tests.support.views.reading import values


def test_each_change_belongs_to_one_loop() -> None:
    cluster = Cluster(addons=["keda"])
    cluster.apply(DEPLOYMENT)
    cluster.apply(SCALED)
    cluster.set_metric(kind="ScaledObject", name="web", value=0)
    cluster.run("10m")
    cluster.set_metric(kind="ScaledObject", name="web", value=100)
    cluster.run("2m")
    found = scaling_timeline(cluster, "so/web", last="150s")
    changes = [(turn.controller, turn.before, turn.after) for turn in found.turns if turn.before != turn.after]
    assert changes == [("KEDA", 0, 1), ("autoscaler", 1, 4), ("autoscaler", 4, 8), ("autoscaler", 8, 10)]
    assert "one step is limited to the larger of 4 and twice the replicas (2 × 1 = 2): 4" in found._repr_html_()
    assert "100 total / 10 per pod" in found._repr_html_()
    assert "1 → 4 pods" in str(found)
    [queue] = found.metrics.values()  # KEDA and the HPA read the same metric.
    assert [length for _, length in queue] == [0, 100]


def test_failed_syncs_of_a_plain_hpa_are_shown_until_they_succeed() -> None:
    cluster = Cluster(nodes=1, addons=["minikube"])
    cluster.shell("kubectl create deploy web --image=nginx; kubectl autoscale deploy web --max=3 --cpu=50%; sleep 90")
    found = scaling_timeline(cluster, "web")
    (failure,) = found.failures
    assert "missing request for cpu" in cluster.shell(failure.split("`")[1]).stdout
    assert failure in str(found)
    assert "kubectl describe" in found._repr_html_()
    cluster.shell("kubectl set resources deploy web --requests=cpu=100m; sleep 120")
    found = scaling_timeline(cluster, "web")
    assert found.turns and not found.failures


def test_each_controller_shades_its_own_wait_which_ends_at_zero_replicas() -> None:
    decisions = [(10, KEDA, 2, False), (20, AUTOSCALER, 2, True), (30, KEDA, 2, True), (40, KEDA, 0, True)]
    turns = tuple(ScalingEntry(time * SECOND, name, 2, after, "", (), waits) for time, name, after, waits in decisions)
    [spec] = values(ScalingTimeline("web", turns, 60 * SECOND, {})._repr_html_(), "data-spec")
    chart = json.loads(spec)
    assert [(band["name"], band["start"], band["end"]) for band in chart["bands"]] == [
        ("Stabilization window", 20, 40),
        ("Cooldown", 30, 40),
    ]
    assert chart["panels"][0]["series"][0]["points"] == [[10, 2], [20, 2], [30, 2], [40, 0]]
    assert chart["extent"] == [10, 60]


def test_repeated_decisions_are_listed_once_in_the_given_namespace_and_period() -> None:
    cluster = Cluster(nodes=1)
    cluster.kubectl("create namespace shop")
    cluster.kubectl("apply -n shop -f -", DEPLOYMENT)
    cluster.kubectl("autoscale deploy web -n shop --max=4 --cpu=50%")
    for used in ("250m", "50m"):
        cluster.set_metric(kind="Deployment", name="web", namespace="shop", resource="cpu", value=used)
        cluster.run("1m")
    timeline = scaling_timeline(cluster, "web", namespace="shop")
    assert [(turn.time // SECOND, turn.delayed) for turn in timeline.turns] == [(15, False), (75, True)]
    assert list(timeline.metrics.values()) == [[(15, 50), (75, 10)]]
    assert scaling_timeline(cluster, "web", namespace="shop", last="45s").turns == timeline.turns[1:]
