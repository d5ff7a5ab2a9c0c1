"""Scaling a Deployment: which of its ReplicaSets grow or shrink when spec.replicas changes.

Source: pkg/controller/deployment/sync.go (sync, scale, isScalingEvent)
"""

from collections.abc import Sequence

from k8scourse.kube.client.informers import Object
from k8scourse.kube.controllers import deployment_rules as rules
from k8scourse.kube.controllers.deployment_sync import Rollout
from k8scourse.kube.machinery.reasons import Code


def is_scaling_event(rollout: Rollout) -> bool:
    """Return whether spec.replicas changed since the ReplicaSets were last scaled. Raises ApiError."""
    new, old = rollout.find_sets(create=False)
    # Put the new ReplicaSet last, as upstream does.
    sets = [*old, new] if new is not None else old
    # Only ReplicaSets with pods carry the size of the last scaling.
    sizes = [rules.desired_replicas(rs) for rs in sets if rs["spec"]["replicas"]]
    return any(size is not None and size != rollout.replicas for size in sizes)


def scale(rollout: Rollout) -> None:
    """Apply a replica count change without advancing the rollout. Raises ApiError."""
    new, old = rollout.find_sets(create=False)
    _scale_sets(rollout, new, old)
    # Clean up a paused Deployment here, because it never reaches the rollout code.
    if rollout.deployment["spec"].get("paused"):
        rollout.clean_up(old)
        if new is None or any(rs["spec"]["replicas"] for rs in old):
            rollout.wait(Code.ROLLOUT_PAUSED)
    rollout.sync_replica_status(new, old)


def active_or_latest(new: Object | None, old: Sequence[Object]) -> Object | None:
    """Return the only active ReplicaSet, the latest if none is active, or None if several are (FindActiveOrLatest)."""
    newest_first = sorted(old, key=rules.creation_order, reverse=True)
    sets = [*newest_first, new] if new is not None else newest_first
    active = [rs for rs in sets if rs["spec"]["replicas"]]
    # Several have pods: a rollout is under way.
    if len(active) > 1 or not sets:
        return None
    if active:
        return active[0]
    return new if new is not None else newest_first[0]


def _scale_sets(rollout: Rollout, new: Object | None, old: list[Object]) -> None:
    only = active_or_latest(new, old)
    # The usual case: one ReplicaSet, and it takes the whole change.
    if only is not None:
        _replace(old, rollout.scale(only, rollout.replicas, Code.DEPLOYMENT_RESIZED)[1])
    # The rollout is complete except for scaling down the old ReplicaSets.
    elif rules.is_saturated(rollout.deployment, new):
        for rs in old:
            if rs["spec"]["replicas"]:
                _replace(old, rollout.scale(rs, 0, Code.NEW_PODS_COMPLETE)[1])
    elif rules.is_rolling(rollout.deployment):
        # During a rollout, preserve the ratio of old to new pods.
        _scale_proportionally(rollout, new, old)


def _replace(sets: list[Object], changed: Object) -> None:
    for index, rs in enumerate(sets):
        if rs["metadata"]["uid"] == changed["metadata"]["uid"]:
            sets[index] = changed


def _scale_proportionally(rollout: Rollout, new: Object | None, old: list[Object]) -> None:
    """Spread the change over all ReplicaSets with pods by their size; what is left over goes to the largest."""
    sets = [rs for rs in (*old, new) if rs is not None and rs["spec"]["replicas"]]
    allowed = rollout.replicas + rules.max_surge(rollout.deployment) if rollout.replicas else 0
    to_add = allowed - rules.total_replicas(sets)
    if to_add:
        # Sorted twice: by size, and among equals by age. Growing begins with the newest, shrinking with the oldest.
        sets.sort(key=rules.creation_order, reverse=to_add > 0)
        sets.sort(key=lambda rs: rs["spec"]["replicas"], reverse=True)
    sizes: list[int] = []
    added = 0
    for rs in sets:
        share = rules.proportion(rollout.deployment, rs, to_add, added)
        sizes.append(rs["spec"]["replicas"] + share)
        added += share
    if to_add and sizes:
        # Assign the rounding remainder to the largest ReplicaSet.
        sizes[0] = max(sizes[0] + to_add - added, 0)
    for rs, size in zip(sets, sizes, strict=True):
        # Update the annotations even if the size is unchanged, or the next sync would detect another scaling event.
        _replace(old, rollout.scale_and_annotate(rs, size, Code.DEPLOYMENT_RESIZED)[1])
