"""Locates a mistake, and decides which of its steps the learner gets.

The edit for a slip is shown at once, and so is an Undo, because no thinking leads around it. Any other edit is the
fix, for which the learner has to ask. Graded work gets no edit before its answer key may be given out.
"""

import re
from collections.abc import Iterator
from dataclasses import replace

from k8scourse.checking.diagnosis.case import Case, SourceDocument
from k8scourse.checking.diagnosis.changes import CandidateEdit, Change, field_names, scalars
from k8scourse.checking.diagnosis.mistake_sentences import (
    destination,
    is_left_out,
    missing_field,
    missing_object,
    slip_in,
    state_at,
    what_was_done,
)
from k8scourse.checking.diagnosis.mistakes import MAX_EDITS, Mistake, fill_one_block
from k8scourse.checking.diagnosis.object_differences import NAME
from k8scourse.checking.diagnosis.trials import Fix
from k8scourse.checking.diagnosis.wording import at_command, at_field, at_line
from k8scourse.checking.objects import documents_of
from k8scourse.checking.rebuilding import changes_immutable_field, rebuild_commands
from k8scourse.checking.result import Diagnosis, RemedyStep
from k8scourse.kube.machinery.fieldpath import MISSING

_MAX_COMMAND_LINES = 20


def advise(case: Case, mistake: Mistake, seen: Diagnosis) -> Diagnosis:
    """Add to what was *seen* the place of a mistake, the words for it, and its steps."""
    # Half of the remaining work is no fix, and neither is an edit that does harm without the others.
    fix = mistake.fix
    if fix is not mistake.whole and fix.edits[0].changes[0].target.kind != "command":
        fix = fix if fix.is_own and _is_advisable(fix) else mistake.whole
    is_offered = case.answer.task.policy.shows_edits and _is_one_edit(case, fix) and _is_advisable(fix)
    steps = _steps(case, fix) if is_offered else ()
    undo = _needed_undo(fix)
    candidate = mistake.edit
    slip = slip_in(case, candidate) if candidate else ""
    if candidate is None:
        place, words = undo, missing_object(case, fix.edits)
    else:
        place = _place_of(case, candidate)
        words = what_was_done(case, candidate) or slip or state_at(case, candidate, is_shown=bool(place.line))
    diagnosis = replace(
        seen.at(place) if place.quoted else seen,
        cause=f"{seen.cause} {words}".strip(),
        # A mistake that has a name does not come from a misunderstood rule.
        rule="" if slip else seen.rule,
        background="" if slip else seen.background,
        remedy=undo.remedy,
        fix=steps,
        # In a milestone, choosing a field is part of the work.
        hint=missing_field(case, candidate) if candidate and case.answer.task.project else "",
    )
    return diagnosis.with_fix() if (slip and len(fix.edits) == 1) or steps == undo.remedy else diagnosis


def _place_of(case: Case, candidate: CandidateEdit) -> Diagnosis:
    """Return the line or the command that an edit changes. Something missing has no line to blame."""
    change = candidate.changes[0]
    place = locate(case, _change_to_show(candidate))
    if place.file and is_left_out(case, change):
        return Diagnosis()
    # What the learner has not written is in none of their commands, and may be what they are to find.
    is_visible = case.is_guided or not (case.hides_faults or change.old is MISSING)
    return place if candidate.is_own or (is_visible and place.file) else Diagnosis()


def background(case: Case, mistake: Mistake | None, *, has_reason: bool) -> str:
    """Return the goal's `feedback` if a tested fix is in its `feedback_fields`, or if nothing speaks against it."""
    fields = case.goal.feedback_fields
    edits = ([mistake.edit] if mistake.edit else mistake.whole.edits) if mistake else []
    edited = {name for edit in edits for change in edit.changes for name in _edited_names(change)}
    is_relevant = not has_reason if fields is None or not edited else not edited.isdisjoint(fields)
    return case.goal.feedback if is_relevant else ""


