"""What the card of a Pod says."""

import pytest

from k8scourse.views.live.cards import pod_state, tolerated
from tests.support.views.building import (
    container,
    pod,
)


@pytest.mark.parametrize(
    ("toleration", "fact"),
    [({"key": "gpu"}, "gpu"), ({"key": "spot", "tolerationSeconds": 0}, "spot 0s"), ({}, "2")],
)
def test_a_pod_names_the_taint_that_it_tolerates_or_counts_several(toleration, fact):
    taints = [{"key": key, "effect": "NoExecute"} for key in ("gpu", "spot")]
    [note] = tolerated({"spec": {"tolerations": [{"operator": "Exists", **toleration}]}}, taints)
    assert fact in note


@pytest.mark.parametrize(
    ("state", "drawn_as"),
    [({"running": {}}, "starting"), ({"terminated": {"exitCode": 1, "reason": "Error"}}, "failing")],
)
def test_a_pod_is_starting_until_its_init_container_fails(state, drawn_as):
    status = {"phase": "Pending", "initContainerStatuses": [container(name="init", state=state)]}
    assert pod_state(pod(spec={"initContainers": [container(name="init")]}, status=status)) == drawn_as
