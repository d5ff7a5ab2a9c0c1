"""The claims and inline disks that constrain a pod's placement.

These are separate from the shared pod traits because few pods have the same claims.
"""

from collections.abc import Mapping
from typing import Any, NamedTuple

from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.storage.migration import Disk, migrated_disk

DISKS: Mapping[str, tuple[str, ...]] = {
    "gcePersistentDisk": ("pdName",),
    "awsElasticBlockStore": ("volumeID",),
    "iscsi": ("iqn",),
    "rbd": ("pool", "image"),
}
"""Volume types that only one pod per node may write to, with the fields that identify the disk."""


class PodVolumes(NamedTuple):
    """The volumes of a pod that concern the scheduler."""

    named: tuple[str, ...] = ()
    """The claims that the pod names."""
    claims: tuple[str, ...] = ()
    """The named claims plus the claims generated for ephemeral volumes."""
    disks: tuple[tuple[str, Mapping[str, Any]], ...] = ()
    """The inline disks as (volume type, source)."""
    migrated: tuple[Disk, ...] = ()
    """The inline disks that count toward a CSI driver's attachment limit."""


NO_VOLUMES = PodVolumes()
"""The shared instance for pods without such volumes."""


def pod_volumes(pod: Object) -> PodVolumes:
    """Read the volumes of *pod*."""
    named: list[str] = []
    ephemeral: list[str] = []
    disks: list[tuple[str, Mapping[str, Any]]] = []
    migrated: list[Disk] = []
    for volume in pod["spec"].get("volumes") or ():
        if volume.get("persistentVolumeClaim"):
            named.append(volume["persistentVolumeClaim"]["claimName"])
        elif volume.get("ephemeral"):
            # The claim is named after pod and volume (component-helpers/storage/ephemeral).
            ephemeral.append(f"{pod['metadata']['name']}-{volume['name']}")
        else:
            disks += [(kind, volume[kind]) for kind in DISKS if volume.get(kind) is not None]
            migrated += filter(None, [migrated_disk(volume, {})])
    if not named and not ephemeral and not disks and not migrated:
        return NO_VOLUMES
    return PodVolumes(tuple(named), (*named, *ephemeral), tuple(disks), tuple(migrated))
