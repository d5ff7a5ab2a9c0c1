"""Which lost points the instructor is told about."""

from dataclasses import replace
from zoneinfo import ZoneInfo

import pytest

from k8scourse.grading import audit
from k8scourse.grading.classroom.policy import Deadline
from k8scourse.grading.classroom.roster import Learner
from k8scourse.grading.gradebook.history import GradebookChange
from k8scourse.grading.reports.losses import fallen_grades, loss_warnings, summarize_losses, write_losses
from k8scourse.grading.scores.final_grades import FinalGrade, FinalGrades
from k8scourse.grading.scores.grades import LearnerGrades
from k8scourse.host.build import build_id
from tests.support.exams import example_exam
from tests.support.grading.raw_scores import (
    A_DAY_LATE,
    DUE,
    LAB,
    MISSING,
    ON_TIME,
    POLICY,
    TASK,
    UNREAD,
    checked,
    csv_rows,
    handed_in,
    scored,
    with_result,
)


def warnings(*grades, reasons=None, claim=None, assignment=LAB, team=(), **final) -> list[str]:
    """Return the lines about the learners l0, l1 and so on. *final* has fields of their final grades."""
    auditor = audit.GradeAudit(assignment, {"l0": [handed_in(claim)]} if claim else {})
    auditor.losses["l0", grades[0].exercise] = reasons or {}
    people = {f"l{number}": Learner(f"l{number}", team=team) for number in range(len(grades))}
    marked = []
    for name, grade in zip(people, grades, strict=True):
        mark = replace(FinalGrade(grade.exercise, grade.earned, 10), **final)
        marked.append((LearnerGrades(name, (grade,)), FinalGrades(name, (mark,))))
    attention = loss_warnings(marked, people, assignment, auditor)
    return [f"{problem}: {item}" for problem, items in attention.items() for item in items]


def test_losses_are_listed_by_learner_and_summed_up_with_the_largest_first(tmp_path) -> None:
    auditor = audit.GradeAudit(LAB, {})
    assert summarize_losses(auditor).endswith(": none")
    auditor.losses = {("bob", "t"): {"late": 2, "rule": 1.5}, ("ada", "t"): {"rule": 1}}
    assert summarize_losses(auditor).endswith(": 2.5 for rule; 2 for late")
    write_losses(tmp_path / "out", auditor)
    assert csv_rows(tmp_path / "out") == [
        ["ada", "t", "1", "rule"],
        ["bob", "t", "2", "late"],
        ["bob", "t", "1.5", "rule"],
    ]


@pytest.mark.parametrize(
    ("grades", "expected"),
    [
        ([scored(4, 0)], []),
        ([scored(4, 0)] * 3 + [scored()], []),
        ([scored(4, 0)] * 4 + [scored(), MISSING], ['4 of 5 failed "b"']),
        ([scored(0, 0)] * 4 + [scored(4, 5)], ['5 of 5 failed "b"']),
        ([scored(penalty=1)] * 2, ["2 of 2 broke a rule"]),
    ],
)
def test_a_failure_is_common_from_four_fifths_of_the_submissions(grades, expected) -> None:
    assert [line.rpartition(": ")[2] for line in warnings(*grades)] == expected


@pytest.mark.parametrize(
    ("reason", "claim", "expected"),
    [
        (audit.FAILED_GOAL, checked(best=5), "Check once showed 5"),
        (audit.UNSEEN_RULE, checked(best=5), "Check does not test"),
        (audit.HIDDEN_GOAL, checked(build="old"), "another build"),
        (audit.NOT_COMPARED, None, "Check may have shown more"),
        (audit.NOT_SUBMITTED, None, "nothing was submitted: l0"),
    ],
)
def test_a_loss_that_may_be_unfair_is_listed_once(reason, claim, expected) -> None:
    [line] = warnings(scored(4, 0), reasons={reason: 6}, claim=claim)
    assert expected in line


@pytest.mark.parametrize(
    ("reason", "claim"),
    [
        (audit.FAILED_GOAL, checked(best=4, build="old")),
        (audit.HIDDEN_GOAL, checked(build=build_id())),
        (audit.HIDDEN_GOAL, checked()),
        (audit.DECISION, checked(best=10)),
    ],
)
def test_a_loss_that_the_learner_could_expect_is_not_listed(reason, claim) -> None:
    assert warnings(scored(4, 0), reasons={reason: 6, audit.LATE: 1}, claim=claim, earned=3) == []


def test_a_decision_below_the_present_score_is_listed() -> None:
    [line] = warnings(scored(4, 0), reasons={audit.DECISION: 6.5}, earned=3.5)
    assert line.endswith("it scores 4")


def test_penalties_in_an_exam_are_listed_until_the_instructor_decides() -> None:
    exam = example_exam()
    assignment = replace(LAB, exercises=(exam,))
    grade = scored(4, 0, penalty=2, exercise=exam.id)
    notes = [{"kind": "rule violation", "text": "Deleted."}, {"kind": "warning", "text": "Other."}]
    grade = with_result(grade, notes=notes)
    lines = warnings(grade, reasons={audit.RULE: 2}, assignment=assignment)
    assert [line.rpartition(": ")[2] for line in lines] == ["2 of 10 points. Deleted."]
    assert warnings(grade, reasons={audit.DECISION: 8}, assignment=assignment) == []


def test_only_a_final_grade_below_that_of_a_teammate_is_listed() -> None:
    [line] = warnings(scored(), scored(4, 0), UNREAD, team=("l0", "l1", "l2"))
    assert line.endswith(f"l1, {TASK.id}: 4 instead of 10")


@pytest.mark.parametrize(
    ("at", "flag", "count"), [(ON_TIME, True, 0), (A_DAY_LATE, False, 1), ("", True, 1), ("", None, 0)]
)
def test_late_work_is_listed_if_the_course_has_no_penalty(at, flag, count) -> None:
    lenient = replace(LAB, policy=replace(POLICY, general=Deadline(DUE)))
    assert len(warnings(scored(at=at, late=flag), assignment=lenient)) == count


def test_late_penalties_are_listed_only_if_many_have_one_with_both_times_in_the_zone_of_the_course() -> None:
    berlin = replace(LAB, policy=replace(POLICY, zone=ZoneInfo("Europe/Berlin")))
    late = scored(at=A_DAY_LATE)
    assert warnings(late, assignment=berlin, submitted=A_DAY_LATE, notes=("10%",)) == []
    lines = warnings(late, late, assignment=berlin, submitted=A_DAY_LATE, notes=("10%",))
    assert [line.partition(": ")[2] for line in lines] == [
        f"{name}: handed in 2030-03-02 13:00, due 2030-03-01 13:00 CET; 10% (1 of 1 tasks)" for name in ("l0", "l1")
    ]


def test_only_a_lowered_grade_has_fallen() -> None:
    lower, higher = (GradebookChange("grade", "ada", "t", "2 of 3", after) for after in ("1 of 3", "3 of 3"))
    assert list(fallen_grades([lower, higher]).values()) == [["ada, t: from 2 of 3 to 1 of 3"]]
    assert fallen_grades([higher]) == {}


def test_a_wrong_script_needs_no_attention() -> None:
    assert warnings(scored(4, 0, notebook="ada/scale.sh"), reasons={audit.NOT_COMPARED: 6}, claim=None) == []
