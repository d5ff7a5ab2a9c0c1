"""Finds edits of the learner's objects and YAML files that are worth a trial. None of them is an explanation."""

import re
from collections.abc import Iterator, Mapping, Sequence, Set
from functools import cache
from itertools import islice
from typing import Any

from k8scourse.analysis.differences import pair, similarity
from k8scourse.checking.diagnosis.case import AnswerState, Case, Version, WrittenObject
from k8scourse.checking.diagnosis.changes import (
    MAX_ENTRIES,
    CandidateEdit,
    Change,
    Rank,
    Target,
    compare,
    field_names,
    is_misspelling,
    scalars,
)
from k8scourse.checking.objects import RBAC_KINDS, as_manifest, object_id, pod_spec
from k8scourse.kube.machinery.fieldpath import MISSING, Path, all_fields, get_path, remove_path, set_path
from k8scourse.kube.machinery.objects import Object, controller_of

NAME = ("metadata", "name")
NAMESPACE = ("metadata", "namespace")
_MAX_REFERENCES = 4
_MAX_OWN_VALUES = 200
LABEL_FIELDS = ("labels", "matchLabels", "selector", "nodeSelector")
_LINK_FIELDS = ("key", "value", "name")
"""Fields that often only have to agree with the same field elsewhere, as in a taint and its toleration."""
_REFERENCE = re.compile(r"(Name|(Refs?|configMap|service|Secrets|subjects)\.name)$")
_OTHER_GROUP = {"labels": "annotations", "annotations": "labels"}
_Pairs = Sequence[tuple[WrittenObject, Object | None]]


def near_misses(case: Case) -> list[CandidateEdit]:
    """Return edits toward the words of the task. They need no reference solution, so they also work in a handout."""
    words = list(dict.fromkeys([*case.stated_words, *case.goal_words]))
    solved_objects = case.reference.objects if case.reference else {}
    correct = {str(value) for _, value in scalars([solved.obj for solved in solved_objects.values()])}
    changes = []
    for written in case.objects.values():
        target = written.target
        for path, value in _own_values(case.version(target)):
            if str(value) not in correct and (word := _intended(value, words)):
                changes.append(Change(target, path, value, word))
            for other in _other_places(case, written, path, value, words):
                changes += [Change(target, path, value, MISSING), Change(target, other, MISSING, value)]
        changes += _namespace_changes(case, written, words)
    return [*_joined_entries(case), *field_candidates(case, changes)]


def _joined_entries(case: Case) -> Iterator[CandidateEdit]:
    """Yield the removal of each hyphen that splits an entry of a list which the solution has in one piece."""
    solved = [written.obj for written in case.reference.objects.values()] if case.reference else []
    whole_entries = [value for path, value in all_fields(solved) if isinstance(path[-1], int)]
    for written in case.objects.values():
        for (*parent, index), entry in all_fields(written.obj or {}):
            if not (isinstance(index, int) and index > 0 and isinstance(entry, dict)):
                continue
            previous = get_path(written.obj, (*parent, index - 1))
            if isinstance(previous, dict) and previous.keys().isdisjoint(entry) and previous | entry in whole_entries:
                target = written.target
                stated = get_path(case.version(target).stated, (*parent, index)) or entry
                moves = [Change(target, (*parent, index - 1, key), MISSING, value) for key, value in stated.items()]
                yield CandidateEdit(Rank.NEAR_MISS, (Change(target, (*parent, index), entry, MISSING), *moves))


def _own_values(version: Version) -> Iterator[tuple[Path, Any]]:
    """Yield the path and the value of each scalar that the learner has written, other than the object's type."""
    for path, value in islice(scalars(version.stated or {}), _MAX_OWN_VALUES):
        if path and path[-1] not in ("kind", "apiVersion") and version.is_own(path):
            yield path, value


def _other_places(case: Case, written: WrittenObject, path: Path, value: Any, words: Sequence[str]) -> Iterator[Path]:
    """Yield where a label or an annotation may belong: under another key, in the other group, or in the template."""
    if path[-3:-2] == ("metadata",) and path[-2] in _OTHER_GROUP and not case.reference:
        key = _intended(path[-1], words)
        other = (*path[:-1], key) if key else (*path[:-2], _OTHER_GROUP[str(path[-2])], path[-1])
        if other[-1] in words:
            yield other
    solved = case.reference.objects.get(written.target.key) if case.reference else None
    is_in_doubt = written.given and not (solved and get_path(solved.obj, path) == value)
    if path[0] == "metadata" and len(path) == 3 and get_path(written.obj, "spec.template") and is_in_doubt:
        # An object's own labels and annotations do not reach its Pods.
        yield "spec", "template", *path


