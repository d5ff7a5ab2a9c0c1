"""NodePorts: prevents host port conflicts on a node."""

from collections.abc import Collection, Iterable

from k8scourse.kube.scheduler import messages
from k8scourse.kube.scheduler.framework import (
    SKIP,
    Code,
    CycleState,
    HintContext,
    Plugin,
    PluginScope,
    PreFilterResult,
    Status,
    interest,
)
from k8scourse.kube.scheduler.node_info import NodeInfo
from k8scourse.kube.scheduler.pod_info import HostPort, PodInfo

ANY_IP = "0.0.0.0"
_REJECTION = Status(Code.UNSCHEDULABLE, (messages.NODE_PORTS,), "NodePorts")


def conflicts(requested: Iterable[HostPort], used: Collection[HostPort]) -> bool:
    """Return whether a requested port has the same number, protocol, and an overlapping IP as one in *used*."""
    return any(
        port.port == other.port
        and port.protocol == other.protocol
        # 0.0.0.0 overlaps with every address.
        and (port.ip == other.ip or ANY_IP in (port.ip, other.ip))
        for port in requested
        for other in used
    )


def _frees_requested_port(context: HintContext) -> bool:
    gone: PodInfo = context.old
    # A pod that never had a node took no port.
    if not gone.node_name and not gone.nominated_node:
        return False
    return conflicts(context.pod.traits.host_ports, gone.traits.host_ports)


class NodePorts(Plugin):
    """Source: kubernetes: plugins/nodeports."""

    name = "NodePorts"
    reads = PluginScope.PODS
    filters = True
    interests = (interest("Pod", "Delete", hint=_frees_requested_port), interest("Node", "Add"))

    def pre_filter(self, state: CycleState, pod: PodInfo) -> PreFilterResult:
        """Skip pods without host ports."""
        return None if pod.traits.host_ports else SKIP

    def filter(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Status | None:
        """Reject a node on which a requested host port is in use."""
        return _REJECTION if conflicts(pod.traits.host_ports, node.ports) else None
