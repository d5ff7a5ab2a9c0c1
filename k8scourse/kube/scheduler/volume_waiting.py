"""The PreBind step of VolumeBinding: wait for a pod's volumes to be bound or provisioned.

Source: kubernetes: pkg/scheduler/framework/plugins/volumebinding/binder.go BindPodVolumes, checkBindings. A real
scheduler polls every second. This one rechecks when a claim changes.
"""

from dataclasses import dataclass, replace

from k8scourse.kube.client.client import Client
from k8scourse.kube.client.events import object_reference
from k8scourse.kube.machinery.objects import Object, ObjectKey, key_of
from k8scourse.kube.scheduler.queue import QueuedPod
from k8scourse.kube.storage.matching import ClaimRefTarget, claim_ref_target
from k8scourse.kube.storage.objects import StorageObjects
from k8scourse.kube.storage.placement import VolumePlacement, is_bound
from k8scourse.kube.storage.topology import can_access_volume
from k8scourse.kube.storage.well_known import BOUND_BY_CONTROLLER, CLAIMS, SELECTED_NODE, VOLUMES
from k8scourse.simulation.journal import Reason

# Stops an unresponsive provisioner from holding node capacity forever.
TIMEOUT = 600_000_000_000
"""How long (ns) a pod waits for its volumes (bindTimeoutSeconds)."""


@dataclass(slots=True)
class WaitingPod:
    """A pod that will be bound to *node* once its claims are."""

    queued: QueuedPod
    node: str
    reason: Reason
    """Why it goes to that node."""
    bindings: tuple[ObjectKey, ...]
    """Claims for which a volume was chosen."""
    provisions: tuple[ObjectKey, ...]
    """Claims whose volumes are being provisioned."""
    timer: int = 0
    """Handle of the timeout timer."""

    def copy(self) -> WaitingPod:
        """An independent copy."""
        return replace(self, queued=replace(self.queued))


def request_volumes(client: Client, placement: VolumePlacement, node: str) -> None:
    """Set claimRef on the chosen volumes and the selected node on claims to provision. May raise ApiError."""
    for claim, volume in placement.bindings:
        # Already reserved for this claim, including its UID.
        if claim_ref_target(volume, claim) is ClaimRefTarget.THIS and volume["spec"]["claimRef"].get("uid"):
            continue
        changed = {**volume, "spec": {**volume["spec"], "claimRef": object_reference(claim)}}
        # Lets the controller undo the binding when the claim is deleted.
        if claim_ref_target(volume, claim) is not ClaimRefTarget.THIS:
            changed = _with_annotation(changed, BOUND_BY_CONTROLLER, "yes")
        client.update(VOLUMES, changed)
    for claim in placement.provisions:
        if (claim["metadata"].get("annotations") or {}).get(SELECTED_NODE) != node:
            # The provisioner waits for this annotation to create the volume where the pod will run.
            client.update(CLAIMS, _with_annotation(claim, SELECTED_NODE, node))


def waiting_pod(queued: QueuedPod, node: str, reason: Reason, placement: VolumePlacement) -> WaitingPod:
    """Build the record for a pod that waits on *placement*."""
    bindings = tuple(key_of(claim) for claim, _ in placement.bindings)
    return WaitingPod(queued, node, reason, bindings, tuple(map(key_of, placement.provisions)))


def progress(waiting: WaitingPod, node: Object | None, storage: StorageObjects) -> bool | str:
    """Return whether all claims are bound, or an error message if binding on *node* has failed."""
    if node is None:
        return f'failed to get node "{waiting.node}": node "{waiting.node}" not found'
    done = True
    for key in (*waiting.bindings, *waiting.provisions):
        claim = storage.claim(*key)
        if claim is None:
            what = "binding" if key in waiting.bindings else "provisioning pvc"
            return f'failed to check {what}: persistentvolumeclaims "{key[0]}/{key[1]}" not found'
        chosen = (claim["metadata"].get("annotations") or {}).get(SELECTED_NODE)
        # The provisioner removes the annotation on failure, so that the scheduler tries another node.
        if key in waiting.provisions and chosen != waiting.node:
            return f'provisioning failed for PVC "{key[1]}"'
        volume = storage.volume(claim["spec"].get("volumeName", ""))
        if volume is not None and not can_access_volume(node, volume):
            name = volume["metadata"]["name"]
            return f'pv "{name}" node affinity doesn\'t match node "{waiting.node}": no matching NodeSelectorTerms'
        done = done and is_bound(claim)
    return done


def _with_annotation(obj: Object, key: str, value: str) -> Object:
    metadata = obj["metadata"]
    return {**obj, "metadata": {**metadata, "annotations": {**(metadata.get("annotations") or {}), key: value}}}
