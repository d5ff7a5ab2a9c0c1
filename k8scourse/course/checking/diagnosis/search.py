"""The diagnosis of a failed goal. It is the same for every task, and reports the first of these that it finds:

1. Work that never reached the cluster (`requests.py`).
2. A cause that the task's author has written down with a condition.
3. A mistake in the learner's objects, files or commands. Guesses come from the task's words and from a comparison with
   the reference solution (`*_guesses.py`). A guess counts if the goal is met once it is corrected (`trials.py`).
4. What `explain` knows about the objects on which the goal depends (`explanations.py`).
5. What was observed, and where to look.
"""

from __future__ import annotations

import warnings
from collections.abc import Iterator
from dataclasses import replace
from itertools import islice

from k8scourse.course.checking.diagnosis.changes import Guess, Rank, is_misspelling, scalars
from k8scourse.course.checking.diagnosis.command_guesses import (
    changing_commands,
    command_guesses,
    ineffective_command,
    restart_guesses,
)
from k8scourse.course.checking.diagnosis.command_lines import FIELD_EDITORS, command_name, flag_and_value, only_reads
from k8scourse.course.checking.diagnosis.explanations import authors_cause, explanation, observation, revealing_command
from k8scourse.course.checking.diagnosis.file_guesses import file_guesses, saved_output
from k8scourse.course.checking.diagnosis.futile_work import (
    bypassed_file,
    correct_work,
    ineffective_work,
    overruled_work,
)
from k8scourse.course.checking.diagnosis.meanings import command_meaning, field_meaning, value_meaning
from k8scourse.course.checking.diagnosis.object_guesses import (
    entry_guesses,
    goal_guesses,
    near_misses,
    object_guesses,
)
from k8scourse.course.checking.diagnosis.requests import Obstacle, obstacles
from k8scourse.course.checking.diagnosis.snapshot import Case, Snapshot
from k8scourse.course.checking.diagnosis.trials import Trials
from k8scourse.course.checking.diagnosis.wording import title
from k8scourse.course.checking.goal_runner import TIMING_NOTE, Steps
from k8scourse.course.checking.objects import is_gone
from k8scourse.course.checking.result import Diagnosis
from k8scourse.course.checking.rules.writes import OPENING, Edit
from k8scourse.kube.machinery.fieldpath import MISSING, format_path, get_path

_INDIRECT_COMMANDS = ("helm", "kubectl rollout undo", "kubectl drain", "kubectl debug", "etcd")
"""Commands whose words say more to the learner than the fields that they change."""
_DIRECT_COMMANDS = (
    *FIELD_EDITORS,
    *(f"kubectl {verb}" for verb in ("apply", "create", "replace", "run", "expose", "set", "autoscale")),
)
"""Commands whose whole effect is in the objects that they write."""
_MAX_REFERENCES = 4
UNKNOWN = "This goal is not met yet."


def diagnose(case: Case) -> Steps[Diagnosis]:
    """Return why a goal is not met. This pauses before each trial, and changes nothing."""
    search = _search_among_problems if case.answer.task.has_independent_goals else _search
    try:
        return (yield from search(case, Trials(case)))
    except Exception as error:  # noqa: BLE001 (An answer can contain anything, and its score must not depend on this.)
        warnings.warn(f"{case.answer.task.id}: the diagnosis failed: {error!r}", RuntimeWarning, stacklevel=1)
        return Diagnosis(case.goal.feedback or UNKNOWN)


def _search_among_problems(case: Case, trials: Trials) -> Steps[Diagnosis]:
    """Diagnose a goal of an exam, where a failed command or a futile change may belong to any of the problems."""
    guesses = []
    for guess in object_guesses(case, case.reference) if case.objects and case.reference else ():
        name = guess.changes[0].target.key.rpartition("/")[2]
        if guess.rank < Rank.UNTOUCHED and (name in case.goal_words or name in case.goal.text):
            guesses.append(guess)
    guess = yield from trials.first_sufficient(guesses)
    return _symptom(case) if guess is None else _with_effect(case, trials, guess)


