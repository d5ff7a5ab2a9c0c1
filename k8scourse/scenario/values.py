"""Comparison and formatting of values in expectations (see tests/conformance/README.md)."""

import json
import re
from dataclasses import fields, is_dataclass
from typing import Any

from k8scourse.kube.machinery.duration import parse_duration
from k8scourse.kube.machinery.fieldpath import MISSING


def as_list(value: Any) -> list[Any]:
    """Wrap *value* in a list unless it already is one."""
    return value if isinstance(value, list) else [value]


def is_one_of(found: Any, expected: str | list[str]) -> bool:
    """Return whether *found* equals any of the expected strings."""
    return found in as_list(expected)


def contains_all(found: str | None, expected: str | list[str]) -> bool:
    """Return whether *found* contains all of the expected strings."""
    return found is not None and all(part in found for part in as_list(expected))


def contains_any(found: str | None, unwanted: str | list[str]) -> bool:
    """Return whether *found* contains any of the strings."""
    return found is not None and any(part in found for part in as_list(unwanted))


def matches_whole(found: str, pattern: str) -> bool:
    """Return whether *pattern* matches the entire string.

    Raises:
        re.error: If *pattern* is invalid.
    """
    return re.fullmatch(pattern, found) is not None


def json_equal(left: Any, right: Any) -> bool:
    """Compare values with JSON semantics: true differs from 1, 1 equals 1.0, and key order is ignored."""
    if isinstance(left, bool) or isinstance(right, bool):
        return left is right
    if isinstance(left, dict) and isinstance(right, dict):
        return left.keys() == right.keys() and all(json_equal(left[key], right[key]) for key in left)
    if isinstance(left, list) and isinstance(right, list):
        return len(left) == len(right) and all(map(json_equal, left, right, strict=False))
    return left == right and (type(left) is type(right) or _are_numbers(left, right))


def _are_numbers(left: Any, right: Any) -> bool:
    return isinstance(left, int | float) and isinstance(right, int | float)


def matches_subset(found: Any, expected: Any) -> bool:
    """Return whether *found* matches the expected value, allowing extra keys in maps."""
    if isinstance(found, dict) and isinstance(expected, dict):
        return all(key in found and matches_subset(found[key], value) for key, value in expected.items())
    return json_equal(found, expected)


def is_absent(value: Any) -> bool:
    """Return whether *value* is missing, null, or an empty list or map."""
    return value is MISSING or value is None or value == [] or value == {}


def as_integer(value: Any) -> int | None:
    """Return an integer or decimal string as an int, and None for anything else."""
    if isinstance(value, bool):
        return None
    if isinstance(value, int):
        return value
    if isinstance(value, str) and re.fullmatch(r"[+-]?[0-9]+", value):
        return int(value)
    return None


def nanoseconds(duration: str) -> int:
    """Convert a duration such as ``90s`` or ``-1h30m`` to nanoseconds."""
    return parse_duration(duration)


def show(value: Any, limit: int = 2000) -> str:
    """Format a value as flow-style YAML, such as ``{pod: p, node: [n1, n2]}``, truncated to *limit* characters."""
    text = _flow(value)
    return text if len(text) <= limit else f"{text[:limit]}... ({len(text)} characters)"


_PLAIN = re.compile(r"[A-Za-z_/$<*][^:#,\[\]{}\"'\n\\]*(?<! )")
_YAML_KEYWORDS = {"true", "false", "null", "yes", "no", "on", "off", "y", "n", "~"}


def _flow(value: Any) -> str:
    if value is MISSING:
        return "nothing"
    if is_dataclass(value):
        value = {field.name: getattr(value, field.name) for field in fields(value)}
    elif hasattr(value, "_asdict"):
        value = value._asdict()
    if isinstance(value, dict):
        return "{" + ", ".join(f"{_flow(key)}: {_flow(item)}" for key, item in value.items()) + "}"
    if isinstance(value, list | tuple):
        return "[" + ", ".join(map(_flow, value)) + "]"
    if isinstance(value, str) and _PLAIN.fullmatch(value) and value.lower() not in _YAML_KEYWORDS and value[0] != "*":
        return value
    return json.dumps(value, ensure_ascii=False, default=str)
