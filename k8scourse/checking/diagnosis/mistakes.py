"""Narrows a fix down to the one edit that Check points to: the one that changes the evidence most by itself."""

import re
from typing import NamedTuple

from k8scourse.checking.diagnosis.case import Case
from k8scourse.checking.diagnosis.changes import CandidateEdit, Rank
from k8scourse.checking.diagnosis.mistake_sentences import destination, slip_in
from k8scourse.checking.diagnosis.trials import Fix, Trials
from k8scourse.checking.goal_runner import Steps
from k8scourse.kube.machinery.fieldpath import MISSING, get_path

MAX_EDITS = 3
"""More edits than these are the solution's design, and not a fix of the learner's."""


class Mistake(NamedTuple):
    """A part of a tested fix.

    Attributes:
        edit: What the place points to, or None if the fix only adds work that is not begun.
        fix: The trial with the fewest steps that make the edit.
        whole: The fix of which it is a part.
    """

    edit: CandidateEdit | None
    fix: Fix
    whole: Fix


def one_mistake(case: Case, trials: Trials, fix: Fix) -> Steps[Mistake]:
    """Return the edit of a fix that the evidence is about, or else its first edit of the learner's own work."""
    trials.allow(MAX_EDITS + 1)
    fix = yield from _without_needless_removal(case, trials, fix)
    begun = sorted((edit for edit in fix.edits if edit.is_begun), key=lambda edit: not edit.is_own)
    own = [edit for edit in begun if edit.is_own]
    if not begun or fix.starts_again:
        return Mistake(None, fix, fix)
    if len(fix.edits) == 1 or fill_one_block(case, fix.edits):
        return Mistake(begun[0], fix, fix)
    helpful = []
    # Where the learner is to find a fault, their own mistake comes first.
    for edit in ((case.hides_faults and own) or begun)[:MAX_EDITS]:
        alone = yield from trials.make(_with_only(fix, edit), undoes=fix.trial.undone is not None)
        if alone and _gets_further(case, alone.run):
            helpful.append(Mistake(edit, alone, fix))
            if not case.findings:
                break
    if helpful:
        # A wrong path also changes the text of a refused connection, but only the right port ends that refusal.
        return min(helpful, key=lambda mistake: len(_values(case) & _values(mistake.fix.run)))
    # With further steps, an edit may only make the learner's work fit those of the solution.
    return Mistake(own[0] if own and fix.is_all_own else None, fix, fix)


def _with_only(fix: Fix, edit: CandidateEdit) -> list[CandidateEdit]:
    """Return the steps of a fix without its other edits."""
    return [candidate for candidate in fix.candidates if candidate == edit or candidate not in fix.edits]


def _values(case: Case) -> set[str]:
    return {value for finding in case.findings for value in finding.values}


def _gets_further(before: Case, after: Case) -> bool:
    """Return whether a test passes, fails at a later step, or at the same step in another way."""
    if before.failure is None or after.failure is None:
        return after.result.verdict == "passed"
    if after.failure.place != before.failure.place:
        return _progress(after.failure.place) > _progress(before.failure.place)
    if before.findings:
        return not {finding.identity for finding in before.findings} <= {one.identity for one in after.findings}
    return after.result.found != before.result.found or after.result.expected != before.result.expected


def _progress(place: str) -> list[str]:
    return [step.zfill(9) for step in re.findall(r"\w+", place)]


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
