"""The diagnosis of a failed goal, which is the same for every task.

    one cause: what was observed (`observation.py`), and why (`causes.py`)
    one place, and the tested steps (`advice.py`)

Differences from the task's words and from the reference solution only suggest where to look (`strategies.py`). An edit
is shown if it helps once it is made on a fork (`trials.py`). Work that never reached the cluster comes before all of
this (`requests.py`).
"""

from __future__ import annotations

import warnings
from collections.abc import Sequence
from dataclasses import replace

from k8scourse.analysis.manifests.lineage import lineage
from k8scourse.course.checking.diagnosis.advice import Advice, advise
from k8scourse.course.checking.diagnosis.causes import blamed_values, why
from k8scourse.course.checking.diagnosis.changes import Guess, Rank, Target
from k8scourse.course.checking.diagnosis.command_lines import command_name, only_reads
from k8scourse.course.checking.diagnosis.observation import captions_of_test, observation
from k8scourse.course.checking.diagnosis.requests import Obstacle, mentions, obstacles
from k8scourse.course.checking.diagnosis.snapshot import Case
from k8scourse.course.checking.diagnosis.strategies import (
    FOR_INDEPENDENT_GOALS,
    STRATEGIES,
    Differences,
    Strategy,
    next_command,
    objects,
)
from k8scourse.course.checking.diagnosis.text_differences import command_guesses, file_guesses
from k8scourse.course.checking.diagnosis.trials import Correction, Trials
from k8scourse.course.checking.diagnosis.wording import at_command, title
from k8scourse.course.checking.goal_runner import Steps
from k8scourse.course.checking.objects import object_id
from k8scourse.course.checking.result import Diagnosis
from k8scourse.course.checking.task_session import CommandRecord
from k8scourse.course.wording import permissions
from k8scourse.kube.machinery.objects import controller_of

UNKNOWN = "This goal is not met yet."
_MAX_WORDS = 35
"""A longer message leaves its observation to the evidence, because a reason begins with its own symptom."""


def diagnose(case: Case) -> Steps[Diagnosis]:
    """Return why a goal is not met. This pauses before each trial, and changes nothing."""
    if case.answer.task.policy.is_from_pool:
        # Finding the cause is the task, and a command that fails is how the learner reproduces the symptom.
        return Diagnosis(observation(case) or UNKNOWN)
    try:
        return (yield from _diagnose(case, Trials(case)))
    except Exception as error:  # noqa: BLE001 (An answer can contain anything, and its score must not depend on this.)
        warnings.warn(f"{case.answer.task.id}: the diagnosis failed: {error!r}", RuntimeWarning, stacklevel=1)
        return Diagnosis(UNKNOWN)


def _diagnose(case: Case, trials: Trials) -> Steps[Diagnosis]:
    policy = case.answer.task.policy
    # In an exam, a failed command may belong to any of the problems.
    blocked = [] if policy.has_independent_goals else list(obstacles(case, trials))
    if policy.plays_incidents:
        # An incident says what went wrong. The design is the learner's, and each trial would take seconds.
        return blocked[0].diagnosis if blocked else Diagnosis(case.result.found)
    if latest := next((obstacle for obstacle in blocked if obstacle.is_latest), None):
        return (yield from _with_mistake(case, trials, latest))
    correction = None
    if _has_work(case):
        strategies = FOR_INDEPENDENT_GOALS if policy.has_independent_goals else STRATEGIES
        correction = yield from first_correction(case, trials, strategies)
    if correction:
        correction = (yield from _repetition(case, trials, correction)) or correction
    advice = yield from advise(case, trials, correction)
    if earlier := _still_in_the_way(blocked, advice):
        return (yield from _with_mistake(case, trials, earlier))
    return _explained(case, advice)


def _has_work(case: Case) -> bool:
    answer = case.answer
    # A command that only prints may have been meant to save its output.
    commands = [command for command in answer.commands if case.output_files or not only_reads(command.text)]
    return bool(answer.changed_files or answer.objects or commands)


# Work that never reached the cluster


def _still_in_the_way(blocked: Sequence[Obstacle], advice: Advice) -> Obstacle | None:
    """Return the first of the earlier obstacles, unless the goal fails because of a mistake elsewhere."""
    for obstacle in blocked:
        is_same_command = obstacle.command is not None and obstacle.diagnosis.quoted == advice.diagnosis.quoted
        if is_same_command or not (advice.is_about_own_work or _is_unrelated(obstacle.command, advice.correction)):
            return obstacle
    return None


def _is_unrelated(command: CommandRecord | None, correction: Correction | None) -> bool:
    """Return whether a failed command names none of the objects and commands with which the goal is met."""
    if command is None or correction is None or command.used_files or not command.has_failed:
        return False
    names = []
    for change in (guess.changes[0] for guess in correction.guesses):
        if change.target.kind == "before":
            names.append(command_name(change.new))
        elif change.target.kind == "object":
            kind, *_, name = change.target.key.split("/")
            names += [kind.lower(), name]
    return bool(names) and not mentions(command, names)


def _with_mistake(case: Case, trials: Trials, obstacle: Obstacle) -> Steps[Diagnosis]:
    """Add the edit that lets a command succeed, because an error such as a timeout does not name it."""
    diagnosis = obstacle.diagnosis
    is_explained = diagnosis.remedy or (case.answer.is_manifest(diagnosis.file) and diagnosis.command)
    if obstacle.command is None or is_explained or case.reference is None:
        return diagnosis
    compare = file_guesses if diagnosis.file else command_guesses
    correction = yield from trials.smallest(compare(case, case.reference))
    if correction is None:
        return diagnosis
    # A mistake in another command is another fault.
    failed = Target("command", obstacle.command.start)
    targets = {guess.changes[0].target for guess in correction.guesses}
    advice = yield from advise(case, trials, correction)
    is_about_the_file = diagnosis.file and (advice.is_about_own_work or advice.diagnosis.file == diagnosis.file)
    if is_about_the_file or (advice.is_about_own_work and failed in targets):
        return replace(advice.diagnosis, cause=f"{diagnosis.cause} {advice.diagnosis.cause}".strip())
    return diagnosis


