"""Adds to the evidence of a failed goal what only a tested fix can tell: the place of a mistake, and its edit.

Differences from the task's words and from the reference solution only suggest where to look (`strategies.py`). An edit
counts if the goal passes once it is made on a fork (`trials.py`), and `advice.py` says where that is. For example, a
policy opens port 8080, and the solution's opens 6379. With that one value replaced, the goal passes, so Check quotes
the line with the port.

Work that never reached the cluster comes before all of this (`obstacles.py`). A refused command may have been the wrong
idea, so the search goes on after it, unless a trial shows that overcoming the refusal helps.
"""

import warnings
from collections.abc import Sequence
from dataclasses import replace
from typing import NamedTuple

from k8scourse.checking.diagnosis.advice import advise, background, locate
from k8scourse.checking.diagnosis.case import Case
from k8scourse.checking.diagnosis.changes import CandidateEdit, Rank, Target
from k8scourse.checking.diagnosis.command_lines import command_name, flag_and_value
from k8scourse.checking.diagnosis.deleted_objects import tested_way_back
from k8scourse.checking.diagnosis.evidence import evidence
from k8scourse.checking.diagnosis.findings import findings_about
from k8scourse.checking.diagnosis.mistakes import MAX_EDITS, Mistake, fill_one_block, one_mistake
from k8scourse.checking.diagnosis.object_differences import NAME, NAMESPACE
from k8scourse.checking.diagnosis.obstacles import Obstacle, mentions, obstacles
from k8scourse.checking.diagnosis.reasons import reason_lines
from k8scourse.checking.diagnosis.strategies import (
    FOR_INDEPENDENT_GOALS,
    STRATEGIES,
    Differences,
    Strategy,
    next_command,
    objects,
)
from k8scourse.checking.diagnosis.text_differences import command_candidates, file_candidates
from k8scourse.checking.diagnosis.trials import Fix, Trials
from k8scourse.checking.goal_runner import Steps
from k8scourse.checking.result import Diagnosis
from k8scourse.checking.task_session import CommandRecord
from k8scourse.kube.machinery.reasons import subject_of


class Search(NamedTuple):
    """A diagnosis, with the mistake that a trial has shown. That `is_new` unless an earlier goal has it too."""

    diagnosis: Diagnosis
    mistake: Mistake | None = None
    is_new: bool = True


def diagnose(case: Case) -> Steps[Diagnosis]:
    """Return what Check says about a goal that is not met. This pauses before each trial, and changes nothing."""
    if case.shows_only_symptom:
        return evidence(case)
    trials = Trials(case)
    try:
        diagnosis = (yield from search(case, trials)).diagnosis
        step = None if diagnosis.remedy else tested_way_back(case, trials, diagnosis)
    except Exception as error:  # noqa: BLE001 (An answer can contain anything, and its score must not depend on this.)
        warnings.warn(f"{case.answer.task.id}: the diagnosis failed: {error!r}", RuntimeWarning, stacklevel=1)
        return Diagnosis(f"The test finds: {case.result.found}")
    return replace(diagnosis, remedy=(step,)) if step else diagnosis


def search(case: Case, trials: Trials, known: Fix | None = None) -> Steps[Search]:
    """Search for the mistake behind a failed goal. *known* is the fix of an earlier goal, if it meets this one too."""
    blocked = [] if known else list(obstacles(case, trials))
    if case.answer.task.policy.plays_drills:
        # A drill says what went wrong. The design is the learner's, and each trial would take seconds.
        return Search(blocked[0].diagnosis if blocked else Diagnosis(case.result.found))
    obstacle = next((obstacle for obstacle in blocked if obstacle.is_latest), None)
    if obstacle and (found := (yield from _if_in_the_way(case, trials, obstacle))):
        return found
    fix = known or ((yield from _tested_fix(case, trials)) if case.has_work else None)
    mistake = (yield from one_mistake(case, trials, fix)) if fix else None
    diagnosis = _explained(case, mistake)
    if obstacle is None:
        obstacle = _earlier_obstacle(blocked, diagnosis, mistake)
        if obstacle and (found := (yield from _if_in_the_way(case, trials, obstacle))):
            return found
    if obstacle and not (fix and _is_about_another_object(case, obstacle.command)):
        diagnosis = _after_refusal(obstacle, diagnosis, fix)
    return Search(diagnosis, mistake, known is None)


def _explained(case: Case, mistake: Mistake | None) -> Diagnosis:
    """Join the evidence and the advice."""
    is_own = mistake is not None and mistake.whole.is_all_own
    seen = evidence(case, is_own_mistake=is_own)
    has_cause = seen.cause or case.stated_cause  # That may have become the first sentence.
    if mistake and not (case.findings or seen.reasons or has_cause or case.is_about_settings):
        seen = replace(seen, reasons=_reasons_ended_by(case, mistake.whole, is_own=is_own))
    if not (has_cause or seen.rule):
        seen = replace(seen, background=background(case, mistake, has_reason=bool(seen.reasons)))
    return advise(case, mistake, seen) if mistake else seen


