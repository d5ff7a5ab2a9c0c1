"""NodeVolumeLimits: enforces each CSI driver's per-node attachment limit."""

from collections import Counter
from collections.abc import Collection, Mapping

from k8scourse.kube.component_helpers.storage_classes import class_of
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.scheduler import messages
from k8scourse.kube.scheduler.framework import (
    SKIP,
    Code,
    CycleState,
    HintContext,
    Plugin,
    PluginScope,
    PreFilterResult,
    Status,
    interest,
)
from k8scourse.kube.scheduler.node_info import NodeInfo
from k8scourse.kube.scheduler.pod_info import PodInfo
from k8scourse.kube.storage.migration import Disk, csi_disk
from k8scourse.kube.storage.objects import StorageObjects
from k8scourse.kube.storage.provisioning import driver_of

_REJECTION = Status(Code.UNSCHEDULABLE, (messages.TOO_MANY_VOLUMES,), "NodeVolumeLimits")


def limits_of(csi_node: Object | None) -> dict[str, int]:
    """Return the attachment limit of each driver that has one."""
    # Drivers publish their limits in the CSINode when they register with the kubelet.
    drivers = ((csi_node or {}).get("spec") or {}).get("drivers") or ()
    counts = {driver["name"]: (driver.get("allocatable") or {}).get("count") for driver in drivers}
    return {name: count for name, count in counts.items() if count is not None}


def _disk_of(claim: Object, storage: StorageObjects) -> Disk | None:
    """Return the disk to attach for a claim. An unprovisioned volume counts against its class's driver."""
    volume = storage.volume(claim["spec"].get("volumeName", ""))
    if volume is not None:
        # Use the volume handle, because two claims can refer to the same attached disk.
        return csi_disk(volume)
    storage_class = storage.storage_class(class_of(claim))
    if storage_class is None:
        return None
    # An unprovisioned volume is identified by its claim.
    return driver_of(storage_class), f"{claim['metadata']['namespace']}/{claim['metadata']['name']}"


def _disks(pods: Collection[PodInfo], storage: StorageObjects) -> set[Disk]:
    claims = (storage.claim(pod.key[0], name) for pod in pods for name in pod.claims)
    inline = {disk for pod in pods for disk in pod.volumes.migrated}
    return inline | {disk for claim in claims if claim is not None and (disk := _disk_of(claim, storage)) is not None}


def _attached(node: str, storage: StorageObjects) -> set[Disk]:
    # Volumes that are still detaching count even though their pods are gone.
    found: set[Disk] = set()
    for attachment in storage.attachments_on(node):
        spec = attachment["spec"]
        volume = storage.volume(spec["source"].get("persistentVolumeName") or "")
        if volume is not None and volume["spec"].get("csi") is not None:
            found.add((spec["attacher"], volume["spec"]["csi"]["volumeHandle"]))
    return found


def _max_attachments(pod: PodInfo) -> int:
    """Return an upper bound on the number of attachments that a pod needs."""
    return len(pod.claims) + len(pod.volumes.migrated)


def _max_attachments_in_use(node: NodeInfo, storage: StorageObjects) -> int:
    """Return an upper bound on the number of attachments in use on a node."""
    stamp, count = storage.most_taken.get(node.name, (None, 0))
    if stamp is not node.stamp:
        claims = (storage.claim(pod.key[0], name) for pod in node.pods.values() for name in pod.claims)
        counted = {claim["spec"].get("volumeName") for claim in claims if claim is not None}
        sources = (one["spec"]["source"] for one in storage.attachments_on(node.name))
        left_behind = sum(source.get("persistentVolumeName") not in counted for source in sources)
        count = sum(map(_max_attachments, node.pods.values())) + left_behind
        storage.most_taken[node.name] = node.stamp, count
    return count


def _had_volumes(context: HintContext) -> bool:
    return bool(_max_attachments(context.old))


def _is_claim_of_pod(context: HintContext) -> bool:
    metadata = context.new["metadata"]
    return metadata["namespace"] == context.pod.key[0] and metadata["name"] in context.pod.claims


def _limit_increased(context: HintContext) -> bool:
    before: Mapping[str, int] = limits_of(context.old)
    return any(count > before.get(name, 0) for name, count in limits_of(context.new).items())


class NodeVolumeLimits(Plugin):
    """Source: kubernetes: plugins/nodevolumelimits."""

    name = "NodeVolumeLimits"
    reads = PluginScope.PODS
    filters = True
    reads_volumes = True
    interests = (
        interest("CSINode", "Add"),
        interest("CSINode", "Update", hint=_limit_increased),
        interest("Pod", "Delete", hint=_had_volumes),
        interest("PersistentVolumeClaim", "Add", hint=_is_claim_of_pod),
        interest("VolumeAttachment", "Delete"),
    )

    def pre_filter(self, state: CycleState, pod: PodInfo) -> PreFilterResult:
        """Skip pods without claims and disks."""
        return None if _max_attachments(pod) else SKIP

    def filter(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Status | None:
        """Reject a node on which a driver's attachment limit would be exceeded."""
        storage = state.snapshot.storage
        limits = limits_of(storage.csi_node(node.name))
        # Most drivers state no limit, and most nodes are far from it.
        if not limits or _max_attachments_in_use(node, storage) + _max_attachments(pod) <= min(limits.values()):
            return None
        there = _disks(node.pods.values(), storage)
        # Volumes that are already on the node need no new attachment.
        requested = Counter(driver for driver, _ in _disks([pod], storage) - there)
        used = Counter(driver for driver, _ in there | _attached(node.name, storage))
        too_many = any(
            driver in limits and used[driver] + count > limits[driver] for driver, count in requested.items()
        )
        return _REJECTION if too_many else None
