"""Says what is wrong with the text or the structure of a manifest, on which line, and how to correct it."""

from __future__ import annotations

import re
from collections.abc import Iterator
from difflib import get_close_matches
from typing import Any, NamedTuple

from k8scourse.analysis.manifests.custom_fields import find_custom_kind
from k8scourse.analysis.manifests.fields import Field, Struct
from k8scourse.analysis.manifests.structure import structure_problems
from k8scourse.api import Cluster
from k8scourse.course.wording.fields import plain
from k8scourse.kube.machinery.fieldpath import Path
from k8scourse.kube.machinery.yaml import ManifestError

_WITHOUT_COLON = re.compile(r"\s*(?:- +)*([A-Za-z][\w./-]*)(?: += +| +|=|$)([^\s#:][^#:]*?|)\s*(?:#.*)?")
_WITHOUT_SPACE = re.compile(r"\s*(?:- +)*([A-Za-z][\w./-]*):((?!//)\S+)\s*(?:#.*)?")
_MISSING_COLON_ERRORS = ("mapping values are not allowed", "could not find expected ':'", "did not find expected")
_PASTED = {
    r"%%\w+": "`{}` belongs to a notebook cell, and not to the file: remove this line",
    r"\$ |kubectl |cat .*<<|EOF$": "`{}` belongs in the terminal, and not in the file: remove this line",
    r"```": "a Markdown fence is not YAML: remove this line",
}
_MAX_LINE_LENGTH = 300
_MAX_DEPTH = 8


class FieldError(NamedTuple):
    """A clause about a field of a manifest. `section` is the path for `kubectl explain`."""

    path: Path
    text: str
    section: tuple[str, ...] = ()


def syntax_remedy(text: str, error: ManifestError) -> tuple[int, str]:
    """Return the 1-based line that causes a YAML error, and a clause that says what to do.

    The parser often stops one field after the mistake.
    """
    lines = {number: line[:_MAX_LINE_LENGTH] for number, line in enumerate(text.splitlines(), 1)}
    for number, line in lines.items():
        for pattern, remedy in _PASTED.items():
            if match := re.match(pattern, line):
                return number, remedy.format(match[0].strip())
    above = [number for number in lines if number < error.line and lines[number].partition("#")[0].strip()]
    for number in (error.line, *above[-1:], error.line + 1):
        line = lines.get(number, "")
        if re.match(r" *\t", line):
            return number, "the line is indented with a tab: use spaces"
        if re.match(r" *-[A-Za-z]", line):
            return number, f"a space is missing after the hyphen: write `- {line.strip()[1:]}`"
        is_list_item = line.lstrip().startswith("- ") and not error.message.startswith("mapping values")
        may_lack_colon = error.message.startswith(_MISSING_COLON_ERRORS) and number <= error.line and not is_list_item
        if may_lack_colon and (remedy := _colon_remedy(line)):
            return number, remedy
    return error.line, error.remedy


def _colon_remedy(text: str) -> str:
    """Return what to do if *text* looks like `key value` or `key:value`, otherwise ""."""
    if match := _WITHOUT_SPACE.fullmatch(text):
        return f"a space is missing after the colon: write `{match[1]}: {match[2]}`"
    if match := _WITHOUT_COLON.fullmatch(text):
        return f"a colon is missing after {match[1]}: write `{f'{match[1]}: {match[2]}'.strip()}`"
    return ""


