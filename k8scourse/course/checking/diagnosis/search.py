"""The diagnosis of a failed goal, which is the same for every task.

    what was observed (`observation.py`), and why (`causes.py`)
    the learner's line or command, and a remedy (`advice.py`)

Differences from the task's words and from the reference solution (`*_differences.py`) only suggest where to look. An
edit is named if the goal is met once it is made on a fork (`trials.py`). Work that never reached the cluster comes
before all of this (`requests.py`).
"""

from __future__ import annotations

import warnings
from collections.abc import Iterable, Iterator
from dataclasses import replace
from itertools import islice

from k8scourse.course.checking.diagnosis.advice import advice
from k8scourse.course.checking.diagnosis.causes import why
from k8scourse.course.checking.diagnosis.changes import Change, Guess, Rank, Target, scalars
from k8scourse.course.checking.diagnosis.command_lines import command_name, only_reads
from k8scourse.course.checking.diagnosis.object_differences import near_misses, object_guesses
from k8scourse.course.checking.diagnosis.observation import observation
from k8scourse.course.checking.diagnosis.requests import Obstacle, obstacles
from k8scourse.course.checking.diagnosis.snapshot import Case, Snapshot
from k8scourse.course.checking.diagnosis.text_differences import command_guesses, file_guesses
from k8scourse.course.checking.diagnosis.trials import Correction, Trials
from k8scourse.course.checking.diagnosis.wording import at_command, code, title
from k8scourse.course.checking.goal_runner import Steps
from k8scourse.course.checking.objects import WORKLOADS, object_id, pod_spec
from k8scourse.course.checking.result import Diagnosis
from k8scourse.course.wording import permissions
from k8scourse.kube.machinery.fieldpath import MISSING
from k8scourse.kube.machinery.objects import controller_of
from k8scourse.kube.machinery.reasons import subject_of

UNKNOWN = "This goal is not met yet."
_INDIRECT_COMMANDS = ("helm", "kubectl rollout undo", "kubectl drain", "kubectl debug", "etcd")
"""Commands whose words say more to the learner than the fields that they change."""
_WAITS = ("sleep", "raft run")
_MAX_REFERENCES = 4
_MAX_OBSERVATION_LENGTH = 170


def diagnose(case: Case) -> Steps[Diagnosis]:
    """Return why a goal is not met. This pauses before each trial, and changes nothing."""
    try:
        return (yield from _diagnose(case, Trials(case)))
    except Exception as error:  # noqa: BLE001 (An answer can contain anything, and its score must not depend on this.)
        warnings.warn(f"{case.answer.task.id}: the diagnosis failed: {error!r}", RuntimeWarning, stacklevel=1)
        return Diagnosis(_tip(case) or UNKNOWN)


def _diagnose(case: Case, trials: Trials) -> Steps[Diagnosis]:
    task = case.answer.task
    # In an exam, a failed command may belong to any of the problems.
    blocked = [] if task.policy.has_independent_goals else list(obstacles(case, trials))
    if task.policy.plays_incidents:
        # An incident says what went wrong. The design is the learner's, and each trial would take seconds.
        return blocked[0].diagnosis if blocked else Diagnosis(case.result.found)
    if latest := next((obstacle for obstacle in blocked if obstacle.is_latest), None):
        diagnosis = yield from _with_mistake(case, trials, latest)
        is_plain = diagnosis.file or diagnosis.way or latest.command is None
        return diagnosis if is_plain else replace(diagnosis, cause=f"{diagnosis.cause} {_tip(case)}".strip())
    correction = (yield from _first_correction(case, trials, _candidates(case))) if _has_work(case) else None
    correction = correction and ((yield from _repetition(case, trials, correction)) or correction)
    diagnosis = yield from _explained(case, trials, correction)
    if correction and all(guess.is_own for guess in correction.guesses):
        # The goal can be met without the commands that failed, so the learner has found another way.
        blocked = [one for one in blocked if one.diagnosis.file or one.diagnosis.quoted == diagnosis.quoted]
    if not blocked:
        return diagnosis
    earlier = blocked[0].diagnosis
    located = diagnosis if diagnosis.place else replace(earlier, remedy=diagnosis.remedy)
    return replace(located, cause=f"{earlier.cause} {diagnosis.cause.removeprefix(UNKNOWN)}".strip())


def _has_work(case: Case) -> bool:
    answer = case.answer
    # A command that only prints may have been meant to save its output.
    commands = [command for command in answer.commands if case.output_files or not only_reads(command.text)]
    return bool(answer.changed_files or answer.objects or commands)


