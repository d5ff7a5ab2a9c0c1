"""The arithmetic of replicas; cases of upstream's TestReplicaCalc*, with other numbers, and what must hold for all."""

from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from k8scourse.kube.autoscaling.replica_calculator import (
    RATIO_RULE,
    SECOND,
    WITHIN_TOLERANCE,
    CalculationError,
    Sample,
    Tolerances,
    average_replicas,
    group_pods,
    per_pod_replicas,
    requests_of,
    utilization_replicas,
    value_replicas,
)
from k8scourse.kube.machinery.timestamps import format_time, parse_time

NOW = parse_time("2026-01-01T12:00:00Z")


def pod(name: str, *, ready: bool = True, age: int = 3600, phase: str = "Running", cpu: str = "1") -> dict[str, Any]:
    started = format_time(NOW - age * SECOND)
    condition = {"type": "Ready", "status": str(ready), "lastTransitionTime": started}
    return {
        "metadata": {"name": name},
        "spec": {"containers": [{"name": "app", "resources": {"requests": {"cpu": cpu}}}]},
        "status": {"phase": phase, "startTime": started, "conditions": [condition]},
    }


def sampled(**used: int) -> dict[str, Sample]:
    return {name: Sample(value, NOW) for name, value in used.items()}


def test_percent_are_cut_to_whole_numbers_before_the_band_is_applied() -> None:
    pods = [pod("a"), pod("b")]
    inside = utilization_replicas(pods, sampled(a=1109, b=1109), resource="cpu", target=100, current=2, now=NOW)
    outside = utilization_replicas(pods, sampled(a=1110, b=1110), resource="cpu", target=100, current=2, now=NOW)
    assert (inside.percent, inside.replicas, inside.rule) == (110, 2, WITHIN_TOLERANCE)
    assert (outside.percent, outside.replicas, outside.rule) == (111, 3, RATIO_RULE)


def test_a_pod_that_starts_neither_helps_nor_hurts() -> None:
    pods = [pod("a"), pod("b"), pod("new", ready=False, age=20)]
    found = utilization_replicas(pods, sampled(a=900, b=900, new=5000), resource="cpu", target=50, current=3, now=NOW)
    assert found.unready == ("new",)
    assert found.replicas == 4  # 60 % of three pods, and not 90 % of two or 226 % of three


def test_readiness_matters_for_the_cpu_alone() -> None:
    pods = [pod("a"), pod("b", ready=False, age=20)]
    by_cpu = average_replicas(pods, sampled(a=100, b=900), target=100, current=2, now=NOW, resource="cpu")
    by_metric = average_replicas(pods, sampled(a=100, b=900), target=100, current=2, now=NOW)
    assert (by_cpu.replicas, by_metric.replicas) == (2, 10)


def test_missing_metrics_never_cause_a_scale_down() -> None:
    pods = [pod(name) for name in "abcd"]
    one = utilization_replicas(pods, sampled(a=100, b=100), resource="cpu", target=50, current=4, now=NOW)
    assert one.missing == ("c", "d")
    assert one.replicas == 4  # the missing count as 100 %: 55 % of 50 % is no reason to leave


def test_a_value_is_not_divided_by_the_pods() -> None:
    pods = [pod(name) for name in "ab"]
    assert value_replicas(pods, measured=10_000, target=5_000, current=2).replicas == 4
    assert per_pod_replicas(measured=10_000, target=5_000, pods=2).replicas == 2


def test_the_share_of_no_pods_is_what_go_makes_of_it() -> None:
    assert per_pod_replicas(measured=12_000, target=5_000, pods=0).current == -(2**63)


def test_a_missing_request_is_named() -> None:
    without = pod("w")
    without["spec"]["containers"][0]["resources"] = {}
    with pytest.raises(CalculationError, match=r"^missing request for cpu in container app of Pod w$"):
        requests_of([without], "cpu")
    with pytest.raises(CalculationError, match=r"^container other not found in Pod p$"):
        requests_of([pod("p")], "cpu", "other")


