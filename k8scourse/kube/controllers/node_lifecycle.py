"""The node lifecycle controller detects unresponsive nodes, manages their taints and rate limits evictions.

Health checks run every 5 seconds, but only while they can change something, so an idle cluster takes no simulation
steps.

Source: pkg/controller/nodelifecycle/node_lifecycle_controller.go
"""

from typing import Any, Self

from k8scourse.kube.client.component import Component, ComponentContext
from k8scourse.kube.client.heartbeats import Heartbeats
from k8scourse.kube.client.informers import Object
from k8scourse.kube.component_helpers import taints as taint_lists
from k8scourse.kube.component_helpers.pod_status import pod_condition, updated_condition, with_condition
from k8scourse.kube.controllers import node_health as rules
from k8scourse.kube.machinery.reasons import Code, reason_for
from k8scourse.kube.machinery.timestamps import format_time, parse_time
from k8scourse.kube.machinery.well_known import NOT_READY_TAINT, UNREACHABLE_TAINT

SECOND = 1_000_000_000
MONITOR_PERIOD = 5 * SECOND
"""--node-monitor-period"""
GRACE_PERIOD = 50 * SECOND
"""--node-monitor-grace-period: how long a node may be unresponsive (40 s before Kubernetes 1.32)."""
STARTUP_GRACE_PERIOD = 60 * SECOND
"""--node-startup-grace-period: the same for a node that never posted its status."""

NOT_READY = {"key": NOT_READY_TAINT, "effect": "NoExecute"}
UNREACHABLE = {"key": UNREACHABLE_TAINT, "effect": "NoExecute"}
# Conditions that only the kubelet can report.
_MONITORED = ("Ready", "MemoryPressure", "DiskPressure", "PIDPressure")
NEVER_POSTED = ("NodeStatusNeverUpdated", "Kubelet never posted node status.")
STOPPED_POSTING = ("NodeStatusUnknown", "Kubelet stopped posting node status.")


