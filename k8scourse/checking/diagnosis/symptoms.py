"""Describes a failed goal as data with which answers are compared. This needs no search for a fix."""

import math
import re
from collections.abc import Collection, Iterator, Sequence
from contextlib import suppress
from itertools import chain
from typing import Any

from k8scourse.analysis.reasons.links import roots
from k8scourse.checking.diagnosis.changes import CandidateEdit, Change, Target, compare, field_names, scalars
from k8scourse.checking.diagnosis.command_lines import command_name, flag_and_value
from k8scourse.checking.diagnosis.object_commands import is_restart
from k8scourse.checking.diagnosis.object_differences import candidates_in_own_words
from k8scourse.checking.diagnosis.snapshot import Case
from k8scourse.checking.diagnosis.statements import Statement, explains_itself, recorded_causes, stated_causes
from k8scourse.checking.diagnosis.strategies import Differences
from k8scourse.checking.objects import as_manifest, is_gone
from k8scourse.checking.result import Symptom
from k8scourse.checking.rules.writes import OPENING
from k8scourse.kube.machinery.fieldpath import MISSING, Path, all_fields, format_path, get_path
from k8scourse.kube.machinery.quantity import QuantityError, parse_quantity
from k8scourse.tasks.variants import Variant

_GENERATED = re.compile(r"(?:-[bcdfghjklmnpqrstvwxz2456789]{5,10}){1,2}(?![\w-])")
"""The random suffix of a generated name, which has no vowels (apimachinery: pkg/util/rand)."""
_LABEL_FIELDS = ("labels", "selector", "nodeSelector", "podSelector", "namespaceSelector", "labelSelector")
"""The learner may make up the keys in these, and can write one selector in several ways."""
_FREE_FIELDS = (*_LABEL_FIELDS, "mountPath", "nodePort")
"""One wrong value in these is the same mistake as another."""
_UNIT_FACTOR = 500
"""A quantity that is this many times too large or too small has the wrong unit, which is another mistake."""


def departures_of(case: Case) -> list[CandidateEdit]:
    """Return how an answer differs from the closest solution, apart from the names that anyone may choose."""
    differences = Differences(case)
    objects = differences.objects
    if differences.reference and not any(_names_given_object(case, one) for edit in objects for one in edit.changes):
        objects = candidates_in_own_words(case, differences.reference) or objects
    objects = [edit for edit in objects if not _is_filled_in(case, edit.changes[0])]
    return objects or differences.files or differences.commands


def _names_given_object(case: Case, change: Change) -> bool:
    """Return whether a wrong name refers to something that exists, and so is no word of the learner's own."""
    is_reference = change.path[-1:] == ("name",) and {"metadata", "containers"}.isdisjoint(change.path)
    given = (obj for key, obj in case.stored.items() if key not in case.objects)
    return is_reference and any(obj["metadata"]["name"] == change.old for obj in given)


def _is_filled_in(case: Case, change: Change) -> bool:
    """Return whether a difference is in a value that the cluster has chosen."""
    if change.target.kind != "object" or not change.path or change.old is MISSING:
        return False
    source = case.written(change.target.key).source
    is_unstated = source is not None and get_path(source.document.value, change.path) is MISSING
    return "uid" in change.path or (is_unstated and (change.new is MISSING or "volumeName" in change.path))


def symptom_of(case: Case, departures: Sequence[CandidateEdit]) -> Symptom:
    """Return what a failed goal has in common with the same mistake in another answer or variant."""
    changes = [departure.changes[0] for departure in departures]
    targets = {change.target.key for change in changes}
    places = set()
    own_places = {f"{kind} is deleted" for kind in _needlessly_deleted(case)}
    for departure in departures:
        wrong = [change for change in departure.changes if change.old is not MISSING] or departure.changes[:1]
        general = {_place_and_value(case, change, changes) for change in wrong}
        (own_places if departure.is_own else places).update(general)
    written = set()
    for change in changes:
        if change.old is MISSING and (obj := case.objects.get(change.target.key)):
            written |= {f"{obj.latest['kind']} {_outer_field(own.path)}" for own in obj.reversal}
    own_changes = [edit.changes[0] for edit in departures if edit.is_own]
    return Symptom(
        step=case.failure.place if case.failure else "",
        reason=" ".join([reason_code(case), *_other_roots(case)]).strip(),
        departures=tuple(sorted(places | own_places)),
        own=tuple(sorted(own_places)),
        written=tuple(sorted(written)),
        done=tuple(sorted(set(_actions(case)))),
        has_wrong_value=any(MISSING not in (change.old, change.new) for change in own_changes),
        is_begun=bool(own_places) or all(map(_is_left_over, changes)) or is_attempted(case, targets),
    )


