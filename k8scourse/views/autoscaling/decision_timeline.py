"""A timeline of KEDA and HPA scaling decisions, with the calculation behind each one."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, NamedTuple

from k8scourse.analysis.autoscaling.arithmetic import calculation_lines, describe_poll, describe_sync, trigger_lines
from k8scourse.analysis.clock import SECOND, format_elapsed
from k8scourse.analysis.reasons.words import Severity, command_for, plain, table, word
from k8scourse.kube.addons.keda.scaled_object import autoscaler_name
from k8scourse.kube.autoscaling.horizontal_controller import AUTOSCALERS, ReconcileResult
from k8scourse.kube.autoscaling.metric_specs import MetricError
from k8scourse.kube.machinery.duration import parse_duration
from k8scourse.kube.machinery.reasons import Code, subject_of
from k8scourse.simulation.journal import Subject
from k8scourse.views.drawing.figures import Band, ChartEvent, Panel, Series, bands, time_chart
from k8scourse.views.drawing.markup import Html, element, paragraphs, view

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_SCALED_OBJECTS = "scaledobjects.keda.sh"
KEDA, AUTOSCALER = "KEDA", "autoscaler"
_MAX_ENTRIES = 60
"""The maximum number of decisions shown. The most recent ones are kept."""


class ScalingEntry(NamedTuple):
    """The result of one KEDA poll or HPA sync."""

    time: int
    """Nanoseconds since the cluster's start."""
    controller: str
    before: int
    after: int
    text: str
    calculations: tuple[str, ...]
    delayed: bool = False
    """Whether the cooldown or the stabilization window is delaying a change."""
    readings: tuple[tuple[str, float], ...] = ()
    """The name and value of each metric that the controller read."""


@dataclass(frozen=True, slots=True)
class ScalingTimeline:
    """Scaling decisions without repeats. `str()` returns a list, and notebooks display expandable
    entries.
    """

    name: str
    turns: tuple[ScalingEntry, ...]
    end: int
    metrics: Mapping[str, Sequence[tuple[float, float]]]
    """The (seconds, value) readings of each metric, such as the length of a queue."""
    failures: tuple[str, ...] = ()
    """What fails at present without a decision, and the command that shows why."""

    def __str__(self) -> str:
        lines = [f"{format_elapsed(turn.time)}  {turn.controller:10}  {turn.text}" for turn in self.turns]
        return "\n".join([*lines, *self.failures]) or f"There is no scaling decision for {self.name} yet."

    __repr__ = __str__

    def _repr_html_(self) -> str:
        if not self.turns:
            return view("loops", "Scaling timeline", paragraphs(self.failures or [str(self)]))
        return view("loops", "Scaling timeline", paragraphs(self.failures), self._chart())

    def _chart(self) -> Html:
        start = self.turns[0].time / SECOND
        end = max(start + 1, self.end / SECOND)
        events = [
            ChartEvent(one.time / SECOND, one.after, f"{one.controller}: {one.text}", one.calculations)
            for one in self.turns
        ]
        shaded: list[Band] = []
        for controller, name, color in ((AUTOSCALER, "Stabilization window", "warn"), (KEDA, "Cooldown", "atom")):
            states = [
                (one.time / SECOND, one.delayed and one.after > 0)
                for one in self.turns
                if one.controller == controller or not one.after
            ]
            shaded += bands(name, color, states, end)
        panel = Panel(
            f"Desired replicas of {self.name}",
            [Series("Replicas", [(one.time, one.value) for one in events], style="line")],
            main=True,
        )
        entries = element("ul", [element("li", _entry_html(one)) for one in self.turns])
        causes = [Panel(f"Measured: {name}", [Series(name, points, "muted")]) for name, points in self.metrics.items()]
        return time_chart([*causes, panel], (start, end), entries, shaded=shaded, events=events)


def _entry_html(turn: ScalingEntry) -> Html:
    summary = element(
        "summary",
        f"{format_elapsed(turn.time)} {turn.controller}: {turn.text}",
        data_key=f"{turn.time} {turn.controller}",
    )
    lines = turn.calculations or ("No calculation was needed.",)
    return element("details", summary, element("ul", [element("li", line) for line in lines]))


