"""What the visitors experience at one moment, as plain data for the browser."""

from __future__ import annotations

from http import HTTPStatus
from itertools import pairwise
from typing import TYPE_CHECKING, Any

from k8scourse.kube.machinery.duration import SECOND
from k8scourse.kube.networking import request_trace

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster
    from k8scourse.cluster.visitors import Visit, Visitors

MAX_BARS = 80
MAX_PAGE_LENGTH = 50_000
_SHOWN_REQUESTS = 6
_BAR_SECONDS = (1, 2, 5, 10)
_PHRASES = {status.value: status.phrase for status in HTTPStatus}
_ERRORS = {
    request_trace.REFUSED: "Connection refused",
    request_trace.NO_ENDPOINTS: "Connection refused",
    request_trace.TIMED_OUT: "Connection timed out",
    request_trace.NO_SUCH_NAME: "Server not found",
    request_trace.NO_DNS: "Server not found",
}


def traffic_at(cluster: BaseCluster, time: int, *, is_result: bool = True) -> dict[str, Any] | None:
    """Return some requests, the page of one, and the counts so far, or None if the cluster has no visitors.

    *time* is in nanoseconds. Unless *is_result* is set, the cluster is still changing at that moment: no request is
    on its way, and the browser shows the page from before.
    """
    visitors = cluster.view.visitors
    if visitors is None:
        return None
    visits = cluster.view.visits(time if is_result else time - SECOND // visitors.config.rate, _SHOWN_REQUESTS)
    answered, failed = visitors.counts(time)
    # One failure among many successes is what a learner needs to notice.
    shown = min(visits, key=lambda visit: visit.is_answered, default=None)
    seconds = (answered + failed) // visitors.config.rate
    bar_seconds = next((length for length in _BAR_SECONDS if length * MAX_BARS >= seconds), _BAR_SECONDS[-1])
    return {
        "url": visitors.config.url,
        "requests": [{"path": visit.path, "answered": visit.is_answered} for visit in visits if is_result],
        "entrances": shown.path[:1] if shown else (),
        "page": shown.page[:MAX_PAGE_LENGTH] if shown else "",
        "error": _error(shown) if shown else _ERRORS[request_trace.NO_SUCH_NAME],
        "answered": answered,
        "failed": failed,
        "bars": _bars(visitors, time, bar_seconds * SECOND),
        "bar_seconds": bar_seconds,
    }


def _error(visit: Visit) -> str:
    if visit.code is None:
        return _ERRORS.get(visit.outcome, "The response is not simulated")
    return "" if visit.code < 300 else f"{visit.code} {_PHRASES.get(visit.code, '')}"


def _bars(visitors: Visitors, time: int, length: int) -> list[bool]:
    """Return whether all requests were answered, for each of the latest intervals that had any."""
    last = time // length + 1
    counts = [visitors.counts(min(number * length, time)) for number in range(last - MAX_BARS, last + 1)]
    return [before[1] == after[1] for before, after in pairwise(counts) if before != after]
