"""VolumeBinding: restricts a pod to nodes where its volumes are accessible or can be provisioned."""

from collections.abc import Mapping

from k8scourse.kube.machinery.objects import Object, is_controlled_by
from k8scourse.kube.scheduler import messages
from k8scourse.kube.scheduler.framework import (
    SKIP,
    Code,
    CycleState,
    HintContext,
    Plugin,
    PreFilterResult,
    Status,
    interest,
)
from k8scourse.kube.scheduler.node_info import NodeInfo
from k8scourse.kube.scheduler.pod_info import PodInfo
from k8scourse.kube.storage.objects import StorageObjects
from k8scourse.kube.storage.placement import (
    VolumeConflict,
    VolumePlacement,
    find_pod_volumes,
    fit_anywhere,
    group_claims,
)

_TEXTS: Mapping[VolumeConflict, str] = {
    VolumeConflict.UNREACHABLE: messages.VOLUME_NODE_AFFINITY,
    VolumeConflict.NO_VOLUME: messages.NO_VOLUME_TO_BIND,
    VolumeConflict.INSUFFICIENT_CAPACITY: messages.NOT_ENOUGH_STORAGE,
    VolumeConflict.LOST: messages.VOLUME_MISSING,
}


def _rejection(*texts: str) -> Status:
    return Status(Code.UNRESOLVABLE, texts, "VolumeBinding")


_UNBOUND = _rejection(messages.UNBOUND_CLAIMS)


def claims_of(pod: PodInfo, storage: StorageObjects) -> list[Object]:
    """Return the pod's existing claims."""
    # Claims that are missing are found by `pre_filter`.
    found = (storage.claim(pod.key[0], name) for name in pod.claims)
    return [claim for claim in found if claim is not None]


def placement(pod: PodInfo, node: Object, storage: StorageObjects) -> VolumePlacement:
    """Return the bindings and provisioning required to use the pod's claims on *node*."""
    return find_pod_volumes(group_claims(claims_of(pod, storage), storage), node, storage)


def _problem(pod: PodInfo, name: str, storage: StorageObjects) -> str | None:
    """Return why a claim cannot be used on any node, or None."""
    claim = storage.claim(pod.key[0], name)
    # Claims of ephemeral volumes are named after the pod, and a controller has to make them first.
    is_ephemeral = name not in pod.volumes.named
    if claim is None:
        text = messages.EPHEMERAL_CLAIM_AWAITED if is_ephemeral else messages.CLAIM_NOT_FOUND
        return text.format(name=name)
    if (claim.get("status") or {}).get("phase") == "Lost":
        return messages.CLAIM_LOST.format(name=name, volume=claim["spec"].get("volumeName", ""))
    if "deletionTimestamp" in claim["metadata"]:
        return messages.CLAIM_DELETED.format(name=name)
    # A claim with this name that the pod does not own could expose another user's data.
    if is_ephemeral and not is_controlled_by(claim, pod.uid):
        return messages.CLAIM_NOT_OWNED.format(namespace=pod.key[0], name=name, pod=pod.key[1])
    return None


def _is_claim_of_pod(context: HintContext) -> bool:
    metadata = context.new["metadata"]
    return metadata["namespace"] == context.pod.key[0] and metadata["name"] in context.pod.claims


def _topologies_changed(context: HintContext) -> bool:
    """Return whether a StorageClass is new or its allowedTopologies changed."""
    return context.old is None or context.old.get("allowedTopologies") != context.new.get("allowedTopologies")


class VolumeBinding(Plugin):
    """Source: kubernetes: plugins/volumebinding."""

    name = "VolumeBinding"
    filters = True
    reads_volumes = True
    interests = (
        interest("StorageClass", "Add", "Update", hint=_topologies_changed),
        interest("PersistentVolumeClaim", "Add", "Update", hint=_is_claim_of_pod),
        interest("PersistentVolume", "Add", "Update"),
        interest("Node", "Add", "UpdateNodeLabel"),
        interest("CSINode", "Add"),
        interest("CSIDriver", "Update"),
        interest("CSIStorageCapacity", "Add", "Update"),
    )

    def pre_filter(self, state: CycleState, pod: PodInfo) -> PreFilterResult:
        """Reject a pod with missing, lost, terminating, or unbound immediate claims. Skip pods without claims."""
        names = pod.claims
        if not names:
            return SKIP
        storage = state.snapshot.storage
        for name in names:
            problem = _problem(pod, name, storage)
            if problem is not None:
                return _rejection(problem)
        claims = group_claims(claims_of(pod, storage), storage)
        # Immediate binding does not wait for a pod, so the pod waits for the volume.
        if claims.immediate:
            return _UNBOUND
        # Claims with WaitForFirstConsumer: which volume is right depends on the node.
        state.data[self.name] = None if fit_anywhere(claims, storage) else claims
        return None

    def filter(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Status | None:
        """Reject a node if a bound volume is inaccessible or a claim cannot be bound or provisioned there."""
        if state.data[self.name] is None:
            return None
        # Unlike most plugins, this one can report several reasons.
        conflicts = find_pod_volumes(state.data[self.name], node.node, state.snapshot.storage).conflicts
        return _rejection(*(_TEXTS[conflict] for conflict in conflicts)) if conflicts else None
