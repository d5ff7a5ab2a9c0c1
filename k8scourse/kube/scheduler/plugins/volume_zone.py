"""VolumeZone: restricts a pod to the zones and regions in its volumes' labels."""

from k8scourse.kube.machinery.well_known import REGION_LABEL, ZONE_LABEL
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

_GA_LABELS = {
    "failure-domain.beta.kubernetes.io/zone": ZONE_LABEL,
    "failure-domain.beta.kubernetes.io/region": REGION_LABEL,
}
_LABELS = (*_GA_LABELS, *_GA_LABELS.values())
_REJECTION = Status(Code.UNRESOLVABLE, (messages.VOLUME_ZONE,), "VolumeZone")


def _volume_topologies(state: CycleState, pod: PodInfo) -> list[tuple[str, frozenset[str]]]:
    """Return the topology labels of the pod's volumes with their allowed values."""
    storage = state.snapshot.storage
    found: list[tuple[str, frozenset[str]]] = []
    for name in pod.volumes.named:
        claim = storage.claim(pod.key[0], name)
        volume = storage.volume(claim["spec"].get("volumeName", "")) if claim is not None else None
        labels = (volume["metadata"].get("labels") if volume is not None else None) or {}
        # Volumes that span zones have several values, joined by two underscores (ZonesToSet).
        found += [(label, frozenset(labels[label].split("__"))) for label in _LABELS if label in labels]
    # Ignore a label with an empty value, which is invalid.
    return [(label, values) for label, values in found if "" not in values]


def _is_claim_of_pod(context: HintContext) -> bool:
    metadata = context.new["metadata"]
    return metadata["namespace"] == context.pod.key[0] and metadata["name"] in context.pod.volumes.named


class VolumeZone(Plugin):
    """Source: kubernetes: plugins/volumezone."""

    name = "VolumeZone"
    filters = True
    reads_volumes = True
    interests = (
        interest("StorageClass", "Add"),
        interest("PersistentVolumeClaim", "Add", "Update", hint=_is_claim_of_pod),
        interest("PersistentVolume", "Add", "Update"),
        interest("Node", "Add", "UpdateNodeLabel"),
    )

    def pre_filter(self, state: CycleState, pod: PodInfo) -> PreFilterResult:
        """Skip pods whose volumes have no topology labels."""
        places = _volume_topologies(state, pod) if pod.volumes.named else None
        if not places:
            return SKIP
        state.data[self.name] = places
        return None

    def filter(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Status | None:
        """Reject a node outside a volume's zone or region. Nodes without topology labels are accepted."""
        labels = node.labels
        # Clusters without zones ignore the labels of volumes.
        if not any(label in labels for label in _LABELS):
            return None
        places: list[tuple[str, frozenset[str]]] = state.data[self.name]
        for label, values in places:
            # A node may have the newer label where the volume has the old one.
            if labels.get(label, labels.get(_GA_LABELS.get(label, label))) not in values:
                return _REJECTION
        return None
