"""Finds evictions that the present status of a Pod or a workload does not show."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING

from k8scourse.analysis.clock import SECOND
from k8scourse.kube.component_helpers.pod_status import is_terminal, is_terminating
from k8scourse.kube.component_helpers.taints import taint_text
from k8scourse.kube.component_helpers.tolerations import NO_EXECUTE, matching_tolerations, min_toleration_seconds
from k8scourse.kube.machinery.objects import Object

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_RECENT_MINUTES = 5


def upcoming_evictions(cluster: BaseCluster, pod: Object) -> Iterator[str]:
    """Yield a sentence for each taint of its node that a Pod tolerates only for some time."""
    node = cluster.view.informers.get("nodes", pod["spec"].get("nodeName", ""))
    if node is None or is_terminal(pod) or is_terminating(pod):
        return
    for taint in node["spec"].get("taints") or ():
        tolerations = matching_tolerations([taint], pod["spec"].get("tolerations") or ())
        if taint["effect"] != NO_EXECUTE or not tolerations:
            continue
        if (seconds := min_toleration_seconds(tolerations)) is not None:
            yield (
                f"pod {pod['metadata']['name']} will be evicted, because it tolerates the taint {taint_text(taint)} "
                f"of node {node['metadata']['name']} for only {seconds} s"
            )


def repeated_evictions(cluster: BaseCluster, pods: Sequence[Object]) -> Iterator[str]:
    """Yield a sentence if the workload that owns *pods* has recently lost more Pods than it has."""
    prefixes = {(pod["metadata"]["namespace"], pod["metadata"].get("generateName")) for pod in pods}
    since = cluster.now - _RECENT_MINUTES * 60 * SECOND
    reasons: dict[tuple[str, int], str] = {}
    for decision in cluster.view.journal:
        if decision.time < since or decision.verdict not in ("Evicted", "Preempted"):
            continue
        _, namespace, name = decision.subject
        if (namespace, f"{name.rpartition('-')[0]}-") in prefixes:
            reasons[name, decision.time] = decision.rule
    if len(reasons) > len(pods):
        latest = list(reasons.values())[-1]
        yield f"{len(reasons)} of its pods were evicted or preempted in the last {_RECENT_MINUTES} minutes ({latest})"
