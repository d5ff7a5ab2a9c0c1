"""Visitors, who request one URL at a steady rate while virtual time passes.

They only observe. Their requests leave no trace in the cluster, and their results depend on its history alone.
A request is traced after something on its path may have changed, and the requests in between are only counted.
"""

import re
from bisect import bisect_right
from collections import Counter
from collections.abc import Mapping
from copy import copy
from itertools import zip_longest
from typing import TYPE_CHECKING, NamedTuple, Protocol

from k8scourse.cluster.config import VisitorsConfig
from k8scourse.kube.component_helpers.turns import Turn
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.kubelet.pod_network import reply_of
from k8scourse.kube.machinery.duration import SECOND
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.networking import request_trace
from k8scourse.kube.networking.request import OUTSIDE
from k8scourse.simulation.journal import Reason

if TYPE_CHECKING:
    from k8scourse.kube.etcd.store import Store
    from k8scourse.kube.images.listening import ContainerServers
    from k8scourse.kube.networking.policies.network import ClusterNetwork

MAX_PERIODS = 500
_SAMPLE = 6
"""This many requests are traced even for a brief period, so that a picture can show where they would go."""
_UNRELATED_KEY = re.compile(r"/registry/(events|leases|minions|nodes|horizontalpodautoscalers|keda\.sh)/")
_ROUTERS = (request_trace.INGRESS, request_trace.GATEWAY, request_trace.ROUTE, request_trace.SERVICE)


class VisitedCluster(Protocol):
    """What visitors read from the control plane. Nothing here changes the cluster."""

    @property
    def now(self) -> int: ...
    @property
    def store(self) -> Store: ...
    @property
    def network(self) -> ClusterNetwork: ...
    @property
    def servers(self) -> ContainerServers: ...
    def find_component(self, kind: type[Kubelet]) -> Kubelet | None: ...
    def trace(self, url: str, source: str, attempt: Turn) -> request_trace.RequestTrace: ...


class Visit(NamedTuple):
    """The result of one request."""

    outcome: str
    """One of the outcomes of a `RequestTrace`."""
    code: int | None = None
    path: tuple[str, ...] = ()
    """The objects that the request reached, in order, as Kind/namespace/name."""
    page: str = ""
    why: Reason | None = None
    """Why the request failed."""
    is_assumed: bool = False
    """Whether it reached a program whose response is not simulated."""
    lacks_pictures: bool = False
    """Whether the visitor needed pictures, and got none."""

    @property
    def is_answered(self) -> bool:
        """Whether the visitor got a page or a redirect that is of use, or at least is not known to have failed."""
        return self.is_assumed or (self.code is not None and self.code < 400 and not self.lacks_pictures)


class _Totals(NamedTuple):
    """The numbers of requests that did not get a page."""

    failed: int = 0
    assumed: int = 0


class _Period(NamedTuple):
    """Consecutive requests during which nothing changed. `visits` has their results by place in the cycle."""

    first: int
    before: _Totals
    visits: Mapping[int, Visit]
    recurring: Mapping[tuple[int, int], Visit]
    """The traced visits, by the number of requests after which they recur and the remainder of their place."""


