"""Select the pod and container for commands such as logs and exec.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/util/podcmd/podcmd.go, pkg/polymorphichelpers/helpers.go.
"""

from k8scourse.kube.component_helpers.pod_status import is_pod_ready, is_terminating
from k8scourse.kube.kubectl.errors import KubectlError
from k8scourse.kube.kubectl.pod_templates import go_type
from k8scourse.kube.kubectl.resource_builder import Info
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery.labels import selector_from, selector_from_set
from k8scourse.kube.machinery.objects import Object

DEFAULT_CONTAINER = "kubectl.kubernetes.io/default-container"
"""The annotation that selects the default container, for example when a sidecar is listed first."""


_FIELDS = ("containers", "initContainers", "ephemeralContainers")
_BY_SELECTOR = ("ReplicaSet", "StatefulSet", "DaemonSet", "Deployment", "Job")
"""Kinds whose selector is a LabelSelector."""


def container_names(pod: Object) -> str:
    """List all container names with their types, for error messages."""
    # Upstream's order, which is not that of `describe`.
    marks = (("containers", ""), ("ephemeralContainers", " (ephem)"), ("initContainers", " (init)"))
    return ", ".join(f"{each['name']}{mark}" for field, mark in marks for each in pod["spec"].get(field) or [])


def has_container(pod: Object, name: str) -> bool:
    """Return whether the pod has a regular, init or ephemeral container with this name."""
    return any(each["name"] == name for field in _FIELDS for each in pod["spec"].get(field) or [])


def has_multiple_containers(pod: Object) -> bool:
    """Return whether the pod has more than one container."""
    return sum(len(pod["spec"].get(field) or []) for field in _FIELDS) > 1


def invalid_container_error(pod: Object, name: str) -> KubectlError:
    """The error for a container that the pod does not have."""
    return KubectlError(
        f"container {name} is not valid for pod {pod['metadata']['name']} out of: {container_names(pod)}"
    )


def pods_of(session: Session, info: Info, timeout: int) -> list[Object]:
    """Return the pod, or wait for the pods of a workload or Service, best first. Raises KubectlError."""
    obj = info.obj or {}
    if (obj["apiVersion"], obj["kind"]) == ("v1", "Pod"):
        return [obj]
    selector = _selector(obj)
    resource = session.resource_of("v1", "Pod")
    pods: list[Object] = []

    def found() -> bool:
        pods[:] = session.api.list(resource, info.namespace, labelSelector=selector).get("items") or []
        return bool(pods)

    if not session.clock.run_until(found, timeout):
        raise KubectlError("timed out waiting for the condition")
    return sorted(pods, key=_preference)


def _preference(pod: Object) -> tuple[bool, bool, bool, bool, str]:
    """Order pods so that the most useful one is first (kubectl's pkg/util/podutils, ByLogging and ActivePods)."""
    metadata, status = pod["metadata"], pod.get("status") or {}
    is_unassigned, is_pending = not pod["spec"].get("nodeName"), status.get("phase") == "Pending"
    return is_unassigned, is_pending, not is_pod_ready(pod), is_terminating(pod), metadata["creationTimestamp"]


def _selector(obj: Object) -> str:
    spec = obj.get("spec") or {}
    # A Service without a selector has manually managed endpoints.
    if obj["apiVersion"] == "v1" and obj["kind"] == "Service":
        if not spec.get("selector"):
            name = obj["metadata"]["name"]
            raise KubectlError(f"invalid service '{name}': Service is defined without a selector")
        return str(selector_from_set(spec["selector"]))
    if obj["apiVersion"] == "v1" and obj["kind"] == "ReplicationController":
        return str(selector_from_set(spec.get("selector") or {}))
    if obj["apiVersion"] in ("apps/v1", "batch/v1") and obj["kind"] in _BY_SELECTOR:
        return str(selector_from(spec.get("selector")))
    # The Go type is part of upstream's message.
    raise KubectlError(f"selector for {go_type(obj)} not implemented")
