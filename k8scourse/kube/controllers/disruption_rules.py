"""Pure functions that calculate the status of a PodDisruptionBudget.

Source: pkg/controller/disruption/disruption.go, component-helpers/apps/poddisruptionbudget/helpers.go
"""

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from k8scourse.kube.client.informers import Object
from k8scourse.kube.component_helpers.pod_status import is_pod_ready, is_terminal, pod_condition
from k8scourse.kube.component_helpers.verdicts import select
from k8scourse.kube.controllers.conditions import find_condition
from k8scourse.kube.controllers.scaled_values import scaled_value
from k8scourse.kube.machinery.timestamps import format_time, parse_time

SECOND = 1_000_000_000
# After this timeout, an eviction no longer counts against the budget.
DELETION_TIMEOUT = 2 * 60 * SECOND
"""How long to wait for a pod's deletion after its eviction was granted."""
STALE_CONDITION_TIMEOUT = 2 * 60 * SECOND
"""How long a non-terminating pod may keep the DisruptionTarget condition."""
DISRUPTION_ALLOWED = "DisruptionAllowed"
DISRUPTION_TARGET = "DisruptionTarget"
SUFFICIENT, INSUFFICIENT, SYNC_FAILED = "SufficientPods", "InsufficientPods", "SyncFailed"


class ExpectedPodCounts(NamedTuple):
    """The expected pod count and the desired number of healthy pods."""

    pods: int
    healthy: int


def needs_scale(budget: Object) -> bool:
    """Return whether the budget depends on the desired replica counts of the pods' controllers."""
    spec = budget["spec"]
    # Percentages refer to the desired count, not the current one.
    return spec.get("maxUnavailable") is not None or isinstance(spec.get("minAvailable"), str)


def expected_counts(budget: Object, scale: int, pods: int) -> ExpectedPodCounts:
    """Return the expected counts, given the controllers' total replicas (*scale*) and the number of matching *pods*."""
    spec = budget["spec"]
    if spec.get("maxUnavailable") is not None:
        # Both fields round up (GetScaledValueFromIntOrPercent): 25% of 3 pods is 1.
        return ExpectedPodCounts(scale, max(scale - scaled_value(spec["maxUnavailable"], scale, round_up=True), 0))
    minimum = spec.get("minAvailable")
    if isinstance(minimum, str):
        return ExpectedPodCounts(scale, scaled_value(minimum, scale, round_up=True))
    return ExpectedPodCounts(pods, minimum) if minimum is not None else ExpectedPodCounts(0, 0)


def still_disrupted(budget: Object, pods: Sequence[Object], now: int) -> tuple[dict[str, str], list[Object]]:
    """Return the pending evictions with their timestamps, and the pods whose eviction timed out.

    *now* is in nanoseconds since the Unix epoch. Source: buildDisruptedPodMap.
    """
    granted: Mapping[str, str] = (budget.get("status") or {}).get("disruptedPods") or {}
    waiting: dict[str, str] = {}
    missed: list[Object] = []
    for pod in pods:
        name = pod["metadata"]["name"]
        if name not in granted or "deletionTimestamp" in pod["metadata"]:
            continue
        if parse_time(granted[name]) + DELETION_TIMEOUT < now:
            missed.append(pod)
        else:
            waiting[name] = granted[name]
    return waiting, missed


def next_check(waiting: Mapping[str, str], now: int) -> int | None:
    """Return the nanoseconds until the first pending eviction times out, or None."""
    # Add one nanosecond because the timeout comparison is strict.
    ends = [parse_time(granted) + DELETION_TIMEOUT + 1 - now for granted in waiting.values()]
    return min(ends, default=None)


def healthy_pods(pods: Sequence[Object], waiting: Mapping[str, str], now: int) -> int:
    """Count the ready pods that are neither terminating nor being evicted."""
    evicted = {name for name, granted in waiting.items() if _is_being_evicted(granted, now)}
    ready = [pod["metadata"] for pod in select(is_pod_ready, pods, owner="budgets")]
    return len([pod for pod in ready if "deletionTimestamp" not in pod and pod["name"] not in evicted])