class NodeLifecycleController(Component):
    """Monitors node health."""

    name = "node-lifecycle-controller"
    user = "system:serviceaccount:kube-system:node-controller"
    reporter = "node-controller"

    def __init__(self, context: ComponentContext) -> None:
        super().__init__(context)
        self.heartbeats: Heartbeats = context.heartbeats
        self._started = self.engine.now
        self._known: dict[str, str] = {}
        """Node uids by name as of the last health check, used to detect added and removed nodes."""
        self._observed: dict[str, str | None] = {}
        """The Ready status of each node at the last health check."""
        self._zones: dict[str, str] = {}
        """The state of each zone."""
        self._limiters: dict[str, rules.RateLimiter] = {}
        self._waiting: dict[str, dict[str, None]] = {}
        """Nodes that wait for their NoExecute taint, by zone."""
        self._next_check_at: int | None = None
        """The time of the next health check. Timers for other times are stale."""
        self._taint_at: int | None = None

    def start(self) -> None:
        """Watch nodes, and pods that are bound to them."""
        self.informers.subscribe("nodes", self.name, "node_changed")
        self.informers.subscribe("pods", self.name, "pod_changed")

    def copy_state(self, source: Self) -> None:
        """Copy the node and zone state."""
        self._started = source._started
        self._known = source._known.copy()
        self._observed = source._observed.copy()
        self._zones = source._zones.copy()
        self._limiters = {
            zone: rules.RateLimiter(limiter.rate, limiter.next_token) for zone, limiter in source._limiters.items()
        }
        self._waiting = {zone: nodes.copy() for zone, nodes in source._waiting.items()}
        self._next_check_at = source._next_check_at
        self._taint_at = source._taint_at

    # event handlers

    def node_changed(self, old: Object | None, new: Object | None) -> None:
        """Update NoSchedule taints immediately and schedule a health check."""
        node = (new or old or {})["metadata"]["name"]
        if new is not None:
            self.engine.call_soon(self.name, "taint_by_condition", node)
        self.schedule_health_check()

    def pod_changed(self, old: Object | None, new: Object | None) -> None:
        """Mark a pod as not ready when it is bound to an unready node."""
        if new is None or not new["spec"].get("nodeName"):
            return
        node = new["spec"]["nodeName"]
        arrives = old is None or old["spec"].get("nodeName") != node
        # Otherwise Services would keep routing to the pod.
        if arrives and self._observed.get(node, "True") not in ("True", None):
            metadata = new["metadata"]
            self.engine.call_soon(self.name, "pod_not_ready", metadata["namespace"], metadata["name"])

    def schedule_health_check(self, not_before: int = 0) -> None:
        """Schedule a health check for the next monitor period at or after *not_before*."""
        earliest = max(self.engine.now + 1, not_before)
        # Periods are aligned to the controller's start time.
        beat = self._started - (self._started - earliest) // MONITOR_PERIOD * MONITOR_PERIOD
        # An earlier check supersedes the scheduled one.
        if self._next_check_at is None or beat < self._next_check_at or self._next_check_at <= self.engine.now:
            self._next_check_at = beat
            self.engine.call_at(beat, self.name, "monitor", beat)

    # condition taints

    def taint_by_condition(self, name: str) -> None:
        """Bring the NoSchedule taints of a node in line with its conditions (doNoScheduleTaintingPass)."""
        node = self.informers.get("nodes", name)
        if node is None:
            return
        add, remove = taint_lists.taint_set_diff(rules.desired_taints(node), rules.managed_taints(node))
        if add or remove:
            self._swap_taints(node, add, remove)

    def _swap_taints(self, node: Object, add: list[Any], remove: list[Any]) -> None:
        now = format_time(self.engine.now)
        taints: list[Any] = list(node["spec"].get("taints") or ())
        for taint in add:
            taints = taint_lists.add_or_update_taint(taints, {**taint, "timeAdded": now})
        for taint in remove:
            taints = taint_lists.delete_taint(taints, taint)
        if taints == (node["spec"].get("taints") or []):
            return
        # Merge patch: the list of taints as a whole, null for none.
        with self.because(reason_for(node, Code.TAINTS_FOLLOW_CONDITIONS)):
            self.client.patch("nodes", node["metadata"]["name"], {"spec": {"taints": taints or None}}, kind="merge")

    # health monitoring

    def monitor(self, scheduled_at: int) -> None:
        """Check the health of every node (monitorNodeHealth)."""
        if self._next_check_at != scheduled_at:
            return
        self._next_check_at = None
        nodes = self.informers.list("nodes")
        self._sync_known_nodes(nodes)
        for node in nodes:
            self._check(node)
        # Marking nodes has changed them.
        nodes = self.informers.list("nodes")
        self._handle_disruption(nodes)
        self._schedule_next_check(nodes)
        self.schedule_tainting()

    def _sync_known_nodes(self, nodes: list[Object]) -> None:
        names = {node["metadata"]["name"]: node["metadata"]["uid"] for node in nodes}
        for name, uid in names.items():
            # Events about a Node that the controller has not seen before.
            if name not in self._known:
                self._node_event(name, uid, "RegisteredNode", f"Registered Node {name} in Controller")
        for name, uid in self._known.items():
            if name not in names:
                self._node_event(name, uid, "RemovingNode", f"Removing Node {name} from Controller")
                self._observed.pop(name, None)
        for node in nodes:
            zone = rules.zone_of(node)
            self._limiters.setdefault(zone, rules.RateLimiter(rules.EVICTION_RATE))
            self._waiting.setdefault(zone, {})
        self._known = names

    def _node_event(self, name: str, uid: str, reason: str, message: str, kind: str = "Normal") -> None:
        reference = {"apiVersion": "v1", "kind": "Node", "metadata": {"name": name, "uid": uid}}
        self.recorder.event(reference, kind, reason, message)

    def _grace_interval(self, node: Object) -> tuple[int, int]:
        """Return when the node's last heartbeat was observed and when its grace period ends."""
        name = node["metadata"]["name"]
        renewed = self.heartbeats.last_renewal(name, self.engine.now)
        # No kubelet has ever reported: the Node was created manually, or its machine has not started.
        if renewed is None:
            created = parse_time(node["metadata"]["creationTimestamp"])
            grace_period = STARTUP_GRACE_PERIOD if rules.ready_status(node) is None else GRACE_PERIOD
            return created, created + grace_period
        # The grace period starts at the first health check after the lease renewal.
        seen = self._started - (self._started - renewed) // MONITOR_PERIOD * MONITOR_PERIOD
        return seen, seen + GRACE_PERIOD

    def _check(self, node: Object) -> None:
        name = node["metadata"]["name"]
        before = rules.ready_status(node)
        # The grace period has expired, so the reported status is stale.
        if not self.heartbeats.alive(name) and self.engine.now > self._grace_interval(node)[1]:
            node = self._mark_unknown(node)
        ready = rules.ready_status(node)
        if ready is None:
            return
        self._queue_taint(node, ready)
        previously = self._observed.get(name, before)
        self._observed[name] = ready
        # React only to the transition.
        if ready != "True" and (before == "True" or previously == "True"):
            uid = node["metadata"]["uid"]
            self._node_event(name, uid, "NodeNotReady", f"Node {name} status is now: NodeNotReady")
            # The pods stay Running but are removed from Service endpoints. They are evicted when their tolerations
            # expire.
            for pod in self.informers.pods_on(name):
                self.pod_not_ready(pod["metadata"]["namespace"], pod["metadata"]["name"])

    def _mark_unknown(self, node: Object) -> Object:
        now = format_time(self.engine.now)
        conditions = [dict(condition) for condition in node.get("status", {}).get("conditions") or ()]
        by_type = {condition["type"]: condition for condition in conditions}
        for kind in _MONITORED:
            condition = by_type.get(kind)
            if condition is None:
                reason, message = NEVER_POSTED
                heartbeat = node["metadata"]["creationTimestamp"]
                condition = {"type": kind, "lastHeartbeatTime": heartbeat}
                conditions.append(condition)
            elif condition["status"] == "Unknown":
                continue
            else:
                reason, message = STOPPED_POSTING
            condition.update(status="Unknown", reason=reason, message=message, lastTransitionTime=now)
        if conditions == (node.get("status", {}).get("conditions") or []):
            return node
        changed = {**node, "status": {**(node.get("status") or {}), "conditions": conditions}}
        with self.because(reason_for(node, Code.HEARTBEAT_MISSED)):
            return self.client.update_status("nodes", changed)

    def _queue_taint(self, node: Object, ready: str) -> None:
        """Plan, swap or remove the NoExecute taint that goes with the Ready condition (processTaintBaseEviction)."""
        name, waiting = node["metadata"]["name"], self._waiting[rules.zone_of(node)]
        present = node["spec"].get("taints") or ()
        if ready == "True":
            waiting.pop(name, None)
            self._remove_no_execute_taints(node)
            return
        desired, opposite = (NOT_READY, UNREACHABLE) if ready == "False" else (UNREACHABLE, NOT_READY)
        # Swap not-ready and unreachable directly, so that toleration timers keep running.
        if taint_lists.has_taint(present, opposite):
            self._swap_taints(node, [desired], [opposite])
        elif not taint_lists.has_taint(present, desired):
            # Queue the taint for the zone's rate limiter.
            waiting[name] = None

    def _remove_no_execute_taints(self, node: Object) -> None:
        present = node["spec"].get("taints") or ()
        gone = [taint for taint in (UNREACHABLE, NOT_READY) if taint_lists.has_taint(present, taint)]
        if gone:
            self._swap_taints(node, [], gone)

    def pod_not_ready(self, namespace: str, name: str) -> None:
        """Set a pod's Ready condition to False (MarkPodsNotReady)."""
        pod = self.informers.get("pods", name, namespace)
        ready = pod_condition(pod, "Ready") if pod is not None else None
        if pod is None or ready is None:
            return
        # Only Ready changes, because the containers may still be running.
        changed = updated_condition(pod, {**ready, "status": "False"}, format_time(self.engine.now))
        if changed is None:
            return
        status = {**pod["status"], "conditions": with_condition(pod, changed)}
        with self.because(reason_for(pod, Code.NODE_NOT_READY, node=pod["spec"]["nodeName"])):
            self.client.update_status("pods", {**pod, "status": status})
        self.recorder.event(pod, "Warning", "NodeNotReady", "Node is not ready")

    # zone disruption and eviction rates

    def _handle_disruption(self, nodes: list[Object]) -> None:
        ready: dict[str, list[str | None]] = {}
        for node in nodes:
            # Administrators can exclude nodes, such as those that are shut down at night.
            if "node.kubernetes.io/exclude-disruption" not in (node["metadata"].get("labels") or {}):
                ready.setdefault(rules.zone_of(node), []).append(rules.ready_status(node))
        states = {zone: rules.zone_state(statuses) for zone, statuses in ready.items()}
        all_down = all(state == rules.FULL for state in states.values())
        all_were_down = all(state == rules.FULL for zone, state in self._zones.items() if zone in states)
        was_seen = bool(self._zones)
        self._zones = states
        # Nothing new: everything was down before.
        if all_down and was_seen and all_were_down:
            return
        if all_down:
            # If all zones are down, assume that the control plane is partitioned: stop evictions and remove NoExecute
            # taints.
            for node in nodes:
                self._remove_no_execute_taints(node)
                self._waiting[rules.zone_of(node)].pop(node["metadata"]["name"], None)
            self._set_rates(dict.fromkeys(states, 0.0))
            return
        self._set_rates({zone: rules.eviction_rate(state, len(ready[zone])) for zone, state in states.items()})

    def _set_rates(self, rates: dict[str, float]) -> None:
        for zone, rate in rates.items():
            self._limiters[zone] = self._limiters[zone].swap(rate, self.engine.now)

    def schedule_tainting(self) -> None:
        """Make sure that waiting NoExecute taints are added as soon as the rate allows."""
        times = [
            max(self._limiters[zone].next_token, self.engine.now)
            for zone, nodes in self._waiting.items()
            # A rate of zero blocks the queue.
            if nodes and self._limiters[zone].rate
        ]
        if times and (self._taint_at is None or min(times) < self._taint_at or self._taint_at < self.engine.now):
            self._taint_at = min(times)
            self.engine.call_at(self._taint_at, self.name, "add_no_execute_taints", self._taint_at)

    def add_no_execute_taints(self, planned: int) -> None:
        """Add NoExecute taints to waiting nodes, as many as the rate of each zone allows (doNoExecuteTaintingPass)."""
        # An earlier timer has taken over.
        if self._taint_at != planned:
            return
        self._taint_at = None
        for zone, nodes in self._waiting.items():
            for name in list(nodes):
                if not self._limiters[zone].try_accept(self.engine.now):
                    break
                del nodes[name]
                self._add_no_execute_taint(name)
        self.schedule_tainting()

    def _add_no_execute_taint(self, name: str) -> None:
        node = self.informers.get("nodes", name)
        ready = rules.ready_status(node) if node is not None else None
        # The node may have recovered while it waited.
        if node is not None and ready in ("False", "Unknown"):
            add, remove = (NOT_READY, UNREACHABLE) if ready == "False" else (UNREACHABLE, NOT_READY)
            self._swap_taints(node, [add], [remove])

    def _schedule_next_check(self, nodes: list[Object]) -> None:
        """Schedule a health check for when the next unresponsive node's grace period ends."""
        # Healthy nodes need no timer, because `stop` schedules a check.
        ends = [
            self._grace_interval(node)[1] + 1
            for node in nodes
            if not self.heartbeats.alive(node["metadata"]["name"]) and rules.ready_status(node) != "Unknown"
        ]
        if ends:
            self.schedule_health_check(min(ends))
