"""Checks of the references between roles, bindings and ServiceAccounts."""

from collections.abc import Iterator
from typing import TYPE_CHECKING

from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import reason_for
from k8scourse.simulation.journal import Reason

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster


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
