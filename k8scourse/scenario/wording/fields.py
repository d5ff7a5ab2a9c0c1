"""Names fields and shows their values without path or YAML notation."""

from collections.abc import Mapping, Sequence
from typing import Any

from k8scourse.analysis.values import as_code
from k8scourse.kube.machinery.fieldpath import MISSING, FieldPathError, Path, parse_path
from k8scourse.kube.machinery.text import join_shortened

Argument = Mapping[str, Any]
"""The settings of an expectation."""

MAX_ITEMS = 4
"""The number of items of a list or a mapping that are shown."""

_NAMES = {
    "metadata.name": "name",
    "metadata.creationTimestamp": "creation time",
    "metadata.deletionTimestamp": "deletion time",
    "spec.nodeName": "node",
    "spec.replicas": "number of replicas",
    "spec.volumeName": "volume",
    "spec.storageClassName": "StorageClass",
    "spec.capacity.storage": "capacity",
    "spec.resources.requests.storage": "requested size",
    "status.capacity.storage": "capacity",
    "status.phase": "phase",
    "status.readyReplicas": "number of ready replicas",
    "status.availableReplicas": "number of available replicas",
    "status.updatedReplicas": "number of updated replicas",
    "status.succeeded": "number of successful Pods",
}
_ENTRIES = {"annotations": "annotation", "labels": "label", "data": "key", "hard": "limit"}
_CONTAINER_LISTS = ("containers", "containerStatuses")
_ORDINALS = ("first", "second", "third", "fourth", "fifth")


def field_name(path: str | Path) -> str:
    """Return a noun phrase without an article, such as "image" or "label `app`", for a field path."""
    try:
        segments = tuple(parse_path(path)) if isinstance(path, str) else path
    except FieldPathError:
        return "field"
    if (dotted := ".".join(map(str, segments))) in _NAMES:
        return _NAMES[dotted]
    if len(segments) > 1 and segments[-2] in _ENTRIES and isinstance(segments[-1], str):
        owner = "Pod template's " if "template" in segments else ""
        return f"{owner}{_ENTRIES[str(segments[-2])]} `{segments[-1]}`"
    indexes = [place for place, segment in enumerate(segments) if isinstance(segment, int)]
    if not indexes:
        return f"field `{dotted}`"
    last = indexes[-1]
    inner = ".".join(map(str, segments[last + 1 :]))
    if inner and segments[last] == 0 and segments[last - 1] in _CONTAINER_LISTS:
        return "image" if inner == "image" else f"container's `{inner}`"
    start = indexes[-2] + 1 if len(indexes) > 1 else last - 1
    entry = f"{ordinal(int(segments[last]))} entry of `{'.'.join(map(str, segments[start:last]))}`"
    return f"`{inner}` in the {entry}" if inner else entry


def ordinal(index: int) -> str:
    """Return the word for a position that is counted from 0."""
    return _ORDINALS[index] if index < len(_ORDINALS) else f"{index + 1}th"


def plain(value: Any) -> str:
    """Return a short form of any JSON value: scalars as code, and lists and mappings as an enumeration."""
    if value is MISSING or value is None:
        return "not set"
    if value in ("", [], (), {}):
        return "empty"
    if isinstance(value, Mapping):
        return listed([f"{key} {_nested(item)}" for key, item in value.items() if item is not None])
    if isinstance(value, list | tuple):
        return listed([_nested(item) for item in value])
    return as_code(value)


def _nested(value: Any) -> str:
    if isinstance(value, Mapping) and isinstance(value.get("name"), str):
        return plain(value["name"])
    is_compound = isinstance(value, Mapping | list | tuple) and len(value) > 1
    return f"({plain(value)})" if is_compound else plain(value)


def listed(items: Sequence[str]) -> str:
    """Join items with commas, and count those that are too many to read."""
    return join_shortened(items, MAX_ITEMS)
