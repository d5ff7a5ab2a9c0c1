"""NodeResourcesBalancedAllocation: prefers nodes where the pod evens out CPU and memory allocation."""

from collections.abc import Sequence

from k8scourse.kube.scheduler.framework import MAX_NODE_SCORE, CycleState, NodeGroup, Plugin, PluginScope
from k8scourse.kube.scheduler.node_info import NodeInfo
from k8scourse.kube.scheduler.pod_info import PodInfo


def balance(milli_cpu: int, memory: int, node: NodeInfo) -> int:
    """Return a balance score from 50 to 100 for the requested *milli_cpu* and *memory* (bytes)."""
    total = node.allocatable.resources
    if not total.milli_cpu or not total.memory:
        # Balancing requires both resources.
        return MAX_NODE_SCORE
    first = min(milli_cpu / total.milli_cpu, 1.0)
    second = min(memory / total.memory, 1.0)
    # With two resources, the standard deviation is half of the difference. That is why the score never goes below 50.
    return int((1 - abs((first - second) / 2)) * MAX_NODE_SCORE)


class NodeResourcesBalancedAllocation(Plugin):
    """Scores the change in balance: 75 if the pod has no effect, and up to 100 if it improves the balance.

    Source: kubernetes: plugins/noderesources/balanced_allocation.go
    """

    name = "NodeResourcesBalancedAllocation"
    reads = PluginScope.PODS
    scores = True

    def pre_score(self, state: CycleState, pod: PodInfo, groups: Sequence[NodeGroup]) -> bool:
        """Skip pods that request neither CPU nor memory."""
        # Without requests, the pod would change no balance and every node get the same score.
        return bool(pod.traits.requests.milli_cpu or pod.traits.requests.memory)

    def score(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> int:
        """Return 50 + (50 + balance with the pod - balance without it) / 2."""
        requests = pod.traits.requests
        after = balance(node.milli_cpu + requests.milli_cpu, node.memory + requests.memory, node)
        before = balance(node.milli_cpu, node.memory, node)
        half = MAX_NODE_SCORE // 2
        # The midpoint means no change (see balancedResourceScorer).
        return half + int((half + after - before) / 2)
