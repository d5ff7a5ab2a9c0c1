"""Finds edits of the learner's objects and YAML files that are worth a trial. None of them is an explanation."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from functools import cache
from itertools import islice

from k8scourse.course.checking.diagnosis.changes import (
    MAX_ENTRIES,
    Change,
    Guess,
    Rank,
    Target,
    compare,
    field_names,
    is_misspelling,
    pair,
    scalars,
    similarity,
)
from k8scourse.course.checking.diagnosis.snapshot import Case, Snapshot, Version, WrittenObject
from k8scourse.course.checking.objects import RBAC_KINDS, as_manifest, object_id, pod_spec
from k8scourse.kube.machinery.fieldpath import MISSING, Path, all_fields, get_path, set_path
from k8scourse.kube.machinery.objects import Object, controller_of

NAME = ("metadata", "name")
NAMESPACE = ("metadata", "namespace")
_MAX_OWN_VALUES = 200
_REFERENCE = re.compile(r"(Name|(Refs?|configMap|service|Secrets|subjects)\.name)$")
_OTHER_GROUP = {"labels": "annotations", "annotations": "labels"}


def near_misses(case: Case) -> list[Guess]:
    """Return edits toward the words of the task. They need no reference solution, so they also work in a handout."""
    words = list(dict.fromkeys([*case.stated_words, *case.goal_words]))
    solved_objects = case.reference.objects if case.reference else {}
    correct = {str(value) for _, value in scalars([solved.obj for solved in solved_objects.values()])}
    changes = []
    for written in case.objects.values():
        target = written.target
        version = case.version(target)
        for path, value in islice(scalars(version.stated or {}), _MAX_OWN_VALUES):
            if not path or path[-1] in ("kind", "apiVersion") or not version.is_own(path):
                continue
            if str(value) not in correct and (word := _intended(value, words)):
                changes.append(Change(target, path, value, word))
            if path[-3:-2] == ("metadata",) and path[-2] in _OTHER_GROUP and not case.reference:
                key = _intended(path[-1], words)
                other = (*path[:-1], key) if key else (*path[:-2], _OTHER_GROUP[str(path[-2])], path[-1])
                if other[-1] in words:
                    changes += [Change(target, path, value, MISSING), Change(target, other, MISSING, value)]
            solved = solved_objects.get(target.key)
            is_in_doubt = written.given and not (solved and get_path(solved.obj, path) == value)
            if path[0] == "metadata" and len(path) == 3 and get_path(written.obj, "spec.template") and is_in_doubt:
                # An object's own labels and annotations do not reach its Pods.
                inner = ("spec", "template", *path)
                changes += [Change(target, path, value, MISSING), Change(target, inner, MISSING, value)]
        namespace = get_path(written.obj, NAMESPACE)
        wanted = case.expectation.argument.get("namespace") or ("default" if "default" in words else namespace)
        if namespace and wanted != namespace and written.is_new and not case.answer.task.project:
            changes.append(Change(target, NAMESPACE, namespace, wanted))
    return field_guesses(case, changes)


def _intended(written: object, words: Sequence[str]) -> str:
    if written in words or str(written).lower() in ("pod", "true"):
        return ""
    return next((word for word in words if is_misspelling(written, word)), "")


def object_guesses(case: Case, reference: Snapshot) -> list[Guess]:
    """Return the edits that together turn the learner's objects into those of a reference solution."""
    guesses = []
    changes: list[Change] = []
    pairs = _counterparts(case, reference)
    lacking = [wanted for written, wanted in pairs if wanted and not written.latest]
    for written, wanted in pairs:
        for other in lacking if written.obj and wanted and wanted is written.given else ():
            if other.get("spec") == get_path(written.obj, "spec"):  # A copy has replaced its original.
                renaming = Change(written.target, NAME, get_path(wanted, NAME), get_path(other, NAME))
                return [Guess(Rank.NEAR_MISS, (renaming,))]
        if written.obj and wanted and written.obj["kind"] == wanted["kind"]:
            # An object that was deleted as a consequence of the answer cannot be edited.
            changes += compare(written.target, written.obj, wanted) if case.written(written.target.key).obj else ()
        elif written.obj or (wanted and not controller_of(wanted)):
            target = written.target if written.obj else Target("object", object_id(wanted or {}))
            change = Change(target, (), written.obj or MISSING, as_manifest(wanted) if wanted else MISSING)
            rank = Rank.WRONG_VALUE if wanted else Rank.SURPLUS
            guesses.append(Guess(rank if target.key in case.objects else Rank.UNTOUCHED, (change,)))
    return [*field_guesses(case, changes), *guesses]


