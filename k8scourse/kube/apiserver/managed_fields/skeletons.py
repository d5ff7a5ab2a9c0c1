"""Skeletons: the field structure of a new object, without its values.

An object's creator owns the fields that are present before admission. Copying every object to record them would be
expensive. Field names and list item keys are sufficient, and pods from the same template share them.
"""

from collections.abc import Mapping
from functools import lru_cache
from typing import Any

Skeleton = Any
"""A tuple of (name, skeleton) pairs for a map, a tuple starting with _LIST for a list, or a scalar or placeholder."""

# Any non-empty string works, because only the field's presence matters.
_PLACEHOLDER = "…"
# A sentinel that is not equal to any JSON value.
_LIST = object()
# These values are preserved because FieldsV1 uses them to identify list items.
_KEYS = frozenset(
    [
        "name",
        "type",
        "uid",
        "key",
        "ip",
        "port",
        "protocol",
        "containerPort",
        "mountPath",
        "devicePath",
        "topologyKey",
        "whenUnsatisfiable",
        "driver",
        "device",
        "pool",
        "shareID",
        "apiServerID",
        "resourceID",
        "rule",
    ]
)
"""The names of fields that serve as list keys."""
_NONE: frozenset[str] = frozenset()


def skeleton_of(obj: Mapping[str, Any]) -> Skeleton:
    """Return the interned skeleton of *obj*."""
    return _intern(_map_skeleton(obj, _NONE))


def _map_skeleton(value: Mapping[str, Any], kept: frozenset[str]) -> Skeleton:
    # Avoid function calls for scalars, because this runs for every field of every new object.
    return tuple(
        [
            (
                name,
                inner
                # Empty values are kept too: "" and 0 may mean that a field is not set.
                if inner is None or inner is True or inner is False
                else _map_skeleton(inner, _NONE)
                if type(inner) is dict
                else _list_skeleton(inner)
                if type(inner) is list
                else inner
                if not inner or name in kept
                else _PLACEHOLDER,
            )
            for name, inner in value.items()
        ]
    )


def _list_skeleton(value: list[Any]) -> Skeleton:
    return (_LIST, *[_item_skeleton(item) for item in value])


def _item_skeleton(item: Any) -> Skeleton:
    # Preserve the key fields that identify the item.
    if type(item) is dict:
        return _map_skeleton(item, _KEYS)
    return _list_skeleton(item) if type(item) is list else item


# typed: 1, 1.0 and True are equal to Python, and must not share a skeleton.
@lru_cache(maxsize=4096, typed=True)
def _intern(skeleton: Skeleton) -> Skeleton:
    return skeleton


def as_value(skeleton: Skeleton) -> Any:
    """Expand a skeleton to a value with placeholders for scalars."""
    if type(skeleton) is not tuple:
        return skeleton
    if skeleton and skeleton[0] is _LIST:
        return [as_value(item) for item in skeleton[1:]]
    return {name: as_value(inner) for name, inner in skeleton}
