"""Cost and wait time of each scaling strategy on a reference day of load.

The numbers were made with another model, whose loops take their first turns at midnight.
"""

import pytest

from k8scourse.analysis.autoscaling.forecast import (
    CPUScaling,
    FixedReplicas,
    Phase,
    QueueScaling,
    Strategy,
    Worker,
    forecast,
    observe,
)
from k8scourse.kube.autoscaling.load.arrivals import RETAIL_DAY, read_arrivals

BY_QUEUE, WARM = QueueScaling(10, 0, 60), QueueScaling(10, 2, 60)
BLIND = QueueScaling(5, 0, 60, counts_in_flight=False)
SLOW = {"scaleUp": {"policies": [{"type": "Pods", "value": 3, "periodSeconds": 60}], "selectPolicy": "Max"}}
SLOW["scaleDown"] = {"policies": [{"type": "Pods", "value": 1, "periodSeconds": 60}], "selectPolicy": "Max"}
HOURS = 4.47
"""Of waiting, where two pods serve everybody; the table says "hours"."""


@pytest.mark.parametrize(
    ("strategy", "worker", "pod_hours", "mean_wait", "peak", "left"),
    [
        (FixedReplicas(40), Worker(), 960, 0, 0, 0),
        (FixedReplicas(2), Worker(), 48, HOURS * 3600, 68_400, 54_000),
        (CPUScaling(70, 2, 60), Worker(), 95.3, 2.2, 2_735, 0),
        (CPUScaling(70, 2, 60), Worker(busy_percent=40), 48, HOURS * 3600, 68_400, 54_000),
        (BY_QUEUE, Worker(), 57.3, 7.9, 2_280, 0),
        (WARM, Worker(), 76.5, 2.0, 2_260, 0),
        (BLIND, Worker(), 181.5, 10.1, 2_900, 0),
    ],
)
def test_the_golden_day(
    strategy: Strategy, worker: Worker, pod_hours: float, mean_wait: float, peak: float, left: float
) -> None:
    day = forecast(RETAIL_DAY, strategy, worker)
    found = (day.pod_hours, day.mean_wait, day.peak, day.backlog)
    assert found == pytest.approx((pod_hours, mean_wait, peak, left), rel=0.02)


def test_who_does_not_count_what_pods_work_on_sees_them_flap() -> None:
    assert forecast(RETAIL_DAY, BLIND).changes == 898
    assert forecast(RETAIL_DAY, BY_QUEUE).changes == 35


def test_no_phase_of_the_loops_saves_who_pays_for_the_night() -> None:
    phases = [Phase(0, 0), Phase(4, 9), Phase(9, 18), Phase(14, 29)]
    asleep, awake = ([forecast(RETAIL_DAY, one, phase=phase).pod_hours for phase in phases] for one in (BY_QUEUE, WARM))
    assert max(asleep) < min(awake)


@pytest.mark.parametrize("strategy", [BY_QUEUE, BLIND, CPUScaling(50, 1, 30), QueueScaling(10, 1, 40, behavior=SLOW)])
@pytest.mark.parametrize("phase", [Phase(), Phase(7, 11)])
def test_what_repeats_itself_is_counted_right(strategy: Strategy, phase: Phase) -> None:
    """Steps in which nothing changes end every stretch, and so leave no time for anything to repeat itself."""
    whole = read_arrivals("06:00 3/s, 07:00 0/s")
    minutes = ", ".join(f"06:{minute:02} {3 + (minute % 2) * 1e-9:.9f}/s" for minute in range(60))
    day, cut = (
        forecast(whole, strategy, phase=phase),
        forecast(read_arrivals(f"{minutes}, 07:00 0/s"), strategy, phase=phase),
    )
    assert (day.pod_seconds, day.changes, day.peak) == pytest.approx((cut.pod_seconds, cut.changes, cut.peak), rel=1e-4)
    assert [one[:2] for one in day.samples] == [one[:2] for one in cut.samples]


BURST = read_arrivals("01:00 0.5/s, 01:01 0/s")
"""The poll at second 3630 is the first to find requests, 15 of them. The last one to find any is at 3660."""


@pytest.mark.parametrize(
    ("activation", "cooldown", "start", "end"), [(0, 60, 3630, 3750), (0, 59, 3630, 3720), (15, 60, 3660, 3750)]
)
def test_the_activation_threshold_and_the_cooldown_must_be_exceeded(activation, cooldown, start, end) -> None:
    day = forecast(BURST, QueueScaling(100, activation=activation, cooldown=cooldown))
    assert [sample[:2] for sample in day.samples] == [(0, 0), (start, 1), (end, 0), (86400, 0)]
    assert (day.pod_seconds, day.idle) == pytest.approx((end - start, end - start - 30))


def test_the_trace_shows_when_the_pod_is_ready_and_when_the_cooldown_runs() -> None:
    trace = observe(BURST, QueueScaling(100, cooldown=60), Worker(start=6.5))
    assert next(state.second for state in trace if state.ready) == 3637
    assert next(state.second for state in trace if state.cooling) == 3690
    assert not any(state.stabilizing for state in trace)
    assert (trace[-1].pods, trace[-1].cooling) == (0, False)


def test_a_workload_with_a_minimum_stabilizes_within_its_limits_and_has_no_cooldown() -> None:
    trace = observe(read_arrivals("01:00 9/s, 01:01 0/s"), QueueScaling(1, 2, 3))
    assert {state.pods for state in trace} == {2, 3}
    assert any(state.stabilizing for state in trace if state.pods == 3)
    assert not any(state.cooling for state in trace)
