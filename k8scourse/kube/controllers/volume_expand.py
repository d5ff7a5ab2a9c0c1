"""The volume expand controller, which delegates expansion to the driver's external resizer.

Source: pkg/controller/volume/expand/expand_controller.go
"""

from k8scourse.kube.client.informers import Key, Object
from k8scourse.kube.client.workqueue import Controller
from k8scourse.kube.machinery.objects import key_of
from k8scourse.kube.storage.expansion import current_size, needs_expansion
from k8scourse.kube.storage.matching import requested_storage
from k8scourse.kube.storage.migration import migrated_disk
from k8scourse.kube.storage.well_known import CLAIMS, MIGRATED, STORAGE_RESIZER, VOLUMES

EXTERNAL_EXPANSION_MESSAGE = "waiting for an external controller to expand this PVC"
CSI_MIGRATION_MESSAGE = "CSI migration enabled for {plugin}; waiting for external resizer to expand the pvc"


class VolumeExpandController(Controller):
    """Records an event for claims that are waiting for expansion."""

    name = "persistentvolume-expander-controller"
    user = "system:serviceaccount:kube-system:expand-controller"
    reporter = "volume_expand"
    resource = CLAIMS

    def start(self) -> None:
        """Watch claims."""
        self.informers.subscribe(CLAIMS, self.name, "claim_changed")

    def claim_changed(self, old: Object | None, new: Object | None) -> None:
        """Informer handler: enqueue an undersized claim whose request or capacity has increased."""
        # A lowered request has already been reported.
        if (
            old
            and new
            and needs_expansion(new)
            and (requested_storage(new) > requested_storage(old) or current_size(new) > current_size(old))
        ):
            self.enqueue(key_of(new))

    def sync(self, key: Key) -> None:
        """Record that the claim is waiting for an external resizer."""
        claim = self.informers.get(CLAIMS, key[1], key[0])
        volume = claim and self.informers.get(VOLUMES, claim["spec"].get("volumeName", ""))
        if not claim or not volume or not needs_expansion(claim):
            return
        disk = migrated_disk(volume["spec"], {})
        if disk is None:
            self.recorder.event(claim, "Normal", "ExternalExpanding", EXTERNAL_EXPANSION_MESSAGE)
            return
        plugin = next(plugin for plugin, driver in MIGRATED.items() if driver == disk[0])
        self.recorder.event(claim, "Normal", "ExternalExpanding", CSI_MIGRATION_MESSAGE.format(plugin=plugin))
        # This controller has permission to write only the claim's status subresource.
        patch = {"metadata": {"annotations": {STORAGE_RESIZER: disk[0]}}}
        self.client.patch(CLAIMS, key[1], patch, key[0], subresource="status")
