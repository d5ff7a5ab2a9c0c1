"""minikube's simulated components: static pods, the storage provisioner and metrics-server.

Sources: kubernetes/minikube pkg/storage/storage_provisioner.go; pkg/kubelet/pod/mirror_client.go
"""

from collections.abc import Mapping

from k8scourse.kube.apiserver.discovery import VERSION
from k8scourse.kube.autoscaling.metrics_apis import RESOURCE_METRICS, MetricsAPIs
from k8scourse.kube.client.informers import Key, Object
from k8scourse.kube.client.workqueue import Controller
from k8scourse.kube.component_helpers.pod_status import is_pod_ready
from k8scourse.kube.component_helpers.project_images import METRICS_SERVER, running_pods
from k8scourse.kube.controllers.csi_provisioner import CSIProvisioner
from k8scourse.kube.etcd.certificates import MINIKUBE_PKI
from k8scourse.kube.machinery.objects import key_of
from k8scourse.kube.storage.provisioning import ProvisioningFailure

_NAMESPACE = "kube-system"
_VERSION = VERSION["gitVersion"]
_MASTERS = ("system:masters", "system:authenticated")
_HOST_PATH = "k8s.io/minikube-hostpath"
_ETCD_FLAGS = (
    f"--cert-file={MINIKUBE_PKI}/etcd/server.crt --client-cert-auth=true --data-dir=/var/lib/minikube/etcd "
    f"--key-file={MINIKUBE_PKI}/etcd/server.key --trusted-ca-file={MINIKUBE_PKI}/etcd/ca.crt"
)
_CONTROL_PLANE: Mapping[str, tuple[str, str, str]] = {
    "etcd": ("registry.k8s.io/etcd:3.6.6-0", "100m", _ETCD_FLAGS),
    "kube-apiserver": (f"registry.k8s.io/kube-apiserver:{_VERSION}", "250m", "--authorization-mode=Node,RBAC"),
    "kube-controller-manager": (
        f"registry.k8s.io/kube-controller-manager:{_VERSION}",
        "200m",
        "--controllers=*,bootstrapsigner,tokencleaner",
    ),
    "kube-scheduler": (f"registry.k8s.io/kube-scheduler:{_VERSION}", "100m", "--leader-elect=false"),
}
"""Image, requested CPU and typical flags."""


class StaticPods(Controller):
    """Maintains mirror pods for the control plane's static pods, recreating them after deletion."""

    name = "minikube-static-pods"
    user = "system:node:minikube"
    # A kubelet may write only its own mirror pods, but this identity must work for any node name.
    groups = _MASTERS
    resource = "pods"

    def start(self) -> None:
        """Create the mirror pods and watch for deletions."""
        self.informers.subscribe("pods", self.name, "pod_changed")
        for name in _CONTROL_PLANE:
            self.enqueue((_NAMESPACE, name))

    def pod_changed(self, old: Object | None, new: Object | None) -> None:
        """Enqueue a component whose mirror pod was deleted."""
        if old is not None and new is None and key_of(old)[0] == _NAMESPACE:
            component: str = (old["metadata"].get("labels") or {}).get("component", "")
            if component in _CONTROL_PLANE:
                self.enqueue((_NAMESPACE, component))

    def sync(self, key: Key) -> None:
        """Create a component's mirror pod if it is missing."""
        nodes = self.informers.list("nodes")
        if not nodes:
            return
        pod = _static_pod(key[1], nodes[0])
        if self.informers.get("pods", pod["metadata"]["name"], _NAMESPACE) is None:
            self.client.create("pods", pod, _NAMESPACE)


def _static_pod(component: str, node: Object) -> Object:
    image, cpu, flags = _CONTROL_PLANE[component]
    name = node["metadata"]["name"]
    owner = {"apiVersion": "v1", "kind": "Node", "name": name, "uid": node["metadata"]["uid"], "controller": True}
    return {
        "metadata": {
            "name": f"{component}-{name}",
            "namespace": _NAMESPACE,
            "labels": {"component": component, "tier": "control-plane"},
            "annotations": {"kubernetes.io/config.mirror": component, "kubernetes.io/config.source": "file"},
            "ownerReferences": [owner],
        },
        "spec": {
            "nodeName": name,
            "hostNetwork": True,
            "priorityClassName": "system-node-critical",
            "tolerations": [{"operator": "Exists", "effect": "NoExecute"}],
            "containers": [
                {
                    "name": component,
                    "image": image,
                    "command": [component, *flags.split()],
                    "resources": {"requests": {"cpu": cpu}},
                }
            ],
        },
    }


class HostPathProvisioner(CSIProvisioner):
    """Provisions a hostPath volume for each claim of the `standard` StorageClass."""

    name = "minikube-storage-provisioner"
    user = "system:serviceaccount:kube-system:storage-provisioner"
    groups = _MASTERS
    drivers = (_HOST_PATH,)

    def provisioning_error(self, claim: Object, storage_class: Object) -> ProvisioningFailure | None:
        """Reject raw block volumes. This provisioner is not a CSI driver, and it ignores selectors and data sources."""
        if claim["spec"].get("volumeMode") != "Block":
            return None
        message = f"{_HOST_PATH} does not support block volume provisioning"
        return ProvisioningFailure(message, "minikube's provisioner creates only directories, not raw block devices")

    def make_volume(self, claim: Object, storage_class: Object, node: str | None) -> Object:
        """Return a hostPath volume, which has no CSI driver and cannot be expanded."""
        volume = super().make_volume(claim, storage_class, node)
        folder = f"/tmp/hostpath-provisioner/{'/'.join(key_of(claim))}"
        del volume["spec"]["csi"]
        volume["spec"]["hostPath"] = {"path": folder, "type": ""}
        nodes = self.informers.list("nodes")
        if len(nodes) > 1:
            # On any other node, a Pod would find an empty directory.
            home = {"key": "kubernetes.io/hostname", "operator": "In", "values": [node or nodes[0]["metadata"]["name"]]}
            volume["spec"]["nodeAffinity"] = {"required": {"nodeSelectorTerms": [{"matchExpressions": [home]}]}}
        return volume


class MetricsServer(MetricsAPIs):
    """Serves the resource metrics for `kubectl top`."""

    name = "metrics-server"
    apis = RESOURCE_METRICS

    @property
    def is_available(self) -> bool:
        """Whether a Pod of metrics-server is ready."""
        return any(map(is_pod_ready, running_pods(self.informers.list("pods", _NAMESPACE), METRICS_SERVER)))
