"""How a Gateway divides requests among workloads, with one mark for each request."""

from collections import Counter
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING, NamedTuple
from zlib import crc32

from k8scourse.analysis.reasons.words import enumeration
from k8scourse.analysis.traffic import REQUESTS, destination, route_probes, send
from k8scourse.kube.networking.objects import HTTP_ROUTES
from k8scourse.kube.networking.request_trace import RequestTrace
from k8scourse.views.live.object_keys import Objects
from k8scourse.views.live.scene import Badge, Caption, Card, Flow, Scene
from k8scourse.views.live.scene_builder import SceneBuilder

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_MOVING_REQUESTS = 20


class _Result(NamedTuple):
    """Where a request ended: at a workload, or with a status and its reason."""

    name: str
    is_workload: bool
    is_answered: bool
    reason: str = ""

    @property
    def key(self) -> str:
        return f"Result//{self.name} {crc32(self.reason.encode())}"


@dataclass
class SplitSceneBuilder(SceneBuilder):
    """Sends a series of requests for each match of the HTTPRoutes."""

    kinds = ()
    _series: Mapping[str, list[_Result]] = field(default_factory=dict)
    _weights: str = ""

    def tells_about(self, kind: str, author: str) -> bool:
        return not author

    def observe(self, cluster: BaseCluster) -> Iterator[Caption]:
        before = self._series
        series = {}
        for probe in route_probes(cluster):
            title = probe.url + "".join(f" with {name}: {value}" for name, value in probe.headers.items())
            series[title] = [self._result(trace) for trace in send(cluster, probe)]
        self._series = series
        self._weights = _weights(cluster)
        for title, results in series.items():
            if results and Counter(results) != Counter(before.get(title, ())):
                shares = []
                for result, count in Counter(results).most_common():
                    shares.append(f"{count}% {'go to' if result.is_workload else 'get'} **{result.name}**")
                yield Caption(
                    f"At the **Gateway**, of the requests for `{title}`, {enumeration(shares)}.", [_key(title)]
                )

    def scene(self, objects: Objects, queues: Mapping[str, float]) -> Scene:
        if not self._series:
            return Scene(hint="Once an HTTPRoute refers to a Gateway, this view shows where its requests go.")
        ends = sorted({result for results in self._series.values() for result in results})
        targets = [self._target(result) for result in ends]
        flows = []
        for number in range(_MOVING_REQUESTS):
            for title, results in self._series.items():
                if results:
                    flows.append(Flow((_key(title), results[number].key), results[number].is_answered))
        sources = [self._source(title, results) for title, results in self._series.items()]
        legend = {"none": self._weights} if self._weights else {}
        return Scene(levels=[sources, targets], flows=flows, legend=legend, style="split")

    def _result(self, trace: RequestTrace) -> _Result:
        if trace.server is not None and trace.code == 200:
            return _Result(destination(trace), is_workload=True, is_answered=True)
        if trace.server is not None and trace.is_assumed:
            return _Result(f"{destination(trace)} (not simulated)", is_workload=True, is_answered=True)
        name = f"status {trace.code}" if trace.code else "no answer"
        return _Result(name, False, bool(trace.location), trace.reason)

    def _mark(self, result: _Result) -> Badge:
        color = self._colors.setdefault(result.name, len(self._colors)) if result.is_answered else -1
        return Badge("", color, result.is_workload)

    def _source(self, title: str, results: list[_Result]) -> Card:
        counts = Counter(results)
        shares = ", ".join(f"{count}% {result.name}" for result, count in counts.most_common())
        return Card(
            _key(title),
            title,
            f"{REQUESTS} requests for",
            title,
            status=shares or "The Gateway has no address",
            badges=[self._mark(result) for result in sorted(results)],
            links=[(result.key, "refers" if result.is_answered else "blocked") for result in counts],
            details=["Each mark is one request. On a real Gateway, the counts vary a little."],
            command="kubectl describe httproutes -A",
        )

    def _target(self, result: _Result) -> Card:
        card = Card(result.key, result.key, "Pods of", result.name, "ready", badges=[self._mark(result)])
        if result.is_workload:
            return replace(card, details=["These Pods answer with status 200."], command="kubectl get pods -A")
        return replace(
            card,
            kind="Response",
            state="plain" if result.is_answered else "failing",
            aside=result.reason,
            details=[result.reason],
            command="kubectl describe httproutes -A",
        )


def _weights(cluster: BaseCluster) -> str:
    """Describe the first rule that divides its requests, or return ""."""
    for route in cluster.view.informers.list(HTTP_ROUTES):
        for rule in route["spec"]["rules"]:
            backends = [f"{backend['name']} {backend['weight']}" for backend in rule.get("backendRefs", ())]
            if len(backends) > 1:
                return f"Weights in the HTTPRoute {route['metadata']['name']}: {', '.join(backends)}"
    return ""


def _key(title: str) -> str:
    return f"Requests//{title}"