def _is_left_over(change: Change) -> bool:
    """Return whether a difference is only something old, which a learner may expect to go away by itself."""
    return is_restart(change) or (change.target.kind == "object" and not change.path and change.new is MISSING)


def _actions(case: Case) -> Iterator[str]:
    """Yield what each of the learner's requests did, without names and values."""
    for edit in case.answer.edits:
        for write in edit.writes:
            obj = write.new or write.old
            if obj is None or write.step == OPENING:
                continue
            if write.old is None or write.new is None or is_gone(write.new):
                yield f"{'delete' if write.old else 'create'} {obj['kind']}"
                continue
            for change in compare(Target("object", edit.key), as_manifest(write.old), as_manifest(write.new)):
                verb = "remove" if change.new is MISSING else "set"
                yield f"{verb} {obj['kind']} {_outer_field(change.path)}"


def _needlessly_deleted(case: Case) -> Iterator[str]:
    """Yield the kind of each given object that the learner has deleted, and that the solution leaves alone."""
    for key, written in case.objects.items():
        if written.given and not written.obj and case.reference and key not in case.reference.objects:
            yield written.latest["kind"]


def is_attempted(case: Case, lacking: Collection[str]) -> bool:
    """Return whether something was left out of the objects with some IDs, and is not merely still to come."""
    # What a learner has written may be all for an earlier goal.
    is_first = case.goal is next(goal for goal in case.runner.instance.goals if not goal.question)
    is_touched = bool(lacking) and all(key in case.objects for key in lacking)
    return is_first and is_touched and not case.answer.task.policy.hides_faults


def first_cause(case: Case) -> Statement | None:
    """Return the first cause that the author has declared, or else the first that was recorded."""
    return next(chain(stated_causes(case, None), () if explains_itself(case) else recorded_causes(case, None)), None)


def reason_code(case: Case) -> str:
    """Return the code of the reason for a failure, the position of the author's cause, or ""."""
    statement = first_cause(case)
    if statement is None:
        return ""
    if statement.root is None:
        declared = [cause.text for cause in case.goal.causes]
        return f"causes[{declared.index(statement.text)}]" if statement.text in declared else ""
    hints = [name for name, _ in statement.root.facts.get("hints") or ()]
    return " ".join([statement.root.code, *hints])


def _other_roots(case: Case) -> list[str]:
    """Return the codes of the further reasons for the same problem, as when each node is unfit in its own way."""
    statement = first_cause(case)
    if statement is None or statement.finding is None or statement.root is None:
        return []
    return sorted({root.code for root in roots([statement.finding])} - {statement.root.code})


def place_of(change: Change) -> str:
    """Return what the changes of the same field, flag or line have in common."""
    kind, key = change.target
    how = "lacks" if change.old is MISSING else "has"
    if kind in ("object", "documents"):
        names = general_field(change.path)
        if change.old is MISSING and names != field_names(change.path):
            how = "has"  # A selector that lacks a part is a wrong one.
        elif change.old is MISSING and change.path and isinstance(change.path[-1], int):
            how = "lacks an item of"
        return f"{key.partition('/')[0]} {how} {'.'.join(names)}".strip()
    text = str(change.new if change.old is MISSING else change.old)
    return f"{how} {command_name(text) if kind == 'before' else flag_and_value(text)[0] or text}"


