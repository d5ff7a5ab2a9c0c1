"""What an export shows of its cluster, and what it leaves unknown."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from k8scourse.cluster.export.decoding import Decoded
from k8scourse.cluster.export.messages import ANY_RESOURCE
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.unknown import Unknown

BUDGETS = "poddisruptionbudgets.policy"
POLICIES = "networkpolicies.networking.k8s.io"
CLUSTER_RBAC = ("clusterroles.rbac.authorization.k8s.io", "clusterrolebindings.rbac.authorization.k8s.io")
NAMESPACED_RBAC = ("roles.rbac.authorization.k8s.io", "rolebindings.rbac.authorization.k8s.io")
WEBHOOKS = tuple(f"{kind}webhookconfigurations.admissionregistration.k8s.io" for kind in ("mutating", "validating"))

_OFTEN_EMPTY = ("default", "kube-node-lease", "kube-public")
_SIGNS_OF_THE_GUIDE = frozenset(
    ("namespaces", "nodes", "priorityclasses.scheduling.k8s.io", "serviceaccounts", *CLUSTER_RBAC)
)
"""The kinds in the guide's command of which every cluster has objects. An export with all of them was made with it."""
_SIGNS_IN_ALL_NAMESPACES = frozenset(("services", *NAMESPACED_RBAC))
"""Further such kinds, of which a single namespace may have no objects."""
_OTHERS_OF_THE_GUIDE = _SIGNS_IN_ALL_NAMESPACES | {
    *("pods", "replicationcontrollers", "horizontalpodautoscalers.autoscaling", "jobs.batch", "cronjobs.batch"),
    *("daemonsets.apps", "deployments.apps", "replicasets.apps", "statefulsets.apps"),
    *("storageclasses.storage.k8s.io", "persistentvolumes", "persistentvolumeclaims", "ingresses.networking.k8s.io"),
    *(POLICIES, BUDGETS, "resourcequotas", "limitranges"),
}
"""The kinds in that command of which an export may have no objects."""
_END_OF_THE_GUIDE = frozenset(("controllerrevisions.apps", *WEBHOOKS, "events"))
"""The last kinds in that command, which people often leave out. An object of one shows that none was."""


class Coverage(NamedTuple):
    """Where an object that the export lacks is missing, and where it is only unknown."""

    resources: frozenset[str]
    """The resources that the export has asked for."""
    places: frozenset[tuple[str, str]]
    """Each resource with the namespaces in which it has an object. The namespace is "" for a cluster-scoped one."""
    namespaces: tuple[str, ...]
    """The namespaces of which the export has any object, in alphabetical order."""
    has_all_namespaces: bool
    """Whether the export shows that it has every namespace."""
    lacks_namespaces: bool
    """Whether it shows that it has only some. An export without Namespace objects may show neither."""
    damaged: frozenset[str]
    """The resources of which an invalid object was left out."""
    assumed_empty: frozenset[str]
    """The resources that count as asked for only because the export has the other kinds of the guide's command."""
    partial: frozenset[str]
    """The resources that kubectl could not read everywhere. They are known only where the export has objects."""
    is_whole_cluster: bool = False
    """Whether the objects are the start of a task. There is then no real cluster that could have more."""

    def knows(self, resource: str, namespace: str = "") -> bool:
        """Return whether an object of *resource* that the export lacks does not exist in *namespace*."""
        return (resource, namespace) in self.places

    def covers(self, resource: str, namespace: str = "") -> bool:
        """Return whether the export has asked for *resource*, in *namespace* if one is given."""
        return self._has_read(resource, namespace) and (
            not namespace or not self.lacks_namespaces or namespace in self.namespaces
        )

    def _has_read(self, resource: str, namespace: str) -> bool:
        if resource in self.partial:
            return self.knows(resource, namespace) or self.knows(resource)
        return resource in self.resources

    def assumes_none(self, resource: str) -> bool:
        """Return whether it is only an assumption that the real cluster has no objects of *resource*."""
        return resource in self.assumed_empty and not self.is_whole_cluster

    def unknown_in(self, namespace: str, *resources: str) -> Unknown | None:
        """Return why a result is unknown that depends on all objects of *resources* in *namespace*, or None.

        The namespace is "" for cluster-scoped resources.
        """
        if self.is_whole_cluster:
            return None
        if absent := tuple(resource for resource in resources if not self._has_read(resource, namespace)):
            return Unknown("kinds not exported", absent, namespace)
        if not self.covers(resources[0], namespace):
            return Unknown("namespaces not exported", _namespaced(resources), namespace)
        invalid = tuple(resource for resource in resources if resource in self.damaged)
        return Unknown("invalid objects", invalid, namespace) if invalid else None

    def unknown_anywhere(self, *resources: str) -> Unknown | None:
        """Like `unknown_in`, for a result that depends on all namespaces."""
        unknown = self.unknown_in("", *resources)
        if unknown is None and self.lacks_namespaces and not self.is_whole_cluster:
            return Unknown("namespaces not exported", _namespaced(resources))
        return unknown

    def unknown_access(self, namespace: str) -> Unknown | None:
        """Return why the real cluster may allow more in *namespace*, or in the whole cluster if it is "", or None."""
        return self.unknown_in(namespace, *(NAMESPACED_RBAC if namespace else ()), *CLUSTER_RBAC)

    def unknown_escalation(self) -> Unknown | None:
        """Return why the real cluster may have further paths to cluster-admin, which can lead through any namespace."""
        return self.unknown_anywhere(*NAMESPACED_RBAC, *CLUSTER_RBAC, "serviceaccounts")


