"""Fallback values for triggers whose metric source fails (spec.fallback).

Failures are counted during both polls and HPA metric requests. Once they exceed failureThreshold, the metric is
replaced by a value that results in the fallback replica count.

Source: kedacore/keda pkg/fallback/fallback.go
"""

from collections.abc import Mapping
from typing import NamedTuple

from k8scourse.kube.addons.keda.scaled_object import modifiers
from k8scourse.kube.machinery.objects import Object


class TriggerReading(NamedTuple):
    """The result of reading one trigger."""

    metric: str
    value: float | None
    """None if the value is unknown."""
    is_active: bool = False
    error: str = ""
    falls_back: bool = False
    """Whether *value* is the fallback for a failing metric."""
    is_unsimulated: bool = False
    """Whether *error* is only a limit of the simulator."""


def is_configured(spec: Object) -> bool:
    """Return whether fallback is enabled (HasValidFallback). A formula's target must be a positive integer."""
    if not spec.get("fallback"):
        return False
    target = modifiers(spec).get("target", "")
    return not modifiers(spec) or (target.isdigit() and int(target) > 0)


def update_health(health: Mapping[str, Object], metric: str, *, failed: bool) -> dict[str, Object]:
    """Return the health of all triggers after recording one success or failure."""
    if not failed:
        return {**health, metric: {"numberOfFailures": 0, "status": "Happy"}}
    failures = (health.get(metric) or {}).get("numberOfFailures", 0) + 1
    return {**health, metric: {"numberOfFailures": failures, "status": "Failing"}}


def exceeds_threshold(health: Mapping[str, Object], threshold: int, metric: str = "") -> bool:
    """Return whether *metric* (by default, any metric) has failed more than *threshold* times."""
    return any(
        one["status"] == "Failing" and one["numberOfFailures"] > threshold
        for name, one in health.items()
        if metric in ("", name)
    )


def fallback_replicas(fallback: Object, current: int) -> int:
    """Return the desired replica count for the fallback behavior."""
    replicas: int = fallback["replicas"]
    sizes: dict[str, int] = {
        "currentReplicas": current,
        "currentReplicasIfHigher": max(current, replicas),
        "currentReplicasIfLower": min(current, replicas),
    }
    return sizes.get(fallback.get("behavior", "static"), replicas)


def fallback_value(replicas: int, target: float, ready: int | None) -> float | None:
    """Return the metric value that results in *replicas* pods. Pass *ready* only for targets of type Value."""
    if ready is None:
        return int(target * 1000 * replicas) / 1000
    return None if ready == 0 else int(target * 1000 * (replicas / ready)) / 1000
