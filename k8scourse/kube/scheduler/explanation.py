"""Details behind filter rejections, such as the untolerated taint, the free capacity, or the pod using a port.

Kubernetes' messages, such as "1 Insufficient cpu", omit these, so views show them alongside.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from dataclasses import field as dataclass_field
from typing import Any

from k8scourse.kube.component_helpers.node_affinity import matches_expression
from k8scourse.kube.component_helpers.tolerations import untolerated_taints
from k8scourse.kube.scheduler.cycle import matrix
from k8scourse.kube.scheduler.framework import Code, CycleState, Status
from k8scourse.kube.scheduler.node_info import NodeInfo
from k8scourse.kube.scheduler.plugins.node_ports import conflicts
from k8scourse.kube.scheduler.plugins.pod_topology_spread import PodTopologySpread, hard_counts
from k8scourse.kube.scheduler.pod_info import PodInfo
from k8scourse.kube.scheduler.records import FIELDS
from k8scourse.kube.scheduler.snapshot import Snapshot

Facts = Mapping[str, Any]


@dataclass(frozen=True, slots=True)
class Finding:
    """The reason that one plugin rejects a pod on one node."""

    plugin: str
    reasons: tuple[str, ...]
    """Kubernetes' messages."""
    resolvable: bool
    """Whether removing pods could help."""
    field: str
    """The pod's field that the plugin reads."""
    facts: Facts = dataclass_field(default_factory=dict)
    """Additional details as plain data."""


def explain(pod: PodInfo, snapshot: Snapshot) -> dict[str, tuple[Finding, ...]]:
    """Return all findings for *pod* by node name. A node without findings is feasible.

    The scheduler itself reports only the first finding per node.
    """
    table = matrix(pod, snapshot)
    state = CycleState(snapshot)
    # Run once more for its counts, which the table does not keep.
    PodTopologySpread().pre_filter(state, pod)
    found: dict[str, tuple[Finding, ...]] = {}
    for name, row in table.rows.items():
        node = snapshot.nodes[name]
        # A PreFilter rejection applies to every node.
        rejections = [table.rejection] if table.rejection else []
        rejections += [status for status in row.values() if status is not None]
        found[name] = tuple(_finding(status, state, pod, node) for status in rejections)
    return found


def _finding(status: Status, state: CycleState, pod: PodInfo, node: NodeInfo) -> Finding:
    facts = _FACTS.get(status.plugin)
    return Finding(
        status.plugin,
        status.reasons,
        status.code is Code.UNSCHEDULABLE,
        FIELDS[status.plugin],
        facts(state, pod, node) if facts else {},
    )


def _taints(state: CycleState, pod: PodInfo, node: NodeInfo) -> Facts:
    """Return the untolerated taints."""
    return {"taints": [dict(taint) for taint in untolerated_taints(node.taints, pod.traits.tolerations)]}


def _affinity(state: CycleState, pod: PodInfo, node: NodeInfo) -> Facts:
    """Return the unmatched nodeSelector labels and whether nodeAffinity also fails."""
    required = pod.traits.required
    missing = {key: value for key, value in required.node_selector.items() if node.labels.get(key) != value}
    # Evaluate nodeAffinity alone, because Kubernetes uses one message for both.
    alone = required._replace(node_selector={})
    fails = not alone.matches(node.node)
    unmet = _unmet(pod, node) if fails else []
    return {"nodeSelector": missing, "nodeAffinity": fails, **({"expressions": unmet} if unmet else {})}


def _unmet(pod: PodInfo, node: NodeInfo) -> list[Facts]:
    """Return the unmatched expressions of the term that the node comes closest to matching."""
    affinity = (pod.pod["spec"].get("affinity") or {}).get("nodeAffinity") or {}
    terms = (affinity.get("requiredDuringSchedulingIgnoredDuringExecution") or {}).get("nodeSelectorTerms") or ()
    found: list[list[Facts]] = []
    for number, term in enumerate(terms):
        unmet: list[Facts] = []
        for index, one in enumerate(term.get("matchExpressions") or ()):
            if not matches_expression(one, node.labels):
                path = ("nodeSelectorTerms", number, "matchExpressions", index)
                unmet.append({**one, "found": node.labels.get(one["key"]), "path": path})
        found.append(unmet)
    return min(found, key=len, default=[])


def _ports(state: CycleState, pod: PodInfo, node: NodeInfo) -> Facts:
    """Return the conflicting host ports and the pods that use them."""
    taken = [
        {"port": port.port, "protocol": port.protocol, "hostIP": port.ip, "pod": "/".join(other.key)}
        for port in pod.traits.host_ports
        for other in node.pods.values()
        if conflicts((port,), other.traits.host_ports)
    ]
    return {"ports": sorted(taken, key=lambda entry: (entry["port"], entry["pod"]))}


def _resources(state: CycleState, pod: PodInfo, node: NodeInfo) -> Facts:
    """Return the request, usage and capacity of each insufficient resource, in millicores, bytes or units."""
    request, offered = pod.traits.requests, node.allocatable.resources
    rows = {
        # The pod count is limited like any other resource.
        "pods": (1, len(node.pods), node.allocatable.pods),
        "cpu": (request.milli_cpu, node.milli_cpu, offered.milli_cpu),
        "memory": (request.memory, node.memory, offered.memory),
        "ephemeral-storage": (request.ephemeral_storage, node.ephemeral_storage, offered.ephemeral_storage),
        **{
            name: (amount, node.scalar.get(name, 0), offered.scalar.get(name, 0))
            for name, amount in request.scalar.items()
        },
    }
    return {
        name: {"requested": requested, "used": used, "capacity": capacity}
        for name, (requested, used, capacity) in rows.items()
        # The same comparison as in the plugin.
        if requested and requested > capacity - used
    }


def _spread(state: CycleState, pod: PodInfo, node: NodeInfo) -> Facts:
    """Return each constraint's node domain, pod counts per domain and maxSkew."""
    counts = hard_counts(state)
    if counts is None:
        return {}
    return {
        "constraints": [
            {
                "topologyKey": constraint.topology_key,
                # A node without the topology label has no domain and is rejected.
                "domain": node.labels.get(constraint.topology_key),
                "pods": dict(sorted(counts.pods[index].items())),
                "fewest": counts.minimum(index),
                "maxSkew": constraint.max_skew,
            }
            for index, constraint in enumerate(counts.constraints)
        ]
    }


# Plugins whose message is self-explanatory have no entry.
_FACTS: Mapping[str, Callable[[CycleState, PodInfo, NodeInfo], Facts]] = {
    "TaintToleration": _taints,
    "NodeAffinity": _affinity,
    "NodePorts": _ports,
    "NodeResourcesFit": _resources,
    "PodTopologySpread": _spread,
}