def _namespace_changes(case: Case, written: WrittenObject, words: Sequence[str]) -> Iterator[Change]:
    """Yield the move of a new object to the namespace in which the goal looks, if it is in another."""
    namespace = get_path(written.obj, NAMESPACE)
    wanted = case.expectation.argument.get("namespace") or ("default" if "default" in words else namespace)
    if namespace and wanted != namespace and written.is_new and not case.answer.task.project:
        yield Change(written.target, NAMESPACE, namespace, wanted)


def _intended(written: object, words: Sequence[str]) -> str:
    if written in words or str(written).lower() in ("pod", "true"):
        return ""
    return next((word for word in words if is_misspelling(written, word)), "")


def object_candidates(case: Case, reference: AnswerState) -> list[CandidateEdit]:
    """Return the edits that together turn the learner's objects into those of a reference solution."""
    return _candidates(case, reference, _counterparts(case, reference))


def closest_reference(case: Case) -> AnswerState | None:
    """Return the solution, unless an alternative has more of the fields, objects and files that the learner chose."""
    closest = None
    fewest = 0
    own_kinds = {written.latest["kind"] for written in case.objects.values()}
    sources = [path for path in case.answer.changed_files if not case.answer.is_manifest(path)]
    for reference in islice(case.references(), _MAX_REFERENCES):
        if closest is not None and not {written.latest["kind"] for written in reference.objects.values()} <= own_kinds:
            continue  # This alternative is another design.
        # An additional entry in a list is seldom another approach, but an additional field or object may be.
        surplus = [
            candidate.changes[0] for candidate in object_candidates(case, reference) if candidate.rank is Rank.SURPLUS
        ]
        fields = [change.old for change in surplus if not (change.path and isinstance(change.path[-1], int))]
        foreign = sum(len(list(scalars(value))) for value in fields)
        foreign += sum(path not in reference.changed_files for path in sources)
        if closest is None or foreign < fewest:
            closest, fewest = reference, foreign
        if not foreign:
            break
    return closest


def candidates_in_own_words(case: Case, reference: AnswerState) -> list[CandidateEdit]:
    """Return `object_candidates` for a reference that has the learner's labels, keys and values, if these differ."""
    pairs = _counterparts(case, reference)
    words = _own_words(case, pairs)
    if not words:
        return []
    return _candidates(case, reference, [(written, wanted and _translated(wanted, words)) for written, wanted in pairs])


def _role(path: Path) -> str:
    """Return what the value at a path has to agree with: "label", the name of its field, or "" for nothing."""
    if len(path) > 1 and path[-2] in LABEL_FIELDS and path[-1] not in ("matchLabels", "matchExpressions"):
        return "label"
    name = "".join(map(str, path[-1:]))
    return name if name in _LINK_FIELDS and path != NAME else ""


def _own_words(case: Case, pairs: _Pairs) -> dict[tuple[str, str], str]:
    """Return the learner's word for each one that the reference was free to choose, by its role."""
    words: dict[tuple[str, str], str] = {}
    for written, wanted in pairs:
        changes = list(compare(written.target, written.obj, wanted)) if written.obj and wanted else []
        removed = {change.path[:-1]: change for change in changes if change.new is MISSING}
        for change in changes:
            role = _role(change.path)
            own = removed.get(change.path[:-1]) if change.old is MISSING and role == "label" else change
            if role and own and isinstance(own.old, str) and isinstance(change.new, str):
                words.setdefault((role, change.new), own.old)
                if own is not change:
                    words.setdefault(("label key", str(change.path[-1])), str(own.path[-1]))
    return {key: word for key, word in words.items() if _is_free(case, pairs, key[1])}


def _is_free(case: Case, pairs: _Pairs, word: str) -> bool:
    """Return whether a word only links the parts of the reference, and neither the task nor the learner has it."""
    quoted = repr(word)
    if word in (*case.stated_words, *case.goal_words) or repr([wanted for _, wanted in pairs]).count(quoted) < 2:
        return False
    known = [*(written.obj for written, _ in pairs), *case.runner.work.checkpoint.footprint.old.values()]
    return not any(quoted in repr(obj) for obj in known)


def _translated(obj: Object, words: Mapping[tuple[str, str], str]) -> Object:
    for path, value in list(scalars(obj)):
        role = _role(path)
        own = words.get((role, str(value)), value)
        if role == "label" and (key := words.get(("label key", str(path[-1])))):
            obj = set_path(remove_path(obj, path), (*path[:-1], key), own)
        elif own != value:
            obj = set_path(obj, path, own)
    return obj


