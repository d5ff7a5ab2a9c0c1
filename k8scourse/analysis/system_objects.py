"""Tells the objects of Kubernetes and its addons from those of an application."""

from __future__ import annotations

from k8scourse.kube.machinery.objects import Object

ADDON_NAMESPACES = ("keda", "ingress-nginx", "gateway-system", "velero")
SYSTEM_NAMES = ("kubernetes", "kube-root-ca.crt")


def is_system(obj: Object) -> bool:
    """Return whether an object belongs to Kubernetes or to an addon, and not to the learner's application."""
    namespace = obj["metadata"].get("namespace", "")
    is_built_in = obj["metadata"]["name"] in SYSTEM_NAMES or obj.get("type") == "helm.sh/release.v1"
    return is_built_in or namespace.startswith("kube-") or namespace in ADDON_NAMESPACES