def _namespaced(resources: tuple[str, ...]) -> tuple[str, ...]:
    return tuple(resource for resource in resources if resource not in CLUSTER_RBAC)


def coverage_of(decoded: Decoded) -> Coverage:
    """Infer what was exported. kubectl does not record what it was asked for, so only the objects can tell."""
    objects = decoded.objects
    places = {(resource, namespace) for resource, keys in objects.items() for namespace, _ in keys}
    namespaces = sorted({namespace for _, namespace in places if namespace})
    # A namespace that is being deleted has lost its content.
    active = [namespace for namespace in objects.all("namespaces") if "deletionTimestamp" not in namespace["metadata"]]
    declared = [namespace["metadata"]["name"] for namespace in active]
    has_all = "kube-system" in declared and all(name in (*namespaces, *_OFTEN_EMPTY) for name in declared)
    resources = frozenset((*objects, *decoded.listed, *decoded.damaged))
    lacks_some = not has_all and _lacks_namespaces(decoded, namespaces, declared)
    assumed_empty = _assumed_empty(decoded, resources, lacks_some)
    return Coverage(
        resources | assumed_empty,
        frozenset(places),
        tuple(namespaces),
        has_all,
        lacks_some,
        decoded.damaged,
        assumed_empty,
        decoded.failed - decoded.listed,
    )


def _assumed_empty(decoded: Decoded, exported: frozenset[str], lacks_namespaces: bool) -> frozenset[str]:
    """Return the kinds of the guide's command that have no objects, if it was used and nothing shows that any exist."""
    asked = exported | decoded.failed
    is_by_the_guide = asked >= _SIGNS_OF_THE_GUIDE and (lacks_namespaces or asked >= _SIGNS_IN_ALL_NAMESPACES)
    if not is_by_the_guide or ANY_RESOURCE in decoded.failed:
        return frozenset()
    kinds = _OTHERS_OF_THE_GUIDE
    if not asked.isdisjoint(_END_OF_THE_GUIDE):
        kinds |= {*_END_OF_THE_GUIDE, "ingressclasses.networking.k8s.io"}
    mentioned = {plural for obj in decoded.objects.everything() for plural in _plurals_shown_by(obj)}
    return frozenset(resource for resource in kinds - asked if resource.partition(".")[0] not in mentioned)


def _plurals_shown_by(obj: Object) -> Iterator[str]:
    """Yield the resources, without their API groups, of which *obj* shows that the cluster has an object."""
    references = [*(obj["metadata"].get("ownerReferences") or ())]
    if obj["kind"] == "Event":
        references += filter(None, (obj.get("involvedObject"), obj.get("related")))
    for reference in references:
        group = reference.get("apiVersion", "").rpartition("/")[0]
        # A custom resource may have the name of a built-in kind, as Calico's NetworkPolicy has.
        if "." not in group or group.endswith(".k8s.io"):
            kind = reference.get("kind", "").lower()
            yield f"{kind}es" if kind.endswith("s") else f"{re.sub('y$', 'ie', kind)}s"
    if (obj["apiVersion"], obj["kind"]) == ("v1", "ResourceQuota"):
        for name, used in (get_path(obj, "status.used") or {}).items():
            if used != "0":
                yield name.removeprefix("count/").partition(".")[0]


def _lacks_namespaces(decoded: Decoded, used: list[str], declared: list[str]) -> bool:
    """Return whether an export lacks what `-A` would have printed. *used* are the namespaces that have objects."""
    objects = decoded.objects
    # Each namespace has a ServiceAccount, and the namespace default has the Service of the API server.
    if objects.get("serviceaccounts") and not {*declared, "default", "kube-system"} <= set(used):
        return True
    if objects.get("services"):
        return objects.find("services", "kubernetes", "default") is None
    return len(used) <= 1


def listing(names: Iterable[str], limit: int = 4) -> str:
    """Join names as in "a, b and c", or "a, b, c, d and 3 more"."""
    *first, last = unique = list(dict.fromkeys(names))
    if len(unique) > limit + 1:
        first, last = unique[:limit], f"{len(unique) - limit} more"
    return f"{', '.join(first)} and {last}" if first else last