@given(st.integers(1, 50), st.integers(0, 10**6), st.integers(1, 10**4))
def test_more_load_never_asks_for_fewer_pods(pods: int, measured: int, target: int) -> None:
    less = per_pod_replicas(measured=measured, target=target, pods=pods, tolerances=Tolerances(0, 0))
    more = per_pod_replicas(measured=measured + target, target=target, pods=pods, tolerances=Tolerances(0, 0))
    assert more.replicas >= less.replicas


@given(st.lists(st.integers(1, 3000), min_size=1, max_size=8), st.integers(1, 200), st.randoms())
def test_the_order_of_the_pods_does_not_matter(used: list[int], target: int, random: Any) -> None:
    pods = [pod(f"p{number}") for number in range(len(used))]
    samples = {f"p{number}": Sample(value, NOW) for number, value in enumerate(used)}
    before = utilization_replicas(pods, samples, resource="cpu", target=target, current=len(pods), now=NOW)
    random.shuffle(pods)
    after = utilization_replicas(pods, samples, resource="cpu", target=target, current=len(pods), now=NOW)
    assert before == after


@pytest.mark.parametrize(
    ("ready", "age", "since", "counts"),
    [
        (True, 299, 59, False),
        (True, 299, 60, True),
        (True, 300, 1, True),
        (False, 299, 100, False),
        (False, 300, 270, True),
        (False, 300, 271, False),
    ],
)
def test_a_cpu_sample_counts_once_startup_cannot_distort_it(ready, age, since, counts) -> None:
    subject = pod("a", ready=ready, age=age)
    subject["status"]["conditions"][0]["lastTransitionTime"] = format_time(NOW - since * SECOND)
    assert group_pods([subject], sampled(a=1), "cpu", NOW).ready == counts


def test_failed_terminating_and_pending_pods_do_not_raise_the_average() -> None:
    pods = [pod("a"), pod("b", phase="Failed"), pod("c", phase="Pending"), pod("d")]
    pods[-1]["metadata"]["deletionTimestamp"] = format_time(NOW)
    proposal = average_replicas(pods, sampled(a=50, b=900, c=900, d=900), target=100, current=2, now=NOW)
    assert (proposal.replicas, proposal.current, proposal.unready, proposal.missing) == (1, 50, ("c",), ())


@pytest.mark.parametrize(
    ("used", "target", "current", "replicas"),
    [
        pytest.param(3000, 100, 4, 6, id="idle when scaling up"),
        pytest.param(100, 200, 4, 3, id="at a target above 100 percent when scaling down"),
        pytest.param(1200, 100, 4, 4, id="up does not become down"),
        pytest.param(100, 20, 4, 4, id="down does not become up"),
        pytest.param(100, 100, 2, 2, id="surge pods cause no growth"),
        pytest.param(3000, 100, 8, 8, id="absent pods cause no shrinking"),
    ],
)
def test_pods_without_metrics_only_dampen_a_change(used, target, current, replicas) -> None:
    pods = [pod(name) for name in "abcd"]
    proposal = utilization_replicas(
        pods, sampled(a=used, b=used), resource="cpu", target=target, current=current, now=NOW
    )
    assert proposal.replicas == replicas


def test_requests_include_sidecars_unless_the_pod_has_its_own() -> None:
    subject = pod("a")
    init = {"name": "init", "resources": {"requests": {"cpu": "200m"}}}
    subject["spec"]["initContainers"] = [init, init | {"name": "proxy", "restartPolicy": "Always"}]
    assert requests_of([subject], "cpu") == {"a": 1200}
    subject["spec"]["resources"] = {"requests": {"cpu": "2"}}
    assert requests_of([subject], "cpu") == {"a": 2000}
    assert requests_of([subject], "cpu", "proxy") == {"a": 200}


@pytest.mark.parametrize(("measured", "current", "replicas"), [(210, 0, 3), (210, 4, 5), (90, 4, 4), (89, 4, 2)])
def test_a_value_outside_the_tolerance_is_multiplied_by_the_ready_pods(measured, current, replicas) -> None:
    pods = [pod("a"), pod("b"), pod("c", ready=False), pod("d", phase="Failed")]
    assert value_replicas(pods, measured=measured, target=100, current=current).replicas == replicas
