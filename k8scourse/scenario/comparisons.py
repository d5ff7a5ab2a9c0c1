"""Comparison operators for field expectations (see docs/keywords.md)."""

import re
from collections.abc import Callable, Mapping
from contextlib import suppress
from typing import Any

from k8scourse.errors import K8sCourseError
from k8scourse.kube.images.reference import parse_image, short_name
from k8scourse.kube.machinery.duration import parse_duration
from k8scourse.kube.machinery.fieldpath import MISSING, get_path
from k8scourse.kube.machinery.labels import selector_from
from k8scourse.kube.machinery.quantity import parse_quantity
from k8scourse.kube.machinery.selector_syntax import EQUALS, IN
from k8scourse.scenario.values import as_integer, is_absent, json_equal, matches_subset, matches_whole


def _as_string(found: Any) -> str | None:
    """Convert a string or number to a string; return None for other types."""
    if isinstance(found, str):
        return found
    return str(found) if isinstance(found, int | float) and not isinstance(found, bool) else None


def _equals(found: Any, expected: Any) -> bool:
    return json_equal(found, expected)


def _not_equals(found: Any, expected: Any) -> bool:
    return not json_equal(found, expected)


def _one_of(found: Any, expected: list[Any]) -> bool:
    return any(json_equal(found, item) for item in expected)


def _contains(found: Any, expected: str) -> bool:
    text = _as_string(found)
    return text is not None and expected in text


def _matches(found: Any, pattern: str) -> bool:
    text = _as_string(found)
    return text is not None and matches_whole(text, pattern)


def _includes(found: Any, expected: Any) -> bool:
    return isinstance(found, list) and any(matches_subset(item, expected) for item in found)


def _excludes(found: Any, unwanted: Any) -> bool:
    return (isinstance(found, list) or is_absent(found)) and not _includes(found, unwanted)


def _greater_than(found: Any, bound: Any) -> bool:
    number, minimum = as_integer(found), as_integer(bound)
    return number is not None and minimum is not None and number > minimum


def _absent(found: Any, _: Any) -> bool:
    return is_absent(found)


COMPARISONS: Mapping[str, Callable[[Any, Any], bool]] = {
    "equals": _equals,
    "not_equals": _not_equals,
    "one_of": _one_of,
    "contains": _contains,
    "matches": _matches,
    "includes": _includes,
    "excludes": _excludes,
    "greater_than": _greater_than,
    "absent": _absent,
}
"""Comparisons by name. Each takes the actual value (MISSING if absent) and the expected value."""


def satisfies(expectation: Mapping[str, Any], found: Any) -> bool:
    """Return whether *found* satisfies the comparison in *expectation*.

    Raises:
        ValueError: If the ``matches`` pattern is not a valid regular expression.
    """
    name = next(name for name in COMPARISONS if name in expectation)
    try:
        return COMPARISONS[name](found, expectation[name])
    except re.error as error:
        raise ValueError(f"{expectation[name]!r} is not a valid regular expression: {error}") from error


_QUANTITY_PATH = re.compile(r"\b(requests|limits|capacity|allocatable|hard|used|sizeLimit|averageValue)\b")
_DURATION_PATH = re.compile(r"(duration|interval|timeout|period|ttl)\W*$", re.IGNORECASE)
_IMAGE_PATH = re.compile(r"ontainers(\[\d+\])?\.image$")
_NOTATIONS = ((_QUANTITY_PATH, parse_quantity), (_DURATION_PATH, parse_duration), (_IMAGE_PATH, parse_image))
_REQUEST_PATH = re.compile(r"(ontainers\[\d+\]\.resources\.)requests(\.\w+)$")
_SELECTOR_PATH = re.compile(r"[sS]elector$")


def is_same_value(path: str, found: Any, expected: Any) -> bool:
    """Return whether two values of the field *path* are equal, or the same quantity, duration, image or selector."""
    if json_equal(found, expected):
        return True
    if isinstance(found, dict) and isinstance(expected, dict):
        if _SELECTOR_PATH.search(path) and (found.keys() | expected.keys()) <= {"matchLabels", "matchExpressions"}:
            with suppress(ValueError, K8sCourseError):
                return _requirements(found) == _requirements(expected)
        return found.keys() == expected.keys() and all(
            is_same_value(f"{path}.{key}", found[key], expected[key]) for key in found
        )
    left, right = _as_string(found), _as_string(expected)
    for pattern, parse in _NOTATIONS:
        if left and right and pattern.search(path):
            with suppress(ValueError):
                return parse(left) == parse(right)
    return False


def effective_value(obj: Any, path: str, found: Any) -> Any:
    """Return what the value *found* at *path* amounts to in a Pod: an image's short name, or a request's default."""
    if isinstance(found, str) and _IMAGE_PATH.search(path):
        return short_name(found)
    if isinstance(found, list) and path.endswith("ontainers"):
        return [{**one, "image": effective_value(obj, f"{path}.image", one.get("image"))} for one in found]
    if found is MISSING and _REQUEST_PATH.search(path):
        return get_path(obj, _REQUEST_PATH.sub(r"\1limits\2", path))
    return found


def _requirements(selector: Mapping[str, Any]) -> set[tuple[str, str, frozenset[str]]]:
    """Return the requirements of a label selector, with `=` written as `in`."""
    return {
        (item.key, IN if item.operator == EQUALS else item.operator, frozenset(item.values))
        for item in selector_from(selector).requirements
    }
