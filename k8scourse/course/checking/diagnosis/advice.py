"""Words a correction that has been tried: where the mistake is, what to do there, and how it reaches the cluster.

A sentence is built from the tested edit. It gives the right value only if the task states it, or if the learner has
misspelled it, and it says nothing about steps that the learner has not begun.
"""

from __future__ import annotations

import re
from base64 import b64decode
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from difflib import SequenceMatcher
from typing import Any

from k8scourse.course.checking.diagnosis.causes import has_helped
from k8scourse.course.checking.diagnosis.changes import (
    Change,
    Guess,
    Rank,
    compare,
    field_names,
    is_misspelling,
    scalars,
)
from k8scourse.course.checking.diagnosis.command_lines import flag_and_value
from k8scourse.course.checking.diagnosis.object_differences import NAME, NAMESPACE
from k8scourse.course.checking.diagnosis.snapshot import Case, Source, documents_of
from k8scourse.course.checking.diagnosis.trials import Correction, Trial, Trials
from k8scourse.course.checking.diagnosis.wording import (
    at_command,
    at_field,
    at_line,
    code,
    metadata_noun,
    place,
    section,
    sentence,
    setting,
    title,
)
from k8scourse.course.checking.goal_runner import Steps
from k8scourse.course.checking.objects import as_manifest, object_id
from k8scourse.course.checking.result import Diagnosis
from k8scourse.course.checking.task_session import CommandRecord
from k8scourse.kube.machinery.fieldpath import MISSING, get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.quantity import parse_quantity

_MAX_EDITS = 3
_WORD = re.compile(r"""[^\s\[\],"'\\]+""")
_IDENTIFIER = re.compile(r"(?i).*(port|number|code|user|group|mode|tag|version|build|name|rev|revision)")
"""The names of numbers that are not amounts."""


def _shown_guesses(case: Case, correction: Correction) -> list[Guess]:
    """Return the edits that may be named: those of the learner's own work, or else of a value that they have left."""
    own = [guess for guess in correction.guesses if guess.is_own]
    remaining = [guess for guess in correction.guesses if not guess.is_own]
    if not own:
        left = [guess for guess in remaining if _is_stated(case, guess.changes[0])]
        # Several of them would be a list of the remaining steps.
        return left if len(left) == 1 and not case.hides_faults else []
    # A field that the learner has set in one entry and not in another is their own omission.
    keys = {guess.changes[0].path[-1:] for guess in own if guess.changes[0].path}
    return [*own, *(one for one in remaining if one.changes[0].path[-1:] in keys and not one.changes[0].old)]


def _is_stated(case: Case, change: Change) -> bool:
    # The files of a project are the learner's earlier work, so a gap in a list is theirs too.
    if case.answer.task.project and len(change.path) > 1 and isinstance(change.path[-1], int):
        return True
    if change.old is MISSING or not change.path:
        return False
    return change.target.kind == "lines" or get_path(case.version(change.target).stated, change.path) is not MISSING


def advice(case: Case, trials: Trials, correction: Correction) -> Steps[Diagnosis | None]:
    """Return the place of the mistake, if one may be named, and the remedy if it does no harm, without a cause.

    A correction may do no more than replace the learner's design with that of the solution. So a part of it is named
    only if it helps alone, and so is each of several values that the learner would have to choose anew.
    """
    shown = _shown_guesses(case, correction)
    edits = [guess for guess in shown if guess.changes[0].target.kind != "before"]
    targets = [guess.changes[0].target for guess in edits]
    files = {locate(case, guess.changes[0]).file for guess in edits}
    is_one_place = len(files) == 1 and (len(set(targets)) == 1 or targets[0].kind != "command")
    is_whole = is_one_place and len(shown) == len(correction.guesses) and len(edits) <= _MAX_EDITS
    doubtful = [guess for guess in edits if not is_whole or (len(edits) > 1 and guess.rank is Rank.WRONG_VALUE)]
    helpful = []
    for guess in doubtful[:_MAX_EDITS]:
        alone = yield from trials.make([guess], undoes=correction.trial.undone is not None)
        is_slip = is_misspelling(guess.changes[0].old, guess.changes[0].new)
        if alone and (is_slip or has_helped(case, alone, correction)):
            helpful.append(alone)
        if helpful and not is_whole:
            break
    if is_whole and len(helpful) == len(doubtful):
        return _worded(case, correction, edits)
    if helpful:
        return _worded(case, helpful[0], helpful[0].guesses)
    # None of the edits is the mistake by itself, so any one of their places might be a correct line.
    return _worded(case, correction, []) if is_whole and (correction.trial.undone or not edits) else None


