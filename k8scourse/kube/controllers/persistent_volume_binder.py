"""The PersistentVolume controller, which binds claims, requests provisioning and reclaims released volumes.

Source: pkg/controller/volume/persistentvolume/{pv_controller,pv_controller_base}.go
"""

from itertools import islice
from typing import Any, Self

from k8scourse.kube.client.component import ComponentContext
from k8scourse.kube.client.events import object_reference
from k8scourse.kube.client.informers import Key, Object
from k8scourse.kube.client.workqueue import Controller
from k8scourse.kube.component_helpers.pod_status import is_terminal
from k8scourse.kube.component_helpers.storage_classes import class_of, default_class, has_class
from k8scourse.kube.controllers.volume_reclaiming import deletion_error, is_deletable_by_controller, is_recyclable
from k8scourse.kube.machinery.objects import key_of
from k8scourse.kube.machinery.reasons import Code, reason_for, subject_of
from k8scourse.kube.machinery.timestamps import format_time
from k8scourse.kube.machinery.well_known import BIND_COMPLETED_ANNOTATION
from k8scourse.kube.storage.matching import (
    BindingRule,
    ClaimRefTarget,
    best_match,
    claim_ref_target,
    claim_requirements,
    requested_volume_obstacle,
    volume_properties,
)
from k8scourse.kube.storage.mismatches import mismatch_reason, passed_over
from k8scourse.kube.storage.provisioning import driver_of
from k8scourse.kube.storage.well_known import (
    BOUND_BY_CONTROLLER,
    CLAIMS,
    CLASSES,
    MIGRATED,
    MIGRATED_TO,
    NO_PROVISIONER,
    PROVISIONED_BY,
    SELECTED_NODE,
    STORAGE_PROVISIONERS,
    VOLUMES,
)
from k8scourse.simulation.journal import Subject

SYNC_PERIOD = 15_000_000_000
"""The resync interval (--pvclaimbinder-sync-period). Pending claims find new volumes only on a resync."""

NO_VOLUME = "no persistent volumes available for this claim and no storage class is set"
FIRST_CONSUMER = "waiting for first consumer to be created before binding"
WAIT_FOR_POD = "waiting for pod {names} to be scheduled"
WAIT_FOR_PODS = "waiting for pods {names} to be scheduled"
NO_CLASS = 'storageclass.storage.k8s.io "{name}" not found'
NO_PLUGIN = "no volume plugin matched name: {name}"
EXTERNAL = (
    "Waiting for a volume to be created either by the external provisioner '{name}' or manually by the system "
    "administrator. If volume creation is delayed, please verify that the provisioner is running and correctly "
    "registered."
)
MISMATCH = 'Cannot bind to requested volume "{name}": {reason}'
MISMATCHES = {
    BindingRule.DELETED: 'the volume is marked for deletion "{name}"',
    BindingRule.SIZE: "requested PV is too small",
    BindingRule.CLASS: "storageClassName does not match",
    BindingRule.ATTRIBUTES: "volumeAttributesClassName does not match",
    BindingRule.VOLUME_MODE: "incompatible volumeMode",
    BindingRule.ACCESS_MODES: "incompatible accessMode",
}
WRONG_MODE_OF_VOLUME = (
    'Cannot bind PersistentVolume to requested PersistentVolumeClaim "{name}" due to incompatible volumeMode.'
)
WRONG_MODE_OF_CLAIM = (
    'Cannot bind PersistentVolume "{name}" to requested PersistentVolumeClaim due to incompatible volumeMode.'
)
BOUND_TO_OTHER_CLAIM = 'volume "{name}" already bound to a different claim.'
LOST = "Bound claim has lost its PersistentVolume. Data on the volume is lost!"
LOST_REFERENCE = "Bound claim has lost reference to PersistentVolume. Data on the volume is lost!"
MISBOUND = "Two claims are bound to the same volume, this one is bound incorrectly"
IN_USE = "Volume is used by pods: {names}"
NO_RECYCLER = "No recycler plugin found for the volume!"
RECYCLED = "Volume recycled"
_MAX_ANNOUNCED = 50
"""Limits the cost of creating many volumes for many pending claims."""
_NO_CLAIM: Key = ("", "")
"""The index key for volumes without a claimRef."""
# The remaining in-tree volume plugins cannot provision volumes.
_IN_TREE = "kubernetes.io/"


