"""Checks of the state that an object reports: a cordon, a quota's usage, and the conditions of any kind."""

from collections.abc import Iterator
from typing import TYPE_CHECKING

from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.quantity import parse_quantity
from k8scourse.kube.machinery.reasons import reason_for
from k8scourse.simulation.journal import Reason

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster


def check_node(_: BaseCluster, obj: Object) -> Iterator[Reason]:
    """Report a cordoned node."""
    if (obj.get("spec") or {}).get("unschedulable"):
        yield reason_for(obj, "cordoned")


def check_quota(_: BaseCluster, obj: Object) -> Iterator[Reason]:
    """Report the exhausted resources of a ResourceQuota."""
    status = obj.get("status") or {}
    used = status.get("used") or {}
    for name, most in (status.get("hard") or {}).items():
        if name in used and parse_quantity(used[name]) >= parse_quantity(most):
            yield reason_for(obj, "quota_used_up", resource=name, used=used[name], most=most)


def check_conditions(obj: Object) -> Iterator[Reason]:
    """Report the status conditions that indicate a problem, with their messages."""
    for one in (obj.get("status") or {}).get("conditions") or ():
        if not isinstance(one, dict) or one.get("type") in _NEUTRAL_CONDITIONS:
            continue
        name, value = str(one.get("type", "")), one.get("status")
        is_bad_when_true = name in _BAD_WHEN_TRUE or name.endswith(_BAD_WHEN_TRUE_SUFFIXES)
        if value == ("True" if is_bad_when_true else "False") or value == "Unknown":
            words = str(one.get("message") or one.get("reason") or "no reason given")
            yield reason_for(obj, "bad_condition", condition=name, value=value, message=words.rstrip("."))


_BAD_WHEN_TRUE = frozenset(
    (
        "NetworkUnavailable",
        "NonStructuralSchema",
        "Terminating",
        "Denied",
        "Degraded",
        "Stalled",
        "Paused",
    )
)
_BAD_WHEN_TRUE_SUFFIXES = ("Failure", "Failed", "Pressure", "Error", "Remaining", "Unavailable")
"""Suffixes of condition types for which False is the healthy status."""
_NEUTRAL_CONDITIONS = ("Complete", "Suspended", "Approved")
