"""The fields in which two versions of an object differ. Whether that has an effect is for `effects` to say."""

import re
from collections.abc import Iterator, Mapping
from typing import Any

from k8scourse.analysis.differences import Comparison, Difference, Pair
from k8scourse.kube.machinery.fieldpath import MISSING, Path, format_path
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


def diff(old: Any, new: Any, path: Path = (), field: tuple[str, ...] = ()) -> Iterator[Difference]:
    """Yield the changes from *old* to *new*, with None for a missing value.

    Quantities, durations and selectors are compared by value.
    """
    comparison = Comparison(_by_key, _is_ignored, _is_same, _is_entered)
    return map(_with_none, comparison.differences(old, new, path, field))


def overlaps(first: Path, second: Path) -> bool:
    """Return whether one path is inside the other."""
    return first[: len(second)] == second[: len(first)]


def _with_none(change: Difference) -> Difference:
    before = None if change.before is MISSING else change.before
    after = None if change.after is MISSING else change.after
    return change._replace(before=before, after=after)


def _is_ignored(change: Difference) -> bool:
    if change.name == "clusterIP" and "None" not in (change.before, change.after):
        return True
    if change.name.lower().endswith("selector") and isinstance(change.before, Mapping):
        return change.matches(_BOOKKEEPING) or is_same_value(change.name, change.before, change.after)
    return change.matches(_BOOKKEEPING)


def _is_same(change: Difference) -> bool:
    change = _with_none(change)
    return is_same_value(format_path(change.path), change.before, change.after)


def _is_entered(change: Difference) -> bool:
    """A new list entry is one change, and an empty mapping, such as `emptyDir`, differs from none."""
    is_entry = bool(change.path) and isinstance(change.path[-1], int)
    return not is_entry and bool(change.before or change.after)


def _by_key(lists: Difference) -> list[Pair] | None:
    """Pair the entries that differ, wherever they are in their lists."""
    name = lists.name
    if name in ("command", "args"):
        return None
    removed = {index: entry for index, entry in enumerate(lists.before) if entry not in lists.after}
    added = {index: entry for index, entry in enumerate(lists.after) if entry not in lists.before}
    may_be_renamed = name in _CONTAINER_LISTS and len(lists.before) == len(lists.after)
    pairs = []
    for index, entry in added.items():
        key = _entry_key(name, entry)
        candidates = [place for place, other in removed.items() if _entry_key(name, other) == key]
        if not candidates and may_be_renamed:
            candidates = list(removed)
        pairs.append(Pair(index, removed.pop(candidates[0]) if candidates else MISSING, entry, key))
    return pairs + [Pair(index, entry, MISSING, _entry_key(name, entry)) for index, entry in removed.items()]


def _entry_key(list_name: str, entry: Any) -> str:
    if list_name not in _ENTRY_KEYS or not isinstance(entry, Mapping):
        return "*"
    return ":".join(str(entry.get(key)) for key in _ENTRY_KEYS[list_name])
