"""The pod garbage collector, which deletes excess terminated pods and the pods of deleted nodes.

Collection runs on a 20 s schedule, but a pass is queued only when a change may require one.

Source: pkg/controller/podgc/gc_controller.go
"""

from collections.abc import Iterable
from typing import Any, Self

from k8scourse.kube.client.component import Component, ComponentContext
from k8scourse.kube.client.informers import Key, Object
from k8scourse.kube.component_helpers.pod_status import is_terminal, updated_condition, with_condition
from k8scourse.kube.component_helpers.taints import OUT_OF_SERVICE
from k8scourse.kube.controllers.node_health import ready_status
from k8scourse.kube.machinery.reasons import Code, reason_for
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.timestamps import format_time, parse_time

SECOND = 1_000_000_000
CHECK_PERIOD = 20 * SECOND
QUARANTINE = 40 * SECOND
"""How long a node must be missing before its pods are deleted."""
THRESHOLD_FLAG = "terminated-pod-gc-threshold"
DEFAULT_THRESHOLD = 12_500
NODE_GONE = {
    "type": "DisruptionTarget",
    "status": "True",
    "reason": "DeletionByPodGC",
    # A Job's podFailurePolicy can use this condition to ignore the failure.
    "message": "PodGC: node no longer exists",
}
_UNFINISHED = frozenset({"Pending", "Running", "Unknown"})


def is_terminated(pod: Object) -> bool:
    """Whether a pod counts as finished (isPodTerminated)."""
    # As upstream, an unrecognized phase counts as terminated.
    return (pod.get("status") or {}).get("phase") not in _UNFINISHED


def evicted_then_oldest(pod: Object) -> tuple[bool, int, str]:
    """Return a sort key: evicted pods first, then oldest, then by name (byEvictionAndCreationTimestamp)."""
    status, metadata = pod.get("status") or {}, pod["metadata"]
    evicted = status.get("phase") == "Failed" and status.get("reason") == "Evicted"
    return not evicted, parse_time(metadata["creationTimestamp"]), metadata["name"]


def is_out_of_service(node: Object | None) -> bool:
    """Return whether a node is not ready and has the out-of-service taint."""
    # The taint is ignored once the node is ready again.
    if node is None or ready_status(node) == "True":
        return False
    return any(taint["key"] == OUT_OF_SERVICE for taint in node["spec"].get("taints") or ())


