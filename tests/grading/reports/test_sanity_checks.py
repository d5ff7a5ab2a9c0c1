"""Common instructor mistakes produce a warning instead of silently changing a grade."""

import csv
from dataclasses import replace
from pathlib import Path

import pytest

from k8scourse.grading.classroom.roster import variant_for
from k8scourse.grading.reports.sanity_checks import grading_warnings
from k8scourse.grading.scores.final_grades import FinalGrade, FinalGrades
from k8scourse.grading.scores.grades import LearnerGrades, RejectedFile
from k8scourse.tasks.answer_cells import answer_cell
from tests.support.grading.classes import PLACE_ID, PREDICT_ID, answer, code, made_for, notebook, place, solved, write
from tests.support.grading.raw_scores import (
    TASK,
    UNREAD,
    scored,
)

LATE = b"2026-11-02 09:30:00 UTC"
RULED = {"exercises": [PLACE_ID], "due": "2026-11-01", "late": {"per_day": 50}, "attempts": "best"}


@pytest.fixture(autouse=True)
def desk(tmp_path, monkeypatch) -> None:
    monkeypatch.chdir(tmp_path)


def total() -> tuple[float, int]:
    """What the only learner has, and of how many points."""
    (row,) = csv.DictReader(Path("grades/lab/final-grades.csv").read_text("utf-8-sig").splitlines())
    return float(row["earned"]), int(row["points"])


def test_last_weeks_exercise_is_neither_added_nor_evaluated_by_this_weeks_rules(root, grade) -> None:
    write(Path("s/ada/a.ipynb"), solved(place(root)))
    write(Path("s/ada/timestamp.txt"), LATE)
    grade("s", **RULED)
    write(Path("s/ada/a.ipynb"), notebook(answer(PREDICT_ID, "n1")))
    assert "Grades that change" not in grade("s", exercises=[PREDICT_ID])
    assert total() == (0, 1)


def test_an_answer_seen_with_and_without_its_time_is_one_late_try(root, grade) -> None:
    write(Path("s/ada/a.ipynb"), solved(place(root)))
    assert "--received" in grade("s", **RULED)
    note = write(Path("s/ada/timestamp.txt"), LATE)
    grade("s", **RULED)
    assert "<strong>1.5 of 3 points" in Path("grades/lab/reports/ada.html").read_text("utf-8")
    note.unlink()
    grade("s", **RULED)
    assert total() == (1.5, 3)


def test_a_time_that_a_learner_has_uploaded_is_not_believed(root, grade) -> None:
    folder = Path("s/Ada Lovelace_17_assignsubmission_file")
    write(folder / "a.ipynb", solved(place(root)))
    write(folder / "timestamp.txt", b"2020-01-01 00:00:00 UTC")
    assert "--received" in grade("s", **RULED)


def test_an_untouched_notebook_hides_no_answer_and_of_two_answers_the_best_counts(root, grade) -> None:
    exercise = place(root)
    starter = answer_cell(exercise, exercise.instance(exercise.variant("self-study")), exercise.parts[0])
    write(Path("s/ada/place.ipynb"), notebook(code(starter), origin=made_for(exercise, "self-study")))
    write(Path("s/ada/place (1).ipynb"), solved(exercise))
    assert "ATTENTION" not in grade("s", exercises=[PLACE_ID])
    assert total() == (3, 3)
    write(Path("s/ada/draft.ipynb"), solved(exercise, place=False))
    grade("s", exercises=[PLACE_ID])
    assert total() == (3, 3)


def test_work_for_another_secret_is_pending(root, grade) -> None:
    exercise = place(root)
    Path("class.csv").write_text("learner\nada\n", "utf-8")
    origin = made_for(exercise, variant_for(exercise, "ada", "r" * 20).seed)
    write(Path("s/ada/a.ipynb"), notebook(answer(PLACE_ID, "x"), origin=origin))
    for letter, state in (("w", "pending"), ("r", "final")):
        Path("secret").write_text(letter * 20, "utf-8")
        grade("s", roster="class.csv", secret_file="secret")
        assert f",{state}," in Path("grades/lab/final-grades.csv").read_text("utf-8")


@pytest.mark.parametrize(
    ("raw", "final", "problem", "detail"),
    [
        (replace(UNREAD, status="written"), {}, "pending: a written", TASK.id),
        (replace(UNREAD, status="written"), {"attention": "changed"}, "pending, so", "changed"),
        (replace(UNREAD, status="other variant"), {}, "pending, so", "a PDF"),
        (scored(), {"earned": None}, "pending, so", "an earlier attempt is pending"),
        (scored(), {"attention": "changed"}, "check this grade", "changed"),
        (scored(), {"released": False}, "not released", TASK.id),
        (scored(remark="a PDF"), {}, "full points", "a PDF"),
        (scored(remark="other", own_variant=False, notebook="a.ipynb"), {}, "created for another", "a.ipynb"),
        (scored(other_id="bob", own_variant=False), {}, "opened with another ID", "ada used bob"),
    ],
)
def test_a_doubtful_grade_is_listed_under_one_problem(raw, final, problem, detail) -> None:
    mark = replace(FinalGrade(TASK.id, raw.earned, 10), **final)
    [(heading, [item])] = grading_warnings([(LearnerGrades("ada", (raw,)), FinalGrades("ada", (mark,)))]).items()
    assert heading.startswith(problem)
    assert item.endswith(detail)


@pytest.mark.parametrize("absence", ["excused", "not due"])
def test_a_state_that_needs_no_action_is_not_listed(absence) -> None:
    mark = FinalGrade(TASK.id, None, 10, absence=absence)
    assert grading_warnings([(LearnerGrades("ada", (UNREAD,)), FinalGrades("ada", (mark,)))]) == {}


def test_one_wrong_upload_is_one_line_however_many_tasks_wait_for_it() -> None:
    grades = tuple(replace(UNREAD, exercise=task, notebook="a.pdf", result=None) for task in ("a/1", "a/2", "a/3"))
    record = LearnerGrades("ada", grades, (RejectedFile("a.pdf", "is a PDF"),))
    marks = FinalGrades("ada", tuple(FinalGrade(grade.exercise, None, 10) for grade in grades))
    [[line]] = grading_warnings([(record, marks)]).values()
    assert all(grade.exercise in line for grade in grades)
