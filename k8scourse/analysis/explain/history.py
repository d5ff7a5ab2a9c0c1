"""Adds the past decisions that still account for an object: why it was created, last changed, or deleted."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace
from typing import TYPE_CHECKING

from k8scourse.analysis.explanation import Explanation, ExplanationStep
from k8scourse.analysis.manifests.lineage import lineage
from k8scourse.analysis.reasons.words import has_flag, in_full, table
from k8scourse.analysis.tones import BAD
from k8scourse.kube.component_helpers.pod_status import is_terminating
from k8scourse.kube.etcd.store import StoreChange
from k8scourse.kube.machinery.duration import MINUTE, human_duration
from k8scourse.kube.machinery.objects import Object, controller_of
from k8scourse.kube.machinery.reasons import Code, subject_of
from k8scourse.kube.machinery.timestamps import parse_time
from k8scourse.simulation.journal import Decision, Occasion, Reason, Subject

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_RECENT = 60 * MINUTE
"""For how long the loss or the restart of a Pod is mentioned. Events are kept for as long."""
_REPLACEMENTS = (Code.POD_LOST, Code.ORDINAL_MISSING, Code.NODE_NEEDS_DAEMON)
_RESTARTS = (Code.RESTARTED, Code.RESTART_LOOP, Code.RESTARTED_WITH_IMAGE)
_WHILE_STOPPING = (Code.PRE_STOP_FAILED, Code.GRACE_PERIOD_OVER, Code.POD_STOPPED)


def with_history(cluster: BaseCluster, explanation: Explanation, obj: Object, pods: list[Object]) -> Explanation:
    """Return *explanation* with the decisions behind the present state of *obj*, which owns *pods*."""
    if is_terminating(obj):
        return with_ending(cluster, explanation, subject_of(obj))
    # Admission updates a quota as part of another object's write, whose reason is not about the quota.
    if explanation.tone == BAD or obj["kind"] == "ResourceQuota":
        return explanation
    *earlier, changes = lives(cluster, subject_of(obj)) or [[]]
    steps = [*_latest_change(cluster, changes), *_disruptions(cluster, obj, pods)]
    if obj["kind"] == "Node":
        removals = [one for one in cluster.view.journal.about(subject_of(obj)) if one.reason.code == Code.IMAGE_REMOVED]
        steps += [step for removal in removals[-1:] for step in _decision_steps(cluster, removal, "freed space")]
    if not changes or changes[0].previous:
        return _with_steps(explanation, steps)
    if earlier:
        steps[:0] = _write_steps(cluster, _deletions(earlier[-1])[:1], "deleted its predecessor")
    creation = cluster.view.reason_of(changes[0].revision)
    owners = lineage(cluster, obj)[1:]
    owner = f"{owners[-1]['kind']} {owners[-1]['metadata']['name']}" if owners else ""
    has_news = explanation.findings or explanation.refusals
    if creation and owner and creation.code in _REPLACEMENTS and not has_news:
        # Whoever asks about a Pod that works has often just deleted its predecessor.
        headline = f"This Pod belongs to the {owner}. {in_full(creation)} {explanation.headline}"
        return _with_steps(replace(explanation, headline=headline), steps)
    action = f"created it for the {owner}" if owner else "created it"
    return _with_steps(explanation, [*steps, *_write_steps(cluster, changes[:1], action)])


def with_ending(cluster: BaseCluster, explanation: Explanation, subject: Subject) -> Explanation:
    """Return the *explanation* of an object that is deleted or terminating with why, and how its containers ended."""
    *_, changes = lives(cluster, subject) or [[]]
    deletions = _deletions(changes)
    steps = list(_write_steps(cluster, deletions[:1], "deleted it"))
    since = cluster.view.time_of(deletions[0].revision) if deletions else 0
    for decision in cluster.view.journal.about(subject):
        if decision.time >= since and decision.reason.code in _WHILE_STOPPING:
            steps += _decision_steps(cluster, decision, "stopped it")
    return _with_steps(explanation, steps)


def lives(cluster: BaseCluster, subject: Subject) -> list[list[StoreChange]]:
    """Return the writes since the cluster was ready to each object that has had this name, oldest first."""
    ending = f"/{subject[2]}"
    by_creation: dict[int, list[StoreChange]] = {}
    for change in cluster.view.store.changes(cluster.view.initial_revision):
        record = change.key.endswith(ending) and (change.record or change.previous)
        # etcdctl can store values that are not objects.
        if record and isinstance(record.value, dict) and "kind" in record.value and subject_of(record.value) == subject:
            by_creation.setdefault(record.create_revision, []).append(change)
    return list(by_creation.values())


def _deletions(changes: list[StoreChange]) -> list[StoreChange]:
    return [change for change in changes if not change.record or is_terminating(change.record.value)]


def _with_steps(explanation: Explanation, steps: Iterable[ExplanationStep]) -> Explanation:
    """Add the steps whose reasons the explanation does not give yet."""
    said = " ".join([explanation.headline, *(step.text for step in explanation.steps if step.decides)])
    new = [step for step in steps if step.text.partition(". ")[2] not in said]
    return replace(explanation, steps=tuple(sorted((*explanation.steps, *new), key=lambda step: step.time)))


def _latest_change(cluster: BaseCluster, changes: list[StoreChange]) -> Iterator[ExplanationStep]:
    """Yield the latest change that has a reason, unless a client has written the object since then."""
    for change in reversed(changes):
        if not (change.previous and cluster.view.author_of(change.revision)):
            return
        reason = cluster.view.reason_of(change.revision)
        # A Pod's scheduling is in its headline, and `_disruptions` has its restarts.
        if reason and reason.code in (Code.SCHEDULED, *_RESTARTS):
            return
        if reason and not _is_about_a_problem(reason):
            yield from _write_steps(cluster, [change], "changed it")
            return


def _is_about_a_problem(reason: Reason) -> bool:
    """Return whether a write has only reported a state, which the explanation has if it still holds."""
    return bool(table()[reason.code].severity) and reason.code not in (Code.DEACTIVATED, Code.NEVER_ACTIVE)


def _disruptions(cluster: BaseCluster, obj: Object, pods: list[Object]) -> Iterator[ExplanationStep]:
    """Yield why a Pod or a workload has last had a restart, and why a workload has last lost a Pod."""
    if not pods and obj["kind"] != "Pod":
        return
    present = {subject_of(obj), *map(subject_of, pods)}
    namespace = obj["metadata"].get("namespace", "")
    present |= {(owner["kind"], namespace, owner["name"]) for owner in map(controller_of, pods) if owner}
    prefixes = {pod["metadata"].get("generateName") for pod in pods}
    since = max(cluster.now - _RECENT, parse_time(obj["metadata"]["creationTimestamp"]))
    latest: dict[str, Decision] = {}
    for decision in cluster.view.journal:
        reason = decision.reason
        if decision.time < since or decision.occasion is not Occasion.WRITE:
            continue
        kind, home, name = reason.subject
        is_replica = (kind, home) == ("Pod", namespace) and f"{name.rpartition('-')[0]}-" in prefixes
        if reason.code in _RESTARTS and reason.subject in present:
            latest["restarted a container"] = decision
        elif reason.code == Code.POD_LOST and reason.subject in present:
            latest["replaced a Pod"] = decision
        elif is_replica and (reason.code == Code.EVICTED_BY_KUBELET or has_flag(reason, "deletes")):
            latest["ended a Pod"] = decision
    for action, decision in latest.items():
        yield from _decision_steps(cluster, decision, action)


def _write_steps(cluster: BaseCluster, changes: Iterable[StoreChange], action: str) -> Iterator[ExplanationStep]:
    view = cluster.view
    for change in changes:
        if reason := view.reason_of(change.revision):
            time, component = view.time_of(change.revision), view.author_of(change.revision)
            decision = Decision(time, change.revision, component, reason, Occasion.WRITE)
            yield from _decision_steps(cluster, decision, action)


def _decision_steps(cluster: BaseCluster, decision: Decision, action: str) -> Iterator[ExplanationStep]:
    if cause := in_full(decision.reason):
        text = f"{action} {human_duration(cluster.now - decision.time)} ago. {cause}"
        elapsed = decision.time - cluster.view.config.clock
        component = decision.component or "API server"
        yield ExplanationStep(elapsed, component, text, rule=decision.reason.code, decides=True)
