"""The PVC protection controller, which delays the deletion of a claim while a scheduled pod uses it.

Source: pkg/controller/volume/pvcprotection/pvc_protection_controller.go
"""

from k8scourse.kube.client.informers import Key, Object
from k8scourse.kube.client.workqueue import Controller
from k8scourse.kube.component_helpers.pod_references import claim_names
from k8scourse.kube.machinery.objects import is_controlled_by
from k8scourse.kube.machinery.reasons import Code, reason_for
from k8scourse.kube.machinery.well_known import PVC_PROTECTION_FINALIZER

CLAIMS = "persistentvolumeclaims"


class PersistentVolumeClaimProtectionController(Controller):
    """Removes the protection finalizer from deleted claims that are no longer in use."""

    name = "persistentvolumeclaim-protection-controller"
    user = "system:serviceaccount:kube-system:pvc-protection-controller"
    resource = CLAIMS
    kind = "PersistentVolumeClaim"

    def start(self) -> None:
        """Watch claims and the pods that use them."""
        self.informers.subscribe(CLAIMS, self.name, "claim_changed")
        self.informers.subscribe("pods", self.name, "pod_changed")

    def claim_changed(self, old: Object | None, new: Object | None) -> None:
        """Enqueue a claim whose finalizer may need to be added or removed."""
        if new is not None and (
            is_deletion_candidate(new, PVC_PROTECTION_FINALIZER) or needs_finalizer(new, PVC_PROTECTION_FINALIZER)
        ):
            self.enqueue((new["metadata"]["namespace"], new["metadata"]["name"]))

    def pod_changed(self, old: Object | None, new: Object | None) -> None:
        """Recheck the claims of a changed or deleted pod."""
        # Either version works, because a pod's volumes are immutable.
        pod = new or old
        if pod is not None and self.informers.has(CLAIMS):
            for name in claim_names(pod):
                self.claim_changed(None, self.informers.get(CLAIMS, name, pod["metadata"]["namespace"]))

    def sync(self, key: Key) -> None:
        """Remove the finalizer from a deleted, unused claim, or add it if it is missing."""
        claim = self.informers.get(CLAIMS, key[1], key[0])
        if claim is None:
            return
        if is_deletion_candidate(claim, PVC_PROTECTION_FINALIZER):
            # A finished pod still protects its claim until the pod is deleted (podUsesPVCForDeletion).
            if users := [pod for pod in self.informers.pods_with_claim(*key) if pod_uses_claim(pod, claim)]:
                self.wait(reason_for(claim, Code.CLAIM_IN_USE, pods=[pod["metadata"]["name"] for pod in users]))
            else:
                self.client.update(CLAIMS, without_finalizer(claim, PVC_PROTECTION_FINALIZER))
        elif needs_finalizer(claim, PVC_PROTECTION_FINALIZER):
            self.client.update(CLAIMS, with_finalizer(claim, PVC_PROTECTION_FINALIZER))


def pod_uses_claim(pod: Object, claim: Object) -> bool:
    """Return whether a pod blocks the deletion of a claim. Unscheduled pods never do."""
    if not pod["spec"].get("nodeName"):
        return False
    name, metadata = claim["metadata"]["name"], pod["metadata"]
    for volume in pod["spec"].get("volumes") or ():
        if (volume.get("persistentVolumeClaim") or {}).get("claimName") == name:
            return True
        owned = volume.get("ephemeral") is not None and f"{metadata['name']}-{volume['name']}" == name
        # An ephemeral volume uses a claim only if the pod owns it.
        if owned and not _is_shut_down(pod) and is_controlled_by(claim, metadata["uid"]):
            return True
    return False


def _is_shut_down(pod: Object) -> bool:
    """Whether the kubelet is done with a pod, or it was deleted by force."""
    # The grace period is set to 0 just before the pod is removed.
    metadata = pod["metadata"]
    return "deletionTimestamp" in metadata and metadata.get("deletionGracePeriodSeconds") == 0


def is_deletion_candidate(obj: Object, finalizer: str) -> bool:
    """Whether an object is being deleted and held by *finalizer* (pkg/controller/volume/protectionutil)."""
    return "deletionTimestamp" in obj["metadata"] and finalizer in (obj["metadata"].get("finalizers") or ())


def needs_finalizer(obj: Object, finalizer: str) -> bool:
    """Return whether an object lacks *finalizer* and is not being deleted."""
    return "deletionTimestamp" not in obj["metadata"] and finalizer not in (obj["metadata"].get("finalizers") or ())


def without_finalizer(obj: Object, finalizer: str) -> Object:
    """Return a copy of the object without *finalizer*."""
    metadata = {**obj["metadata"], "finalizers": [one for one in obj["metadata"]["finalizers"] if one != finalizer]}
    # The API omits empty lists.
    if not metadata["finalizers"]:
        del metadata["finalizers"]
    return {**obj, "metadata": metadata}


def with_finalizer(obj: Object, finalizer: str) -> Object:
    """Return a copy of the object with *finalizer* appended."""
    finalizers = [*(obj["metadata"].get("finalizers") or ()), finalizer]
    return {**obj, "metadata": {**obj["metadata"], "finalizers": finalizers}}
