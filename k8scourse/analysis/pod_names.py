"""The names under which views show a pod and its workload."""

from collections.abc import Mapping
from typing import Any

from k8scourse.kube.machinery.objects import controller_of


def pod_key(pod: Mapping[str, Any]) -> str:
    """Return the pod's "namespace/name" key."""
    return f"{pod['metadata'].get('namespace', 'default')}/{pod['metadata']['name']}"


def workload_name(pod: Mapping[str, Any]) -> str:
    """Return the name of the pod's controller without its template hash, or "" if it has none."""
    owner = controller_of(pod)
    labels = pod["metadata"].get("labels") or {}
    return owner["name"].removesuffix(f"-{labels.get('pod-template-hash', '')}") if owner else ""
