"""PrioritySort: the order of the active queue."""

from k8scourse.kube.scheduler.framework import Plugin
from k8scourse.kube.scheduler.pod_info import PodInfo


class PrioritySort(Plugin):
    """Sorts by descending priority, then by queue time (kubernetes: plugins/queuesort)."""

    name = "PrioritySort"

    def sort_key(self, pod: PodInfo, timestamp: int) -> tuple[int, int]:
        """Return the queue sort key. *timestamp* is when the pod was enqueued, in nanoseconds."""
        # Equal priorities: first come, first served.
        return -pod.priority, timestamp
