"""Narrows a fix down to one mistake: an edit, and the statements that it removes.

There is one test, `LocatedMistake.removes`. It compares two runs of the goal that differ only in the edit, and asks
whether a statement is true of the first and false of the second. The sentence, the rule and the line follow from it.
"""

import re
from collections.abc import Sequence
from itertools import chain, islice
from typing import NamedTuple

from k8scourse.analysis.reasons.words import Severity, table
from k8scourse.checking.diagnosis.changes import CandidateEdit, Change, Rank, Target, field_names
from k8scourse.checking.diagnosis.mistake_sentences import destination, slip_in
from k8scourse.checking.diagnosis.object_differences import hyphen_edit
from k8scourse.checking.diagnosis.snapshot import Case
from k8scourse.checking.diagnosis.statements import (
    Statement,
    explains_itself,
    observed,
    recorded_causes,
    stated_causes,
)
from k8scourse.checking.diagnosis.trials import Fix, Trials
from k8scourse.checking.goal_runner import Steps
from k8scourse.kube.machinery.fieldpath import MISSING, Path, all_fields, get_path

MAX_EDITS = 3
"""More edits than these are the solution's design, and not a fix of the learner's."""
_MAX_SUSPECTS = 4


class LocatedMistake(NamedTuple):
    """An edit, with a run of the goal's test before it and a trial after it.

    Attributes:
        edit: What the line points to, or None if the runs differ in several edits or in work that is not begun.
        before: The learner's own run, or one in which their other mistakes are corrected.
        after: The same with the edit.
        fix: The trial with the fewest steps that make the edit in the learner's work.
        whole: The fix of which it is a part.
    """

    edit: CandidateEdit | None
    before: Case
    after: Fix
    fix: Fix
    whole: Fix

    @property
    def is_own(self) -> bool:
        """Whether it is in something that the learner wrote, and is not merely work that remains."""
        return self.edit.is_own if self.edit else self.after.is_own

    def removes(self, statement: Statement) -> bool:
        """Return whether the edit makes a statement false, other than by letting the test fail at an earlier step."""
        after = self.after.run
        if after.result.verdict != "passed" and _progress(after) < _progress(self.before):
            return False
        return statement.share_in(after) < 1 and statement.share_in(self.before) == 1


def _progress(run: Case) -> list[str]:
    return [step.zfill(9) for step in re.findall(r"\w+", run.failure.place)] if run.failure else []


def as_a_whole(fix: Fix) -> LocatedMistake:
    """Return a fix as a mistake that has no single place."""
    return LocatedMistake(None, fix.case, fix, fix, fix)


def mistake_behind_error(
    case: Case, trials: Trials, fix: Fix, suspects: Sequence[CandidateEdit]
) -> Steps[LocatedMistake | None]:
    """Return which of the *suspects* lets a failed command succeed. The trial of each must repeat that command."""
    trials.allow(2 * _MAX_SUSPECTS)
    edits = _most_likely(case, [edit for edit in suspects if edit.is_begun])
    if edits and (len(fix.edits) == 1 or fill_one_block(case, fix.edits)):
        return as_a_whole(fix)._replace(edit=edits[0])
    # A trial ends at a command that fails, so no other run has this error.
    error = Statement(lambda run: run is case)
    return (yield from _best_remover(trials, fix, edits, error))


def one_mistake(case: Case, trials: Trials, fix: Fix) -> Steps[LocatedMistake]:
    """Return the edit of a fix that removes the most direct statement about the failure."""
    trials.allow(2 * _MAX_SUSPECTS)
    fix = yield from _without_needless_removal(case, trials, fix)
    whole = as_a_whole(fix)
    edits = fix.edits
    if not any(_has_place(case, edit) for edit in edits) or fix.starts_again:
        return whole
    if hyphen := (yield from _hyphen_alone(case, trials, fix)):
        return hyphen
    if len(edits) == 1 or fill_one_block(case, edits):
        return whole._replace(edit=edits[0])
    return (yield from mistake_behind(case, trials, fix, _most_direct(case, whole)))


