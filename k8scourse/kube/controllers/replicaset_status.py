"""The status of a ReplicaSet (pkg/controller/replicaset/replica_set_utils.go)."""

from collections.abc import Sequence
from typing import Any

from k8scourse.kube.client.informers import Object
from k8scourse.kube.component_helpers.pod_status import is_pod_available, is_pod_ready, pod_condition
from k8scourse.kube.component_helpers.verdicts import is_selected, select
from k8scourse.kube.controllers.conditions import find_condition, set_condition, without_condition
from k8scourse.kube.machinery.labels import selector_from_set
from k8scourse.kube.machinery.timestamps import format_time, parse_time

SECOND = 1_000_000_000
REPLICA_FAILURE = "ReplicaFailure"


def calculate_status(
    owner: Object, active: Sequence[Object], terminating: int | None, failure: str | None, now: int
) -> Object:
    """Compute the status of a ReplicaSet with the *active* pods at *now* (ns since the Unix epoch).

    *terminating* is the number of terminating pods, or None if the kind does not report it. *failure* is the error from
    creating or deleting pods, if any.
    """
    spec, before = owner["spec"], owner.get("status") or {}
    min_ready = spec.get("minReadySeconds", 0)
    # Adopted pods may lack template labels that the selector does not require.
    labels = selector_from_set((spec["template"].get("metadata") or {}).get("labels"))
    uid = owner["metadata"].get("uid", "")
    labelled = len(select(is_selected, active, labels, owner=uid))
    ready = len(select(is_pod_ready, active, owner=uid))
    available = len(select(is_pod_available, active, min_ready, now, owner=uid)) if min_ready else ready
    counts = {"fullyLabeledReplicas": labelled, "readyReplicas": ready, "availableReplicas": available}
    status: dict[str, Any] = {
        "replicas": len(active),
        # Go always serializes `replicas` but omits the other counts when they are 0.
        **{field: count for field, count in counts.items() if count},
        "observedGeneration": owner["metadata"].get("generation", 0),
    }
    if terminating is not None:
        status["terminatingReplicas"] = terminating
    conditions = _conditions(before.get("conditions"), len(active) - spec["replicas"], failure, now)
    if conditions:
        status["conditions"] = conditions
    return status


def _conditions(before: list[Object] | None, surplus: int, failure: str | None, now: int) -> list[Object]:
    present = find_condition(before, REPLICA_FAILURE)
    # The first message stays, even if later failures have other reasons.
    if failure is not None and present is None:
        condition = {
            "type": REPLICA_FAILURE,
            "status": "True",
            "lastTransitionTime": format_time(now),
            "reason": "FailedCreate" if surplus < 0 else "FailedDelete",
            "message": failure,
        }
        return set_condition(before, condition)
    if failure is None and present is not None:
        return without_condition(before, REPLICA_FAILURE)
    return list(before or ())


def next_availability_check(pods: Sequence[Object], min_ready: int, now: int) -> int | None:
    """Return the nanoseconds until the next ready pod becomes available, or None if none is waiting.

    Source: pkg/controller/controller_utils.go FindMinNextPodAvailabilityCheck.
    """
    waits: list[int] = []
    for pod in pods:
        ready = pod_condition(pod, "Ready")
        if ready is not None and ready["status"] == "True" and ready.get("lastTransitionTime"):
            waits.append(parse_time(ready["lastTransitionTime"]) + min_ready * SECOND - now)
    return min((wait for wait in waits if wait > 0), default=None)
