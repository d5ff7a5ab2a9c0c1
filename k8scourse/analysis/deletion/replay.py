"""Simulates a deletion on a fork, including the reactions of all controllers.

A second fork runs for the same time without the deletion. Changes that occur in both are excluded.
"""

from typing import TYPE_CHECKING

from k8scourse.analysis.deletion.steps import (
    ADOPTED,
    CREATED,
    DELETED,
    ORPHANED,
    STOPPED,
    USER_REQUESTED,
    WAITS,
    YOU,
    DeletionStep,
    DeletionTrace,
    PendingDeletion,
    describe_blockers,
    reference,
)
from k8scourse.analysis.reasons.words import in_full
from k8scourse.kube.controllers import garbage_graph as graphs
from k8scourse.kube.kinds.registry import ResourceInfo
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.machinery.objects import Object

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster


_IGNORED_KINDS = frozenset({"Event", "Lease"})
"""Kinds that only report status."""


def replay(cluster: BaseCluster, obj: Object, resource: ResourceInfo, policy: str, within: int) -> DeletionTrace:
    """Return the changes in the first *within* nanoseconds after deleting *obj* with *policy*.

    Raises ApiError if the API server rejects the deletion.
    """
    idle, clone = cluster.fork(), cluster.fork()
    baseline, watcher = _StepRecorder(idle, obj), _StepRecorder(clone, obj)
    _, namespace, name = reference(obj)
    clone.delete(resource.group_resource, name, namespace=namespace or "default", propagationPolicy=policy)
    clone.control.run(within)
    idle.control.run(within)
    baseline_steps = {(step.what, step.object) for step in baseline.steps}
    steps = tuple(step for step in watcher.steps if (step.what, step.object) not in baseline_steps)
    begun = {step.object for step in steps if step.what == WAITS}.union([reference(obj)])
    return DeletionTrace(steps, tuple(one for one in watcher.pending_deletions() if one.object in begun))


class _StepRecorder:
    """Records a cluster's writes as deletion steps (apiserver.storage.Listener)."""

    def __init__(self, cluster: BaseCluster, target: Object) -> None:
        self._cluster = cluster
        self._start = cluster.now
        self._waiting: dict[str, Object] = {}
        if graphs.is_being_deleted(target):
            self._waiting[target["metadata"]["uid"]] = target
        self.steps: list[DeletionStep] = []
        cluster.control.add_listener(self)

    def changed(self, group_resource: str, old: Object | None, new: Object | None) -> None:
        """Record a step if the write creates, deletes, orphans, or adopts an object."""
        obj = new if new is not None else old
        if obj is None or obj["kind"] in _IGNORED_KINDS:
            return
        uid = obj["metadata"]["uid"]
        if new is None:
            self._waiting.pop(uid, None)
        elif graphs.is_being_deleted(new):
            self._waiting[uid] = new
        what = _classify_write(old, new)
        if what:
            by = self._cluster.view.current_component or YOU
            owner = self._describe_owner(_controller_name(obj)) if what == ADOPTED else ""
            reason = f"{owner} selects it" if owner else self._reason(by)
            self.steps.append(DeletionStep(self._cluster.now - self._start, what, reference(obj), by, reason, owner))

    def _describe_owner(self, owner: str) -> str:
        """Describe an owner, distinguishing a replacement from a deleted object with the same name."""
        made = (f"{step.object[0]} {step.object[2]}" for step in self.steps if step.what == CREATED)
        return f"the new {owner}" if owner in made else owner

    def _reason(self, by: str) -> str:
        if by == YOU:
            return USER_REQUESTED
        if by == Kubelet.name:
            return STOPPED
        reason = self._cluster.view.reason_of(self._cluster.revision)
        return in_full(reason).rstrip(".") if reason else ""

    def pending_deletions(self) -> list[PendingDeletion]:
        """Return the objects that are still terminating."""
        return [PendingDeletion(reference(obj), _pending_reason(obj)) for obj in self._waiting.values()]


def _classify_write(old: Object | None, new: Object | None) -> str:
    if old is None or new is None:
        return CREATED if old is None else DELETED
    if graphs.is_being_deleted(new) and not graphs.is_being_deleted(old):
        return WAITS
    before = old["metadata"].get("ownerReferences")
    after = new["metadata"].get("ownerReferences")
    if before is after or before == after:
        return ""
    if graphs.reference_changes(old, new).removed:
        return ORPHANED
    return ADOPTED if _controller_name(new) and not _controller_name(old) else ""


def _controller_name(obj: Object) -> str:
    """Return the kind and name of the object's controller."""
    owners = obj["metadata"].get("ownerReferences") or ()
    return next((f"{one['kind']} {one['name']}" for one in owners if one.get("controller")), "")


def _pending_reason(obj: Object) -> str:
    finalizers: list[str] = list(obj["metadata"].get("finalizers") or ())
    return describe_blockers(finalizers, kubelet=bool(obj["metadata"].get("deletionGracePeriodSeconds")))
