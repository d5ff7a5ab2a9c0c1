"""Sentences about a mistake. Only that about a slip says what to write, because other answers may work too."""

from base64 import b64decode
from collections.abc import Sequence
from typing import Any

from k8scourse.analysis.differences import is_namesake
from k8scourse.checking.diagnosis.case import Case
from k8scourse.checking.diagnosis.changes import CandidateEdit, Change, is_misspelling
from k8scourse.checking.diagnosis.command_lines import command_name, flag_and_value, is_wait
from k8scourse.checking.diagnosis.object_commands import is_restart
from k8scourse.checking.diagnosis.object_differences import LABEL_FIELDS, NAME, NAMESPACE
from k8scourse.checking.diagnosis.wording import code, metadata_noun, place, section, sentence, setting, title
from k8scourse.checking.objects import documents_of, object_id
from k8scourse.kube.machinery.fieldpath import MISSING, get_path

_FREE_MAPPINGS = (*LABEL_FIELDS, "annotations", "data", "metadata", "parameters", "hard", "requests", "limits")
"""The API server stores any key in these. Elsewhere, it keeps only the fields that it knows."""
_GENERAL_FIELDS = ("name", "namespace", "kind", "value")
_MAX_SLIPPED_LETTERS = 2


def slip_in(case: Case, candidate: CandidateEdit) -> str:
    """Describe a misspelled word or a misplaced field. Any other mistake gets ""."""
    change = candidate.changes[0]
    if not (candidate.is_own and change.path) or change.old is MISSING or change.target.kind == "lines":
        return ""
    if change.target.kind == "command":
        old, new = (flag_and_value(word or "")[1] for word in (change.old, change.new))
        return _about_spelling(case, old.partition("=")[0], new.partition("=")[0]) or _about_spelling(case, old, new)
    needed = destination(candidate)
    if needed is None:
        return _about_spelling(case, _readable(case, change, change.old), _readable(case, change, change.new))
    if needed.target != change.target or metadata_noun(change.path) != metadata_noun(needed.path):
        return ""
    if change.path[:-1] == needed.path[:-1]:
        return "" if _is_real_field(change) else _about_spelling(case, change.path[-1], needed.path[-1])
    is_moved = (change.path[-1], change.old) == (needed.path[-1], needed.new)
    if is_moved and place(change.path) != place(needed.path) and not case.hides_faults:
        return sentence(f"{setting(change.path, change.old)} is {place(change.path)}, but belongs {place(needed.path)}")
    return ""


def _is_real_field(change: Change) -> bool:
    """Return whether the API server knows a key. `minReplicas` is then another idea than `maxReplicas`, and no slip."""
    return change.target.kind == "object" and set(change.path[-2:-1]).isdisjoint(_FREE_MAPPINGS)


def _about_spelling(case: Case, old: Any, new: Any) -> str:
    if not (is_misspelling(old, new) and (case.is_guided or new in case.stated_words)):
        return ""
    difference = f"you wrote {code(old)}, and not {code(new)}"
    if old.lower() == new.lower():
        return f"Uppercase and lowercase differ: {difference}."
    if abs(len(old) - len(new)) > _MAX_SLIPPED_LETTERS:
        return f"The prefix is part of the name: {difference}."
    return f"Check the spelling: {difference}."


def destination(candidate: CandidateEdit) -> Change | None:
    """Return the change that puts a value of the learner under another key or in another place, if there is one."""
    surplus, needed = candidate.changes[0], candidate.changes[:2][-1]
    return needed if needed.new is not MISSING and surplus.new in (MISSING, needed.old) else None


def what_was_done(case: Case, candidate: CandidateEdit) -> str:
    """Return what the learner has done, if its place alone would not tell."""
    change = candidate.changes[0]
    kind = change.target.kind
    if not candidate.is_own or kind == "lines":
        return ""
    if kind == "before":
        return _about_next_command(case, change.new)
    if kind == "file":
        return f"An earlier version of {code(change.target.key)} has caused this, and its effect remains."
    needed = destination(candidate)
    if kind == "command":
        following = case.answer.command_at(needed.target.key) if needed else None
        return _about_order(change.old, following.text) if following else ""
    if not change.path:
        return f"You have deleted the {title(change.new)}." if candidate.restores_object else ""
    return "" if needed else _about_kept_entry(case, change) or _about_value(case, change)


