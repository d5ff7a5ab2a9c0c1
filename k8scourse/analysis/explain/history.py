"""Adds the past decisions that still account for an object: why it was created, last changed, or deleted."""

from collections.abc import Iterable, Iterator
from typing import TYPE_CHECKING

from k8scourse.analysis.explain.draft import Draft, Part
from k8scourse.analysis.explanation import ExplanationStep
from k8scourse.analysis.manifests.lineage import TEMPLATES, lineage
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
_Action = tuple[str, Decision]
"""What a component did, such as "created it", and why."""


def add_history(cluster: BaseCluster, draft: Draft, obj: Object, pods: list[Object]) -> None:
    """Add the decisions behind the present state of *obj*, which owns *pods*."""
    if is_terminating(obj):
        add_ending(cluster, draft, subject_of(obj))
        return
    # Admission updates a quota as part of another object's write, whose reason is not about the quota.
    if draft.tone == BAD or obj["kind"] == "ResourceQuota":
        return
    *earlier, changes = lives(cluster, subject_of(obj)) or [[]]
    actions = [*_latest_change(cluster, changes), *_disruptions(cluster, obj, pods), *_failed_hooks(cluster, obj)[-1:]]
    if obj["kind"] == "Node":
        removals = [one for one in cluster.view.journal.about(subject_of(obj)) if one.reason.code == Code.IMAGE_REMOVED]
        actions += [("freed space", removal) for removal in removals[-1:]]
    if changes and not changes[0].previous:
        if earlier:
            actions[:0] = _writes(cluster, _deletions(earlier[-1])[:1], "deleted its predecessor")
        creation = cluster.view.reason_of(changes[0].revision)
        owners = lineage(cluster, obj)[1:]
        owner = f"{owners[-1]['kind']} {owners[-1]['metadata']['name']}" if owners else ""
        if creation and owner and creation.code in _REPLACEMENTS and not (draft.findings or draft.refusals):
            # Whoever asks about a Pod that works has often just deleted its predecessor.
            draft.say(Part.ORIGIN, f"This Pod belongs to the {owner}.", draft.tell(creation))
        actions += _writes(cluster, changes[:1], f"created it for the {owner}" if owner else "created it")
    _add_steps(cluster, draft, actions)


def add_ending(cluster: BaseCluster, draft: Draft, subject: Subject) -> None:
    """Add why an object is deleted or terminating, and how its containers ended."""
    *_, changes = lives(cluster, subject) or [[]]
    deletions = _deletions(changes)
    actions = list(_writes(cluster, deletions[:1], "deleted it"))
    since = cluster.view.time_of(deletions[0].revision) if deletions else 0
    for decision in cluster.view.journal.about(subject):
        if decision.time >= since and decision.reason.code in _WHILE_STOPPING:
            actions.append(("stopped it", decision))
    _add_steps(cluster, draft, actions)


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


def _add_steps(cluster: BaseCluster, draft: Draft, actions: Iterable[_Action]) -> None:
    """Add a step for each action whose reason the draft does not give yet."""
    told = [*draft.told, *(reason for finding in draft.findings for reason in finding.chain)]
    for action, (time, _, component, reason, _) in actions:
        if reason not in told and (cause := in_full(reason)):
            text = f"{action} {human_duration(cluster.now - time)} ago. {cause}"
            elapsed = time - cluster.view.config.clock
            draft.steps.append(
                ExplanationStep(elapsed, component or "API server", text, rule=reason.code, decides=True)
            )
    draft.steps.sort(key=lambda step: step.time)


def _latest_change(cluster: BaseCluster, changes: list[StoreChange]) -> Iterator[_Action]:
    """Yield the latest change that has a reason, unless a client has written the object since then."""
    for change in reversed(changes):
        if not (change.previous and cluster.view.author_of(change.revision)):
            return
        reason = cluster.view.reason_of(change.revision)
        # A Pod's scheduling is in its headline, and `_disruptions` has its restarts.
        if reason and reason.code in (Code.SCHEDULED, *_RESTARTS):
            return
        if reason and not _is_about_a_problem(reason):
            yield from _writes(cluster, [change], "changed it")
            return


def _is_about_a_problem(reason: Reason) -> bool:
    """Return whether a write has only reported a state, which the explanation has if it still holds."""
    return bool(table()[reason.code].severity) and reason.code not in (Code.DEACTIVATED, Code.NEVER_ACTIVE)


def _disruptions(cluster: BaseCluster, obj: Object, pods: list[Object]) -> Iterator[_Action]:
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
    yield from latest.items()


def _failed_hooks(cluster: BaseCluster, obj: Object) -> list[_Action]:
    """Return the recent failures of `preStop` hooks in a Pod or a workload, including its earlier revisions."""
    if obj["kind"] != "Pod" and obj["kind"] not in TEMPLATES:
        return []
    metadata = obj["metadata"]
    replica_sets = cluster.view.informers.controlled_by("replicasets.apps", metadata["uid"])
    owners = {(metadata["namespace"], owner["metadata"]["name"]) for owner in (obj, *replica_sets)}
    since = max(cluster.now - _RECENT, parse_time(metadata["creationTimestamp"]))
    actions = []
    for decision in cluster.view.journal:
        if decision.reason.code == Code.PRE_STOP_FAILED and decision.time >= since:
            _, namespace, name = decision.reason.subject
            if (namespace, name if obj["kind"] == "Pod" else name.rpartition("-")[0]) in owners:
                actions.append(("stopped a container", decision))
    return actions


def _writes(cluster: BaseCluster, changes: Iterable[StoreChange], action: str) -> Iterator[_Action]:
    view = cluster.view
    for change in changes:
        if reason := view.reason_of(change.revision):
            time, component = view.time_of(change.revision), view.author_of(change.revision)
            yield action, Decision(time, change.revision, component, reason, Occasion.WRITE)
