"""The names under which views show a pod and its workload."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    pass


def pod_key(pod: Mapping[str, Any]) -> str:
    """Return the pod's "namespace/name" key."""
    return f"{pod['metadata'].get('namespace', 'default')}/{pod['metadata']['name']}"


def workload_name(pod: Mapping[str, Any]) -> str:
    """Return the name of the pod's controller without its template hash, or "" if it has none."""
    metadata = pod["metadata"]
    name = next((one["name"] for one in metadata.get("ownerReferences") or () if one.get("controller")), "")
    return name.removesuffix(f"-{(metadata.get('labels') or {}).get('pod-template-hash', '')}")
