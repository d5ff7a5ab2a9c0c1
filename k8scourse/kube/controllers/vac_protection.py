"""Prevents the deletion of a VolumeAttributesClass while a volume or claim references it.

Source: pkg/controller/volume/vacprotection/vac_protection_controller.go
"""

from k8scourse.kube.client.informers import Key, Object
from k8scourse.kube.client.workqueue import Controller
from k8scourse.kube.controllers.pvc_protection import (
    is_deletion_candidate,
    needs_finalizer,
    with_finalizer,
    without_finalizer,
)
from k8scourse.kube.machinery.reasons import Code, reason_for
from k8scourse.kube.machinery.well_known import VAC_PROTECTION_FINALIZER
from k8scourse.kube.storage.well_known import CLAIMS, VOLUMES

ATTRIBUTES_CLASSES = "volumeattributesclasses.storage.k8s.io"


class VolumeAttributesClassProtectionController(Controller):
    """Removes the protection finalizer from unused classes."""

    name = "volumeattributesclass-protection-controller"
    user = "system:serviceaccount:kube-system:volumeattributesclass-protection-controller"
    resource = ATTRIBUTES_CLASSES
    kind = "VolumeAttributesClass"

    def start(self) -> None:
        """Watch classes, claims and volumes."""
        self.informers.subscribe(ATTRIBUTES_CLASSES, self.name, "class_changed")
        self.informers.subscribe(CLAIMS, self.name, "user_changed")
        self.informers.subscribe(VOLUMES, self.name, "user_changed")

    def class_changed(self, old: Object | None, new: Object | None) -> None:
        """Informer handler: enqueue a class that is terminating or lacks the finalizer."""
        if new is not None and (
            is_deletion_candidate(new, VAC_PROTECTION_FINALIZER) or needs_finalizer(new, VAC_PROTECTION_FINALIZER)
        ):
            self.enqueue(("", new["metadata"]["name"]))

    def user_changed(self, old: Object | None, new: Object | None) -> None:
        """Informer handler: recheck the classes that a claim or volume no longer references."""
        if not self.informers.has(ATTRIBUTES_CLASSES):
            return
        for name in _classes_of(old) - _classes_of(new):
            self.class_changed(None, self.informers.get(ATTRIBUTES_CLASSES, name))

    def sync(self, key: Key) -> None:
        """Remove the finalizer from an unused terminating class, or add it if it is missing."""
        found = self.informers.get(ATTRIBUTES_CLASSES, key[1])
        if found is None:
            return
        if is_deletion_candidate(found, VAC_PROTECTION_FINALIZER):
            users = (*self.informers.list(CLAIMS), *self.informers.list(VOLUMES))
            # This cluster-wide scan runs only when a class is being deleted.
            if names := [user["metadata"]["name"] for user in users if key[1] in _classes_of(user)]:
                self.wait(reason_for(found, Code.ATTRIBUTES_CLASS_IN_USE, users=names))
            else:
                self.client.update(ATTRIBUTES_CLASSES, without_finalizer(found, VAC_PROTECTION_FINALIZER))
        elif needs_finalizer(found, VAC_PROTECTION_FINALIZER):
            self.client.update(ATTRIBUTES_CLASSES, with_finalizer(found, VAC_PROTECTION_FINALIZER))


def _classes_of(obj: Object | None) -> set[str]:
    """Return the current, requested and target attributes classes of a claim or volume."""
    if obj is None:
        return set()
    status = obj.get("status") or {}
    names = (
        obj["spec"].get("volumeAttributesClassName"),
        status.get("currentVolumeAttributesClassName"),
        (status.get("modifyVolumeStatus") or {}).get("targetVolumeAttributesClassName"),
        # While a volume changes from one class to another, it needs both.
    )
    return {name for name in names if name}
