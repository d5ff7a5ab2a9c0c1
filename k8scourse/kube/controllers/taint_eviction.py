"""Evicts pods that do not tolerate a NoExecute taint, immediately or after their tolerationSeconds.

Source: pkg/controller/tainteviction/taint_eviction.go
"""

from typing import Any, Self

from k8scourse.kube.client.component import Component, ComponentContext
from k8scourse.kube.client.informers import Key, Object
from k8scourse.kube.component_helpers.pod_status import updated_condition, with_condition
from k8scourse.kube.component_helpers.taints import taint_text, taints_with_effect
from k8scourse.kube.component_helpers.tolerations import (
    NO_EXECUTE,
    evicts_at_once,
    find_untolerated_taint,
    matching_tolerations,
    min_toleration_seconds,
)
from k8scourse.kube.machinery.objects import controller_of
from k8scourse.kube.machinery.reasons import Code, reason_for, subject_of
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.timestamps import format_time
from k8scourse.simulation.journal import Reason

SECOND = 1_000_000_000
MAX_REPLACEMENTS = 10
"""How many new pods of one controller are evicted from a node on arrival. Further ones stay Pending."""
EVENT_REASON = "TaintManagerEviction"
MARKING = "Marking for deletion Pod {namespace}/{name}"
CANCELLING = "Cancelling deletion of Pod {namespace}/{name}"
CONDITION = {
    "type": "DisruptionTarget",
    "status": "True",
    "reason": "DeletionByTaintManager",
    "message": "Taint manager: deleting due to NoExecute taint",
}


