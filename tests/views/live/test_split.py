"""The picture of how a Gateway divides requests."""

import json
from collections import Counter

import pytest

from k8scourse.views.live.split import SplitSceneBuilder
from tests.support.views.building import (
    observed,
)
from tests.support.views.clusters import example


def set_rules(*rules: dict) -> str:
    return f"kubectl patch httproute shop --type=merge -p '{json.dumps({'spec': {'rules': rules}})}'"


@pytest.mark.slow
def test_the_marks_follow_the_weights_and_only_a_new_result_is_told():
    cluster = example("TrafficSplit").cluster
    builder = SplitSceneBuilder()
    [caption] = observed(builder, cluster)
    assert caption.endswith("90% go to stable and 10% go to canary.")
    assert observed(builder, cluster) == []
    scene = builder.scene({}, {})
    [source], [canary, stable] = scene.levels
    assert source.status == "90% stable, 10% canary"
    assert Counter(source.badges) == {stable.badges[0]: 90, canary.badges[0]: 10}
    assert list(scene.legend.values()) == ["Weights in the HTTPRoute shop: stable 90, canary 10"]

    even = [{"name": name, "port": 80} for name in ("stable", "canary")]
    assert len(observed(builder, cluster, set_rules({"backendRefs": even}))) == 1


def test_a_redirect_is_an_answer_and_an_error_is_not():
    cluster = example("TrafficSplit").cluster
    builder = SplitSceneBuilder()
    redirect = {"filters": [{"type": "RequestRedirect", "requestRedirect": {"scheme": "https"}}]}
    broken = {"matches": [{"headers": [{"name": "beta", "value": "1"}]}], "backendRefs": [{"name": "typo", "port": 80}]}
    observed(builder, cluster, set_rules(redirect, broken))
    scene = builder.scene({}, {})
    [everyone, testers], [moved, failed] = scene.levels
    assert testers.label == f"{everyone.label} with beta: 1"
    assert (moved.label, moved.state, moved.badges[0].color) == ("status 302", "plain", 0)
    assert (failed.label, failed.state, failed.badges[0].color) == ("status 500", "failing", -1)
    assert (everyone.links, testers.links) == ([(moved.key, "refers")], [(failed.key, "blocked")])
    assert set(scene.flows) == {((everyone.key, moved.key), True), ((testers.key, failed.key), False)}
    assert not scene.legend
    observed(builder, cluster, "kubectl delete httproute shop")
    assert builder.scene({}, {}).is_empty