def _reasons_ended_by(case: Case, fix: Fix, *, is_own: bool) -> tuple[str, ...]:
    """Return the reasons that the objects of a fix have in the learner's test, and no longer have after the fix."""
    keys = [change.target.key for change in fix.changes if change.target.kind == "object"]
    subjects = [subject_of(case.stored[key]) for key in keys if key in case.stored]
    remaining = {finding.chain[-1].code for finding in findings_about(fix.run, subjects)}
    ended = [finding for finding in findings_about(case, subjects) if finding.chain[-1].code not in remaining]
    return reason_lines(case, ended, is_own_mistake=is_own)


# Work that never reached the cluster


def _earlier_obstacle(blocked: Sequence[Obstacle], diagnosis: Diagnosis, mistake: Mistake | None) -> Obstacle | None:
    """Return an obstacle that is still in the way, unless the goal fails because of a mistake elsewhere."""
    is_own = bool(diagnosis.remedy or (mistake and mistake.edit and mistake.edit.is_own))
    for obstacle in blocked:
        is_same_command = obstacle.command is not None and obstacle.diagnosis.quoted == diagnosis.quoted
        if is_same_command or not (is_own or _is_unrelated(obstacle.command, mistake and mistake.whole)):
            return obstacle
    return None


def _if_in_the_way(case: Case, trials: Trials, obstacle: Obstacle) -> Steps[Search | None]:
    """Return the diagnosis of an obstacle, or None if it is a refusal and no trial shows that overcoming it helps."""
    tested = yield from _with_mistake(case, trials, obstacle)
    return tested or (None if obstacle.refusal else Search(obstacle.diagnosis))


def _is_about_another_object(case: Case, command: CommandRecord | None) -> bool:
    """Return whether the test has failed on a setting of an object that a refused command does not name."""
    witness = case.failure and case.failure.about
    if not (witness and command and case.is_about_settings):
        return False
    return not (command.used_files or mentions(command, [witness[2]]))


def _after_refusal(obstacle: Obstacle, diagnosis: Diagnosis, fix: Fix | None) -> Diagnosis:
    """State a refusal, and then why the goal is not met."""
    refused = obstacle.diagnosis
    if not (diagnosis.quoted or diagnosis.remedy or diagnosis.fix or refused.file):
        diagnosis = replace(diagnosis, quoted=refused.quoted)
    return replace(diagnosis, observed=f"{_refusal_beside(obstacle, fix)} {diagnosis.observed}")


def _refusal_beside(obstacle: Obstacle, fix: Fix | None) -> str:
    """Return the words for an obstacle. They advise replacing an object only if the fix has done that."""
    needs_replace = obstacle.command is not None and obstacle.command.needs_replace
    has_replaced = needs_replace and fix is not None and fix.trial.has_deleted
    return obstacle.refusal if obstacle.refusal and not has_replaced else obstacle.diagnosis.observed


def _is_unrelated(command: CommandRecord | None, fix: Fix | None) -> bool:
    """Return whether a failed command names none of the objects and commands with which the goal is met."""
    if command is None or fix is None or command.used_files or not command.has_failed:
        return False
    names = []
    for change in (candidate.changes[0] for candidate in fix.candidates):
        if change.target.kind == "before":
            names.append(command_name(change.new))
        elif change.target.kind == "object":
            kind, *_, name = change.target.key.split("/")
            names += [kind.lower(), name]
    return bool(names) and not mentions(command, names)


def _with_mistake(case: Case, trials: Trials, obstacle: Obstacle) -> Steps[Search | None]:
    """Return an obstacle's diagnosis with the edit that lets its command succeed, or None if no trial finds one."""
    diagnosis = obstacle.diagnosis
    if obstacle.command is None or diagnosis.remedy or obstacle.is_explained or case.reference is None:
        return None
    compare = file_candidates if diagnosis.file else command_candidates
    fix = yield from trials.smallest(compare(case, case.reference))
    mistake = fix and (yield from _mistake_behind_error(case, trials, fix, obstacle))
    if not mistake:
        return None
    if not (diagnosis.file or all(_corrects(candidate, obstacle.command) for candidate in mistake.fix.candidates)):
        return None
    return Search(advise(case, mistake, replace(diagnosis, observed=_refusal_beside(obstacle, fix))), mistake)


