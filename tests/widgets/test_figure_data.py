"""The data behind the figures agrees with the simulation."""

from itertools import groupby

import pytest

from k8scourse.analysis.autoscaling.forecast import CPUScaling, QueueScaling, forecast, observe
from k8scourse.kube.autoscaling.load.arrivals import RETAIL_DAY
from k8scourse.views.consensus.presets import preset_lab
from k8scourse.views.drawing.figures import Graph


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
