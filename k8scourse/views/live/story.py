"""Tells a cluster's history as a few steps, in causal order. It only reads the history."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, NamedTuple

from k8scourse.analysis.explain.containers import log_excerpt
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.views.live.events import Event, enumeration, event_of
from k8scourse.views.live.scene import (
    SCALERS,
    Objects,
    Stage,
    controller_key,
    is_system,
    key_of,
    reads_queue,
    target_key,
)

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

MAX_STEPS = 12
"""The number of steps that can be played within a few seconds."""
MAX_REVISIONS = 3_000
_AUTOSCALERS = ("horizontal-pod-autoscaler-controller", "keda-operator", "keda-operator-jobs")


class Write(NamedTuple):
    """One revision of one object. `author` is a component, or "" for a client."""

    revision: int
    time: int
    author: str
    key: str
    old: Object | None
    new: Object | None


class Step(NamedTuple):
    """A caption, and the state after what it describes."""

    caption: str
    keys: list[str]
    time: int
    objects: Objects
    is_command: bool


@dataclass
class _Group:
    """The events of one step, and all writes that belong to it."""

    time: int
    events: list[Event]
    is_command: bool
    writes: list[Write] = field(default_factory=list)


def writes_since(cluster: BaseCluster, revision: int) -> Iterator[Write]:
    """Yield the recent writes of Kubernetes objects after a revision."""
    view = cluster.view
    for change in view.store.changes(max(revision, view.store.oldest, cluster.revision - MAX_REVISIONS)):
        old = change.previous.value if change.previous else None
        new = change.record.value if change.record else None
        obj = new or old
        # etcdctl can store any text, also under the key of an object.
        if isinstance(obj, dict) and isinstance(old, dict | None) and "kind" in obj:
            yield Write(
                change.revision,
                view.time_of(change.revision),
                view.author_of(change.revision),
                key_of(obj),
                old,
                new or None,
            )


def before_last_command(cluster: BaseCluster) -> int:
    """Return the revision before the latest requests of a client, or the present one if there were none."""
    revision = cluster.revision
    time = None
    for write in writes_since(cluster, cluster.view.initial_revision):
        if not write.author and write.time != time and not is_system(write.new or write.old or {}):
            revision = write.revision - 1
            time = write.time
    return revision


def steps_since(cluster: BaseCluster, revision: int, stage: Stage, *, told: int = 0) -> list[Step]:
    """Return what has happened after a revision, in at most `MAX_STEPS` steps.

    *told* is the number of steps that the story already has. A long one omits details, to keep up with the clock.
    """
    writes = []
    for write in writes_since(cluster, revision):
        if stage.tells_about(write.key.partition("/")[0], write.author):
            writes.append(write)
    objects = stage.objects_of(cluster)
    for write in reversed(writes):
        _put(objects, write.key, write.old)
    steps = []
    for group in _shortened(_grouped(writes, dict(objects)), told):
        for write in group.writes:
            _put(objects, write.key, write.new)
        subjects = list(dict.fromkeys(event.subject for event in group.events))
        caption = group.events[0].sentence.replace("{}", enumeration(subjects))
        if not stage.hides_causes:
            caption = f"{caption} {_cause(cluster, group, objects)}".rstrip()
        steps.append(Step(caption, [event.key for event in group.events], group.time, dict(objects), group.is_command))
    return steps


def _cause(cluster: BaseCluster, group: _Group, objects: Objects) -> str:
    """Return the one cause among the events of a step, a crash's log, or what an autoscaler had measured."""
    event = group.events[0]
    if len(group.events) == 1 and (log := _log_after_crash(cluster, objects.get(event.key))):
        return log
    if not any(write.key == event.key and write.author in _AUTOSCALERS for write in group.writes):
        causes = {other.cause for other in group.events} - {""}
        return causes.pop() if len(causes) == 1 else ""
    queues = queues_at(cluster, objects, group.time)
    creator = controller_key(objects[event.key]) if event.key.startswith("Job/") and event.key in objects else ""
    for key, scaler in objects.items():
        if scaler["kind"] not in SCALERS or (target_key(scaler) != event.key and key != creator):
            continue
        # With several metrics, only the autoscaler's own calculation says which one decided.
        if len(scaler["spec"].get("triggers") or scaler["spec"].get("metrics") or ()) != 1:
            continue
        if key in queues and reads_queue(scaler):
            return f"Messages in the queue at the last successful poll: {queues[key]:g}."
        usage = get_path(scaler, "status.currentMetrics[0].resource.current.averageUtilization")
        if usage and (target := get_path(scaler, "spec.metrics[0].resource.target.averageUtilization")):
            return f"The Pods use {usage}% of what they request, and the target is {target}%."
    return ""


