"""Volume attachment: which volumes need it, and when it is exclusive to one node.

Sources: kubernetes pkg/controller/volume/attachdetach/reconciler/reconciler.go, pkg/volume/util/util.go
IsMultiAttachAllowed, pkg/volume/csi/csi_attacher.go getAttachmentName
"""

from collections.abc import Iterable, Iterator
from hashlib import sha256
from typing import NamedTuple, Protocol

from k8scourse.kube.component_helpers.pod_references import claim_name
from k8scourse.kube.machinery.objects import Object, is_controlled_by
from k8scourse.kube.storage.migration import Disk, csi_disk, inline_volume
from k8scourse.kube.storage.topology import registration
from k8scourse.kube.storage.well_known import CLAIMS, CSI_NODES, DRIVERS, VOLUMES

MULTI_NODE_MODES = frozenset({"ReadWriteMany", "ReadOnlyMany"})


class Objects(Protocol):
    """Read access to cached cluster objects."""

    def get(self, resource: str, name: str, namespace: str = "") -> Object | None:
        """The object, or None."""
        ...


class Attachment(NamedTuple):
    """A disk that must be attached to a node before it can be mounted."""

    disk: Disk
    node: str
    volume: Object
    """A PersistentVolume that refers to the disk. There may be others."""
    is_inline: bool
    """Whether the volume was synthesized from an inline source in the pod."""

    @property
    def name(self) -> str:
        """The name of the VolumeAttachment."""
        driver, handle = self.disk
        return f"csi-{sha256(f'{handle}{driver}{self.node}'.encode()).hexdigest()}"

    @property
    def is_exclusive(self) -> bool:
        """Whether the disk can be attached to only one node at a time."""
        spec = self.volume["spec"]
        # The in-tree GCE plugin treated ReadWriteMany as single-writer (gce_pd.go backwardCompatibleAccessModes).
        if "gcePersistentDisk" in spec:
            return set(spec["accessModes"]) != {"ReadOnlyMany"}
        return MULTI_NODE_MODES.isdisjoint(spec["accessModes"])

    def as_object(self) -> Object:
        """Build the VolumeAttachment object."""
        volume = self.volume
        stored = {"persistentVolumeName": volume["metadata"]["name"]}
        source = {"inlineVolumeSpec": volume["spec"]} if self.is_inline else stored
        return {
            "metadata": {"name": self.name},
            "spec": {"attacher": self.disk[0], "nodeName": self.node, "source": source},
        }


def attachments_of(pod: Object, objects: Objects, volumes: Iterable[Object]) -> Iterator[Attachment]:
    """Yield the attachments that a bound *pod* needs for *volumes*. File shares and local volumes need none."""
    node = pod["spec"]["nodeName"]
    for source in volumes:
        name = claim_name(pod, source)
        volume = inline_volume(source) if name is None else _bound_volume(pod, source, name, objects)
        if volume is None or (disk := csi_disk(volume)) is None or not needs_attaching(disk, objects):
            continue
        is_in_tree = name is None or "csi" not in volume["spec"]
        if not is_in_tree or registration(objects.get(CSI_NODES, node), disk[0]):
            yield Attachment(disk, node, volume, is_inline=name is None)


def _bound_volume(pod: Object, source: Object, name: str, objects: Objects) -> Object | None:
    """Return the volume bound to claim *name* if the pod may use it (util.go CreateVolumeSpec)."""
    claim = objects.get(CLAIMS, name, pod["metadata"]["namespace"])
    if claim is None or claim["status"].get("phase") != "Bound":
        return None
    if "ephemeral" in source and not is_controlled_by(claim, pod["metadata"]["uid"]):
        return None
    return objects.get(VOLUMES, claim["spec"].get("volumeName", ""))


def needs_attaching(disk: Disk, objects: Objects) -> bool:
    """Return whether the disk's driver requires attachment (CSIDriver spec.attachRequired, default true)."""
    driver = objects.get(DRIVERS, disk[0])
    return driver is None or driver["spec"].get("attachRequired") is not False


def attached_disk(attachment: Object, objects: Objects) -> Disk | None:
    """Return a VolumeAttachment's disk, or None if its volume does not exist."""
    source = attachment["spec"]["source"]
    if "inlineVolumeSpec" in source:
        return csi_disk({"metadata": {}, "spec": source["inlineVolumeSpec"]})
    volume = objects.get(VOLUMES, source["persistentVolumeName"])
    return None if volume is None else csi_disk(volume)
