"""The diagnosis of a failed goal, which is the same for every task.

    what was observed (`observation.py`), why, and the rule behind that (`causes.py`)
    the place of one mistake, and its tested fix (`advice.py`)

Differences from the task's words and from the reference solution only suggest where to look (`strategies.py`). An edit
counts if it helps once it is made on a fork (`trials.py`). Beside its line, Check says only what that edit removes
(`mistakes.py`). Work that never reached the cluster comes before all of this (`requests.py`). A refused command may
have been the wrong idea, so the diagnosis goes on after it, unless a trial shows that overcoming the refusal helps.
"""

import warnings
from collections.abc import Sequence
from dataclasses import replace
from typing import NamedTuple

from k8scourse.checking.diagnosis.advice import advise, locate
from k8scourse.checking.diagnosis.causes import blamed_values, why
from k8scourse.checking.diagnosis.changes import CandidateEdit, Rank, Target
from k8scourse.checking.diagnosis.command_lines import command_name, flag_and_value
from k8scourse.checking.diagnosis.deleted_objects import tested_way_back
from k8scourse.checking.diagnosis.mistake_sentences import missing_field, state_at
from k8scourse.checking.diagnosis.mistakes import (
    LocatedMistake,
    mistake_behind,
    mistake_behind_error,
    one_mistake,
)
from k8scourse.checking.diagnosis.object_differences import NAME, NAMESPACE
from k8scourse.checking.diagnosis.observation import captions_of_test, observation, observes_value, where_observed
from k8scourse.checking.diagnosis.requests import Obstacle, mentions, obstacles
from k8scourse.checking.diagnosis.snapshot import Case
from k8scourse.checking.diagnosis.statements import explains_itself, observed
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
from k8scourse.checking.diagnosis.wording import at_field, sentence
from k8scourse.checking.goal_runner import Steps
from k8scourse.checking.result import Diagnosis
from k8scourse.checking.rules.diff import overlaps
from k8scourse.checking.task_session import CommandRecord
from k8scourse.kube.machinery.fieldpath import parse_path
from k8scourse.scenario.wording import permissions

UNKNOWN = "This goal is not met yet."
_MAX_WORDS = 30
"""A longer message leaves its observation to the evidence, because a reason begins with its own symptom."""


class Search(NamedTuple):
    """A diagnosis, with the mistake that a trial has shown, and the obstacle that it reports."""

    diagnosis: Diagnosis
    mistake: LocatedMistake | None = None
    obstacle: Obstacle | None = None


def diagnose(case: Case) -> Steps[Diagnosis]:
    """Return what Check says about a goal that is not met. This pauses before each trial, and changes nothing."""
    if case.answer.task.policy.is_from_pool:
        return only_observed(case)
    trials = Trials(case)
    try:
        diagnosis = (yield from search(case, trials)).diagnosis
        step = None if diagnosis.remedy else tested_way_back(case, trials, diagnosis)
    except Exception as error:  # noqa: BLE001 (An answer can contain anything, and its score must not depend on this.)
        warnings.warn(f"{case.answer.task.id}: the diagnosis failed: {error!r}", RuntimeWarning, stacklevel=1)
        return Diagnosis(observed=UNKNOWN)
    if diagnosis.observed == UNKNOWN and diagnosis.lesson:
        diagnosis = replace(diagnosis, is_cause_enough=True)  # The goal's empty box already says that it is not met.
    return replace(diagnosis, remedy=(step,)) if step else diagnosis


def only_observed(case: Case) -> Diagnosis:
    """Return the diagnosis for an incident, in which finding the cause is the task."""
    return Diagnosis(observed=observation(case) or UNKNOWN)


