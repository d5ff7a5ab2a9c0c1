"""Basic types and helpers for API objects: keys and controller references."""

from collections.abc import Mapping
from typing import Any

Object = dict[str, Any]
"""An API object, or part of one, as plain JSON data.

Stored objects must not be mutated. As with client-go caches, writers build a new object and share the unchanged parts.
"""

ObjectKey = tuple[str, str]
"""(namespace, name); the namespace of cluster-scoped objects is "" (types.NamespacedName)."""


def key_of(obj: Mapping[str, Any]) -> ObjectKey:
    """The (namespace, name) of *obj*."""
    metadata = obj["metadata"]
    return metadata.get("namespace", ""), metadata["name"]


def controller_of(obj: Mapping[str, Any]) -> Object | None:
    """The owner reference with controller: true, or None (metav1.GetControllerOf)."""
    for owner in obj["metadata"].get("ownerReferences") or ():
        # The API server allows at most one controller (ValidateOwnerReferences).
        if owner.get("controller"):
            return owner
    return None


def is_controlled_by(obj: Mapping[str, Any], uid: str) -> bool:
    """Whether the controller of *obj* is the object with *uid* (metav1.IsControlledBy)."""
    owner = controller_of(obj)
    return owner is not None and owner["uid"] == uid
