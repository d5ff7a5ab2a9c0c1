"""A cache for values that many watches derive from the same object.

Source: staging/src/k8s.io/apiserver/pkg/storage/cacher/caching_object.go
"""

from collections.abc import Callable, Hashable
from typing import Any, TypeVar

T = TypeVar("T")

MAX_ENTRIES = 2048
"""Enough for several hundred watches. The cache is cleared when full, which is simpler than an eviction policy."""


class ObjectCache:
    """A cache of values derived from immutable stored objects."""

    __slots__ = ("_made",)

    def __init__(self) -> None:
        self._made: dict[tuple[int, Hashable], tuple[Any, Any]] = {}

    def get_or_compute(self, obj: Any, form: Hashable, make: Callable[[], T]) -> T:
        """Return the cached value for *obj* and *form*, calling *make* on a miss."""
        # Key by identity, because comparing objects would cost more than recomputing.
        key = id(obj), form
        found = self._made.get(key)
        if found is None:  # the entry references the object so that its id is not reused
            if len(self._made) >= MAX_ENTRIES:
                self._made.clear()
            found = self._made[key] = obj, make()
        return found[1]
