"""Decides how much of a correction the learner gets to see, and where its mistake is.

In practice, the steps of a trial that has helped are shown as they were made. Of work that the learner has not begun,
only the object and the field are named. Graded work gets only the place.
"""

from __future__ import annotations

from dataclasses import replace
from itertools import islice
from typing import NamedTuple

from k8scourse.analysis.reasons.words import Severity
from k8scourse.course.checking.diagnosis.causes import has_helped
from k8scourse.course.checking.diagnosis.changes import Change, Guess, Rank, Target, is_misspelling
from k8scourse.course.checking.diagnosis.object_differences import MAX_REFERENCES, NAME, object_guesses
from k8scourse.course.checking.diagnosis.remarks import is_news, omissions, remark_on, state_of
from k8scourse.course.checking.diagnosis.snapshot import Case, Source, documents_of
from k8scourse.course.checking.diagnosis.strategies import Differences
from k8scourse.course.checking.diagnosis.trials import Correction, Trials
from k8scourse.course.checking.diagnosis.wording import at_command, at_field, at_line, code, setting
from k8scourse.course.checking.goal_runner import Steps
from k8scourse.course.checking.objects import stored_objects
from k8scourse.course.checking.result import Diagnosis, RemedyStep
from k8scourse.kube.machinery.fieldpath import MISSING, get_path

_MAX_EDITS = 3
"""More edits than these are the solution's design, and not a correction of the learner's."""
_MAX_COMMAND_LINES = 20


class Advice(NamedTuple):
    """What may be said about a correction.

    Attributes:
        diagnosis: The place and the remedy. Its cause is what the edit alone would not tell, and is often "".
        correction: The part of the correction that this is about. The cause must be one that it removes.
        is_about_own_work: Whether it points to a mistake of the learner.
        state: What is at that place, for a failure that has no other explanation.
    """

    diagnosis: Diagnosis
    correction: Correction | None = None
    is_about_own_work: bool = False
    state: str = ""


def advise(case: Case, trials: Trials, correction: Correction | None) -> Steps[Advice]:
    """Return the advice that follows from a correction. This may take further trials."""
    if correction is None:
        return Advice(Diagnosis(""))
    if not correction.is_own:
        return _about_remaining_work(case, correction)
    discarded = _discarded(correction)
    if discarded and (completion := (yield from _completion(case, trials))):
        return _choice(case, discarded, completion)
    part = correction if _is_one_edit(case, correction) else (yield from _helpful_part(case, trials, correction))
    if part:
        return _without_removal(case, part) or _with_steps(case, part)
    if _blames_history(correction) and _is_advisable(correction):
        # The history itself fails the goal. What to do instead is work that the learner has not begun.
        remedy = tuple(correction.trial.steps[:1])
        return Advice(replace(at_command(correction.trial.undone), remedy=remedy), correction, True)
    # No edit helps alone, so any of the learner's lines may be correct in their design, unless it is misspelled.
    slip = next((guess for guess in correction.guesses if guess.is_own and _is_misspelled(guess)), None)
    if slip is None:
        return _about_remaining_work(case, correction)
    return Advice(replace(locate(case, slip.changes[0]), cause=remark_on(case, slip)), correction, True)


def _blames_history(correction: Correction) -> bool:
    """Return whether a command has to be undone for its own sake, and not to begin again with the solution's steps."""
    undone = correction.trial.undone
    remaining = [guess.changes[0].target for guess in correction.guesses if not guess.is_own]
    return undone is not None and Target("before", undone.start) not in remaining


def _is_misspelled(guess: Guess) -> bool:
    return is_misspelling(guess.changes[0].old, guess.changes[0].new)


def _is_one_edit(case: Case, correction: Correction) -> bool:
    """Return whether a correction is small, and changes only what the learner has begun to work on."""
    changes = [guess.changes[0] for guess in correction.guesses]
    edits = [change for change in changes if change.target.kind != "before"]
    begun = {guess.changes[0].target for guess in correction.guesses if guess.is_own}
    is_begun = all(change.target in begun for change in changes)
    if case.hides_faults:
        # Any other step in the same object may be the planted fault.
        is_begun = all(guess.is_own or _extends_own_list(guess.changes[0], correction) for guess in correction.guesses)
    is_one_place = len({locate(case, change).file for change in edits}) <= 1
    return is_begun and is_one_place and len(edits) <= _MAX_EDITS


def _extends_own_list(change: Change, correction: Correction) -> bool:
    """Return whether a change adds an entry to a list in which the learner has written another."""
    if change.old is not MISSING or not change.path or not isinstance(change.path[-1], int):
        return False
    own = [guess.changes[0] for guess in correction.guesses if guess.is_own]
    return any(
        other.target == change.target and other.path[: len(change.path) - 1] == change.path[:-1] for other in own
    )


def _helpful_part(case: Case, trials: Trials, correction: Correction) -> Steps[Correction | None]:
    """Return the edits of the learner's own work, or else one of them, if that helps without the others."""
    own = [guess for guess in correction.guesses if guess.is_own]
    groups = [[guess] for guess in own[:_MAX_EDITS]]
    if 1 < len(own) <= _MAX_EDITS and not correction.is_all_own:
        groups.append(own)
    for group in groups:
        part = yield from trials.make(group, undoes=correction.trial.undone is not None)
        if part and has_helped(case, part, correction):
            return part
    return None


