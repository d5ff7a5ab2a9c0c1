"""The fields in which two versions of an object differ. Whether that has an effect is for `effects` to say."""

import re
from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from k8scourse.kube.machinery.fieldpath import Path, format_path
from k8scourse.scenario.comparisons import is_same_value

_BOOKKEEPING = re.compile(
    r"""status | metadata\.(?!labels|annotations|finalizers|ownerReferences).*
    # Written by `kubectl apply`, `rollout` and `debug`, and by controllers.
    | .*annotations\.(kubectl\.kubernetes\.io/(last-applied-configuration|restartedAt) | kubernetes\.io/change-cause)
    | .*annotations\.(deployment|pv|volume|volume\.beta)\.kubernetes\.io/.* | .*annotations\.deprecated\.daemonset\..*
    | (spec\.)?ephemeralContainers
    # Assigned anew when an object is deleted and created again.
    | spec\.(nodeName|clusterIPs) | .*\.(nodePort|timeAdded) | .*controller-uid
    | .*(volumes\.kube-api-access-\w+ | volumeMounts\./var/run/secrets/kubernetes\.io/serviceaccount)""",
    re.VERBOSE,
)
_CONTAINER_LISTS = ("containers", "initContainers")
_ENTRY_KEYS = {
    **dict.fromkeys((*_CONTAINER_LISTS, "env", "volumes"), ("name",)),
    "volumeMounts": ("mountPath",),
    "taints": ("key", "effect"),
}
"""The fields that identify the entries of a list, wherever they are in it."""


class FieldChange(NamedTuple):
    """A field or list entry that differs. A value is None where it is missing."""

    path: Path
    field: tuple[str, ...]
    """Like `path`, but with the key of a list entry, or `*`, in place of its index, which can change."""
    before: Any
    after: Any

    def matches(self, pattern: str) -> bool:
        """Return whether a regular expression matches the whole of `field`, written with dots."""
        return re.fullmatch(pattern, ".".join(self.field)) is not None


def diff(old: Any, new: Any, path: Path = (), field: tuple[str, ...] = ()) -> Iterator[FieldChange]:
    """Yield the changes from *old* to *new*. Quantities, durations and selectors are compared by value."""
    if old == new or _BOOKKEEPING.fullmatch(".".join(field)):
        return
    name = field[-1] if field else ""
    if name == "clusterIP" and "None" not in (old, new):
        return
    if _are_both(Mapping, old, new):
        if name.lower().endswith("selector") and is_same_value(name, old, new):
            return
        old = old or {}
        new = new or {}
        for key in {**old, **new}:
            yield from diff(old.get(key), new.get(key), (*path, key), (*field, str(key)))
    elif _are_both(list, old, new) and name not in ("command", "args"):
        yield from _entry_changes(old or [], new or [], path, field)
    elif not is_same_value(format_path(path), old, new):
        yield FieldChange(path, field, old, new)


def _entry_changes(old: list[Any], new: list[Any], path: Path, field: tuple[str, ...]) -> Iterator[FieldChange]:
    """Yield the entries that a list has gained or lost, and the changes within the others."""
    for index, key, before, after in _paired_entries(field[-1] if field else "", old, new):
        change = FieldChange((*path, index), (*field, key), before, after)
        if before is not None and after is not None:
            yield from diff(before, after, change.path, change.field)
        elif not _BOOKKEEPING.fullmatch(".".join(change.field)):
            yield change


def overlaps(first: Path, second: Path) -> bool:
    """Return whether one path is inside the other."""
    return first[: len(second)] == second[: len(first)]


def _are_both(kind: type, old: Any, new: Any) -> bool:
    return bool(old or new) and isinstance(old, kind | None) and isinstance(new, kind | None)


def _paired_entries(name: str, old: list[Any], new: list[Any]) -> Iterator[tuple[int, str, Any, Any]]:
    """Yield the index, the key, and the old and new version of each list entry that differs."""
    removed = {index: entry for index, entry in enumerate(old) if entry not in new}
    added = {index: entry for index, entry in enumerate(new) if entry not in old}
    may_be_renamed = name in _CONTAINER_LISTS and len(old) == len(new)
    for index, entry in added.items():
        key = _entry_key(name, entry)
        candidates = [place for place, other in removed.items() if _entry_key(name, other) == key]
        if not candidates and may_be_renamed:
            candidates = list(removed)
        yield index, key, removed.pop(candidates[0]) if candidates else None, entry
    for index, entry in removed.items():
        yield index, _entry_key(name, entry), entry, None


def _entry_key(list_name: str, entry: Any) -> str:
    if list_name not in _ENTRY_KEYS or not isinstance(entry, Mapping):
        return "*"
    return ":".join(str(entry.get(key)) for key in _ENTRY_KEYS[list_name])
