"""What the visitors experience at one moment, as plain data for the browser."""

from __future__ import annotations

from http import HTTPStatus
from itertools import pairwise
from math import gcd
from typing import TYPE_CHECKING, Any

from k8scourse.analysis.reasons.links import gist
from k8scourse.analysis.reasons.words import capitalized, with_causes
from k8scourse.kube.machinery.duration import SECOND
from k8scourse.kube.networking import request_trace
from k8scourse.views.live.scene import Objects, pod_state
from k8scourse.views.live.wording import event_for

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster
    from k8scourse.cluster.visitors import Visit, Visitors

MAX_BARS = 80
MAX_PAGE_LENGTH = 50_000
_BAR_SECONDS = (1, 2, 5, 10)
_PHRASES = {status.value: status.phrase for status in HTTPStatus}
_ERRORS = {
    request_trace.REFUSED: "Connection refused",
    request_trace.NO_ENDPOINTS: "Connection refused",
    request_trace.TIMED_OUT: "Connection timed out",
    request_trace.NO_SUCH_NAME: "Server not found",
    request_trace.NO_DNS: "Server not found",
}


def traffic_at(cluster: BaseCluster, objects: Objects, time: int, *, is_result: bool = True) -> dict[str, Any] | None:
    """Return some requests, the page of one, and the counts so far, or None if the cluster has no visitors.

    *time* is in nanoseconds. Requests see only the result of all steps at that moment. Until then, which *is_result*
    says, the earlier requests go on to those of their Pods that are still in *objects*.
    """
    visitors = cluster.view.visitors
    if visitors is None:
        return None
    visits = cluster.view.visits(time if is_result else time - SECOND // visitors.config.rate)
    if not is_result and all(visit.is_answered for visit in visits):
        # A page must not stand beside a picture in which no Pod is left that could have served it.
        has_server = any(_reaches_ready_pod(visit, objects) for visit in visits)
        visits = visits if has_server else cluster.view.visits(time)
    # One failure among many successes is what a learner needs to notice. A page should name a Pod that is drawn.
    shown = min(visits, key=lambda visit: (visit.is_answered, not _reaches_ready_pod(visit, objects)), default=None)
    moving = visits if is_result else [visit for visit in visits if _reaches_ready_pod(visit, objects)]
    answered, failed = visitors.counts(time)
    seconds = (answered + failed) // visitors.config.rate
    bar_seconds = next((length for length in _BAR_SECONDS if length * MAX_BARS >= seconds), _BAR_SECONDS[-1])
    return {
        "url": visitors.config.url,
        "requests": [{"path": visit.path, "answered": visit.is_answered} for visit in moving],
        "entrances": shown.path[:1] if shown else (),
        "page": _page(visits, shown),
        "error": _error(shown) if shown else _ERRORS[request_trace.NO_SUCH_NAME],
        "share": _share(visits),
        "is_answered": bool(shown and shown.is_answered),
        "trouble": _trouble(visits, objects),
        "answered": answered,
        "failed": failed,
        "assumed": visitors.assumed_count(time),
        "bars": _bars(visitors, time, bar_seconds * SECOND),
        "bar_seconds": bar_seconds,
    }


def as_strangers(traffic: dict[str, Any]) -> dict[str, Any]:
    """Return the traffic of visitors who should get no page, so that each one that they get counts as damage."""
    share = traffic["share"] if traffic["error"] else "Strangers see this"
    return traffic | {"is_unwanted": True, "share": share, "bars": [1 - failed for failed in traffic["bars"]]}


def _reaches_ready_pod(visit: Visit, objects: Objects) -> bool:
    last = objects.get(visit.path[-1]) if visit.path else None
    return last is not None and last["kind"] == "Pod" and pod_state(last) == "ready"


def _trouble(visits: list[Visit], objects: Objects) -> dict[str, tuple[str, str]]:
    """Return a caption and a cause for each way in which requests fail, by a key that is the same for each replica."""
    captions = {}
    for visit in visits:
        # Until its host name exists, nobody visits the application.
        has_failed = not visit.is_answered and visit.outcome != request_trace.NO_SUCH_NAME
        if has_failed and visit.why and (event := event_for(visit.why, objects, shows_causes=True)):
            key = repr(sorted(gist(with_causes(visit.why)), key=repr))
            captions.setdefault(key, (capitalized(event.sentence.replace("{}", event.subject)), event.cause))
    return captions


def _page(visits: list[Visit], shown: Visit | None) -> str:
    """Return the page to draw. If only some requests fail, it is that of the others."""
    if shown is not None and not shown.is_answered:
        shown = next((visit for visit in visits if visit.is_answered), shown)
    return shown.page[:MAX_PAGE_LENGTH] if shown else ""


def _share(visits: list[Visit]) -> str:
    """Say how many requests fail, if only some do."""
    failed = sum(not visit.is_answered for visit in visits)
    divisor = gcd(failed, len(visits))
    return f"for {failed // divisor} of {len(visits) // divisor} visitors" if 0 < failed < len(visits) else ""


def _error(visit: Visit) -> str:
    if visit.code is None:
        return _ERRORS.get(visit.outcome, "The response is not simulated")
    if visit.code < 300:
        return ""
    status = f"{visit.code} {_PHRASES.get(visit.code, '')}"
    return f"Redirected with {status}" if visit.is_answered else status


def _bars(visitors: Visitors, time: int, length: int) -> list[float]:
    """Return the share of requests that failed, for each of the latest intervals that had any."""
    last = time // length + 1
    counts = [visitors.counts(min(number * length, time)) for number in range(last - MAX_BARS, last + 1)]
    shares = []
    for before, after in pairwise(counts):
        if total := sum(after) - sum(before):
            shares.append(round((after[1] - before[1]) / total, 2))
    return shares
