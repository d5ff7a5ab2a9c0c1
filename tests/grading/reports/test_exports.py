"""The cells of the tables of grades."""

from dataclasses import replace

import pytest

from k8scourse.grading.classroom.roster import Learner
from k8scourse.grading.reports.exports import write_answers, write_final_grades
from k8scourse.grading.scores.final_grades import FinalGrade, FinalGrades
from k8scourse.grading.scores.grades import LearnerGrades
from k8scourse.tasks.handout import variant_id
from tests.support.grading.raw_scores import (
    TASK,
    UNREAD,
    csv_rows,
)

PEOPLE = {"ada": Learner("ada", "=Ada", "a@x")}


@pytest.mark.parametrize(
    ("marks", "cells"),
    [
        ([FinalGrade("b", 1, 1, ("x", "y")), FinalGrade("a", 0, 2)], "0,1,1,3,33.33,final,b: x; b: y"),
        ([FinalGrade("a", None, 2), FinalGrade("b", 1, 1)], ",1,,3,,pending,"),
        ([FinalGrade("b", 0, 1, absence="missing")], ",0,0,1,0,missing,"),
        ([FinalGrade("a", 1, 1, extra_credit=True)], "1,,1,0,,final,"),
    ],
)
def test_final_grades_follow_the_columns_and_tell_zero_from_pending(tmp_path, marks, cells) -> None:
    write_final_grades(tmp_path / "out", [FinalGrades("ada", tuple(marks))], PEOPLE, ["a", "b"])
    assert csv_rows(tmp_path / "out") == [["ada", "'=Ada", "a@x", *cells.split(",")]]


def test_an_ungraded_answer_has_a_row_without_points(tmp_path) -> None:
    write_answers(tmp_path / "out", [LearnerGrades("ada", (replace(UNREAD, remark="late", notebook="a.pdf"),))], PEOPLE)
    assert csv_rows(tmp_path / "out") == [
        ["ada", "'=Ada", "a@x", TASK.id, "v", "s", "unread", "", "10", "a PDF", "late", "a.pdf", variant_id("s")]
    ]