def missing_object(case: Case, edits: Sequence[CandidateEdit]) -> str:
    """Name the kind of an object that is all that is missing, unless choosing that kind may be the task."""
    change = edits[0].changes[0]
    if len(edits) > 1 or edits[0].is_begun or change.target.kind != "object" or change.old is not MISSING:
        return ""
    kind = change.new["kind"]
    is_known = kind in case.visible_text or any(written.latest["kind"] == kind for written in case.objects.values())
    is_told = case.is_open or (case.is_guided and is_known)
    return f"This goal needs one more {kind}." if is_told and case.expectation.argument.get("kind") != kind else ""


def _about_order(late: str, early: str) -> str:
    return f"You ran {code(command_name(late))} after {code(command_name(early))}, which was too late."


def _about_next_command(case: Case, text: str) -> str:
    if is_wait(text):
        return "More time has to pass."
    name = command_name(text)
    commands = case.answer.commands
    if earlier := next((command for command in commands[:-1] if command.text == text), None):
        state = "failed, but would succeed now" if earlier.has_failed else "ran too early, before your later changes"
        return f"Your {code(name)} command {state}."
    return "The running Pods were started before you changed their settings."


def _about_kept_entry(case: Case, change: Change) -> str:
    """Describe an entry of a list that is still there, although a later command has written one of the same name."""
    kind, key = change.target
    if kind != "object" or change.new is not MISSING or not isinstance(change.path[-1], int):
        return ""
    obj = case.written(key).latest
    command = case.command_for(key, change.path)
    for index, entry in enumerate(get_path(obj, change.path[:-1]) or ()):
        later = case.command_for(key, (*change.path[:-1], index)) if is_namesake(entry, change.old) else None
        if command and later and later.start > command.start and not later.used_files:
            return (
                f"Your later command added a second entry to {section(change.path)}, and did not replace the first. "
                f"The {title(obj)} has both."
            )
    return ""


def _about_value(case: Case, change: Change) -> str:
    version = case.version(change.target)
    is_ignored = any(object_id(obj) == change.target.key for obj in case.runner.ignored)
    if change.path == NAME and is_ignored and not case.answer.task.project:
        return f"Check leaves out your {title(version.value)}, because the task asks for another name."
    if change.path == NAMESPACE:
        return f"The {title(version.value)} is in the namespace {code(change.old)}."
    if change.path == NAME and change.target.kind == "object" and (clash := _name_clash(case, change.target.key)):
        return clash
    old = _readable(case, change, change.old)
    new = _readable(case, change, change.new)
    if change.target.kind == "object" and new == case.answer.built_image:
        return f"You have built {code(new)}, but the {title(version.value)} uses {code(old)}."
    return f"The value of {code(change.path[-1])} ends with a newline." if old == f"{new}\n" else ""


def _readable(case: Case, change: Change, value: Any) -> Any:
    is_secret = change.path[0] == "data" and get_path(case.version(change.target).value, "kind") == "Secret"
    return b64decode(value).decode(errors="replace") if is_secret and isinstance(value, str) else value


def _name_clash(case: Case, key: str) -> str:
    written = case.written(key)
    if not written.is_new:
        return f"Your object has the name of the existing {title(written.latest)}, and has replaced it."
    source = written.source
    if source is None:
        return ""
    for document in documents_of(case.answer.files[source.file])[: source.number]:
        if isinstance(document.value, dict) and object_id(document.value) == object_id(source.document.value):
            return f"The file has the {title(written.latest)} twice, and the last one wins."
    return ""