def _worded(case: Case, correction: Correction, named: Sequence[Guess]) -> Diagnosis:
    """Return the place of a correction, and a remedy that spells out the *named* edits."""
    first = (named or correction.guesses)[0]
    located = locate(case, first.changes[0])
    if not (first.is_own or located.file):
        located = Diagnosis("")  # No command has caused a value that was there before.
    # The learner does not know the manifest with which the trial has created a deleted object again.
    is_possible = correction.trial.undone or (named and not first.restores_object)
    if not is_possible or correction.broken_rules or not correction.keeps_goals:
        return located
    edits = ", and ".join(dict.fromkeys(filter(None, (edit_clause(case, guess) for guess in named))))
    remedy = _with_way(case, correction.trial, edits, located, first)
    for change in (guess.changes[0] for guess in correction.guesses):
        if change.target.kind == "before":
            remedy += f" After that, run {code(change.new)}."
    if correction.result.verdict != "passed":
        remedy += " More remains to be done after that."
    return replace(located, remedy=remedy, way=correction.trial.way)


def way_to_apply(case: Case, trial: Trial, located: Diagnosis) -> str:
    """Return the remedy for a file that the server has accepted in a trial, as it is."""
    step = "select **Apply**"
    if trial.replacement:
        step = f"run {code(trial.replacement)}, which deletes its objects and creates them again"
    if trial.undone:
        return sentence(f"{_undo_clause(case, trial.undone, located)}. Then make your changes again, and {step}")
    return sentence(f"delete {_names(trial.deleted)} from an earlier version, and {step}" if trial.deleted else step)


def _names(objects: Sequence[Object]) -> str:
    return " and ".join(f"the {title(obj)}" for obj in objects[:_MAX_EDITS])


def _undo_clause(case: Case, command: CommandRecord, located: Diagnosis) -> str:
    """Return the instruction to go back to before a command."""
    quoted = at_command(command).quoted
    runs = sum(other.text == command.text and other.start >= command.start for other in case.answer.commands)
    if runs > 1:
        return f"select **Undo** until the last {runs} runs of {code(quoted)} are taken back"
    return f"select **Undo** until {'that command' if quoted == located.quoted else code(quoted)} is taken back"


def _with_way(case: Case, trial: Trial, edits: str, located: Diagnosis, first: Guess) -> str:
    if trial.undone:
        return sentence(_undo_clause(case, trial.undone, located)) + (edits and f" {sentence(edits)}")
    steps = []
    is_deletion = not first.changes[0].path and first.changes[0].new is MISSING
    if trial.deleted and not is_deletion:
        names = _names(trial.deleted)
        if not located.file:
            return f"{sentence(edits)} That cannot be done in place, so delete {names} first."
        steps.append(f"delete {names} that you applied")
    if first.changes[0].target.kind == "command":
        steps.append("run the command again")
    elif trial.replacement:
        steps.append(f"run {code(trial.replacement)}, because the existing object cannot be updated")
    elif trial.uses and case.answer.is_manifest(located.file):
        steps.append("apply the file again")
    elif trial.uses and located.file:
        steps.append(f"run {' and '.join(map(code, trial.uses))} again")
    return sentence(edits) + (f" Then {', and '.join(steps)}." if steps else "")


def locate(case: Case, change: Change) -> Diagnosis:
    """Return a diagnosis that points to the line or the command that a change is about."""
    answer = case.answer
    kind, key = change.target
    if kind == "lines":
        return at_line(answer, key, max(1, int(change.path[0]) + (change.old is not MISSING)))
    if kind == "documents":
        number = int(change.path[0])
        return at_field(answer, Source(key, number, documents_of(answer.files[key])[number]), change.path[1:])
    if kind == "file":
        return at_command(answer.command_at(change.old))
    if kind != "object":
        return at_command(answer.command_at(key))
    source = case.written(key).source
    if source is None:
        return at_command(case.command_for(key, change.path))
    is_stated = change.path and change.path[0] in source.document.value
    return at_field(answer, source, change.path if is_stated else NAME if change.path else ("kind",))