def _without_defaults(value: Any, path: Path, stated: Set[tuple[str, ...]]) -> Any:
    """Return a part of a stored object with only the fields that its manifest has, if there is one."""
    if isinstance(value, list):
        return [_without_defaults(item, path, stated) for item in value]
    if not isinstance(value, dict):
        return value
    if path[-1:] and path[-1] in LABEL_FIELDS:
        return value  # Its keys may be the learner's.
    kept = [key for key in value if (*field_names(path), key) in stated or key == "namespace"] or value
    return {key: _without_defaults(value[key], (*path, key), stated) for key in kept}


def _stated_fields(reference: AnswerState, kind: str) -> set[tuple[str, ...]]:
    fields = set()
    for written in reference.objects.values():
        if written.source and written.latest["kind"] == kind:
            fields |= {field_names(path) for path, _ in all_fields(written.source.document.value)}
    return fields


def _changes(reference: AnswerState, written: WrittenObject, wanted: Object) -> Iterator[Change]:
    for change in compare(written.target, written.obj, wanted):
        if isinstance(change.new, dict | list):
            stated = _stated_fields(reference, wanted["kind"])
            yield change._replace(new=_without_defaults(change.new, change.path, stated))
        else:
            yield change


def _candidates(case: Case, reference: AnswerState, pairs: _Pairs) -> list[CandidateEdit]:
    if renaming := _renaming_of_copy(pairs):
        return [CandidateEdit(Rank.NEAR_MISS, (renaming,))]
    candidates = []
    changes: list[Change] = []
    for written, wanted in pairs:
        if written.obj and wanted and written.obj["kind"] == wanted["kind"]:
            # An object that was deleted as a consequence of the answer cannot be edited.
            changes += _changes(reference, written, wanted) if case.written(written.target.key).obj else ()
        elif written.obj or (wanted and not controller_of(wanted)):
            candidates.append(_whole_object_candidate(case, reference, written, wanted))
    return [*field_candidates(case, changes), *candidates]


def _renaming_of_copy(pairs: _Pairs) -> Change | None:
    """Return the new name for a copy that has kept the name of its original, and so has replaced it."""
    lacking = [wanted for written, wanted in pairs if wanted and not written.latest]
    for written, wanted in pairs:
        if not (written.obj and wanted and wanted is written.given):
            continue
        for other in lacking:
            if other.get("spec") == get_path(written.obj, "spec"):
                return Change(written.target, NAME, get_path(wanted, NAME), get_path(other, NAME))
    return None


def _whole_object_candidate(
    case: Case, reference: AnswerState, written: WrittenObject, wanted: Object | None
) -> CandidateEdit:
    """Return the candidate that creates or deletes an object, or replaces it with one of another kind."""
    target = written.target if written.obj else Target("object", object_id(wanted or {}))
    manifest = MISSING
    if wanted:
        manifest = _without_defaults(as_manifest(wanted), (), _stated_fields(reference, wanted["kind"]))
    rank = Rank.WRONG_VALUE if wanted else Rank.SURPLUS
    change = Change(target, (), written.obj or MISSING, manifest)
    return CandidateEdit(rank if target.key in case.objects else Rank.UNTOUCHED, (change,))


def field_candidates(case: Case, changes: Sequence[Change]) -> list[CandidateEdit]:
    """Return a candidate for each changed field. A name that differs alike in several places is one candidate."""
    version_of = cache(case.version)
    changes = [change for change in changes if not _is_added_by_cluster(version_of(change.target), change)]
    changes = changes[: 2 * MAX_ENTRIES]
    own = [change for change in changes if change.old is not MISSING and version_of(change.target).is_own(change.path)]
    candidates: dict[str, CandidateEdit] = {}
    for change in changes:
        rank = _rank(case, version_of(change.target), change)
        is_renamed = isinstance(change.old, str) and isinstance(change.new, str)
        is_label = not {"labels", "matchLabels", "selector"}.isdisjoint(change.path[-2:-1])
        where = None if is_renamed else change.path[-1] if is_label else (change.target, change.path)
        key = repr((where, change.old, change.new, rank is Rank.UNTOUCHED))
        candidate = CandidateEdit(rank, (change,))
        is_unset = change.new is not MISSING and not version_of(change.target).is_own(change.path)
        if is_unset and (misplaced := next((one for one in own if _stands_for(one, change)), None)):
            if shared := _shared_values(misplaced, change):
                candidates[repr(shared)] = CandidateEdit(Rank.NEAR_MISS, shared)
            # Another object gets its earlier value back.
            removal = misplaced._replace(new=MISSING) if misplaced.target == change.target else misplaced
            candidate = CandidateEdit(Rank.NEAR_MISS, (removal, change))
        earlier = candidates.get(key, CandidateEdit(candidate.rank, ()))
        candidates[key] = CandidateEdit(min(earlier.rank, candidate.rank), (*earlier.changes, *candidate.changes))
    return _with_whole_references(list(candidates.values()))


