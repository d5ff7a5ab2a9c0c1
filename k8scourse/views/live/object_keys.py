"""The keys and names by which a picture refers to objects, and the keys of the objects that they refer to."""

import re
from collections.abc import Mapping

from k8scourse.kube.controllers.endpointslice_rules import HEADLESS_LABEL
from k8scourse.kube.machinery.fieldpath import Path, get_path
from k8scourse.kube.machinery.objects import Object, controller_of

ROUTES = ("Gateway", "Ingress", "HTTPRoute")
OWNERS = ("Deployment", "StatefulSet", "DaemonSet", "CronJob", "Job", "ReplicaSet")
SCALERS = ("ScaledObject", "ScaledJob", "HorizontalPodAutoscaler")
DATA = ("PersistentVolumeClaim", "ConfigMap", "Secret")
BUDGET = "PodDisruptionBudget"
_MAX_POD_NAME = 18
DATA_REFERENCES: dict[Path, str] = {
    ("persistentVolumeClaim", "claimName"): "PersistentVolumeClaim",
    ("secret", "secretName"): "Secret",
    **{(source, "name"): "Secret" for source in ("secretRef", "secretKeyRef")},
    **{(source, "name"): "ConfigMap" for source in ("configMap", "configMapRef", "configMapKeyRef")},
}
Objects = Mapping[str, Object]
"""Objects by `key_of`."""


def key_of(obj: Object) -> str:
    """Return Kind/namespace/name."""
    return key_beside(obj, obj["kind"], obj["metadata"]["name"])


def label_of(obj: Object) -> str:
    """Return an object's name, without the middle of a Pod's generated name or most of the UID in a volume's name."""
    name = obj["metadata"]["name"]
    if obj["kind"] == "PersistentVolume" and re.fullmatch("pvc-[0-9a-f-]{36}", name):
        return f"pvc-…{name[-5:]}"
    if obj["kind"] != "Pod":
        return name
    if template := get_path(obj, "metadata.labels.pod-template-hash"):
        name = name.replace(f"-{template}-", "-…")
    # Only the end tells the Pods of one owner apart.
    if len(name) > _MAX_POD_NAME and obj["metadata"].get("generateName"):
        start = re.sub(r"-\d*…?$", "", name[: _MAX_POD_NAME - 7])
        return f"{start}…{name[-5:]}"
    return name


def short_name(pod: Object) -> str:
    """Return a Pod's name without its generated end."""
    return label_of(pod).partition("…")[0].rstrip("-")


def actor_key(author: str, node: str = "") -> str:
    """Return the key of the program to which the author of a write belongs. A client is "", and stands for kubectl."""
    if author == "kubelet":
        return f"Program//kubelet of {node}"
    is_program = author in ("kube-apiserver", "kube-scheduler", "etcd")
    return f"Program//{author if is_program else 'kube-controller-manager' if author else 'kubectl'}"


def endpoints_of(endpoint_slice: Object) -> dict[str, bool]:
    """Return whether each Pod in an EndpointSlice gets requests, by its key. Only a headless Service needs no port."""
    has_port = bool(endpoint_slice.get("ports")) or HEADLESS_LABEL in (endpoint_slice["metadata"].get("labels") or {})
    endpoints = {}
    for endpoint in endpoint_slice.get("endpoints") or ():
        name = get_path(endpoint, "targetRef.name") or endpoint["addresses"][0]
        is_ready = get_path(endpoint, "conditions.ready") is not False
        endpoints[key_beside(endpoint_slice, "Pod", name)] = is_ready and has_port
    return endpoints


def service_name(endpoint_slice: Object) -> str:
    """Return the name of the Service to which an EndpointSlice belongs."""
    return get_path(endpoint_slice, ("metadata", "labels", "kubernetes.io/service-name")) or ""


def controller_key(obj: Object) -> str:
    """Return the key of an object's controller, or ""."""
    owner = controller_of(obj)
    return key_beside(obj, owner["kind"], owner["name"]) if owner else ""


def key_beside(obj: Object, kind: str, name: str) -> str:
    """Return the key of another object in the namespace of *obj*."""
    return f"{kind}/{obj['metadata'].get('namespace', '')}/{name}"


def top_owner(pod: Object, objects: Objects) -> str:
    """Return the key of a Pod's controller, or of that controller's own, such as a Deployment."""
    key = controller_key(pod)
    above = controller_key(objects[key]) if key in objects else ""
    return above if above in objects else key


def target_key(scaler: Object) -> str:
    """Return the key of the workload that an autoscaler scales, or "" for a ScaledJob."""
    target = scaler["spec"].get("scaleTargetRef")
    return key_beside(scaler, target.get("kind", "Deployment"), target["name"]) if target else ""
