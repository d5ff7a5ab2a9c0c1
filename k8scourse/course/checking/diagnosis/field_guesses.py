"""Turns the fields in which two versions of an object or a YAML file differ into guesses."""

from __future__ import annotations

from base64 import b64decode
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from k8scourse.course.checking.diagnosis.changes import (
    MAX_ENTRIES,
    Change,
    Guess,
    Rank,
    compare,
    field_names,
    is_misspelling,
    scalars,
    settings,
    similarity,
)
from k8scourse.course.checking.diagnosis.snapshot import Case, WrittenObject, code, find_source
from k8scourse.course.checking.diagnosis.wording import (
    NOT_NEEDED,
    judgment,
    metadata_noun,
    missing_label,
    place,
    section,
    setting,
    title,
)
from k8scourse.course.checking.result import Diagnosis
from k8scourse.course.checking.rules.diff import overlaps
from k8scourse.kube.machinery.fieldpath import MISSING, Path, format_path, get_path
from k8scourse.kube.machinery.well_known import RESTARTED_AT_ANNOTATION
from k8scourse.scenario.comparisons import is_same_value

_MAX_ENTRY_LENGTH = 80
_NAME = ("metadata", "name")
_NAMESPACE = ("metadata", "namespace")


@dataclass(eq=False)
class Subject:
    """An object or a YAML file of the learner.

    Attributes:
        title: The subject of a sentence about it.
        value: Its content, with any defaults.
        stated: What its file says. This is `value` if there is no file.
        starter: What the task provided.
        reversal: The changes that would take back the learner's work on it.
        locate: Returns the diagnosis for a sentence about a field.
    """

    title: str
    value: Any
    stated: Any
    starter: Any
    reversal: Sequence[Change]
    locate: Callable[[str, Path], Diagnosis]

    @classmethod
    def of(cls, case: Case, written: WrittenObject) -> Subject:
        """Return the subject for an object."""

        def locate(cause: str, path: Path) -> Diagnosis:
            command = f"kubectl get {written.latest['kind'].lower()} -A" if path in (_NAME, _NAMESPACE) else ""
            return case.at_field(cause, written, path, command)

        stated = written.source.document.value if written.source else written.obj
        given_source = find_source(case.answer.given_files, written.latest)
        starter = given_source.document.value if given_source else written.given
        return cls(f"The {title(written.latest)}", written.obj, stated, starter, written.reversal, locate)

    def is_own(self, path: Path) -> bool:
        """Return whether the learner wrote the value at *path*, or a part of it."""
        is_changed = any(change.old is not MISSING and overlaps(change.path, path) for change in self.reversal)
        return is_changed and get_path(self.stated, path) is not MISSING

    def is_in_own_section(self, path: Path) -> bool:
        """Return whether the learner wrote the whole mapping or list that lacks a field."""
        for change in self.reversal:
            if change.path == ("kind",):
                return True
            is_around = len(change.path) < len(path) and overlaps(change.path, path)
            if is_around and change.new is MISSING and self.is_own(change.path):
                return True
        return False

    def removed(self, change: Change) -> Change | None:
        """Return the learner's removal of the field that *change* sets."""
        for own in self.reversal:
            is_absent = get_path(self.stated, own.path) is MISSING and own.new is not MISSING
            if is_absent and own.path == change.path and (isinstance(own.path[-1], str) or own.new == change.new):
                return own
        return None


Difference = tuple[Subject, Change]


def field_guesses(case: Case, differences: Sequence[Difference]) -> list[Guess]:
    """Return a guess for each difference. A name that differs alike in several places is one guess."""
    differences = differences[: 2 * MAX_ENTRIES]
    groups: dict[str, list[Guess]] = {}
    for subject, change in differences:
        guess = _misplaced(case, (subject, change), differences) or field_guess(case, subject, change)
        is_renamed = isinstance(change.old, str) and isinstance(change.new, str)
        is_label = not {"labels", "matchLabels", "selector"}.isdisjoint(change.path[-2:-1])
        where = None if is_renamed else change.path[-1] if is_label else (change.target, change.path)
        groups.setdefault(repr((where, change.old, change.new, guess.rank is Rank.UNTOUCHED)), []).append(guess)
    guesses = []
    for group in groups.values():
        changes: list[Change] = []
        for guess in group:
            changes += guess.changes
        guesses.append(min(group, key=lambda guess: guess.rank)._replace(changes=tuple(changes)))
    return guesses


def field_guess(case: Case, subject: Subject, change: Change) -> Guess:
    """Return the guess that one field is the mistake."""
    if change.path in (_NAME, _NAMESPACE):
        rank, predicate = _identity(case, change)
    elif get_path(subject.stated, change.path) is MISSING or change.old is MISSING:
        rank, predicate = _omission(case, subject, change)
    else:
        rank, predicate = _wrong_value(case, subject, change)
    return Guess(rank, (change,), subject.locate(f"{subject.title} {predicate}", change.path))


