"""NodeVolumeLimits: a driver attaches only so many volumes to a node."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping

from k8scourse.component_helpers.storage_classes import class_of
from k8scourse.machinery.objects import Object
from k8scourse.scheduler import messages
from k8scourse.scheduler.framework import (
    SKIP,
    Code,
    CycleState,
    HintContext,
    Plugin,
    PreFilterResult,
    Reads,
    Status,
    interest,
)
from k8scourse.scheduler.node_info import NodeInfo
from k8scourse.scheduler.pod_info import PodInfo
from k8scourse.storage.objects import StorageObjects
from k8scourse.storage.provisioning import driver_of
from k8scourse.storage.well_known import MIGRATED

_REFUSAL = Status(Code.UNSCHEDULABLE, (messages.TOO_MANY_VOLUMES,), "NodeVolumeLimits")
Disk = tuple[str, str]
"""A driver, and its name for a volume (or the claim that will get one)."""
_IN_TREE = {
    "awsElasticBlockStore": ("aws-ebs", "volumeID"),
    "azureDisk": ("azure-disk", "diskURI"),
    "cinder": ("cinder", "volumeID"),
    "gcePersistentDisk": ("gce-pd", "pdName"),
    "portworxVolume": ("portworx-volume", "volumeID"),
}
"""Their plugin, and the field that names the disk (utils.go isCSIMigrationOn)."""


def limits_of(csi_node: Object | None) -> dict[str, int]:
    """How many volumes each driver can attach to a node; drivers without a limit are left out."""
    # Drivers say so in the CSINode when they register with the kubelet.
    drivers = ((csi_node or {}).get("spec") or {}).get("drivers") or ()
    counts = {driver["name"]: (driver.get("allocatable") or {}).get("count") for driver in drivers}
    return {name: count for name, count in counts.items() if count is not None}


def _migrated(spec: Object) -> Disk | None:
    """A disk of a kind that Kubernetes once attached itself counts for the driver that does it now."""
    for kind, (plugin, field) in _IN_TREE.items():
        if spec.get(kind) is not None:
            return MIGRATED[f"kubernetes.io/{plugin}"], spec[kind][field]
    return None


def _disk_of(claim: Object, storage: StorageObjects) -> Disk | None:
    """What will be attached for a claim; a volume that is still to be made counts by its class's driver."""
    volume = storage.volume(claim["spec"].get("volumeName", ""))
    if volume is not None:
        # By the driver's own name for it: two claims may lead to one volume, and it is attached once.
        source = volume["spec"].get("csi")
        return (source["driver"], source["volumeHandle"]) if source is not None else _migrated(volume["spec"])
    storage_class = storage.storage_class(class_of(claim))
    if storage_class is None:
        return None
    # A volume that does not exist yet is known by its claim.
    return driver_of(storage_class), f"{claim['metadata']['namespace']}/{claim['metadata']['name']}"


def _disks(pods: Iterable[PodInfo], storage: StorageObjects) -> set[Disk]:
    claims = (storage.claim(pod.key[0], name) for pod in pods for name in pod.claims)
    return {disk for claim in claims if claim is not None and (disk := _disk_of(claim, storage)) is not None}


def _attached(node: str, storage: StorageObjects) -> set[Disk]:
    # Volumes that are still attached count, although their pods have gone: detaching takes a while.
    found: set[Disk] = set()
    for attachment in storage.all("VolumeAttachment"):
        spec = attachment["spec"]
        volume = storage.volume(spec["source"].get("persistentVolumeName") or "") if spec["nodeName"] == node else None
        if volume is not None and volume["spec"].get("csi") is not None:
            found.add((spec["attacher"], volume["spec"]["csi"]["volumeHandle"]))
    return found


def _had_volumes(context: HintContext) -> bool:
    return bool(context.old.claims)


def _is_of_the_pod(context: HintContext) -> bool:
    metadata = context.new["metadata"]
    return metadata["namespace"] == context.pod.key[0] and metadata["name"] in context.pod.claims


def _takes_more(context: HintContext) -> bool:
    before: Mapping[str, int] = limits_of(context.old)
    return any(count > before.get(name, 0) for name, count in limits_of(context.new).items())


class NodeVolumeLimits(Plugin):
    """Source: kubernetes: plugins/nodevolumelimits."""

    name = "NodeVolumeLimits"
    reads = Reads.PODS
    filters = True
    reads_volumes = True
    interests = (
        interest("CSINode", "Add"),
        interest("CSINode", "Update", hint=_takes_more),
        interest("Pod", "Delete", hint=_had_volumes),
        interest("PersistentVolumeClaim", "Add", hint=_is_of_the_pod),
        interest("VolumeAttachment", "Delete"),
    )

    def pre_filter(self, state: CycleState, pod: PodInfo) -> PreFilterResult:
        """Skip pods without claims."""
        return None if pod.claims else SKIP

    def filter(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Status | None:
        """Refuse a node where a driver would have to attach more than it can."""
        storage = state.snapshot.storage
        limits = limits_of(storage.csi_node(node.name))
        # Most drivers state no limit.
        if not limits:
            return None
        there = _disks(node.pods.values(), storage)
        # Only what this pod adds: a volume that is there already takes no further place.
        wanted = Counter(driver for driver, _ in _disks([pod], storage) - there)
        used = Counter(driver for driver, _ in there | _attached(node.name, storage))
        too_many = any(driver in limits and used[driver] + count > limits[driver] for driver, count in wanted.items())
        return _REFUSAL if too_many else None
