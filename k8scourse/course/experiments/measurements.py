"""The quantities by which an experiment compares one try with the previous one."""

from collections.abc import Callable, Mapping, Sequence
from typing import NamedTuple

from k8scourse.checking.answer_cluster import Moment
from k8scourse.checking.recording import RecordedTest
from k8scourse.kube.images.builder.report import size_text
from k8scourse.kube.machinery.duration import SECOND
from k8scourse.shop.photo_shop.worker import PRINT_SECONDS
from k8scourse.views.live.shop import count_orders, orders_at

_QUEUE_SECONDS = 150


class Curve(NamedTuple):
    """A quantity at each second of a test, the second at which the test `ends`, and the `last` one of the time axis."""

    label: str
    values: Sequence[int]
    ends: int
    last: int


class Measurement(NamedTuple):
    """A result in a word or two, such as "50 s", and how it came about."""

    text: str
    curve: Curve | None = None
    later: Sequence[Moment] = ()
    """How the story goes on, if the result is known only after the test has ended."""


def _failed_requests(test: RecordedTest) -> Measurement:
    cluster = test.end.cluster
    visitors = cluster.view.visitors
    failed = visitors.counts(cluster.now)[1] - visitors.counts(test.started)[1] if visitors else 0
    return Measurement(f"{failed} failed")


def _image_size(test: RecordedTest) -> Measurement:
    build = test.end.image_builder.last
    return Measurement(size_text(build.base.size + build.size) if build and build.base.size and not build.error else "")


def _time_to_empty_queue(test: RecordedTest) -> Measurement:
    # A try that misses the goal still has a time to compare.
    cluster = test.end.cluster.fork()
    later = []
    while count_orders(cluster).waiting and cluster.now < test.started + _QUEUE_SECONDS * SECOND:
        cluster.run("10s")
        seconds = (cluster.now - test.started) // SECOND
        later.append(Moment(f"After **{seconds} seconds**, orders are still waiting.", cluster.fork()))
    pods = cluster.view.informers.list("pods")
    lengths = [orders_at(cluster, pods, time).waiting for time in range(test.started, cluster.now + 1, SECOND)]
    text = f"over {_QUEUE_SECONDS} s"
    if 0 in lengths:
        del lengths[lengths.index(0) + 1 :]
        seconds = len(lengths) - 1
        text = f"{seconds} s"
        # An order that a worker has taken is neither waiting nor printed, and would be missing from the last frame.
        before = count_orders(cluster)
        cluster.run(f"{PRINT_SECONDS}s")
        if later or count_orders(cluster) != before:
            later[-1:] = [Moment(f"All orders are printed. It took **{seconds} seconds** to empty the queue.", cluster)]
    duration = (test.end.cluster.now - test.started) // SECOND
    return Measurement(text, Curve("Waiting orders", lengths, duration, _QUEUE_SECONDS), later)


MEASUREMENTS: Mapping[str, Callable[[RecordedTest], Measurement]] = {
    "failed requests": _failed_requests,
    "image size": _image_size,
    "time to empty the queue": _time_to_empty_queue,
}
"""What the key `measure` of a goal can name."""