def _is_being_evicted(granted: str | None, now: int) -> bool:
    return granted is not None and parse_time(granted) + DELETION_TIMEOUT > now


def calculate_status(
    budget: Object, counts: ExpectedPodCounts, healthy: int, waiting: Mapping[str, str], now: int
) -> Object:
    """Return the budget's status, including the DisruptionAllowed condition."""
    # Without pods there is nothing to protect, and nothing to allow.
    allowed = max(healthy - counts.healthy, 0) if counts.pods > 0 else 0
    generation = budget["metadata"].get("generation", 0)
    condition = {
        "type": DISRUPTION_ALLOWED,
        "status": "True" if allowed else "False",
        "observedGeneration": generation,
        "reason": SUFFICIENT if allowed else INSUFFICIENT,
        "message": "",
    }
    status: Object = {
        "conditions": _set_condition(budget, condition, now),
        "currentHealthy": healthy,
        "desiredHealthy": counts.healthy,
        "disruptionsAllowed": allowed,
        "expectedPods": counts.pods,
        "observedGeneration": generation,
    }
    if waiting:
        status["disruptedPods"] = dict(waiting)
    return status


def failed_status(budget: Object, text: str, now: int) -> Object:
    """Return a status that allows no disruptions (failSafe)."""
    # Keep the previous counts.
    status = budget.get("status") or {}
    condition: Object = {"type": DISRUPTION_ALLOWED, "status": "False", "reason": SYNC_FAILED, "message": text}
    if status.get("observedGeneration"):
        condition["observedGeneration"] = status["observedGeneration"]
    counts = {field: status.get(field, 0) for field in ("currentHealthy", "desiredHealthy", "expectedPods")}
    return {**status, **counts, "disruptionsAllowed": 0, "conditions": _set_condition(budget, condition, now)}


def _set_condition(budget: Object, condition: Object, now: int) -> list[Object]:
    """The budget's conditions with *condition* (apimachinery meta.SetStatusCondition)."""
    conditions: list[Object] = list((budget.get("status") or {}).get("conditions") or ())
    present = find_condition(conditions, condition["type"])
    time = format_time(now)
    if present is not None and present["status"] == condition["status"]:
        time = present["lastTransitionTime"]
    changed = {**condition, "lastTransitionTime": time}
    if present is None:
        return [*conditions, changed]
    return [changed if item is present else item for item in conditions]


def stale_condition_wait(pod: Object, now: int) -> int | None:
    """Return the nanoseconds until the DisruptionTarget condition is stale (0 if it already is), or None.

    Source: nonTerminatingPodHasStaleDisruptionCondition.
    """
    condition = pod_condition(pod, DISRUPTION_TARGET)
    # TerminationByKubelet: the kubelet will end the pod, though it takes a while.
    if condition is None or condition["status"] != "True" or condition.get("reason") == "TerminationByKubelet":
        return None
    if "deletionTimestamp" in pod["metadata"] or is_terminal(pod):
        return None
    return max(parse_time(condition["lastTransitionTime"]) + STALE_CONDITION_TIMEOUT - now, 0)


def selector_text(selector: Object | None) -> str:
    """A label selector as Go prints it with %v."""
    if selector is None:
        return "nil"
    labels: Mapping[str, str] = selector.get("matchLabels") or {}
    expressions: Sequence[Object] = selector.get("matchExpressions") or ()
    pairs = "".join(f"{name}: {labels[name]}," for name in sorted(labels))
    requirements = "".join(
        f"LabelSelectorRequirement{{Key:{item['key']},Operator:{item['operator']},"
        f"Values:[{' '.join(item.get('values') or ())}],}},"
        for item in expressions
    )
    return (
        f"&LabelSelector{{MatchLabels:map[string]string{{{pairs}}},"
        f"MatchExpressions:[]LabelSelectorRequirement{{{requirements}}},}}"
    )
