"""The fluid approximation of a request queue."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from k8scourse.kube.autoscaling.load.queue_model import QueueModel


def test_a_queue_grows_by_the_excess_over_capacity() -> None:
    work = QueueModel(rate=40, workers=2)
    work.advance(1800)
    assert (work.left, work.peak) == (38 * 1800, 38 * 1800)
    assert work.busy == pytest.approx(3600)


def test_with_enough_workers_there_is_no_wait_and_littles_law_holds() -> None:
    work = QueueModel(service=3, rate=2, workers=40)
    work.advance(3600)
    assert work.requests == pytest.approx(6)
    assert work.waited == work.peak == 0
    assert work.is_steady


@given(
    rate=st.floats(0, 50),
    workers=st.integers(0, 60),
    left=st.floats(0, 500),
    service=st.floats(0.1, 30),
    cuts=st.lists(st.integers(1, 100), min_size=1, max_size=5),
)
def test_no_order_is_lost_and_it_does_not_matter_how_often_one_looks(
    rate: float, workers: int, left: float, service: float, cuts: list[int]
) -> None:
    once, often = (QueueModel(service, rate, workers, left) for _ in range(2))
    once.advance(sum(cuts))
    for cut in cuts:
        for _ in range(cut):
            often.advance(1)
    for name in ("left", "requests", "in_progress", "waited", "busy", "peak"):
        assert getattr(once, name) == pytest.approx(getattr(often, name), rel=1e-4, abs=1e-2)
    done = once.busy / service
    assert left + once.arrived == pytest.approx(once.left + done, rel=1e-4, abs=1e-2)


def test_new_workers_stand_idle_while_an_old_one_holds_all_orders() -> None:
    """One fetched ten orders of ten seconds; nine colleagues come too late for them."""
    greedy, modest = (QueueModel(service=10, workers=1, left=10, prefetch=prefetch) for prefetch in (10, 1))
    for work in (greedy, modest):
        work.advance(1)
        work.add_workers(9)
        work.advance(30)
    assert greedy.waiting == 0
    assert greedy.utilization == pytest.approx(0.1)
    assert greedy.left > 6 > 1 > modest.left


def test_what_a_worker_holds_is_in_the_queue_again_when_it_goes() -> None:
    work = QueueModel(service=10, workers=2, left=40, prefetch=5)
    work.advance(1)
    assert work.waiting == 30
    assert work.remove_workers(1) == 5
    work.advance(1)
    assert work.waiting == pytest.approx(work.requests - 5)


@given(prefetch=st.integers(1, 20), first=st.integers(0, 9), more=st.integers(0, 9), fewer=st.integers(0, 18))
def test_workers_that_come_and_go_lose_nothing(prefetch: int, first: int, more: int, fewer: int) -> None:
    work = QueueModel(service=4, rate=2, workers=first, left=50, prefetch=prefetch)
    work.advance(5)
    work.add_workers(more)
    work.advance(5)
    work.remove_workers(min(fewer, first + more))
    work.advance(20)
    assert 50 + work.arrived == pytest.approx(work.left + work.busy / 4, abs=1e-6)
    assert 0 <= work.prefetched <= work.left + 1e-6
