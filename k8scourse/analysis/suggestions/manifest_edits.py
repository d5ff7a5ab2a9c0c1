"""Suggests edits for a rejected manifest, using the schema and other values in the manifest."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping
from difflib import get_close_matches
from itertools import pairwise
from typing import TYPE_CHECKING, Any

from k8scourse.analysis.manifests.cursor import ITEM
from k8scourse.analysis.manifests.fields import field_values, find_field
from k8scourse.analysis.suggestions.edits import DROP, MOVE, RENAME, Edit, replacement_edits, smallest_first, walk
from k8scourse.analysis.suggestions.search import EditSearchResult, Trial, search
from k8scourse.kube.kinds.registry import Registry
from k8scourse.kube.kinds.schemas import FieldSchema, TypeSchema
from k8scourse.kube.machinery.fieldpath import MISSING, Path, format_path, get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster


MAX_ATTEMPTS = 300
_MIN_ATTEMPTS = 3
_MAX_APPLIED_BYTES = 1_000_000
"""The total size of the edited objects that one search applies."""
_MAX_FIELDS = 300
"""In an object with more fields, only those that the error names are edited."""
_MAX_VALUES = 12
"""How many values of other fields with the same name are tried."""

_REQUIRED_PATHS: tuple[Path, ...] = (
    ("apiVersion",),
    ("kind",),
    ("metadata",),
    ("metadata", "name"),
    ("metadata", "namespace"),
    ("spec",),
)
"""Essential fields that an edit never removes."""
_RESOURCES = ("cpu", "memory", "storage", "ephemeral-storage")
_ACCEPTED = "the API server would accept it"


def search_manifest_edits(cluster: BaseCluster, obj: Object, error: str = "") -> EditSearchResult:
    """Search for edits that make the API server accept the rejected object *obj*."""
    root = cluster.view.schemas.find_kind(str(obj.get("apiVersion")), str(obj.get("kind")))
    moves = list(_indentation_edits(obj, error, root))
    misplaced = {move.path for move in moves if root is not None and _is_struct_field(root, move.new)}
    for move in _moves_into_empty_fields(obj, error):
        moves.append(move)
        misplaced.add(move.path)
    others = (edit for edit in manifest_edits(obj, cluster, error) if not _discards_setting(edit, error, misplaced))
    affordable = max(_MAX_APPLIED_BYTES // len(json.dumps(obj)), _MIN_ATTEMPTS)
    edits = smallest_first((*moves, *others), obj, limit=min(affordable, MAX_ATTEMPTS))

    def try_edit(edited: Object) -> Trial | None:
        try:
            with cluster.fork().paused() as fork:
                fork.apply(edited)
        except ApiError:
            return None
        return Trial(fork, _ACCEPTED)

    name, namespace = (get_path(obj, ("metadata", field)) for field in ("name", "namespace"))
    subject = str(obj.get("kind")), namespace if namespace and isinstance(namespace, str) else "default", str(name)
    return search(cluster, obj, edits, try_edit, [subject])


def manifest_edits(obj: Object, cluster: BaseCluster, error: str = "") -> Iterator[Edit]:
    """Yield single-field edits: removals, names and values from the schema, and values from elsewhere in *obj*."""
    root = cluster.view.schemas.find_kind(str(obj.get("apiVersion")), str(obj.get("kind")))
    yield from _type_meta_edits(obj, cluster.view.registry)
    words = _values_by_field(obj)
    for path, value in _editable_fields(obj, error):
        if path not in _REQUIRED_PATHS:
            yield Edit(DROP, path, value)
        field, struct = (None, None) if root is None else _schema(root, path)
        if struct is not None and isinstance(path[-1], str) and path[-1] not in struct.fields:
            lower = {name.lower(): name for name in struct.fields}
            for name in get_close_matches(path[-1].lower(), lower, n=2, cutoff=0.6):
                yield Edit(RENAME, path, value, lower[name])
        if not isinstance(value, dict | list):
            yield from replacement_edits(path, value, _candidate_values(path, value, field, words))


def _editable_fields(obj: Object, error: str) -> list[tuple[Path, Any]]:
    fields = list(walk(obj))
    if len(fields) <= _MAX_FIELDS:
        return fields
    return [(path, value) for path, value in fields if format_path(path) in error][:_MAX_FIELDS]


def _moves_into_empty_fields(obj: Object, error: str) -> Iterator[Edit]:
    """Yield edits that indent an unknown field below the empty field that precedes it."""
    for (previous, previous_value), (path, value) in pairwise(walk(obj)):
        if previous_value is None and previous[:-1] == path[:-1] and f'unknown field "{format_path(path)}"' in error:
            yield Edit(MOVE, path, value, (*previous, path[-1]))


def _indentation_edits(obj: Object, error: str, root: TypeSchema | None) -> Iterator[Edit]:
    """Yield edits that move a misplaced field to a level where the schema has it, or its parent up by one level."""
    for path, value in _editable_fields(obj, error):
        field = path[-1]
        if not isinstance(field, str) or not _is_reported(path, error, root):
            continue
        targets = [(*path[: -3 if isinstance(path[-2], int) else -2], field)] if len(path) > 1 else []
        if root is not None and not _is_struct_field(root, path):
            above = (path[:length] for length in range(len(path) - 1))
            below = (place for place, item in walk(get_path(obj, path[:-1]), path[:-1]) if isinstance(item, dict))
            places = (place for place in (*above, *below) if place[: len(path)] != path)
            targets += [(*place, field) for place in places if _is_struct_field(root, (*place, field))]
        for target in dict.fromkeys(targets):
            if isinstance(get_path(obj, target[:-1]), dict) and get_path(obj, target) is MISSING:
                yield Edit(MOVE, path, value, target)


def _is_reported(path: Path, error: str, root: TypeSchema | None) -> bool:
    """Return whether *error* may be about the field at *path*."""
    if f'unknown field "{format_path(path)}' in error:
        return True
    # A field that slips into a map, such as `requests`, is an invalid value there, and the error has no path.
    return root is not None and len(path) > 1 and path[-2] in ("requests", "limits") and path[-1] not in _RESOURCES


def _is_struct_field(root: TypeSchema, path: Path) -> bool:
    struct = _schema(root, path)[1]
    return struct is not None and path[-1] in struct.fields


def _discards_setting(edit: Edit, error: str, moved: set[Path]) -> bool:
    """Return whether *edit* removes a setting that is only misplaced or incomplete."""
    if edit.action != DROP:
        return False
    if any(path[: len(edit.path)] == edit.path for path in moved):
        return True
    # Validation errors omit some list indexes.
    parent = re.sub(r"\[\d+\]", "", format_path(edit.path))
    required = re.findall(r"([\w.]+): Required value", re.sub(r"\[\d+\]", "", error))
    return bool(edit.old) and any(_is_related(field, parent) for field in required)


def _is_related(required: str, removed: str) -> bool:
    """Return whether *removed* contains the missing field *required*, or the part of a volume that lacks it."""
    holder = required.rpartition(".")[0]
    return required.startswith(f"{removed}.") or (holder.endswith(".projected") and removed.startswith(f"{holder}."))


def _schema(root: TypeSchema, path: Path) -> tuple[FieldSchema | None, TypeSchema | None]:
    """Return the schemas of the field at *path* and of its parent struct."""
    general = tuple(ITEM if isinstance(segment, int) else segment for segment in path)
    field = find_field(root, general)
    if len(general) == 1:
        return field, root
    parent = find_field(root, general[:-1])
    return field, None if parent is None or parent.type == "map" else parent.ref


def _type_meta_edits(obj: Object, registry: Registry) -> Iterator[Edit]:
    api_version, kind = str(obj.get("apiVersion")), str(obj.get("kind"))
    homes = sorted({info.group_version for info in registry if info.kind == kind})
    yield from replacement_edits(("apiVersion",), obj.get("apiVersion"), homes)
    names = sorted({info.kind for info in registry if info.group_version == api_version})
    yield from replacement_edits(("kind",), obj.get("kind"), get_close_matches(kind, names, n=2))


def _values_by_field(obj: Object) -> Mapping[Any, list[Any]]:
    """Group the manifest's scalar values by field name, to find labels and names that should match."""
    found: dict[Any, list[Any]] = {}
    for path, value in walk(obj):
        values = found.setdefault(path[-1], [])
        if not isinstance(value, dict | list) and len(values) < _MAX_VALUES and value not in values:
            values.append(value)
    return found


def _candidate_values(
    path: Path, value: Any, field: FieldSchema | None, words: Mapping[Any, list[Any]]
) -> Iterator[Any]:
    if path != ("metadata", "name"):
        yield from words.get(path[-1], ())
    if isinstance(value, str):
        yield from _normalized_names(value)
    if field is None:
        return
    yield from field_values(field)
    expected = field.item_type if isinstance(path[-1], int) or field.type == "map" else field.type
    if expected == "string" and not isinstance(value, str):
        yield {True: "true", False: "false", None: ""}.get(value, str(value))
    if expected in ("integer", "int-or-string") and isinstance(value, str) and re.fullmatch(r"-?[0-9]{1,9}", value):
        yield int(value)
    if expected == "boolean" and str(value).lower() in ("true", "false", "yes", "no"):
        yield str(value).lower() in ("true", "yes")


def _normalized_names(text: str) -> Iterator[str]:
    """Yield normalized variants of *text*: lowercased, with invalid characters replaced, and stripped."""
    yield text.lower()
    yield re.sub(r"[^a-z0-9.-]+", "-", text.lower()).strip("-.")
    yield text.strip()
