"""Tracks node heartbeats without writing each Lease renewal.

A running kubelet renews its Lease every 10 s, which would be 36,000 writes per hour for 100 nodes. Renewal times are
computed on read instead. The node lifecycle controller uses `alive` and `last_renewal`, and the API server uses
`lease_as_read` and `node_as_read`.

Sources: pkg/kubelet/kubelet.go (nodeLeaseDurationSeconds 40, renewed every quarter of it)
"""

from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.timestamps import format_micro_time, format_time

SECOND = 1_000_000_000
RENEW_INTERVAL = 10 * SECOND
"""A quarter of the 40 s lease duration (nodeLeaseRenewIntervalFraction)."""
REPORT_INTERVAL = 300 * SECOND
"""How often a kubelet reports an unchanged status (nodeStatusReportFrequency)."""
LEASE_NAMESPACE = "kube-node-lease"


class Heartbeats:
    """The times at which each node's kubelet started and stopped sending heartbeats."""

    __slots__ = ("_began", "_stopped", "powered_off")

    def __init__(self) -> None:
        self._began: dict[str, int] = {}
        self._stopped: dict[str, int] = {}
        self.powered_off: frozenset[str] = frozenset()
        """The nodes on which not only the kubelet has stopped, but also every container."""

    def begin(self, node: str, now: int) -> None:
        """Start the node's heartbeats."""
        self._began[node] = now
        # After a restart, renewals are timed from the new start.
        self._stopped.pop(node, None)

    def stop(self, node: str, now: int) -> None:
        """Stop the node's heartbeats."""
        if node in self._began:
            # Stopping a node again must not move its last heartbeat.
            self._stopped.setdefault(node, now)

    def stopped_at(self, node: str) -> int | None:
        """Return when the node's heartbeats stopped, or None if they are running or never started."""
        return self._stopped.get(node)

    def forget(self, node: str) -> None:
        """Remove the state of a deleted node."""
        self._began.pop(node, None)
        self._stopped.pop(node, None)

    def known(self, node: str) -> bool:
        """Return whether the node has ever had a kubelet."""
        return node in self._began

    def alive(self, node: str) -> bool:
        """Return whether the node's kubelet is sending heartbeats."""
        return node in self._began and node not in self._stopped

    def last_renewal(self, node: str, now: int) -> int | None:
        """Return the last Lease renewal time as of *now*, in nanoseconds, or None if the node has no kubelet."""
        began = self._began.get(node)
        if began is None:
            return None
        # Renewals end when the kubelet stops, so its Lease expires.
        until = self._stopped.get(node, now)
        # Rounded down to a whole number of intervals: renewals come at 0, 10, 20, ... s after the start.
        return began + (until - began) // RENEW_INTERVAL * RENEW_INTERVAL

    def lease_as_read(self, lease: Object, now: int) -> Object:
        """Return a node Lease with its renewTime as of *now*. Other leases are returned unchanged."""
        metadata = lease["metadata"]
        # Leases in other namespaces, such as those for leader election, are not node heartbeats.
        renewed = self.last_renewal(metadata["name"], now) if metadata.get("namespace") == LEASE_NAMESPACE else None
        if renewed is None:
            return lease
        # Return a copy, because a read must not modify the store.
        return {**lease, "spec": {**lease["spec"], "renewTime": format_micro_time(renewed)}}

    def node_as_read(self, node: Object, now: int) -> Object:
        """Return a Node whose conditions have the time of its kubelet's last report as of *now*."""
        name = node["metadata"]["name"]
        began = self._began.get(name, now)
        elapsed = (self._stopped.get(name, now) - began) // REPORT_INTERVAL * REPORT_INTERVAL
        if elapsed <= 0 or not node.get("status", {}).get("conditions"):
            return node
        reported = format_time(began + elapsed)
        conditions = [
            {**one, "lastHeartbeatTime": max(reported, one.get("lastHeartbeatTime") or "")}
            for one in node["status"]["conditions"]
        ]
        return {**node, "status": {**node["status"], "conditions": conditions}}

    def fork(self) -> Heartbeats:
        """Return an independent copy."""
        clone = Heartbeats()
        clone._began = self._began.copy()
        clone._stopped = self._stopped.copy()
        clone.powered_off = self.powered_off
        return clone
