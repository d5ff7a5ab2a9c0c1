"""Reads metadata from unvalidated manifests, treating fields of the wrong type as absent.

Source: staging/src/k8s.io/apimachinery/pkg/apis/meta/v1/unstructured/unstructured.go (errors of NestedX are dropped)
"""

from collections.abc import Mapping
from typing import Any


def metadata(obj: Mapping[str, Any]) -> dict[str, Any]:
    """Return the object's metadata, or {} if it is not a mapping."""
    found = obj.get("metadata")
    return found if isinstance(found, dict) else {}


def string_field(obj: Mapping[str, Any], field: str) -> str:
    """Return a string field of the metadata, such as the name, or "" if it is not a string."""
    found = metadata(obj).get(field)
    return found if isinstance(found, str) else ""


def string_map(obj: Mapping[str, Any], field: str) -> dict[str, str]:
    """Return the labels or annotations, or {} if they are not a mapping of strings."""
    found = metadata(obj).get(field)
    # As in upstream's NestedStringMap, one invalid value invalidates the whole map.
    if isinstance(found, dict) and all(isinstance(value, str) for value in found.values()):
        return found
    return {}


def with_metadata(obj: Mapping[str, Any], **fields: Any) -> dict[str, Any]:
    """Return *obj* with *fields* added to its metadata. Invalid metadata is left for the API server to reject."""
    found = obj.get("metadata")
    if found is not None and not isinstance(found, dict):
        return dict(obj)
    return {**obj, "metadata": {**(found or {}), **fields}}
