"""The learner's grade report."""

from dataclasses import replace

import pytest

from k8scourse.checking.checker import check_answer
from k8scourse.content.loader import find_task
from k8scourse.grading.classroom.policy import GradingPolicy
from k8scourse.grading.classroom.roster import Learner
from k8scourse.grading.execution.request_handlers import handle_request
from k8scourse.grading.execution.worker_requests import make_check_request
from k8scourse.grading.html import prose
from k8scourse.grading.reports.embargo import LearnerView
from k8scourse.grading.reports.plain_text import plain_text
from k8scourse.grading.reports.report import report
from k8scourse.grading.reports.task_and_answer import answer_text
from k8scourse.grading.scores.final_grades import FinalGrade, FinalGrades, GradeOverride, compute_final_grades
from k8scourse.grading.scores.grades import Grade, LearnerGrades, Standing, first_reason
from k8scourse.session.actions import HEADER, Action, format_log
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.model import DEFAULT_MAX_STEPS
from k8scourse.tasks.variants import SELF_STUDY
from tests.support.exams import example_exam
from tests.support.grading.classes import with_final_grades
from tests.support.grading.raw_scores import (
    MISSING,
    TASK,
    UNREAD,
    scored,
)
from tests.support.views.reading import table_rows

UNJUDGED = Grade("demo/place", "v", "s", 3, None, "other variant", "the learner worked with other values")


def page(*grades: Grade) -> str:
    ((record, final),) = with_final_grades([LearnerGrades("ada", grades)])
    return report(LearnerView(record, final, {}), Learner("ada"), {})


def test_a_pending_grade_has_no_total() -> None:
    assert "<title>ada: Pending</title>" in page(UNJUDGED)


@pytest.mark.parametrize("status", ["written", "unread"])
def test_an_answer_with_the_instructors_points_is_not_called_pending(status) -> None:
    grade = replace(UNREAD, status=status)
    decisions = {TASK.id: GradeOverride(8, fingerprint=grade.fingerprint)}
    final = compute_final_grades(Learner("ada"), {TASK.id: [grade]}, decisions, GradingPolicy())
    html = report(LearnerView(LearnerGrades("ada", (grade,)), final, decisions), Learner("ada"), {})
    assert table_rows(html[html.index("<body") : html.index("</html>")])[1][1:3] == [
        "graded by your instructor",
        "8 of 10",
    ]
    assert "○ pending" in page(grade) and "○ pending" not in html


def test_an_excused_learner_is_not_told_that_work_is_missing() -> None:
    excused = Standing(is_excused=True)
    final = compute_final_grades(Learner("ada"), {TASK.id: [MISSING]}, {}, GradingPolicy(), standing=excused)
    body = report(LearnerView(LearnerGrades("ada", (MISSING,)), final, {}), Learner("ada"), {}).partition("<body")[2]
    assert "Excused" in body and "missing" not in body


def test_the_lines_of_a_here_document_do_not_look_like_commands() -> None:
    lines = ["kubectl apply -f - <<'END'", "kind: Pod", "END", "kubectl get pods"]
    (html,) = answer_text(TASK, {"": format_log(Action("line", line) for line in lines)})
    assert plain_text(html).splitlines()[-3:] == ["> kind: Pod", "> END", "$ kubectl get pods"]


def test_a_learner_does_not_read_what_the_instructor_should_do() -> None:
    assert "--secret-file" not in page(UNJUDGED) and "course assign" not in page(UNJUDGED)


def test_words_between_backticks_are_code() -> None:
    assert "Is <code>get</code> &lt;b&gt;?" in page(Grade("demo/place", "v", "s", 3, 0, "graded", "Is `get` <b>?"))


def test_every_failed_check_is_explained() -> None:
    exam = example_exam()
    result = check_answer(exam, exam.variant("ada"), {"": "kubectl version"}).to_dict()
    lost_points = page(Grade("demo/exam", "v", "s", 10, 0, "graded", result=result)).partition("All exercises")[0]
    assert lost_points.count(">Expected<") == len(result["goals"])


def rows_of(grade: Grade) -> list[list[str]]:
    html = page(grade)
    rows = table_rows(html[html.index("<body") : html.index("</html>")])
    return rows[[row[0] for row in rows].index("Exercise") :]


