"""The components that `minikube start` installs and that most tutorials assume."""

from k8scourse.kube.addons.addon import Addon
from k8scourse.kube.addons.minikube.components import HostPathProvisioner, MetricsServer, StaticPods

ADDON = Addon(
    name="minikube",
    version="1.37",
    about="kube-system pods, a default StorageClass with dynamic provisioning, and metrics for kubectl top",
    components=(StaticPods, HostPathProvisioner, MetricsServer),
    installer="minikube",
    etcd_data_dir="/var/lib/minikube/etcd",
    nodes=lambda _: (
        {
            "name": "minikube",
            "labels": {
                "minikube.k8s.io/name": "minikube",
                "minikube.k8s.io/primary": "true",
                "node-role.kubernetes.io/control-plane": "",
                "node.kubernetes.io/exclude-from-external-load-balancers": "",
            },
        },
    ),
    not_simulated={
        "control plane pods": "deleting a control plane pod or changing its image does not affect the component",
        "volumes with several nodes": "a volume is tied to one node, as in kind, so its Pods find their data",
        "the minikube CLI": "ssh, tunnel, and service are unavailable; kubectl connects directly",
    },
)
