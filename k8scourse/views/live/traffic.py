"""What the visitors experience at one moment, as plain data for the browser."""

from bisect import bisect_left
from collections.abc import Collection
from dataclasses import dataclass
from http import HTTPStatus
from itertools import pairwise
from math import gcd
from operator import sub
from typing import TYPE_CHECKING

from k8scourse.analysis.reasons.links import gist
from k8scourse.analysis.reasons.words import capitalized, with_causes
from k8scourse.kube.machinery.duration import SECOND
from k8scourse.kube.machinery.reasons import Code
from k8scourse.kube.networking import request_trace
from k8scourse.kube.networking.policies.endpoints import ADDRESS
from k8scourse.messages.picture import Traffic
from k8scourse.views.live.cards import pod_state
from k8scourse.views.live.damage import orders_fail
from k8scourse.views.live.object_keys import ROUTES, Objects, short_name
from k8scourse.views.live.wording import event_for

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster
    from k8scourse.cluster.visitors import Visit, Visitors
    from k8scourse.simulation.journal import Reason

MAX_BARS = 80
MAX_PAGE_LENGTH = 50_000
_SERVING_KINDS = ("Pod", "Service", "EndpointSlice", *ROUTES)
_BAR_SECONDS = (1, 2, 5, 10)
_PHRASES = {status.value: status.phrase for status in HTTPStatus}
_ERRORS = {
    request_trace.REFUSED: "Connection refused",
    request_trace.NO_ENDPOINTS: "Connection refused",
    request_trace.TIMED_OUT: "Connection timed out",
    request_trace.NO_SUCH_NAME: "Server not found",
    request_trace.NO_DNS: "Server not found",
}


