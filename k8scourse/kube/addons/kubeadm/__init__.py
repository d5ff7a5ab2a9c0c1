"""A cluster as kubeadm installs it. The shell runs on its first control plane node (see `nodes`)."""

from collections.abc import Collection

from k8scourse.kube.addons.addon import Addon
from k8scourse.kube.addons.kubeadm.nodes import KubeadmNodes, control_plane_addresses
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.version import RELEASE
from k8scourse.kube.machinery.well_known import CONTROL_PLANE_LABEL


def _nodes(etcd_members: int) -> list[Object]:
    first, *others = (
        {
            "name": name,
            "labels": {CONTROL_PLANE_LABEL: ""},
            "taints": [f"{CONTROL_PLANE_LABEL}:NoSchedule"],
            "address": address,
        }
        for name, address in control_plane_addresses(etcd_members).items()
    )
    return [first, {"name": "node01"}, *others]


def _check_nodes(names: Collection[str], etcd_members: int) -> None:
    if etcd_members > 1 and not all(name in names for name in control_plane_addresses(etcd_members)):
        raise ValueError(
            "the kubeadm addon needs a control plane node for each etcd member; "
            "create the cluster with this addon and without `nodes`"
        )


ADDON = Addon(
    name="kubeadm",
    version=RELEASE,
    about="one control plane node for each etcd member, with static Pod manifests, certificates and a data directory",
    components=(KubeadmNodes,),
    nodes=_nodes,
    check_nodes=_check_nodes,
    not_simulated={
        "static Pod settings": (
            "etcd uses its volumes, --name, --data-dir and --initial-cluster* flags. Changing another flag of etcd, or "
            "an --etcd-* flag of the API server, stops that Pod with a message. Other settings have no effect"
        ),
        "an empty etcd and split brain": "the API is unavailable instead, and kubectl prints the reason",
        "copies of a data directory": "a copy that was made while etcd was running cannot be started or restored",
        "the API load balancer": "kubectl works if any node runs both an API server and an etcd member",
        "node tools": "kubeadm, crictl and systemctl are unavailable; ssh and scp reach only control plane nodes",
    },
)