class PodGCController(Component):
    """Deletes finished, orphaned and abandoned pods."""

    name = "pod-garbage-collector-controller"
    user = "system:serviceaccount:kube-system:pod-garbage-collector"

    def __init__(self, context: ComponentContext) -> None:
        super().__init__(context)
        flags = context.flags.get("kube-controller-manager", {})
        self._threshold = int(str(flags.get(THRESHOLD_FLAG, DEFAULT_THRESHOLD)))
        self._started = self.engine.now
        self._next_run: int | None = None
        self._terminated: dict[Key, None] = {}
        """Finished pods, in the order in which they ended."""
        self._quarantine: dict[str, int] = {}
        """The end of the quarantine period for each missing node."""

    def start(self) -> None:
        """Watch pods and nodes."""
        self.informers.subscribe("pods", self.name, "pod_changed")
        self.informers.subscribe("nodes", self.name, "node_changed")

    def copy_state(self, source: Self) -> None:
        """Copy the schedule, the terminated pods and the quarantined nodes."""
        self._started = source._started
        self._next_run = source._next_run
        self._terminated = source._terminated.copy()
        self._quarantine = source._quarantine.copy()

    # Informer handlers

    def pod_changed(self, old: Object | None, new: Object | None) -> None:
        """Track terminated pods, and schedule a pass if any pod needs to be collected."""
        metadata = (new or old or {})["metadata"]
        key = (metadata["namespace"], metadata["name"])
        if new is None:
            self._terminated.pop(key, None)
            return
        if is_terminated(new):
            self._terminated[key] = None
        if self._threshold > 0 and len(self._terminated) > self._threshold:
            self._schedule_collection()
        # No kubelet will clean up pods on missing or out-of-service nodes, or unscheduled pods.
        name, terminating = new["spec"].get("nodeName"), "deletionTimestamp" in metadata
        node = self.informers.get("nodes", name) if name else None
        orphaned = name and node is None
        if orphaned or (terminating and (not name or is_out_of_service(node))):
            self._schedule_collection()

    def node_changed(self, old: Object | None, new: Object | None) -> None:
        """Schedule a pass when a node is deleted or out of service."""
        if new is None or is_out_of_service(new):
            self._schedule_collection()

    def _schedule_collection(self, not_before: int = 0) -> None:
        earliest = max(self.engine.now + 1, not_before)
        next_run = self._started - (self._started - earliest) // CHECK_PERIOD * CHECK_PERIOD
        if self._next_run is None or next_run < self._next_run:
            self._next_run = next_run
            self.engine.call_at(next_run, self.name, "collect", next_run)

    # Collection

    def collect(self, scheduled_at: int) -> None:
        """Run one garbage collection pass."""
        # Ignore a superseded timer.
        if self._next_run != scheduled_at:
            return
        self._next_run = None
        pods = self.informers.list("pods")
        self._collect_terminated()
        self._collect_out_of_service(pods)
        self._collect_orphaned(pods)
        unscheduled = [
            pod for pod in pods if "deletionTimestamp" in pod["metadata"] and not pod["spec"].get("nodeName")
        ]
        self._delete_all(unscheduled, Code.NEVER_SCHEDULED)
        if self._quarantine:
            # Run again when the next quarantine ends.
            self._schedule_collection(min(self._quarantine.values()))

    def _collect_terminated(self) -> None:
        surplus = len(self._terminated) - self._threshold
        if self._threshold <= 0 or surplus <= 0:
            return
        found = [self.informers.get("pods", name, namespace) for namespace, name in self._terminated]
        pods = sorted((pod for pod in found if pod is not None), key=evicted_then_oldest)
        self._delete_all(pods[:surplus], Code.TOO_MANY_FINISHED)

    def _collect_out_of_service(self, pods: Iterable[Object]) -> None:
        to_delete = [
            pod
            for pod in pods
            if "deletionTimestamp" in pod["metadata"]
            and is_out_of_service(self.informers.get("nodes", pod["spec"].get("nodeName", "")))
        ]
        self._delete_all(sorted(to_delete, key=evicted_then_oldest), Code.NODE_OUT_OF_SERVICE)

    def _collect_orphaned(self, pods: Iterable[Object]) -> None:
        """Quarantine missing nodes, and delete their pods when the quarantine ends."""
        orphans: dict[str, list[Object]] = {}
        for pod in pods:
            node = pod["spec"].get("nodeName")
            # The Node may reappear within 40 s, for example if its kubelet registers again.
            if node and self.informers.get("nodes", node) is None:
                orphans.setdefault(node, []).append(pod)
                self._quarantine.setdefault(node, self.engine.now + QUARANTINE)
        over = [node for node, ends in self._quarantine.items() if ends <= self.engine.now]
        for node in over:
            del self._quarantine[node]
            self._delete_all(orphans.get(node, []), Code.NODE_DELETED, NODE_GONE)

    def _delete_all(self, pods: Iterable[Object], code: Code, condition: dict[str, Any] | None = None) -> None:
        for pod in pods:
            try:
                # One failure must not block the other deletions.
                with self.because(reason_for(pod, code, node=pod["spec"].get("nodeName"), limit=self._threshold)):
                    self._fail_and_delete(pod, condition)
            except ApiError as error:
                if error.code != 404:
                    self.note(reason_for(pod, Code.SYNC_FAILED, error=error.message))

    def _fail_and_delete(self, pod: Object, condition: dict[str, Any] | None) -> None:
        """Delete a pod at once; one that has not finished is marked as failed first (markFailedAndDeletePod)."""
        metadata = pod["metadata"]
        # Controllers that count failures have to see this one.
        if not is_terminal(pod):
            status: Object = {"phase": "Failed"}
            generation = metadata.get("generation")
            if generation:
                status["observedGeneration"] = generation
            if condition is not None:
                observed = {"observedGeneration": generation} if generation else {}
                changed = updated_condition(pod, {**condition, **observed}, format_time(self.engine.now))
                if changed is not None:
                    status["conditions"] = with_condition(pod, changed)
            patch = {"metadata": {"uid": metadata["uid"]}, "status": status}
            self.client.patch("pods", metadata["name"], patch, metadata["namespace"], subresource="status")
        # Force the deletion, because no kubelet will confirm termination.
        self.client.delete("pods", metadata["name"], metadata["namespace"], gracePeriodSeconds=0)
