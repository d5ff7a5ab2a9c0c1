"""Names and simple properties of Kubernetes objects, whether they are stored or written in a manifest."""

from collections.abc import Mapping
from contextlib import suppress
from functools import lru_cache
from typing import Any

from k8scourse.api import Cluster
from k8scourse.cluster.manifests import items_of
from k8scourse.errors import K8sCourseError
from k8scourse.kube.machinery.fieldpath import MISSING, Path, all_fields, get_path, remove_path
from k8scourse.kube.machinery.labels import selector_from
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.yaml import Document, ManifestError, read_documents

PROBES = ("readinessProbe", "livenessProbe", "startupProbe")
WORKLOADS = ("Deployment", "StatefulSet", "DaemonSet")
"""The kinds that keep Pods running, and that `is_ready` accepts."""
POD_OWNERS = {**{kind: f"{kind.lower()}s.apps" for kind in (*WORKLOADS, "ReplicaSet")}, "Pod": "pods"}
"""The resource of each kind whose Pods can serve requests."""
RBAC_KINDS = ("Role", "ClusterRole", "RoleBinding", "ClusterRoleBinding")

_POD_SPECS: dict[str, Path] = {
    "Pod": ("spec",),
    "CronJob": ("spec", "jobTemplate", "spec", "template", "spec"),
    "ScaledJob": ("spec", "jobTargetRef", "template", "spec"),
    **dict.fromkeys((*WORKLOADS, "ReplicaSet", "Job"), ("spec", "template", "spec")),
}
_ADDED_FIELDS = (
    "status",
    *(f"metadata.{key}" for key in ("uid", "resourceVersion", "generation", "creationTimestamp", "managedFields")),
    "metadata.annotations['kubectl.kubernetes.io/last-applied-configuration']",
    "metadata.annotations['deployment.kubernetes.io/revision']",
)
_JOB_LABELS = ("controller-uid", "batch.kubernetes.io/controller-uid")
_ADDED_FIELDS_BY_KIND = {
    "Pod": ("spec.nodeName",),
    "Job": ("spec.selector", *(f"spec.template.metadata.labels['{label}']" for label in _JOB_LABELS)),
}


def object_id(obj: Mapping[str, Any]) -> str:
    """Return Kind/namespace/name. The default namespace is omitted, as it may be in a manifest."""
    metadata = obj["metadata"]
    namespace = metadata.get("namespace") or ""
    return f"{obj['kind']}/{'' if namespace == 'default' else namespace}/{metadata.get('name')}"


def object_title(obj: Object) -> str:
    """Return the words for a stored object, such as "Pod web in the namespace shop"."""
    namespace = obj["metadata"].get("namespace", "")
    place = f" in the namespace {namespace}" if namespace not in ("", "default") else ""
    return f"{obj['kind']} {obj['metadata']['name']}{place}"


def is_object(value: Any) -> bool:
    """Return whether an untrusted value has a kind and metadata."""
    return isinstance(value, dict) and "kind" in value and isinstance(value.get("metadata"), dict)


def stored_objects(cluster: Cluster) -> dict[str, Object]:
    """Return all objects except Events by their `object_id`."""
    objects = {}
    for _, record in cluster.view.store.range("/registry/"):
        if is_object(record.value) and record.value["kind"] != "Event":
            objects[object_id(record.value)] = record.value
    return objects


@lru_cache(maxsize=256)
def documents_of(text: str | None) -> list[Document]:
    """Return the documents of a file, or none if it is not valid YAML. Do not modify them."""
    try:
        return read_documents(text or "")
    except ManifestError:
        return []


def manifest_objects(text: str) -> tuple[Object, ...]:
    """Return the objects of a manifest, or none if it is not valid YAML. Do not modify them."""
    objects: list[Any] = []
    for document in documents_of(text):
        objects += filter(is_object, items_of(document.value))
    return tuple(objects)


def is_gone(obj: Object | None) -> bool:
    """Return whether an object does not exist or is being deleted."""
    return obj is None or "deletionTimestamp" in obj["metadata"]


def is_ready(workload: Object) -> bool:
    """Return whether a Deployment, StatefulSet or DaemonSet has all its Pods ready."""
    status = workload.get("status") or {}
    if workload["kind"] == "DaemonSet":
        return status.get("numberReady", 0) >= status.get("desiredNumberScheduled", 0)
    return status.get("readyReplicas", 0) >= workload["spec"].get("replicas", 1)


def is_rolled_out(workload: Object) -> bool:
    """Return whether a workload is ready, and not only through the old Pods of a rollout that is stuck."""
    return is_ready(workload) and not get_path(workload, "status.unavailableReplicas")


def pods_of(cluster: Cluster, workload: Object) -> list[Object]:
    """Return a stored Pod itself, or the Pods of a workload that are not being deleted."""
    if workload["kind"] == "Pod":
        return [workload]
    pods = cluster.view.informers.list("pods", workload["metadata"]["namespace"])
    return [pod for pod in pods if selects(workload, "spec.selector", pod) and not is_gone(pod)]


def selects(obj: Object, path: str, pod: Object) -> bool:
    """Return whether the label selector at *path* matches a Pod in the same namespace."""
    selector = get_path(obj, path)
    if selector is MISSING or obj["metadata"]["namespace"] != pod["metadata"]["namespace"]:
        return False
    return selector_from(selector).matches(pod["metadata"].get("labels") or {})


def pod_spec_path(obj: Object) -> Path:
    """Return the path of the Pod spec in an object. It is empty if the object has none with containers."""
    path = _POD_SPECS.get(obj.get("kind", ""), ())
    containers = path and get_path(obj, (*path, "containers"))
    return path if isinstance(containers, list) and containers else ()


def pod_spec(obj: Object | None) -> Object:
    """Return the Pod spec in an object, or an empty one."""
    path = pod_spec_path(obj or {})
    return get_path(obj, path) if path else {}


def containers_of(obj: Object | None) -> list[Object]:
    """Return the regular containers of a Pod or a Pod template."""
    return [container for container in pod_spec(obj).get("containers", ()) if isinstance(container, dict)]


def as_manifest(obj: Object) -> Object:
    """Return a stored object without what the cluster has added to it, so that it can be created again."""
    for path in (*_ADDED_FIELDS, *_ADDED_FIELDS_BY_KIND.get(obj["kind"], ())):
        obj = remove_path(obj, path)
    return obj


def is_default(cluster: Cluster, obj: Object, path: Path) -> bool:
    """Return whether the API server would fill in the field's present value, if a manifest left it out."""
    with suppress(K8sCourseError):
        completed = cluster.control.with_defaults(remove_path(as_manifest(obj), path))
        return get_path(completed, path) == get_path(obj, path)
    return False


def has_api_token(pod: Object) -> bool:
    """Return whether a Pod has a volume with a ServiceAccount token, under any name."""
    return any(path[-1] == "serviceAccountToken" for path, _ in all_fields(pod["spec"]))
