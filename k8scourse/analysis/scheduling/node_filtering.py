"""Runs every scheduler filter plugin against every node to explain where a pod can run."""

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING

from k8scourse.analysis.pod_names import pod_key
from k8scourse.analysis.scheduling.filter_messages import detailed_reasons
from k8scourse.cluster.snapshot import ClusterSnapshot
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.scheduler.explanation import Finding, explain
from k8scourse.kube.scheduler.pod_info import pod_info
from k8scourse.kube.scheduler.snapshot import snapshot_of

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster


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
    pods = _objects(cluster, "pods")
    chosen = next((one for one in pods if pod_key(one) == pod), None)
    if chosen is None:
        return None
    findings = _filter(cluster, chosen, [one for one in pods if one is not chosen])
    return {node: [text for one in found for text in detailed_reasons(one)] for node, found in findings.items()}


def fits_without(cluster: BaseCluster, pod: Object, absent: Sequence[Object]) -> bool:
    """Return whether some node would accept *pod* if the *absent* pods were gone."""
    left_out = set(map(pod_key, [pod, *absent]))
    others = [one for one in _objects(cluster, "pods") if pod_key(one) not in left_out]
    return not all(_filter(cluster, pod, others).values())


def _objects(cluster: BaseCluster | ClusterSnapshot, resource: str) -> list[Object]:
    """Return what the scheduler sees, which on a copy includes the stand-ins."""
    if isinstance(cluster, ClusterSnapshot):
        return cluster.list(resource, namespace=None)
    return cluster.list(resource, namespace=None, allow_unknown=True)


def _filter(
    cluster: BaseCluster | ClusterSnapshot, pod: Object, other_pods: Sequence[Object]
) -> Mapping[str, Sequence[Finding]]:
    objects = list(other_pods)
    for resource in _SCHEDULER_RESOURCES:
        objects += _objects(cluster, resource)
    free = {**pod, "spec": {name: value for name, value in pod["spec"].items() if name != "nodeName"}}
    return explain(pod_info(free), snapshot_of(objects))
