"""Finds the author's wrong answers whose mistakes an answer repeats, for a learner's report and for the class's page.

An answer repeats a mistake if the same goal fails at the same step and for the same reason, and if it departs from
the solution wherever the wrong answer does. It may have other mistakes too. A wrong answer that leaves no trace of its
own in the final state is repeated only by the same actions. This needs no search for a fix.
"""

from collections.abc import Iterator, Sequence
from functools import lru_cache
from typing import NamedTuple

from k8scourse.checking.checker import check_answer
from k8scourse.checking.diagnosis.symptoms import without_variant
from k8scourse.checking.result import AnswerProblem, GoalResult, ResultCache, TaskResult
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.model import Task
from k8scourse.tasks.solution import WrongAnswer
from k8scourse.tasks.variants import SELF_STUDY, Variant

_RULE_VIOLATION = "rule violation"


class Match(NamedTuple):
    """A wrong answer of the author, with its `position` among them, and the `goal` that it misses, or "" for a rule."""

    position: int
    wrong: WrongAnswer
    goal: str


def misconceptions_of(
    task: Task,
    variant: Variant,
    goals: Sequence[GoalResult],
    notes: Sequence[AnswerProblem],
    cache: ResultCache | None = None,
) -> Iterator[Match]:
    """Yield at most one match for each failed goal, in their order, and one for the broken rules.

    Args:
        task: The task.
        variant: The learner's variant.
        goals: The results of a check that `compares` them. A choice that has its own misconception is skipped.
        notes: The notes of that check.
        cache: Shares the results of the wrong answers between processes.
    """
    for goal in goals:
        if goal.verdict == "failed" and not goal.misconception:
            yield from _most_specific(list(_matches_of_goal(task, variant, goal, cache)))
    if broken := _broken_rules(notes, variant):
        matches = []
        for match in _candidates(task, _RULE_VIOLATION):
            known = known_result(task, SELF_STUDY, match.position, cache=cache)
            rules = _broken_rules(known.notes, task.variant(SELF_STUDY))
            if rules and rules <= broken and known.first_failure is None:
                matches.append((len(rules), match._replace(goal="")))
        yield from _most_specific(matches)


def _candidates(task: Task, catcher: str) -> Iterator[Match]:
    for position, wrong in enumerate(task.solution.wrong if task.solution else ()):
        if catcher in wrong.caught_by or not wrong.caught_by:
            yield Match(position, wrong, catcher)


def _matches_of_goal(
    task: Task, variant: Variant, goal: GoalResult, cache: ResultCache | None
) -> Iterator[tuple[int, Match]]:
    """Yield each match, after the number of places in which it agrees."""
    if not (goal.is_choice or goal.symptom):
        return
    for match in _candidates(task, goal.id):
        # The right option differs between variants, whereas a symptom is the same in all of them.
        known = known_result(task, variant.seed if goal.is_choice else SELF_STUDY, match.position, cache=cache)
        failed = [result for result in known.goals if result.verdict == "failed"]
        if goal.is_choice:
            if any((result.id, result.expected) == (goal.id, goal.expected) for result in failed):
                yield -len(failed), match
        elif failed and failed[0].id == goal.id:
            symptom = failed[0].symptom
            if symptom and goal.symptom and goal.symptom.repeats(symptom, is_harmful=bool(match.wrong.lasting_harm)):
                yield len(symptom.departures), match


def _most_specific(matches: Sequence[tuple[int, Match]]) -> list[Match]:
    """Return the best match, or nothing if the best ones have different beliefs."""
    most = max((count for count, _ in matches), default=0)
    best = [match for count, match in matches if count == most]
    return best[:1] if len({match.wrong.misconception for match in best}) == 1 else []


def _broken_rules(notes: Sequence[AnswerProblem], variant: Variant) -> set[str]:
    broken = [note for note in notes if note.kind == _RULE_VIOLATION]
    return {without_variant(f"{note.rule} {note.source} {note.fields}", variant) for note in broken}


@lru_cache(maxsize=1024)
def known_result(task: Task, seed: str, position: int, *, cache: ResultCache | None) -> TaskResult:
    """Return the result of one of a task's wrong answers, with its symptoms."""
    variant = task.variant(seed)
    wrong = (task.solution.wrong if task.solution else ())[position]
    answers = as_answers(task, wrong.answer, variant)
    return check_answer(task, variant, answers, compares=True, cache=cache)