class Visitors:
    """The requests so far. They are numbered by their time, and begin once the URL's host name exists."""

    def __init__(self, config: VisitorsConfig) -> None:
        self.config = config
        # Proxies choose backends in turn, so results repeat. A Gateway's weights need the longer cycle.
        self._cycle = 100 if config.source == OUTSIDE else 12
        self._periods: tuple[_Period, ...] = ()
        self._first = 0
        self._end = 0
        self._is_current = False
        self._revision = 0
        self._serving_revision = 0

    def fork(self) -> Visitors:
        """Return an independent copy. All state is immutable."""
        return copy(self)

    def note_change(self) -> None:
        """Trace the next requests again, after a change that wrote no object."""
        self._is_current = False

    def send_until(self, cluster: VisitedCluster, end: int) -> None:
        """Send the requests from now until just before *end*, in nanoseconds. No timer may be due before then."""
        if not self.config.is_counted:
            return
        self._detect_changes(cluster)
        numbers = range(self._number_at(cluster.now), self._number_at(end))
        if not numbers:
            return
        if not self._periods:
            if self._is_current or self._visit(cluster, Turn()).outcome == request_trace.NO_SUCH_NAME:
                self._is_current = True
                return
            self._first = numbers.start
        if not self._is_current:
            period = _Period(numbers.start, self._totals_before(numbers.start), {}, {})
            self._periods = (*self._periods[-MAX_PERIODS:], period)
            self._is_current = True
        self._end = numbers.stop
        period = self._periods[-1]
        if len(period.visits) < self._cycle:
            count = max(len(numbers), _SAMPLE) if self.config.is_watched else len(numbers)
            visits = dict(period.visits)
            recurring = dict(period.recurring)
            for place in self._places(numbers.start, count):
                if place not in visits:
                    visits[place] = self._visit_once(cluster, place, recurring)
            self._periods = (*self._periods[:-1], period._replace(visits=visits, recurring=recurring))

    def _visit_once(self, cluster: VisitedCluster, place: int, recurring: dict[tuple[int, int], Visit]) -> Visit:
        """Trace a request and add it to *recurring*, unless one there has made the same choices of backends."""
        for (count, remainder), visit in recurring.items():
            if place % count == remainder:
                return visit
        turn = Turn(place)
        visit = self._visit(cluster, turn)
        if turn.period:
            recurring[turn.period, place % turn.period] = visit
        return visit

    def counts(self, time: int) -> tuple[int, int]:
        """Return the numbers of answered and of failed requests before *time*, in nanoseconds."""
        number = self._sent_before(time)
        failed, assumed = self._totals_before(number)
        return number - self._first - failed - assumed, failed

    def assumed_count(self, time: int) -> int:
        """Return the number of requests before *time* whose response is not simulated. `counts` leaves them out."""
        return self._totals_before(self._sent_before(time)).assumed

    def _sent_before(self, time: int) -> int:
        return max(self._first, min(self._number_at(time), self._end))

    def main_reason(self, time: int) -> Reason | None:
        """Return why most failed requests from *time* onward have failed, as far as the periods are still known."""
        start = self._number_at(time)
        counts: Counter[str] = Counter()
        examples: dict[str, Reason] = {}
        for period, following in zip_longest(self._periods, self._periods[1:]):
            end = following.first if following else self._end
            begin = max(start, period.first)
            for place, visit in period.visits.items():
                numbers = range(begin + (place - begin) % self._cycle, end, self._cycle)
                if numbers and visit.why and not visit.is_answered:
                    counts[visit.why.code] += len(numbers)
                    examples.setdefault(visit.why.code, visit.why)
        return examples[counts.most_common(1)[0][0]] if counts else None

    def visits(self, cluster: VisitedCluster, time: int) -> list[Visit]:
        """Return the results of a few requests in the state that the cluster had at *time*."""
        first = self._number_at(time)
        if time >= cluster.now:
            recurring: dict[tuple[int, int], Visit] = {}
            return [self._visit_once(cluster, place, recurring) for place in self._places(first, _SAMPLE)]
        period = self._period_of(first)
        return list(period.visits.values())[:_SAMPLE] if period else []

    def _places(self, first: int, count: int) -> list[int]:
        """Return the places in the cycle of *count* requests from the number *first* onward."""
        return [number % self._cycle for number in range(first, first + min(count, self._cycle))]

    def _number_at(self, time: int) -> int:
        """Return the number of the first request at or after *time*."""
        return -(-time * self.config.rate // SECOND)

    def _period_of(self, number: int) -> _Period | None:
        index = bisect_right(self._periods, number, key=lambda period: period.first)
        return self._periods[index - 1] if index else None

    def _totals_before(self, number: int) -> _Totals:
        period = self._period_of(number)
        if period is None:
            return self._periods[0].before if self._periods else _Totals()
        failed, assumed = period.before
        for place, visit in period.visits.items():
            first = period.first + (place - period.first) % self._cycle
            if visit.is_assumed:
                assumed += len(range(first, number, self._cycle))
            elif not visit.is_answered:
                failed += len(range(first, number, self._cycle))
        return _Totals(failed, assumed)

    def _detect_changes(self, cluster: VisitedCluster) -> None:
        store = cluster.store
        if store.revision != self._revision:
            is_restored = not store.oldest <= self._revision < store.revision
            if is_restored or not all(_UNRELATED_KEY.match(change.key) for change in store.changes(self._revision)):
                self._is_current = False
        self._revision = store.revision
        kubelet = cluster.find_component(Kubelet)
        if kubelet is not None and kubelet.serving_revision != self._serving_revision:
            self._serving_revision = kubelet.serving_revision
            self._is_current = False

    def trace(self, cluster: VisitedCluster, url: str, turn: Turn) -> request_trace.RequestTrace:
        """Trace a request from where the visitors are. Raises ApiError if their Pod is not running."""
        return cluster.trace(url, self.config.source, turn)

    def _visit(self, cluster: VisitedCluster, turn: Turn) -> Visit:
        try:
            trace = self.trace(cluster, self.config.url, turn)
        except ApiError:  # The Pod that sends the requests is not running.
            return Visit(request_trace.NO_SUCH_NAME)
        path = []
        for hop in trace.hops:
            name = hop.name.partition(":")[0]
            if hop.kind in _ROUTERS:
                path.append(f"{hop.kind}/{name}")
            elif hop.kind == request_trace.ENDPOINT and (endpoint := cluster.network.at(name)).namespace:
                path.append(f"Pod/{endpoint.namespace}/{endpoint.name}")
        page = reply_of(trace, cluster.servers).page
        reached = tuple(dict.fromkeys(path))
        lacks_pictures = self.config.needs_pictures and "<img " not in page
        return Visit(trace.outcome, trace.code, reached, page, trace.why, trace.is_assumed, lacks_pictures)
