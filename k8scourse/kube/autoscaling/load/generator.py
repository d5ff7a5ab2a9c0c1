"""Generates load for a cluster's pods: requests arrive, ready pods process them, and metrics report the backlog.

None of this state is exposed as API objects. Only ready pods accept requests, and terminating pods finish their
in-flight requests within their grace period.
"""

import math
from dataclasses import dataclass, field
from typing import NamedTuple, Self

from k8scourse.kube.autoscaling.load.arrivals import Arrivals
from k8scourse.kube.autoscaling.load.queue_model import QueueModel
from k8scourse.kube.autoscaling.load.statistics import SCALE_DOWN_UNNEEDED_SECONDS, LoadStatistics
from k8scourse.kube.client.component import Component, ComponentContext
from k8scourse.kube.client.measurements import MetricKey, MetricReading, trigger_key, usage_key
from k8scourse.kube.component_helpers.pod_requests import pod_limits, pod_requests
from k8scourse.kube.component_helpers.pod_status import is_pod_ready
from k8scourse.kube.machinery.labels import selector_from
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.quantity import Quantity, parse_quantity

SECOND = 1_000_000_000
_ROUNDING = 1e-3


class LoadTarget(NamedTuple):
    """A workload with a selector."""

    resource: str
    """The group-qualified resource, such as deployments.apps."""
    kind: str
    namespace: str
    name: str


class LoadSpec(NamedTuple):
    """The load to generate for a workload."""

    arrivals: Arrivals
    queue: MetricKey | None = None
    """The metric that reports the number of unfinished requests."""
    counts_in_flight: bool = True
    """Whether that metric includes in-flight requests."""
    cpu: Quantity | None = None
    """The CPU usage of a busy pod."""
    auto_ack: bool = False
    """Whether requests are acknowledged on receipt, and therefore lost if their pod is killed."""


class BoundPod(NamedTuple):
    """A pod that is bound to a node and has not finished."""

    node: str
    cpu: float
    """The pod's CPU request."""
    is_serving: bool
    cpu_limit: float
    """The pod's CPU limit in millicores, or infinity."""


