"""The CSI external-provisioner, which provisions volumes for claims and deletes released volumes.

Provisioners are not part of Kubernetes, and without one a claim stays Pending. One component simulates those of all
configured drivers. Local, static and in-tree volumes are handled elsewhere.

Sources: kubernetes-sigs/sig-storage-lib-external-provisioner controller/controller.go (shouldProvision, shouldDelete,
syncVolume), kubernetes-csi/external-provisioner pkg/controller
"""

from hashlib import sha256

from k8scourse.kube.client.events import EventRecorder
from k8scourse.kube.client.informers import Key, Object
from k8scourse.kube.component_helpers.storage_classes import class_of
from k8scourse.kube.controllers.csi_sidecar import CSISidecar
from k8scourse.kube.controllers.pvc_protection import with_finalizer, without_finalizer
from k8scourse.kube.machinery.duration import MINUTE, SECOND
from k8scourse.kube.machinery.objects import key_of
from k8scourse.kube.machinery.reasons import Code, reason_for
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.timestamps import parse_time
from k8scourse.kube.storage.objects import StorageObjects
from k8scourse.kube.storage.provisioning import (
    ProvisioningFailure,
    check_sidecar_requirements,
    driver_of,
    provisioned_volume,
    provisioner_of,
    source_disk,
)
from k8scourse.kube.storage.topology import registration, segment_of, segments
from k8scourse.kube.storage.well_known import (
    ATTACHMENTS,
    CLAIMS,
    CLASSES,
    CSI_NODES,
    PROVISIONER_FINALIZER,
    SELECTED_NODE,
    STORAGE_PROVISIONERS,
    VOLUMES,
)
from k8scourse.simulation.journal import Subject

PROVISIONING = 'External provisioner is provisioning volume for claim "{claim}"'
PROVISIONED = "Successfully provisioned volume {volume}"
FAILED = 'failed to provision volume with StorageClass "{name}": {error}'
NO_CSI_NODE = 'failed to get selected CSINode {node}: csinode.storage.k8s.io "{node}" not found'
MAX_RETRY_INTERVAL = 5 * MINUTE
"""The maximum delay between retries (--retry-interval-max)."""


