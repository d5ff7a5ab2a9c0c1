"""Completions and field help for manifests, based on the API schemas."""

import json
from collections.abc import Iterator, Mapping
from functools import lru_cache
from importlib import resources
from typing import overload

from k8scourse.analysis.manifests.cursor import ITEM, Cursor, Path, cursor_at
from k8scourse.analysis.manifests.custom_fields import CustomField, CustomType, Definitions, find_custom_kind
from k8scourse.kube.kinds.registry import Registry
from k8scourse.kube.kinds.schemas import DescriptionsMissingError, FieldSchema, Schemas, TypeSchema
from k8scourse.messages.editor import CompletionOption

Field = FieldSchema | CustomField
Struct = TypeSchema | CustomType

_HEADER = ("apiVersion", "kind", "metadata", "spec", "data")
_MAX_INFO_LENGTH = 280
"""Maximum length of the description shown next to a completion."""


def completions(
    text: str, line: int, column: int, *, schemas: Schemas, kinds: Registry, definitions: Definitions = ()
) -> list[CompletionOption]:
    """Return completions for the word before the cursor at the 1-based *line* and *column*."""
    cursor = cursor_at(text, line, column)
    if cursor.path == ("kind",) and cursor.mode == "value":
        return [_value(name, "kind") for name in _kind_names(cursor.api_version, kinds)]
    if cursor.path == ("apiVersion",) and cursor.mode == "value":
        return [_value(name, "apiVersion") for name in _api_versions(cursor.kind, kinds)]
    root = find_root(cursor, schemas, definitions)
    if root is None:
        return [] if cursor.path or cursor.mode == "value" else [_header(name, cursor) for name in _HEADER]
    if cursor.mode == "value":
        field = find_field(root, cursor.path)
        return [] if field is None else [_value(value, field.name) for value in field_values(field)]
    struct = root if not cursor.path else _struct(find_field(root, cursor.path))
    return [] if struct is None else [_field(field, cursor) for field in _available_fields(struct, cursor)]


def field_names(text: str, line: int, column: int, *, schemas: Schemas, definitions: Definitions = ()) -> list[str]:
    """Return the fields that the schema allows in the mapping at the 1-based *line* and *column*."""
    cursor = cursor_at(text, line, column)
    root = find_root(cursor, schemas, definitions)
    if root is None or not cursor.path:
        return list(root.fields) if root else []
    field = find_field(root, cursor.path)
    struct = _struct(field)
    if field is None or struct is None or (field.type == "array") != (cursor.path[-1] == ITEM):
        return []
    return list(struct.fields)


def find_root(cursor: Cursor, schemas: Schemas, definitions: Definitions) -> Struct | None:
    """Return the built-in or custom type of the object at the cursor, or None."""
    builtin = schemas.find_kind(cursor.api_version, cursor.kind)
    return builtin or find_custom_kind(definitions, cursor.api_version, cursor.kind)


@overload
def find_field(root: TypeSchema, path: Path) -> FieldSchema | None: ...
@overload
def find_field(root: CustomType, path: Path) -> Field | None: ...
def find_field(root: Struct, path: Path) -> Field | None:
    """Return the field at *path*, or None. List items and map keys resolve to the list or map field."""
    struct: Struct | None = root
    field: Field | None = None
    for segment in path:
        if segment == ITEM:
            continue
        if field is not None and field.type == "map" and struct is None:
            return field
        if struct is None:
            return None
        field = struct.fields.get(segment)
        if field is None:
            return None
        struct = field.ref if field.type != "map" else None
    return field


def _struct(field: Field | None) -> Struct | None:
    return None if field is None or field.type == "map" else field.ref


def _available_fields(struct: Struct, cursor: Cursor) -> Iterator[Field]:
    """Yield the fields that are not yet present, except the top-level `status`."""
    top = not cursor.path
    for name in sorted(struct.fields):
        if name not in cursor.siblings and not (top and name == "status"):
            yield struct.fields[name]


def _field(field: Field, cursor: Cursor) -> CompletionOption:
    ending, more = " ", bool(field_values(field))
    if not cursor.flow and field.type in ("array", "object", "map"):
        deeper = "\n" + " " * (cursor.indent + 2)
        ending, more = deeper + ("- " if field.type == "array" else ""), field.ref is not None
    return {
        "label": field.name,
        "apply": f"{field.name}:{ending}",
        "detail": type_text(field),
        "info": _shorten(field_description(field)),
        "boost": 1 if field.required else 0,
        "more": more,
    }


def _header(name: str, cursor: Cursor) -> CompletionOption:
    known = {"apiVersion", "kind"}
    boost = 0 if name in cursor.siblings else 1
    return {"label": name, "apply": f"{name}: ", "detail": "", "info": "", "boost": boost, "more": name in known}


def _value(text: str, detail: str) -> CompletionOption:
    return {"label": text, "apply": text, "detail": detail, "info": "", "boost": 0, "more": False}


def field_values(field: Field) -> tuple[str, ...]:
    """Return the allowed values of an enum or boolean field, or an empty tuple."""
    if field.type == "boolean":
        return ("true", "false")
    if isinstance(field, CustomField):
        return field.enum
    package = field.owner.rpartition(".")[0]
    name = field.go.leaf.text.rpartition(".")[2]
    known = _enums()
    return field.enum or tuple(known.get(f"{package}.{name}") or known.get(f"core/v1.{name}") or ())


@lru_cache(maxsize=1)
def _enums() -> Mapping[str, list[str]]:
    path = resources.files("k8scourse.kube.kinds").joinpath("data/enums.json")
    return json.loads(path.read_text(encoding="utf-8"))


def _kind_names(api_version: str, kinds: Registry) -> list[str]:
    creatable = (info for info in kinds if "create" in info.verbs)
    return sorted({info.kind for info in creatable if api_version in ("", info.group_version)})


def _api_versions(kind: str, kinds: Registry) -> list[str]:
    creatable = (info for info in kinds if "create" in info.verbs)
    return sorted({info.group_version for info in creatable if kind in ("", info.kind)})


def type_text(field: Field) -> str:
    item = f" of {field.item_type}" if field.item_type else ""
    return f"{field.type}{item}{', required' if field.required else ''}"


def field_description(field: Field) -> str:
    try:
        return field.description
    except DescriptionsMissingError:
        return ""


def _shorten(text: str) -> str:
    first = text.split("\n\n")[0].strip()
    return first if len(first) <= _MAX_INFO_LENGTH else first[: _MAX_INFO_LENGTH - 1].rsplit(" ", 1)[0] + " …"