def _with_mistake(case: Case, trials: Trials, obstacle: Obstacle) -> Steps[Diagnosis]:
    """Add the word or line that made a command fail, because an error such as a timeout does not name it."""
    diagnosis, command = obstacle.diagnosis, obstacle.command
    is_explained = diagnosis.way or (case.answer.is_manifest(diagnosis.file) and diagnosis.command)
    if command is None or is_explained or case.reference is None:
        return diagnosis
    compare = file_guesses if diagnosis.file else command_guesses
    correction = yield from _first_correction(case, trials, [compare(case, case.reference)])
    if correction is None or not any(guess.is_own for guess in correction.guesses):
        return diagnosis
    change = correction.guesses[0].changes[0]
    if change.target == Target("command", command.start) and "{" in str(change.old):
        return diagnosis  # Repeating a whole patch adds nothing to its error.
    return replace((yield from advice(case, trials, correction)) or diagnosis, cause=diagnosis.cause)


# Locating the mistake


def _first_correction(case: Case, trials: Trials, candidates: Iterable[list[Guess]]) -> Steps[Correction | None]:
    """Return the first correction of the learner's own work, or else one that only continues it.

    Undo is tried only for the edits that do not work in the present state.
    """
    failed = []
    unfinished = None
    for guesses in candidates:
        # Another form of the same differences is only worth a trial for a slip.
        slips = [guess for guess in guesses if guess.rank is Rank.NEAR_MISS]
        correction = yield from trials.smallest(slips[:1] if unfinished else guesses)
        if not correction and _is_indirect(case) and any(one.changes[0].target.kind == "command" for one in guesses):
            # Editing the objects instead would bypass the tool that the task is about.
            correction = yield from trials.smallest(guesses, undoes=True)
        if correction and any(guess.is_own for guess in correction.guesses):
            if not (failed and _only_takes_back(case, correction)):
                return correction
            # That repairs the damage, but the mistake is in the command that did it.
            return (yield from trials.smallest(failed[0], undoes=True)) or correction
        unfinished = unfinished or correction
        failed += [] if unfinished else [guesses]
    edits = [guess for guesses in failed for guess in guesses if guess.changes[0].target.kind == "object"]
    restarts = _restarts(case) if edits and not unfinished else []
    if restarts and (correction := (yield from trials.attempt([min(edits, key=lambda guess: guess.rank), *restarts]))):
        return correction
    # Every replay uses the present files, so any edit of them would get the credit for this.
    for guess in _earlier_versions(case) if failed and not unfinished else ():
        if correction := (yield from trials.attempt([guess], undoes=True)):
            return correction
    for guesses in failed:
        # Other commands may be as good as the solution's, if the work can be continued from them.
        if unfinished and any(guess.changes[0].target.kind == "command" for guess in guesses):
            continue
        correction = yield from trials.smallest(guesses, undoes=True)
        if correction and (not unfinished or any(guess.is_own for guess in correction.guesses)):
            return correction
    return unfinished


def _repetition(case: Case, trials: Trials, correction: Correction) -> Steps[Correction | None]:
    """Try an edited command without the edit, because the trial may have worked only by running it once more."""
    (target, *others) = {guess.changes[0].target for guess in correction.guesses}
    command = case.answer.command_at(target.key) if target.kind == "command" and not others else None
    if command is None or correction.trial.undone or command is case.answer.commands[-1]:
        return None
    return (yield from trials.attempt([_step(case, command.text)]))


def _earlier_versions(case: Case) -> Iterator[Guess]:
    """Yield for each manifest that was applied with another text before that this may have done the damage."""
    answer = case.answer
    for path in filter(answer.is_manifest, answer.changed_files):
        uses = [command for command in answer.commands if path in command.used_files and not command.has_failed]
        if any(use.used_files[path] != answer.files[path] for use in uses):
            yield Guess(Rank.WRONG_VALUE, (Change(Target("file", path), (), uses[0].start, uses[-1].start),))


def _only_takes_back(case: Case, correction: Correction) -> bool:
    changes = [guess.changes[0] for guess in correction.guesses]
    return all(change.target.kind == "object" and change in case.version(change.target).reversal for change in changes)


def _candidates(case: Case) -> Iterator[list[Guess]]:
    """Yield sets of edits, each of which together may meet the goal, in the form in which the learner worked."""
    answer = case.answer
    reference = _closest_reference(case)
    is_rendered = any(not answer.is_manifest(path) for path in answer.changed_files)
    if answer.task.policy.has_independent_goals:
        guesses = object_guesses(case, reference) if reference else []
        names = (*case.goal_words, *case.goal.text.split("`"))
        yield [guess for guess in guesses if guess.changes[0].target.key.rpartition("/")[2] in names]
        return
    yield from ([guess] for guess in _next_steps(case))
    if not (is_rendered or _is_indirect(case)) and (reference is None or len(object_guesses(case, reference)) > 1):
        yield near_misses(case)
    if reference is None:
        return
    comparisons = [object_guesses, file_guesses, command_guesses]
    names = {command_name(command.text) for command in answer.commands if not only_reads(command.text)}
    if is_rendered:
        comparisons = [file_guesses, command_guesses, object_guesses]
    elif not reference.objects or names == {"kubectl delete"} or _is_indirect(case):
        comparisons = [command_guesses, object_guesses, file_guesses]
    if answer.task.project or not case.runner.work.checkpoint.stages:
        comparisons.remove(command_guesses)
    for comparison in comparisons:
        yield comparison(case, reference)