def _edited_names(change: Change) -> Iterator[str]:
    """Yield the fields around and within a change, or its words in a command or a line. A whole object has none."""
    for path, value in scalars([change.old, change.new], change.path) if change.path else ():
        is_yaml = change.target.kind in ("object", "documents")
        yield from field_names(path) if is_yaml else re.findall(r"\w[\w-]*", str(value))


def correction(fix: Fix) -> tuple[RemedyStep, ...]:
    """Return the steps of a fix for a report, whose reader no longer has the terminal, or none if it does harm."""
    steps = [replace(step, kind="back") if step.kind == "undo" else step for step in fix.trial.steps]
    return tuple(steps) if _is_advisable(fix) else ()


def _change_to_show(candidate: CandidateEdit) -> Change:
    """Return the first change of an edit. If it joins two entries of a list, the second has the surplus hyphen."""
    change = candidate.changes[0]
    needed = destination(candidate)
    if needed and needed.target == change.target and change.path and isinstance(index := change.path[-1], int):
        following = (*change.path[:-1], index + 1)
        if needed.path[:-1][: len(following)] == following:
            return change._replace(path=following)
    return change


def _steps(case: Case, fix: Fix) -> tuple[RemedyStep, ...]:
    """Return the steps of a trial. That of a milestone has only saved files, which the learner's cluster may refuse."""
    answer = case.answer
    steps = list(fix.trial.steps)
    manifests = [step.text for step in steps if answer.is_manifest(step.file)]
    if answer.task.project and changes_immutable_field(answer.cluster, manifests):
        steps += [RemedyStep("run", command) for command in rebuild_commands(answer.session)]
    return tuple(steps)


def _is_one_edit(case: Case, fix: Fix) -> bool:
    """Return whether a fix is a small change in one file or command."""
    edits = fix.edits
    if not all(edit.is_begun for edit in edits):
        return False
    if len(edits) == 1 or fill_one_block(case, edits):
        return True
    located = [locate(case, edit.changes[0]) for edit in edits]
    places = {place.file or place.quoted for place in located}
    return len(places) == 1 and all(places) and len(edits) <= MAX_EDITS


def _needed_undo(fix: Fix) -> Diagnosis:
    """Return the Undo of a command that is wrong itself, and is not merely in the way of the solution's steps."""
    undone = fix.trial.undone
    remaining = [candidate.changes[0].target for candidate in fix.candidates if not candidate.is_own]
    if undone is None or not fix.is_own or ("before", undone.start) in remaining or fix.broken_rules:
        return Diagnosis()
    if fix.starts_again:
        return Diagnosis()
    return replace(at_command(undone), remedy=(fix.trial.steps[0],))


def _is_advisable(fix: Fix) -> bool:
    """Return whether a trial has done no harm, and has steps that a learner could take."""
    if any(step.kind == "run" and step.text.count("\n") >= _MAX_COMMAND_LINES for step in fix.trial.steps):
        return False
    # Deleting a broken field often meets the first goal, although the learner has added it for a later one.
    only_deletes = fix.is_own and all(change.path and change.new is MISSING for change in fix.changes)
    return not fix.broken_rules and (fix.solves_task if only_deletes else fix.keeps_goals)


def locate(case: Case, change: Change) -> Diagnosis:
    """Return a diagnosis that points to the line or the command that a change is about."""
    answer = case.answer
    kind, key = change.target
    if kind == "lines":
        return at_line(answer, key, None if change.old is MISSING else int(change.path[0]) + 1)
    if kind == "documents":
        number = int(change.path[0])
        return at_field(answer, SourceDocument(key, number, documents_of(answer.files[key])[number]), change.path[1:])
    if kind == "file":
        return at_command(answer.command_at(change.old))
    if kind != "object":
        return at_command(answer.command_at(key))
    source = case.written(key).source
    if source is None:
        return at_command(case.command_for(key, change.path))
    is_stated = change.path and change.path[0] in source.document.value
    return at_field(answer, source, change.path if is_stated else NAME if change.path else ("kind",))