def _identity(case: Case, change: Change) -> tuple[Rank, str]:
    is_known = change.new in case.stated_words or not case.hides_faults
    if change.path == _NAMESPACE:
        wanted = code(change.new) if is_known else "another one"
        return Rank.NEAR_MISS, f"is in the namespace {code(change.old)}, but this goal needs it in {wanted}."
    if change.new in case.stated_words or is_misspelling(change.old, change.new):
        return Rank.NEAR_MISS, f"has the wrong name: this goal needs {code(change.new)}."
    return Rank.SURPLUS, "has the wrong name. Compare it with the name by which other objects refer to it."


def _wrong_value(case: Case, subject: Subject, change: Change) -> tuple[Rank, str]:
    stated = get_path(subject.stated, change.path)
    # The API server adds defaults to a section, and writes quantities in its own way.
    is_equal = isinstance(stated, dict | list) or is_same_value(format_path(change.path), stated, change.old)
    if change.path == ("spec", "replicas") and _is_autoscaled(case, subject.value) and not is_equal:
        overwritten = "Each apply overwrites the autoscaler's decision, so leave that field out."
        return Rank.UNTOUCHED, f"sets {code({'replicas': stated})}. {overwritten}"
    old = stated if is_equal else change.old
    new = change.new
    if get_path(subject.value, "kind") == "Secret" and change.path[0] == "data":
        old = b64decode(change.old).decode(errors="replace")
        new = new and b64decode(new).decode(errors="replace")
    ending = ", which keeps this goal from being met." if new is MISSING else judgment(case, change.path, old, new)
    if new is MISSING:
        ending = _unused_label(case, change.path, old) or ending
    name = get_path(subject.value, (*change.path[:-1], "name")) if change.path[-1] in ("kind", "value") else ""
    predicate = f"has {setting(change.path, old)}{f' for {code(name)}' if name else ''}{ending}"
    if not subject.is_own(change.path):
        return Rank.UNTOUCHED, f"still {predicate}"
    if new is MISSING:
        return Rank.SURPLUS, predicate
    return Rank.NEAR_MISS if is_misspelling(old, new) else Rank.WRONG_VALUE, predicate


def _is_autoscaled(case: Case, workload: Any) -> bool:
    for obj in case.stored.values():
        is_beside = get_path(workload, _NAMESPACE) in (MISSING, get_path(obj, _NAMESPACE))
        if is_beside and get_path(obj, "spec.scaleTargetRef.name") == (get_path(workload, _NAME) or ""):
            return True
    return False


def _unused_label(case: Case, path: Path, value: Any) -> str:
    """Return the end of a sentence about an entry of a selector that matches no object, or ""."""
    if path[-2:-1] not in (("matchLabels",), ("nodeSelector",), ("selector",)):
        return ""
    if any(get_path(obj, ("metadata", "labels", path[-1])) == value for obj in case.stored.values()):
        return ""
    for obj in case.stored.values():
        if obj["kind"] == "Node" and any(taint["key"] == path[-1] for taint in get_path(obj, "spec.taints") or ()):
            return f", but no node has that label. {code(path[-1])} is the key of a taint, which selectors ignore."
    return ", but nothing in the cluster has that label."


def _omission(case: Case, subject: Subject, change: Change) -> tuple[Rank, str]:
    path = change.path
    removal = subject.removed(change)
    if removal and change.new == removal.new:
        return Rank.WRONG_VALUE, f"no longer has {setting(path, removal.new)}. This goal needs that setting."
    if (
        change.new is not MISSING
        and isinstance(path[-1], str)
        and removal
        and get_path(subject.starter, path) is not MISSING
    ):
        return (
            Rank.LEFT_OUT,
            f"had {code(path[-1])} {place(path)} until you removed it. That field needs a correction instead.",
        )
    rank = Rank.LEFT_OUT if subject.is_in_own_section(path) else Rank.UNTOUCHED
    if path[-1] == RESTARTED_AT_ANNOTATION:
        return rank, "has not replaced its Pods. Only a change to its Pod template starts a rollout."
    if change.new is MISSING and isinstance(path[-1], int) and get_path(subject.stated, path[:-1]) is MISSING:
        default = code(get_path(subject.value, path[:-1]))
        return rank, f"does not set {section(path)}, so it gets {default}{NOT_NEEDED}"
    if change.new is MISSING:
        return Rank.UNTOUCHED, f"has {setting(path, change.old)} in the cluster, although your file does not."
    if isinstance(path[-1], int):
        return rank, _missing_entry(case, subject, change)
    if noun := metadata_noun(path):
        if (
            path[-1] in case.stated_words
            or any(f"{path[-1]}:" in text for text in case.answer.files.values())
            or rank is Rank.LEFT_OUT
        ):
            return rank, f"lacks the {noun} {code(path[-1])} {place(path)}."
        return rank, f"lacks the {noun} that this goal needs {place(path)}."
    return _missing_field(subject, change, rank)


