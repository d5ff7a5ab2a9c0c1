"""Guesses about the learner's objects: from the task's own words, and from a comparison with a reference solution."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from itertools import islice
from typing import Any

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
from k8scourse.course.checking.diagnosis.field_guesses import Difference, Subject, field_guess, field_guesses
from k8scourse.course.checking.diagnosis.snapshot import (
    Case,
    Snapshot,
    WrittenObject,
    find_source,
    inspect_command,
)
from k8scourse.course.checking.diagnosis.wording import metadata_noun, title
from k8scourse.course.checking.objects import RBAC_KINDS, as_manifest, object_id, pod_spec
from k8scourse.course.checking.result import Diagnosis
from k8scourse.kube.machinery.fieldpath import MISSING, FieldPathError, Path, all_fields, get_path, parse_path, set_path
from k8scourse.kube.machinery.objects import Object, controller_of

_DERIVED_FIELDS = (("roleRef", "kind"), ("spec", "policyTypes"))
"""These follow from the name of the role and from the rules of the policy, so those are the better causes."""
_VOLUME_NAMES = (("volumes", "name"), ("volumeMounts", "name"))
_MAX_OWN_VALUES = 200
_REFERENCE = re.compile(r"(Name|(Refs?|configMap|service|Secrets|subjects)\.name)$")


# Without a reference solution


def near_misses(case: Case) -> Iterator[Guess]:
    """Yield the learner's namespaces, names and values that are almost those of the task."""
    words = list(dict.fromkeys([*case.stated_words, *case.goal_words]))
    expected = case.expectation.argument
    differences: list[Difference] = []
    for written in case.objects.values():
        subject = Subject.of(case, written)
        for path, value in _own_values(subject):
            if value in words or path[-1] in ("kind", "apiVersion") or str(value).lower() in ("pod", "true"):
                continue
            if word := next((word for word in words if is_misspelling(value, word)), None):
                differences.append((subject, Change(written.target, path, value, word)))
        namespace = get_path(written.obj, "metadata.namespace")
        wanted = expected.get("namespace") or ("default" if "default" in case.stated_words else namespace)
        if namespace and wanted != namespace and written.is_new:
            differences.append((subject, Change(written.target, ("metadata", "namespace"), namespace, wanted)))
    yield from field_guesses(case, differences)


def goal_guesses(case: Case) -> Iterator[Guess]:
    """Yield further guesses that need no reference solution. They exclude each other."""
    expected = case.expectation.argument
    labels: list[str] = []
    for obj in case.stored.values():
        labels += [obj["metadata"]["name"], *(obj["metadata"].get("labels") or {}).values()]
    known = list(dict.fromkeys(labels))
    for written in case.objects.values():
        subject = Subject.of(case, written)
        if written.obj and "equals" in expected and "path" in expected and written.target.key == case.result.source:
            with suppress(FieldPathError):
                path = parse_path(expected["path"])
                for change in compare(written.target, get_path(written.obj, path), expected["equals"], path):
                    if path[0] != "status":
                        yield field_guess(case, subject, change)
        solved = case.reference.objects.get(written.target.key) if case.reference else None
        for path, value in _own_values(subject):
            if solved and get_path(solved.obj, path) == value:
                continue
            for other in _similar_values(case, path, value, known):
                yield field_guess(case, subject, Change(written.target, path, value, other))
            for other_path in _similar_paths(case, written.latest, path):
                addition = Change(written.target, other_path, MISSING, value)
                removal = Change(written.target, path, value, MISSING)
                yield field_guesses(case, [(subject, addition), (subject, removal)])[0]
        for change in written.reversal if written.given else ():
            guess = field_guess(case, subject, change)
            is_right = solved and get_path(solved.obj, change.path) == change.old
            if guess.rank is not Rank.UNTOUCHED and not is_right:
                yield guess._replace(rank=Rank.SURPLUS)


def _own_values(subject: Subject) -> Iterator[tuple[Path, Any]]:
    for path, value in islice(scalars(subject.stated or {}), _MAX_OWN_VALUES):
        is_encoded = path[:1] == ("data",) and subject.value["kind"] == "Secret"
        if path and not is_encoded and subject.is_own(path):
            yield path, value


def _similar_values(case: Case, path: Path, value: Any, known: list[str]) -> list[Any]:
    if "Seconds" in str(path[-1]) and isinstance(value, int) and value and case.reference is None:
        return [60 * value]
    if value in known or path[-1] == "kind":
        return []
    return [word for word in known if is_misspelling(value, word)][:1]


def _similar_paths(case: Case, obj: Object, path: Path) -> Iterator[Path]:
    if not metadata_noun(path):
        return
    *owner, group, key = path
    for word in case.stated_words:
        if is_misspelling(key, word):
            yield (*owner, group, word)
    if key in case.stated_words:
        yield (*owner, "labels" if group == "annotations" else "annotations", key)
        if get_path(obj, "spec.template"):
            yield path[-3:] if "template" in path else ("spec", "template", *path)


# With a reference solution