def search(case: Case, trials: Trials, known: Fix | None = None, *, is_begun: bool = True) -> Steps[Search]:
    """Search for the mistake behind a failed goal.

    Args:
        case: The goal.
        trials: Runs the trials.
        known: The fix of an earlier goal, if it meets this one too.
        is_begun: Whether the learner has worked on the goal, so that there may be something to correct.
    """
    found = yield from _search(case, trials, known, is_begun=is_begun)
    diagnosis = found.diagnosis
    if not (diagnosis.quoted or diagnosis.remedy or found.obstacle):
        diagnosis = _with_named_field(case, diagnosis, found.mistake)
    if not diagnosis.observed:
        seen = observation(case) or UNKNOWN
        diagnosis = replace(diagnosis, observed=seen, is_cause_enough=bool(diagnosis.cause))
    is_evident = explains_itself(case) and diagnosis.observed != UNKNOWN
    is_explained = is_evident or case.answer.task.policy.plays_drills or diagnosis.cause or diagnosis.quoted
    return found._replace(diagnosis=replace(diagnosis, is_explained=bool(is_explained or diagnosis.remedy)))


def _search(case: Case, trials: Trials, fix: Fix | None, *, is_begun: bool) -> Steps[Search]:
    policy = case.answer.task.policy
    # A failed command may belong to any problem of an exam, and is how a learner reproduces an incident's symptom.
    blocked = [] if fix or policy.has_independent_goals or policy.is_from_pool else list(obstacles(case, trials))
    if policy.plays_drills:
        # A drill says what went wrong. The design is the learner's, and each trial would take seconds.
        drill = Search(Diagnosis(observed=case.result.found))
        return Search(blocked[0].diagnosis, obstacle=blocked[0]) if blocked else drill
    obstacle = next((obstacle for obstacle in blocked if obstacle.is_latest), None)
    if obstacle and (diagnosis := (yield from _if_in_the_way(case, trials, obstacle))):
        return Search(diagnosis, obstacle=obstacle)
    if fix is None and is_begun and case.has_work:
        fix = yield from _tested_fix(case, trials)
    mistake = None
    advice = Diagnosis()
    if fix:
        mistake = yield from one_mistake(case, trials, fix)
        advice = advise(case, mistake)
    if obstacle is None:
        obstacle = _earlier_obstacle(blocked, advice, mistake, fix)
        if obstacle and (diagnosis := (yield from _if_in_the_way(case, trials, obstacle))):
            return Search(diagnosis, obstacle=obstacle)
    diagnosis = yield from _with_reason(case, trials, advice, mistake)
    return Search(_after_refusal(obstacle, diagnosis, fix) if obstacle else diagnosis, mistake, obstacle)


def _with_named_field(case: Case, diagnosis: Diagnosis, mistake: LocatedMistake | None) -> Diagnosis:
    """Point to the learner's own field that the test has refused, or else to the goal's `field`."""
    result = case.result
    written = case.objects.get(result.source)
    if written is None or written.source is None or not (result.field or case.goal.field):
        return diagnosis
    path = parse_path(result.field or case.goal.field)
    if result.field:
        is_place = case.version(written.target).is_own(path)
    else:
        is_elsewhere = mistake is not None and not any(overlaps(one.path, path) for one in mistake.whole.changes)
        is_place = not (case.hides_faults or is_elsewhere)
    at = at_field(case.answer, written.source, path)
    located = replace(diagnosis, file=at.file, line=at.line, quoted=at.quoted, source=at.source, field=at.field)
    return located if is_place else diagnosis


def _with_reason(case: Case, trials: Trials, advice: Diagnosis, mistake: LocatedMistake | None) -> Steps[Diagnosis]:
    """Return the message about a mistake, or about another one if nothing that its edit removes may be said."""
    reason = why(case, mistake)
    if mistake and not reason.cause and not mistake.removes(observed(case)):
        # The observation will be the only sentence, so the line must go with that.
        mistake = yield from mistake_behind(case, trials, mistake.whole, [observed(case)])
        advice = advise(case, mistake)
        reason = why(case, mistake)
    return _explained(case, advice, mistake, reason)


# Work that never reached the cluster


def _earlier_obstacle(
    blocked: Sequence[Obstacle], advice: Diagnosis, mistake: LocatedMistake | None, fix: Fix | None
) -> Obstacle | None:
    """Return an obstacle that is still in the way, unless the goal fails because of a mistake elsewhere."""
    is_own = bool(advice.remedy or (mistake and mistake.edit and mistake.is_own))
    for obstacle in blocked:
        is_same_command = obstacle.command is not None and obstacle.diagnosis.quoted == advice.quoted
        if is_same_command or not (is_own or _is_unrelated(obstacle.command, fix)):
            return obstacle
    return None