def _search(case: Case, trials: Trials) -> Steps[Diagnosis]:
    blocked = list(obstacles(case))
    if case.answer.task.is_finale:
        # An incident says what went wrong. The design is the learner's, and each trial would take seconds.
        return blocked[0].diagnosis if blocked else Diagnosis(case.result.found)
    for obstacle in blocked:
        if obstacle.is_latest:
            return (yield from _with_wrong_word(case, trials, obstacle))
    if diagnosis := authors_cause(case):
        return diagnosis
    if not _has_work(case.answer) and not case.output_files:
        return blocked[0].diagnosis if blocked else _symptom(case)

    guess = yield from _confirmed_guess(case, trials)
    # What is left out of a file is a mistake of its own. Otherwise, a failed command may have been meant to add it.
    if guess and guess.rank < Rank.UNTOUCHED and (not blocked or guess.rank < Rank.LEFT_OUT or guess.diagnosis.file):
        return _with_effect(case, trials, guess)
    if blocked and not overruled_work(case):
        diagnosis = yield from _with_wrong_word(case, trials, blocked[0])
        remaining = guess.diagnosis.cause if guess and not case.hides_faults else ""
        return replace(diagnosis, effect=diagnosis.effect or remaining)
    if diagnosis := saved_output(case):
        return diagnosis

    return _unfinished(case, trials, guess)


def _unfinished(case: Case, trials: Trials, guess: Guess | None) -> Diagnosis:
    """Describe work that has no confirmed mistake. *guess* is what remains to be done, if that is known."""
    is_shown = guess is not None and (not case.hides_faults or _is_in_goal_text(case, guess))
    remaining = _with_effect(case, trials, guess) if guess and is_shown else _symptom(case)
    if overruled := overruled_work(case) or bypassed_file(case):
        return replace(overruled, effect=remaining.cause.removeprefix(UNKNOWN))
    if futile := ineffective_work(case, guess.changes[0].target if guess and is_shown else None) or ineffective_command(
        case
    ):
        if is_shown:
            return replace(remaining, effect=futile.cause)
        return replace(futile, effect=remaining.cause.removeprefix(UNKNOWN), command=remaining.command)
    if guess is not None and not is_shown:
        target = guess.changes[0].target
        cause = "A step is still missing."
        if target.kind == "object":
            cause = "This goal needs a change to an object that you have not changed."
            if target.key in case.objects:
                cause = f"This goal needs a further change to the {title(case.objects[target.key].latest)}."
        elif target.kind != "before":
            cause = "This goal needs a change to a line that you have left as it was."
        if not case.has_met_goal and (progress := correct_work(case)):
            cause = f"{progress} is right, but there is more than one problem. {cause}"
        return replace(
            remaining, cause=cause, effect=f"{remaining.cause} {remaining.effect}".removeprefix(UNKNOWN).strip()
        )
    return remaining


def _is_in_goal_text(case: Case, guess: Guess) -> bool:
    """Return whether the goal itself names the image, the number or the deletion that remains, so it is no secret."""
    change = guess.changes[0]
    if not change.path:
        return change.new is MISSING and f"`{get_path(change.old, 'metadata.name')}`" in case.goal.text
    is_checked = case.expectation.argument.get("path") == format_path(change.path) and bool(case.result.expected)
    return is_checked or (change.path[-1] == "image" and f"`{change.new}`" in case.goal.text)


def _has_work(answer: Snapshot) -> bool:
    return bool(answer.changed_files or answer.objects) or not all(only_reads(one.text) for one in answer.commands)


def _confirmed_guess(case: Case, trials: Trials) -> Steps[Guess | None]:
    """Return a mistake in what the learner wrote, or else something that they have yet to do."""
    is_rendered = any(not case.answer.is_manifest(path) for path in case.answer.changed_files)
    if guess := (yield from trials.first_harmless(restart_guesses(case))):
        return guess
    if case.reference and (guess := _only_difference(case, case.reference)):
        trials.corrected = case.reference.cluster
        return guess
    if not is_rendered and (guess := (yield from trials.first_harmless(near_misses(case)))):
        return guess
    unfinished = None
    for guesses in _comparisons(case, is_rendered=is_rendered):
        # A field that remains to be set says more than a command that remains to be run.
        is_open = unfinished is None or unfinished.changes[0].target.kind == "before"
        if is_open:
            guess = yield from trials.first_necessary(guesses)
        else:
            guess = yield from trials.first_sufficient([guess for guess in guesses if guess.rank is Rank.NEAR_MISS])
        if guess is not None and guess.rank < Rank.UNTOUCHED:
            return guess
        unfinished = guess or unfinished
    others = [*(entry_guesses(case, case.reference) if case.reference else ()), *goal_guesses(case)]
    if unfinished is not None:
        others = [guess for guess in others if guess.rank < Rank.SURPLUS]
    return (yield from trials.first_harmless(others)) or unfinished


