"""Computes the pod template hashes in ReplicaSet and ControllerRevision names, matching a real cluster.

Sources: pkg/controller/controller_utils.go (ComputeHash), pkg/controller/history/controller_history.go
(HashControllerRevision)
"""

import json
from functools import lru_cache

from k8scourse.kube.client.informers import Object
from k8scourse.kube.controllers.pod_template_dump import dump_pod_template
from k8scourse.kube.machinery.go_format import go_json
from k8scourse.simulation.names import ALPHABET

POD_TEMPLATE_HASH = "pod-template-hash"
"""The label of ReplicaSets and pods of a Deployment."""
REVISION_HASH = "controller-revision-hash"
"""The label on ControllerRevisions and their pods."""

# FNV with 32 bits, as in Go's hash/fnv.
_FNV_OFFSET = 2166136261
_FNV_PRIME = 16777619


def template_hash(template: Object, collisions: int | None = None) -> str:
    """Hash a Deployment's or DaemonSet's pod template. *collisions* is status.collisionCount."""
    return _hash_of(json.dumps(template), collisions)


@lru_cache(maxsize=256)  # hashing is slow in Python, and forks and submissions reuse the same templates
def _hash_of(template: str, collisions: int | None) -> str:
    data = dump_pod_template(json.loads(template)).encode()
    if collisions is not None:
        # PutUint32 fills the first four of eight bytes, and all eight are hashed.
        data += collisions.to_bytes(4, "little") + b"\0\0\0\0"
    value = _FNV_OFFSET
    for byte in data:
        value = (value ^ byte) * _FNV_PRIME & 0xFFFFFFFF
    return safe_encode(str(value))


def revision_hash_of(data: Object, collisions: int) -> str:
    """Hash the data of a StatefulSet revision. *collisions* is status.collisionCount."""
    # StatefulSets use FNV-1 instead of FNV-1a, and hash the serialized bytes.
    value = _FNV_OFFSET
    for byte in f"{go_json(data)}{collisions}".encode():
        value = value * _FNV_PRIME & 0xFFFFFFFF ^ byte
    return safe_encode(str(value))


def safe_encode(text: str) -> str:
    """Encode *text* in the alphabet of generated names (apimachinery/pkg/util/rand SafeEncodeString)."""
    # The alphabet has no vowels, to avoid accidental words.
    return "".join(ALPHABET[ord(letter) % len(ALPHABET)] for letter in text)


def equal_templates(left: Object, right: Object) -> bool:
    """Return whether two pod templates are equal, ignoring the pod-template-hash label (EqualIgnoreHash).

    Empty maps and lists are treated as absent.
    """
    return _equal_ignoring_empty(_without_hash(left), _without_hash(right))


def _without_hash(template: Object) -> Object:
    metadata = template.get("metadata") or {}
    labels = metadata.get("labels") or {}
    if POD_TEMPLATE_HASH not in labels:
        return template
    labels = {name: value for name, value in labels.items() if name != POD_TEMPLATE_HASH}
    return {**template, "metadata": {**metadata, "labels": labels}}


def _equal_ignoring_empty(left: object, right: object) -> bool:
    """Compare recursively, treating empty maps and lists as absent.

    Unlike in `semantic_equal`, an empty string is significant: an annotation with an empty value changes the template.
    """
    if left == right:
        return True
    if isinstance(left, dict | None) and isinstance(right, dict | None):
        left, right = left or {}, right or {}
        return all(_equal_ignoring_empty(left.get(name), right.get(name)) for name in left | right)
    if isinstance(left, list | None) and isinstance(right, list | None):
        left, right = left or [], right or []
        return len(left) == len(right) and all(map(_equal_ignoring_empty, left, right, strict=False))
    return False
