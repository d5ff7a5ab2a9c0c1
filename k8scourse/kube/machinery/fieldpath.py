"""Field paths, such as ``spec.containers[0].image`` or ``metadata.annotations['example.com/team']``.

A path is a tuple of mapping keys (`str`) and list indexes (`int`). `set_path` and `remove_path` never mutate their
input. They copy the containers along the path and share the rest.
"""

import re
from collections.abc import Iterator, Sequence
from functools import lru_cache
from typing import Any, Final

from k8scourse.errors import K8sCourseError

Segment = str | int
Path = tuple[Segment, ...]


class FieldPathError(K8sCourseError, ValueError):
    """A field path is invalid or does not match the structure of the object."""


class _Missing:
    """The type of `MISSING`; false in a condition."""

    def __repr__(self) -> str:
        return "MISSING"

    def __bool__(self) -> bool:
        return False


MISSING: Final = _Missing()
"""Returned by `get_path` for an absent field. `None` represents JSON null."""

# A segment is a name, or a bracketed index, quoted key, or unquoted key (as in validation errors).
_SEGMENT = re.compile(
    r"""(?P<dot>\.?)(?P<name>[^.\[\]'"\s]+)
      | \[(?P<index>\d+)\]
      | \['(?P<single>(?:[^'\\]|\\.)*)'\]
      | \["(?P<double>(?:[^"\\]|\\.)*)"\]
      | \[(?P<bare>[^\]'"]+)\]""",
    re.VERBOSE | re.ASCII,
)
# Keys that do not need brackets.
_PLAIN = re.compile(r"[A-Za-z0-9_$-]+")
_ESCAPED = re.compile(r"\\(.)")


# The paths are few, and the same ones are read for every object.
@lru_cache(maxsize=4096)
def parse_path(text: str) -> Path:
    """Parse a field path into segments. An empty string refers to the object itself.

    Keys with dots or slashes are quoted in brackets. The form used in validation errors, ``metadata.labels[a/b]``, is
    also accepted. Raises FieldPathError with the position of the error.
    """
    segments: list[Segment] = []
    position = 0
    while position < len(text):
        match = _SEGMENT.match(text, position)
        # A dot separates names and cannot start the path.
        if match is None or (match["name"] is not None and bool(match["dot"]) != bool(position)):
            raise FieldPathError(
                f"field path {text!r}: can't read {text[position:]!r} at character {position + 1}; "
                "expected a form like spec.containers[0].image or metadata.annotations['example.com/team']"
            )
        segments.append(_segment(match))
        position = match.end()
    return tuple(segments)


def _segment(match: re.Match[str]) -> Segment:
    if match["index"] is not None:
        return int(match["index"])
    quoted = match["single"] if match["single"] is not None else match["double"]
    if quoted is not None:
        return _ESCAPED.sub(r"\1", quoted)
    return match["name"] or match["bare"]


def format_path(segments: Sequence[Segment]) -> str:
    """Return the text of a path; ``parse_path(format_path(p)) == p`` for every path."""
    parts: list[str] = []
    for segment in segments:
        if isinstance(segment, int):
            parts.append(f"[{segment}]")
        elif _PLAIN.fullmatch(segment):
            parts.append(f".{segment}" if parts else segment)
        else:
            parts.append(f"[{_quote(segment)}]")
    return "".join(parts)


def _quote(name: str) -> str:
    # Prefer the quote character that needs no escaping.
    mark = '"' if "'" in name and '"' not in name else "'"
    escaped = name.replace("\\", "\\\\").replace(mark, f"\\{mark}")
    return f"{mark}{escaped}{mark}"


def _as_path(path: str | Sequence[Segment]) -> Sequence[Segment]:
    return parse_path(path) if isinstance(path, str) else path


def get_path(obj: Any, path: str | Sequence[Segment]) -> Any:
    """Return the value at *path* (a string or segments), or `MISSING`."""
    for segment in _as_path(path):
        # A segment of the wrong type for its container is treated as missing.
        if isinstance(segment, str):
            if not isinstance(obj, dict) or segment not in obj:
                return MISSING
            obj = obj[segment]
        elif isinstance(obj, list) and 0 <= segment < len(obj):
            obj = obj[segment]
        else:
            return MISSING
    return obj


def set_path(obj: Any, path: str | Sequence[Segment], value: Any) -> Any:
    """Return a copy of *obj* with *value* at *path*, creating missing mappings and lists.

    An index equal to the list's length appends. Raises FieldPathError if the path does not match the object.
    """
    segments = _as_path(path)
    return _set(obj, segments, 0, value)


def _set(obj: Any, segments: Sequence[Segment], depth: int, value: Any) -> Any:
    if depth == len(segments):
        return value
    segment = segments[depth]
    # null in a manifest means "not given" to the API, so a path may go through it.
    if obj is MISSING or obj is None:
        obj = {} if isinstance(segment, str) else []
    if isinstance(segment, str) and isinstance(obj, dict):
        return {**obj, segment: _set(obj.get(segment, MISSING), segments, depth + 1, value)}
    # An index one past the end appends.
    if isinstance(segment, int) and isinstance(obj, list) and 0 <= segment <= len(obj):
        old = obj[segment] if segment < len(obj) else MISSING
        return [*obj[:segment], _set(old, segments, depth + 1, value), *obj[segment + 1 :]]
    raise FieldPathError(f"can't set {format_path(segments)}: {_mismatch(obj, segments, depth)}")


def _mismatch(obj: Any, segments: Sequence[Segment], depth: int) -> str:
    where = format_path(segments[:depth]) or "the object"
    if isinstance(obj, list) and isinstance(segments[depth], int):
        return f"{where} has {len(obj)} items"
    found = {dict: "a mapping", list: "a list"}.get(type(obj), f"the value {obj!r}")
    return f"{where} is {found}"


def remove_path(obj: Any, path: str | Sequence[Segment]) -> Any:
    """Return a copy of *obj* without the value at *path*, or *obj* itself if there is none."""
    segments = _as_path(path)
    if not segments:
        raise FieldPathError("can't remove the object itself: the field path is empty")
    # Also right for the object itself: a path of one segment has the empty path as parent.
    parent = get_path(obj, segments[:-1])
    last = segments[-1]
    if get_path(parent, segments[-1:]) is MISSING:
        return obj
    if isinstance(parent, dict):
        remainder: Any = {name: value for name, value in parent.items() if name != last}
    else:
        remainder = [item for index, item in enumerate(parent) if index != last]
    # `set_path` copies along the way, so the object given stays as it is.
    return set_path(obj, segments[:-1], remainder)


def all_fields(value: Any, path: Path = ()) -> Iterator[tuple[Path, Any]]:
    """Yield the path and the value of everything inside *value*, each list or mapping before its content."""
    items = value.items() if isinstance(value, dict) else enumerate(value) if isinstance(value, list) else ()
    for key, item in items:
        inner = (*path, key)
        yield inner, item
        if isinstance(item, (dict, list)):  # Most values are scalars, and a generator for each one is slow.
            yield from all_fields(item, inner)