def _if_in_the_way(case: Case, trials: Trials, obstacle: Obstacle) -> Steps[Diagnosis | None]:
    """Return the diagnosis of an obstacle, or None if it is a refusal and no trial shows that overcoming it helps."""
    tested = yield from _with_mistake(case, trials, obstacle)
    return tested or (None if obstacle.refusal else obstacle.diagnosis)


def _after_refusal(obstacle: Obstacle, diagnosis: Diagnosis, fix: Fix | None) -> Diagnosis:
    """State a refusal, and then why the goal is not met."""
    refused = obstacle.diagnosis
    if not (diagnosis.quoted or diagnosis.remedy or diagnosis.fix or refused.file):
        diagnosis = replace(diagnosis, quoted=refused.quoted)
    if not (diagnosis.cause or diagnosis.lesson):
        diagnosis = replace(diagnosis, background=refused.background)
    seen = "" if diagnosis.is_cause_enough else diagnosis.observed
    return replace(diagnosis, observed=f"{_refusal_beside(obstacle, fix)} {seen}".strip(), is_cause_enough=False)


def _refusal_beside(obstacle: Obstacle, fix: Fix | None) -> str:
    """Return the words for an obstacle. They advise replacing an object only if the fix has done that."""
    needs_replace = obstacle.command is not None and obstacle.command.needs_replace
    has_replaced = needs_replace and fix is not None and fix.trial.has_deleted
    return obstacle.refusal if obstacle.refusal and not has_replaced else obstacle.diagnosis.cause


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


def _with_mistake(case: Case, trials: Trials, obstacle: Obstacle) -> Steps[Diagnosis | None]:
    """Return an obstacle's diagnosis with the edit that lets its command succeed, or None if no trial finds one."""
    diagnosis = obstacle.diagnosis
    is_explained = diagnosis.remedy or (case.answer.is_manifest(diagnosis.file) and diagnosis.command)
    if obstacle.command is None or is_explained or case.reference is None:
        return None
    compare = file_candidates if diagnosis.file else command_candidates
    fix = yield from trials.smallest(compare(case, case.reference))
    if fix is None:
        return None
    suspects = [edit for edit in fix.edits if _is_tested_against(case, edit, obstacle)]
    mistake = yield from mistake_behind_error(case, trials, fix, suspects)
    if mistake is None:
        return None
    advice = advise(case, mistake)
    if diagnosis.file or all(_corrects(candidate, obstacle.command) for candidate in mistake.fix.candidates):
        cause = f"{_refusal_beside(obstacle, fix)} {advice.cause}".strip()
        return replace(
            advice if advice.quoted else diagnosis, background="", cause=cause, remedy=advice.remedy, fix=advice.fix
        )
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
    seen: list[CandidateEdit] = []
    for strategy in strategies:
        if unfinished and strategy.undoes:
            break
        candidates = strategy.candidates(differences)
        seen += candidates
        # The objects that remaining commands would change tell the learner more than the commands do.
        may_tell_more = unfinished is None or (unfinished.has_only_commands and strategy.candidates is objects)
        fix = yield from _tried(trials, strategy, candidates if may_tell_more else _first_slip(candidates))
        if fix and fix.is_own and not (unfinished and fix.trial.undone):
            return (yield from _instead_of_right_line(case, trials, fix, candidates)) or fix
        if fix and may_tell_more and not fix.is_own:
            unfinished = fix
    if unfinished and (blamed := _blamed_candidate(case, unfinished, seen)):
        return (yield from trials.attempt([blamed])) or unfinished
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