def _log_after_crash(cluster: BaseCluster, pod: Object | None) -> str:
    """Quote the log of a Pod whose first container has just failed for the first time, or return ""."""
    status = get_path(pod, "status.containerStatuses[0]")
    if pod is None or get_path(status, "state.terminated.reason") != "Error" or "deletionTimestamp" in pod["metadata"]:
        return ""
    clause = "" if status.get("restartCount") else log_excerpt(cluster, pod, status)
    return clause.replace("; it", "It", 1)


def _put(objects: dict[str, Object], key: str, obj: Object | None) -> None:
    if obj is None:
        objects.pop(key, None)
    else:
        objects[key] = obj


def _grouped(writes: list[Write], objects: dict[str, Object]) -> list[_Group]:
    """Put equal events of the same moment together.

    The simulator takes one Pod through all stages before the next, although real components work on them side by
    side. So an event may join an earlier group, but only if that does not put it before its own cause.
    """
    groups: list[_Group] = []
    unmentioned: list[Write] = []
    last_group: dict[str, int] = {}
    cause = 0
    previous_time = None
    for write in writes:
        event = event_of(write.author, write.old, write.new, objects)
        _put(objects, write.key, write.new)
        if event is None and not groups:
            unmentioned.append(write)
            continue
        is_pod = write.key.startswith("Pod/")
        if write.time != previous_time:
            cause = len(groups) - 1
        index = len(groups) - 1
        if event is not None:
            # A command's requests do not cause each other. Any other write may follow from the one before it.
            earliest = max(last_group.get(write.key, 0), cause if write.author else _last_command(groups))
            index = _group_for(groups, event, write, earliest if is_pod else index)
            cause = index if is_pod or not write.key.startswith("EndpointSlice/") else cause
        elif is_pod:
            index = max(last_group.get(write.key, 0), cause)
        groups[index].writes.append(write)
        last_group[write.key] = index
        previous_time = write.time
    if groups:
        groups[0].writes[:0] = unmentioned
    return groups


def _last_command(groups: list[_Group]) -> int:
    return max((index for index, group in enumerate(groups) if group.is_command), default=0)


def _group_for(groups: list[_Group], event: Event, write: Write, earliest: int) -> int:
    """Add an event to the first group from *earliest* onward that says the same, or to a new one."""
    for index in range(max(earliest, 0), len(groups)):
        first = groups[index].events[0]
        # A controller's work on another kind of object is a consequence, and gets its own step.
        is_alike = not write.author or first.key.partition("/")[0] == event.key.partition("/")[0]
        if groups[index].time == write.time and first.sentence == event.sentence and is_alike:
            groups[index].events.append(event)
            return index
    groups.append(_Group(write.time, [event], not write.author))
    return len(groups) - 1


def _shortened(groups: list[_Group], told: int) -> list[_Group]:
    """Fold details into the step before them, and then skip the middle, until few enough steps remain."""
    room = MAX_STEPS if any(group.is_command for group in groups) else MAX_STEPS - 2 * told
    for rank in (0, 1):
        if len(groups) <= max(room, 2):
            return groups
        kept = groups[:1]
        for group in groups[1:]:
            if group.events[0].rank > rank or group.is_command:
                kept.append(group)
            else:
                kept[-1].writes += group.writes
        groups = kept
    if len(groups) <= MAX_STEPS:
        return groups
    skipped = groups[MAX_STEPS - 4 : -3]
    gap = _Group(skipped[-1].time, [Event("{} more steps are skipped here.", str(len(skipped)), "")], False)
    for group in skipped:
        gap.writes += group.writes
    return [*groups[: MAX_STEPS - 4], gap, *groups[-3:]]


def queues_at(cluster: BaseCluster, objects: Objects, time: int) -> dict[str, float]:
    """Return what each KEDA object had last read from its first trigger. Reading a queue itself would advance it."""
    queues = {}
    for key, obj in objects.items():
        if obj["kind"] not in ("ScaledObject", "ScaledJob"):
            continue
        for decision in cluster.view.journal.about(
            (obj["kind"], obj["metadata"]["namespace"], obj["metadata"]["name"])
        ):
            if decision.time > time:
                break
            if demand := getattr(decision.detail, "demand", None):
                queues[key] = demand.queue
            elif (readings := getattr(decision.detail, "metrics", ())) and readings[0].value is not None:
                queues[key] = readings[0].value
    return queues