@dataclass
class Audience:
    """Follows the visitors from frame to frame.

    Attributes:
        fields: Those of the picture. The visitors may also place `orders`, be `strangers` who should get no page, or
            be told about in `plain` words.
        since: The time from which requests are counted, in nanoseconds.
    """

    fields: Collection[str] = ()
    since: int = 0
    _orders_fail: bool = False
    _latest: tuple[int, list[Visit]] | None = None
    """The time and the requests of the last result. A command at the same time starts from them."""

    def at(self, cluster: BaseCluster, objects: Objects, time: int, *, is_result: bool = True) -> Traffic | None:
        """Return some requests, the page of one, and the counts so far, or None if the cluster has no visitors.

        *time* is in nanoseconds. Requests see only the result of all steps at that moment. Until then, which
        *is_result* says, the earlier requests go on to those of their Pods that are still in *objects*.
        """
        visitors = cluster.view.visitors
        if visitors is None:
            return None
        if is_result:
            visits = cluster.view.visits(time)
            self._latest = time, visits
        else:
            visits = self._earlier_visits(cluster, visitors, objects, time)
        moving = visits if is_result else [visit for visit in visits if _reaches_ready_pod(visit, objects)]
        traffic = _results(visitors, visits, objects, self.since, time)
        traffic["requests"] = [{"path": visit.path, "answered": visit.is_answered} for visit in moving]
        traffic["trouble"] = _trouble(visitors, visits, objects, "plain" in self.fields)
        # An order can be traced only in the present, so the frames on the way there keep the previous result.
        if "orders" in self.fields and time == cluster.now:
            self._orders_fail = orders_fail(cluster)
        if self._orders_fail and not traffic["error"]:
            traffic["share"] = "Every order fails"
        return _as_strangers(traffic) if "strangers" in self.fields else traffic

    def _earlier_visits(self, cluster: BaseCluster, visitors: Visitors, objects: Objects, time: int) -> list[Visit]:
        if self._latest and self._latest[0] == time:
            visits = self._latest[1]
        else:
            visits = cluster.view.visits(time - SECOND // visitors.config.rate)
        # A page must not stand beside a picture in which no Pod is left that could have served it.
        is_page = bool(visits) and all(visit.is_answered for visit in visits)
        has_server = any(_reaches_ready_pod(visit, objects) for visit in visits)
        return cluster.view.visits(time) if is_page and not has_server else visits


def recovery_between(cluster: BaseCluster, start: int, end: int) -> int | None:
    """Return the second between two times at which failing requests began to work, if any. All are in nanoseconds."""

    def is_served(time: int) -> bool:
        visits = cluster.view.visits(time)
        return bool(visits) and all(visit.is_answered for visit in visits)

    seconds = range((start // SECOND + 1) * SECOND, end, SECOND)
    if not seconds or is_served(start):
        return None
    # Failures can recur, as in a rollout. Spans that double find the end of the first, also in a wait of days.
    for power in range(len(seconds).bit_length() + 1):
        span = seconds[: 2**power]
        if is_served(span[-1]):
            return span[bisect_left(span, True, lo=2**power // 2, key=is_served)]
    return None


def _results(visitors: Visitors, visits: list[Visit], objects: Objects, since: int, time: int) -> Traffic:
    # One failure among many successes is what a learner needs to notice. Otherwise, it is the newest Pod's page.
    shown = max(visits, key=lambda visit: (not visit.is_answered, _novelty(visit, objects)), default=None)
    answered, failed = map(sub, visitors.counts(time), visitors.counts(since), strict=True)
    seconds = (answered + failed) // visitors.config.rate
    bar_seconds = next((length for length in _BAR_SECONDS if length * MAX_BARS >= seconds), _BAR_SECONDS[-1])
    share, blame = _share(visits)
    return {
        "url": visitors.config.url,
        "entrances": shown.path[:1] if shown else (),
        "page": _page(visits, shown),
        "error": error_text(shown) if shown else _ERRORS[request_trace.NO_SUCH_NAME],
        "is_answered": bool(shown and shown.is_answered),
        "answered": answered,
        "failed": failed,
        "assumed": visitors.assumed_count(time) - visitors.assumed_count(since),
        "bars": _bars(visitors, since, time, bar_seconds * SECOND),
        "bar_seconds": bar_seconds,
        "requests": [],
        "trouble": {},
        "share": share,
        "blame": blame,
    }


def _as_strangers(traffic: Traffic) -> Traffic:
    """Return the traffic of visitors who should get no page, so that each one that they get counts as damage."""
    share = traffic["share"] if traffic["error"] else "Strangers see this"
    return {**traffic, "is_unwanted": True, "share": share, "bars": [1 - failed for failed in traffic["bars"]]}


def _reaches_ready_pod(visit: Visit, objects: Objects) -> bool:
    last = objects.get(visit.path[-1]) if visit.path else None
    return last is not None and last["kind"] == "Pod" and pod_state(last) == "ready"


def _novelty(visit: Visit, objects: Objects) -> tuple[str, ...]:
    """Order visits by the age and the image of their Pod. One that is not drawn as ready comes first."""
    if not _reaches_ready_pod(visit, objects):
        return ()
    pod = objects[visit.path[-1]]
    return pod["metadata"]["creationTimestamp"], pod["spec"]["containers"][0]["image"]


def shows_result(objects: Objects, start: Objects, end: Objects) -> bool:
    """Return whether a step between the *start* and the *end* of its moment already decides what visitors get.

    It does once a workload has lost its last server, or once the remaining steps only tidy up.
    """
    return not _servers(start) <= _servers(objects) or _serving(objects) == _serving(end)


def _servers(objects: Objects) -> set[str]:
    pods = [obj for obj in objects.values() if obj["kind"] == "Pod"]
    return {short_name(pod) for pod in pods if pod_state(pod) in ("ready", "terminating")}


def _serving(objects: Objects) -> Objects:
    return {key: obj for key, obj in objects.items() if obj["kind"] in _SERVING_KINDS}


def _trouble(visitors: Visitors, visits: list[Visit], objects: Objects, is_plain: bool) -> dict[str, tuple[str, str]]:
    """Return a caption and a cause for each way in which requests fail, by a key that is the same for each replica."""
    captions = {}
    for visit in visits:
        # Until its host name exists, nobody visits the application.
        has_failed = not visit.is_answered and visit.outcome != request_trace.NO_SUCH_NAME
        if has_failed and visit.why and (event := event_for(_naming(visitors, visit.why), objects, is_plain=is_plain)):
            key = repr(sorted(gist(with_causes(visit.why)), key=repr))
            captions.setdefault(key, (capitalized(event.sentence.replace("{}", event.subject)), event.cause))
    return captions


def _naming(visitors: Visitors, why: Reason) -> Reason:
    """Name the visitors in a reason that knows only their address, which a learner has not seen anywhere."""
    if why.code != Code.POLICY_DROPS or why.facts["direction"] != "ingress" or why.facts["peer"][0] != ADDRESS:
        return why
    # An outside address is one that a rule can allow.
    peer = ("visitors' address", why.facts["peer"][1], "") if visitors.config.source else ("visitors", "", "")
    return why._replace(facts={**why.facts, "peer": peer})


def _page(visits: list[Visit], shown: Visit | None) -> str:
    """Return the page to draw. If only some requests fail, it is that of the others."""
    if shown is not None and not shown.is_answered:
        shown = next((visit for visit in visits if visit.is_answered), shown)
    return shown.page[:MAX_PAGE_LENGTH] if shown else ""


def _share(visits: list[Visit]) -> tuple[str, str]:
    """Say how many requests fail, if only some do. The second text says the same with the reason, or is ""."""
    failed = [visit for visit in visits if not visit.is_answered]
    if len(failed) in (0, len(visits)):
        return "", ""
    divisor = gcd(len(failed), len(visits))
    share = f"for {len(failed) // divisor} of {len(visits) // divisor}"
    # That Pod is no longer drawn, so nothing else would explain the failure.
    is_stale = all(visit.why and visit.why.code == Code.ENDPOINT_STALE for visit in failed)
    return f"{share} visitors", f"{share} by a stopped Pod" if is_stale else ""


def error_text(visit: Visit) -> str:
    """Return what a visitor gets in place of the page, or ""."""
    if visit.code is None:
        return _ERRORS.get(visit.outcome, "The response is not simulated")
    if visit.code < 300:
        return "" if visit.is_answered else "No pictures"
    status = f"{visit.code} {_PHRASES.get(visit.code, '')}"
    return f"Redirected with {status}" if visit.code < 400 else status


def _bars(visitors: Visitors, since: int, time: int, length: int) -> list[float]:
    """Return the share of requests that failed, for each of the latest intervals that had any."""
    last = time // length + 1
    ends = [min(max(number * length, since), time) for number in range(last - MAX_BARS, last + 1)]
    counts = list(map(visitors.counts, ends))
    shares = []
    for before, after in pairwise(counts):
        if total := sum(after) - sum(before):
            shares.append(round((after[1] - before[1]) / total, 2))
    return shares
