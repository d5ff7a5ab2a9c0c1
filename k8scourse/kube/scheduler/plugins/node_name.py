"""NodeName: restricts a pod with spec.nodeName to that node."""

from k8scourse.kube.scheduler import messages
from k8scourse.kube.scheduler.framework import Code, CycleState, Plugin, Status, interest
from k8scourse.kube.scheduler.node_info import NodeInfo
from k8scourse.kube.scheduler.pod_info import PodInfo

_REJECTION = Status(Code.UNRESOLVABLE, (messages.NODE_NAME,), "NodeName")


class NodeName(Plugin):
    """Source: kubernetes: plugins/nodename."""

    name = "NodeName"
    filters = True
    interests = (interest("Node", "Add"),)

    def filter(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Status | None:
        """Reject every node except spec.nodeName, if it is set.

        This rarely applies, because a pod with spec.nodeName is already bound.
        """
        return None if pod.node_name in ("", node.name) else _REJECTION