@dataclass(slots=True)
class WorkloadState:
    """The load simulation state of one workload."""

    job: LoadSpec
    work: QueueModel
    statistics: LoadStatistics = field(default_factory=LoadStatistics)
    since: int = 0
    """The time in nanoseconds up to which usage has been accounted."""
    pods: dict[str, BoundPod] = field(default_factory=dict[str, BoundPod])
    """The bound pods, whether ready or not."""
    nodes: int = 0
    """The number of nodes in the cluster."""
    emptied: dict[str, int] = field(default_factory=dict[str, int])
    """When the last pod left a node."""

    def copy(self) -> WorkloadState:
        """Return an independent copy for a fork."""
        copies = self.work.copy(), self.statistics.copy(), self.since, self.pods.copy(), self.nodes, self.emptied.copy()
        return WorkloadState(self.job, *copies)

    def pass_time(self, now: int) -> None:
        """Advance the simulation and the accounting to *now*."""
        if now <= self.since:
            return
        seconds, statistics, held = (now - self.since) / SECOND, self.statistics, self.pods.values()
        self.work.advance(now // SECOND - self.since // SECOND)
        statistics.pod_seconds += len(held) * seconds
        statistics.cpu_seconds += sum(pod.cpu for pod in held) * seconds
        statistics.node_seconds += self.nodes * seconds
        statistics.autoscaled_node_seconds += len({pod.node for pod in held}) * seconds
        for node, time in list(self.emptied.items()):
            end = time + SCALE_DOWN_UNNEEDED_SECONDS * SECOND
            statistics.autoscaled_node_seconds += (min(now, end) - self.since) / SECOND
            if end <= now:
                del self.emptied[node]
        self.since = now

    def update_pod(self, name: str, held: BoundPod | None) -> None:
        """Update the state of a pod. None means that it no longer occupies a node."""
        before = self.pods.pop(name, None)
        if held is not None:
            self.pods[name] = held
            self.emptied.pop(held.node, None)
        elif before is not None and all(pod.node != before.node for pod in self.pods.values()):
            self.emptied[before.node] = self.since
        workers = sum(pod.is_serving for pod in self.pods.values())
        if workers > self.work.workers:
            self.work.add_workers(workers - self.work.workers)

    def stop(self, grace: float) -> None:
        """Stop sending requests to one pod, allowing it *grace* seconds to finish those in flight."""
        work, statistics = self.work, self.statistics
        begun = work.utilization * max(0.0, 1 - grace / work.service)
        held = work.remove_workers(1)
        statistics.interrupted += begun
        gone = max(begun, held - grace / work.service)
        if self.job.auto_ack:
            statistics.lost += gone
            work.left = max(0.0, work.left - gone)


class JobQueue(NamedTuple):
    """A queue in which each message is processed by its own Job."""

    namespace: str
    scaled_job: str
    trigger: int


class LoadGenerator(Component):
    """The component that simulates load for all workloads."""

    name = "load"
    user = "system:serviceaccount:kube-system:load"

    def __init__(self, context: ComponentContext) -> None:
        super().__init__(context)
        self._workloads: dict[LoadTarget, WorkloadState] = {}
        self._job_queues: dict[JobQueue, int] = {}
        """Messages that no pod has taken yet."""

    def start(self) -> None:
        """Watch pods and nodes."""
        self.informers.subscribe("pods", self.name, "pod_changed")
        self.informers.subscribe("nodes", self.name, "node_changed")

    def copy_state(self, source: Self) -> None:
        """Copy the load state and connect the fork's metrics to the copied queues."""
        self._workloads = {target: shop.copy() for target, shop in source._workloads.items()}
        self._job_queues = source._job_queues.copy()
        for target in self._workloads:
            self._connect(target)
        for inbox in self._job_queues:
            self._publish_queue_length(inbox)

    # Public interface

    def generate(self, target: LoadTarget, job: LoadSpec, service: float, prefetch: int = 1) -> None:
        """Start or replace the load for a workload, keeping its existing backlog."""
        before = self._workloads.get(target)
        left = 0.0 if before is None else self._catch_up(before).work.left
        work, nodes = QueueModel(service, left=left, prefetch=prefetch), len(self.informers.list("nodes"))
        work.requests = left
        shop = self._workloads[target] = WorkloadState(job, work, since=self.engine.now, nodes=nodes)
        for pod in self.informers.list("pods", target.namespace):
            if self._selects(target, pod):
                shop.update_pod(pod["metadata"]["name"], _bound_pod(pod))
        self._connect(target)
        self.rate_changed(target, job)

    def deliver(self, inbox: JobQueue, messages: int) -> None:
        """Add messages to a queue. Messages become invisible once received, so the metric counts only waiting ones."""
        self._job_queues[inbox] = self._job_queues.get(inbox, 0) + messages
        self._publish_queue_length(inbox)
        self._notify_autoscalers()

    def _publish_queue_length(self, inbox: JobQueue) -> None:
        instrument = trigger_key("ScaledJob", inbox.namespace, inbox.scaled_job, inbox.trigger)
        self.context.measurements.connect(instrument, lambda: MetricReading(parse_quantity(self._job_queues[inbox])))

    def statistics(self, target: LoadTarget) -> LoadStatistics:
        """Return a workload's usage so far. Raises KeyError if no load was generated for it."""
        shop = self._catch_up(self._workloads[target])
        return shop.statistics.with_work(shop.work)

    def _connect(self, target: LoadTarget) -> None:
        job, read = self._workloads[target].job, self.context.measurements
        if job.queue is not None:
            read.connect(job.queue, lambda: self._queue(target))
        if job.cpu is not None:
            read.connect(usage_key(target.kind, target.namespace, target.name, "cpu"), lambda: self._cpu(target))

    # Metrics

    def _catch_up(self, shop: WorkloadState) -> WorkloadState:
        shop.pass_time(self.engine.now)
        return shop

    def _queue(self, target: LoadTarget) -> MetricReading:
        shop = self._catch_up(self._workloads[target])
        self._update_steady_state(target, shop)
        counts_all = shop.job.counts_in_flight and not shop.job.auto_ack
        orders = shop.work.requests if counts_all else shop.work.waiting
        return MetricReading(parse_quantity(str(int(orders + _ROUNDING))))

    def _cpu(self, target: LoadTarget) -> MetricReading:
        shop = self._catch_up(self._workloads[target])
        self._update_steady_state(target, shop)
        maximum = 0 if shop.job.cpu is None else shop.job.cpu.milli_value()
        demand = maximum * shop.work.utilization
        # Each pod is throttled at its limit.
        usages = [min(demand, pod.cpu_limit) for pod in shop.pods.values() if pod.is_serving] or [demand]
        return MetricReading(parse_quantity(f"{round(sum(usages) / len(usages))}m"))

    def _update_steady_state(self, target: LoadTarget, shop: WorkloadState) -> None:
        """Record whether the workload's metrics are still changing, so that autoscalers know to keep polling."""
        moving = self.context.measurements.moving
        (moving.discard if shop.work.is_steady else moving.add)("/".join(target))

    # Event handlers

    def rate_changed(self, target: LoadTarget, job: LoadSpec) -> None:
        """Apply the current request rate and schedule the next rate change."""
        shop = self._workloads.get(target)
        if shop is None or shop.job is not job:
            return  # the load has been replaced
        work, now = self._catch_up(shop).work, self.engine.now // SECOND
        work.rate = job.arrivals.rate(now)
        self._load_changed(target, shop)
        if len(job.arrivals.rates) > 1:
            self.engine.call_at(job.arrivals.next_change(now) * SECOND, self.name, "rate_changed", target, job)

    def pod_changed(self, old: Object | None, new: Object | None) -> None:
        """Informer handler: track pod creation, readiness and termination."""
        if self._job_queues and new is not None:
            self._consume_message(old, new)
        if not self._workloads:
            return
        pod = new or old or {}
        metadata = pod["metadata"]
        for target, shop in self._workloads.items():
            if target.namespace == metadata["namespace"] and self._selects(target, pod):
                before, after = shop.pods.get(metadata["name"]), None if new is None else _bound_pod(new)
                if before == after:
                    continue
                self._catch_up(shop)
                if before is not None and before.is_serving and (after is None or not after.is_serving):
                    shop.stop(_grace(pod))
                shop.update_pod(metadata["name"], after)
                self._update_steady_state(target, shop)

    def _consume_message(self, old: Object | None, new: Object) -> None:
        """Consume one message when a ScaledJob's pod starts running."""
        began = (new.get("status") or {}).get("phase") == "Running" != ((old or {}).get("status") or {}).get("phase")
        owner = (new["metadata"].get("labels") or {}).get("scaledjob.keda.sh/name")
        for inbox, messages in self._job_queues.items() if began else ():
            if (inbox.namespace, inbox.scaled_job) == (new["metadata"]["namespace"], owner) and messages:
                self._job_queues[inbox] = messages - 1
                return

    def node_changed(self, old: Object | None, new: Object | None) -> None:
        """Informer handler: track the number of nodes."""
        if self._workloads and (old is None or new is None):
            nodes = len(self.informers.list("nodes"))
            for shop in self._workloads.values():
                self._catch_up(shop).nodes = nodes

    def _load_changed(self, target: LoadTarget, shop: WorkloadState) -> None:
        self._update_steady_state(target, shop)
        self._notify_autoscalers()

    def _notify_autoscalers(self) -> None:
        """Notify the autoscalers that metrics have changed."""
        for follower in self.context.measurements.followers:
            self.engine.call_soon(follower, "metrics_changed")

    def _selects(self, target: LoadTarget, pod: Object) -> bool:
        owner = self.informers.get(target.resource, target.name, target.namespace)
        return owner is not None and selector_from(owner["spec"]["selector"]).matches(pod["metadata"].get("labels"))


def _bound_pod(pod: Object) -> BoundPod | None:
    """Return a pod's load state, or None if it is unbound or finished."""
    node, phase = pod["spec"].get("nodeName"), (pod.get("status") or {}).get("phase")
    if not node or phase in ("Succeeded", "Failed"):
        return None
    cpu = pod_requests(pod).get("cpu")
    is_limited = all("cpu" in ((one.get("resources") or {}).get("limits") or ()) for one in pod["spec"]["containers"])
    limit = pod_limits(pod)["cpu"].milli_value() if is_limited else math.inf
    return BoundPod(node, 0.0 if cpu is None else cpu.as_float(), _is_serving(pod), limit)


def _is_serving(pod: Object) -> bool:
    if pod["metadata"].get("deletionTimestamp") is not None:
        return False
    return (pod.get("status") or {}).get("phase") == "Running" and is_pod_ready(pod)


def _grace(pod: Object) -> int:
    """Return the seconds that a pod has to finish in-flight requests, or 0 if it is not being deleted gracefully."""
    return pod["metadata"].get("deletionGracePeriodSeconds") or 0
