"""Finds the field of a manifest that does not fit the schema of its kind, and says how to correct it."""

import re
from base64 import b64decode
from collections.abc import Iterable, Iterator
from contextlib import suppress
from difflib import get_close_matches
from typing import TYPE_CHECKING, Any, NamedTuple

from k8scourse.analysis.manifests.custom_fields import find_custom_kind
from k8scourse.analysis.manifests.fields import Field, Struct, find_field
from k8scourse.analysis.values import as_code
from k8scourse.kube.addons.addon import addon_with_group
from k8scourse.kube.kinds.registry import Registry, ResourceInfo, UnknownResourceError
from k8scourse.kube.machinery.fieldpath import Path, get_path
from k8scourse.kube.machinery.quantity import parse_quantity

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_WITHOUT_COLON = re.compile(r"\s*(?:- +)*([A-Za-z][\w./-]*)(?: += +| +|=|$)([^\s#:][^#:]*?|)\s*(?:#.*)?")
_WITHOUT_SPACE = re.compile(r"\s*(?:- +)*([A-Za-z][\w./-]*):((?!//)\S+)\s*(?:#.*)?")
_TIME = re.compile(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]\d\d:\d\d)")
MAX_LINE_LENGTH = 300
_MAX_DEPTH = 8


class FieldError(NamedTuple):
    """A clause about a field of a manifest. `section` is the path for `kubectl explain`."""

    path: Path
    text: str
    section: tuple[str, ...] = ()
    is_foreign: bool = False
    """Whether the kind has no such field anywhere."""
    is_in_name: bool = False
    """Whether the name of the field is wrong, and not its value."""
    bare: str = ""
    """`text` without the part that says how to get past the error, if it has one."""


def colon_remedy(text: str) -> str:
    """Return what to do if *text* looks like `key value` or `key:value`, otherwise ""."""
    if match := _WITHOUT_SPACE.fullmatch(text):
        return f"a space is missing after the colon: write `{match[1]}: {match[2]}`"
    if match := _WITHOUT_COLON.fullmatch(text):
        return f"a colon is missing after {match[1]}: write `{f'{match[1]}: {match[2]}'.strip()}`"
    return ""


def field_error(cluster: BaseCluster, obj: Any) -> FieldError | None:
    """Return the first unknown kind, unknown or misplaced field, or value of the wrong type in a document."""
    if not isinstance(obj, dict):
        return FieldError((), "this is not a Kubernetes object: write fields as `name: value`")
    view = cluster.view
    for name in ("apiVersion", "kind"):
        if not isinstance(obj.get(name), str):
            for similar in get_close_matches(name, [key for key in obj if key != name], 1):
                return FieldError(
                    (similar,), f"`{similar}` is an unknown field. Did you mean `{name}`?", is_in_name=True
                )
            return FieldError((), f"`{name}` is missing at the top level, where every field starts in column 1")
    header = {"apiVersion": obj["apiVersion"], "kind": obj["kind"]}
    if not obj["kind"].endswith("List") and (error := _unknown_kind(view.registry, *header.values())):
        return error
    root = view.schemas.find_kind(*header.values())
    definitions = view.informers.list("customresourcedefinitions.apiextensions.k8s.io")
    root = root or find_custom_kind(definitions, *header.values())
    if root and (error := next(_struct_errors(root, root, obj, ()), None)):
        return (
            error._replace(text=error.text + _other_owner(cluster, obj["kind"], error.path))
            if error.is_foreign
            else error
        )
    if "items" not in obj and not get_path(obj, "metadata.name") and not get_path(obj, "metadata.generateName"):
        return FieldError(("metadata",), f"the {obj['kind']} has no `name` under `metadata`")
    return None


def _unknown_kind(kinds: Registry, api_version: str, kind: str) -> FieldError | None:
    with suppress(UnknownResourceError):
        kinds.kind(api_version, kind)
        return None
    text = f"{as_code(f'apiVersion: {api_version}')} has no kind {as_code(kind)}"
    group = api_version.rpartition("/")[0]
    in_group = [info for info in kinds if info.group == group]
    namesakes = [info for info in kinds if info.kind == kind]
    # The group of a custom resource always has a dot.
    if "." in group and not in_group and not _is_misspelled(group, namesakes):
        return FieldError(("apiVersion",), f"{text}. {_missing_definition(group)}")
    if homes := sorted({as_code(info.group_version) for info in namesakes}):
        return FieldError(("apiVersion",), f"{text}. It is in {' and '.join(homes)}")
    is_custom = any(info.columns for info in in_group)
    in_version = [info for info in in_group if info.group_version == api_version]
    suggestion = _similar_kind(kind, in_version or (in_group if is_custom else kinds), is_custom=is_custom)
    return FieldError(("kind" if kinds.has_group_version(api_version) else "apiVersion",), text + suggestion)


