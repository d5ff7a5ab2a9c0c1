"""Guesses about the learner's objects: from the task's own words, and from a comparison with a reference solution."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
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
    code,
    find_source,
    inspect_command,
)
from k8scourse.course.checking.diagnosis.wording import metadata_noun, section, setting, title
from k8scourse.course.checking.objects import as_manifest, object_id, pod_spec
from k8scourse.course.checking.result import Diagnosis
from k8scourse.kube.machinery.fieldpath import MISSING, FieldPathError, Path, all_fields, get_path, parse_path
from k8scourse.kube.machinery.objects import Object, controller_of

_MAX_OWN_VALUES = 200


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
        wanted = expected.get("namespace", namespace)
        if namespace and wanted != namespace and _is_new(case, written):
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


def _is_new(case: Case, written: WrittenObject) -> bool:
    """Return whether an object was not in the cluster before the answer."""
    return written.obj is not None and not get_path(written.given, "metadata.uid")


# With a reference solution


def object_guesses(case: Case, reference: Snapshot) -> list[Guess]:
    """Return the guesses whose edits together turn the learner's objects into those of a reference solution."""
    guesses = []
    differences: list[Difference] = []
    for written, wanted in _counterparts(case, reference):
        if written.obj is None or wanted is None or written.obj["kind"] != wanted["kind"]:
            guesses += _whole_object(case, written, wanted)
        else:
            subject = Subject.of(case, written)
            differences += [(subject, change) for change in compare(written.target, written.obj, wanted)]
    return [*field_guesses(case, differences), *guesses]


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


def _counterparts(case: Case, reference: Snapshot) -> Iterator[tuple[WrittenObject, Object | None]]:
    """Yield each object that either side has written: the learner's version, and that of the reference."""
    created = []
    for key, written in case.objects.items():
        if key in reference.objects:
            yield written, reference.objects[key].obj
        elif _is_new(case, written) and not (case.answer.task.project and written.given):
            created.append(written)
        else:
            yield written, written.given
    lacking = []
    for key, other in reference.objects.items():
        if key in case.objects:
            continue
        if key in case.stored:
            obj = case.stored[key]
            obj = obj if _is_new(case, other) else other.latest if other.obj is None else other.given or obj
            yield case.answer.written(obj, obj, find_source(case.answer.files, obj)), other.obj
        elif other.obj is not None and _is_new(case, other):
            lacking.append(other.obj)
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
        if _is_new(case, written):
            cause = f"The {title(obj)}, which you created, keeps this goal from being met."
            yield Guess(Rank.SURPLUS, (removal,), case.at_field(cause, written, ()))
        else:
            cause = f"The {title(obj)} still exists."
            yield Guess(Rank.UNTOUCHED, (removal,), Diagnosis(cause, command=inspect_command(obj)))
        return
    listing = f"kubectl get {(obj or wanted)['kind'].lower()} -A"
    target = written.target if obj else Target("object", object_id(wanted))
    creation = Change(target, (), obj or MISSING, as_manifest(wanted))
    if obj is not None:
        cause = f"You created the {title(obj)}, but this goal needs a {wanted['kind']}."
        yield Guess(Rank.WRONG_VALUE, (creation,), case.at_field(cause, written, ("kind",), listing))
    elif written.given is None:
        name = wanted["metadata"]["name"]
        has_others = any(other.latest["kind"] == wanted["kind"] for other in case.objects.values())
        cause = f"This goal needs {'another' if has_others else 'a new'} {wanted['kind']}, which you have not created."
        if name in case.stated_words and not has_others:
            cause = f"This goal needs the {title(wanted)}, which you have not created."
        yield Guess(Rank.UNTOUCHED, (creation,), Diagnosis(cause, command=listing))
    elif not controller_of(wanted):
        cause = f"You deleted the {title(wanted)}, which this goal needs. Create it again, or select Undo."
        yield Guess(Rank.WRONG_VALUE, (creation,), case.at_field(cause, written, (), listing))


# Work without effect


def overruled_work(case: Case) -> Diagnosis | None:
    """Describe a deletion or a change of the learner that the cluster has not followed."""
    for key, written in reversed(case.objects.items()):
        obj = written.latest
        finalizers = get_path(case.stored.get(key), "metadata.finalizers")
        owner = controller_of(obj)
        is_needed = case.reference is not None and key in case.reference.objects
        if written.obj is None and finalizers and not get_path(obj, "metadata.deletionTimestamp"):
            cause = f"You deleted the {title(obj)}, but it still waits for its finalizers {code(finalizers)}."
            return case.at_field(cause, written, ())
        if (
            owner is None
            or is_needed
            or not any(get_path(one, "metadata.uid") == owner["uid"] for one in case.stored.values())
        ):
            continue
        owner_title = f"{owner['kind']} {code(owner['name'])}"
        if written.obj is None:
            cause = f"You deleted the {title(obj)}, but its owner, the {owner_title}, has replaced it with a copy."
        else:
            cause = f"You changed the {title(obj)}, but its owner, the {owner_title}, keeps its own settings."
        return case.at_field(cause, written, (), f"kubectl get {obj['kind'].lower()} -A")
    return None


def ineffective_work(case: Case) -> Diagnosis | None:
    """Describe the learner's last change that the reference solution does not make, as something that did not help."""
    if case.reference is None:
        return None
    for written, wanted in reversed(list(_counterparts(case, case.reference))):
        obj = written.obj
        if obj is None and wanted and written.given:
            return case.at_field(f"You deleted the {title(wanted)}, but that is not enough for this goal.", written, ())
        if obj is None or (obj in case.runner.ignored and obj["kind"] == "Pod"):
            continue
        if wanted is None and written.given is None:
            return case.at_field(f"You created the {title(obj)}, but that is not enough for this goal.", written, ())
        subject = Subject.of(case, written)
        for change in compare(written.target, obj, wanted or written.given) if written.given else ():
            if change.path[-1] == "kubectl.kubernetes.io/restartedAt" and change.old and "template" in change.path:
                action = f"restarted the {title(obj)}"
            elif change.old is not MISSING and subject.is_own(change.path):
                action = f"set {setting(change.path, change.old)} in the {title(obj)}"
            elif removal := subject.removed(change):
                action = f"removed {setting(change.path, removal.new)} from the {title(obj)}"
            else:
                continue
            return replace(
                subject.locate(f"You {action}, but that is not enough for this goal.", change.path), command=""
            )
    return None


def correct_work(case: Case) -> str:
    """Return a sentence about the learner's last change that the reference solution makes too."""
    solved = case.reference.objects if case.reference else {}
    for key, written in reversed(case.objects.items()):
        if key not in solved:
            continue
        if written.obj is None and solved[key].obj is None:
            return f"Deleting the {title(written.latest)} is right, but not enough."
        for change in written.reversal if written.given else ():
            is_own = Subject.of(case, written).is_own(change.path)
            if is_own and get_path(solved[key].obj, change.path) == change.old:
                return f"Your change to {section(change.path)} of the {title(written.latest)} is right, but not enough."
    return "What you have done so far is not enough."
