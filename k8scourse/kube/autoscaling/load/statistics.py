"""Tracks a workload's cost and service quality."""

from dataclasses import dataclass, replace

from k8scourse.kube.autoscaling.load.queue_model import QueueModel

SCALE_DOWN_UNNEEDED_SECONDS = 600
"""Seconds for which a node autoscaler leaves an empty node in place (cluster-autoscaler --scale-down-unneeded-time)."""


@dataclass(slots=True)
class LoadStatistics:
    """Cumulative usage and service statistics. `str()` returns a report."""

    pod_seconds: float = 0.0
    """Pod time from binding to removal, which can differ from what spec.replicas implies."""
    cpu_seconds: float = 0.0
    """The CPU requests of those pods, summed over time."""
    node_seconds: float = 0.0
    """Node time for all nodes, as billed without a node autoscaler."""
    autoscaled_node_seconds: float = 0.0
    """Node time for nodes that ran one of these pods within the last ten minutes, as billed with a node autoscaler."""
    interrupted: float = 0.0
    """Requests that were in progress when their pod was killed."""
    lost: float = 0.0
    """Requests lost with their pod because they were acknowledged before completion."""
    arrived: float = 0.0
    backlog: float = 0.0
    """Unfinished requests."""
    peak: float = 0.0
    """The maximum number of waiting requests."""
    mean_wait: float = 0.0
    """The mean time in seconds before a pod starts processing a request."""
    idle_seconds: float = 0.0
    """Pod-seconds spent starting, waiting or terminating."""

    def copy(self) -> LoadStatistics:
        """Return an independent copy."""
        return replace(self)

    def with_work(self, work: QueueModel) -> LoadStatistics:
        """Return a copy that includes the queue statistics of *work*."""
        idle = max(0.0, self.pod_seconds - work.busy)
        return replace(
            self,
            arrived=work.arrived,
            backlog=work.requests,
            peak=work.peak,
            mean_wait=work.mean_wait,
            idle_seconds=idle,
        )

    def __str__(self) -> str:
        idle = 100 * self.idle_seconds / self.pod_seconds if self.pod_seconds else 0.0
        lines = [
            ("pod-hours", f"{self.pod_seconds / 3600:.1f}, {idle:.0f} % of them idle"),
            ("node-hours", f"{self.node_seconds / 3600:.1f}"),
            ("with node autoscaler", f"{self.autoscaled_node_seconds / 3600:.1f}"),
            ("requested CPU-hours", f"{self.cpu_seconds / 3600:.1f}"),
            ("requests", f"{self.arrived:,.0f}, {self.backlog:,.0f} of them unfinished"),
            ("longest queue", f"{self.peak:,.0f}"),
            ("mean wait", f"{self.mean_wait:.1f} s"),
            ("interrupted requests", f"{self.interrupted:,.0f}"),
        ]
        if self.lost:
            lines.append(("lost requests", f"{self.lost:,.0f}"))
        return "\n".join(f"{name + ':':22}{value}" for name, value in lines)

    __repr__ = __str__