def edit_clause(case: Case, guess: Guess) -> str:
    """Return an edit in the imperative, such as "remove `subPath: index.html`", or "" if Undo says it all."""
    change = guess.changes[0]
    if change.target.kind == "command":
        return _command_clause(case, guess)
    if change.target.kind == "lines":
        return _line_clause(case, guess)
    if change.target.kind == "file":
        return f"go straight to your present version of {code(change.target.key)}, because an earlier one caused this"
    if not change.path:
        return _object_clause(case, change)
    written = case.written(change.target.key) if change.target.kind == "object" else None
    holder = f"the {title(written.latest)}" if written and not written.source else ""
    if change.new is MISSING and len(guess.changes) > 1 and guess.changes[1].new is not MISSING:
        return _move_clause(case, change, guess.changes[1], holder and f" of {holder}")
    return _field_clause(case, change, holder)


def _object_clause(case: Case, change: Change) -> str:
    if change.old is MISSING:
        given = case.written(change.target.key).given
        is_changed = given and any(compare(change.target, as_manifest(given), change.new))
        return f"change the {title(change.new)} instead of deleting it" if is_changed else ""
    if change.new is MISSING:
        return f"delete the {title(change.old)}"
    kind = change.new["kind"]
    return f"use {f'a {kind}' if kind in case.visible_text else 'another kind'} in place of the {title(change.old)}"


def _field_clause(case: Case, change: Change, holder: str) -> str:
    path = change.path
    owner = holder and f" of {holder}"
    version = case.version(change.target)
    if path == NAMESPACE:
        is_known = change.new in case.visible_text or not case.hides_faults
        wanted = f"the namespace {code(change.new)}" if is_known else "another namespace"
        return f"put the {title(version.value)} in {wanted}, and not in {code(change.old)}"
    if path == NAME and not case.written(change.target.key).is_new and change.target.kind == "object":
        return f"choose a new name, because yours has replaced the existing {title(version.value)}"
    if path == NAME and change.target.kind == "object" and (source := case.written(change.target.key).source):
        earlier = [document.value for document in documents_of(case.answer.files[source.file])[: source.number]]
        if any(isinstance(other, dict) and object_id(other) == object_id(source.document.value) for other in earlier):
            return f"choose a new name, because the file has the {title(version.value)} twice, and the last one wins"
    stated = get_path(version.stated, path)
    if change.old is MISSING or stated is MISSING:
        if isinstance(path[-1], int):
            topic = next((value for _, value in scalars(change.new) if value in case.stated_words), "")
            return f"add an entry{topic and f' for {code(topic)}'} to {section(path)}{owner}"
        if owner and change in version.reversal:  # A command has removed it, and the learner may not know its value.
            return f"do not remove {code(path[-1])} {place(path)}{owner}"
        default = "" if change.old in (MISSING, "", {}) else f", which is {code(change.old)} by default"
        name = get_path(version.value, (*path[:-1], "name")) if isinstance(path[-2:][0], int) else ""
        return f"set {code(path[-1])}{f' for {code(name)}' if name else ''} {place(path)}{owner}{default}"
    new = change.new
    if get_path(version.value, "kind") == "Secret" and path[0] == "data":
        stated, new = (value and b64decode(value).decode(errors="replace") for value in (change.old, new))
    if new is MISSING:
        return f"remove {setting(path, stated)}{holder and f' from {holder}'}"
    return _replacement(case, setting(path, stated) + owner, "".join(field_names(path)[-1:]), stated, new)


def _replacement(case: Case, quoted: str, name: str, old: Any, new: Any) -> str:
    if old == f"{new}\n":
        return f"remove the newline at the end of {quoted}"
    with suppress(ValueError):
        if not _IDENTIFIER.fullmatch(name) and (own := parse_quantity(str(old))) != (other := parse_quantity(str(new))):
            return f"{quoted} is too {'low, so raise' if own < other else 'high, so lower'} it"
    # If the task has both values, choosing between them is the task.
    if str(new) in case.stated_words and str(old) not in case.stated_words:
        return f"change {quoted}, where the task says {code(new)}"
    return f"change {quoted}, where you probably mean {code(new)}" if is_misspelling(old, new) else f"replace {quoted}"