def _similar_kind(kind: str, candidates: Iterable[ResourceInfo], *, is_custom: bool) -> str:
    """Return a further sentence about a kind that its API group lacks, or ""."""
    names = {info.kind.lower(): info.kind for info in candidates}
    # The kinds of one operator often resemble each other, and some may not be installed.
    if similar := get_close_matches(kind.lower(), names, 1, 0.85 if is_custom else 0.6):
        return f". Did you mean `{names[similar[0]]}`?"
    return ". No CustomResourceDefinition in this cluster defines it" if is_custom else ""


def _is_misspelled(group: str, namesakes: list[ResourceInfo]) -> bool:
    """Return whether an unknown API group is probably meant to be that of a kind with the same name."""
    groups = [info.group for info in namesakes]
    return bool(groups and group.endswith(".k8s.io")) or bool(get_close_matches(group, groups, 1, 0.8))


def _missing_definition(group: str) -> str:
    addon = addon_with_group(group)
    source = f"the addon `{addon}`" if addon else "its operator"
    return (
        f"This cluster has no API group {as_code(group)}. "
        f"The kind needs a CustomResourceDefinition, which is installed with {source}"
    )


def _other_owner(cluster: BaseCluster, kind: str, path: Path) -> str:
    """Return a further sentence about a field that *kind* does not have, or ""."""
    if kind in ("ConfigMap", "Secret") and len(path) == 1:
        return f". The keys of a {kind} belong under `data`"
    owners = set()
    for resource in cluster.view.registry:
        root = cluster.view.schemas.find_kind(resource.group_version, resource.kind)
        if root and any(find_field(root, (*parent, str(path[-1]))) for parent in ((), ("spec",))):
            owners.add(resource.kind)
    if len(owners) == 1:
        return f". It is a field of a {owners.pop()}, and not of a {kind}"
    return f". A {kind} has no such field"


def _struct_errors(root: Struct, struct: Struct, value: dict[str, Any], path: Path) -> Iterator[FieldError]:
    for name, item in value.items():
        field = struct.fields.get(name)
        if field is None:
            yield _unknown_field(root, struct, (*path, name), value)._replace(is_in_name=True)
        elif item is not None and name not in ("status", "managedFields"):
            yield from _value_errors(root, field, field.type, item, (*path, name))


def _value_errors(root: Struct, field: Field, expected: str | None, value: Any, path: Path) -> Iterator[FieldError]:
    if field.type == "map" and path[-1] != field.name and path[-1] in ("matchLabels", "matchExpressions"):
        text = f"this `{field.name}` has no `{path[-1]}`: put the labels directly under `{field.name}`"
        yield FieldError(path, text, field_names(path[:-1]), is_in_name=True)
    elif problem := _type_problem(expected, value):
        subject = f"each entry of `{field.name}`" if isinstance(path[-1], int) else f"`{path[-1]}`"
        yield FieldError(path, f"{subject} {problem}", field_names(path[: path.index(field.name) + 1]))
    elif expected in ("array", "map") and path[-1] == field.name:
        for key, item in value.items() if expected == "map" else enumerate(value):
            yield from _value_errors(root, field, field.item_type, item, (*path, key))
    elif isinstance(value, dict) and field.ref is not None and field.ref.fields:
        yield from _struct_errors(root, field.ref, value, path)


def _type_problem(expected: str | None, value: Any) -> str:
    if value is None:
        return ""
    if expected == "quantity" and not _is_quantity(value):
        return f"must be a number with a suffix such as `m`, `M`, `Mi` or `Gi`, but is {as_code(value)}"
    if expected == "array" and not isinstance(value, list):
        return "must be a list: begin each entry with a hyphen and a space"
    if expected in ("object", "map") and not isinstance(value, dict):
        return _mapping_problem(value)
    if expected == "string" and isinstance(value, bool | int | float):
        read_as = "the boolean" if isinstance(value, bool) else "the number"
        return f"must be a string, but YAML reads its value as {read_as} {as_code(value)}: put it in quotation marks"
    if expected in ("string", "integer", "boolean") and isinstance(value, dict | list):
        return f"must be a single {expected}, and not a {'list' if isinstance(value, list) else 'mapping'}"
    if expected in ("integer", "boolean") and isinstance(value, str):
        wanted = "a number without quotation marks or a unit" if expected == "integer" else "`true` or `false`"
        return f"must be {wanted}, but is the string {as_code(value)}"
    return _scalar_problem(expected, value)