def _blamed_candidate(case: Case, unfinished: Fix, candidates: Sequence[CandidateEdit]) -> CandidateEdit | None:
    """Return an edit of the learner's value that the reason names. Further work may only make up for that mistake."""
    values = [
        candidate
        for candidate in candidates
        if candidate.rank is Rank.WRONG_VALUE and isinstance(candidate.changes[0].old, str)
    ]
    blamed = blamed_values(case, unfinished) if values else frozenset()
    for candidate in values:
        change = candidate.changes[0]
        if blamed & (set(change.old.split()) - set(str(change.new).split())):
            return candidate
    return None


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


# The message


def _explained(case: Case, advice: Diagnosis, mistake: LocatedMistake | None, reason: Diagnosis) -> Diagnosis:
    """Join the observation, the reason and the advice. Any of them may have no words."""
    policy = case.answer.task.policy
    seen = observation(case, is_own_mistake=mistake is not None and mistake.fix.is_all_own)
    if policy.has_independent_goals:
        seen = seen or sentence(case.result.found)  # An exam has tests of its own, which word what they have found.
    if _states_count(case, reason.cause):
        seen = ""  # It would repeat the number, with labels that may exist only for the test.
    what_is_wrong = advice.cause or _state(case, mistake, advice, reason, seen)
    cause = f"{reason.cause} {what_is_wrong}".strip()
    is_folded = bool(reason.cause) and _is_needless(case, seen, cause, mistake)
    if is_folded or (reason.cause and not seen):
        cause = _with_opening(where_observed(case), cause)
    # A mistake that has a name, such as a slip, does not come from a misunderstood rule.
    shows_rule = not (seen or cause) or (policy.shows_edits and not advice.cause)
    command = permissions.review_command(case.expectation) or reason.command
    evidence = [*captions_of_test(case), seen if is_folded else "", *reason.evidence]
    return replace(
        advice,
        cause=cause,
        observed=seen,
        is_cause_enough=is_folded,
        rule=reason.rule if shows_rule else "",
        background=reason.background if shows_rule else "",
        evidence=tuple(filter(None, evidence)),
        command="" if case.reveals(command) else command,
        hint=_left_to_hint(case, mistake),
    )


def _states_count(case: Case, cause: str) -> bool:
    """Return whether a cause is the author's sentence for exactly the number of objects that the goal has found."""
    stated = next((one for one in case.goal.causes if one.text == cause and len(one.when) == 1), None)
    if stated is None or case.expectation.word != "count":
        return False
    count = stated.when[0].value.get("count", {})
    return "equals" in count and {**count, "equals": None} == {**case.expectation.argument, "equals": None}


def _is_needless(case: Case, seen: str, cause: str, mistake: LocatedMistake | None) -> bool:
    """Return whether an observation would only distract from a cause that begins with a reason."""
    is_about_another = mistake is not None and not mistake.removes(observed(case))
    is_too_long = len(f"{seen} {cause}".split()) > _MAX_WORDS and not explains_itself(case)
    # The author's own sentence says better what the output of their script means.
    is_reworded = case.expectation.word == "output" and any(cause.startswith(one.text) for one in case.goal.causes)
    return is_about_another or is_too_long or is_reworded


def _left_to_hint(case: Case, mistake: LocatedMistake | None) -> str:
    """Name a missing field in a milestone, where choosing it is part of the work."""
    return missing_field(case, mistake.edit) if mistake and mistake.edit and case.answer.task.project else ""


def _state(case: Case, mistake: LocatedMistake | None, advice: Diagnosis, reason: Diagnosis, seen: str) -> str:
    """Describe the place of the edit, without repeating a value that the rest of the message has."""
    if mistake is None or mistake.edit is None:
        return ""
    if mistake.edit.changes[0].target.kind == "lines" and len(mistake.fix.edits) > 1:
        return ""  # A line that is missing may be one that the learner has written differently.
    is_shown = advice.line or (reason.cause and not case.hides_faults) or (seen and observes_value(case))
    return state_at(case, mistake.edit, is_shown=bool(is_shown))


def _with_opening(opening: str, cause: str) -> str:
    """Say where a cause was observed, because the learner's own cluster may look fine."""
    first, _, rest = cause.partition(" ")
    if opening and first in ("The", "A"):
        return f"{opening}{first.lower()} {rest}"
    return cause if first[:1].isupper() else opening + cause
