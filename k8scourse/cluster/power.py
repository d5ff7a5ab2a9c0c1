"""The program `power-off`, which stands for what no client can do: cutting the power of a node."""

from typing import TYPE_CHECKING

from k8scourse.kube.machinery.well_known import CONTROL_PLANE_LABEL
from k8scourse.kube.shell.machine import ProgramResult

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

POWER_OFF = "power-off"
_CONTROL_PLANE = (
    "error: a power failure of a control plane node is not simulated. To stop its etcd member or API server, "
    "move that manifest out of /etc/kubernetes/manifests on the node.\n"
)


def power_off(cluster: BaseCluster, words: list[str]) -> ProgramResult:
    """Stop the containers and the kubelet of the nodes that *words* names. A mistake gives the exit code 1."""
    nodes = [node["metadata"]["name"] for node in cluster.list("nodes", allow_unknown=True)]
    words = [word.removeprefix("node/") for word in words]  # As `kubectl get nodes -o name` prints them.
    if not words or not set(words) <= set(nodes):
        return ProgramResult(1, errors=f"error: write `{POWER_OFF} NODE...`; the nodes are {', '.join(nodes)}\n")
    has_kubeadm = any(addon.name == "kubeadm" for addon in cluster.internals.addons)
    for node in words if has_kubeadm else ():
        if CONTROL_PLANE_LABEL in cluster.get("node", node)["metadata"].get("labels", {}):
            return ProgramResult(1, errors=_CONTROL_PLANE)
    for node in words:
        cut_power(cluster, node)
    return ProgramResult(0)


def cut_power(cluster: BaseCluster, node: str) -> None:
    """Stop a node's containers and its kubelet at once."""
    cluster.control.power_off(node)
    cluster.stop_kubelet(node)