def _mapping_problem(value: Any) -> str:
    """Say what is wrong with a list or a scalar in the place of a mapping."""
    if isinstance(value, list):
        return "must be a mapping, and not a list: remove the `-`"
    remedy = colon_remedy(str(value)[:MAX_LINE_LENGTH]) if re.search("[ :=]", str(value)) else ""
    return f"must be a mapping with fields of its own, but is {as_code(value)}" + (f": {remedy}" if remedy else "")


def _scalar_problem(expected: str | None, value: Any) -> str:
    is_whole_number = type(value) is int or (isinstance(value, float) and value.is_integer())
    if expected == "integer" and not is_whole_number:
        return f"must be a whole number, but is {as_code(value)}"
    if expected == "boolean" and not isinstance(value, bool):
        return f"must be `true` or `false`, but is {as_code(value)}"
    if expected == "int-or-string" and not (is_whole_number or isinstance(value, str)):
        return "must be a single whole number or string"
    if expected == "time" and not _TIME.fullmatch(str(value)):
        return f"must be a time such as `2026-01-31T12:00:00Z`, but is {as_code(value)}"
    if expected == "bytes" and not isinstance(value, list) and not _is_base64(value):
        return "must be encoded in base64. A Secret takes plain text under `stringData`"
    return ""


def _is_base64(value: Any) -> bool:
    try:
        b64decode(re.sub("[\r\n]", "", value), validate=True)
    except TypeError, ValueError:
        return False
    return True


def _is_quantity(value: Any) -> bool:
    try:
        parse_quantity(str(value))
    except ValueError:
        return False
    return True


def _unknown_field(root: Struct, struct: Struct, path: Path, siblings: dict[str, Any]) -> FieldError:
    name = str(path[-1])
    parent = field_names(path[:-1])
    text = f"{as_code(name)} is an unknown field {place_text(parent)}"
    if ":" in name and (remedy := colon_remedy(name[:MAX_LINE_LENGTH])):
        return FieldError(path, remedy, parent)
    spellings = {known.lower(): known for known in struct.fields if known not in siblings}
    homes = sorted(_homes(root, name, ()), key=lambda home: _distance(parent, home))
    for similar in get_close_matches(name.lower(), spellings, 1, cutoff=0.85 if homes else 0.6):
        return FieldError(path, f"{text}. Did you mean `{spellings[similar]}`?", parent)
    keys = list(siblings)
    for previous in keys[: keys.index(name)][-1:]:
        if siblings[previous] is None:
            return FieldError(path, f"{text}. Indent it further, so that it is part of `{previous}`", parent)
    if "matchLabels" in struct.fields and isinstance(siblings[name], str):
        homes = [(*parent, "matchLabels")]
    if not homes:
        return FieldError(path, text, parent, is_foreign=True)
    nearest = [home for home in homes if _distance(parent, home) == _distance(parent, homes[0])]
    # A section that the manifest has is more likely than one that it would have to begin.
    nearest = [home for home in nearest if home[:-1] == parent and home[-1] in siblings] or nearest
    return FieldError(path, f"{text}. It belongs {' or '.join(map(place_text, nearest[:3]))}", nearest[0])


def _homes(struct: Struct, name: str, path: tuple[str, ...]) -> Iterator[tuple[str, ...]]:
    """Yield the paths of the sections that have a field."""
    if name in struct.fields:
        yield path
    for key, field in struct.fields.items():
        is_skipped = key in ("status", "ephemeralContainers", "openAPIV3Schema")
        if field.ref is not None and len(path) < _MAX_DEPTH and not is_skipped:
            yield from _homes(field.ref, name, (*path, key))


def _distance(start: tuple[str, ...], end: tuple[str, ...]) -> float:
    """Return the number of levels between two sections."""
    shared = 0
    while shared < min(len(start), len(end)) and start[shared] == end[shared]:
        shared += 1
    is_unusual = "initContainers" in end[shared:] or shared < min(len(start), len(end))
    return len(start) + len(end) - 2 * shared + is_unusual / 2


def field_names(path: Path) -> tuple[str, ...]:
    """Return a path without its list indexes."""
    return tuple(segment for segment in path if isinstance(segment, str))


def place_text(section: tuple[str, ...]) -> str:
    """Return the words for a place in a manifest."""
    return f"under `{'.'.join(section)}`" if section else "at the top level"