def _is_indirect(case: Case) -> bool:
    return any(command_name(command.text).startswith(_INDIRECT_COMMANDS) for command in case.answer.commands)


def _next_steps(case: Case) -> Iterator[Guess]:
    """Yield what may be all that correct work lacks: new Pods for changed settings, or time."""
    yield from _restarts(case)
    if case.reference and case.reference.commands and command_name(last := case.reference.commands[-1].text) in _WAITS:
        yield _step(case, last)


def _step(case: Case, text: str) -> Guess:
    return Guess(Rank.NEAR_MISS, (Change(Target("before", len(case.answer.actions)), (), MISSING, text),))


def _restarts(case: Case) -> list[Guess]:
    """Return a restart of each workload whose settings the learner has changed since its Pods were created."""
    answer = case.answer
    commands = []
    steps = {object_id(edit.written): edit.writes[-1].step for edit in answer.edits if edit.written}
    for key, written in {} if answer.task.project else case.objects.items():
        used, namespace, name = subject_of(written.latest)
        for obj in case.stored.values() if written.obj and used in ("ConfigMap", "Secret", "ServiceAccount") else ():
            kind, place, workload = subject_of(obj)
            is_older = kind in WORKLOADS and place == namespace and steps.get(object_id(obj), -1) < steps[key]
            if is_older and any(name == value for _, value in scalars(pod_spec(obj))):
                commands.append(f"kubectl rollout restart {kind.lower()}/{workload} -n {namespace}")
    return [_step(case, text) for text in dict.fromkeys(commands)]


def _closest_reference(case: Case) -> Snapshot | None:
    """Return the solution, unless an alternative has more of the fields and objects that the learner chose."""
    closest = None
    fewest = 0
    own_kinds = {written.latest["kind"] for written in case.objects.values()}
    for reference in islice(case.references(), _MAX_REFERENCES):
        if closest is not None and not {written.latest["kind"] for written in reference.objects.values()} <= own_kinds:
            continue  # This alternative is another design.
        # An additional entry in a list is seldom another approach, but an additional field or object may be.
        surplus = [guess.changes[0].path for guess in object_guesses(case, reference) if guess.rank is Rank.SURPLUS]
        foreign = sum(not (path and isinstance(path[-1], int)) for path in surplus)
        if closest is None or foreign < fewest:
            closest, fewest = reference, foreign
        if not foreign:
            break
    return closest


# The message


def _explained(case: Case, trials: Trials, correction: Correction | None) -> Steps[Diagnosis]:
    own = [guess.is_own for guess in correction.guesses] if correction else [False]
    reason = why(case, correction)
    observed = observation(case, is_own_mistake=all(own))
    # A long observation would bury the reason, which begins with its own symptom.
    parts = [reason.cause] if reason.cause and len(observed) > _MAX_OBSERVATION_LENGTH else [observed, reason.cause]
    advised = correction and (_next_step(correction) or (yield from advice(case, trials, correction)))
    diagnosis = (advised if any(own) else None) or _overruled(case) or advised or Diagnosis("")
    command = permissions.review_command(case.expectation) or reason.command
    return replace(diagnosis, cause=" ".join(filter(None, [*parts, _tip(case)])) or UNKNOWN, command=command)


def _tip(case: Case) -> str:
    """Return the goal's feedback as what it is: its author wrote it for any answer, and nothing has tested it."""
    return case.goal.feedback and f"Tip: {case.goal.feedback}"


def _next_step(correction: Correction) -> Diagnosis | None:
    """Word a correction that comes from `_next_steps`."""
    guess = correction.guesses[0]
    change = guess.changes[0]
    if change.target.kind != "before" or not guess.is_own:
        return None
    remedy = "Let more time pass." if command_name(change.new) in _WAITS else f"Run {code(change.new)}."
    return Diagnosis("") if correction.broken_rules else Diagnosis("", remedy, "apply")


def _overruled(case: Case) -> Diagnosis | None:
    """Point to the learner's last command if it has changed only a dependent, which its owner restores."""
    uids = {obj["metadata"].get("uid") for obj in case.stored.values()}
    # The solution may change a dependent too, although under another generated name.
    solved = case.reference.objects.values() if case.reference else ()
    uids -= {owner["uid"] for written in solved if (owner := controller_of(written.latest))}
    for key, written in reversed(case.objects.items()):
        owner = controller_of(written.latest)
        command = case.command_for(key)
        if owner and owner["uid"] in uids and command is case.answer.commands[-1]:
            remedy = f"The {title(written.latest)} belongs to the {owner['kind']} {code(owner['name'])}, which you have"
            return replace(at_command(command), remedy=f"{remedy} not changed.")
    return None
