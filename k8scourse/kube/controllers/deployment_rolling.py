"""The RollingUpdate strategy, which replaces pods within maxSurge and maxUnavailable.

Source: pkg/controller/deployment/rolling.go
"""

from collections.abc import Sequence

from k8scourse.kube.client.informers import Object
from k8scourse.kube.controllers import deployment_rules as rules
from k8scourse.kube.controllers.deployment_sync import Rollout
from k8scourse.kube.machinery.reasons import Code


def rollout_rolling(rollout: Rollout) -> int | None:
    """Advance a rolling update. Raises ApiError.

    Return the delay in nanoseconds until the next progress check, or None.
    """
    new, old = rollout.find_sets(create=True)
    # Scale in only one direction per sync. The change triggers the next sync.
    scaled = new is not None and (_scale_up(rollout, new, old) or _scale_down(rollout, new, old))
    if new is not None and not scaled and any(rs["spec"]["replicas"] for rs in old):
        rollout.wait(Code.ROLLOUT_WAITS, [new], available=rules.available_replicas(new), size=new["spec"]["replicas"])
    # Prune old ReplicaSets only after the rollout is complete.
    if not scaled and rules.is_complete(rollout.deployment, rollout.deployment.get("status") or {}):
        rollout.clean_up(old)
    return rollout.store_progress(new, old)


def _scale_up(rollout: Rollout, new: Object, old: Sequence[Object]) -> bool:
    """Scale the new ReplicaSet toward the desired size (reconcileNewReplicaSet)."""
    size = new["spec"]["replicas"]
    if size == rollout.replicas:
        return False
    if size > rollout.replicas:
        # A scale-down during a rollout applies to the new ReplicaSet immediately.
        return rollout.scale(new, rollout.replicas, Code.DEPLOYMENT_RESIZED)[0]
    desired = rules.new_replicas(rollout.deployment, [*old, new], new)
    return rollout.scale(new, desired, Code.SURGE_ALLOWS)[0]


def _scale_down(rollout: Rollout, new: Object, old: Sequence[Object]) -> bool:
    """Scale down old ReplicaSets while enough pods remain available (reconcileOldReplicaSets)."""
    # Non-empty ReplicaSets, oldest first.
    active = sorted((rs for rs in old if rs["spec"]["replicas"]), key=rules.creation_order)
    minimum = rollout.replicas - rules.max_unavailable(rollout.deployment)
    unavailable_new = new["spec"]["replicas"] - rules.available_replicas(new)
    # New pods that are not available yet count as missing, so that old ones stay until they are.
    max_scaled_down = rules.total_replicas([*old, new]) - minimum - unavailable_new
    if not active or max_scaled_down <= 0:
        return False
    active, cleaned = _clean_unhealthy(rollout, active, max_scaled_down)
    # Unavailable old pods can be removed even below the minimum, because that does not reduce availability.
    return cleaned + _shrink(rollout, new, active, minimum) > 0


def _clean_unhealthy(rollout: Rollout, old: Sequence[Object], limit: int) -> tuple[list[Object], int]:
    """Remove up to *limit* unavailable old pods, starting with the oldest ReplicaSet."""
    taken, kept = 0, list(old)
    for index, rs in enumerate(old):
        size = rs["spec"]["replicas"]
        count = min(limit - taken, size - rules.available_replicas(rs))
        if count <= 0:
            continue
        kept[index] = rollout.scale(rs, size - count, Code.OLD_PODS_UNAVAILABLE)[1]
        taken += count
    return kept, taken


def _shrink(rollout: Rollout, new: Object, old: Sequence[Object], minimum: int) -> int:
    """Remove old pods while at least *minimum* remain available (scaleDownOldReplicaSetsForRollingUpdate)."""
    # Count only the pods that are available now.
    surplus = rules.status_sum([*old, new], "availableReplicas") - minimum
    taken = 0
    for rs in old:
        size = rs["spec"]["replicas"]
        count = min(size, surplus - taken)
        if count <= 0:
            continue
        rollout.scale(rs, size - count, Code.ENOUGH_AVAILABLE)
        taken += count
    return taken
