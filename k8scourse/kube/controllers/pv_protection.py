"""The PV protection controller, which delays the deletion of a volume while it is bound.

Source: pkg/controller/volume/pvprotection/pv_protection_controller.go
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
from k8scourse.kube.machinery.well_known import PV_PROTECTION_FINALIZER

VOLUMES = "persistentvolumes"


class PersistentVolumeProtectionController(Controller):
    """Removes the protection finalizer from deleted volumes that are no longer bound."""

    name = "persistentvolume-protection-controller"
    user = "system:serviceaccount:kube-system:pv-protection-controller"
    resource = VOLUMES
    kind = "PersistentVolume"

    def start(self) -> None:
        """Watch volumes."""
        self.informers.subscribe(VOLUMES, self.name, "volume_changed")

    def volume_changed(self, old: Object | None, new: Object | None) -> None:
        """Enqueue a volume whose finalizer may need to be added or removed."""
        if new is not None and (
            is_deletion_candidate(new, PV_PROTECTION_FINALIZER) or needs_finalizer(new, PV_PROTECTION_FINALIZER)
        ):
            self.enqueue(("", new["metadata"]["name"]))

    def sync(self, key: Key) -> None:
        """Remove the finalizer from a deleted, unbound volume, or add it if it is missing."""
        volume = self.informers.get(VOLUMES, key[1])
        if volume is None:
            return
        if is_deletion_candidate(volume, PV_PROTECTION_FINALIZER):
            if (volume.get("status") or {}).get("phase") != "Bound":
                self.client.update(VOLUMES, without_finalizer(volume, PV_PROTECTION_FINALIZER))
            else:
                self.wait(reason_for(volume, Code.VOLUME_IN_USE, claim=volume["spec"].get("claimRef", {}).get("name")))
        elif needs_finalizer(volume, PV_PROTECTION_FINALIZER):
            self.client.update(VOLUMES, with_finalizer(volume, PV_PROTECTION_FINALIZER))