def _missing_field(subject: Subject, change: Change, rank: Rank) -> tuple[Rank, str]:
    key = change.path[-1]
    parent = change.path[:-1]
    if key in ("matchLabels", "matchExpressions") and not get_path(subject.value, parent):
        return rank, f"has an empty {section(parent)}, which matches everything."
    predicate = f"does not set {code(key)} {place(change.path)}"
    entries = get_path(subject.stated, parent[:-1])
    entry_count = len(entries) if isinstance(entries, list) else 0
    entry = code(get_path(subject.stated, parent))
    if isinstance(name := get_path(subject.value, (*parent, "name")), str):
        predicate += f" for {code(name)}"
    elif entry_count and field_names(parent) and len(entry) < _MAX_ENTRY_LENGTH:
        predicate += f" in the entry {entry}"
    if any(subject.is_own((*parent[:-1], index, key)) for index in range(entry_count)):
        predicate += ", unlike another entry"
        rank = Rank.WRONG_VALUE
    if change.old in (MISSING, "", {}):
        return rank, f"{predicate}, and this goal needs it."
    return rank, f"{predicate}, so it gets {code({key: change.old})}{NOT_NEEDED}"


def _missing_entry(case: Case, subject: Subject, change: Change) -> str:
    path = change.path
    entries = get_path(subject.stated, path[:-1])
    if not entries:
        return f"has no entry {place(path)}, and this goal needs one."
    for index, entry in enumerate(get_path(subject.value, path[:-1]) if isinstance(change.new, dict) else ()):
        # An entry that leaves a field to its default may have been meant to cover the missing one too.
        inner = list(compare(change.target, entry, change.new, (*path[:-1], index)))
        if len(inner) == 1 and inner[0].old and get_path(subject.stated, inner[0].path) is MISSING:
            default = code({inner[0].path[-1]: inner[0].old})
            return f"has {code(entries)} {place(path)}, where the default {default} is not enough for this goal."
    namespace = get_path(change.new, ("namespaceSelector", "matchLabels", "kubernetes.io/metadata.name"))
    if namespace in case.stated_words and all(namespace != value for _, value in scalars(entries)):
        return f"has no entry for the namespace {code(namespace)} {place(path)}, and this goal needs one."
    for key in ("resources[0]", "key", "name", "type", ""):
        topic = get_path(change.new, key)
        is_known = isinstance(topic, str) and ((key and not case.hides_faults) or topic in case.stated_words)
        if is_known and all(topic != value for _, value in scalars(entries)):
            return f"has no entry for {code(topic)} {place(path)}, and this goal needs one."
    return f"has only {code(entries)} {place(path)}, and this goal needs another entry."


def _misplaced(case: Case, needed: Difference, differences: Sequence[Difference]) -> Guess | None:
    """Return the guess that the learner wrote the value that a field needs, but somewhere else."""
    subject, change = needed
    if change.new is MISSING or change.path in (_NAME, _NAMESPACE):
        return None
    for other, surplus in differences:
        if surplus is change or surplus.path in (_NAME, _NAMESPACE) or not other.is_own(surplus.path):
            continue
        if other is subject and (predicate := _other_key(case, subject, surplus, change)):
            diagnosis = other.locate(f"{other.title} {predicate}", surplus.path)
            is_similar = is_misspelling(surplus.path[-1], change.path[-1]) or surplus.old == change.new
            return Guess(Rank.NEAR_MISS if is_similar else Rank.WRONG_VALUE, (change, surplus), diagnosis)
        for path, value, wanted_path in _shared_values(surplus, change):
            if other is subject and surplus.new is not MISSING and get_path(subject.stated, change.path):
                continue  # Both fields exist and are needed, so each simply has a wrong value.
            if other is subject:
                predicate = _other_place(path, value, wanted_path, surplus)
            elif path[-1] == wanted_path[-1] and not subject.is_own(change.path):
                predicate = f"has {setting(path, value)}, but {_other_owner(case, other, subject, wanted_path)}."
            else:
                continue
            if predicate and other.is_own(path):
                # Of two entries that should be one, the second has the surplus hyphen.
                entry = change.path[: len(surplus.path)]
                is_split = other is subject and isinstance(entry[-1], int) and entry[:-1] == surplus.path[:-1]
                culprit = max(entry, surplus.path) if is_split else surplus.path
                return Guess(Rank.NEAR_MISS, (change, surplus), other.locate(f"{other.title} {predicate}", culprit))
    return None


