"""Lets the Python API name a Pod as `kubectl exec` does, such as "deployment/web"."""

from typing import TYPE_CHECKING

from k8scourse.kube.component_helpers.pod_status import is_pod_ready
from k8scourse.kube.kinds.registry import UnknownResourceError
from k8scourse.kube.machinery.labels import selector_from
from k8scourse.kube.machinery.status import bad_request, not_found

if TYPE_CHECKING:
    from k8scourse.cluster.interfaces import ClusterView

_WORKLOADS = ("Deployment", "ReplicaSet", "StatefulSet", "DaemonSet", "Job")


def pod_reference(view: ClusterView, text: str) -> str:
    """Return the name of a Pod for KIND/NAMESPACE/NAME or KIND/NAME, and any other *text* as it is.

    A namespace that is called like a kind comes first. Raises ApiError if the workload is missing or has no Pod.
    """
    prefix, _, name = text.partition("/")
    if not name or ("/" not in name and view.informers.get("namespaces", prefix)):
        return text
    try:
        resource = view.registry.lookup(prefix)
    except UnknownResourceError:
        return text
    if resource.kind not in _WORKLOADS:
        return name if resource.kind == "Pod" else text
    home, _, name = name.rpartition("/")
    namespace = home or "default"
    workload = view.informers.get(resource.group_resource, name, namespace)
    if workload is None:
        raise not_found(resource.group_resource, name)
    selector = selector_from(workload["spec"].get("selector"))
    pods = [pod for pod in view.informers.list("pods", namespace) if selector.matches(pod["metadata"].get("labels"))]
    if not pods:
        raise bad_request(f"{text} has no Pods")
    chosen = max(pods, key=is_pod_ready)["metadata"]["name"]
    return f"{home}/{chosen}" if home else chosen