@pytest.mark.parametrize(
    ("grade", "status"),
    [
        (scored(), "✔ complete"),
        (scored(4, 5), "◐ partly correct"),
        (scored(0, 0), "✘ incorrect"),
        (MISSING, "○ missing"),
    ],
)
def test_the_overview_has_the_status_and_the_points(grade, status) -> None:
    assert rows_of(grade)[1][:3] == [TASK.id, status, f"{grade.earned} of 10"]


@pytest.mark.parametrize(("earned", "verdict"), [(0, "✘ failed"), (2, "◐ partly met")])
def test_each_goal_has_a_verdict_and_only_a_failed_one_has_details(earned, verdict) -> None:
    passed, failed = rows_of(scored(4, earned))[3:]
    assert passed == ["a", "✔ passed", "4 of 4"]
    assert failed[1:] == [verdict, f"{earned} of 6"]
    assert "<dl><dt>Expected</dt><dd>one</dd><dt>Found</dt><dd>none</dd></dl>" in page(scored(4, earned))


def test_a_learner_reads_the_sentence_of_a_goal_and_not_its_id() -> None:
    task = find_task("concepts/first-pod")
    log = format_log([Action("line", "kubectl run hello --image=nginx")])
    result = check_answer(task, task.variant(SELF_STUDY), {"": log}).to_dict()
    grade = Grade(task.id, "v", SELF_STUDY, 2, 1, "graded", first_reason(result), result=result)
    ((record, final),) = with_final_grades([LearnerGrades("ada", (grade,), answers={task.id: {"": log}})])
    html = report(LearnerView(record, final, {}), Learner("ada"), {task.id: task})
    assert "It runs the image <code>nginx:1.27</code>." in html.partition("All exercises")[0]
    assert "goal-2" not in html and HEADER not in html


@pytest.mark.parametrize(
    ("grade", "earned", "is_shown"), [(scored(), 9, True), (scored(), 10, False), (UNREAD, 9, False)]
)
def test_the_raw_total_is_shown_if_it_is_known_and_differs(grade, earned, is_shown) -> None:
    final = FinalGrades("ada", (FinalGrade(TASK.id, earned, 10),))
    assert (
        "the latest answers" in report(LearnerView(LearnerGrades("ada", (grade,)), final, {}), Learner("ada"), {})
    ) == is_shown


def opening(name: str, old: str, new: str) -> str:
    """Return what comes before the overview, in the report of a solution with one edit."""
    task = find_task(name)
    variant = task.variant(SELF_STUDY)
    answers = as_answers(task, task.correct_answers(variant)[0].replace(old, new), variant)
    reply = handle_request(make_check_request(task, SELF_STUDY, answers, DEFAULT_MAX_STEPS, explains=True))
    result = reply["result"]
    grade = Grade(task.id, "v", SELF_STUDY, result["points"], result["earned"], "graded", result=result)
    ((record, final),) = with_final_grades([LearnerGrades("ada", (grade,))])
    return (
        report(LearnerView(record, final, {}), Learner("ada"), {task.id: task})
        .partition("<body")[2]
        .partition("All exercises")[0]
    )


def test_a_report_opens_with_the_evidence_of_a_loss_and_guesses_at_no_belief() -> None:
    text = opening("concepts/port-on-every-node", "      targetPort: 8080\n", "")
    assert "<code>targetPort</code>, 80" in text and "port by itself" not in text


def test_the_goals_that_waited_are_one_row_that_says_for_what() -> None:
    text = opening("project/settings", "key: staff", "key: stuff")
    *_, waiting = table_rows(text[text.index("<table") : text.index("</table>")] + "</table>")
    assert "The staff's password comes from" in waiting[0] and waiting[2] == "0 of 2"
    assert "stuff" in text and "apply without errors" not in text


def test_a_report_does_not_give_away_a_fault_that_the_learner_was_to_find() -> None:
    assert "9000" not in opening("concepts/ready-but-refused", "kubectl patch", "kubectl get pods #")


def test_only_solved_work_is_folded() -> None:
    assert "<details>" in page(scored()) and "<details>" not in page(scored(0, 0))


def test_the_seed_of_the_variant_is_not_revealed() -> None:
    assert "secret-seed" not in page(scored(variant="secret-seed"))


def test_the_name_of_a_button_is_bold_and_a_glob_is_not() -> None:
    assert prose("Only **Undo** restores `**/*.yaml`.") == "Only <b>Undo</b> restores <code>**/*.yaml</code>."