def _other_owner(case: Case, wrong: Subject, right: Subject, path: Path) -> str:
    """Return a clause about where a setting belongs. Finding the right object may be the task."""
    kind = get_path(wrong.value, "kind")
    is_secret = case.hides_faults or kind == get_path(right.value, "kind")
    if kind and is_secret and get_path(right.value, _NAME) not in case.stated_words:
        claim = get_path(wrong.value, "spec.claimRef.name")
        return "it is the wrong object" + (f": it belongs to the claim {code(claim)}" if claim else " for that")
    return f"this goal needs that in {'the Pod template of ' if 'template' in path else ''}t{right.title[1:]}"


def _other_key(case: Case, subject: Subject, surplus: Change, needed: Change) -> str:
    """Describe a key that stands in place of another in the same mapping, or two values that are swapped."""
    key = surplus.path[-1]
    wanted = needed.path[-1]
    if surplus.path[:-1] != needed.path[:-1] or isinstance(key, int):
        return ""
    if surplus.old == needed.new and surplus.new == needed.old is not MISSING:
        return (
            f"has {code({key: surplus.old})} and {code({wanted: needed.old})} {place(needed.path)}. They are swapped."
        )
    if surplus.new is not MISSING or needed.old is not MISSING:
        return ""
    is_only_key = len(get_path(subject.value, surplus.path[:-1])) == 1 and not metadata_noun(needed.path)
    if not (
        is_misspelling(key, wanted)
        or similarity(key, wanted) > 0.7
        or str(key)[-5:] == str(wanted)[-5:]
        or surplus.old == needed.new
        or is_only_key
    ):
        return ""
    if get_path(subject.value, "kind") == "Secret" and surplus.path[0] == "data":
        return f"has the key {code(key)}{judgment(case, (), key, wanted)}"
    ending = judgment(case, (), key, wanted)
    if ending == NOT_NEEDED:
        ending = (
            _unused_label(case, surplus.path, surplus.old)
            or missing_label(case, (key, surplus.old), (wanted, needed.new))
            or f", but {code(key)} is the wrong key for this goal."
        )
    if isinstance(surplus.old, dict) and len(surplus.old) > 1:
        return f"has {code(key)} {place(surplus.path)}{ending}"
    return f"has {setting(surplus.path, surplus.old)}{ending}"


def _shared_values(surplus: Change, needed: Change) -> Iterator[tuple[Path, Any, Path]]:
    """Yield the path, the value and the right path of what the learner wrote in one place, and is needed in another."""
    if isinstance(surplus.old, dict | list) and surplus.old and settings(surplus.old) == settings(needed.new):
        yield surplus.path, surplus.old, needed.path
    wanted_values = list(scalars(needed.new, needed.path))
    if len(wanted_values) > 3:
        return  # A large section shares a value with another one by chance.
    for path, value in scalars(surplus.old, surplus.path) if len(settings(surplus.old)) <= 3 else ():
        for wanted_path, wanted in wanted_values:
            is_same_key = path[-1] == wanted_path[-1] and path[-1] not in ("name", "key", "type", "protocol")
            is_whole = wanted_path == needed.path and path == surplus.path and len(str(value)) > 1
            is_whole = is_whole and path[:-2] == wanted_path[: len(path) - 2] and not metadata_noun(path)
            if value == wanted and (is_same_key or (is_whole and not isinstance(value, bool))):
                yield path, value, wanted_path


def _other_place(path: Path, value: Any, wanted_path: Path, surplus: Change) -> str:
    noun = metadata_noun(path)
    wanted_noun = metadata_noun(wanted_path)
    if noun and wanted_noun and noun != wanted_noun:
        articles = {"label": "a label", "annotation": "an annotation"}
        entry = code(f"{path[-1]}={value}")
        return f"has {entry} as {articles[noun]}, but this goal needs {articles[wanted_noun]}."
    if field_names(path) == field_names(wanted_path):
        depth = next((depth for depth, segment in enumerate(path) if segment != wanted_path[depth]), 0)
        grouping = "separate entries" if len(surplus.path) == depth + 1 else "one entry"
        is_regrouped = surplus.new is MISSING and len(surplus.path) <= depth + 2
        if is_regrouped and path[depth - 1] in ("from", "to", "ingress", "egress"):
            return (
                f"has its conditions in {grouping} of {section(path[:depth])}. "
                "Each `-` starts an entry: "
                "all conditions within one entry must hold (AND), but any one entry is enough (OR)."
            )
        return f"has {setting(path, value)}, but in the wrong entry." if isinstance(surplus.old, dict | list) else ""
    if path[-1] != wanted_path[-1] and isinstance(wanted_path[-1], str):
        return f"has {setting(path, value)}, but this goal needs that value in another field."
    where = f" {place(path)}" if noun and "template" not in path else ""
    return f"has {setting(path, value)}{where}, but this goal needs it {place(wanted_path)}."