def mistake_behind(case: Case, trials: Trials, fix: Fix, statements: list[Statement]) -> Steps[LocatedMistake]:
    """Return the edit of a fix for the first of the *statements* that one removes, or else the whole of it."""
    suspects = _most_likely(case, fix.edits)
    for statement in statements:
        if mistake := (yield from _best_remover(trials, fix, suspects, statement)):
            return mistake if mistake.edit and _has_place(case, mistake.edit) else mistake._replace(edit=None)
    return as_a_whole(fix)


def _hyphen_alone(case: Case, trials: Trials, fix: Fix) -> Steps[LocatedMistake | None]:
    """Separate a wrong hyphen from a wrong value behind it, which one edit of the fix replaces together."""
    for edit in fix.edits:
        needed = destination(edit)
        surplus = edit.changes[0]
        if needed is None or not hyphen_edit(surplus, needed):
            continue
        stated = get_path(case.version(surplus.target).stated, surplus.path)  # This has none of the server's defaults.
        hyphen = hyphen_edit(surplus._replace(old=stated or surplus.old), needed)
        if hyphen and destination(hyphen) != needed and (alone := (yield from trials.make([hyphen]))):
            mistake = LocatedMistake(hyphen, case, alone, alone, fix)
            if mistake.removes(observed(case)):
                return mistake
    return None


def _most_likely(case: Case, edits: list[CandidateEdit]) -> list[CandidateEdit]:
    if case.hides_faults:
        edits = [edit for edit in edits if edit.is_own] or edits
    return sorted(edits, key=lambda edit: not edit.is_own)[:_MAX_SUSPECTS]


def _has_place(case: Case, edit: CandidateEdit) -> bool:
    return edit.is_begun and not _overrides_own_field(case, edit.changes[0])


def _overrides_own_field(case: Case, change: Change) -> bool:
    """Return whether an added field repeats what the learner says beside it, in fields that the solution does not use.

    Such an addition works, but nothing was missing: the mistake is somewhere in the learner's way of saying it.
    """
    is_field = change.target.kind in ("object", "documents") and change.path and isinstance(change.new, str)
    if not (is_field and change.old is MISSING and case.reference):
        return False
    version = case.version(change.target)
    block = get_path(version.stated, change.path[:-1])
    solved = [written.obj for written in case.reference.objects.values()]
    known = {field_names(path) for path, _ in all_fields(solved)}
    added = set(re.findall(r"\w+", change.new))
    for name, value in block.items() if isinstance(block, dict) else ():
        path = (*change.path[:-1], name)
        is_foreign = isinstance(value, str | int) and field_names(path) not in known and version.is_own(path)
        if is_foreign and not added.isdisjoint(re.findall(r"\w+", str(value))):
            return True
    return False


def _best_remover(
    trials: Trials, fix: Fix, edits: Sequence[CandidateEdit], statement: Statement
) -> Steps[LocatedMistake | None]:
    """Return the edit that removes the most of a statement, and without which the other edits remove the least."""
    best = None
    best_effect = -1.0
    for edit in edits:
        first = yield from _made_first(trials, fix, edit)
        last = yield from _made_last(trials, fix, edit, first)
        if last and last.before.result.verdict == "passed":
            continue  # This edit only keeps another goal.
        mistake = next((one for one in (first, last) if one and one.removes(statement)), None)
        if mistake is None:
            continue
        effect = statement.share_in((last or mistake).before) - statement.share_in((first or mistake).after.run)
        if effect == 1:
            return mistake
        if effect > best_effect or (effect == best_effect and best and _is_masked(best) and not _is_masked(mistake)):
            best = mistake
            best_effect = effect
    return best


