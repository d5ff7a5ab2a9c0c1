"""Names of the built-in taints and operations on lists of taints (kubernetes: pkg/util/taints).

A taint is identified by key and effect: two taints with the same key and effect but other values are the same taint.
"""

from collections.abc import Iterable
from typing import Any

from k8scourse.kube.component_helpers.tolerations import Taint

UNSCHEDULABLE = "node.kubernetes.io/unschedulable"
MEMORY_PRESSURE = "node.kubernetes.io/memory-pressure"
DISK_PRESSURE = "node.kubernetes.io/disk-pressure"
PID_PRESSURE = "node.kubernetes.io/pid-pressure"
NETWORK_UNAVAILABLE = "node.kubernetes.io/network-unavailable"
OUT_OF_SERVICE = "node.kubernetes.io/out-of-service"


def make_taint(key: str, effect: str, value: str = "", *, time_added: str | None = None) -> dict[str, Any]:
    """Build a taint in API format, omitting an empty value and a missing time."""
    taint: dict[str, Any] = {"key": key}
    if value:
        taint["value"] = value
    taint["effect"] = effect
    if time_added is not None:
        taint["timeAdded"] = time_added
    return taint


def same_taint(left: Taint, right: Taint) -> bool:
    """Whether two taints have the same key and effect."""
    # The value is not part of a taint's identity.
    return left.get("key") == right.get("key") and left.get("effect") == right.get("effect")


def has_taint(taints: Iterable[Taint], requested: Taint) -> bool:
    """Whether *taints* contains a taint with the key and effect of *requested*."""
    return any(same_taint(taint, requested) for taint in taints)


def taints_with_effect(taints: Iterable[Taint], effect: str) -> list[Taint]:
    """Return the taints with *effect*, in order."""
    return [taint for taint in taints if taint.get("effect") == effect]


def add_or_update_taint(taints: Iterable[Taint], taint: Taint) -> list[Taint]:
    """Return *taints* with *taint* replacing the one with the same key and effect, or appended."""
    # Replace in place to keep the order in `kubectl describe` stable.
    result: list[Taint] = []
    placed = False
    for present in taints:
        if same_taint(present, taint):
            result.append(taint)
            placed = True
        else:
            result.append(present)
    return result if placed else [*result, taint]


def delete_taint(taints: Iterable[Taint], unwanted: Taint) -> list[Taint]:
    """Return *taints* without those that match the given taint's key and effect."""
    return [taint for taint in taints if not same_taint(taint, unwanted)]


def taint_set_diff(new: Iterable[Taint], old: Iterable[Taint]) -> tuple[list[Taint], list[Taint]]:
    """Return the taints to add and to remove to get from *old* to *new*, compared by key and effect."""
    new, old = list(new), list(old)
    return [taint for taint in new if not has_taint(old, taint)], [taint for taint in old if not has_taint(new, taint)]


def taint_text(taint: Taint) -> str:
    """Format a taint as `key=value:effect` (api/core/v1 Taint.ToString)."""
    value, effect = taint.get("value", ""), taint.get("effect", "")
    if not effect:
        return f"{taint['key']}={value}:" if value else taint["key"]
    return f"{taint['key']}={value}:{effect}" if value else f"{taint['key']}:{effect}"
