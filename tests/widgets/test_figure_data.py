"""The data behind the figures agrees with the simulation."""

from itertools import groupby

import pytest
from k8scourse.views.history.timeline import timeline

from k8scourse import Cluster
from k8scourse.analysis.autoscaling.forecast import CPUScaling, QueueScaling, forecast, observe
from k8scourse.kube.autoscaling.load.arrivals import RETAIL_DAY
from k8scourse.views.consensus.presets import preset_lab
from k8scourse.views.drawing.figures import Graph
from k8scourse.widgets import LivePicture


@pytest.mark.parametrize("strategy", [QueueScaling(), QueueScaling(counts_in_flight=False), CPUScaling()])
def test_observations_contain_every_scaling_step(strategy):
    steps = [next(run)[:2] for _, run in groupby(observe(RETAIL_DAY, strategy), lambda one: one.pods)]
    assert steps == [sample[:2] for sample in forecast(RETAIL_DAY, strategy).samples[:-1]]


def test_presets_demonstrate_their_mechanism():
    assert preset_lab("Split vote").do("settle").leader == 0
    assert preset_lab("Isolated leader").do(*["step"] * 50).leader > 1
    assert preset_lab("Log repair").do(*["step"] * 10).group.members[1].values == ["a", "d"]


def test_graph_labels_are_escaped():
    graph = Graph("test")
    graph.node("User", '<td href="x">')
    assert "<td href" not in graph.to_dot()


def test_a_request_passes_through_each_component():
    cluster = Cluster()
    start = cluster.revision
    cluster.kubectl("create deployment web --image=nginx")
    actors = [actor for actor, _ in groupby(one["actor"] for one in timeline(cluster, after=start))]
    assert actors == ["API client", "Controllers", "Scheduler", "kubelet"]


@pytest.mark.slow
def test_map_aggregates_replicas_and_inspects_without_side_effects():
    cluster = Cluster(nodes=5)
    cluster.kubectl("create deployment web --image=nginx --replicas=500")
    widget, revision = LivePicture(cluster), cluster.revision
    assert widget.html.count("data-pod=") == 5
    widget.select("node//n1")
    widget._open_tab({"tab": "YAML"})
    assert "kind: Node" in widget.html
    widget.select(f"default/{cluster.list('pods')[0]['metadata']['name']}")
    widget._open_tab({"tab": "Logs"})
    assert "error:" not in widget.html and cluster.revision == revision
    widget._seek({"index": 0})
    assert widget.history["index"] == 0
    widget.close()


def test_map_shows_health_checks():
    cluster = Cluster()
    cluster.kubectl("create deployment web --image=nginx")
    checks = {"web": lambda one: bool(one.list("pods"))}
    assert ": healthy" in LivePicture(cluster, checks=checks).html
    cluster.kubectl("scale deployment web --replicas=0")
    assert ": failing" in LivePicture(cluster, checks=checks).html