def field_error(cluster: Cluster, obj: Any) -> FieldError | None:
    """Return the first unknown kind, unknown or misplaced field, or value of the wrong type in a document."""
    if not isinstance(obj, dict):
        return FieldError((), "this is not a Kubernetes object: write fields as `name: value`")
    view = cluster.view
    for name in ("apiVersion", "kind"):
        if not isinstance(obj.get(name), str):
            for similar in get_close_matches(name, [key for key in obj if key != name], 1):
                return FieldError((similar,), f"`{similar}` is an unknown field. Did you mean `{name}`?")
            return FieldError((), f"`{name}` is missing")
    header = {"apiVersion": obj["apiVersion"], "kind": obj["kind"]}
    for problem in structure_problems(header, schemas=view.schemas, kinds=view.registry):
        text = f"`apiVersion: {obj['apiVersion']}` has no kind {plain(obj['kind'])}"
        path = ("apiVersion",) if any(info.kind == obj["kind"] for info in view.registry) else problem.path
        return FieldError(path, f"{text}: {problem.remedy}" if problem.remedy else text)
    root = view.schemas.find_kind(*header.values())
    definitions = view.informers.list("customresourcedefinitions.apiextensions.k8s.io")
    root = root or find_custom_kind(definitions, *header.values())
    return next(_struct_errors(root, root, obj, ()), None) if root else None


def _struct_errors(root: Struct, struct: Struct, value: dict[str, Any], path: Path) -> Iterator[FieldError]:
    for name, item in value.items():
        field = struct.fields.get(name)
        if field is None:
            yield _unknown_field(root, struct, (*path, name), value)
        elif item is not None and name not in ("status", "managedFields"):
            yield from _value_errors(root, field, field.type, item, (*path, name))


def _value_errors(root: Struct, field: Field, expected: str | None, value: Any, path: Path) -> Iterator[FieldError]:
    if problem := _type_problem(expected, value):
        subject = f"each entry of `{field.name}`" if isinstance(path[-1], int) else f"`{path[-1]}`"
        yield FieldError(path, f"{subject} {problem}", _names(path[: path.index(field.name) + 1]))
    elif expected in ("array", "map") and path[-1] == field.name:
        for key, item in value.items() if expected == "map" else enumerate(value):
            yield from _value_errors(root, field, field.item_type, item, (*path, key))
    elif isinstance(value, dict) and field.ref is not None and field.ref.fields:
        yield from _struct_errors(root, field.ref, value, path)


def _type_problem(expected: str | None, value: Any) -> str:
    if value is None:
        return ""
    if expected == "array" and not isinstance(value, list):
        return "must be a list: begin each entry with a hyphen and a space"
    if expected in ("object", "map") and isinstance(value, list):
        return "must be a mapping, and not a list: remove the `-`"
    if expected in ("object", "map") and not isinstance(value, dict):
        remedy = _colon_remedy(str(value)[:_MAX_LINE_LENGTH]) if re.search("[ :=]", str(value)) else ""
        return f"must be a mapping with fields of its own, but is {plain(value)}" + (f": {remedy}" if remedy else "")
    if expected == "string" and isinstance(value, bool | int | float):
        read_as = "the boolean" if isinstance(value, bool) else "the number"
        return f"must be a string, but YAML reads its value as {read_as} {plain(value)}: put it in quotation marks"
    if expected in ("string", "integer", "boolean") and isinstance(value, dict | list):
        return f"must be a single {expected}, and not a {'list' if isinstance(value, list) else 'mapping'}"
    if expected in ("integer", "boolean") and isinstance(value, str):
        wanted = "a number without quotation marks or a unit" if expected == "integer" else "`true` or `false`"
        return f"must be {wanted}, but is the string {plain(value)}"
    return ""


def _unknown_field(root: Struct, struct: Struct, path: Path, siblings: dict[str, Any]) -> FieldError:
    name = str(path[-1])
    parent = _names(path[:-1])
    text = f"{plain(name)} is an unknown field {_place(parent)}"
    if ":" in name and (remedy := _colon_remedy(name[:_MAX_LINE_LENGTH])):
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
        return FieldError(path, text, parent)
    nearest = [home for home in homes if _distance(parent, home) == _distance(parent, homes[0])]
    return FieldError(path, f"{text}. It belongs {' or '.join(map(_place, nearest[:3]))}", homes[0])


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


def _names(path: Path) -> tuple[str, ...]:
    return tuple(segment for segment in path if isinstance(segment, str))


def _place(section: tuple[str, ...]) -> str:
    return f"under `{'.'.join(section)}`" if section else "at the top level"
