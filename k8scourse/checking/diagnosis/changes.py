"""Small edits of a learner's work, and the comparison that finds them."""

import re
from collections.abc import Iterable, Iterator
from enum import IntEnum
from typing import Any, Literal, NamedTuple

from k8scourse.analysis.differences import MAX_ENTRIES, Comparison, Difference, Pair, pair
from k8scourse.kube.machinery.fieldpath import MISSING, Path, all_fields, format_path, get_path, remove_path, set_path
from k8scourse.kube.machinery.text import edit_distance
from k8scourse.kube.machinery.well_known import RESTARTED_AT_ANNOTATION
from k8scourse.scenario.comparisons import is_same_value

_MAX_WORD_LENGTH = 200

_ASSIGNED = re.compile(
    r"""status | metadata\.(?!name|labels|annotations|finalizers|ownerReferences).*
    | .*annotations\.(kubectl\.kubernetes\.io/last-applied-configuration | deprecated\.daemonset\..*)
    | .*annotations\.(deployment|pv|volume|volume\.beta)\.kubernetes\.io/.*
    | spec\.clusterIPs | .*\.(timeAdded|serviceAccount|creationTimestamp) | .*(controller-uid|job-name)""",
    re.VERBOSE,
)
"""The fields that the cluster fills in."""
_ALWAYS_PRESENT = ("metadata", "spec", "labels", "annotations", "data")
"""Mappings whose entries are compared one by one, even if one side has none."""


class Target(NamedTuple):
    """What an edit applies to.

    | Kind | Key | Value |
    |---|---|---|
    | `object` | Its `object_id` | The object |
    | `documents`, `lines` | The path of a file | A list of its YAML documents, or of its lines |
    | `file` | The path of a manifest | The index of the first action that is to use its present text |
    | `command` | The index of its first action | A list of its words |
    | `before` | The index of an action | A list of commands to run before it |
    """

    kind: Literal["object", "documents", "lines", "file", "command", "before"]
    key: Any


class Change(NamedTuple):
    """Replaces the learner's value `old`. A MISSING `old` is an insertion, and a MISSING `new` is a removal."""

    target: Target
    path: Path
    old: Any
    new: Any


class Rank(IntEnum):
    """How likely a difference is to be the learner's mistake, the most likely first."""

    NEAR_MISS = 0
    WRONG_VALUE = 1
    LEFT_OUT = 2
    SURPLUS = 3
    UNTOUCHED = 4
    """Something that is as the task provided it: a planted fault, or a step that is still to come."""


class CandidateEdit(NamedTuple):
    """An edit that may correct a mistake. Its first change is at the place that the learner wrote."""

    rank: Rank
    changes: tuple[Change, ...]

    @property
    def is_own(self) -> bool:
        """Whether it corrects something that the learner wrote."""
        return self.rank < Rank.UNTOUCHED

    @property
    def is_begun(self) -> bool:
        """Whether it is an edit, and not a whole object or command of the solution."""
        return self.is_own or bool(self.changes[0].path)

    @property
    def restores_object(self) -> bool:
        """Whether it brings back an object that the learner has deleted."""
        change = self.changes[0]
        return self.is_own and change.target.kind == "object" and not change.path and change.old is MISSING


def compare(target: Target, old: Any, new: Any, path: Path = ()) -> Iterator[Change]:
    """Yield the changes that turn *old* into *new*. Their paths refer to *old*, and the order in lists is ignored."""
    comparison = Comparison(
        pair_entries=_by_similarity,
        is_ignored=lambda difference: _is_assigned(difference.path, difference.before, difference.after),
        is_same=lambda difference: is_same_value(format_path(difference.path), difference.before, difference.after),
        is_entered=lambda difference: difference.name in _ALWAYS_PRESENT,
    )
    for difference in comparison.differences(old, new, path, field_names(path)):
        yield Change(target, difference.path, difference.before, difference.after)


def _by_similarity(lists: Difference) -> list[Pair] | None:
    if lists.name in ("command", "args"):
        return None
    partners = pair(lists.before, lists.after)
    pairs = []
    for index, entry in enumerate(lists.before[:MAX_ENTRIES]):
        pairs.append(Pair(index, entry, lists.after[partners[index]] if index in partners else MISSING))
    for index, entry in enumerate(lists.after[:MAX_ENTRIES]):
        if index not in partners.values():
            pairs.append(Pair(len(lists.before), MISSING, entry))
    return pairs


def _is_assigned(path: Path, old: Any, new: Any) -> bool:
    if path[-1:] == ("clusterIP",):
        return "None" not in (old, new)
    if path[-1:] == (RESTARTED_AT_ANNOTATION,):
        return bool(old and new)
    is_token_volume = str(get_path(old or new, "name")).startswith("kube-api-access-")
    return is_token_volume or _ASSIGNED.fullmatch(".".join(field_names(path))) is not None


def in_safe_order(changes: Iterable[Change]) -> list[Change]:
    """Return changes from the last place to the first, which keeps the indexes of the remaining ones valid."""

    def position(change: Change) -> tuple[list[str], bool]:
        return [f"{segment:>9}" for segment in change.path], change.old is not MISSING

    return sorted(changes, key=position)[::-1]  # Insertions at one index keep their order.


def apply_changes(value: Any, changes: Iterable[Change]) -> Any:
    """Return a changed copy of *value*. Raises FieldPathError if a change does not fit it."""
    for change in in_safe_order(changes):
        if not change.path:
            return change.new
        *parent, last = change.path
        if change.new is MISSING:
            value = remove_path(value, change.path)
        elif change.old is MISSING and isinstance(last, int):
            entries = get_path(value, parent)
            entries = entries if isinstance(entries, list) else []
            value = set_path(value, parent, [*entries[:last], change.new, *entries[last:]])
        else:
            value = set_path(value, change.path, change.new)
    return value


def scalars(value: Any, path: Path = ()) -> Iterator[tuple[Path, Any]]:
    """Yield the path and value of everything in *value* that has no parts, other than what the cluster fills in."""
    for inner_path, inner in ((path, value), *all_fields(value, path)):
        has_parts = isinstance(inner, dict | list) and inner
        if has_parts or inner is MISSING or inner_path[:1] == ("status",):
            continue
        if not _is_assigned(inner_path, inner, MISSING):
            yield inner_path, inner


def field_names(path: Path) -> tuple[str, ...]:
    """Return a path without its list indexes."""
    return tuple(segment for segment in path if isinstance(segment, str))


def is_misspelling(written: Any, word: Any) -> bool:
    """Return whether a string differs from another only in case, in a letter or two, or in the prefix of a key."""
    if not isinstance(written, str) or not isinstance(word, str) or written == word:
        return False
    shorter, longer = sorted((written.lower(), word.lower()), key=len)
    if shorter == longer:
        return True
    if len(shorter) < 3 or len(longer) > _MAX_WORD_LENGTH or not re.search("[a-z]", shorter):
        return False
    if re.match(r"[\w-]+\.[\w.-]+/", longer) and longer.endswith((f"/{shorter}", f".{shorter}")):
        return True
    # Another number is another value, and not a slip of the finger.
    if len(longer) - len(shorter) > 2 or re.sub(r"\D", "", shorter) != re.sub(r"\D", "", longer):
        return False
    allowed_edits = 2 if len(longer) > 7 or sorted(shorter) == sorted(longer) else 1
    return len(set(shorter) ^ set(longer)) <= 2 * allowed_edits and edit_distance(shorter, longer) <= allowed_edits