def object_guesses(case: Case, reference: Snapshot) -> list[Guess]:
    """Return the guesses whose edits together turn the learner's objects into those of a reference solution."""
    guesses = []
    differences: list[Difference] = []
    pairs = counterparts(case, reference)
    if overwritten := _overwritten(case, pairs):
        return [overwritten]
    for written, wanted in pairs:
        if written.obj is None or wanted is None or written.obj["kind"] != wanted["kind"]:
            guesses += _whole_object(case, written, wanted)
        else:
            subject = Subject.of(case, written)
            differences += [(subject, change) for change in compare(written.target, written.obj, wanted)]
    # Of equally likely guesses, the one about the field that the goal has looked at comes first.
    differences.sort(key=lambda difference: field_names(difference[1].path)[-2:] in _DERIVED_FIELDS)
    checked = str(case.expectation.argument.get("path", ""))
    differences.sort(key=lambda difference: str(difference[1].path[-1]) not in checked)
    # The name of a volume is the learner's choice, as long as its mount has the same.
    differences.sort(key=lambda difference: field_names(difference[1].path)[-2:] in _VOLUME_NAMES)
    return [*field_guesses(case, differences), *guesses]


def _overwritten(case: Case, pairs: Sequence[tuple[WrittenObject, Object | None]]) -> Guess | None:
    """Return the guess that the learner wrote a new object under the name of an existing one."""
    lacking = [wanted for written, wanted in pairs if wanted and not written.latest]
    for written, kept in pairs:
        obj = written.obj
        if not obj or not kept or kept is not written.given or "spec" not in obj:
            continue
        for wanted in lacking:
            if wanted["kind"] == obj["kind"] and wanted.get("spec") == obj["spec"]:
                restoration = Change(written.target, (), obj, as_manifest(kept))
                creation = Change(Target("object", object_id(wanted)), (), MISSING, as_manifest(wanted))
                cause = (
                    f"Your {title(obj)} has the name of an existing one, so it has replaced that one. Both are needed. "
                    "Select **Undo** to bring it back, and then choose another name."
                )
                return Guess(Rank.NEAR_MISS, (restoration, creation), case.at_field(cause, written, ()))
    return None


def entry_guesses(case: Case, reference: Snapshot) -> Iterator[Guess]:
    """Yield guesses about the list entries that the learner added to one object, and the reference has in another."""
    entries: dict[tuple[str, ...], list[Any]] = {}
    for written in reference.objects.values():
        for path, value in all_fields(written.obj or {}):
            if isinstance(path[-1], int) and isinstance(value, dict):
                entries.setdefault(field_names(path), []).append(value)
    for written in case.objects.values():
        for added in written.reversal[:MAX_ENTRIES]:
            candidates = entries.get(field_names(added.path), [])
            if added.new is MISSING and isinstance(added.old, dict) and added.old not in candidates:
                for entry in sorted(candidates, key=lambda entry: -similarity(added.old, entry))[:2]:
                    changes = list(compare(written.target, added.old, entry, added.path))
                    if len(changes) == 1:
                        yield field_guess(case, Subject.of(case, written), changes[0])


def counterparts(case: Case, reference: Snapshot) -> list[tuple[WrittenObject, Object | None]]:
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
            yield case.answer.written(obj, obj, find_source(case.answer.files, obj)), other.obj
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


def _whole_object(case: Case, written: WrittenObject, wanted: Object | None) -> Iterator[Guess]:
    """Yield the guess that an object is missing, is of the wrong kind, or should not exist."""
    obj = written.obj
    if wanted is None:
        if obj is None:
            return
        removal = Change(written.target, (), obj, MISSING)
        if written.is_new:
            cause = f"The {title(obj)}, which you created, keeps this goal from being met."
            yield Guess(Rank.SURPLUS, (removal,), case.at_field(cause, written, ()))
        else:
            cause = f"The {title(obj)} still exists."
            yield Guess(Rank.UNTOUCHED, (removal,), Diagnosis(cause, command=inspect_command(obj)))
        return
    listing = f"kubectl get {(obj or wanted)['kind'].lower()} -A -o wide"
    target = written.target if obj else Target("object", object_id(wanted))
    creation = Change(target, (), obj or MISSING, as_manifest(wanted))
    if obj is not None:
        cause = f"You created the {title(obj)}, but this goal needs a {wanted['kind']}."
        if pod_spec(obj) and wanted["kind"] not in case.visible_text:
            cause = f"You created the {title(obj)}, but a {obj['kind']} is the wrong kind of workload for this goal."
        yield Guess(Rank.WRONG_VALUE, (creation,), case.at_field(cause, written, ("kind",), listing))
    elif written.given is None:
        name = wanted["metadata"]["name"]
        has_others = any(other.latest["kind"] == wanted["kind"] for other in case.objects.values())
        cause = f"This goal needs {'another' if has_others else 'a new'} {wanted['kind']}, which you have not created."
        # A solution may name a policy after its workload, which is then the one that the task's text means.
        has_namesake = any(other["metadata"]["name"] == name for other in case.stored.values())
        is_stated = name in case.stated_words and (wanted["kind"] in case.visible_text or not has_namesake)
        if is_stated or wanted["kind"] == "Service":
            cause = f"This goal needs the {title(wanted)}, which you have not created."
        yield Guess(Rank.UNTOUCHED, (creation,), Diagnosis(cause, command=listing))
    elif not controller_of(wanted):
        cause = f"You deleted the {title(wanted)}, which this goal needs. Create it again, or select Undo."
        if wanted is written.given:
            cause = f"You deleted the {title(wanted)}, but that one must stay. Select Undo."
        yield Guess(Rank.WRONG_VALUE, (creation,), case.at_field(cause, written, (), listing))
