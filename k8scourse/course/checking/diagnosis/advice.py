"""Narrows a correction down to one mistake, and decides which of its steps the learner gets.

The edit for a slip is shown at once, and so is an Undo, because no thinking leads around it. Any other edit is the
fix, for which the learner has to ask. Graded work gets no edit.
"""

from __future__ import annotations

from dataclasses import replace

from k8scourse.course.checking.diagnosis.causes import has_helped
from k8scourse.course.checking.diagnosis.changes import CandidateEdit, Change
from k8scourse.course.checking.diagnosis.object_differences import NAME
from k8scourse.course.checking.diagnosis.remarks import remark_on, slip_in
from k8scourse.course.checking.diagnosis.snapshot import Case, Source, documents_of
from k8scourse.course.checking.diagnosis.trials import Correction, Trials
from k8scourse.course.checking.diagnosis.wording import at_command, at_field, at_line
from k8scourse.course.checking.goal_runner import Steps
from k8scourse.course.checking.result import Diagnosis
from k8scourse.kube.machinery.fieldpath import MISSING, get_path

_MAX_EDITS = 3
"""More edits than these are the solution's design, and not a correction of the learner's."""
_MAX_COMMAND_LINES = 20


def one_mistake(case: Case, trials: Trials, correction: Correction) -> Steps[Correction | None]:
    """Return the edit of a correction that helps by itself, or else all its edits if they are in one place."""
    edits = _edits(correction)
    if len(edits) == 1:
        return correction if _is_begun(edits[0]) else None
    if _fill_one_block(case, edits):
        return correction
    own = [candidate for candidate in edits if candidate.is_own]
    for candidate in own[:_MAX_EDITS] or filter(_is_begun, edits[:1]):
        part = yield from trials.make([candidate], undoes=correction.trial.undone is not None)
        if part and has_helped(case, part, correction):
            return part
    located = [locate(case, candidate.changes[0]) for candidate in edits]
    places = {place.file or place.quoted for place in located}
    is_one_edit = len(places) == 1 and all(places) and len(edits) <= _MAX_EDITS
    return correction if is_one_edit and all(map(_is_begun, edits)) else None


def _fill_one_block(case: Case, edits: list[CandidateEdit]) -> bool:
    """Return whether edits are the fields of one missing block, which the API server stores as an empty one."""
    (target, block), *others = {
        (change.target, change.path[:-1]) for candidate in edits for change in candidate.changes
    }
    written = case.objects.get(target.key)
    return not others and written is not None and get_path(written.latest, block) == {}


def _edits(correction: Correction) -> list[CandidateEdit]:
    """Return the candidates, without a command that only lets the others take effect."""
    edits = [
        candidate
        for candidate in correction.candidates
        if not (candidate.is_own and candidate.changes[0].target.kind == "before")
    ]
    return edits or [correction.candidates[0]]


def _is_begun(candidate: CandidateEdit) -> bool:
    """Return whether a candidate is an edit, and not a whole object or command of the solution."""
    return candidate.is_own or bool(candidate.changes[0].path)


def advise(case: Case, mistake: Correction) -> Diagnosis:
    """Return the place of a mistake and its steps. The cause names the kind of mistake, and is often ""."""
    candidate, *others = _edits(mistake)
    place = locate(case, candidate.changes[0])
    # What the learner has not written is in none of their commands, and may be what they are to find.
    is_visible = case.is_guided or not (case.hides_faults or candidate.changes[0].old is MISSING)
    if not (candidate.is_own or (is_visible and place.file)):
        place = Diagnosis("")
    slip = slip_in(case, candidate)
    fix = tuple(mistake.trial.steps) if case.answer.task.policy.shows_edits and _is_advisable(mistake) else ()
    diagnosis = replace(place, cause=remark_on(case, candidate) or slip, remedy=needed_undo(mistake).remedy, fix=fix)
    return diagnosis.with_fix() if (slip and not others) or fix == diagnosis.remedy else diagnosis


def needed_undo(correction: Correction) -> Diagnosis:
    """Return the Undo of a command that is wrong itself, and is not merely in the way of the solution's steps."""
    undone = correction.trial.undone
    remaining = [candidate.changes[0].target for candidate in correction.candidates if not candidate.is_own]
    if undone is None or not correction.is_own or ("before", undone.start) in remaining or correction.broken_rules:
        return Diagnosis("")
    return replace(at_command(undone), remedy=(correction.trial.steps[0],))


def _is_advisable(correction: Correction) -> bool:
    """Return whether a trial has done no harm, and has steps that a learner could take."""
    if any(step.kind == "run" and step.text.count("\n") >= _MAX_COMMAND_LINES for step in correction.trial.steps):
        return False
    # Deleting a broken field often meets the first goal, although the learner has added it for a later one.
    changes = [change for candidate in correction.candidates for change in candidate.changes]
    only_deletes = correction.is_own and all(change.path and change.new is MISSING for change in changes)
    return not correction.broken_rules and (correction.solves_task if only_deletes else correction.keeps_goals)


def locate(case: Case, change: Change) -> Diagnosis:
    """Return a diagnosis that points to the line or the command that a change is about."""
    answer = case.answer
    kind, key = change.target
    if kind == "lines":
        return at_line(answer, key, None if change.old is MISSING else int(change.path[0]) + 1)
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
