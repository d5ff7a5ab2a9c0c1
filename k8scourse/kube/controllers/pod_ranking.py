"""The order in which a ReplicaSet deletes pods when scaling down.

Source: pkg/controller/controller_utils.go (ActivePodsWithRanks), pkg/controller/replicaset/replica_set.go
"""

import re
from collections import Counter
from collections.abc import Iterable, Sequence
from functools import cmp_to_key, partial
from typing import NamedTuple

from k8scourse.kube.client.informers import Object
from k8scourse.kube.component_helpers.pod_status import pod_condition
from k8scourse.kube.component_helpers.verdicts import judge_each, select
from k8scourse.kube.controllers.pod_control import is_active
from k8scourse.kube.machinery.timestamps import parse_time
from k8scourse.kube.machinery.well_known import POD_DELETION_COST_ANNOTATION

_PHASES = {"Pending": 0, "Unknown": 1, "Running": 2}
_INTEGER = re.compile(r"-?[1-9][0-9]*|0")


class _Rank(NamedTuple):
    """A pod's ranking criteria. *first* is compared as a tuple; the other fields need pairwise rules."""

    first: tuple[bool, int, bool, int]
    node: str
    ready_since: int | None
    restarts: tuple[int, int]
    created: int
    uid: str
    pod: Object


def deletion_cost(pod: Object) -> int:
    """Return the value of the pod-deletion-cost annotation, or 0 if it is missing or invalid."""
    text = (pod["metadata"].get("annotations") or {}).get(POD_DELETION_COST_ANNOTATION, "0")
    # A value with a plus sign or leading zeros is invalid.
    return int(text) if _INTEGER.fullmatch(text) and -(2**31) <= int(text) < 2**31 else 0


def pods_to_delete(pods: Sequence[Object], related: Iterable[Object], count: int, now: int) -> list[Object]:
    """Return the *count* pods to delete at *now* (ns since the Unix epoch), in order of preference.

    Unassigned before assigned, Pending before Unknown before Running, not ready before ready, lower deletion cost,
    more pods of the same workload (*related*) on its node, ready for less time (in powers of two, then by uid), more
    restarts, younger.
    """
    # No ranking is needed to delete all pods.
    if count >= len(pods):
        return list(pods)
    neighbors = Counter(judge_each(_node_of, select(is_active, list(related), owner="related"), owner="related"))
    ranks = judge_each(_rank, pods, owner="ranked")
    ranks.sort(key=cmp_to_key(partial(_compare, neighbors, now)))
    return [rank.pod for rank in ranks[:count]]


def _node_of(pod: Object) -> str:
    return pod["spec"].get("nodeName", "")


def _rank(pod: Object) -> _Rank:
    ready = pod_condition(pod, "Ready")
    is_ready = ready is not None and ready["status"] == "True"
    status = pod.get("status") or {}
    return _Rank(
        first=(
            bool(pod["spec"].get("nodeName")),
            _PHASES.get(status.get("phase", ""), 0),
            is_ready,
            deletion_cost(pod),
        ),
        node=_node_of(pod),
        ready_since=parse_time(ready["lastTransitionTime"]) if ready is not None and is_ready else None,
        restarts=_restarts(pod),
        created=parse_time(pod["metadata"]["creationTimestamp"]),
        uid=pod["metadata"]["uid"],
        pod=pod,
    )


def _restarts(pod: Object) -> tuple[int, int]:
    """Return the highest restart counts among regular containers and among sidecars."""
    status = pod.get("status") or {}
    sidecars = {
        container["name"]
        for container in pod["spec"].get("initContainers") or ()
        if container.get("restartPolicy") == "Always"
    }
    regular = [container.get("restartCount", 0) for container in status.get("containerStatuses") or ()]
    initial = status.get("initContainerStatuses") or ()
    # Restarts of regular init containers do not reflect the pod's current health.
    return max(regular, default=0), max((c.get("restartCount", 0) for c in initial if c["name"] in sidecars), default=0)


def _compare(neighbors: Counter[str], now: int, left: _Rank, right: _Rank) -> int:
    if left.first != right.first:
        return -1 if left.first < right.first else 1
    # Prefer nodes with more related pods, to keep the workload spread out.
    if neighbors[left.node] != neighbors[right.node]:
        return neighbors[right.node] - neighbors[left.node]
    if left.ready_since is not None and right.ready_since is not None and left.ready_since != right.ready_since:
        # Similar ready times are tied and ordered by UID, so a scale-down leaves a mix of older and newer pods.
        return _compare_ages(left.ready_since, right.ready_since, left, right, now)
    if left.restarts != right.restarts:
        return -1 if left.restarts > right.restarts else 1
    if left.created != right.created:
        return _compare_ages(left.created, right.created, left, right, now)
    return 0


def _compare_ages(left_time: int, right_time: int, left: _Rank, right: _Rank, now: int) -> int:
    """Compare ages on a base-2 logarithmic scale, breaking ties by UID (LogarithmicScaleDown)."""
    # bit_length rounds down to a power of two.
    difference = (now - left_time).bit_length() - (now - right_time).bit_length()
    if difference:
        return difference
    return -1 if left.uid < right.uid else 1
