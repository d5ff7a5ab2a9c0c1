"""Locate API errors in a manifest, for the editor, `apply`, `explain` and exercises.

The API server identifies fields in three ways. Status causes have paths. Strict decoding errors quote the path of an
unknown or duplicate field. Type errors name Go struct fields without indexes or keys, so the manifest must be searched
for the value.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from typing import Any, NamedTuple

from k8scourse.kube.machinery.fieldpath import FieldPathError, Path, parse_path
from k8scourse.kube.machinery.yaml import Position, Positions

# A strict decoding error, which quotes the field's full path.
_WRONG_NAME = re.compile(r'(?:unknown|duplicate) field "([^"]+)"')
# A type error: the JSON type found, then the path, then the Go type that was expected.
_WRONG_TYPE = re.compile(r"cannot unmarshal (\w+)(?: \S+)? into Go struct field [^.\s]+\.(\S+) of type (\S+)")
_TYPES: dict[str, type | tuple[type, ...]] = {
    "string": str,
    "number": (int, float),
    "bool": bool,
    "object": dict,
    "array": list,
}
"""The JSON type names used by encoding/json."""


class InvalidField(NamedTuple):
    """A manifest field that caused an error."""

    field: str
    """The field path as reported by the API server."""
    path: Path
    """The field's path in the manifest."""
    name: bool = False
    """Whether the field's name is wrong, not its value."""


def invalid_fields(value: Any, message: str, fields: Iterable[str] = ()) -> list[InvalidField]:
    """Return the fields of *value* that an API error identifies, from its cause *fields* and its *message*."""
    # Skip causes without a valid field path.
    found = [
        InvalidField(field, _manifest_path(value, path)) for field in fields if (path := _path(field.removeprefix(".")))
    ]
    found += [InvalidField(field, path, True) for field in _WRONG_NAME.findall(message) if (path := _path(field))]
    mismatch = type_mismatch_field(value, message)
    return found if mismatch is None else [*found, mismatch]


_HOISTED_CRD_FIELDS = {
    "validation": "schema",
    "subresources": "subresources",
    "additionalPrinterColumns": "additionalPrinterColumns",
}
"""Maps the top-level fields of the internal CRD type to their per-version equivalents."""


def _manifest_path(value: Any, path: Path) -> Path:
    """Translate a path in the API server's internal type to the manifest path."""
    is_definition = isinstance(value, dict) and value.get("kind") == "CustomResourceDefinition"
    if is_definition and path[0] == "spec" and path[1:2] and path[1] in _HOISTED_CRD_FIELDS:
        return ("spec", "versions", 0, _HOISTED_CRD_FIELDS[str(path[1])], *path[2:])
    return path


def _path(field: str) -> Path:
    """Parse a cause's field path, or return () for a placeholder such as <nil>."""
    try:
        return () if field.startswith("<") else parse_path(field)
    except FieldPathError:
        return ()


def type_mismatch_field(value: Any, message: str) -> InvalidField | None:
    """Return the field that a Go type error refers to, or None.

    The decoder stops at the first type mismatch, so the first matching value is returned.
    """
    error = _WRONG_TYPE.search(message)
    if error is None:
        return None
    kind = _TYPES.get(error[1])
    values = list(_values(value, error[2].split("."), ()))
    # For a map such as labels the error names the map, though an entry of it is wrong.
    entries = [((*path, key), item) for path, inner in values if isinstance(inner, dict) for key, item in inner.items()]
    for path, inner in [*values, *entries]:
        # In Python, bool is a subclass of int.
        if kind is not None and isinstance(inner, kind) and (kind is bool or not isinstance(inner, bool)):
            return InvalidField(error[2], path)
    return None


def _values(value: Any, names: Sequence[str], path: Path) -> Iterator[tuple[Path, Any]]:
    """The values at *names*, through all elements of lists between, the elements before the list."""
    if isinstance(value, list):
        for index, item in enumerate(value):
            yield from _values(item, names, (*path, index))
        if not names:
            yield path, value
    elif not names:
        yield path, value
    elif isinstance(value, dict) and names[0] in value:
        yield from _values(value[names[0]], names[1:], (*path, names[0]))


def position_of(positions: Positions, path: Path, *, name: bool = False) -> Position:
    """Return the source position to report for the field at *path*.

    This is the position of the value, or of the key if *name* is true or the value starts on a later line. A missing
    field maps to its nearest ancestor.
    """
    named = positions.nearest(path)
    value = None if name else positions.value(path)
    return value if value is not None and value.line == named.line else named
