"""Dependencies shared by the kubelet's components: the clock, informers, event recorder and processes."""

from typing import Any

from k8scourse.kube.client.component import ComponentContext
from k8scourse.kube.client.events import EventRecorder
from k8scourse.kube.kubelet.assumption_log import AssumptionLog
from k8scourse.kube.kubelet.observations import Observations, data_read_by
from k8scourse.kube.kubelet.processes import Processes
from k8scourse.kube.kubelet.runtime import ContainerRuntime, ObservedFailure
from k8scourse.kube.machinery.objects import Object

KUBELET = "kubelet"
SECOND = 1_000_000_000
_MONITORING_INTERVAL = 10 * SECOND


class Dependencies:
    """The dependencies shared by all kubelets in a cluster."""

    def __init__(self, context: ComponentContext, recorder: EventRecorder) -> None:
        self.engine = context.engine
        self.informers = context.informers
        self.images = context.images
        self.network_policy = context.network_policy
        self.recorder = recorder
        self.start_delays = False
        """Whether the first start of a container takes time, and a backoff is reported late."""
        self.stop_delays = context.stop_delays
        self.observations = Observations()
        """What the export shows, if the cluster is a copy of a real one."""
        self.assumption_log: AssumptionLog | None = None
        """Where to record assumptions, while a change is tried on this cluster."""
        self.resource_checks: set[tuple[str, int]] = set()
        """The scheduled passes of the eviction manager, as (node, time)."""
        self.processes = Processes(context)
        self.network_clients: set[tuple[str, str]] = set()
        """The (namespace, name) of pods whose processes have made network requests."""

    @property
    def now(self) -> int:
        """The virtual time in ns since the Unix epoch."""
        return self.engine.now

    def failure_to_repair(self, pod: Object, container: Object) -> ObservedFailure | None:
        """Return how a changed container failed in the export, if the simulator cannot tell whether it works now."""
        is_simulated = not self.observations or not self.processes.servers.is_assumed(container)
        return None if is_simulated else self.observations.failure_before_change(pod, container)

    def failure_before_new_data(self, pod: Object, container: Object) -> ObservedFailure | None:
        """Return how a container failed in the export, if a ConfigMap or Secret that it reads has changed since.

        In a task, the observed failure goes on.
        """
        observations = self.observations
        failure = None if observations.assumes_repairs else observations.failure_of(pod, container)
        if failure is None:
            return None
        present = data_read_by(pod, container, self.informers)
        has_changed = any(data != observations.data.get(source, data) for source, data in present.items())
        return failure if has_changed else None

    def event(
        self, pod: Object, container: Object, state: ContainerRuntime, kind: str, reason: str, message: str
    ) -> None:
        """Record an event for a container of *pod*."""
        # The field path identifies the container, as in spec.containers{app}. Image volume events have none.
        path = f"spec.{state.place}{{{container['name']}}}" if state.place else ""
        self.recorder.event(pod, kind, reason, message, field_path=path, host=pod["spec"]["nodeName"])

    def requeue_at(self, pod: Object, time: int) -> None:
        """Queue a sync of *pod* at *time* (ns)."""
        self.engine.call_at(time, KUBELET, "enqueue", (pod["metadata"]["namespace"], pod["metadata"]["name"]))

    def check_resources_at(self, node: str, time: int) -> None:
        """Run the eviction manager of *node* at its first regular pass after *time* (ns)."""
        due = (time // _MONITORING_INTERVAL + 1) * _MONITORING_INTERVAL
        if (node, due) not in self.resource_checks:
            self.resource_checks.add((node, due))
            self.engine.call_at(due, KUBELET, "check_resources", node, due)

    def call(self, time: int, method: str, pod: Object, container: Object, state: ContainerRuntime, *rest: Any) -> None:
        """Schedule a kubelet method for the current run of a container at *time* (ns)."""
        key = (pod["metadata"]["namespace"], pod["metadata"]["name"])
        uid = pod["metadata"]["uid"]
        # The UID and start count let the handler detect a stale timer.
        self.engine.call_at(time, KUBELET, method, key, uid, container["name"], state.serial, *rest)


def full_name(pod: Object) -> str:
    """Format a pod as the kubelet does: NAME_NAMESPACE(UID)."""
    metadata = pod["metadata"]
    return f"{metadata['name']}_{metadata['namespace']}({metadata['uid']})"
