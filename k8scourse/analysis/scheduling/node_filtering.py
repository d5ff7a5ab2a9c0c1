"""Runs every scheduler filter plugin against every node to explain where a pod can run."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING

from k8scourse.analysis.pod_names import pod_key
from k8scourse.analysis.scheduling.filter_messages import detailed_reasons
from k8scourse.kube.scheduler.explanation import explain
from k8scourse.kube.scheduler.pod_info import pod_info
from k8scourse.kube.scheduler.snapshot import snapshot_of

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster, ClusterSnapshot


_SCHEDULER_RESOURCES = (
    "nodes",
    "namespaces",
    "services",
    "replicationcontrollers",
    "replicasets.apps",
    "statefulsets.apps",
    "poddisruptionbudgets.policy",
)


def filter_reasons_by_node(cluster: BaseCluster | ClusterSnapshot, pod: str) -> Mapping[str, Sequence[str]] | None:
    """Return, by node, all reasons why *pod* ("namespace/name") cannot run there, or None if the pod does not exist.

    The reason that the scheduler reports comes first. Each reason includes details such as the taint, missing label, or
    available capacity. A running pod is evaluated as if it were unscheduled.
    """
    if not pod:
        return None
    pods = cluster.list("pods", namespace=None)
    chosen = next((one for one in pods if pod_key(one) == pod), None)
    if chosen is None:
        return None
    objects = [one for one in pods if one is not chosen]
    for resource in _SCHEDULER_RESOURCES:
        objects += cluster.list(resource, namespace=None)
    free = {**chosen, "spec": {name: value for name, value in chosen["spec"].items() if name != "nodeName"}}
    findings = explain(pod_info(free), snapshot_of(objects))
    return {node: [text for one in found for text in detailed_reasons(one)] for node, found in findings.items()}