def _about_move(surplus: Change, needed: Change) -> str:
    """Describe a value that the learner wrote in another object, group or entry."""
    quoted = setting(surplus.path, surplus.old)
    if surplus.target != needed.target:
        return f"You set {quoted} on the wrong object."
    nouns = metadata_noun(surplus.path), metadata_noun(needed.path)
    if all(nouns) and nouns[0] != nouns[1]:
        return f"You set {quoted}. A label and an annotation cannot stand in for each other."
    depth = next((depth for depth, part in enumerate(surplus.path) if (part,) != needed.path[depth : depth + 1]), 0)
    is_new_entry = isinstance(needed.path[-1], int) and needed.path[:-1] == surplus.path[:depth]
    if isinstance(surplus.path[depth], int) or is_new_entry:
        return f"In {section(surplus.path[:depth])}, each hyphen starts a separate entry."
    return ""


def state_at(case: Case, candidate: CandidateEdit, *, is_shown: bool) -> str:
    """Say what is missing at the place of a mistake, or what is there, unless that value *is_shown* already."""
    change = candidate.changes[0]
    kind, key = change.target
    if not (change.path and (candidate.is_own or not case.hides_faults)):
        return ""
    if kind == "command":
        if is_shown or not change.old:
            return ""
        return f"The part of your command to change is {code(_replaced_part(change))}."
    if kind == "lines":
        return f"This goal needs a change in {code(key)}." if change.old is MISSING else ""
    if (needed := destination(candidate)) and (move := _about_move(change, needed)):
        return move
    return _state_of_field(case, candidate, is_shown=is_shown)


def _state_of_field(case: Case, candidate: CandidateEdit, *, is_shown: bool) -> str:
    change = candidate.changes[0]
    holder = _holder(case, change)
    if is_restart(change):
        return f"{holder} still runs its earlier Pods."
    stated = get_path(case.version(change.target).stated, change.path)
    if candidate.is_own and case.shows_edits and is_misspelling(stated, change.new):
        return f"Check the spelling of {code(stated)}."  # The right one is still to be found.
    if change.old is not MISSING and stated is not MISSING:
        # Without its place, such a field would read as the object's own.
        is_ambiguous = change.path[-1] in _GENERAL_FIELDS and change.path[0] not in ("metadata", "kind")
        where = f" {place(change.path)}" if is_ambiguous else ""
        return "" if is_shown else f"{holder} has {setting(change.path, _readable(case, change, stated))}{where}."
    named = "" if case.answer.task.project else missing_field(case, candidate)
    return (
        named or f"{holder} lacks {'an entry' if isinstance(change.path[-1], int) else 'a field'} {place(change.path)}."
    )


def is_left_out(case: Case, change: Change) -> bool:
    """Return whether an edit adds a field, a block or a line. A further word in a list changes that list's line."""
    if change.target.kind not in ("object", "documents"):
        return change.old is MISSING
    is_missing = change.old is MISSING or get_path(case.version(change.target).stated, change.path) is MISSING
    is_word = bool(change.path) and isinstance(change.path[-1], int) and not isinstance(change.new, dict)
    return is_missing and not is_word


def missing_field(case: Case, candidate: CandidateEdit) -> str:
    """Name the field that an edit adds to what the learner has written, or return "" for any other edit."""
    change = candidate.changes[0]
    if change.target.kind not in ("object", "documents") or not change.path or not is_left_out(case, change):
        return ""
    # Choosing a field for work that is not begun, or finding a label, is left to the learner.
    is_field = isinstance(change.path[-1], str) and set(change.path[-2:-1]).isdisjoint(LABEL_FIELDS)
    is_told = case.is_open or (candidate.is_own and case.is_guided) or change.path[-1] in case.stated_words
    if not (is_field and is_told):
        return ""
    return f"{_holder(case, change)} has no {code(change.path[-1])} {place(change.path)}."


def _holder(case: Case, change: Change) -> str:
    kind, key = change.target
    return f"The {title(case.written(key).latest)}" if kind == "object" else code(key)


def _replaced_part(change: Change) -> str:
    """Return a word of a command, or its only KEY=VALUE pair whose key the fix keeps."""
    kept = {part.partition("=")[0] for part in flag_and_value(change.new or "")[1].split(",")}
    pairs = [part for part in flag_and_value(change.old)[1].split(",") if "=" in part]
    replaced = [pair for pair in pairs if pair.partition("=")[0] in kept]
    return replaced[0] if len(replaced) == 1 else change.old
