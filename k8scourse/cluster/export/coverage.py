"""What an export shows of its cluster, and what it leaves unknown."""

from collections.abc import Iterable
from typing import NamedTuple

from k8scourse.cluster.export.decoding import Decoded, LeftOut
from k8scourse.cluster.export.messages import ANY_RESOURCE, Place
from k8scourse.kube.apiserver.custom_resources.versions import DEFINITIONS
from k8scourse.kube.machinery.unknown import Unknown

BUDGETS = "poddisruptionbudgets.policy"
POLICIES = "networkpolicies.networking.k8s.io"
CLUSTER_RBAC = ("clusterroles.rbac.authorization.k8s.io", "clusterrolebindings.rbac.authorization.k8s.io")
NAMESPACED_RBAC = ("roles.rbac.authorization.k8s.io", "rolebindings.rbac.authorization.k8s.io")
WEBHOOKS = tuple(f"{kind}webhookconfigurations.admissionregistration.k8s.io" for kind in ("mutating", "validating"))

_OFTEN_EMPTY = ("default", "kube-node-lease", "kube-public")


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
    read: frozenset[Place]
    """The lists that kubectl has read in full, according to its log. Only this shows that a list is empty."""
    partial: frozenset[str]
    """The resources that kubectl has not read everywhere."""
    left_out: tuple[LeftOut, ...]
    """The objects that the export has, and the copy lacks."""
    is_whole_cluster: bool = False
    """Whether the objects are the start of a task. There is then no real cluster that could have more."""

    def knows(self, resource: str, namespace: str = "") -> bool:
        """Return whether an object of *resource* that the export lacks does not exist in *namespace*."""
        return self._lists(resource, namespace) and not self.unknown_object(resource, namespace)

    def _lists(self, resource: str, namespace: str) -> bool:
        return (resource, namespace) in self.places or not self.read.isdisjoint(((resource, namespace), (resource, "")))

    def unknown_object(self, resource: str, namespace: str = "", name: str = "") -> Unknown | None:
        """Return why a result is unknown that depends on an invalid object, in any namespace or of any name for ""."""
        for obj in self.left_out if resource in self.damaged and not self.is_whole_cluster else ():
            if obj.resource == resource and namespace in ("", obj.namespace) and name in ("", obj.name):
                return Unknown("invalid objects", (resource,), obj.namespace, str(obj))
        return None

    def unknown_kind(self, word: str, group: str) -> Unknown | None:
        """Return why the real cluster may serve a kind or a resource that the copy does not."""
        if self.is_whole_cluster:
            return None
        # The plural of a kind may change its last letter.
        was_left_out = any(not obj.resource and word.lower().startswith(obj.kind.lower()[:-1]) for obj in self.left_out)
        is_custom = "." in group and not group.endswith(".k8s.io") and not self.covers(DEFINITIONS)
        return Unknown("no definition", (word,), name=word) if was_left_out or is_custom else None

    def covers(self, resource: str, namespace: str = "") -> bool:
        """Return whether the export has asked for *resource*, in *namespace* if one is given."""
        return self._has_read(resource, namespace) and (
            not namespace or not self.lacks_namespaces or namespace in self.namespaces
        )

    def _has_read(self, resource: str, namespace: str) -> bool:
        if resource in self.partial:
            return self._lists(resource, namespace) or self._lists(resource, "")
        return resource in self.resources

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
        # A namespace does not limit the resources that have none.
        places = [(resource, "" if resource in CLUSTER_RBAC else namespace) for resource in resources]
        return next(filter(None, (self.unknown_object(*place) for place in places)), None)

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


def coverage_of(decoded: Decoded, logged: frozenset[Place]) -> Coverage:
    """Return what the objects show, and the lists that kubectl has *logged*."""
    objects = decoded.objects
    damaged = frozenset(obj.resource for obj in decoded.left_out if obj.resource)
    # A long list has several pages, and an error may be about a later one.
    read = frozenset(place for place in logged if decoded.failed.isdisjoint((place[0], ANY_RESOURCE)))
    places = {(resource, namespace) for resource, keys in objects.items() for namespace, _ in keys}
    namespaces = sorted({namespace for _, namespace in (*places, *read) if namespace})
    # A namespace that is being deleted has lost its content.
    active = [namespace for namespace in objects.all("namespaces") if "deletionTimestamp" not in namespace["metadata"]]
    declared = [namespace["metadata"]["name"] for namespace in active]
    has_content_of_all = "kube-system" in declared and all(name in (*namespaces, *_OFTEN_EMPTY) for name in declared)
    has_all = has_content_of_all or ("pods", "") in read
    lacks_some = not has_all and _lacks_namespaces(decoded, namespaces, declared)
    narrower = {resource for resource, _ in read if (resource, "") not in read and not lacks_some}
    return Coverage(
        frozenset((*objects, *decoded.listed, *damaged, *(resource for resource, _ in read))),
        frozenset(places),
        tuple(namespaces),
        has_all,
        lacks_some,
        damaged,
        read,
        (decoded.failed | narrower) - decoded.listed,
        decoded.left_out,
    )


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
