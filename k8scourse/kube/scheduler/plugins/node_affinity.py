"""NodeAffinity: nodeSelector and nodeAffinity."""

from collections.abc import Sequence

from k8scourse.kube.component_helpers.node_affinity import preferred_score
from k8scourse.kube.scheduler import messages
from k8scourse.kube.scheduler.framework import (
    SKIP,
    Code,
    CycleState,
    HintContext,
    NodeGroup,
    Plugin,
    PreFilterResult,
    Status,
    interest,
    normalize_to_max,
)
from k8scourse.kube.scheduler.node_info import NodeInfo
from k8scourse.kube.scheduler.pod_info import PodInfo

_REJECTION = Status(Code.UNRESOLVABLE, (messages.NODE_AFFINITY,), "NodeAffinity")
_CONFLICT = Status(Code.UNRESOLVABLE, (messages.NODE_AFFINITY_CONFLICT,), "NodeAffinity")


def _began_to_match(context: HintContext) -> bool:
    required = context.pod.traits.required
    return required.matches(context.new) and (context.old is None or not required.matches(context.old))


class NodeAffinity(Plugin):
    """Source: kubernetes: plugins/nodeaffinity."""

    name = "NodeAffinity"
    filters = True
    scores = True
    normalizes = True
    interests = (interest("Node", "Add", "UpdateNodeLabel", hint=_began_to_match),)

    def pre_filter(self, state: CycleState, pod: PodInfo) -> PreFilterResult:
        """Skip pods without node requirements, and restrict the search to any nodes named in matchFields."""
        if pod.traits.required.is_empty:
            return SKIP
        # DaemonSet pods use matchFields on metadata.name, so only one node needs to be checked.
        names = pod.traits.only_nodes
        # The requirements name conflicting nodes, so none can match.
        return _CONFLICT if names is not None and not names else names

    def filter(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Status | None:
        """Reject a node that nodeSelector or required nodeAffinity excludes."""
        return None if pod.traits.required.matches(node.node) else _REJECTION

    def pre_score(self, state: CycleState, pod: PodInfo, groups: Sequence[NodeGroup]) -> bool:
        """Score only pods with preferred terms."""
        return bool(pod.traits.preferred)

    def score(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> int:
        """Return the sum of the weights of the matching preferred terms."""
        return preferred_score(pod.traits.preferred, node.node)

    def normalize(self, state: CycleState, scores: list[int]) -> list[int]:
        """Scale the scores so that the highest is 100."""
        return normalize_to_max(scores, reverse=False)