class PersistentVolumeBinder(Controller):
    """Binds claims to volumes, and releases volumes whose claims were deleted.

    A key without a namespace identifies a volume; any other key identifies a claim.
    """

    name = "persistentvolume-binder-controller"
    user = "system:serviceaccount:kube-system:persistent-volume-binder"
    reporter = "persistentvolume-controller"
    resource = CLAIMS

    def __init__(self, context: ComponentContext) -> None:
        super().__init__(context)
        self._by_claim: dict[Key, dict[str, None]] = {}
        """Volume names indexed by claimRef. Unclaimed volumes are under the empty key."""
        self._missed: dict[str, frozenset[Key]] = {}
        """The claims waiting for each named volume that is missing or bound elsewhere."""

    def start(self) -> None:
        """Watch claims and volumes."""
        self.informers.subscribe(CLAIMS, self.name, "claim_changed")
        self.informers.subscribe(VOLUMES, self.name, "volume_changed")

    def copy_state(self, source: Self) -> None:
        """Copy the work queue and the volume indexes."""
        super().copy_state(source)
        self._by_claim = {key: names.copy() for key, names in source._by_claim.items()}
        self._missed = source._missed.copy()

    def claim_changed(self, old: Object | None, new: Object | None) -> None:
        """Enqueue a changed claim, or the volume of a deleted claim."""
        if new is not None:
            if self.engine.running != self.name:  # ignore the controller's own writes
                self.enqueue(key_of(new))
        elif old is not None and old["spec"].get("volumeName"):
            self.enqueue(("", old["spec"]["volumeName"]))

    def volume_changed(self, old: Object | None, new: Object | None) -> None:
        """Update the volume index and enqueue the volume, or the claim of a deleted volume."""
        for volume, is_there in ((old, False), (new, True)):
            if volume is None:
                continue
            names = self._by_claim.setdefault(_claim_of(volume), {})
            if is_there:
                names[volume["metadata"]["name"]] = None
            else:
                names.pop(volume["metadata"]["name"], None)
        if new is None and old is not None:
            if old["spec"].get("claimRef") is not None:
                self.enqueue(_claim_of(old))
        # Like the real controller, match claims to new volumes only on the periodic resync.
        elif new is not None and self.engine.running != self.name:
            self.enqueue(("", new["metadata"]["name"]))
            if old is not None and _uid_of_claim(old) is not None and old["spec"] != new["spec"]:
                self._schedule_resync(_claim_of(old))
            # Claims that name this volume have no resync scheduled yet.
            for claim in sorted(self._missed.pop(new["metadata"]["name"], ())):
                self._schedule_resync(claim)

    def subject_for(self, key: Key) -> Subject:
        """Return the claim or the volume that a key names."""
        return "PersistentVolumeClaim" if key[0] else "PersistentVolume", *key

    def sync(self, key: Key) -> None:
        """Reconcile one claim or volume."""
        if not key[0]:
            volume = self.informers.get(VOLUMES, key[1])
            if volume is not None:
                self._sync_volume(volume)
            return
        claim = self.informers.get(CLAIMS, key[1], key[0])
        if claim is None:
            return
        # Once bound, a claim never looks for another volume.
        if BIND_COMPLETED_ANNOTATION in (claim["metadata"].get("annotations") or {}):
            self._sync_bound(claim)
        elif claim["spec"].get("volumeName"):
            self._sync_requested(claim)
        else:
            self._sync_unbound(claim)

    def _schedule_resync(self, key: Key) -> None:
        """Enqueue a key for the next periodic resync."""
        # Like a real resync, this runs on a fixed schedule instead of 15 seconds from now.
        self.enqueue_after(key, SYNC_PERIOD - self.engine.now % SYNC_PERIOD)

    # claims

    def _sync_unbound(self, claim: Object) -> None:
        """Reconcile an unbound claim that does not name a volume."""
        delayed = self._is_delayed(claim)
        # Consider unclaimed volumes and those pre-bound to this claim.
        names = (*self._by_claim.get(_NO_CLAIM, ()), *self._by_claim.get(key_of(claim), ()))
        volumes = [volume for name in names if (volume := self.informers.get(VOLUMES, name)) is not None]
        decide = None if delayed else self.engine.decisions.get("choose_volume")
        volume = decide(claim, self.informers.list(VOLUMES)) if decide else best_match(claim, volumes, delayed=delayed)
        if volume is not None:
            # The provisioner and the scheduler give the claim's UID. A person usually gives only its name.
            code = Code.BOUND_AS_PREPARED if _uid_of_claim(volume) else Code.BOUND_AS_RESERVED
            self._bind(volume, claim, code if volume["spec"].get("claimRef") else Code.BOUND_AS_BEST_MATCH)
            return
        # The default class may have been created after the claim.
        if self._assign_default_class(claim):
            self.enqueue(key_of(claim))
            return
        # WaitForFirstConsumer: the scheduler chooses the node, and with it the volume.
        if delayed and SELECTED_NODE not in (claim["metadata"].get("annotations") or {}):
            self._record_waiting_event(claim)
            self._wait_for_consumer(claim, volumes)
        elif class_of(claim):
            self._request_provisioning(claim)
        else:
            self.recorder.event(claim, "Normal", "FailedBinding", NO_VOLUME)
            self._wait_unmatched(
                claim, Code.CLAIM_HAS_NO_CLASS, is_refused=has_class(claim), lacks_default=not has_class(claim)
            )
        self._schedule_resync(key_of(claim))

    def _wait_unmatched(self, claim: Object, code: Code, **facts: Any) -> None:
        """Give the reason why a claim gets no new volume, with those why the existing ones do not match."""
        self.wait(reason_for(claim, code, *passed_over(claim, self.informers.list(VOLUMES)), **facts))

    def _assign_default_class(self, claim: Object) -> bool:
        """Retroactively assign the default class and return whether the claim changed (assignDefaultStorageClass)."""

        def read(item: Object, key: str) -> str | None:
            return self.annotation("StorageClass", item, key)

        name = None if has_class(claim) else default_class(self.informers.list(CLASSES), read)
        if name is None:
            return False
        self.client.update(CLAIMS, {**claim, "spec": {**claim["spec"], "storageClassName": name}})
        return True

    def _is_delayed(self, claim: Object) -> bool:
        found = self.informers.get(CLASSES, class_of(claim)) if class_of(claim) else None
        return found is not None and found.get("volumeBindingMode") == "WaitForFirstConsumer"

    def _wait_for_consumer(self, claim: Object, volumes: list[Object]) -> None:
        name = class_of(claim)
        pods = [pod for pod in self.informers.pods_with_claim(*key_of(claim)) if not is_terminal(pod)]
        is_static = driver_of(self.informers.get(CLASSES, name) or {}) == NO_PROVISIONER
        if placed := [pod["metadata"]["name"] for pod in pods if pod["spec"].get("nodeName")]:
            self.wait(reason_for(claim, Code.CONSUMER_BYPASSED_SCHEDULER, pod=placed[0]))
        elif is_static and best_match(claim, volumes, delayed=False) is None:
            self._wait_unmatched(claim, Code.CLASS_IS_STATIC, storage_class=name)
        else:
            self.wait(reason_for(claim, Code.AWAITS_CONSUMER, awaits=map(subject_of, pods), storage_class=name))

    def _record_waiting_event(self, claim: Object) -> None:
        users = self.informers.pods_with_claim(*key_of(claim))
        pods = [pod["metadata"]["name"] for pod in users if not pod["spec"].get("nodeName") and not is_terminal(pod)]
        if not pods:
            self.recorder.event(claim, "Normal", "WaitForFirstConsumer", FIRST_CONSUMER)
            return
        text = WAIT_FOR_PODS if len(pods) > 1 else WAIT_FOR_POD
        self.recorder.event(claim, "Normal", "WaitForPodScheduled", text.format(names=",".join(pods)))

    def _request_provisioning(self, claim: Object) -> None:
        """Annotate the claim with the name of the external provisioner that should create its volume."""
        name = class_of(claim)
        found = self.informers.get(CLASSES, name)
        driver = driver_of(found) if found is not None else ""
        if found is None or driver.startswith(_IN_TREE):
            text = NO_CLASS.format(name=name) if found is None else NO_PLUGIN.format(name=driver)
            self.recorder.event(claim, "Warning", "ProvisioningFailed", text)
            code = Code.CLASS_IS_STATIC
            if found is None:
                # A class of static volumes needs no StorageClass object, so its absence is not the problem.
                has_volumes = any(class_of(volume) == name for volume in self.informers.list(VOLUMES))
                code = Code.STATIC_VOLUMES_UNFIT if has_volumes else Code.CLASS_MISSING
            self._wait_unmatched(claim, code, storage_class=name)
            return
        annotations = claim["metadata"].get("annotations") or {}
        desired: dict[str, str] = dict.fromkeys(STORAGE_PROVISIONERS, driver)
        if any(annotations.get(one) != value for one, value in desired.items()):
            # Two annotations with the same content: the older name is still read by some drivers.
            claim = self.client.update(CLAIMS, _with_annotations(claim, desired))
        self.recorder.event(claim, "Normal", "ExternalProvisioning", EXTERNAL.format(name=driver))
        self.wait(reason_for(claim, Code.AWAITS_PROVISIONER, driver=driver, storage_class=name))

    def _sync_requested(self, claim: Object) -> None:
        """Reconcile an unbound claim that names a volume."""
        name = claim["spec"]["volumeName"]
        volume = self.informers.get(VOLUMES, name)
        if volume is None:
            # Record no event, because the volume may be created later.
            self._wait_for_volume(name, claim)
            self.wait(reason_for(claim, Code.NAMED_VOLUME_MISSING, volume=name))
            return
        obstacle = requested_volume_obstacle(volume, claim)
        if obstacle is None:
            self._bind(volume, claim, Code.BOUND_BY_NAME)
            return
        self.wait(reason_for(claim, Code.NAMED_VOLUME_UNFIT, mismatch_reason(obstacle, volume, claim), volume=name))
        if obstacle is BindingRule.CLAIMED:
            self.recorder.event(claim, "Warning", "FailedBinding", BOUND_TO_OTHER_CLAIM.format(name=name))
        else:
            text = MISMATCH.format(name=name, reason=MISMATCHES[obstacle].format(name=name))
            self.recorder.event(claim, "Warning", "VolumeMismatch", text)
        self._schedule_resync(key_of(claim))

    def _sync_bound(self, claim: Object) -> None:
        """Reconcile a claim that has been bound."""
        name = claim["spec"].get("volumeName")
        volume = self.informers.get(VOLUMES, name) if name else None
        if volume is None:
            self._mark_lost(claim, "ClaimLost", LOST if name else LOST_REFERENCE)
            self._wait_for_volume(name or "", claim)
            self.wait(reason_for(claim, Code.VOLUME_LOST, volume=name))
        # A volume that lost its claimRef is bound again.
        elif volume["spec"].get("claimRef") is None or _uid_of_claim(volume) == claim["metadata"]["uid"]:
            self._bind(volume, claim, Code.BOUND_BY_NAME)
        else:
            self.wait(
                reason_for(
                    claim, Code.NAMED_VOLUME_UNFIT, mismatch_reason(BindingRule.CLAIMED, volume, claim), volume=name
                )
            )
            self._mark_lost(claim, "ClaimMisbound", MISBOUND)
            self._wait_for_volume(name, claim)

    def _mark_lost(self, claim: Object, reason: str, text: str) -> None:
        status = claim.get("status") or {}
        if status.get("phase") == "Lost":
            return
        of_volume = ("accessModes", "capacity", "currentVolumeAttributesClassName")
        kept = {name: value for name, value in status.items() if name not in of_volume}
        self.client.update_status(CLAIMS, {**claim, "status": {**kept, "phase": "Lost"}})
        self.recorder.event(claim, "Warning", reason, text)

    def _bind(self, volume: Object, claim: Object, code: Code) -> None:
        """Bind a volume and a claim, updating the spec and status of each only where needed."""
        volume = self._point_to_claim(volume, claim)
        volume = self._set_phase(volume, "Bound")
        # The four writes are idempotent and ordered, so the next sync can resume after a failure.
        metadata, spec = claim["metadata"], claim["spec"]
        annotations = metadata.get("annotations") or {}
        name = volume["metadata"]["name"]
        if spec.get("volumeName") != name:
            # Record that the controller made this binding and may therefore undo it.
            claim = _with_annotations({**claim, "spec": {**spec, "volumeName": name}}, {BOUND_BY_CONTROLLER: "yes"})
        if BIND_COMPLETED_ANNOTATION not in annotations or claim["spec"] is not spec:
            claim = self.client.update(CLAIMS, _with_annotations(claim, {BIND_COMPLETED_ANNOTATION: "yes"}))
        status = claim.get("status") or {}
        desired: dict[str, Any] = {**status, "phase": "Bound", "accessModes": volume["spec"]["accessModes"]}
        # Capacity is copied only at binding time; the resizer updates it later (csi_resizer.py).
        if status.get("phase") != "Bound":
            desired["capacity"] = volume["spec"]["capacity"]
            if status.get("phase") != "Lost" and volume["spec"].get("volumeAttributesClassName") is not None:
                desired["currentVolumeAttributesClassName"] = volume["spec"]["volumeAttributesClassName"]
        if desired != status:
            with self.because(reason_for(claim, code, volume=name)):
                self.client.update_status(CLAIMS, {**claim, "status": desired})

    def _point_to_claim(self, volume: Object, claim: Object) -> Object:
        reference = volume["spec"].get("claimRef") or {}
        if reference.get("uid") == claim["metadata"]["uid"]:
            return volume
        changed = {**volume, "spec": {**volume["spec"], "claimRef": object_reference(claim)}}
        # A volume pre-bound by a user is not annotated, so it keeps its reservation.
        if claim_ref_target(volume, claim) is not ClaimRefTarget.THIS:
            changed = _with_annotations(changed, {BOUND_BY_CONTROLLER: "yes"})
        return self.client.update(VOLUMES, changed)

    # volumes

    def _sync_volume(self, volume: Object) -> None:
        annotations = volume["metadata"].get("annotations") or {}
        csi_driver = MIGRATED.get(annotations.get(PROVISIONED_BY, ""))
        if csi_driver is not None and annotations.get(MIGRATED_TO) != csi_driver:
            volume = self.client.update(VOLUMES, _with_annotations(volume, {MIGRATED_TO: csi_driver}))
        reference = volume["spec"].get("claimRef")
        if reference is None or not reference.get("uid"):
            self._announce(self._set_phase(volume, "Available"))
            return
        namespace, name = _claim_of(volume)
        claim = self.informers.get(CLAIMS, name, namespace)
        # The claim was deleted. A recreated claim must not receive the old data.
        if claim is None or claim["metadata"]["uid"] != reference["uid"]:
            self._release(volume)
        elif claim["spec"].get("volumeName") == volume["metadata"]["name"]:
            self._set_phase(volume, "Bound")
        # The volume points at the claim, the claim does not point back yet.
        elif not claim["spec"].get("volumeName"):
            if claim_requirements(claim).volume_mode != volume_properties(volume).volume_mode:
                self._record_mode_mismatch(volume, claim)
            else:
                self.enqueue(key_of(claim))
        # The volume was provisioned for a claim that is now bound to another volume.
        elif PROVISIONED_BY in (volume["metadata"].get("annotations") or {}) and _policy(volume) == "Delete":
            self._release(volume)
        else:
            self._unbind(volume)

    def _announce(self, volume: Object) -> None:
        """Correct the reasons of the claims that have found no volume, and will find this one at their resync."""
        for namespace, name in islice(self._timers, _MAX_ANNOUNCED):
            claim = self.informers.get(CLAIMS, name, namespace)
            if claim is None or (claim.get("status") or {}).get("phase") != "Pending":
                continue
            if claim["spec"].get("volumeName"):
                is_match = requested_volume_obstacle(volume, claim) is None
            else:
                is_match = best_match(claim, [volume], delayed=self._is_delayed(claim)) is not None
            if is_match:
                self.set_open(
                    subject_of(claim), reason_for(claim, Code.AWAITS_RESYNC, volume=volume["metadata"]["name"])
                )

    def _record_mode_mismatch(self, volume: Object, claim: Object) -> None:
        """Record a volumeMode mismatch event on both the volume and the claim."""
        text = WRONG_MODE_OF_VOLUME.format(name=claim["metadata"]["name"])
        self.recorder.event(volume, "Warning", "VolumeMismatch", text)
        text = WRONG_MODE_OF_CLAIM.format(name=volume["metadata"]["name"])
        self.recorder.event(claim, "Warning", "VolumeMismatch", text)

    def _release(self, volume: Object) -> None:
        """Mark a volume as Released and apply its reclaim policy."""
        # Released and not Available: the data of the former claim is still there.
        claim = _claim_of(volume)[1]
        if (volume.get("status") or {}).get("phase") not in ("Released", "Failed"):
            with self.because(reason_for(volume, Code.CLAIM_GONE, claim=claim)):
                volume = self._set_phase(volume, "Released")
        if _policy(volume) == "Delete":
            self._delete(volume)
        elif _policy(volume) == "Recycle":
            self._recycle(volume)
        else:
            self.wait(reason_for(volume, Code.VOLUME_RETAINED, claim=claim))

    def _wait_for_volume(self, volume: str, claim: Object) -> None:
        self._missed[volume] = self._missed.get(volume, frozenset()) | {key_of(claim)}

    def _delete(self, volume: Object) -> None:
        text = deletion_error(volume)
        if is_deletable_by_controller(volume):
            self.context.disks.erase(volume["spec"])
            with self.because(reason_for(volume, Code.VOLUME_RECLAIMED)):
                self.client.delete(VOLUMES, volume["metadata"]["name"])
        elif text:
            self._fail(volume, "VolumeFailedDelete", text)
        else:
            self.wait(reason_for(volume, Code.AWAITS_DELETER))

    def _recycle(self, volume: Object) -> None:
        """Erase a volume and make it available again, once no pods use it."""
        namespace, name = _claim_of(volume)
        users = [
            f"{namespace}/{pod['metadata']['name']}"
            for pod in self.informers.pods_with_claim(namespace, name)
            if not is_terminal(pod)
        ]
        # If a new claim has the same name, the pods refer to that one.
        if users and self.informers.get(CLAIMS, name, namespace) is None:
            # Deleted claims can still be mounted by pods that are shutting down.
            self.recorder.event(volume, "Normal", "VolumeFailedRecycle", IN_USE.format(names=",".join(sorted(users))))
            self._schedule_resync(("", volume["metadata"]["name"]))
        elif not is_recyclable(volume):
            self._fail(volume, "VolumeFailedRecycle", NO_RECYCLER)
        else:
            self.context.disks.erase(volume["spec"])
            self.recorder.event(volume, "Normal", "VolumeRecycled", RECYCLED)
            # The Recycle policy is deprecated but still supported.
            self._unbind(volume)

    def _fail(self, volume: Object, reason: str, text: str) -> None:
        self.wait(reason_for(volume, Code.RECLAIM_FAILED, policy=_policy(volume), error=text))
        if (volume.get("status") or {}).get("phase") != "Failed":
            volume = self._set_phase(volume, "Failed", text)
            self.recorder.event(volume, "Warning", reason, text)

    def _unbind(self, volume: Object) -> None:
        """Make a volume available again, keeping the reservation if a user pre-bound it."""
        annotations = volume["metadata"].get("annotations") or {}
        spec = dict(volume["spec"])
        if BOUND_BY_CONTROLLER in annotations:
            del spec["claimRef"]
            rest = {name: value for name, value in annotations.items() if name != BOUND_BY_CONTROLLER}
            volume = {**volume, "metadata": {**volume["metadata"], "annotations": rest}}
        else:
            # Without the uid, the reservation holds for the next claim of that name.
            spec["claimRef"] = {name: value for name, value in spec["claimRef"].items() if name != "uid"}
        self._set_phase(self.client.update(VOLUMES, {**volume, "spec": spec}), "Available")

    def _set_phase(self, volume: Object, phase: str, message: str = "") -> Object:
        status = volume.get("status") or {}
        if status.get("phase") == phase:
            return volume
        # A phase change discards the previous message.
        changed = {"phase": phase, "lastPhaseTransitionTime": format_time(self.engine.now)}
        if message:
            changed["message"] = message
        return self.client.update_status(VOLUMES, {**volume, "status": changed})


def _claim_of(volume: Object) -> Key:
    """Return the key of a volume's claimRef, or an empty key."""
    reference = volume["spec"].get("claimRef")
    return _NO_CLAIM if reference is None else (reference.get("namespace", ""), reference.get("name", ""))


def _uid_of_claim(volume: Object) -> str | None:
    uid: str | None = (volume["spec"].get("claimRef") or {}).get("uid")
    return uid


def _policy(volume: Object) -> str:
    return volume["spec"].get("persistentVolumeReclaimPolicy", "Retain")


def _with_annotations(obj: Object, annotations: dict[str, str]) -> Object:
    metadata = obj["metadata"]
    return {**obj, "metadata": {**metadata, "annotations": {**(metadata.get("annotations") or {}), **annotations}}}