class TaintEvictionController(Component):
    """Deletes pods that do not, or no longer, tolerate their node's NoExecute taints."""

    name = "taint-eviction-controller"
    user = "system:serviceaccount:kube-system:node-controller"

    def __init__(self, context: ComponentContext) -> None:
        super().__init__(context)
        self._tainted: dict[str, list[Any]] = {}
        """NoExecute taints by node. Nodes without any are omitted."""
        self._timers: dict[Key, int] = {}
        """Scheduled evictions by pod."""
        self._evicted_on_arrival: dict[tuple[str, str], int] = {}
        """The number of such pods by controller UID and node."""

    def start(self) -> None:
        """Watch pods and nodes."""
        self.informers.subscribe("pods", self.name, "pod_changed")
        self.informers.subscribe("nodes", self.name, "node_changed")

    def copy_state(self, source: Self) -> None:
        """Copy the known taints and the running timers."""
        self._tainted = source._tainted.copy()
        self._timers = source._timers.copy()
        self._evicted_on_arrival = source._evicted_on_arrival.copy()

    def pod_changed(self, old: Object | None, new: Object | None) -> None:
        """Informer handler: process a pod when it is created, bound or deleted, or its tolerations change."""
        if old is not None and new is not None:
            before, after = old["spec"], new["spec"]
            # Ignore other changes, such as status updates.
            if before.get("nodeName") == after.get("nodeName") and (
                before.get("tolerations") == after.get("tolerations")
            ):
                return
        obj = new or old
        if obj is None:
            return
        key = (obj["metadata"]["namespace"], obj["metadata"]["name"])
        if new is None:
            # The pod was already deleted, so cancel its timer.
            if key in self._timers:
                self.engine.call_soon(self.name, "cancel", key)
        elif new["spec"].get("nodeName") in self._tainted:
            self.engine.call_soon(self.name, "handle_pod", key)

    def node_changed(self, old: Object | None, new: Object | None) -> None:
        """Informer handler: process a node when its NoExecute taints change."""
        node = (new or old or {})["metadata"]["name"]
        before = taints_with_effect((old or {}).get("spec", {}).get("taints") or (), NO_EXECUTE)
        after = taints_with_effect((new or {}).get("spec", {}).get("taints") or (), NO_EXECUTE)
        # Other effects are left to the scheduler.
        if before != after or (new is None and node in self._tainted):
            self.engine.call_soon(self.name, "handle_node", node)

    def handle_node(self, name: str) -> None:
        """Check all pods on a node against its NoExecute taints."""
        node = self.informers.get("nodes", name)
        # A deleted node has no taints. The pod garbage collector removes its pods.
        taints = taints_with_effect(node["spec"].get("taints") or (), NO_EXECUTE) if node else []
        if not taints:
            self._tainted.pop(name, None)
            if node is not None:
                for pod in self.informers.pods_on(name):
                    # The taints are gone, so cancel pending evictions.
                    self.cancel((pod["metadata"]["namespace"], pod["metadata"]["name"]))
            return
        self._tainted[name] = taints
        for pod in self.informers.pods_on(name):
            self._process_pod(pod, taints)

    def handle_pod(self, key: Key) -> None:
        """Check one pod against its node's NoExecute taints."""
        pod = self.informers.get("pods", key[1], key[0])
        if pod is not None:
            taints = self._tainted.get(pod["spec"].get("nodeName", ""))
            if taints and not self._breaks_loop(pod, taints):
                self._process_pod(pod, taints)

    def _breaks_loop(self, pod: Object, taints: list[Any]) -> bool:
        """Return whether a pod is spared, because evicting and replacing it would repeat forever at one instant."""
        owner = controller_of(pod)
        # A Job backs off by itself.
        if owner is None or owner["kind"] == "Job" or pod["status"].get("phase") != "Pending":
            return False
        evicting = [taint for taint in taints if evicts_at_once(taint, pod["spec"].get("tolerations") or ())]
        if not evicting:
            return False
        key = owner["uid"], pod["spec"]["nodeName"]
        count = self._evicted_on_arrival.get(key, 0)
        if count < MAX_REPLACEMENTS:
            self._evicted_on_arrival[key] = count + 1
            return False
        self.set_open(subject_of(pod), self._reason(pod, Code.EVICTION_LOOP, evicting))
        return True

    def _process_pod(self, pod: Object, taints: list[Any]) -> None:
        key = (pod["metadata"]["namespace"], pod["metadata"]["name"])
        tolerations = pod["spec"].get("tolerations") or ()
        used = matching_tolerations(taints, tolerations)
        # None: at least one taint is not tolerated at all.
        if used is None:
            self.cancel(key)
            untolerated = find_untolerated_taint(taints, tolerations, (NO_EXECUTE,))
            self._delete(key, self._reason(pod, Code.TAINT_NOT_TOLERATED, [untolerated]))
            return
        # The shortest toleration applies.
        seconds = min_toleration_seconds(used)
        if seconds is None:
            if key in self._timers:
                self.cancel(key)
            self.set_open(subject_of(pod), self._reason(pod, Code.TAINT_TOLERATED, taints))
        # As upstream, a running timer is not rescheduled when tolerationSeconds changes.
        elif key not in self._timers:
            pairs = zip(taints, used, strict=True)
            expiring = [taint for taint, toleration in pairs if min_toleration_seconds([toleration]) == seconds]
            self._schedule_eviction(pod, key, expiring, seconds)

    def _schedule_eviction(self, pod: Object, key: Key, taints: list[Any], seconds: int) -> None:
        expired = self._reason(pod, Code.TOLERATION_EXPIRED, taints, seconds=seconds)
        # Zero or a negative value means immediate eviction.
        if seconds <= 0:
            self._delete(key, expired)
            return
        fires = self.engine.now + seconds * SECOND
        self._timers[key] = self.engine.call_at(fires, self.name, "fire", key, expired)
        self.set_open(subject_of(pod), self._reason(pod, Code.EVICTION_SCHEDULED, taints, seconds=seconds))

    def _reason(self, pod: Object, code: Code, taints: list[Any], **facts: Any) -> Reason:
        return reason_for(pod, code, node=pod["spec"]["nodeName"], taints=list(map(taint_text, taints)), **facts)

    def fire(self, key: Key, reason: Reason) -> None:
        """Delete the pod whose timer has expired."""
        self._timers.pop(key, None)
        self._delete(key, reason)

    def cancel(self, key: Key) -> None:
        """Cancel a pod's scheduled eviction, if any, and record an event."""
        self.set_open(("Pod", *key))
        timer = self._timers.pop(key, None)
        if timer is not None:
            self.engine.cancel(timer)
            self._event(key, CANCELLING)

    def _event(self, key: Key, text: str) -> None:
        namespace, name = key
        reference = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name, "namespace": namespace}}
        self.recorder.event(reference, "Normal", EVENT_REASON, text.format(namespace=namespace, name=name))

    def _delete(self, key: Key, reason: Reason) -> None:
        self.set_open(("Pod", *key))
        self._event(key, MARKING)
        namespace, name = key
        try:
            pod = self.client.get("pods", name, namespace)
            condition = updated_condition(pod, CONDITION, format_time(self.engine.now))
            if condition is not None:
                # The condition lets the Job controller and users see why the pod was deleted.
                patch = {"status": {"conditions": with_condition(pod, condition)}}
                self.client.patch("pods", name, patch, namespace, subresource="status")
            with self.because(reason):
                self.client.delete("pods", name, namespace)
        except ApiError as error:
            if error.code != 404:
                raise
