"""Semantic equality of API objects.

Source: kubernetes staging/src/k8s.io/apimachinery/pkg/api/equality/semantic.go: an absent list, map or text equals an
empty one.
"""

from typing import Any


def semantic_equal(first: Any, second: Any) -> bool:
    """Compare JSON values, treating ``None``, ``""``, ``[]`` and ``{}`` as equivalent."""
    if first == second:
        return True
    # Names that only one side has count as absent on the other.
    if isinstance(first, dict) and isinstance(second, dict):
        names = first.keys() | second.keys()
        return all(semantic_equal(first.get(name), second.get(name)) for name in names)
    if isinstance(first, list) and isinstance(second, list):
        return len(first) == len(second) and all(map(semantic_equal, first, second, strict=False))
    # False and 0 are explicit values and never count as absent.
    return is_absent(first) and is_absent(second)


def is_absent(value: Any) -> bool:
    """Return whether *value* is equivalent to an unset field."""
    return (
        value is None or value == "" or value == [] or (isinstance(value, dict) and all(map(is_absent, value.values())))
    )
