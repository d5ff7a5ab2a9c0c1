"""x-kubernetes-list-type and x-kubernetes-map-type in the schemas of CustomResourceDefinitions: how lists are merged.

Source: staging/src/k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/validation/validation.go
(ValidateCustomResourceDefinitionOpenAPISchema, validateMapListKeysMapSet)
"""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from k8scourse.kube.kinds.apiextensions.structural_schema import LIST_MAP_KEYS, LIST_TYPE, MAP_TYPE
from k8scourse.kube.machinery import field
from k8scourse.kube.machinery.field import FieldError

Schema = Mapping[str, Any]

_LIST_TYPES, _MAP_TYPES = ("atomic", "set", "map"), ("atomic", "granular")
_IF_MAP_LIST = "if x-kubernetes-list-type is map"
_IF_PARENT_MAP_LIST = "if parent array's x-kubernetes-list-type is map"
_IS_KEY = "this property is in x-kubernetes-list-map-keys, so it"


def collection_errors(schema: Schema, path: str) -> Iterator[FieldError]:
    """Validate the list and map type extensions of one schema node."""
    list_type, map_type, keys = schema.get(LIST_TYPE), schema.get(MAP_TYPE), schema.get(LIST_MAP_KEYS) or ()
    items: Schema | None = schema["items"] if isinstance(schema.get("items"), Mapping) else None
    if map_type is not None:
        yield from _type_errors(schema, path, "object", MAP_TYPE)
        if map_type not in _MAP_TYPES:
            yield field.not_supported(f"{path}.{MAP_TYPE}", map_type, _MAP_TYPES)
    if list_type is not None:
        wrong = list(_type_errors(schema, path, "array", LIST_TYPE))
        yield from wrong
        if not wrong and list_type == "set" and items is not None:
            yield from _set_errors(items, f"{path}.items")
        if list_type not in _LIST_TYPES:
            yield field.not_supported(f"{path}.{LIST_TYPE}", list_type, _LIST_TYPES)
    if keys and list_type != "map":
        text = "must be map if x-kubernetes-list-map-keys is non-empty"
        place = f"{path}.{LIST_TYPE}"
        yield field.required(place, text) if list_type is None else field.invalid(place, list_type, text)
    if list_type == "map":
        yield from _map_errors(schema, items, keys, path)
    if items is not None and list_type in ("set", "map") and items.get("nullable"):
        text = f"cannot be nullable when x-kubernetes-list-type is {list_type}"
        yield field.forbidden(f"{path}.items.nullable", text)
    if items is not None and list_type == "map":
        yield from _key_errors(items, keys, f"{path}.items")


def _type_errors(schema: Schema, path: str, expected: str, extension: str) -> Iterator[FieldError]:
    kind = schema.get("type")
    text = f"must be {expected} if {extension} is specified"
    if not kind:
        yield field.required(f"{path}.type", text)
    elif kind != expected:
        yield field.invalid(f"{path}.type", kind, text)


def _set_errors(items: Schema, path: str) -> Iterator[FieldError]:
    """Require atomic set items, because they are compared as a whole."""
    text = "must be atomic as item of a list with x-kubernetes-list-type=set"
    if items.get("type") == "array" and items.get(LIST_TYPE, "atomic") != "atomic":
        yield field.invalid(f"{path}.{LIST_TYPE}", items.get(LIST_TYPE), text)
    if items.get("type") == "object" and items.get(MAP_TYPE) != "atomic":
        yield field.invalid(f"{path}.{MAP_TYPE}", items.get(LIST_TYPE), text)  # upstream shows the list type here, too


def _map_errors(schema: Schema, items: Schema | None, keys: Sequence[str], path: str) -> Iterator[FieldError]:
    """Require list map keys to be unique scalar properties of the items."""
    if not keys:
        yield field.required(f"{path}.{LIST_MAP_KEYS}", f"must not be empty {_IF_MAP_LIST}")
    if items is None:
        if schema.get("items") is None:
            yield field.required(f"{path}.items", f"must have a schema {_IF_MAP_LIST}")
        return
    if items.get("type") != "object":
        yield field.invalid(f"{path}.items.type", items.get("type") or "", f"must be object {_IF_PARENT_MAP_LIST}")
        return
    properties = items.get("properties") or {}
    for index, key in enumerate(keys):
        if key not in properties:
            yield field.invalid(f"{path}.{LIST_MAP_KEYS}", list(keys), "entries must all be names of item properties")
        elif properties[key].get("type") in ("array", "object"):
            place = f"{path}.items.{field.key('properties', key)}.type"
            yield field.invalid(place, items["type"], f"must be a scalar type {_IF_PARENT_MAP_LIST}")
        if key in keys[:index]:
            yield field.invalid(f"{path}.{LIST_MAP_KEYS}", list(keys), "must not contain duplicate entries")


def _key_errors(items: Schema, keys: Sequence[str], path: str) -> Iterator[FieldError]:
    """Require list map keys to be non-nullable and either required or defaulted."""
    for key in keys:
        declared = (items.get("properties") or {}).get(key)
        if declared is None:
            continue
        place = f"{path}.{field.key('properties', key)}"
        if key not in (items.get("required") or ()) and declared.get("default") is None:
            yield field.required(f"{place}.default", f"{_IS_KEY} must have a default or be a required property")
        if declared.get("nullable"):
            yield field.forbidden(f"{place}.nullable", f"{_IS_KEY} cannot be nullable")