def scaling_timeline(cluster: BaseCluster, name: str, *, namespace: str = "default", last: str = "") -> ScalingTimeline:
    """Show the KEDA and HPA decisions for a ScaledObject or a standalone HorizontalPodAutoscaler.

    Args:
        cluster: The cluster to inspect.
        name: The name of a ScaledObject or else of an HPA, or kind/name such as "hpa/web".
        namespace: The object's namespace.
        last: A duration such as "10m". Older decisions are omitted.

    Returns:
        The timeline. The `ScalingTimeline` widget plots it.

    Raises:
        ApiError: 404 if the object does not exist.

    Example:
        >>> cluster = Cluster(addons=["minikube"])
        >>> _ = cluster.kubectl("create deployment web --image=nginx")
        >>> _ = cluster.kubectl("autoscale deployment web --min=2 --max=4")
        >>> cluster.run("15s")
        >>> print(scaling_timeline(cluster, "hpa/web"))
        00:00:15  autoscaler  1 → 2 pods: Current number of replicas below Spec.MinReplicas
    """
    kind, _, name = name.rpartition("/")
    if not kind:
        kind = _SCALED_OBJECTS if cluster.view.informers.get(_SCALED_OBJECTS, name, namespace) else AUTOSCALERS
    resource = cluster.view.registry.lookup(kind)
    obj = cluster.get(resource.group_resource, name, namespace=namespace, allow_unknown=True)
    autoscaler = name if resource.group_resource == AUTOSCALERS else autoscaler_name(obj)
    now = cluster.now - cluster.view.config.clock
    since = now - parse_duration(last) if last else 0
    found = [*_keda_entries(cluster, namespace, name), *_hpa_entries(cluster, namespace, autoscaler)]
    found.sort(key=lambda turn: turn.time)
    turns = [turn for turn in found if turn.time >= since]
    metrics: dict[str, list[tuple[float, float]]] = {}
    for turn in found:
        for metric, value in turn.readings:
            points = metrics.setdefault(metric, [])
            if not points or points[-1][1] != value:
                points.append((turn.time / SECOND, value))
    subjects = {subject_of(obj), ("HorizontalPodAutoscaler", namespace, autoscaler)}
    failures = _failures(cluster, sorted(subjects))
    return ScalingTimeline(name, tuple(_drop_repeats(turns))[-_MAX_ENTRIES:], now, metrics, tuple(failures))


def _failures(cluster: BaseCluster, subjects: Iterable[Subject]) -> Iterator[str]:
    """Yield the symptoms of polls and syncs that fail. A task may ask for their causes, so those are left out."""
    for subject in subjects:
        for reason in cluster.view.journal.open_reasons(subject, cluster.now):
            if table()[reason.code].severity is Severity.ERROR:
                yield f"{plain(word(reason, shows_causes=False).symptom)} `{command_for(reason)}` shows why."


def _drop_repeats(turns: Iterable[ScalingEntry]) -> Iterator[ScalingEntry]:
    """Drop decisions that change nothing and repeat the same controller's previous result."""
    last_text: dict[str, tuple[str, bool]] = {}
    for turn in turns:
        if turn.before != turn.after or last_text.get(turn.controller) != (turn.text, turn.delayed):
            last_text[turn.controller] = (turn.text, turn.delayed)
            yield turn


def _keda_entries(cluster: BaseCluster, namespace: str, name: str) -> Iterator[ScalingEntry]:
    for one in cluster.view.journal.about(("ScaledObject", namespace, name)):
        if poll := one.reason.facts.get("poll"):
            time = one.time - cluster.view.config.clock
            yield ScalingEntry(
                time,
                KEDA,
                poll.replicas,
                poll.decided,
                describe_poll(poll),
                trigger_lines(poll),
                one.reason.code == Code.COOLING_DOWN,
                tuple((reading.metric, reading.value) for reading in poll.metrics if reading.value is not None),
            )


def _hpa_entries(cluster: BaseCluster, namespace: str, name: str) -> Iterator[ScalingEntry]:
    for one in cluster.view.journal.about(("HorizontalPodAutoscaler", namespace, name)):
        if detail := one.reason.facts.get("result"):
            time = one.time - cluster.view.config.clock
            yield ScalingEntry(
                time,
                AUTOSCALER,
                detail.current,
                detail.decided,
                describe_sync(detail),
                calculation_lines(detail),
                detail.normalized is not None and detail.normalized.stabilized != detail.desired,
                tuple(_hpa_readings(detail)),
            )


def _hpa_readings(sync: ReconcileResult) -> Iterator[tuple[str, float]]:
    """Yield the value of each available metric. An external metric has the name that KEDA uses for it."""
    for metric in sync.metrics:
        if isinstance(metric, MetricError):
            continue
        name, proposal = metric.name.partition("(")[0].strip().removeprefix("external metric "), metric.proposal
        if proposal.total is not None:
            yield name, proposal.total[0] / 1000
        elif proposal.percent is not None:
            yield f"{name} (% of the requests)", proposal.percent
        else:
            yield name, proposal.current / 1000