def field_guesses(case: Case, changes: Sequence[Change]) -> list[Guess]:
    """Return a guess for each changed field. A name that differs alike in several places is one guess."""
    version_of = cache(case.version)
    changes = [change for change in changes if not _is_added_by_cluster(version_of(change.target), change)]
    changes = changes[: 2 * MAX_ENTRIES]
    own = [change for change in changes if change.old is not MISSING and version_of(change.target).is_own(change.path)]
    guesses: dict[str, Guess] = {}
    for change in changes:
        rank = _rank(case, version_of(change.target), change)
        is_renamed = isinstance(change.old, str) and isinstance(change.new, str)
        is_label = not {"labels", "matchLabels", "selector"}.isdisjoint(change.path[-2:-1])
        where = None if is_renamed else change.path[-1] if is_label else (change.target, change.path)
        key = repr((where, change.old, change.new, rank is Rank.UNTOUCHED))
        guess = Guess(rank, (change,))
        is_unset = change.new is not MISSING and not version_of(change.target).is_own(change.path)
        if is_unset and (misplaced := next((one for one in own if _stands_for(one, change)), None)):
            guess = Guess(Rank.NEAR_MISS, (misplaced._replace(new=MISSING), change))
        earlier = guesses.get(key, Guess(guess.rank, ()))
        guesses[key] = Guess(min(earlier.rank, guess.rank), (*earlier.changes, *guess.changes))
    return list(guesses.values())


def _is_added_by_cluster(version: Version, change: Change) -> bool:
    is_unstated = change.new is MISSING and get_path(version.stated, change.path) is MISSING
    return is_unstated and change.path[:1] == ("metadata",)


def _rank(case: Case, version: Version, change: Change) -> Rank:
    if change.path in (NAME, NAMESPACE):
        is_known = change.path == NAMESPACE or change.new in case.stated_words or is_misspelling(change.old, change.new)
        return Rank.NEAR_MISS if is_known else Rank.SURPLUS
    if change.old is MISSING or get_path(version.stated, change.path) is MISSING:
        return Rank.LEFT_OUT if version.is_left_out(change.path) else Rank.UNTOUCHED
    if not version.is_own(change.path):
        return Rank.UNTOUCHED
    if change.new is MISSING:
        return Rank.SURPLUS
    return Rank.NEAR_MISS if is_misspelling(change.old, change.new) else Rank.WRONG_VALUE


def _stands_for(surplus: Change, needed: Change) -> bool:
    """Return whether the learner wrote what a field needs, but under another key or in another place."""
    key, wanted = surplus.path[-1], needed.path[-1]
    if surplus.new is not MISSING:  # The solution leaves that field to its default.
        return (key, surplus.old) == (wanted, needed.new)
    own, others = _leaves(surplus.path, surplus.old), _leaves(needed.path, needed.new)
    if surplus.target != needed.target and surplus.path == needed.path:
        return True
    if surplus.target == needed.target and surplus.path[:-1] == needed.path[:-1] and isinstance(key, str):
        shares_field = (
            isinstance(surplus.old, dict) and isinstance(needed.new, dict) and surplus.old.keys() & needed.new
        )
        is_similar = is_misspelling(key, wanted) or similarity(key, wanted) > 0.7
        if surplus.old == needed.new or is_similar or shares_field:
            return True
    return 2 * len(own & others) >= max(len(own), len(others), 1)


