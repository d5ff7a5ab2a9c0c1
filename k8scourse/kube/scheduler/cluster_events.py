"""Converts node and pod updates into the cluster events that plugins register for.

Source: kubernetes: pkg/scheduler/framework/events.go
"""

from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.scheduler.framework import Event
from k8scourse.kube.scheduler.pod_info import PodInfo

NODE_ADD = Event("Node", "Add")
NODE_DELETE = Event("Node", "Delete")
POD_ADD = Event("Pod", "Add")
POD_DELETE = Event("Pod", "Delete")
POD_UPDATE = Event("Pod", "Update")
"""Any other pod update. No plugin registers for it."""


def node_events(old: Object, new: Object) -> list[Event]:
    """Return the scheduling-relevant events for a Node update."""
    before, after = old.get("spec") or {}, new.get("spec") or {}
    old_status, new_status = old.get("status") or {}, new.get("status") or {}
    actions: list[str] = []
    # Uncordoning is reported as a taint change (extractNodeSpecUnschedulableChange).
    if before.get("unschedulable") and not after.get("unschedulable"):
        actions.append("UpdateNodeTaint")
    if old_status.get("allocatable") != new_status.get("allocatable"):
        actions.append("UpdateNodeAllocatable")
    if (old["metadata"].get("labels") or {}) != (new["metadata"].get("labels") or {}):
        actions.append("UpdateNodeLabel")
    # Report a taint change only once.
    if (before.get("taints") or []) != (after.get("taints") or []) and "UpdateNodeTaint" not in actions:
        actions.append("UpdateNodeTaint")
    return [Event("Node", action) for action in actions]


def pod_events(old: PodInfo, new: PodInfo) -> list[Event]:
    """Return the events for a Pod update."""
    actions: list[str] = []
    if old.traits.labels != new.traits.labels:
        actions.append("UpdatePodLabel")
    # Identity first: equal pods share their traits, and most updates are about the status.
    if old.traits is not new.traits and _is_scaled_down(old, new):
        actions.append("UpdatePodScaleDown")
    if old.pod["spec"].get("schedulingGates") and not new.pod["spec"].get("schedulingGates"):
        actions.append("UpdatePodSchedulingGatesEliminated")
    # Tolerations can only be added, so comparing lengths is enough.
    if len(old.traits.tolerations) != len(new.traits.tolerations):
        actions.append("UpdatePodToleration")
    return [Event("Pod", action) for action in actions] or [POD_UPDATE]


def _is_scaled_down(old: PodInfo, new: PodInfo) -> bool:
    # Only a decreased request can make other pods schedulable.
    before, after = old.traits.requests, new.traits.requests
    return (
        before.milli_cpu > after.milli_cpu
        or before.memory > after.memory
        or before.ephemeral_storage > after.ephemeral_storage
        or any(amount > after.scalar.get(name, 0) for name, amount in before.scalar.items())
    )
