"""Windows and rates (pkg/controller/podautoscaler/horizontal.go)."""

from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from k8scourse.kube.autoscaling.rates import SECOND, ScalingHistory, normalize
from k8scourse.kube.kinds.autoscaling.horizontal_pod_autoscaler import default_autoscaler


def behavior(**rules: Any) -> dict[str, Any]:
    spec: dict[str, Any] = {"spec": {"behavior": rules}}
    default_autoscaler(spec)
    return spec["spec"]["behavior"]


def climb(rules: dict[str, Any] | None, wanted: list[int], *, start: int = 1, most: int = 100) -> list[int]:
    """The sizes after each of the looks, 15 s apart, at which the metrics ask for so many pods."""
    memory, current, sizes = ScalingHistory(), start, list[int]()
    for turn, one in enumerate(wanted):
        now = turn * 15 * SECOND
        memory.begin(current, now)
        found = normalize(memory, rules, desired=one, current=current, min_replicas=1, max_replicas=most, now=now)
        if found.replicas != current:
            memory.record_scale_event(rules, current, found.replicas, now)
        current = found.replicas
        sizes.append(current)
    return sizes


def test_a_behavior_that_says_nothing_still_changes_the_first_steps() -> None:
    assert climb(None, [100] * 6) == [4, 8, 16, 32, 64, 100]
    assert climb(behavior(scaleDown={"stabilizationWindowSeconds": 0}), [100] * 6) == [5, 10, 20, 40, 80, 100]


def test_the_size_at_first_sight_protects_for_five_minutes() -> None:
    assert climb(None, [2] * 22, start=9) == [9] * 21 + [2]


def test_a_period_counts_from_change_to_change() -> None:
    rules = behavior(scaleUp={"policies": [{"type": "Pods", "value": 3, "periodSeconds": 45}]})
    assert climb(rules, [50] * 7) == [4, 4, 4, 7, 7, 7, 10]


@pytest.mark.parametrize(("choice", "sizes"), [("Max", [15, 7]), ("Min", [18, 16]), ("Disabled", [20, 20])])
def test_who_of_two_policies_decides(choice: str, sizes: list[int]) -> None:
    policies = [
        {"type": "Pods", "value": 2, "periodSeconds": 15},
        {"type": "Percent", "value": 25, "periodSeconds": 15},
    ]
    rules = behavior(scaleDown={"stabilizationWindowSeconds": 0, "selectPolicy": choice, "policies": policies})
    found = climb(rules, [1, 1], start=20)
    assert found[0] == sizes[0]
    assert found[1] <= found[0]


@given(st.lists(st.integers(1, 60), min_size=1, max_size=40), st.integers(1, 40), st.booleans())
def test_no_step_leaves_the_bounds(wanted: list[int], start: int, default: bool) -> None:
    rules = None if default else behavior(scaleDown={"stabilizationWindowSeconds": 30})
    assert all(1 <= size <= 40 for size in climb(rules, wanted, start=start, most=40))