def _only_difference(case: Case, reference: Snapshot) -> Guess | None:
    """Return the one thing in which an answer differs from the solution, which needs no trial."""
    answer = case.answer
    own_commands = changing_commands(answer)
    commands = changing_commands(reference)
    other_files = [path for path in (*answer.changed_files, *reference.changed_files) if not answer.is_manifest(path)]
    is_direct = all(command_name(text).startswith(_DIRECT_COMMANDS) for text in (*own_commands, *commands))
    # With several commands, their order may be a second difference.
    is_same_order = list(map(command_name, own_commands[: len(commands)])) == list(map(command_name, commands))
    guesses = []
    if is_direct and not other_files and (is_same_order or len(commands) == 1):
        guesses = object_guesses(case, reference)
        # Some goals read the files, or depend on what an earlier version did.
        if len(file_guesses(case, reference)) > 1 or any(map(_is_rewritten, answer.edits)):
            return None
    elif own_commands == commands:
        guesses = file_guesses(case, reference)
    elif not any(
        answer.given_files.get(path) is not None for path in (*answer.changed_files, *reference.changed_files)
    ):
        guesses = list(command_guesses(case, reference)) if len(own_commands) == len(commands) else []
    return guesses[0] if len(guesses) == 1 and not answer.task.project else None


def _is_rewritten(edit: Edit) -> bool:
    return len({write.step for write in edit.writes if write.step != OPENING and not is_gone(write.new)}) > 1


def _comparisons(case: Case, *, is_rendered: bool) -> Iterator[list[Guess]]:
    """Yield the differences from the closest correct answer, beginning with the form in which the learner worked."""
    if (reference := _closest_reference(case)) is None:
        return
    comparisons = [object_guesses, file_guesses, command_guesses]
    names = [command_name(command.text) for command in case.answer.commands if not only_reads(command.text)]
    if is_rendered:
        comparisons = [file_guesses, command_guesses, object_guesses]
    elif not reference.objects or any(name.startswith(_INDIRECT_COMMANDS) for name in names):
        comparisons = [command_guesses, object_guesses, file_guesses]
    if case.answer.task.project or not case.runner.work.checkpoint.stages:
        comparisons.remove(command_guesses)
    for comparison in comparisons:
        yield list(comparison(case, reference))


def _closest_reference(case: Case) -> Snapshot | None:
    """Return the solution, unless an alternative has more of the fields and objects that the learner chose."""
    closest = None
    fewest = 0
    for reference in islice(case.references(), _MAX_REFERENCES):
        kinds = {written.latest["kind"] for written in reference.objects.values()}
        if closest is not None and not kinds <= {written.latest["kind"] for written in case.objects.values()}:
            continue  # This alternative is another design.
        foreign = 0
        for guess in object_guesses(case, reference):
            # An additional entry in a list is seldom another approach, but an additional field or object may be.
            change = guess.changes[-1]
            is_removal = change.new is MISSING and not (change.path and isinstance(change.path[-1], int))
            foreign += is_removal and guess.rank in (Rank.WRONG_VALUE, Rank.SURPLUS)
        if closest is None or foreign < fewest:
            closest = reference
            fewest = foreign
        if not foreign:
            break
    return closest


def _with_wrong_word(case: Case, trials: Trials, obstacle: Obstacle) -> Steps[Diagnosis]:
    """Add the word or the order that made a command fail, because an error such as a timeout does not name it."""
    if obstacle.diagnosis.file.endswith("Dockerfile") and obstacle.diagnosis.line and case.reference:
        # A build often fails in a later line than the one with the mistake.
        guess = yield from trials.first_necessary(file_guesses(case, case.reference))
        is_own = guess is not None and guess.rank < Rank.UNTOUCHED
        return replace(obstacle.diagnosis, effect=guess.diagnosis.cause) if guess and is_own else obstacle.diagnosis
    if obstacle.command is None or obstacle.diagnosis.command or case.reference is None:
        return obstacle.diagnosis
    guesses = list(command_guesses(case, case.reference))
    guess = yield from trials.first_necessary(guesses)
    if guess is None or guess.rank is Rank.SURPLUS or guess.changes[-1].target.key > obstacle.command.start:
        return obstacle.diagnosis
    if guess.rank is Rank.UNTOUCHED and (case.hides_faults or not obstacle.command.has_failed):
        return obstacle.diagnosis
    if "{" in str(guess.changes[0].old) and guess.changes[0].target.key == obstacle.command.start:
        return obstacle.diagnosis  # Repeating a whole patch adds nothing to its error.
    effect = guess.diagnosis.cause
    if guess.changes[0].target.key < obstacle.command.start:
        effect = effect.replace("Your command", "An earlier command", 1)
    return replace(obstacle.diagnosis, effect=effect)


