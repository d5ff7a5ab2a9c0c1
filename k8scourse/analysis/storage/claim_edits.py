"""Finds the smallest edits that let a PersistentVolumeClaim bind, given the existing volumes and classes."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from k8scourse.analysis.manifests.lineage import lineage, reference
from k8scourse.analysis.reasons.links import open_findings
from k8scourse.analysis.reasons.words import Severity
from k8scourse.analysis.suggestions.edits import ADD, CHANGE, DROP, Edit, smallest_first
from k8scourse.analysis.suggestions.search import EditSearchResult, Trial, search
from k8scourse.kube.component_helpers.storage_classes import class_of
from k8scourse.kube.controllers.csi_provisioner import CSIProvisioner
from k8scourse.kube.machinery.objects import Object, key_of
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.storage.provisioning import ProvisioningFailure, driver_of
from k8scourse.kube.storage.well_known import CLASSES, VOLUMES

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

MAX_ATTEMPTS = 40
BIND_TIMEOUT = "20s"
"""How long to wait for the PersistentVolume controller, which syncs every 15 seconds."""


def search_claim_edits(cluster: BaseCluster, claim: Object) -> EditSearchResult:
    """Search for edits to the manifest of *claim* that would let it bind."""
    edits = smallest_first(_candidate_edits(cluster, claim), claim, limit=MAX_ATTEMPTS)

    def try_edit(edited: Object) -> Trial | None:
        name, namespace = claim["metadata"]["name"], claim["metadata"]["namespace"]
        fork = cluster.fork()
        try:
            fork.delete("pvc", name, namespace=namespace)
            fork.create(edited)
            fork.run(BIND_TIMEOUT)
            now = fork.get("pvc", name, namespace=namespace)
        except ApiError:
            return None
        if (now.get("status") or {}).get("phase") != "Bound":
            storage_class = fork.view.informers.get(CLASSES, class_of(now))
            is_served = storage_class is not None and driver_of(storage_class) in running_drivers(fork)
            is_waiting = all(finding.severity is Severity.WAITING for finding in open_findings(fork, reference(now)))
            is_healthy = is_served and is_waiting and not provisioning_rejection(fork, now)
            return Trial(fork, f"claim {name} would be bound once a pod uses it") if is_healthy else None
        return Trial(fork, f"claim {name} would be bound to volume {now['spec']['volumeName']}")

    pods = cluster.view.informers.pods_with_claim(*key_of(claim))
    users = (reference(lineage(cluster, pod)[-1]) for pod in pods)
    return search(cluster, claim, edits, try_edit, [reference(claim), *users])


def _candidate_edits(cluster: BaseCluster, claim: Object) -> Iterator[Edit]:
    spec = claim["spec"]
    volumes, classes = cluster.view.informers.list(VOLUMES), cluster.view.informers.list(CLASSES)
    names = dict.fromkeys([class_of(one) for one in volumes] + [one["metadata"]["name"] for one in classes])
    for field in ("selector", "volumeName", "volumeMode", "storageClassName", "volumeAttributesClassName"):
        if field in spec:
            yield Edit(DROP, ("spec", field), spec[field])
    stored = cluster.get("pvc", claim["metadata"]["name"], namespace=claim["metadata"]["namespace"])
    if rejection := provisioning_rejection(cluster, stored):
        yield _set_field_edit(claim, ("spec", "accessModes"), ["ReadWriteOnce"])
        if rejection.size:
            yield _set_field_edit(claim, ("spec", "resources", "requests", "storage"), rejection.size)
    for name in names:
        yield _set_field_edit(claim, ("spec", "storageClassName"), name)
    for volume in volumes:
        yield _set_field_edit(claim, ("spec", "accessModes"), volume["spec"]["accessModes"])
        size = (volume["spec"].get("capacity") or {}).get("storage")
        yield _set_field_edit(claim, ("spec", "resources", "requests", "storage"), size)


def _set_field_edit(claim: Object, path: tuple[str, ...], value: object) -> Edit:
    old: object = claim
    for name in path:
        old = old.get(name) if isinstance(old, dict) else None  # pyright: ignore[reportUnknownMemberType, reportUnknownVariableType]
    return Edit(ADD if old is None else CHANGE, path, old, value)


def provisioning_rejection(cluster: BaseCluster, claim: Object) -> ProvisioningFailure | None:
    """Return why the provisioner of the claim's class rejects or would reject it, or None."""
    storage_class = cluster.view.informers.get(CLASSES, class_of(claim))
    for component in cluster.view.components:
        if storage_class and isinstance(component, CSIProvisioner) and driver_of(storage_class) in component.drivers:
            return component.provisioning_error(claim, storage_class)
    return None


def running_drivers(cluster: BaseCluster) -> set[str]:
    """Return the drivers that have a running provisioner."""
    found: set[str] = set()
    for component in cluster.view.components:
        found.update(getattr(component, "drivers", ()) if component.name.endswith("provisioner") else ())
    return found
