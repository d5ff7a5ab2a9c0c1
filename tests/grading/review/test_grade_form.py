"""What the form for points accepts."""

import pytest

from k8scourse.grading.classroom.roster import Learner
from k8scourse.grading.classroom.written import Criterion, WrittenQuestion
from k8scourse.grading.review.assignment import Answer
from k8scourse.grading.review.grade_form import InvalidPointsError, parse_form, parse_percent, saved_fields
from k8scourse.grading.scores.final_grades import FinalGrade, GradeOverride
from k8scourse.grading.scores.grades import LearnerGrades
from tests.support.grading.raw_scores import (
    TASK,
    scored,
)

GRADED = Answer(Learner("ada"), TASK, LearnerGrades("ada", ()), scored(), FinalGrade(TASK.id, 10, 10), GradeOverride())
WRITTEN = GRADED._replace(item=WrittenQuestion("lab/why", "Why?", "Explain.", (Criterion("cause", 2, "Cause."),)))


@pytest.mark.parametrize(
    ("answer", "fields", "expected"),
    [
        (GRADED, {"points": "0"}, GradeOverride(0)),
        (GRADED, {"points": "10"}, GradeOverride(10)),
        (GRADED, {"points": "10.126", "extra_credit": "on"}, GradeOverride(10.13, extra_credit=True)),
        (GRADED, {"comment": " Good. "}, GradeOverride(None, "Good.")),
        (
            WRITTEN,
            {"rubric-cause": "2", "comment": "Good.", "deduct Long.": "on"},
            GradeOverride(2, "2 of 2: Cause.\nGood.", deductions={"Long.": 1}),
        ),
    ],
)
def test_saved_values_survive_opening_and_saving_the_form_again(answer, fields, expected) -> None:
    shared = {"Long.": 1, "Vague.": 2}
    assert parse_form(answer, fields, shared) == expected
    assert parse_form(answer, saved_fields(answer._replace(override=expected)), shared) == expected


@pytest.mark.parametrize(
    ("answer", "fields"),
    [
        (GRADED, {"points": "10.01"}),
        (GRADED, {"points": "-0.01", "extra_credit": "on"}),
        (GRADED._replace(final=FinalGrade(TASK.id, None, 10)), {}),
        (GRADED._replace(override=GradeOverride(0)), {}),
        (WRITTEN, {"rubric-cause": "2", "deduction_text": " ", "deduction_points": "1"}),
        (WRITTEN, {"rubric-cause": "2", "deduction_text": "Long.", "deduction_points": "x"}),
    ],
)
def test_points_that_are_missing_unexplained_or_out_of_range_are_rejected(answer, fields) -> None:
    with pytest.raises(InvalidPointsError):
        parse_form(answer, fields, {})


def test_a_percentage_applies_only_to_the_submission_that_was_shown() -> None:
    assert parse_percent(GRADED, {"percent": "0", "fingerprint": "f"}) == 0
    with pytest.raises(InvalidPointsError):
        parse_percent(GRADED, {"percent": "0", "fingerprint": "old"})