def _with_effect(case: Case, trials: Trials, guess: Guess) -> Diagnosis:
    """Add what a mistake leads to, and the command that shows it."""
    diagnosis = _in_learners_terms(case, guess)
    diagnosis = replace(diagnosis, cause=f"{diagnosis.cause} {_meaning(guess)}".strip())
    if saved := saved_output(case):
        return replace(diagnosis, effect=saved.cause, command=saved.command)
    if explained := explanation(case, trials.corrected, str(guess.changes[0].target.key)):
        return replace(diagnosis, effect=explained.cause, command=explained.command)
    change = guess.changes[0]
    if change.target.kind == "documents" and not case.answer.is_manifest(change.target.key) and case.reference:
        for rendered in object_guesses(case, case.reference):
            if change.old is MISSING and rendered.changes[0].old and rendered.changes[0].path[-1:] == change.path[-1:]:
                return replace(diagnosis, effect=f"As a result, t{rendered.diagnosis.cause[1:]}")
    repeats_cause = case.expectation.word == "field" and str(change.old) in case.result.found
    effect = "" if repeats_cause else observation(case, is_own_mistake=True)
    if guess.rank is Rank.UNTOUCHED and not effect:
        effect = case.goal.feedback
    if diagnosis.file and case.is_only_in_file(change):
        effect = f"{effect} The object in your cluster differs from this file.".strip()
        return replace(diagnosis, effect=effect, command=f"kubectl diff -f {diagnosis.file}")
    return replace(diagnosis, effect=effect, command=revealing_command(case) or diagnosis.command)


def _meaning(guess: Guess) -> str:
    """Return what the learner's field, value or command really does, if it is often misunderstood."""
    change = guess.changes[-1]
    if change.target.kind in ("command", "lines"):
        line = "" if guess.rank is Rank.NEAR_MISS else guess.diagnosis.quoted
        return command_meaning(str(change.old)) or (command_meaning(line) if not change.old or " -- " in line else "")
    if change.old is MISSING or not change.path or is_misspelling(change.old, change.new):
        return ""
    if change.new is not MISSING and guess.changes[0].new != change.old:
        return value_meaning(change.path, change.old)
    is_moved = len(guess.changes) > 1 and guess.changes[0].path[-1:] == change.path[-1:]
    is_entry = isinstance(change.path[-1], int)
    return "" if is_moved or is_entry or guess.rank is Rank.UNTOUCHED else field_meaning(change.path, change.old)


def _in_learners_terms(case: Case, guess: Guess) -> Diagnosis:
    """Connect a field with the command that set it: name a flag that was left out, and a field in place of a patch."""
    diagnosis = guess.diagnosis
    change = guess.changes[0]
    if case.reference is None or diagnosis.file or not diagnosis.quoted:
        return diagnosis
    name = command_name(diagnosis.quoted)
    is_direct = name.startswith((*_DIRECT_COMMANDS, "kubectl delete")) and not name.startswith(_INDIRECT_COMMANDS)
    if change.target.kind == "command" and change.old and is_direct:
        for other in sorted(object_guesses(case, case.reference), key=lambda other: other.rank):
            if other.diagnosis.quoted == diagnosis.quoted and other.rank < Rank.UNTOUCHED:
                return other.diagnosis
    if change.target.kind == "object":
        for other in command_guesses(case, case.reference):
            if change.path[-1:] == (".dockerconfigjson",) and other.diagnosis.quoted == diagnosis.quoted:
                return other.diagnosis  # Several flags are packed into this one value.
            is_left_out = other.rank is Rank.LEFT_OUT and other.diagnosis.quoted == diagnosis.quoted
            flag, value = flag_and_value(other.changes[0].new) if is_left_out else ("", "")
            if flag and value and value.rstrip("%") in [str(scalar) for _, scalar in scalars(change.new)]:
                return replace(diagnosis, cause=f"{diagnosis.cause} Your command has no `{flag}`.")
    return diagnosis


def _symptom(case: Case) -> Diagnosis:
    """Return what is known if no mistake of the learner is."""
    if TIMING_NOTE in case.result.why:
        return Diagnosis(TIMING_NOTE, observation(case))
    if explained := explanation(case, None):
        return replace(explained, effect=observation(case))
    texts = [text for text in (observation(case), case.goal.feedback) if text] or [UNKNOWN]
    return Diagnosis(texts[0], effect="".join(texts[1:]), command=revealing_command(case))