def _is_masked(mistake: LocatedMistake) -> bool:
    """Return whether a mistake has an error of its own, which appears only after the others are corrected."""

    def errors(run: Case) -> set[str]:
        roots = [statement.root for statement in recorded_causes(run, mistake.whole) if statement.obj]
        return {root.code for root in roots if root and table()[root.code].severity is Severity.ERROR}

    own_run = mistake.whole.case
    return mistake.before is not own_run and not errors(mistake.before) <= errors(own_run)


def _most_direct(case: Case, whole: LocatedMistake) -> list[Statement]:
    causes = chain(recorded_causes(case, whole.after), stated_causes(case, whole.after))
    # Almost any edit changes some ordinary decision.
    problems = (cause for cause in causes if cause.finding is None or cause.finding.severity >= Severity.WARNING)
    first = list(islice(filter(whole.removes, problems), 1))
    return [observed(case), *first] if explains_itself(case) else [*first, observed(case)]


def _made_first(trials: Trials, fix: Fix, edit: CandidateEdit) -> Steps[LocatedMistake | None]:
    """Compare the learner's run with one that has only this edit, and any of its block that the server insists on."""
    alone = yield from _without(trials, fix, [other for other in fix.edits if other != edit])
    if alone is None and edit.changes[0].target.kind == "object":
        elsewhere = [other for other in fix.edits if _block_of(other) != _block_of(edit)]
        alone = yield from _without(trials, fix, elsewhere)
    return alone and LocatedMistake(edit, fix.case, alone, alone, fix)


def _block_of(edit: CandidateEdit) -> tuple[Target, Path]:
    return edit.changes[0].target, edit.changes[0].path[:-1]


def _made_last(
    trials: Trials, fix: Fix, edit: CandidateEdit, first: LocatedMistake | None
) -> Steps[LocatedMistake | None]:
    """Compare the runs with and without this edit after all others, because two mistakes can have one symptom."""
    targets = {other.changes[0].target for other in fix.edits}
    if len(targets) > 1 and edit.changes[0].target.kind in ("command", "before"):
        return None  # A word of a command may be wrong only beside the solution's other commands.
    others = yield from _without(trials, fix, [edit])
    if others is None:
        return None
    # What is added to one object often belongs together, but a wrong value is a mistake by itself.
    is_small = len(targets) == 1 and len(fix.edits) <= MAX_EDITS
    # Half of the work that remains, such as a label without its selector, corrects nothing.
    is_further_work = not edit.is_own and edit.changes[0].old is MISSING
    is_separate = (edit.rank <= Rank.WRONG_VALUE or not is_small) and not (fix.trial.undone or is_further_work)
    return LocatedMistake(edit, others.run, fix, first.fix if first and is_separate else fix, fix)


def _without(trials: Trials, fix: Fix, edits: Sequence[CandidateEdit]) -> Steps[Fix | None]:
    kept = [candidate for candidate in fix.candidates if candidate not in edits]
    return (yield from trials.make(kept, undoes=fix.trial.undone is not None))


def _without_needless_removal(case: Case, trials: Trials, fix: Fix) -> Steps[Fix]:
    """Keep a block of the learner that an edit replaces with a different one, if adding that one is enough."""
    for edit in fix.edits:
        removal = edit.changes[0]
        addition = destination(edit)
        is_replaced = addition and addition.old is MISSING and addition.path[:-1] == removal.path[:-1]
        if addition and is_replaced and isinstance(removal.old, dict) and not slip_in(case, edit):
            others = [candidate for candidate in fix.candidates if candidate != edit]
            added = yield from trials.attempt([*others, CandidateEdit(Rank.UNTOUCHED, (addition,))])
            if added and not added.broken_rules and added.solves_task:
                return added
    return fix


def fill_one_block(case: Case, edits: list[CandidateEdit]) -> bool:
    """Return whether edits are the fields of one missing block, which the API server stores as an empty one."""
    (target, block), *others = {
        (change.target, change.path[:-1]) for candidate in edits for change in candidate.changes
    }
    written = case.objects.get(target.key)
    return not others and written is not None and get_path(written.latest, block) == {}
