"""Autoscaling answers must pass with every timing of the control loops."""

import pytest

from k8scourse.checking.checker import check_answer
from k8scourse.checking.goal_runner import TIMING_NOTE
from k8scourse.checking.phases import PHASES
from k8scourse.content.loader import find_task, load_solution
from k8scourse.tasks.answer_cells import as_answers

EXERCISE = find_task("event-driven-scaling/balance-cost-and-waiting")


@pytest.mark.slow
def test_who_has_luck_in_one_phase_fails_and_hears_of_it() -> None:
    variant = EXERCISE.variant("1")
    lucky = next(wrong.answer for wrong in load_solution(EXERCISE).wrong if wrong.is_timing_dependent)
    answers = as_answers(EXERCISE, lucky, variant)
    alone = [check_answer(EXERCISE, variant, answers, phases=[phase]).complete for phase in PHASES]
    assert set(alone) == {True, False}
    assert not check_answer(EXERCISE, variant, answers, stops_at_failure=True).complete
    good_first = sorted(PHASES, key=lambda phase: not alone[PHASES.index(phase)])
    result = check_answer(EXERCISE, variant, answers, phases=good_first)
    assert [goal.id for goal in result.goals if goal.verdict == "failed"] == ["latency"]
    assert TIMING_NOTE in "".join(goal.why for goal in result.goals)
