"""VolumeRestrictions: enforces exclusive use of ReadWriteOncePod claims and some inline disks."""

from collections.abc import Mapping
from typing import Any

from k8scourse.kube.scheduler import messages
from k8scourse.kube.scheduler.framework import (
    SKIP,
    Code,
    CycleState,
    HintContext,
    Plugin,
    PluginScope,
    PreFilterResult,
    Status,
    interest,
)
from k8scourse.kube.scheduler.node_info import NodeInfo
from k8scourse.kube.scheduler.pod_info import PodInfo
from k8scourse.kube.scheduler.pod_volumes import DISKS

_IN_USE = Status(Code.UNSCHEDULABLE, (messages.CLAIM_IN_USE,), "VolumeRestrictions")
_NO_DISK = Status(Code.UNSCHEDULABLE, (messages.NO_DISK,), "VolumeRestrictions")


def _collide(kind: str, one: Mapping[str, Any], other: Mapping[str, Any]) -> bool:
    if any(one.get(field) != other.get(field) for field in DISKS[kind]):
        return False
    # Disjoint monitors mean different Ceph clusters, and therefore different disks.
    if kind == "rbd" and set(one["monitors"]).isdisjoint(other["monitors"]):
        return False
    # Read-only sharing is allowed, except for EBS.
    return kind == "awsElasticBlockStore" or not (one.get("readOnly") and other.get("readOnly"))


def _conflict(pod: PodInfo, other: PodInfo) -> bool:
    """Return whether two pods' inline disks prevent them from sharing a node."""
    return any(
        kind == other_kind and _collide(kind, disk, other_disk)
        for kind, disk in pod.volumes.disks
        for other_kind, other_disk in other.volumes.disks
    )


def _claim_users(state: CycleState, pod: PodInfo, claims: frozenset[str]) -> dict[str, list[PodInfo]]:
    """Return the pods that use any of *claims*, by node."""
    # ReadWriteOncePod applies across the whole cluster.
    found: dict[str, list[PodInfo]] = {}
    for info in state.snapshot.nodes.values():
        for other in info.pods.values():
            if other.volumes.named and other.key[0] == pod.key[0] and not claims.isdisjoint(other.volumes.named):
                found.setdefault(info.name, []).append(other)
    return found


def _frees_volume(context: HintContext) -> bool:
    gone: PodInfo = context.old
    if gone.key[0] != context.pod.key[0]:
        return False
    return not set(gone.volumes.named).isdisjoint(context.pod.volumes.named) or _conflict(context.pod, gone)


def _is_claim_of_pod(context: HintContext) -> bool:
    metadata = context.new["metadata"]
    return metadata["namespace"] == context.pod.key[0] and metadata["name"] in context.pod.volumes.named


class VolumeRestrictions(Plugin):
    """Source: kubernetes: plugins/volumerestrictions."""

    name = "VolumeRestrictions"
    reads = PluginScope.PODS
    filters = True
    reads_volumes = True
    interests = (
        interest("Pod", "Delete", hint=_frees_volume),
        interest("Node", "Add"),
        interest("PersistentVolumeClaim", "Add", hint=_is_claim_of_pod),
    )

    def pre_filter(self, state: CycleState, pod: PodInfo) -> PreFilterResult:
        """Reject a pod with a missing claim. Skip pods that cannot conflict with others."""
        exclusive: set[str] = set()
        for name in pod.volumes.named:
            claim = state.snapshot.storage.claim(pod.key[0], name)
            if claim is None:
                return Status(Code.UNRESOLVABLE, (messages.CLAIM_NOT_FOUND.format(name=name),), self.name)
            if "ReadWriteOncePod" in claim["spec"]["accessModes"]:
                exclusive.add(name)
        holders = _claim_users(state, pod, frozenset(exclusive)) if exclusive else {}
        # There are no possible conflicts to check.
        if not holders and not pod.volumes.disks:
            return SKIP
        state.data[self.name] = frozenset(exclusive), frozenset(holders)
        return None

    def filter(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Status | None:
        """Reject the node if a disk or claim is in use. During preemption, *node* excludes the victims."""
        if pod.volumes.disks and any(_conflict(pod, other) for other in node.pods.values()):
            return _NO_DISK
        claims, places = state.data[self.name]
        # A user of the claim on another node also blocks this one.
        if places - {node.name}:
            return _IN_USE
        # Use the given NodeInfo, because preemption removes victims from it.
        here = (other for other in node.pods.values() if other.key[0] == pod.key[0])
        return _IN_USE if any(not claims.isdisjoint(other.volumes.named) for other in here) else None
