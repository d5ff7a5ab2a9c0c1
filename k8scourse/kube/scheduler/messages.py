"""The kube-scheduler messages and the construction of the FailedScheduling message.

Source: kubernetes: pkg/scheduler/framework/types.go (FitError)
and the constants of pkg/scheduler/framework/plugins.
"""

from collections.abc import Iterable, Mapping

NO_CLAIMS = "no new claims to deallocate"
"""Kubernetes 1.34 to 1.36 report this even for Pods without claims."""
NO_NODES = "no nodes available to schedule pods"
SCHEDULING_GATES = "waiting for scheduling gates: {gates}"
UNSCHEDULABLE = "node(s) were unschedulable"
NODE_NAME = "node(s) didn't match the requested node name"
UNTOLERATED_TAINT = "node(s) had untolerated taint(s)"
NODE_AFFINITY = "node(s) didn't match Pod's node affinity/selector"
VOLUME_NODE_AFFINITY = "node(s) didn't match PersistentVolume's node affinity"
VOLUME_MISSING = "node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)"
NO_VOLUME_TO_BIND = "node(s) didn't find available persistent volumes to bind"
NOT_ENOUGH_STORAGE = "node(s) did not have enough free storage"
TOO_MANY_VOLUMES = "node(s) exceed max volume count"
NO_DISK = "node(s) had no available disk"
VOLUME_ZONE = "node(s) had no available volume zone"
CLAIM_IN_USE = (
    "node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod"
)
UNBOUND_CLAIMS = "pod has unbound immediate PersistentVolumeClaims"
CLAIM_NOT_FOUND = 'persistentvolumeclaim "{name}" not found'
EPHEMERAL_CLAIM_AWAITED = 'waiting for ephemeral volume controller to create the persistentvolumeclaim "{name}"'
CLAIM_NOT_OWNED = "PVC {namespace}/{name} was not created for pod {namespace}/{pod} (pod is not owner)"
CLAIM_LOST = 'persistentvolumeclaim "{name}" bound to non-existent persistentvolume "{volume}"'
CLAIM_DELETED = 'persistentvolumeclaim "{name}" is being deleted'
NODE_AFFINITY_CONFLICT = "pod affinity terms conflict"
NODE_PORTS = "node(s) didn't have free ports for the requested pod ports"
TOO_MANY_PODS = "Too many pods"
INSUFFICIENT = "Insufficient {resource}"
TOPOLOGY_SPREAD = "node(s) didn't match pod topology spread constraints"
TOPOLOGY_SPREAD_LABEL = TOPOLOGY_SPREAD + " (missing required label)"
POD_AFFINITY = "node(s) didn't match pod affinity rules"
POD_ANTI_AFFINITY = "node(s) didn't match pod anti-affinity rules"
EXISTING_ANTI_AFFINITY = "node(s) didn't satisfy existing pods anti-affinity rules"
NOT_IN_PRE_FILTER_RESULT = "node(s) didn't satisfy plugin(s) [{plugins}]"

NO_STATE = "not found"
"""The PostFilter error of DynamicResources if its PreFilter did not run."""
PREEMPTION_PREFIX = "preemption: "
PREEMPTION_NOT_HELPFUL = "Preemption is not helpful for scheduling"
NO_VICTIMS = "No preemption victims found for incoming pod"
PREEMPTION_NEVER = "not eligible due to preemptionPolicy=Never."
VICTIM_TERMINATING = "not eligible due to a terminating pod on the nominated node."

SCHEDULED_EVENT = "Successfully assigned {namespace}/{name} to {node}"
DELETING_POD_EVENT = "skip schedule deleting pod: {namespace}/{name}"
PREEMPTED_EVENT = "Preempted by pod {uid} on node {node}"
PREEMPTED_CONDITION = "{scheduler}: preempting to accommodate a higher priority pod"

VOLUMES_NOT_BOUND = 'running PreBind plugin "VolumeBinding": binding volumes: {reason}'
VOLUME_BINDING_ERROR = 'running PreBind plugin "VolumeBinding": {error}'
TIMED_OUT = "context deadline exceeded"
BIND_FAILED = 'running Bind plugin "DefaultBinder": {error}'

REASON_UNSCHEDULABLE = "Unschedulable"
REASON_SCHEDULER_ERROR = "SchedulerError"
REASON_PREEMPTION = "PreemptionByScheduler"

NOTE_LIMIT = 1024
"""The Events API's size limit for a note, in bytes."""
_TRUNCATION_SUFFIX = " ..."


def nodes_are_available(total: int, reasons: Mapping[str, int]) -> str:
    """`0/<total> nodes are available: <count reason>, <count reason>.`; the pairs are sorted as plain text."""
    text = f"0/{total} nodes are available:"
    # As upstream, sort lexically, so "10 ..." precedes "2 ...".
    pairs = sorted(f"{count} {reason}" for reason, count in reasons.items() if count)
    return f"{text} {', '.join(pairs)}." if pairs else text


def fit_error(total: int, reasons: Mapping[str, int], *, pre_filter: str = "", post_filter: str = "") -> str:
    """Return the complete FailedScheduling message.

    A PreFilter rejection replaces the Filter *reasons*. *post_filter* is appended, and is empty if preemption found
    victims.
    """
    text = f"0/{total} nodes are available: {pre_filter}." if pre_filter else nodes_are_available(total, reasons)
    return f"{text} {post_filter}" if post_filter else text


def post_filter_message(reasons: Iterable[str]) -> str:
    """Join the reasons of the PostFilter plugins in order."""
    return ", ".join(reason for reason in reasons if reason)


def truncate_note(message: str) -> str:
    """Truncate *message* to the 1024 bytes of an event note, ending it with ` ...`."""
    data = message.encode()
    if len(data) <= NOTE_LIMIT:
        return message
    # Drop a partial UTF-8 sequence at the end.
    return data[: NOTE_LIMIT - len(_TRUNCATION_SUFFIX)].decode(errors="ignore") + _TRUNCATION_SUFFIX
