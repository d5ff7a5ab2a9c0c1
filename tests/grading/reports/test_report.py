"""The learner's grade report."""

from k8scourse.course.checking.checker import check_answer
from k8scourse.grading.classroom.roster import Learner
from k8scourse.grading.reports.report import report
from k8scourse.grading.scores.grades import Grade, LearnerGrades
from tests.exams import example_exam
from tests.grading.classes import with_final_grades

UNJUDGED = Grade("demo/place", "v", "s", 3, None, "other variant", "the learner worked with other values")


def page(*grades: Grade) -> str:
    ((record, final),) = with_final_grades([LearnerGrades("ada", grades)])
    return report(record, Learner("ada"), {}, final)


def test_a_pending_grade_has_no_total() -> None:
    assert "<title>ada: Pending</title>" in page(UNJUDGED)


def test_a_learner_does_not_read_what_the_instructor_should_do() -> None:
    assert "--secret-file" not in page(UNJUDGED) and "course assign" not in page(UNJUDGED)


def test_words_between_backticks_are_code() -> None:
    assert "Is <code>get</code> &lt;b&gt;?" in page(Grade("demo/place", "v", "s", 3, 0, "graded", "Is `get` <b>?"))


def test_every_failed_check_is_explained() -> None:
    exam = example_exam()
    result = check_answer(exam, exam.variant("ada"), {"": "kubectl version"}).to_dict()
    assert page(Grade("demo/exam", "v", "s", 10, 0, "graded", result=result)).count(">Expected<") == len(
        result["goals"]
    )
