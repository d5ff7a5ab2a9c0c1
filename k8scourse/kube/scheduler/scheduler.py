"""kube-scheduler: watches pods and nodes, and writes bindings, statuses and events.

Source: kubernetes: pkg/scheduler/{schedule_one,eventhandlers}.go and framework/preemption/executor.go
"""

from collections.abc import Iterable, Mapping
from typing import Self

from k8scourse.kube.client.component import Component, ComponentContext
from k8scourse.kube.client.event_series import SeriesRecorder
from k8scourse.kube.component_helpers.pod_references import claim_names
from k8scourse.kube.component_helpers.pod_status import is_terminal, is_terminating, updated_condition
from k8scourse.kube.machinery.objects import Object, controller_of
from k8scourse.kube.machinery.reasons import Code, reason_for, subject_of
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.timestamps import format_time
from k8scourse.kube.scheduler import messages
from k8scourse.kube.scheduler.cached import Evaluator
from k8scourse.kube.scheduler.cluster_events import (
    NODE_ADD,
    NODE_DELETE,
    POD_ADD,
    POD_DELETE,
    node_events,
    pod_events,
)
from k8scourse.kube.scheduler.cycle import ScheduleResult
from k8scourse.kube.scheduler.framework import Event
from k8scourse.kube.scheduler.not_simulated import CLAIMS_IGNORED
from k8scourse.kube.scheduler.plugins.default_binder import DefaultBinder
from k8scourse.kube.scheduler.plugins.volume_binding import placement
from k8scourse.kube.scheduler.pod_info import Key, PodInfo, pod_info
from k8scourse.kube.scheduler.profile import DEFAULT_SCHEDULER
from k8scourse.kube.scheduler.queue import NO_NODES, QueuedPod, SchedulingQueue
from k8scourse.kube.scheduler.reasons import scheduled_reason, unschedulable_reason
from k8scourse.kube.scheduler.snapshot import Snapshot
from k8scourse.kube.scheduler.volume_waiting import TIMEOUT, WaitingPod, progress, request_volumes, waiting_pod
from k8scourse.kube.storage.placement import VolumePlacement
from k8scourse.simulation.journal import Reason

_BINDER = DefaultBinder()
_STORAGE = (
    "persistentvolumeclaims",
    "persistentvolumes",
    "storageclasses.storage.k8s.io",
    "csidrivers.storage.k8s.io",
    "csinodes.storage.k8s.io",
    "csistoragecapacities.storage.k8s.io",
    "volumeattachments.storage.k8s.io",
)
# Inputs to default topology spreading (plugins/default_selector.py).
_WORKLOADS = ("services", "replicationcontrollers", "replicasets.apps", "statefulsets.apps")


def _template_of(pod: Object) -> str:
    """Return what a Pod has in common with its replacement, and with replicas that can run on the same nodes."""
    owner = controller_of(pod) or pod["metadata"]
    revision = (pod["metadata"].get("labels") or {}).get("controller-revision-hash")
    return repr((owner["uid"], revision, pod["spec"].get("affinity"), claim_names(pod)))


