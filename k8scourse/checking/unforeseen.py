"""Turns violations into notes, with the instructor's ruling on those that the task does not foresee."""

from collections.abc import Sequence
from dataclasses import replace

from k8scourse.checking.earlier_cases import earlier_case
from k8scourse.checking.goal_runner import GoalRunner
from k8scourse.checking.locations import violation_note
from k8scourse.checking.net_change import net_change
from k8scourse.checking.objects import object_id
from k8scourse.checking.result import AnswerProblem, Evaluation
from k8scourse.checking.rules.footprint import Violation
from k8scourse.checking.rules.writes import ObjectWrites
from k8scourse.checking.rulings import ruled_notes
from k8scourse.checking.task_session import CommandRecord


def violation_notes(
    violations: Sequence[Violation], runner: GoalRunner, commands: Sequence[CommandRecord]
) -> list[AnswerProblem]:
    """Return a note for each violation. The penalty is taken once, so a broken rule leaves nothing to decide."""
    unforeseen = [violation for violation in violations if violation.is_unforeseen]
    notes = [violation_note(violation) for violation in violations if not violation.is_unforeseen]
    if not unforeseen or any(violation.costs_points for violation in violations):
        return notes
    subjects = {violation.subject for violation in unforeseen}
    edits = runner.net_edits(subjects)
    case = runner.case_of("rules", edits)
    doubted = [replace(violation_note(violation), case=case, doubt=violation.text) for violation in unforeseen]
    # A ruling is about the whole net change, of which the violations may be the part that others were allowed.
    changed = [edit for edit in edits if net_change([edit])]
    steps = _steps(changed or edits) | {violation.step for violation in unforeseen if violation.step is not None}
    doubted[-1] = replace(doubted[-1], commands=_texts(commands, steps))
    texts = [violation.text for violation in unforeseen]
    earlier = earlier_case("rules", texts, runner.work.checkpoint.footprint.edits, runner.variant, subjects)
    in_question_first = sorted(edits, key=lambda edit: object_id(edit.original or edit.written or {}) not in subjects)
    doubted[0] = replace(doubted[0], changes=net_change(in_question_first), earlier_case=earlier)
    ruling = runner.effort.ruling_on(case)
    return [*notes, *(doubted if ruling is None else ruled_notes(doubted, ruling))]


def with_commands(evaluation: Evaluation, runner: GoalRunner, commands: Sequence[CommandRecord]) -> Evaluation:
    """Give each goal that has a case the commands that made its change."""
    goals = []
    for goal, result in zip(runner.instance.goals, evaluation.goals, strict=True):
        typed = _texts(commands, _steps(runner.edits_for(goal))) if result.case else ()
        goals.append(replace(result, commands=typed))
    return replace(evaluation, goals=tuple(goals))


def _steps(edits: Sequence[ObjectWrites]) -> set[int]:
    return {write.step for edit in edits for write in edit.writes if not edit.is_overwritten(write)}


def _texts(commands: Sequence[CommandRecord], steps: set[int]) -> tuple[str, ...]:
    return tuple(command.text for command in commands if command.start in steps)
