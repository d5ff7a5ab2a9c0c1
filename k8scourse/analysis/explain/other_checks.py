"""Checks of settings and of reported conditions, for nodes, quotas, RBAC and other kinds."""

from __future__ import annotations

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


def check_binding(cluster: BaseCluster, obj: Object) -> Iterator[Reason]:
    """Check that a binding has subjects and that its role and service accounts exist."""
    ref, namespace = obj["roleRef"], obj["metadata"].get("namespace", "")
    resource = f"{ref['kind'].lower()}s.rbac.authorization.k8s.io"
    if cluster.view.informers.get(resource, ref["name"], namespace if ref["kind"] == "Role" else "") is None:
        yield reason_for(obj, "binding_lacks_role", role=ref)
    for subject in obj.get("subjects") or ():
        if subject["kind"] == "ServiceAccount":
            home = subject.get("namespace") or namespace
            if cluster.view.informers.get("serviceaccounts", subject["name"], home) is None:
                yield reason_for(obj, "account_missing", account=subject["name"], home=home)
    if not obj.get("subjects"):
        yield reason_for(obj, "binding_is_empty")


def check_role(cluster: BaseCluster, obj: Object) -> Iterator[Reason]:
    """Report a role that no binding references."""
    kind, metadata = obj["kind"], obj["metadata"]
    bindings = [
        one
        for resource in ("rolebindings", "clusterrolebindings")
        for one in cluster.view.informers.list(f"{resource}.rbac.authorization.k8s.io")
        if (one["roleRef"]["kind"], one["roleRef"]["name"]) == (kind, metadata["name"])
        and (kind == "ClusterRole" or one["metadata"].get("namespace") == metadata.get("namespace"))
    ]
    if not bindings and not obj.get("aggregationRule"):
        yield reason_for(obj, "role_unused")


def check_governing_service(cluster: BaseCluster, stateful_set: Object) -> Iterator[Reason]:
    """Check that the Service that a StatefulSet names exists."""
    name = stateful_set["spec"].get("serviceName")
    if name and cluster.view.informers.get("services", name, stateful_set["metadata"]["namespace"]) is None:
        yield reason_for(stateful_set, "governing_service_missing", service=name)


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