class CSIProvisioner(CSISidecar):
    """Provisions and deletes volumes. Queue keys with a namespace are claims, and the others are volumes."""

    name = "csi-provisioner"

    def start(self) -> None:
        """Watch claims and volumes, and the attachments that a deletion waits for."""
        self.informers.subscribe(CLAIMS, self.name, "claim_changed")
        self.informers.subscribe(VOLUMES, self.name, "volume_changed")
        self.informers.subscribe(ATTACHMENTS, self.name, "attachment_changed")
        self.informers.subscribe(CLASSES, self.name, "class_changed")

    def class_changed(self, old: Object | None, new: Object | None) -> None:
        """Informer handler: retry the claims of a new class, because classes are fixed by recreating them."""
        if old is None and new is not None:
            for claim in self.informers.list(CLAIMS):
                if class_of(claim) == new["metadata"]["name"]:
                    self.claim_changed(None, claim)

    def claim_changed(self, old: Object | None, new: Object | None) -> None:
        """Informer handler: enqueue unbound claims assigned to one of these drivers."""
        # The binder selects the driver with the volume.kubernetes.io/storage-provisioner annotation.
        if new is not None and not new["spec"].get("volumeName") and _provisioner_of(new) in self.drivers:
            self.enqueue(key_of(new))

    def volume_changed(self, old: Object | None, new: Object | None) -> None:
        """Informer handler: enqueue volumes that were released or whose reclaim policy changed."""
        if new is not None and provisioner_of(new) in self.drivers:
            phase = (new.get("status") or {}).get("phase")
            # The finalizer has to follow a changed policy.
            if phase in ("Released", "Failed") or _policy(new) != _policy(old or new):
                self.enqueue(("", new["metadata"]["name"]))

    def attachment_changed(self, old: Object | None, new: Object | None) -> None:
        """Informer handler: retry deleting a volume after it is detached."""
        name = old["spec"]["source"].get("persistentVolumeName") if old is not None and new is None else None
        if name is not None:
            self.volume_changed(None, self.informers.get(VOLUMES, name))

    def subject_for(self, key: Key) -> Subject:
        """Return the claim or the volume that a key names."""
        return "PersistentVolumeClaim" if key[0] else "PersistentVolume", *key

    def sync(self, key: Key) -> None:
        """Provision a volume for a claim, or reconcile an existing volume."""
        # Claims have a namespace, volumes do not.
        if key[0]:
            claim = self.informers.get(CLAIMS, key[1], key[0])
            if claim is not None:
                self._provision(claim)
            return
        volume = self.informers.get(VOLUMES, key[1])
        if volume is not None:
            self._sync_volume(volume)

    def _provision(self, claim: Object) -> None:
        storage_class = self.informers.get(CLASSES, class_of(claim))
        node = (claim["metadata"].get("annotations") or {}).get(SELECTED_NODE)
        if storage_class is None or claim["spec"].get("volumeName") or "deletionTimestamp" in claim["metadata"]:
            return
        # The scheduler has not chosen a node: the volume could end up in the wrong zone.
        if storage_class.get("volumeBindingMode") == "WaitForFirstConsumer" and node is None:
            return
        driver = driver_of(storage_class)
        if driver not in self.drivers:  # the class was recreated with another driver
            return
        recorder = self._recorder_of(driver)
        recorder.event(claim, "Normal", "Provisioning", PROVISIONING.format(claim="/".join(key_of(claim))))
        if node is not None and self._is_node_topology_missing(driver, node):
            text = FAILED.format(name=storage_class["metadata"]["name"], error=NO_CSI_NODE.format(node=node))
            recorder.event(claim, "Warning", "ProvisioningFailed", text)
            # Remove the selected node so that the scheduler can choose another (ProvisioningReschedule).
            rest = {name: value for name, value in claim["metadata"]["annotations"].items() if name != SELECTED_NODE}
            self.client.update(CLAIMS, {**claim, "metadata": {**claim["metadata"], "annotations": rest}})
            return
        if rejection := self.provisioning_error(claim, storage_class):
            text = FAILED.format(name=storage_class["metadata"]["name"], error=rejection.message)
            recorder.event(claim, "Warning", "ProvisioningFailed", text)
            self.wait(reason_for(claim, Code.PROVISIONING_FAILED, driver=driver, error=rejection.reason))
            # Keep the selected node, because another would not help. Waiting as long as the claim's age yields
            # exponential backoff.
            age = self.engine.now - parse_time(claim["metadata"]["creationTimestamp"])
            self.enqueue_after(key_of(claim), min(age + SECOND, MAX_RETRY_INTERVAL))
            return
        volume = self.make_volume(claim, storage_class, node)
        try:
            with self.because(reason_for(claim, Code.PROVISIONED, storage_class=class_of(claim), node=node)):
                self.client.create(VOLUMES, volume, fresh=True)
        except ApiError as error:
            # An earlier attempt succeeded.
            if error.status.get("reason") != "AlreadyExists":
                raise
            return
        if claim["spec"].get("dataSource") and (source := source_disk(claim, driver, self.informers.get)[0]):
            self.context.disks.clone(source, volume["spec"])
        recorder.event(claim, "Normal", "ProvisioningSucceeded", PROVISIONED.format(volume=volume["metadata"]["name"]))

    def _is_node_topology_missing(self, driver: str, node: str) -> bool:
        """Return whether the selected node has been deleted and the driver needs its topology."""
        if self.informers.get("nodes", node) or self.informers.get(CSI_NODES, node):
            return False
        return any(registration(other, driver).get("topologyKeys") for other in self.informers.list(CSI_NODES))

    def provisioning_error(self, claim: Object, storage_class: Object) -> ProvisioningFailure | None:
        """Return the reason that a claim cannot be provisioned, or None."""
        return check_sidecar_requirements(claim, storage_class, self.informers.get)

    def make_volume(self, claim: Object, storage_class: Object, node: str | None) -> Object:
        """Build the PersistentVolume for a claim. *node* is the selected node, if any."""
        # Derived from the UID so that retries are idempotent.
        handle = f"vol-{sha256(claim['metadata']['uid'].encode()).hexdigest()[:17]}"
        return provisioned_volume(claim, storage_class, handle, self._segment(claim, storage_class, node))

    def _segment(self, claim: Object, storage_class: Object, node: str | None) -> dict[str, str] | None:
        """Return the volume's topology segment: that of the selected node, or one derived from the claim's name."""
        if node is not None:
            found = self.informers.get("nodes", node)
            driver = driver_of(storage_class)
            return segment_of(found, self.informers.get(CSI_NODES, node), driver) if found is not None else None
        places = segments(storage_class, self.informers.list("nodes"), StorageObjects(self.informers.list(CSI_NODES)))
        # Hashing spreads volumes across segments deterministically.
        number = int(sha256("/".join(key_of(claim)).encode()).hexdigest(), 16)
        return places[number % len(places)] if places else None

    def _recorder_of(self, driver: str) -> EventRecorder:
        """Return an event recorder that reports under the driver's name."""
        if self.recorder.component != driver:
            self.recorder = EventRecorder(self.client, self.engine, driver)
        return self.recorder

    def attends(self, finalizer: str, obj: Object) -> bool:
        """Return whether this provisioner removes *finalizer* from *obj* once the disk is deleted."""
        return finalizer == PROVISIONER_FINALIZER and provisioner_of(obj) in self.drivers

    def _sync_volume(self, volume: Object) -> None:
        """Delete a released volume if its reclaim policy is Delete, and keep its finalizer in sync with the policy."""
        phase, deletes = (volume.get("status") or {}).get("phase"), _policy(volume) == "Delete"
        held = PROVISIONER_FINALIZER in (volume["metadata"].get("finalizers") or ())
        # Retain keeps the volume and its data for manual recovery.
        if phase == "Released" and deletes:
            name = volume["metadata"]["name"]
            # The driver cannot delete a disk that is in use.
            if any(
                one["spec"]["source"].get("persistentVolumeName") == name for one in self.informers.list(ATTACHMENTS)
            ):
                return
            self.context.disks.erase(volume["spec"])
            if "deletionTimestamp" not in volume["metadata"]:
                with self.because(reason_for(volume, Code.VOLUME_RECLAIMED)):
                    self.client.delete(VOLUMES, name)
            current = self.informers.get(VOLUMES, name)
            # The finalizer kept the object until its disk was deleted.
            if current is not None and PROVISIONER_FINALIZER in (current["metadata"].get("finalizers") or ()):
                self.client.update(VOLUMES, without_finalizer(current, PROVISIONER_FINALIZER))
        elif held and not deletes:
            self.client.update(VOLUMES, without_finalizer(volume, PROVISIONER_FINALIZER))
        # The volume predates the finalizer, or its policy used to be Retain.
        elif deletes and not held and "deletionTimestamp" not in volume["metadata"]:
            self.client.update(VOLUMES, with_finalizer(volume, PROVISIONER_FINALIZER))


def _provisioner_of(claim: Object) -> str:
    return (claim["metadata"].get("annotations") or {}).get(STORAGE_PROVISIONERS[1], "")


def _policy(volume: Object) -> str:
    return volume["spec"].get("persistentVolumeReclaimPolicy", "Retain")
