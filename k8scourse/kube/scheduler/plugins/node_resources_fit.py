"""NodeResourcesFit: requests must fit the free resources; less allocated nodes score higher (LeastAllocated)."""

from k8scourse.kube.scheduler import messages
from k8scourse.kube.scheduler.framework import (
    MAX_NODE_SCORE,
    Code,
    CycleState,
    HintContext,
    Plugin,
    PluginScope,
    Status,
    interest,
)
from k8scourse.kube.scheduler.node_info import Allocatable, NodeInfo
from k8scourse.kube.scheduler.pod_info import PodInfo, Resources

NAME = "NodeResourcesFit"


def insufficient_resources(requests: Resources, node: NodeInfo) -> tuple[list[str], bool]:
    """Return the insufficient-resource reasons, and whether *requests* exceed even the empty node."""
    reasons: list[str] = []
    unresolvable = False
    offered = node.allocatable
    # The pod limit, typically 110, applies regardless of requests.
    if len(node.pods) + 1 > offered.pods:
        reasons.append(messages.TOO_MANY_PODS)
    total = offered.resources
    rows = (
        ("cpu", requests.milli_cpu, total.milli_cpu, node.milli_cpu),
        ("memory", requests.memory, total.memory, node.memory),
        ("ephemeral-storage", requests.ephemeral_storage, total.ephemeral_storage, node.ephemeral_storage),
    )
    # Zero is always satisfied, even on a node that is overcommitted already.
    for name, requested, capacity, used in rows:
        if requested > 0 and requested > capacity - used:
            reasons.append(messages.INSUFFICIENT.format(resource=name))
            # More than the whole node: preemption cannot help there.
            unresolvable = unresolvable or requested > capacity
    for name, requested in requests.scalar.items():
        capacity = total.scalar.get(name, 0)
        if requested and requested > capacity - node.scalar.get(name, 0):
            reasons.append(messages.INSUFFICIENT.format(resource=name))
            unresolvable = unresolvable or requested > capacity
    return reasons, unresolvable


def _frees_resources(context: HintContext) -> bool:
    old, new = context.old, context.new
    if new is None:
        return bool(old.node_name or old.nominated_node)
    if new.uid == context.pod.uid:
        return True
    if not new.node_name:
        return False
    requested, before, after = context.pod.traits.requests, old.traits.requests, new.traits.requests
    return (
        (requested.milli_cpu > 0 and before.milli_cpu > after.milli_cpu)
        or (requested.memory > 0 and before.memory > after.memory)
        or (requested.ephemeral_storage > 0 and before.ephemeral_storage > after.ephemeral_storage)
        or any(
            amount and before.scalar.get(name, 0) > after.scalar.get(name, 0)
            for name, amount in requested.scalar.items()
        )
    )


def _grew_enough(context: HintContext) -> bool:
    requests = context.pod.traits.requests
    # Compared with an empty node: what runs there is not known to the hint.
    if insufficient_resources(requests, NodeInfo(context.new))[0]:
        return False
    return context.old is None or _offers_more(requests, Allocatable(context.old), Allocatable(context.new))


def _offers_more(requests: Resources, before: Allocatable, after: Allocatable) -> bool:
    if after.pods > before.pods:
        return True
    old, new = before.resources, after.resources
    return (
        (requests.milli_cpu > 0 and new.milli_cpu > old.milli_cpu)
        or (requests.memory > 0 and new.memory > old.memory)
        or (requests.ephemeral_storage > 0 and new.ephemeral_storage > old.ephemeral_storage)
        or any(amount and new.scalar.get(name, 0) > old.scalar.get(name, 0) for name, amount in requests.scalar.items())
    )


class NodeResourcesFit(Plugin):
    """Source: kubernetes: plugins/noderesources/fit.go and least_allocated.go."""

    name = NAME
    reads = PluginScope.PODS
    filters = True
    scores = True
    interests = (
        interest("Pod", "Delete", "UpdatePodScaleDown", hint=_frees_resources),
        interest("Node", "Add", "UpdateNodeAllocatable", hint=_grew_enough),
    )

    def filter(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Status | None:
        """Reject a node with insufficient resources, listing each of them."""
        requests, total = pod.traits.requests, node.allocatable
        # Fast path, because this runs for every pod and node.
        if (
            not requests.scalar
            and len(node.pods) < total.pods
            and requests.milli_cpu <= total.resources.milli_cpu - node.milli_cpu
            and requests.memory <= total.resources.memory - node.memory
            and not requests.ephemeral_storage
        ):
            return None
        reasons, unresolvable = insufficient_resources(requests, node)
        if not reasons:
            return None
        return Status(Code.UNRESOLVABLE if unresolvable else Code.UNSCHEDULABLE, tuple(reasons), NAME)

    def score(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> int:
        """Return the mean percentage of CPU and memory that would remain free, each rounded down.

        Containers without requests use defaults. A resource that the node does not have is ignored.
        """
        # Containers without requests count as 100m and 200Mi, so that they still affect the score.
        cpu, memory = pod.traits.scoring_requests
        total = node.allocatable.resources
        scores: list[int] = []
        # A node without memory is scored by CPU only.
        if total.milli_cpu:
            free = total.milli_cpu - node.scoring_milli_cpu - cpu
            # Clamp the score of an overcommitted node to 0.
            scores.append(free * MAX_NODE_SCORE // total.milli_cpu if free > 0 else 0)
        if total.memory:
            free = total.memory - node.scoring_memory - memory
            scores.append(free * MAX_NODE_SCORE // total.memory if free > 0 else 0)
        return sum(scores) // len(scores) if scores else 0