def general_field(path: Path) -> tuple[str, ...]:
    """Return the names in a path, without its indexes, and without anything inside a selector or a set of labels."""
    names = field_names(path)
    ends = [index + 1 for index, name in enumerate(names) if name in _LABEL_FIELDS]
    return names[: ends[0]] if ends else names


def _outer_field(path: Path) -> str:
    """Return a path up to its first list, other than that of the containers, which holds most of a Pod's settings."""
    lists = [index for index, step in enumerate(path) if isinstance(step, int) and path[index - 1] != "containers"]
    end = lists[0] if lists else len(path)
    return ".".join(general_field(path[:end]))


def _place_and_value(case: Case, change: Change, changes: Sequence[Change]) -> str:
    value = _value_of(_in_pods(case, change), changes)
    return without_variant(f"{place_of(change)} {value}".strip(), case.answer.variant)


def _in_pods(case: Case, change: Change) -> Change:
    """Return a change of `maxSurge` with a number of Pods in place of the learner's percentage, if that is larger."""
    is_percentage = change.path[-1:] == ("maxSurge",) and re.fullmatch(r"\d+%", str(change.old))
    replicas = get_path(case.stored.get(change.target.key), "spec.replicas") if is_percentage else None
    if not (isinstance(replicas, int) and isinstance(change.new, int)):
        return change
    pods = math.ceil(replicas * int(change.old[:-1]) / 100)
    return change._replace(old=pods) if pods > change.new else change


def _is_in_wrong_item(change: Change, changes: Sequence[Change]) -> bool:
    """Return whether a field belongs to an item of a list that also has a wrong word, such as another key."""
    item = change.target, change.path[:-1]
    beside = [other for other in changes if (other.target, other.path[:-1]) == item and other != change]
    is_item = len(change.path) > 1 and isinstance(change.path[-2], int)
    return is_item and any(isinstance(other.old, str) and isinstance(other.new, str) for other in beside)


def _value_of(change: Change, changes: Sequence[Change]) -> str:
    """Return what tells two mistakes in one place apart: a value, an amount's direction, or the item of a list."""
    names = general_field(change.path)
    if change.target.kind == "command" and change.old is not MISSING:
        flag, value = flag_and_value(str(change.old))
        return value if flag else ""
    if change.target.kind != "object" or not names or names[-1] in _FREE_FIELDS:
        return ""
    if isinstance(change.path[-1], int) and change.old is MISSING:
        return " ".join(sorted({str(value) for _, value in scalars(change.new)}))
    if isinstance(change.path[-1], int) and isinstance(change.old, dict):
        return " ".join(sorted(change.old))
    if not isinstance(change.old, str | int):
        return ""
    direction = _direction(change.old, change.new, names[-1])
    # Many amounts are right, so one that differs from the solution's shows nothing in an item that has no effect.
    return "" if direction and _is_in_wrong_item(change, changes) else direction or str(change.old)


def _direction(wrong: Any, right: Any, field: str) -> str:
    if isinstance(wrong, bool) or field.lower().endswith(("port", "number")):
        return ""
    with suppress(QuantityError):
        amount = parse_quantity(str(wrong)).milli_value()
        if right is MISSING:
            return "set"
        smaller, larger = sorted([amount, parse_quantity(str(right)).milli_value()])
        direction = "too large" if amount == larger else "too small"
        return f"far {direction}" if 0 < smaller * _UNIT_FACTOR < larger else direction
    return ""


def without_variant(text: str, variant: Variant) -> str:
    """Replace variant values in *text* with `$(name)` and mask the suffixes of generated names."""
    names: dict[str, str] = {}
    for path, value in all_fields(variant.values):
        if isinstance(value, str | int) and str(value):
            names.setdefault(str(value), f"$({format_path(path)})")
    if names:
        longest_first = sorted(names, key=lambda value: (-len(value), value))
        words = re.compile(rf"(?<![\w.])(?:{'|'.join(map(re.escape, longest_first))})(?!\w)")
        text = words.sub(lambda found: names[found[0]], text)
    return _GENERATED.sub("-…", text)
