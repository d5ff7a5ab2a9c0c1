"""CSI migration: translation of in-tree volumes to CSI volumes.

Objects keep their in-tree fields and are translated when volumes are counted or attached.

Source: kubernetes staging/src/k8s.io/csi-translation-lib/plugins
"""

from collections.abc import Mapping
from typing import Any

from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.well_known import ZONE_LABEL
from k8scourse.kube.storage.well_known import MIGRATED

Disk = tuple[str, str]
"""A driver name and a volume handle."""

_IN_TREE = {
    "awsElasticBlockStore": ("aws-ebs", "volumeID"),
    "azureDisk": ("azure-disk", "diskURI"),
    "cinder": ("cinder", "volumeID"),
    "gcePersistentDisk": ("gce-pd", "pdName"),
    "portworxVolume": ("portworx-volume", "volumeID"),
}
"""The plugin name and disk ID field of each in-tree volume type."""
_OLD_ZONE_LABEL = "failure-domain.beta.kubernetes.io/zone"


def csi_disk(volume: Object) -> Disk | None:
    """Return the driver and handle of a PersistentVolume, or None if no CSI driver manages it."""
    source = volume["spec"].get("csi")
    if source is not None:
        return source["driver"], source["volumeHandle"]
    return migrated_disk(volume["spec"], volume["metadata"].get("labels") or {})


def migrated_disk(source: Mapping[str, Any], labels: Mapping[str, str]) -> Disk | None:
    """Translate the in-tree disk in *source*, a pod volume or the spec of a PersistentVolume with *labels*."""
    if _IN_TREE.keys().isdisjoint(source):
        return None
    kind = next(kind for kind in _IN_TREE if kind in source)
    plugin, field = _IN_TREE[kind]
    handle: str = source[kind][field]
    if kind == "awsElasticBlockStore" and handle.startswith("aws://"):  # aws://ZONE/vol-1
        handle = handle.rstrip("/").rpartition("/")[2]
    elif kind == "gcePersistentDisk":
        zones = (labels.get(_OLD_ZONE_LABEL) or labels.get(ZONE_LABEL) or "UNSPECIFIED").split("__")
        place = f"zones/{zones[0]}" if len(zones) == 1 else f"regions/{zones[0].rpartition('-')[0]}"
        handle = f"projects/UNSPECIFIED/{place}/disks/{handle}"
    return MIGRATED[f"kubernetes.io/{plugin}"], handle


def inline_volume(source: Object) -> Object | None:
    """Return a synthetic PersistentVolume for a pod's inline volume, or None if it is not an in-tree disk."""
    disk = migrated_disk(source, {})
    if disk is None:
        return None
    driver, handle = disk
    name = handle if "azureDisk" in source else f"{driver}-{handle.rpartition('/')[2]}"
    is_shared = any(source.get(kind, {}).get("readOnly") for kind in ("gcePersistentDisk", "portworxVolume"))
    modes = ["ReadOnlyMany" if is_shared else "ReadWriteOnce"]
    return {
        "metadata": {"name": name},
        "spec": {"accessModes": modes, "csi": {"driver": driver, "volumeHandle": handle}},
    }
