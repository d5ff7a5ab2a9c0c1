"""`cluster.load`: generates load for workloads and reports cost and waiting times."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from k8scourse.kube.autoscaling.load.arrivals import read_arrivals
from k8scourse.kube.autoscaling.load.generator import JobQueue, LoadGenerator, LoadSpec, LoadTarget
from k8scourse.kube.autoscaling.load.statistics import LoadStatistics
from k8scourse.kube.client.measurements import read_metric, usage_key
from k8scourse.kube.machinery.duration import parse_duration
from k8scourse.kube.machinery.quantity import parse_quantity
from k8scourse.kube.machinery.reasons import Code
from k8scourse.kube.machinery.status import not_found

if TYPE_CHECKING:
    from k8scourse.cluster.control_plane import ControlPlane


class ClusterLoad:
    """The load generator of one cluster."""

    def __init__(self, cluster: ControlPlane) -> None:
        self._cluster = cluster

    def generate(
        self,
        target: str,
        orders: str,
        *,
        namespace: str = "default",
        service: str = "1s",
        cpu: str = "",
        queue: Mapping[str, Any] | None = None,
        count_unacknowledged: bool | None = None,
        prefetch: int = 1,
        auto_ack: bool = False,
    ) -> None:
        """Send a daily pattern of requests to a workload.

        Args:
            target: The workload, such as "deployment/shop".
            orders: The arrival rate by time of day.
            namespace: The workload's namespace.
            service: The time that a Pod needs for one request, as a Go duration.
            cpu: The CPU usage of a busy Pod, such as "200m".
            queue: The metric that reports the queue length, with the keys of `Cluster.set_metric`.
            count_unacknowledged: Whether that metric includes requests in progress. By default, it follows the
                ScaledObject's trigger, or is True without one.
            prefetch: The number of requests that a Pod takes from the queue at a time.
            auto_ack: Whether requests are acknowledged on delivery, and therefore lost if the Pod stops.

        Raises:
            ApiError: If the workload does not exist.
            ValueError: If an argument is invalid.

        Example:
            >>> cluster = Cluster()
            >>> _ = cluster.kubectl("create deployment web --image=nginx --replicas=2")
            >>> cluster.load.generate("deployment/web", "07:00 2/s, 12:00 40/s, 22:00 0", cpu="200m")
        """
        workload = self._workload(target, namespace)
        what = None if queue is None else read_metric({"value": 0, **queue}, namespace)[0]
        if count_unacknowledged is None:
            count_unacknowledged = self._counts_unacknowledged(queue or {}, namespace)
        job = LoadSpec(
            read_arrivals(orders), what, count_unacknowledged, parse_quantity(cpu) if cpu else None, auto_ack
        )
        seconds = parse_duration(service) / 1_000_000_000
        if seconds <= 0 or prefetch < 1:
            raise ValueError("service must be a positive duration and prefetch must be at least 1")
        for measured in (what, usage_key(workload.kind, namespace, workload.name, "cpu") if cpu else None):
            if measured is not None:
                self._cluster.enable_metrics_api(measured)
        self._generator.generate(workload, job, seconds, prefetch)
        self._cluster.settle()

    def _counts_unacknowledged(self, queue: Mapping[str, Any], namespace: str) -> bool:
        place = queue.get("name", ""), queue.get("namespace", namespace)
        scaled, index = self._cluster.informers.get("scaledobjects.keda.sh", *place), queue.get("trigger", 0)
        if scaled is None or index not in range(len(scaled["spec"]["triggers"])):
            return True
        from k8scourse.kube.addons.keda.scaled_object import counts_unacknowledged  # only clusters with KEDA load it

        return counts_unacknowledged(scaled["spec"]["triggers"][index])

    def deliver(self, scaled_job: str, messages: int, *, namespace: str = "default", trigger: int = 0) -> None:
        """Add messages to a ScaledJob's queue. Each Pod that starts consumes one.

        Args:
            scaled_job: The name of the ScaledJob.
            messages: The number of messages.
            namespace: The ScaledJob's namespace.
            trigger: The index of the trigger that reads the queue.

        Example:
            >>> cluster = Cluster()
            >>> cluster.load.deliver("invoices", 3)
        """
        self._generator.deliver(JobQueue(namespace, scaled_job, trigger), messages)
        self._cluster.record_client_action(Code.MESSAGES_DELIVERED, scaled_job, messages=messages)
        self._cluster.settle()

    def statistics(self, target: str, *, namespace: str = "default") -> LoadStatistics:
        """Report a workload's cost and waiting times since `generate` was called.

        Args:
            target: The workload, such as "deployment/shop".
            namespace: The workload's namespace.

        Returns:
            The accumulated statistics.

        Raises:
            ApiError: If the workload does not exist.
            ValueError: If no load was generated for it.
        """
        try:
            return self._generator.statistics(self._workload(target, namespace))
        except KeyError:
            raise ValueError(f"{target} has no load; call cluster.load.generate first") from None

    def _workload(self, target: str, namespace: str) -> LoadTarget:
        kind, _, name = target.partition("/")
        resource = self._cluster.registry.lookup(kind)
        if self._generator.informers.get(resource.group_resource, name, namespace) is None:
            raise not_found(resource.group_resource, name)
        return LoadTarget(resource.group_resource, resource.kind, namespace, name)

    @property
    def _generator(self) -> LoadGenerator:
        return self._cluster.component(LoadGenerator)
