"""Measures what Pods cost: the time for which they occupy nodes."""

from k8scourse.api import Cluster
from k8scourse.kube.component_helpers.pod_status import is_terminal
from k8scourse.kube.machinery.duration import SECOND
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object

HOUR_SECONDS = 3600
_SETTLED_SECONDS = 600
"""By then, the autoscalers have reacted to the last order of a sale."""
_QUIET_STEP_SECONDS = 300


def pods_on_nodes(cluster: Cluster, namespace: str, app: str = "") -> list[Object]:
    """Return the Pods that occupy a node, of one application or of all. An empty *namespace* means any."""
    pods = []
    for pod in cluster.view.informers.list("pods", namespace):
        is_selected = not app or get_path(pod, "metadata.labels.app") == app
        if is_selected and pod["spec"].get("nodeName") and not is_terminal(pod):
            pods.append(pod)
    return pods


class PodMeter:
    """Lets time pass in a cluster, and adds up the time of the Pods that `pods_on_nodes` selects.

    Attributes:
        seconds: The time that has passed.
        pod_seconds: The time for which all Pods together have occupied nodes.
        most: The largest number of Pods.
    """

    def __init__(self, cluster: Cluster, namespace: str, app: str = "") -> None:
        self.cluster = cluster
        self._selection = namespace, app
        self.seconds = 0
        self.pod_seconds = 0
        self.most = 0

    def run(self, seconds: int) -> None:
        """Let time pass. The present Pods count for all of it, so keep busy steps short."""
        count = self._count()
        self.pod_seconds += seconds * count
        self.most = max(self.most, count)
        self.cluster.control.run(seconds * SECOND)
        self.seconds += seconds

    def run_until(self, seconds: int, *, step: int) -> None:
        """Let time pass until `seconds` is reached, and count every *step* seconds while the Pods may still change."""
        while self.seconds < seconds:
            is_settled = self.seconds >= _SETTLED_SECONDS or (self.most and not self._count())
            self.run(min(_QUIET_STEP_SECONDS if is_settled else step, seconds - self.seconds))

    def _count(self) -> int:
        return len(pods_on_nodes(self.cluster, *self._selection))