# Locating the mistake


def first_correction(case: Case, trials: Trials, strategies: Sequence[Strategy]) -> Steps[Correction | None]:
    """Return the first correction of the learner's own work, or else the first that only continues it."""
    differences = Differences(case)
    unfinished = None
    seen: list[Guess] = []
    for strategy in strategies:
        if unfinished and strategy.undoes:
            break
        guesses = strategy.guesses(differences)
        seen += guesses
        # The objects that remaining commands would change tell the learner more than the commands do.
        may_tell_more = unfinished is None or (unfinished.has_only_commands and strategy.guesses is objects)
        correction = yield from _tried(trials, strategy, guesses if may_tell_more else _first_slip(guesses))
        if correction and correction.is_own and not (unfinished and correction.trial.undone):
            return correction
        if correction and may_tell_more and not correction.is_own:
            unfinished = correction
    if unfinished and (blamed := _blamed_guess(case, unfinished, seen)):
        return (yield from trials.attempt([blamed])) or unfinished
    return unfinished


def _tried(trials: Trials, strategy: Strategy, guesses: Sequence[Guess]) -> Steps[Correction | None]:
    if strategy.is_indivisible and guesses:
        return (yield from trials.attempt(guesses, undoes=strategy.undoes))
    return (yield from trials.smallest(guesses, undoes=strategy.undoes))


def _blamed_guess(case: Case, unfinished: Correction, guesses: Sequence[Guess]) -> Guess | None:
    """Return an edit of the learner's value that the reason names. Further work may only make up for that mistake."""
    values = [guess for guess in guesses if guess.rank is Rank.WRONG_VALUE and isinstance(guess.changes[0].old, str)]
    blamed = blamed_values(case, unfinished) if values else frozenset()
    for guess in values:
        change = guess.changes[0]
        if blamed & (set(change.old.split()) - set(str(change.new).split())):
            return guess
    return None


def _first_slip(guesses: Sequence[Guess]) -> list[Guess]:
    """Return what is still worth a trial once it is known that the learner's work can be continued."""
    return [guess for guess in guesses if guess.rank is Rank.NEAR_MISS][:1]


def _repetition(case: Case, trials: Trials, correction: Correction) -> Steps[Correction | None]:
    """Try an edited command without the edit, because the trial may have worked only by running it once more."""
    (target, *others) = {guess.changes[0].target for guess in correction.guesses}
    command = case.answer.command_at(target.key) if target.kind == "command" and not others else None
    if command is None or correction.trial.undone or command is case.answer.commands[-1]:
        return None
    return (yield from trials.attempt([next_command(case, command.text)]))


# The message


def _explained(case: Case, advice: Advice) -> Diagnosis:
    reason = why(case, advice.correction)
    observed = observation(case, is_own_mistake=advice.correction is not None and advice.correction.is_all_own)
    diagnosis = advice.diagnosis
    if not advice.is_about_own_work:
        diagnosis = _overruled(case, advice.correction) or diagnosis
    is_state_shown = case.expectation.word == "field" or any(step.kind == "edit" for step in diagnosis.remedy)
    state = "" if observed and is_state_shown else advice.state
    explanation = " ".join(filter(None, [reason.cause, diagnosis.cause])) or state
    cause = f"{observed} {explanation}".strip()
    is_folded = bool(reason.cause) and len(str(replace(diagnosis, cause=cause)).split()) > _MAX_WORDS
    if is_folded or (reason.cause and not observed):
        cause = _in_the_test(explanation) if case.goal.test else explanation
    evidence = [*captions_of_test(case), observed if is_folded else "", *reason.evidence]
    return replace(
        diagnosis,
        # The goal's tip is the same for every answer, so it stands here only if nothing is known about this one.
        cause=cause or case.goal.feedback or UNKNOWN,
        evidence=tuple(filter(None, evidence)),
        command=permissions.review_command(case.expectation) or reason.command,
    )


def _in_the_test(cause: str) -> str:
    """Say that a cause is from the goal's test, because the learner's own cluster may look fine."""
    article, _, rest = cause.partition(" ")
    return f"In the test, {article.lower()} {rest}" if article in ("The", "A") else cause


def _overruled(case: Case, correction: Correction | None) -> Diagnosis | None:
    """Point to the learner's last command if it has changed only a dependent, which its owner restores."""
    uids = {obj["metadata"].get("uid") for obj in case.stored.values()}
    # The solution may change a dependent too, although under another generated name.
    solved = case.reference.objects.values() if case.reference else ()
    uids -= {owner["uid"] for written in solved if (owner := controller_of(written.latest))}
    targets = [guess.changes[0].target for guess in correction.guesses] if correction else []
    edited = {target.key for target in targets if target.kind == "object"}
    changing = [command for command in case.answer.commands if not only_reads(command.text)]
    for key, written in reversed(case.objects.items()):
        owner = controller_of(written.latest)
        command = case.command_for(key)
        if not (owner and owner["uid"] in uids and command in changing[-1:]):
            continue
        workload = lineage(case.cluster, written.latest)[-1]
        if object_id(workload) not in case.objects and (not edited or object_id(workload) in edited):
            owned = f"The {title(written.latest)} belongs to the {title(workload)}"
            return at_command(command, f"{owned}, which you have not changed.")
    return None
