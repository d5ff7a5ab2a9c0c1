"""The Recreate strategy, which terminates all old pods before creating new ones.

Source: pkg/controller/deployment/recreate.go
"""

from collections.abc import Mapping, Sequence

from k8scourse.kube.client.informers import Object
from k8scourse.kube.component_helpers.pod_status import is_terminal
from k8scourse.kube.controllers import deployment_rules as rules
from k8scourse.kube.controllers.deployment_sync import Rollout
from k8scourse.kube.machinery.reasons import Code


def recreate(rollout: Rollout, pods: Mapping[str, Sequence[Object]]) -> int | None:
    """Advance a Recreate rollout. *pods* is keyed by ReplicaSet uid. Raises ApiError.

    Return the delay in nanoseconds until the next progress check, or None.
    """
    new, old = rollout.find_sets(create=False)
    # Do not create the new ReplicaSet while old pods are running.
    scaled = False
    for index, rs in enumerate(old):
        if rs["spec"]["replicas"]:
            _, old[index] = rollout.scale(rs, 0, Code.RECREATE_STOPS)
            scaled = True
    # Deleting the last old pod triggers another sync (`pod_changed`).
    if scaled or old_pods_running(new, old, pods):
        rollout.wait(Code.RECREATE_WAITS, [pod for rs in old for pod in pods.get(rs["metadata"]["uid"], ())])
        return rollout.store_progress(new, old)
    if new is None:
        new, old = rollout.find_sets(create=True)
    if new is not None:
        rollout.scale(new, rollout.replicas, Code.RECREATE_STARTS)
    # Prune old ReplicaSets beyond revisionHistoryLimit.
    if rules.is_complete(rollout.deployment, rollout.deployment.get("status") or {}):
        rollout.clean_up(old)
    return rollout.store_progress(new, old)


def old_pods_running(new: Object | None, old: Sequence[Object], pods: Mapping[str, Sequence[Object]]) -> bool:
    """Return whether an old ReplicaSet has a non-terminal pod, including one that is being deleted."""
    # Check both the status and the pods, because the status may be stale.
    if rules.status_sum(old, "replicas"):
        return True
    mine = new["metadata"]["uid"] if new is not None else None
    return any(not is_terminal(pod) for uid, found in pods.items() if uid != mine for pod in found)
