"""The hash that --append-hash adds to a name.

Kubernetes: staging/src/k8s.io/kubectl/pkg/util/hash/hash.go.
"""

from typing import Any

from k8scourse.kube.machinery.content_hash import content_hash


def append_hash(obj: dict[str, Any]) -> dict[str, Any]:
    """Return a ConfigMap or Secret with a hash of its kind, name, type and data appended to its name."""
    # The name counts as well: equal data under two names have different hashes.
    content: dict[str, Any] = {"kind": obj["kind"], "name": obj["metadata"]["name"], "data": obj.get("data") or {}}
    if obj["kind"] == "Secret":
        content["type"] = obj.get("type", "")
    if obj.get("binaryData"):
        content["binaryData"] = obj["binaryData"]
    digest = content_hash(content)
    return {**obj, "metadata": {**obj["metadata"], "name": f"{obj['metadata']['name']}-{digest}"}}
