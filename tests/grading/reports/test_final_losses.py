"""A report opens with what the final grade lost."""

import html
import random
import re
from dataclasses import replace
from datetime import timedelta

import pytest

from k8scourse.grading.classroom.roster import Learner
from k8scourse.grading.reports.final_losses import final_losses
from k8scourse.grading.reports.report import lost_points
from k8scourse.grading.scores.final_grades import GradeOverride, compute_final_grades
from k8scourse.grading.scores.grades import Grade, LearnerGrades, Standing
from tests.support.grading.raw_scores import A_DAY_LATE, DUE, MISSING, ON_TIME, POLICY, TASK, UNREAD, scored

FAILED_B = "Goals that are not met"
ESSAY = Grade(TASK.id, "v", "s", 10, None, "written", fingerprint="f", at=A_DAY_LATE)


def graded(*attempts, decision=None, policy=POLICY, **options):
    decisions = {TASK.id: decision} if decision else {}
    final = compute_final_grades(Learner("ada"), {TASK.id: attempts}, decisions, policy, **options)
    return LearnerGrades("ada", attempts[-1:], earlier=attempts[:-1]), final, decisions


def opening(*attempts, **options) -> str:
    record, final, decisions = graded(*attempts, **options)
    section = lost_points(record, {}, final, decisions) or ""
    return " ".join(html.unescape(re.sub(r"<[^>]+>", " ", section)).split())


@pytest.mark.parametrize(
    "options",
    [
        {"decision": GradeOverride(10, fingerprint="f")},
        {"standing": Standing(is_excused=True)},
        {"now": DUE - timedelta(days=1)},
        {"standing": Standing("2030-04-01T00:00:00Z"), "now": DUE + timedelta(days=1)},
        {"policy": replace(POLICY, extra_credit=frozenset([TASK.id]))},
    ],
)
def test_work_that_is_raised_excused_not_due_or_extra_has_lost_nothing(options) -> None:
    assert FAILED_B in opening(scored(4, 0, at=ON_TIME))
    assert opening(scored(4, 0, at=ON_TIME), **options) == ""


def test_a_pending_grade_and_a_dropped_one_have_lost_nothing() -> None:
    assert opening(UNREAD) == ""
    grades = scored(4, 0, at=ON_TIME), scored(at=ON_TIME, exercise="demo/other")
    attempts = {grade.exercise: [grade] for grade in grades}
    final = compute_final_grades(Learner("ada"), attempts, {}, replace(POLICY, drop_lowest=1))
    assert final_losses(LearnerGrades("ada", grades), final, {}) == []


def test_lateness_is_a_loss_beside_those_of_the_answer() -> None:
    late = "Handing in late cost 1 point (1 day late: 10% of the points deducted)."
    assert opening(scored(at=A_DAY_LATE)).endswith(f"9 of 10 points {late}")
    assert f"3 of 10 points {late} {FAILED_B}" in opening(scored(4, 0, at=A_DAY_LATE))


def test_a_grade_that_was_lowered_by_hand_has_the_instructors_reason() -> None:
    text = opening(scored(at=A_DAY_LATE), decision=GradeOverride(5, "It is copied.", "f"))
    assert "Your instructor gave 5 of 10 points. The automatic score of your latest answer is 10 of 10." in text
    assert "It is copied." in text and "late cost" not in text


def test_a_grade_that_was_raised_in_part_does_not_list_the_larger_loss_of_its_answer() -> None:
    assert FAILED_B not in opening(scored(4, 0), decision=GradeOverride(8, fingerprint="f"))
    assert FAILED_B in opening(scored(4, 0), decision=GradeOverride(4, fingerprint="f"))


def test_a_written_answer_loses_its_deductions_and_its_lateness() -> None:
    text = opening(ESSAY, decision=GradeOverride(10, fingerprint="f", deductions={"No example.": 2}))
    assert "7 of 10 points Your instructor gave 8 of 10 points." in text
    assert "−2: No example." in text and "late cost 1 point" in text


def test_the_losses_are_those_of_the_attempt_that_counts() -> None:
    worse = scored(0, 0, at=ON_TIME, fingerprint="later")
    assert opening(scored(at=ON_TIME), worse) == ""
    text = opening(scored(4, 0, at=ON_TIME), worse)
    assert "An earlier attempt counts" in text and "0 of 6" in text and "0 of 4" not in text


def test_a_withdrawn_answer_and_a_missing_one_say_so() -> None:
    assert opening(scored(at=ON_TIME), decision=GradeOverride(withdrawn=("f",))).endswith("so it does not count.")
    assert opening(MISSING).endswith("0 of 10 points No answer.")


@pytest.mark.parametrize("seed", range(200))
def test_the_losses_of_the_attempt_and_of_lateness_add_up_to_those_of_the_grade(seed: int) -> None:
    chance = random.Random(seed)
    days = sorted(chance.sample(range(-3, 5), chance.randint(1, 4)))
    answers = [chance.choice([(4, 6), (4, 0), (0, 6), (0, 0)]) for _ in days]
    times = [f"{DUE + timedelta(days=day):%Y-%m-%dT%H:%M:%SZ}" for day in days]
    attempts = [scored(*answer, at=at, fingerprint=str(answer)) for answer, at in zip(answers, times, strict=True)]
    record, final, decisions = graded(*attempts)
    losses = final_losses(record, final, decisions)
    by_answers = sum(loss.attempt.points - loss.attempt.earned for loss in losses if loss.attempt)
    assert by_answers + sum(loss.late_cost for loss in losses) == final.points - final.earned