def _with_steps(case: Case, correction: Correction) -> Advice:
    guess = next(guess for guess in correction.guesses if guess.is_own)
    remedy = tuple(correction.trial.steps) if _is_advisable(correction) else ()
    if not case.answer.task.policy.shows_edits:
        remedy = tuple(step for step in remedy if step.kind == "undo")
    diagnosis = replace(locate(case, guess.changes[0]), cause=remark_on(case, guess), remedy=remedy)
    if remedy and remedy[0].kind == "edit":
        place = at_line(case.answer, remedy[0].file, remedy[0].line)
        diagnosis = replace(diagnosis, file=place.file, line=place.line, quoted=place.quoted)
    change = guess.changes[0]
    return Advice(diagnosis, correction, True, state_of(case, change) if is_news(case, change) else "")


def _is_advisable(correction: Correction) -> bool:
    """Return whether a trial has done no harm, and has steps that a learner could take."""
    is_typed = all(_is_short(step) for step in correction.trial.steps)
    # A goal that only the mistake has met is rightly lost by taking the mistake back.
    only_undoes = [step.kind for step in correction.trial.steps] == ["undo"]
    return is_typed and not correction.broken_rules and (only_undoes or correction.keeps_goals)


def _is_short(step: RemedyStep) -> bool:
    return step.kind != "run" or step.text.count("\n") < _MAX_COMMAND_LINES


def _about_remaining_work(case: Case, correction: Correction) -> Advice:
    """Name what the learner has not begun, unless finding it is the task."""
    remaining = [guess for guess in correction.guesses if not guess.is_own]
    if case.hides_faults and remaining:
        return Advice(Diagnosis(""), correction)
    # A value of the learner whose edit has not helped alone may be correct, so only their omissions are named.
    named = remaining or [guess for guess in correction.guesses if guess.changes[0].old is MISSING]
    if not named:
        return Advice(Diagnosis(""), correction)
    change = named[0].changes[0]
    # Several places would be a list of the remaining steps, and no command has caused a value that was there before.
    is_located = len(named) == 1 and _is_in_file(case, change)
    located = locate(case, change) if is_located else Diagnosis("")
    cause = omissions(case, named) if case.answer.task.policy.shows_edits else ""
    return Advice(replace(located, cause=cause), correction)


def _is_in_file(case: Case, change: Change) -> bool:
    """Return whether a change is about a line that one of the files has."""
    if change.old is MISSING or not change.path or change.target.kind in ("command", "before"):
        return False
    if change.target.kind == "object" and case.written(change.target.key).source is None:
        return False
    return change.target.kind == "lines" or get_path(case.version(change.target).stated, change.path) is not MISSING


# Several designs


def _discarded(correction: Correction) -> Change | None:
    """Return the field of the learner that a correction removes, if that is its first edit."""
    own = [guess for guess in correction.guesses if guess.is_own]
    change = own[0].changes[0]
    is_removal = change.target.kind == "object" and change.path and change.new is MISSING
    return change if is_removal and own[0].rank is Rank.SURPLUS else None


def _completion(case: Case, trials: Trials) -> Steps[Correction | None]:
    """Return steps that meet the goal and keep all of the learner's work, if a known design has some."""
    if case.hides_faults or not case.answer.task.policy.shows_edits:
        return None
    for reference in islice(case.references(), MAX_REFERENCES):
        remaining = [guess for guess in object_guesses(case, reference) if not guess.is_own]
        completion = yield from trials.smallest(remaining)
        if completion and not completion.broken_rules:
            return completion
    return None


def _choice(case: Case, change: Change, completion: Correction) -> Advice:
    missing = omissions(case, completion.guesses)
    cause = f"{missing} You can change that, or choose a design without {setting(change.path, change.old)}."
    return Advice(replace(locate(case, change), cause=cause), completion, True)


def _without_removal(case: Case, correction: Correction) -> Advice | None:
    """Return advice that keeps a field, if a correction only deletes it and the task may need it.

    Deleting a broken setting often meets the first goal, although the learner has added it for a later one. That is
    possible wherever the solution has something else in the same object or file.
    """
    changes = [change for guess in correction.guesses for change in guess.changes]
    change = changes[0]
    is_removal = change.target.kind in ("object", "documents", "lines") and bool(change.path)
    if not (is_removal and all(one.new is MISSING for one in changes) and case.answer.task.policy.shows_edits):
        return None
    if not _has_substitute(case, change.target) or (correction.solves_task and _is_healthy(correction, change.target)):
        return None
    removed = code(change.old.strip()) if change.target.kind == "lines" else setting(change.path, change.old)
    cause = f"Removing {removed} helps, but does not solve the task. If your design needs it, correct it instead."
    return Advice(replace(locate(case, change), cause=cause), correction, True)


def _has_substitute(case: Case, target: Target) -> bool:
    """Return whether the closest solution sets something in an object or a file that the learner has not."""
    differences = Differences(case)
    for guess in differences.objects if target.kind == "object" else differences.files:
        if any(change.target == target and change.new is not MISSING for change in guess.changes):
            return True
    return False


def _is_healthy(correction: Correction, target: Target) -> bool:
    """Return whether the edited object works. In a stalled rollout, its earlier Pods may meet the goals."""
    cluster = correction.runner.final_state.cluster
    obj = stored_objects(cluster).get(target.key)
    return obj is None or not correction.case.problems(cluster, obj, Severity.ERROR)


# The place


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
