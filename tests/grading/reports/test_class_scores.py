"""The scores of a class."""

from dataclasses import replace

from k8scourse.grading.reports.class_scores import class_statistics
from k8scourse.grading.scores.final_grades import FinalGrade, FinalGrades
from k8scourse.grading.scores.grades import LearnerGrades
from tests.support.grading.raw_scores import A_DAY_LATE, MISSING, TASK, UNREAD, scored


def test_the_statistics_count_final_grades_and_leave_out_excused_learners() -> None:
    rows = [
        (MISSING, (), FinalGrade(TASK.id, 3, 10)),
        (scored(), (scored(0, 0),) * 3, FinalGrade(TASK.id, 9, 10, submitted=A_DAY_LATE)),
        (MISSING, (), FinalGrade(TASK.id, 0, 10)),
        (UNREAD, (), FinalGrade(TASK.id, None, 10)),
        (MISSING, (), FinalGrade(TASK.id, None, 10, absence="excused")),
        (MISSING, (), FinalGrade(TASK.id, None, 10, absence="not due")),
    ]
    marked = [
        (LearnerGrades("l", (grade,), earlier=earlier), FinalGrades("l", (mark,))) for grade, earlier, mark in rows
    ]
    [task] = class_statistics(marked, [TASK])
    assert (task.answered, task.missing, task.pending, task.late) == (3, 1, 1, 1)
    assert (task.mean, task.scores) == (4, {9: 1, 3: 1})


def test_work_that_is_not_due_counts_with_its_points_so_far() -> None:
    grade = scored(4, 0)
    marked = [(LearnerGrades("l", (grade,)), FinalGrades("l", (FinalGrade(TASK.id, None, 10, absence="not due"),)))]
    [task] = class_statistics(marked, [TASK])
    assert (task.answered, task.pending, task.scores) == (1, 0, {4: 1})


def test_a_task_that_was_handed_in_untouched_is_not_answered() -> None:
    grade = replace(scored(0, 0), reason_code="untouched")
    marks = [FinalGrade(TASK.id, 0, 10), FinalGrade(TASK.id, None, 10, absence="not due")]
    [task] = class_statistics([(LearnerGrades("l", (grade,)), FinalGrades("l", (mark,))) for mark in marks], [TASK])
    assert (task.answered, task.missing, task.mean) == (0, 1, 0)
