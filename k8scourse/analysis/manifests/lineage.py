"""Tracing of a pod through its owner references to the pod template in the user's manifest."""

from collections.abc import Iterator, Mapping, Sequence
from typing import TYPE_CHECKING, Any

from k8scourse.cluster.origins import Reference, SourceLocation
from k8scourse.kube.kinds.registry import UnknownResourceError
from k8scourse.kube.machinery.error_locations import position_of
from k8scourse.kube.machinery.fieldpath import Path, get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.yaml import Document

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster


TEMPLATES: Mapping[str, Path] = {
    "DaemonSet": ("spec", "template"),
    "Deployment": ("spec", "template"),
    "Job": ("spec", "template"),
    "ReplicaSet": ("spec", "template"),
    "ReplicationController": ("spec", "template"),
    "StatefulSet": ("spec", "template"),
    "CronJob": ("spec", "jobTemplate", "spec", "template"),
    "Pod": (),
}
"""The path of the pod template for each kind."""


def reference(obj: Mapping[str, Any]) -> Reference:
    """Return the (kind, namespace, name) of an object."""
    metadata = obj["metadata"]
    return obj["kind"], metadata.get("namespace", ""), metadata["name"]


def title(ref: Reference) -> str:
    """Format a reference, for example ``pod default/web`` or ``node n1``."""
    kind, namespace, name = ref
    return f"{kind.lower() if kind in ('Pod', 'Node') else kind} {namespace}/{name}".replace(" /", " ")


def lineage(cluster: BaseCluster, obj: Object) -> list[Object]:
    """Return *obj* followed by its chain of existing controllers, up to where it forms a cycle."""
    found = [obj]
    while True:
        owners = found[-1]["metadata"].get("ownerReferences") or ()
        owner = next((one for one in owners if one.get("controller")), None)
        parent = owner and find_owner(cluster, owner, found[-1]["metadata"].get("namespace", ""))
        if not parent or reference(parent) in map(reference, found):
            return found
        found.append(parent)


def find_owner(cluster: BaseCluster, owner: Mapping[str, Any], namespace: str) -> Object | None:
    """Return the object that an owner reference in *namespace* refers to, or None."""
    try:
        resource = cluster.view.registry.kind(owner["apiVersion"], owner["kind"])
    except UnknownResourceError:
        return None
    found = cluster.view.informers.get(resource.group_resource, owner["name"], namespace if resource.namespaced else "")
    return found if found and found["metadata"].get("uid") == owner["uid"] else None


def pod_field_location(cluster: BaseCluster, owner_chain: Sequence[Object], path: Path) -> SourceLocation | None:
    """Return the source location of a pod field in its top-level owner's manifest, or None without a manifest.

    A missing field resolves to the nearest enclosing field.
    """
    root = owner_chain[-1]
    document = cluster.view.origins.document(reference(root))
    if document is None:
        return None
    return location_in(document, (*TEMPLATES.get(root["kind"], ()), *path))


def location_in(document: Document, path: Path) -> SourceLocation:
    """Return the source location of *path* in *document*, or of the nearest enclosing field."""
    position = position_of(document.positions, path)
    return SourceLocation(document.source, position.line, position.column)


def owned_pods(cluster: BaseCluster, owner: Object) -> list[Object]:
    """Return the pods that a workload owns, directly or indirectly."""
    if owner["kind"] not in TEMPLATES or "namespace" not in owner["metadata"]:
        return []
    return list(cluster.view.informers.derived(_pods_by_owner, cluster).get(owner["metadata"]["uid"], ()))


def _pods_by_owner(cluster: BaseCluster) -> dict[str, list[Object]]:
    owned: dict[str, list[Object]] = {}
    ancestors: dict[str | None, list[Object]] = {}  # Replicas have the same controller, so they share the lookup.
    for pod, controller in cluster.view.informers.with_controller_uids("pods"):
        if controller not in ancestors:
            ancestors[controller] = lineage(cluster, pod)[1:]
        for owner in ancestors[controller]:
            owned.setdefault(owner["metadata"]["uid"], []).append(pod)
    return owned


def pod_templates(cluster: BaseCluster) -> Iterator[tuple[Object, Mapping[str, str]]]:
    """Yield each workload that has no controller with the labels of its pods, whether or not it has any now."""
    paths = {**TEMPLATES, "ScaledJob": ("spec", "jobTargetRef", "template")}
    for resource in (one for one in cluster.view.registry if one.namespaced and paths.get(one.kind)):
        for obj in cluster.view.informers.list(resource.group_resource):
            labels = get_path(obj, (*paths[resource.kind], "metadata", "labels"))
            if len(lineage(cluster, obj)) == 1:
                yield obj, labels if isinstance(labels, Mapping) else {}
