"""The CSI external-resizer, which expands volumes and modifies their attributes.

The disk is expanded first, and its filesystem when a pod uses it (kube/kubelet/kubelet.py). An infeasible request can
be lowered again, but not below the volume's current size.

Source: kubernetes-csi/external-resizer pkg/controller/expand_and_recover.go, pkg/modifycontroller; KEP 1790, KEP 3751
"""

from k8scourse.kube.client.informers import Key, Object
from k8scourse.kube.controllers.csi_sidecar import CSISidecar
from k8scourse.kube.controllers.vac_protection import ATTRIBUTES_CLASSES
from k8scourse.kube.machinery.objects import key_of
from k8scourse.kube.machinery.quantity import parse_quantity
from k8scourse.kube.machinery.timestamps import format_time
from k8scourse.kube.storage.expansion import (
    CONTROLLER_IN_PROGRESS,
    CONTROLLER_INFEASIBLE,
    FILE_SYSTEM_PENDING,
    NODE_PENDING,
    RESIZING,
    needs_expansion,
    resize_state,
)
from k8scourse.kube.storage.matching import capacity, requested_storage
from k8scourse.kube.storage.migration import csi_disk
from k8scourse.kube.storage.well_known import CLAIMS, VOLUMES

MAX_VOLUME_SIZE = "16Ti"
"""The maximum volume size of the simulated drivers."""
RESIZE = "External resizer is resizing volume {volume}"
NEEDS_FILE_SYSTEM = "Require file system resize of volume on node"
FILE_SYSTEM_MESSAGE = "Waiting for user to (re-)start a pod to finish file system resize of volume on node."
FAILED = (
    'resize volume "{volume}" by resizer "{driver}" failed: rpc error: code = OutOfRange desc = '
    "Requested size {size} is larger than the maximum of {largest}"
)
MODIFY = "external resizer is modifying volume {claim} with vac {name}"
MODIFIED = "external resizer modified volume {claim} with vac {name} successfully"


class CSIResizer(CSISidecar):
    """Expands and modifies the volumes of its drivers."""

    name = "csi-resizer"
    reporter = "external-resizer"

    def start(self) -> None:
        """Watch claims and attributes classes."""
        self.informers.subscribe(CLAIMS, self.name, "claim_changed")
        self.informers.subscribe(ATTRIBUTES_CLASSES, self.name, "class_changed")

    def class_changed(self, old: Object | None, new: Object | None) -> None:
        """Informer handler: retry claims when a VolumeAttributesClass is created."""
        for claim in self.informers.list(CLAIMS) if old is None else ():
            self.claim_changed(None, claim)

    def claim_changed(self, old: Object | None, new: Object | None) -> None:
        """Informer handler: enqueue claims that request more storage or a different VolumeAttributesClass."""
        if new is not None and (needs_expansion(new) or _needs_modification(new)):
            self.enqueue(key_of(new))

    def sync(self, key: Key) -> None:
        """Expand or modify the volume of a claim."""
        claim = self.informers.get(CLAIMS, key[1], key[0])
        volume = self.informers.get(VOLUMES, claim["spec"].get("volumeName", "")) if claim is not None else None
        if claim is None or volume is None or (disk := csi_disk(volume)) is None or disk[0] not in self.drivers:
            return
        # Attributes first: a class may be needed for the new size.
        if _needs_modification(claim):
            claim, volume = self._modify(claim, volume)
        if needs_expansion(claim) and resize_state(claim) != NODE_PENDING:
            self._expand(claim, volume, disk[0])

    def _expand(self, claim: Object, volume: Object, driver: str) -> None:
        size, name = requested_storage(claim), volume["metadata"]["name"]
        if size > parse_quantity(MAX_VOLUME_SIZE):
            # Report this only once. The user must lower the request.
            if resize_state(claim) == CONTROLLER_INFEASIBLE and _allocated(claim) == str(size):
                return
            claim = self._report(claim, str(size), CONTROLLER_INFEASIBLE, RESIZING)
            text = FAILED.format(volume=name, driver=driver, size=size, largest=MAX_VOLUME_SIZE)
            self.recorder.event(claim, "Warning", "VolumeResizeFailed", text)
            return
        # Record each step in the status, so that a restarted resizer can resume.
        claim = self._report(claim, str(size), CONTROLLER_IN_PROGRESS, RESIZING)
        self.recorder.event(claim, "Normal", "Resizing", RESIZE.format(volume=name))
        # Disks never shrink, even if the request is lowered.
        if capacity(volume) < size:
            self.client.update(VOLUMES, {**volume, "spec": {**volume["spec"], "capacity": {"storage": str(size)}}})
        # The filesystem is expanded on the node once a pod uses the volume.
        self._report(claim, str(size), NODE_PENDING, FILE_SYSTEM_PENDING, FILE_SYSTEM_MESSAGE)
        self.recorder.event(claim, "Normal", "FileSystemResizeRequired", NEEDS_FILE_SYSTEM)

    def _report(self, claim: Object, size: str, state: str, condition: str, message: str = "") -> Object:
        """Write the resize progress to the claim's status."""
        made: Object = {"type": condition, "status": "True", "lastTransitionTime": format_time(self.engine.now)}
        if message:
            made["message"] = message
        status = {
            **claim["status"],
            "allocatedResources": {"storage": size},
            "allocatedResourceStatuses": {"storage": state},
            "conditions": [made],
        }
        return self.client.update_status(CLAIMS, {**claim, "status": status})

    def _modify(self, claim: Object, volume: Object) -> tuple[Object, Object]:
        """Apply a different VolumeAttributesClass to a volume in place."""
        name = claim["spec"]["volumeAttributesClassName"]
        # The claim waits until the class is created.
        if self.informers.get(ATTRIBUTES_CLASSES, name) is None:
            waits = {"modifyVolumeStatus": {"targetVolumeAttributesClassName": name, "status": "Pending"}}
            if not waits.items() <= claim["status"].items():
                self.recorder.event(claim, "Warning", "VolumeModifyFailed", f'VAC "{name}" does not exist.')
            return self.client.update_status(CLAIMS, {**claim, "status": {**claim["status"], **waits}}), volume
        about = {"claim": claim["metadata"]["name"], "name": name}
        self.recorder.event(claim, "Normal", "VolumeModify", MODIFY.format(**about))
        volume = self.client.update(VOLUMES, {**volume, "spec": {**volume["spec"], "volumeAttributesClassName": name}})
        status = {**claim["status"], "currentVolumeAttributesClassName": name}
        status.pop("modifyVolumeStatus", None)
        claim = self.client.update_status(CLAIMS, {**claim, "status": status})
        self.recorder.event(claim, "Normal", "VolumeModifySuccessful", MODIFIED.format(**about))
        return claim, volume


def _allocated(claim: Object) -> str:
    return str(parse_quantity((claim["status"].get("allocatedResources") or {}).get("storage", "0")))


def _needs_modification(claim: Object) -> bool:
    desired, status = claim["spec"].get("volumeAttributesClassName"), claim.get("status") or {}
    # Reverting from a nonexistent class also needs a sync, to clear the Pending status.
    is_other = desired != status.get("currentVolumeAttributesClassName") or "modifyVolumeStatus" in status
    return status.get("phase") == "Bound" and bool(desired) and is_other