def _with_whole_references(candidates: list[CandidateEdit]) -> list[CandidateEdit]:
    """Join the name and the kind of a reference to another object, because either edit alone would refer to nothing."""
    wrong = {(one.changes[0].target, one.changes[0].path): one for one in candidates if one.rank is Rank.WRONG_VALUE}
    for (target, path), name in wrong.items():
        if path[-1:] == ("name",) and (kind := wrong.get((target, (*path[:-1], "kind")))):
            joined = name._replace(changes=name.changes + kind.changes)
            candidates = [joined if one is name else one for one in candidates if one is not kind]
    return candidates


def _shared_values(own: Change, needed: Change) -> tuple[Change, ...]:
    """Return the edits that keep the learner's choice of a field, and correct only the values that both fields have."""
    if not (isinstance(own.old, dict) and isinstance(needed.new, dict)):
        return ()
    changes = compare(own.target, own.old, needed.new, own.path)
    return tuple(change for change in changes if MISSING not in (change.old, change.new))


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
    if surplus.target != needed.target and ("metadata" in surplus.path) != ("metadata" in needed.path):
        return False  # A label is not the selector that asks for it.
    if surplus.target != needed.target and surplus.path == needed.path:
        return True
    if hyphen_edit(surplus, needed):
        return True
    if surplus.target == needed.target and surplus.path[:-1] == needed.path[:-1] and isinstance(key, str):
        shares_field = (
            isinstance(surplus.old, dict) and isinstance(needed.new, dict) and surplus.old.keys() & needed.new
        )
        is_similar = is_misspelling(key, wanted) or similarity(key, wanted) > 0.7
        if surplus.old == needed.new or is_similar or shares_field:
            return True
    return 2 * len(own & others) >= max(len(own), len(others), 1)


def hyphen_edit(surplus: Change, needed: Change) -> CandidateEdit | None:
    """Return the part of two changes that only removes or adds a hyphen in a list, and keeps the learner's values."""
    if surplus.target != needed.target or needed.old is not MISSING or not (surplus.path and needed.path):
        return None
    if _is_field_of_neighbor(surplus.path, surplus.old, needed.path):
        moved = surplus.old[needed.path[-1]]
    elif _is_field_of_neighbor(needed.path, needed.new, surplus.path):
        moved = {surplus.path[-1]: surplus.old}
    else:
        return None
    return CandidateEdit(Rank.NEAR_MISS, (surplus, needed._replace(new=moved)))


def _is_field_of_neighbor(path: Path, entry: object, field: Path) -> bool:
    """Return whether the *entry* at a path has nothing but a *field* of another entry in the same list."""
    is_same_list = isinstance(path[-1], int) and path[:-1] == field[:-2]
    return is_same_list and isinstance(entry, dict) and list(entry) == [field[-1]]


def _leaves(path: Path, value: object) -> set[tuple[str, ...]]:
    return {(*field_names(inner)[-1:], str(scalar)) for inner, scalar in scalars(value, path)}


def _counterparts(case: Case, reference: AnswerState) -> list[tuple[WrittenObject, Object | None]]:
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
    others = [obj for key, obj in case.runner.work.checkpoint.footprint.old.items() if obj["kind"] not in RBAC_KINDS]
    return target["metadata"]["name"] in case.goal_words or any(any(_references(obj, target)) for obj in others)


def _renamed(obj: Object, target: Object, name: str) -> Object:
    for path in list(_references(obj, target)):
        obj = set_path(obj, path, name)
    return set_path(obj, "metadata.name", name) if object_id(obj) == object_id(target) else obj


def _pairs(case: Case, reference: AnswerState) -> Iterator[tuple[WrittenObject, Object | None]]:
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
    yield from _pairs_of_new_objects(created, lacking)


def _pairs_of_new_objects(
    created: Sequence[WrittenObject], lacking: Sequence[Object]
) -> Iterator[tuple[WrittenObject, Object | None]]:
    """Pair the objects that only the learner has created with the most similar that only the reference has."""
    created = list(created)
    lacking = list(lacking)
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
