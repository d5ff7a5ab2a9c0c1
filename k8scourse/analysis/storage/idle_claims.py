"""Finds claims that hold none of their Pods' data. Everything runs, until a Pod is replaced and the data is gone."""

from typing import TYPE_CHECKING

from k8scourse.analysis.manifests.lineage import owned_pods
from k8scourse.analysis.reasons.words import statement
from k8scourse.kube.component_helpers.pod_references import claim_name, claim_names
from k8scourse.kube.component_helpers.pod_status import is_terminal
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.kubelet.runtime import all_containers
from k8scourse.kube.machinery.objects import Object

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster


def idle_claims(cluster: BaseCluster, obj: Object) -> list[str]:
    """Return a sentence for each such claim of a workload, or for *obj* itself if it is one."""
    if obj["kind"] == "PersistentVolumeClaim":
        claim = obj["metadata"]["name"]
        pods = cluster.view.informers.list("pods", obj["metadata"]["namespace"])
        mistakes = [_mistake(cluster, pod, claim) for pod in pods if claim in claim_names(pod) and not is_terminal(pod)]
        return mistakes[:1] if all(mistakes) else []
    for pod in [obj] if obj["kind"] == "Pod" else owned_pods(cluster, obj):
        mistakes = [_mistake(cluster, pod, claim) for claim in claim_names(pod)]
        if any(mistakes) and "deletionTimestamp" not in pod["metadata"]:
            return list(filter(None, mistakes))
    return []


def _mistake(cluster: BaseCluster, pod: Object, claim: str) -> str:
    """Return why *pod* keeps no data on one of its claims, or "" if it may."""
    volumes = [volume["name"] for volume in pod["spec"]["volumes"] if claim_name(pod, volume) == claim]
    if not any(_paths(container, volumes) for container in all_containers(pod)):
        return statement("claim_not_mounted", claim=claim, volume=volumes[0])
    kubelet = cluster.view.find_component(Kubelet)
    mistake = ""
    # An init container only prepares a volume.
    for container in pod["spec"]["containers"]:
        for path in _paths(container, volumes):
            directory = kubelet.queries.unsaved_data(pod, container, path) if kubelet else ""
            if not directory:
                return ""
            mistake = statement(
                "claim_beside_data", claim=claim, path=path, container=container["name"], directory=directory
            )
    return mistake


def _paths(container: Object, volumes: list[str]) -> list[str]:
    uses = (*(container.get("volumeMounts") or ()), *(container.get("volumeDevices") or ()))
    return [use.get("mountPath") or use["devicePath"] for use in uses if use["name"] in volumes]