class Scheduler(Component):
    """Schedules one pod per step; its caches and its queue are plain data."""

    name = "kube-scheduler"
    user = "system:kube-scheduler"

    def __init__(self, context: ComponentContext) -> None:
        super().__init__(context)
        self.events = SeriesRecorder(self.client, self.engine, self.name, DEFAULT_SCHEDULER)
        self.queue = SchedulingQueue()
        self._set_snapshot(Snapshot())
        self.revision = 0
        """The store's current revision, tracked by observing every write."""
        # Used to skip retries when nothing has changed since a pod's last attempt.
        self.changes = 0
        """Number of cluster changes that could affect a waiting pod."""
        self._waiting: dict[Key, WaitingPod] = {}
        """Pods whose node is chosen and whose volumes are not bound yet."""
        self._awaited: dict[Key, tuple[Key, ...]] = {}
        """Waiting pods by claim. Several pods can share a claim."""
        # Whether a `schedule_one` call is already queued.
        self._is_due = False
        self._alarm: tuple[int, int] | None = None
        """(time, handle) of the timer that is set for a backoff or a flush."""
        self.rejected_in_export: Mapping[str, str] = {}
        """What the real scheduler said about each unschedulable Pod of an export, by the Pod's UID."""
        self._unexplained: Mapping[str, str] = {}
        """Those messages that the copy cannot confirm, by `_template_of`."""

    def _set_snapshot(self, snapshot: Snapshot) -> None:
        self.snapshot = snapshot
        snapshot.may_run = self.engine.decisions.get("may_run")
        self.evaluator = Evaluator(snapshot)

    def start(self) -> None:
        """Subscribe to the scheduler's inputs and load the existing objects."""
        subscriptions = (
            ("nodes", "on_node"),
            ("pods", "on_pod"),
            ("namespaces", "on_namespace"),
            ("poddisruptionbudgets.policy", "on_pdb"),
            *((resource, "on_workload") for resource in _WORKLOADS),
            *((resource, "on_storage") for resource in _STORAGE),
        )
        # Subscribe first so that the other handlers see the current revision.
        self.informers.subscribe("*", self.name, "on_write")
        for resource, method in subscriptions:
            self.informers.subscribe(resource, self.name, method)
            for obj in self.informers.list(resource):
                # Replay existing objects as additions.
                getattr(self, method)(None, obj)

    def copy_state(self, source: Self) -> None:
        """Copy the snapshot and queue from *source*."""
        self._set_snapshot(source.snapshot.fork())
        self.events = source.events.fork(self.client, self.engine)
        self.queue = source.queue.copy()
        self.changes = source.changes
        self.revision = source.revision
        self._waiting = {key: waiting.copy() for key, waiting in source._waiting.items()}
        self._awaited = source._awaited.copy()
        self._is_due = source._is_due
        self._alarm = source._alarm
        self.rejected_in_export = dict(source.rejected_in_export)
        self._unexplained = dict(source._unexplained)

    def refresh_events(self) -> None:
        """Write the updated counts of repeated events."""
        self.events.refresh()

    # Informer handlers

    def on_write(self, old: Object | None, new: Object | None) -> None:
        """Track the store revision. A deletion increments it, but no object carries the new value."""
        # The journal needs the revision, and querying it would cost an API request.
        self.revision = int(new["metadata"]["resourceVersion"]) if new is not None else self.revision + 1

    def on_namespace(self, old: Object | None, new: Object | None) -> None:
        """Handle a Namespace change."""
        obj = new or old or {}
        labels = None if new is None else new["metadata"].get("labels") or {}
        self.snapshot.set_namespace(obj["metadata"]["name"], labels)

    def on_workload(self, old: Object | None, new: Object | None) -> None:
        """Handle a change to a Service or pod owner."""
        obj = new or old or {}
        metadata = obj["metadata"]
        self.snapshot.set_workload(obj["kind"], metadata["namespace"], metadata["name"], new)

    def on_storage(self, old: Object | None, new: Object | None) -> None:
        """Handle a change to a claim, volume, storage class or CSI object."""
        obj = new or old or {}
        kind, metadata = obj["kind"], obj["metadata"]
        key = (metadata.get("namespace", ""), metadata["name"])
        self.snapshot.storage.set(kind, *key, new)
        for pod in self._awaited.get(key, ()) if kind == "PersistentVolumeClaim" else ():
            self.engine.call_soon(self.name, "check_volumes", pod)
        action = "Add" if old is None else "Update" if new is not None else "Delete"
        self._wake((Event(kind, action),), old, new)

    def on_pdb(self, old: Object | None, new: Object | None) -> None:
        """Handle a PodDisruptionBudget change."""
        metadata = (new or old or {})["metadata"]
        self.snapshot.set_pdb(metadata["namespace"], metadata["name"], new)

    def on_node(self, old: Object | None, new: Object | None) -> None:
        """Handle a Node change."""
        if new is None:
            if old is not None:
                self.snapshot.remove_node(old["metadata"]["name"])
                self._wake((NODE_DELETE,), old, None)
                for key, waiting in self._waiting.items():
                    if waiting.node == old["metadata"]["name"]:
                        self.engine.call_soon(self.name, "check_volumes", key)
            # Deleting a node can help too, by removing a skewed topology domain.
            return
        self.snapshot.set_node(new)
        if old is None:
            self._wake((NODE_ADD,), None, new)
        elif old is not new:
            self._wake(node_events(old, new), old, new)

    def on_pod(self, old: Object | None, new: Object | None) -> None:
        """Handle a Pod change, treating terminal pods as deleted."""
        # Terminal pods use no resources.
        if old is not None and is_terminal(old):
            old = None
        if new is not None and is_terminal(new):
            old, new = old or new, None
        if new is not None and new["spec"].get("nodeName"):
            self._on_bound(old, new)
        elif new is not None:
            self._on_pending(old, new)
        elif old is not None:
            self._on_deleted(old)

    def _on_bound(self, old: Object | None, new: Object) -> None:
        key = (new["metadata"]["namespace"], new["metadata"]["name"])
        known = self.snapshot.pod(key)
        info = pod_info(new, known)
        self.snapshot.set_pod(info)
        # Newly bound, possibly by another scheduler.
        if old is None or not old["spec"].get("nodeName"):
            self._forget(key)
            self.set_open(subject_of(new))
            self._wake((POD_ADD,), None, info)
        elif known is not None:
            self._wake(pod_events(known, info), known, info)

    def _on_pending(self, old: Object | None, new: Object) -> None:
        # Other schedulers' pods matter only once they are bound and use resources.
        if new["spec"].get("schedulerName", DEFAULT_SCHEDULER) != DEFAULT_SCHEDULER:
            self.set_open(
                subject_of(new), reason_for(new, Code.OTHER_SCHEDULER, scheduler=new["spec"]["schedulerName"])
            )
            return
        key = (new["metadata"]["namespace"], new["metadata"]["name"])
        if gates := [gate["name"] for gate in new["spec"].get("schedulingGates") or ()]:
            self.set_open(subject_of(new), reason_for(new, Code.SCHEDULING_GATED, gates=gates))
        waiting = self.queue.get(key)
        info = pod_info(new, waiting.info if waiting else self.snapshot.pod(key))
        # A pod that is neither queued nor assumed is new to this scheduler.
        if old is None or (waiting is None and self.snapshot.pod(info.key) is None and not info.terminating):
            self.queue.add(info, self.engine.now)
            if info.nominated_node:
                self.snapshot.nominate(info, info.nominated_node)
        # The update may make a waiting pod schedulable.
        elif waiting is not None:
            before = waiting.info
            self.queue.update(before, info, pod_events(before, info), self.snapshot, self.engine.now)
            self._renominate(before, info)
        self._arm()

    def _renominate(self, before: PodInfo, after: PodInfo) -> None:
        """Sync the nomination with the status. Clearing one may help pods of equal or lower priority."""
        if before.nominated_node or after.nominated_node:
            self.snapshot.nominate(after, after.nominated_node)
        if before.nominated_node and before.nominated_node != after.nominated_node:
            self._wake((POD_DELETE,), before, None, max_priority=before.priority)

    def _on_deleted(self, old: Object) -> None:
        # A bound pod was in the snapshot, a pending one in the queue.
        key = (old["metadata"]["namespace"], old["metadata"]["name"])
        bound = self.snapshot.remove_pod(key)
        waiting = self._forget(key)
        self._stop_waiting(key)
        if bound is not None:
            self._wake((POD_DELETE,), bound, None)
        # Its reserved capacity is now free.
        elif waiting is not None and waiting.info.nominated_node:
            self._wake((POD_DELETE,), waiting.info, None, max_priority=waiting.info.priority)

    def _forget(self, key: Key) -> QueuedPod | None:
        """Remove a pod from the queue and clear its nomination."""
        waiting = self.queue.delete(key)
        self.snapshot.unnominate(key)
        return waiting

    def _wake(self, events: Iterable[Event], old: object, new: object, *, max_priority: int | None = None) -> None:
        now = self.engine.now
        for event in filter(self.queue.is_relevant, events):
            # Count the change even if it wakes no pod.
            self.changes += 1
            self.queue.wake(event, old, new, self.snapshot, now, max_priority=max_priority)
        self._arm()

    # Scheduling loop

    def _arm(self) -> None:
        """Arrange for the next scheduling cycle to run when it is due."""
        # A queued `schedule_one` call rearms when it finishes.
        if self._is_due or not len(self.queue):
            return
        now = self.engine.now
        due = self.queue.next_due(now)
        if due is not None and due <= now:
            self._is_due = True
            self.engine.call_soon(self.name, "schedule_one")
            return
        flush = self.queue.next_flush(self.changes)
        times = [time for time in (due, flush) if time is not None]
        # Replace the timer only with an earlier one.
        if times and (self._alarm is None or min(times) < self._alarm[0]):
            if self._alarm is not None:
                self.engine.cancel(self._alarm[1])
            time = min(times)
            self._alarm = (time, self.engine.call_at(time, self.name, "on_alarm"))

    def on_alarm(self) -> None:
        """Handle an expired backoff or flush timer."""
        self._alarm = None
        self.queue.flush(self.engine.now, self.changes)
        self._arm()

    def schedule_one(self) -> None:
        """Schedule the next pod."""
        # One pod per step, so informers see each binding before the next cycle and learners can follow along.
        self._is_due = False
        queued = self.queue.pop(self.engine.now)
        if queued is not None:
            self._schedule(queued)
        self._arm()

    def _schedule(self, queued: QueuedPod) -> None:
        info = queued.info
        namespace, name = info.key
        if is_terminating(info.pod):
            text = messages.DELETING_POD_EVENT.format(namespace=namespace, name=name)
            self.events.event(info.pod, "Warning", "FailedScheduling", "Scheduling", text)
            return
        # Read this first, because binding advances the revision.
        revision = self.revision
        fields = info.traits.not_simulated
        # Report only on the first attempt.
        if queued.attempts == 1 and fields:
            self.note(reason_for(info.pod, Code.SCHEDULER_IGNORES, fields=fields, detail=CLAIMS_IGNORED))
        outcome = self.evaluator.evaluate(info)
        if self.rejected_in_export and self._is_held_back(queued, outcome):
            return
        if outcome.node is not None:
            self._bind(queued, outcome.node, scheduled_reason(info, outcome, self.snapshot, revision))
        else:
            self._handle_unschedulable(queued, outcome)

    def _is_held_back(self, queued: QueuedPod, outcome: ScheduleResult) -> bool:
        """Keep a Pod waiting if the real scheduler rejected it, or one like it, for a reason that the export lacks."""
        pod = queued.info.pod
        if outcome.node is None and not outcome.victims:
            return False
        if self._is_as_exported(queued):
            self._unexplained = {**self._unexplained, _template_of(pod): self.rejected_in_export[queued.info.uid]}
        message = self._unexplained.get(_template_of(pod))
        if message is None:
            return False
        if queued.info.uid not in self.rejected_in_export:
            self._report(pod, messages.REASON_UNSCHEDULABLE, message, None)
        self.set_open(subject_of(pod), reason_for(pod, Code.OBSERVED_UNSCHEDULABLE, error=message))
        return True

    def _is_as_exported(self, queued: QueuedPod) -> bool:
        return queued.attempts == 1 and queued.info.uid in self.rejected_in_export

    # Binding and reporting

    def _bind(self, queued: QueuedPod, node: str, reason: Reason) -> None:
        info = queued.info
        requested = (
            placement(info, self.snapshot.nodes[node].node, self.snapshot.storage) if info.claims else VolumePlacement()
        )
        # Assume the pod so that the next cycle sees its resources as used before the binding is confirmed.
        self.snapshot.assume(info, node)
        self.snapshot.unnominate(info.key)
        if requested.bindings or requested.provisions:
            self._wait_for_volumes(queued, node, reason, requested)
        else:
            self._bind_now(queued, node, reason)

    def _wait_for_volumes(self, queued: QueuedPod, node: str, reason: Reason, requested: VolumePlacement) -> None:
        """Request the pod's volumes for *node* and defer binding until they are ready."""
        key = queued.info.key
        waiting = self._waiting[key] = waiting_pod(queued, node, reason, requested)
        for claim in (*waiting.bindings, *waiting.provisions):
            self._awaited[claim] = (*self._awaited.get(claim, ()), key)
        waiting.timer = self.engine.call_at(
            self.engine.now + TIMEOUT,
            self.name,
            "on_volume_timeout",
            key,
            queued.info.uid,
            # The timer may outlive the pod.
        )
        claims = [("PersistentVolumeClaim", *claim) for claim in (*waiting.bindings, *waiting.provisions)]
        self.set_open(("Pod", *key), reason_for(queued.info.pod, Code.AWAITS_VOLUMES, awaits=claims, node=node))
        # Tells users and the autoscaler where the pod will run. Set for every slow binding since 1.35
        # (NominatedNodeNameForExpectation).
        self._patch_status(queued.info.pod, {"nominatedNodeName": node})
        try:
            request_volumes(self.client, requested, node)
        except ApiError as error:
            self._abort_binding(key, messages.VOLUME_BINDING_ERROR.format(error=error.message))

    def check_volumes(self, key: Key) -> None:
        """Recheck a waiting pod after a claim or node change, and bind it if its volumes are ready."""
        waiting = self._waiting.get(key)
        # The pod was deleted or its binding was aborted.
        if waiting is None:
            return
        state = progress(waiting, self.informers.get("nodes", waiting.node), self.snapshot.storage)
        if isinstance(state, str):
            self._abort_binding(key, messages.VOLUMES_NOT_BOUND.format(reason=state))
        elif state:
            # Stop waiting first, because binding triggers this handler again.
            self._stop_waiting(key)
            self._bind_now(waiting.queued, waiting.node, waiting.reason)

    def on_volume_timeout(self, key: Key, uid: str) -> None:
        """Abort the binding of a pod that timed out waiting for its volumes."""
        waiting = self._waiting.get(key)
        if waiting is not None and waiting.queued.info.uid == uid:
            self._abort_binding(key, messages.VOLUMES_NOT_BOUND.format(reason=messages.TIMED_OUT))

    def _stop_waiting(self, key: Key) -> WaitingPod | None:
        waiting = self._waiting.pop(key, None)
        if waiting is not None:
            self.engine.cancel(waiting.timer)
            for claim in (*waiting.bindings, *waiting.provisions):
                if others := tuple(pod for pod in self._awaited.pop(claim, ()) if pod != key):
                    self._awaited[claim] = others
        return waiting

    def _abort_binding(self, key: Key, text: str) -> None:
        """Release the pod's node and requeue it after volume binding fails."""
        waiting = self._stop_waiting(key)
        if waiting is not None:
            # The freed capacity may help other pods.
            assumed = self.snapshot.remove_pod(key)
            self._wake((POD_DELETE,), assumed, None)
            self._handle_error(waiting.queued, text)

    def _bind_now(self, queued: QueuedPod, node: str, reason: Reason) -> None:
        info = queued.info
        namespace, name = info.key
        try:
            with self.because(reason):
                self.client.create("pods", _BINDER.binding(info, node), namespace, "binding")
        except ApiError as error:
            # For example, the pod was just deleted.
            assumed = self.snapshot.remove_pod(info.key)
            self._wake((POD_DELETE,), assumed, None)
            self._handle_error(queued, messages.BIND_FAILED.format(error=error.message))
            return
        text = messages.SCHEDULED_EVENT.format(namespace=namespace, name=name, node=node)
        self.events.event(info.pod, "Normal", "Scheduled", "Binding", text)

    def _handle_error(self, queued: QueuedPod, text: str) -> None:
        info = queued.info
        # The pod may have changed during provisioning.
        current = self._current(info)
        if current is None:
            return
        # No plugins means an error, so the pod retries after a backoff.
        self.queue.reject(queued, (), self.engine.now)
        self._report(current, messages.REASON_SCHEDULER_ERROR, text, nominated="")
        claims = [("PersistentVolumeClaim", info.key[0], name) for name in info.claims]
        self.set_open(("Pod", *info.key), reason_for(current, Code.BINDING_FAILED, awaits=claims, error=text))
        # A repeated error does not change the pod, so no informer event would set the timer.
        self._arm()

    def _handle_unschedulable(self, queued: QueuedPod, outcome: ScheduleResult) -> None:
        info = queued.info
        # No plugin runs if there are no nodes.
        plugins = outcome.plugins or (NO_NODES,)
        # The pod may no longer exist.
        current = self._current(info)
        if current is None:
            return
        reason = unschedulable_reason(info, outcome, self.snapshot, self.revision)
        self.queue.reject(queued, plugins, self.engine.now, self.changes)
        if outcome.nominated is not None:
            # Reserve the victims' capacity against lower-priority pods.
            self.snapshot.nominate(info, outcome.nominated)
        if not self._is_as_exported(queued):
            self._report(current, messages.REASON_UNSCHEDULABLE, outcome.message, outcome.nominated)
        self.set_open(reason.subject, reason)
        if outcome.victims:
            victims = tuple(victim.key for victim in outcome.victims)
            # Deferred so that the preemptor is reported as pending first, as on a real cluster.
            self.engine.call_soon(self.name, "preempt", info.key, info.uid, info.priority, outcome.nominated, victims)

    def _current(self, info: PodInfo) -> Object | None:
        """Return the cached pod, or None if it was deleted, bound or recreated."""
        pod = self.informers.get("pods", info.key[1], info.key[0])
        if pod is None or pod["spec"].get("nodeName") or pod["metadata"].get("uid") != info.pod["metadata"].get("uid"):
            return None
        return pod

    def _report(self, pod: Object, reason: str, message: str, nominated: str | None) -> None:
        """Report why the pod is pending through an event, the PodScheduled condition and the nominated node."""
        # Event notes are limited to 1,024 bytes. The condition keeps the full message.
        self.events.event(pod, "Warning", "FailedScheduling", "Scheduling", messages.truncate_note(message))
        status: Object = {}
        requested: Object = {"type": "PodScheduled", "status": "False", "reason": reason, "message": message}
        if pod["metadata"].get("generation"):
            requested["observedGeneration"] = pod["metadata"]["generation"]
        condition = updated_condition(pod, requested, format_time(self.engine.now))
        # None means unchanged, so skip the write.
        if condition is not None:
            status["conditions"] = [condition]
        if nominated is not None and nominated != (pod.get("status", {}).get("nominatedNodeName") or ""):
            # null in a merge patch removes the field.
            status["nominatedNodeName"] = nominated or None
        if status:
            self._patch_status(pod, status)

    def _patch_status(self, pod: Object, status: Object) -> bool:
        """Patch the pod's status. Return False if the pod no longer exists."""
        metadata = pod["metadata"]
        try:
            self.client.patch("pods", metadata["name"], {"status": status}, metadata["namespace"], subresource="status")
        except ApiError as error:
            if error.code != 404:
                raise
            return False
        return True

    # Preemption

    def preempt(self, preemptor: Key, uid: str, priority: int, node: str, victims: tuple[Key, ...]) -> None:
        """Evict *victims* from *node* for *preemptor* and clear lower-priority nominations there."""
        # Copy, because each patch changes the nominations.
        for other in list(self.snapshot.nominated.get(node, {}).values()):
            pod = self._current(other)
            # Otherwise they would wait for capacity that the preemptor takes.
            if other.priority < priority and pod is not None:
                self._patch_status(pod, {"nominatedNodeName": None})
        for key in victims:
            pod = self.informers.get("pods", key[1], key[0])
            if pod is not None and not is_terminating(pod):
                self._evict(pod, preemptor, uid, node)

    def _evict(self, pod: Object, preemptor: Key, uid: str, node: str) -> None:
        metadata = pod["metadata"]
        text = messages.PREEMPTED_EVENT.format(uid=uid, node=node)
        # Set the condition first, so watchers see the reason along with the deletion.
        requested: Object = {
            "type": "DisruptionTarget",
            "status": "True",
            "reason": messages.REASON_PREEMPTION,
            "message": messages.PREEMPTED_CONDITION.format(scheduler=DEFAULT_SCHEDULER),
        }
        if metadata.get("generation"):
            requested["observedGeneration"] = metadata["generation"]
        condition = updated_condition(pod, requested, format_time(self.engine.now))
        if condition is not None and not self._patch_status(pod, {"conditions": [condition]}):
            return
        try:
            # The victim gets its grace period while the preemptor waits.
            with self.because(reason_for(pod, Code.PREEMPTED, by=preemptor, node=node)):
                self.client.delete("pods", metadata["name"], metadata["namespace"])
        except ApiError as error:
            if error.code != 404:
                raise
            return
        other = self.informers.get("pods", preemptor[1], preemptor[0])
        self.events.event(pod, "Normal", "Preempted", "Preempting", text, other)