def _leaves(path: Path, value: object) -> set[tuple[str, ...]]:
    return {(*field_names(inner)[-1:], str(scalar)) for inner, scalar in scalars(value, path)}


def _counterparts(case: Case, reference: Snapshot) -> list[tuple[WrittenObject, Object | None]]:
    """Return `_pairs`, with the learner's names in place of those that the reference was free to choose."""
    pairs = list(_pairs(case, reference))
    for written, wanted in list(pairs):
        if not written.obj or not wanted or written.obj["kind"] != wanted["kind"]:
            continue
        own_name = written.obj["metadata"]["name"]
        name = wanted["metadata"]["name"]
        if own_name != name and name not in case.stated_words and not _is_referred_to(case, wanted):
            pairs = [(own, other and _renamed(other, wanted, own_name)) for own, other in pairs]
    return pairs


def _references(obj: Object, target: Object) -> Iterator[Path]:
    """Yield the fields of an object that may refer to *target* by its name."""
    for path, value in all_fields(obj):
        if value != target["metadata"]["name"] or path[0] in ("metadata", "status"):
            continue
        kind = get_path(obj, (*path[:-1], "kind")) or target["kind"]
        if kind == target["kind"] and _REFERENCE.search(".".join(field_names(path))):
            yield path


def _is_referred_to(case: Case, target: Object) -> bool:
    if target["kind"].endswith(("Binding", "Policy")):
        return False
    others = [obj for key, obj in case.runner.work.checkpoint.evidence.old.items() if obj["kind"] not in RBAC_KINDS]
    return target["metadata"]["name"] in case.goal_words or any(any(_references(obj, target)) for obj in others)


def _renamed(obj: Object, target: Object, name: str) -> Object:
    for path in list(_references(obj, target)):
        obj = set_path(obj, path, name)
    return set_path(obj, "metadata.name", name) if object_id(obj) == object_id(target) else obj


def _pairs(case: Case, reference: Snapshot) -> Iterator[tuple[WrittenObject, Object | None]]:
    """Yield each object that either side has written: the learner's version, and that of the reference."""
    created = []
    for key, written in case.objects.items():
        if key in reference.objects:
            yield written, reference.objects[key].obj
        elif written.is_new and not (case.answer.task.project and written.given):
            created.append(written)
        else:
            yield written, written.given
    lacking = []
    for key, other in reference.objects.items():
        if key in case.objects:
            continue
        if key in case.stored:
            obj = case.stored[key] if other.is_new else other.given or other.latest
            yield WrittenObject(obj, obj), other.obj
        elif other.obj is not None and other.is_new:
            lacking.append(other.obj)
        elif other.obj is not None:  # It has been deleted as a consequence of the answer.
            yield WrittenObject(other.given, other.given), other.obj
    # A learner may choose other names, and may have chosen the wrong namespace or a related kind.
    for group_of in (lambda obj: obj["kind"], _family):
        for group in dict.fromkeys(map(group_of, lacking)):
            own = [written for written in created if group_of(written.latest) == group]
            wanted = [obj for obj in lacking if group_of(obj) == group]
            for index, partner in pair([written.obj for written in own], wanted).items():
                yield own[index], wanted[partner]
                created.remove(own[index])
                lacking.remove(wanted[partner])
    for written in created:
        yield written, None
    for obj in lacking:
        yield WrittenObject(None, None), obj


def _family(obj: Object) -> str:
    """Return a name that objects share if one is easily created in place of the other."""
    if pod_spec(obj):
        return f"workload {obj['metadata']['name']}"
    return obj["kind"].removeprefix("Cluster").replace("Secret", "ConfigMap")