def _move_clause(case: Case, surplus: Change, needed: Change, owner: str) -> str:
    quoted = setting(surplus.path, get_path(case.version(surplus.target).stated, surplus.path))
    key, wanted = surplus.path[-1], needed.path[-1]
    if surplus.target != needed.target:
        other = case.written(needed.target.key).latest
        is_known = other and (other["metadata"]["name"] in case.stated_words or not case.hides_faults)
        return f"move {quoted}{owner} to {f'the {title(other)}' if is_known else 'another object'}"
    if metadata_noun(surplus.path) and metadata_noun(needed.path) not in ("", metadata_noun(surplus.path)):
        return f"turn {quoted}{owner} into {'a label' if needed.path[-2] == 'labels' else 'an annotation'}"
    if surplus.path[:-1] == needed.path[:-1] and isinstance(key, str):
        # "The key in" a mapping could mean one of the keys inside it.
        if dict in (type(surplus.old), type(needed.new)) and not is_misspelling(key, wanted):
            return f"use another field in place of {quoted}{owner}"
        is_key = surplus.old == needed.new or not isinstance(surplus.old, dict)
        return _replacement(case, f"{'the key in ' if is_key else ''}{quoted}{owner}", "name", key, wanted)
    depth = next((depth for depth, part in enumerate(surplus.path) if (part,) != needed.path[depth : depth + 1]), 0)
    if isinstance(surplus.path[depth], int) or (isinstance(wanted, int) and needed.path[:-1] == surplus.path[:depth]):
        entries = section(surplus.path[:depth])
        return f"regroup the entries of {entries}{owner}, where each hyphen starts a separate entry"
    if key == wanted:
        origin, destination = (
            section(path[:-1]) if field_names(path[:-1]) else "the top level" for path in (surplus.path, needed.path)
        )
        return f"move {quoted}{owner} from {origin} to {destination}"
    return f"use another field in place of {quoted}{owner}"


def _command_clause(case: Case, guess: Guess) -> str:
    change = guess.changes[0]
    if not change.path:
        following = case.answer.command_at(guess.changes[-1].target.key)
        is_moved = len(guess.changes) > 1 and following is not None
        return f"run {code(change.old)} before {code(following.text)}" if is_moved and following else ""
    if change.new is MISSING:
        return f"leave out {code(change.old)}"
    flag, wanted = flag_and_value(change.new)
    if change.old is MISSING:
        known = flag or (wanted if wanted in (*case.stated_words, "|") else "")
        return f"add {code(known) if known else 'an argument'} to the command"
    old = flag_and_value(change.old)[1]
    parts = [re.split("[=,]", text) for text in (old, wanted)]
    differing = [pair for pair in zip(*parts, strict=False) if pair[0] != pair[1]]
    if len(differing) == 1 and len(parts[0]) == len(parts[1]):
        old, wanted = differing[0]
    return _replacement(case, f"{code(change.old)} in the command", flag or "name", old, wanted)


def _line_clause(case: Case, guess: Guess) -> str:
    change = guess.changes[0]
    if change.old is MISSING:
        instruction = change.new.split()[0]
        return f"add {f'the instruction {code(instruction)}' if instruction.isupper() else 'a line'}"
    if change.new is MISSING:
        return f"{'remove' if guess.changes[-1].new is MISSING else 'move down'} {code(change.old.strip())}"
    words, wanted = _WORD.findall(change.old), _WORD.findall(change.new)
    edits = [edit for edit in SequenceMatcher(None, words, wanted).get_opcodes() if edit[0] != "equal"]
    if not edits:
        return f"correct the quotes or brackets in {code(change.old.strip())}"
    if words[:1] != wanted[:1] and "".join(words[:1] + wanted[:1]).isupper():
        return f"use the instruction {code(wanted[0])} in place of {code(words[0])}"
    if len(edits) != 1:
        return f"change {code(change.old.strip())}"
    _, start, end, wanted_start, wanted_end = edits[0]
    old, new = " ".join(words[start:end]), " ".join(wanted[wanted_start:wanted_end])
    if not old:
        is_option = re.match(r"-|\w+=", new) or new in case.stated_words
        return f"add {code(re.split('[= ]', new)[0]) if is_option else 'an argument'} to that line"
    return _replacement(case, f"{code(old)} in that line", "name", old, new) if new else f"remove {code(old)}"
