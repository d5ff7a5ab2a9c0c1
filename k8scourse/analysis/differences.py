"""Finds the fields in which two versions of an object differ.

There is one walk through both versions. Its callers ask different questions, so a `Comparison` says how the entries of
lists are paired, and which differences do not count. Without options, every difference in spelling or order counts.

    >>> [difference.path for difference in Comparison().differences({"a": [1, 2]}, {"a": [1, 3], "b": 4})]
    [('a', 1), ('b',)]
"""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from difflib import SequenceMatcher
from typing import Any, NamedTuple

from k8scourse.kube.machinery.fieldpath import MISSING, Path, all_fields

MAX_ENTRIES = 40
"""The number of list entries, objects, lines or commands that are compared with each other."""
_MAX_COMPARED_LENGTH = 200


class Difference(NamedTuple):
    """A field or a list entry that differs. A value is MISSING where it is not set."""

    path: Path
    field: tuple[str, ...]
    """Like `path`, but with the key of a list entry in place of its index, which can change."""
    before: Any
    after: Any

    @property
    def name(self) -> str:
        """The last part of `field`."""
        return self.field[-1] if self.field else ""

    def matches(self, pattern: str | re.Pattern[str]) -> bool:
        """Return whether a regular expression matches the whole of `field`, written with dots."""
        return re.fullmatch(pattern, ".".join(self.field)) is not None


class Pair(NamedTuple):
    """The two versions of a list entry. One is MISSING if the entry was added or removed."""

    position: int
    before: Any
    after: Any
    key: str = "*"


def by_position(lists: Difference) -> Iterable[Pair] | None:
    """Pair the entries that have the same index. Lists of different lengths differ as a whole."""
    if len(lists.before) != len(lists.after):
        return None
    return [Pair(index, entry, lists.after[index]) for index, entry in enumerate(lists.before)]


def _never(difference: Difference) -> bool:
    return False


class Comparison(NamedTuple):
    """One way to compare objects.

    Attributes:
        pair_entries: Pairs the entries of two lists, or returns None if the lists are one value each.
        is_ignored: Whether a field does not count, with everything in it.
        is_same: Whether two values that are not taken apart mean the same, although they are not equal.
        is_entered: Whether a mapping or list that only one version has is compared with an empty one, entry by entry.
    """

    pair_entries: Callable[[Difference], Iterable[Pair] | None] = by_position
    is_ignored: Callable[[Difference], bool] = _never
    is_same: Callable[[Difference], bool] = _never
    is_entered: Callable[[Difference], bool] = _never

    def differences(
        self, before: Any, after: Any, path: Path = (), field: tuple[str, ...] = ()
    ) -> Iterator[Difference]:
        """Yield the innermost differences between two values, which are at *path* in their objects."""
        if before == after:
            return
        whole = Difference(path, field, before, after)
        if self.is_ignored(whole):
            return
        if self.is_entered(whole):
            before = _or_empty(before, after)
            after = _or_empty(after, before)
        if isinstance(before, Mapping) and isinstance(after, Mapping):
            for key in {**before, **after}:
                old = before.get(key, MISSING)
                new = after.get(key, MISSING)
                yield from self.differences(old, new, (*path, key), (*field, str(key)))
            return
        are_lists = isinstance(before, list) and isinstance(after, list)
        pairs = self.pair_entries(Difference(path, field, before, after)) if are_lists else None
        if pairs is not None:
            for position, old, new, key in pairs:
                yield from self.differences(old, new, (*path, position), (*field, key))
        elif not self.is_same(whole):
            yield whole


def _or_empty(value: Any, other: Any) -> Any:
    """Return an empty mapping or list, like *other*, in place of a value that is not set."""
    if value is not MISSING and value is not None:
        return value
    if isinstance(other, Mapping):
        return {}
    return [] if isinstance(other, list) else value


def pair(old: Sequence[Any], new: Sequence[Any]) -> dict[int, int]:
    """Return the index of the most similar entry of *new* for each entry of *old*, as long as some are left."""
    scores = []
    for old_index, old_entry in enumerate(old[:MAX_ENTRIES]):
        for new_index, new_entry in enumerate(new[:MAX_ENTRIES]):
            scores.append((-similarity(old_entry, new_entry), old_index, new_index))
    partners: dict[int, int] = {}
    for _, old_index, new_index in sorted(scores):
        if old_index not in partners and new_index not in partners.values():
            partners[old_index] = new_index
    return partners


def similarity(first: Any, second: Any) -> float:
    """Return a number between 0, for values that have nothing in common, and 1, for equal ones."""
    if first == second:
        return 1
    if not isinstance(first, dict | list):
        return SequenceMatcher(None, str(first)[:_MAX_COMPARED_LENGTH], str(second)[:_MAX_COMPARED_LENGTH]).ratio()
    first_settings = _settings(first)
    second_settings = _settings(second)
    shared = first_settings & second_settings
    # An entry whose values are all wrong is still recognized by its fields.
    has_same_fields = {setting[:-1] for setting in first_settings} == {setting[:-1] for setting in second_settings}
    overlap = (len(shared) + 0.9 * has_same_fields) / (len(first_settings | second_settings) + 1)
    return (is_namesake(first, second) + overlap) / 2


def is_namesake(first: Any, second: Any) -> bool:
    """Return whether two entries of a list have the same name or key."""
    if not (isinstance(first, dict) and isinstance(second, dict)):
        return False
    return any(field in first and first[field] == second.get(field) for field in ("name", "key"))


def _settings(value: Any) -> set[tuple[str, ...]]:
    """Return the field names and the value of everything in *value* that has no parts, wherever it is in a list."""
    settings = set()
    for path, inner in (((), value), *all_fields(value)):
        if not (isinstance(inner, dict | list) and inner):
            settings.add((*(segment for segment in path if isinstance(segment, str)), str(inner)))
    return settings
