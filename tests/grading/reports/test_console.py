"""What the instructor sees on the terminal."""

import io
from dataclasses import replace

from k8scourse.content.loader import find_task
from k8scourse.grading.classroom.roster import Learner
from k8scourse.grading.reports.class_scores import class_statistics
from k8scourse.grading.reports.console import MAX_LISTED, MAX_ROWS, print_attention, print_class
from k8scourse.grading.reports.sanity_checks import grading_warnings
from k8scourse.grading.scores.final_grades import FinalGrade, FinalGrades
from k8scourse.grading.scores.grades import Grade, LearnerGrades, RejectedFile
from tests.support.grading.classes import PLACE_ID, with_final_grades


def grade(earned: int | None, status: str = "graded", misconception: str = "", **more: str) -> Grade:
    check = {"id": "c", "verdict": "failed", "earned": 0, "misconception": misconception}
    result = {"problem": None, "goals": [check]} if misconception else None
    return Grade(PLACE_ID, "v", "s", 3, earned, status, result=result, **more)  # type: ignore[arg-type]


def shown(root, *grades: Grade, rejected_files: tuple[RejectedFile, ...] = ()) -> str:
    records = [LearnerGrades(f"l{number}", (item,), rejected_files) for number, item in enumerate(grades)]
    people = {record.learner: Learner(record.learner, "[red]Name[/red]\x1b[2J") for record in records}
    out = io.StringIO()
    pairs = with_final_grades(records)
    print_class(pairs, people, class_statistics(pairs, [find_task(PLACE_ID, root)]), out)
    print_attention(grading_warnings(pairs), out, "attention.txt")
    return out.getvalue()


def row(text: str, start: str) -> list[str]:
    line = next(line for line in text.splitlines() if line.startswith(f"│ {start}"))
    return [cell.strip() for cell in line.strip("│").split("│")]


def test_before_the_deadline_the_table_has_the_points_of_the_latest_answers() -> None:
    open_mark = FinalGrade(PLACE_ID, None, 3, absence="not due")
    answers = {"ada": grade(2), "ben": grade(0, "missing")}
    marked = [(LearnerGrades(name, (one,)), FinalGrades(name, (open_mark,))) for name, one in answers.items()]
    out = io.StringIO()
    print_class(marked, {name: Learner(name) for name in answers}, [], out)
    assert [row(out.getvalue(), name)[1] for name in answers] == ["not due; latest answers: 2", "not due"]


def test_the_mean_excludes_pending_grades(root) -> None:
    text = shown(root, grade(3), grade(0), grade(1), grade(0, "missing"), grade(None, "not graded"))
    assert row(text, PLACE_ID)[:6] == [PLACE_ID, "1.0 of 3", "4", "1", "1", "0"]


def test_pending_grades_and_rejected_files_are_listed(root) -> None:
    open_grade = grade(None, "other version", reason="made for version 1")
    text = shown(root, open_grade, rejected_files=(RejectedFile("a.ipynb", "is empty"),))
    assert "demo/place: made for version 1" in text
    assert "a.ipynb is empty" in shown(root, grade(0), rejected_files=(RejectedFile("a.ipynb", "is empty"),))


def test_names_are_neither_markup_nor_commands_of_the_terminal(root) -> None:
    text = shown(root, grade(3))
    assert "[red]Name[/red]\ufffd[2J (l0)" in text
    assert "\x1b" not in text


def test_unread_files_are_listed_up_to_a_limit(root) -> None:
    broken = tuple(RejectedFile(f"l0/{number}.ipynb", "is not valid JSON") for number in range(100))
    heading, *rows = shown(root, grade(3), rejected_files=broken).partition("ATTENTION")[2].splitlines()
    assert "not graded" in heading and len(rows) < MAX_LISTED
    assert rows[0].startswith("  l0/0.ipynb is not valid JSON")
    assert f"{100 - ''.join(rows).count('.ipynb')} more" in rows[-1]


def test_an_unchanged_answer_is_reported(root) -> None:
    assert "reworded:\n  l0, demo/place" in shown(root, grade(0, reason="reworded", reason_code="untouched"))


def test_answers_to_another_variant_are_listed_with_what_to_do(root) -> None:
    text = shown(root, *(replace(grade(None, "other variant"), own_variant=False) for _ in range(2)), grade(3))
    assert text.count("accept_variant") == 1
    assert f"l0, {PLACE_ID}; l1, {PLACE_ID}" in text
    assert "ATTENTION" not in shown(root, grade(3))


def test_a_large_class_shows_only_the_learners_who_need_review(root) -> None:
    text = shown(root, grade(0), *[grade(3)] * 98, grade(None, "not graded"))
    assert ["l98" in text, "l99" in text] == [False, True]
    assert row(text, PLACE_ID)[2] == "100"


def test_a_long_assignment_shows_the_exercises_with_the_lowest_results(root) -> None:
    task = find_task(PLACE_ID, root)
    tasks = [replace(task, id=f"demo/task-{number:02}") for number in range(2 * MAX_ROWS)]
    grades = [replace(grade(0 if one is tasks[-1] else 3), exercise=one.id) for one in tasks]
    pairs = with_final_grades([LearnerGrades("ada", tuple(grades))])
    people = {"ada": Learner("ada")}
    out = io.StringIO()
    print_class(pairs, people, class_statistics(pairs, tasks), out)
    assert out.getvalue().count("demo/task-") == MAX_ROWS
    assert row(out.getvalue(), "demo/task-")[0] == tasks[-1].id