def _mistake_behind_error(case: Case, trials: Trials, fix: Fix, obstacle: Obstacle) -> Steps[Mistake | None]:
    """Return the edit that lets a failed command succeed. A trial ends at a command that fails."""
    suspects = [edit for edit in fix.edits if edit.is_begun and _is_tested_against(case, edit, obstacle)]
    if suspects and (len(fix.edits) == 1 or fill_one_block(case, fix.edits)):
        return Mistake(suspects[0], fix, fix)
    trials.allow(MAX_EDITS)
    for edit in suspects[:MAX_EDITS]:
        if alone := (yield from trials.make([edit])):
            return Mistake(edit, alone, fix)
    return None


def _is_tested_against(case: Case, edit: CandidateEdit, obstacle: Obstacle) -> bool:
    """Return whether the trial of an edit would meet the same error, if the edit had nothing to do with it."""
    rejected = obstacle.diagnosis
    if not rejected.file:
        return True
    place = locate(case, edit.changes[0])
    is_same_object = edit.changes[0].path[1:] not in (NAME, NAMESPACE)
    if obstacle.command and obstacle.command.needs_replace and is_same_object:
        # A trial replaces an object that cannot be updated, so any edit would seem to help.
        return (place.file, place.line) == (rejected.file, rejected.line)
    # A trial applies only the manifests that it edits. The files of a build or a chart are used together.
    return place.file == rejected.file or not any(map(case.answer.is_manifest, (place.file, rejected.file)))


def _corrects(candidate: CandidateEdit, command: CommandRecord) -> bool:
    """Return whether a candidate is about a flag or a slip in a command. With other arguments, it is another one."""
    change = candidate.changes[0]
    if change.target != Target("command", command.start):
        return False
    return candidate.rank is Rank.NEAR_MISS or bool(flag_and_value(change.old or change.new)[0])


# Locating the mistake


def _tested_fix(case: Case, trials: Trials) -> Steps[Fix | None]:
    strategies = FOR_INDEPENDENT_GOALS if case.answer.task.policy.has_independent_goals else STRATEGIES
    fix = yield from _first_fix(case, trials, strategies)
    return fix and ((yield from _repetition(case, trials, fix)) or fix)


def _first_fix(case: Case, trials: Trials, strategies: Sequence[Strategy]) -> Steps[Fix | None]:
    """Return the first fix of the learner's own work, or else the first that only continues it."""
    differences = Differences(case)
    unfinished = None
    for strategy in strategies:
        if trials.is_exhausted or (unfinished and strategy.undoes):
            break
        candidates = strategy.candidates(differences)
        # The objects that remaining commands would change tell the learner more than the commands do.
        may_tell_more = unfinished is None or (unfinished.has_only_commands and strategy.candidates is objects)
        fix = yield from _tried(trials, strategy, candidates if may_tell_more else _first_slip(candidates))
        if fix and fix.is_own and not (unfinished and fix.trial.undone):
            return (yield from _instead_of_right_line(case, trials, fix, candidates)) or fix
        if fix and may_tell_more and not fix.is_own:
            unfinished = fix
    return unfinished


def _tried(trials: Trials, strategy: Strategy, candidates: Sequence[CandidateEdit]) -> Steps[Fix | None]:
    if strategy.is_indivisible and candidates:
        return (yield from trials.attempt(candidates, undoes=strategy.undoes))
    return (yield from trials.smallest(candidates, undoes=strategy.undoes))


def _instead_of_right_line(
    case: Case, trials: Trials, fix: Fix, candidates: Sequence[CandidateEdit]
) -> Steps[Fix | None]:
    """Take back what the learner has changed needlessly, if that solves the task with the corrected value as it is.

    The solution's value can make up for such a change, although the learner's value is right too.
    """
    needless = [candidate for candidate in candidates if _takes_back(case, candidate)]
    if not needless or any(edit in needless or edit.rank is not Rank.WRONG_VALUE for edit in fix.candidates):
        return None
    other = (yield from trials.smallest(needless)) or (yield from trials.smallest(needless, undoes=True))
    return other if other and other.solves_task else None


def _takes_back(case: Case, candidate: CandidateEdit) -> bool:
    """Return whether an edit restores a part of an object as the task provided it."""
    change = candidate.changes[0]
    written = case.objects.get(change.target.key) if change.target.kind == "object" else None
    return written is not None and not written.is_new and change in written.reversal


def _first_slip(candidates: Sequence[CandidateEdit]) -> list[CandidateEdit]:
    """Return what is still worth a trial once it is known that the learner's work can be continued."""
    return [candidate for candidate in candidates if candidate.rank is Rank.NEAR_MISS][:1]


def _repetition(case: Case, trials: Trials, fix: Fix) -> Steps[Fix | None]:
    """Try an edited command without the edit, because the trial may have worked only by running it once more."""
    (target, *others) = {candidate.changes[0].target for candidate in fix.candidates}
    command = case.answer.command_at(target.key) if target.kind == "command" and not others else None
    if command is None or fix.trial.undone or command is case.answer.commands[-1]:
        return None
    return (yield from trials.attempt([next_command(case, command.text)]))
