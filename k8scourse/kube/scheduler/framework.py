"""The scheduling framework: statuses, cycle state and the plugin interface.

Source: kubernetes: staging/src/k8s.io/kube-scheduler/framework/interface.go
"""

from collections.abc import Callable, Hashable, Sequence
from enum import Enum
from typing import TYPE_CHECKING, Any, ClassVar, NamedTuple

# For type checkers alone: these modules import the framework themselves.
if TYPE_CHECKING:
    from k8scourse.kube.scheduler.node_info import NodeInfo
    from k8scourse.kube.scheduler.pod_info import PodInfo
    from k8scourse.kube.scheduler.snapshot import Snapshot

MAX_NODE_SCORE = 100


class Code(Enum):
    """The status code of a rejection."""

    # Preemption looks only at nodes with this code.
    UNSCHEDULABLE = "Unschedulable"
    """The pod does not fit, but preemption may help."""
    UNRESOLVABLE = "UnschedulableAndUnresolvable"
    """The pod does not fit, and preemption cannot help."""


class Status(NamedTuple):
    """A plugin's rejection. Success is represented by None."""

    code: Code
    reasons: tuple[str, ...]
    plugin: str = ""

    @property
    def message(self) -> str:
        """The reasons in one line."""
        return ", ".join(self.reasons)


class PluginScope(Enum):
    """The inputs of a plugin's result for a node, which determine how long it can be cached.

    A NODE result is valid until the Node changes, and a PODS result until its pods change. A CLUSTER result cannot be
    cached.
    """

    NODE = "the Node object"
    PODS = "the Node object and the pods on it"
    CLUSTER = "other nodes too"


class NodeGroup(NamedTuple):
    """A group of nodes that all plugins treat identically: a representative and the group size."""

    node: NodeInfo
    size: int


class Event(NamedTuple):
    """A cluster event that may requeue pods."""

    resource: str
    action: str


class EventRegistration(NamedTuple):
    """The events that may make a pod schedulable after a plugin rejected it."""

    resource: str
    actions: frozenset[str]
    hint: Callable[[HintContext], bool] | None = None
    """Whether the event is worth a retry; None: always."""


class HintContext(NamedTuple):
    """What a queueing hint sees: the waiting pod, the object before and after the event, and the cluster."""

    pod: PodInfo
    old: Any
    """The object before, None when it was added; a PodInfo or a Node."""
    new: Any
    """The object after, None when it was deleted."""
    snapshot: Snapshot


class CycleState:
    """Per-pod state for one cycle: data by plugin name, and the skipped plugins."""

    __slots__ = ("data", "skip_filter", "skip_score", "snapshot")

    def __init__(self, snapshot: Snapshot) -> None:
        self.snapshot = snapshot
        self.data: dict[str, Any] = {}
        self.skip_filter: set[str] = set()
        self.skip_score: set[str] = set()

    def clone(self) -> CycleState:
        """An independent copy, for what-if checks with pods added or removed."""
        clone = CycleState(self.snapshot)
        # Counts are copied, plain values shared.
        clone.data = {name: data.copy() if hasattr(data, "copy") else data for name, data in self.data.items()}
        clone.skip_filter = set(self.skip_filter)
        clone.skip_score = set(self.skip_score)
        return clone


SKIP = "Skip"
PreFilterResult = Status | frozenset[str] | str | None
"""A rejection, a set of candidate node names, SKIP (skip Filter), or None (continue)."""


class Plugin:
    """The base class of plugins, with a default for each extension point.

    Plugins are stateless and store per-pod data in the CycleState under their name.
    """

    name: ClassVar[str]
    reads: ClassVar[PluginScope] = PluginScope.NODE
    reads_volumes: ClassVar[bool] = False
    """Whether the plugin reads the pod's volumes, which differ among otherwise equivalent pods. It skips pods without
    any.
    """
    filters: ClassVar[bool] = False
    scores: ClassVar[bool] = False
    normalizes: ClassVar[bool] = False
    """Whether scores are compared across nodes before they are weighted."""
    interests: ClassVar[Sequence[EventRegistration]] = ()

    def pre_enqueue(self, pod: PodInfo) -> Status | None:
        """Return None if the pod may enter the active queue, or a rejection."""
        return None

    def pre_filter(self, state: CycleState, pod: PodInfo) -> PreFilterResult:
        """Check the pod and precompute state, once per cycle."""
        # SKIP disables Filter for all nodes.
        return None if self.filters else SKIP

    def filter(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Status | None:
        """Return None if the pod can run on the node, or a rejection."""
        return None

    def count(self, state: CycleState, pod: PodInfo) -> None:
        """Compute the cluster-wide counts that `score` needs. `refresh` keeps them up to date."""

    def pre_score(self, state: CycleState, pod: PodInfo, groups: Sequence[NodeGroup]) -> bool:
        """Prepare to score the feasible nodes. Return False to skip scoring for this pod."""
        return True

    def score(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> int:
        """Return the node's raw score."""
        return 0

    def normalize(self, state: CycleState, scores: list[int]) -> list[int]:
        """Scale the raw scores of the feasible nodes (or groups) to the range 0 to 100."""
        return scores

    def group(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Hashable:
        """Return an equivalence key for a cluster-wide plugin. Nodes with equal keys get equal results and raw
        scores.
        """
        return None

    def refresh(self, state: CycleState, pod: PodInfo, name: str, node: NodeInfo | None) -> bool:
        """Update the counts for a changed node (None if removed). Return True if the nodes must be regrouped."""
        return False


def normalize_to_max(scores: list[int], *, reverse: bool) -> list[int]:
    """Scale *scores* so that the largest becomes 100. *reverse* inverts the scale.

    Source: kubernetes: plugins/helper/normalize_score.go DefaultNormalizeScore
    """
    highest = max(scores, default=0)
    if highest <= 0:
        return [MAX_NODE_SCORE] * len(scores) if reverse else scores
    if reverse:
        # Whole numbers, rounded down, as in Go.
        return [MAX_NODE_SCORE - MAX_NODE_SCORE * score // highest for score in scores]
    return [MAX_NODE_SCORE * score // highest for score in scores]


def interest(resource: str, *actions: str, hint: Callable[[HintContext], bool] | None = None) -> EventRegistration:
    """Register for *actions* on *resource* (Pod or Node)."""
    return EventRegistration(resource, frozenset(actions), hint)
