"""Tells the objects of Kubernetes and its addons from those of an application."""

from k8scourse.kube.machinery.objects import Object

ADDON_NAMESPACES = ("keda", "ingress-nginx", "gateway-system", "velero")
SYSTEM_NAMES = ("kubernetes", "kube-root-ca.crt")
HELM_RELEASE = "helm.sh/release.v1"
"""The type of the Secrets in which Helm keeps its records."""


def is_system_namespace(name: str) -> bool:
    """Return whether a namespace is that of Kubernetes or of an addon."""
    return name.startswith("kube-") or name in ADDON_NAMESPACES


def is_system(obj: Object) -> bool:
    """Return whether an object belongs to Kubernetes or to an addon, and not to the learner's application."""
    if obj.get("kind") == "Namespace":
        return is_system_namespace(obj["metadata"]["name"])
    return _is_built_in(obj) or is_system_namespace(obj["metadata"].get("namespace", ""))


def is_out_of_view(obj: Object, namespace: str) -> bool:
    """Return whether a picture of one *namespace* leaves an object out. With "", it shows all of the application."""
    if not namespace:
        return is_system(obj)
    return obj["metadata"].get("namespace", "") not in ("", namespace) or _is_built_in(obj)


def _is_built_in(obj: Object) -> bool:
    name = obj["metadata"]["name"]
    is_automatic = name.startswith(("system:", "kubeadm:")) or (obj.get("kind"), name) == ("ServiceAccount", "default")
    return is_automatic or name in SYSTEM_NAMES or obj.get("type") == HELM_RELEASE
