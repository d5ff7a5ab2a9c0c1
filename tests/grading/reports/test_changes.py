"""`changed-grades.csv` gives each change its own reason. tests/releases covers the changes that an update causes."""

import sqlite3
import sys
from contextlib import closing
from dataclasses import replace
from pathlib import Path

import pytest

from k8scourse.cli import grade
from k8scourse.grading.classroom.roster import Learner
from k8scourse.grading.gradebook.history import GradebookChange
from k8scourse.grading.reports.changes import write_changes
from k8scourse.grading.reports.exports import JSONL_FILE, write_jsonl
from k8scourse.grading.scores.final_grades import FinalGrade, FinalGrades
from k8scourse.grading.scores.grades import LearnerGrades
from tests.support.folders import user_file
from tests.support.grading.classes import PLACE_ID, with_final_grades
from tests.support.grading.downloads import Course
from tests.support.grading.raw_scores import (
    TASK,
    UNREAD,
    csv_rows,
    scored,
    with_result,
)


@pytest.mark.slow
def test_a_new_answer_an_override_and_a_corrected_goal_are_told_apart(course: Course) -> None:
    answers = {f"{learner}/a.ipynb": course.notebook(learner, 1) for learner in ("ada", "bob")}
    course.submit(answers)
    course.grade()
    course.submit(answers | {"ada/a.ipynb": course.notebook("ada")})
    course.run("gradebook", "points", "bob", PLACE_ID, "2", "--reason", "a valid reading")
    course.grade()
    reasons = course.column("changed-grades.csv", "learner", "why")
    assert reasons.keys() == {"ada", "bob"}
    assert "answers" in reasons["ada"] and "answers" not in reasons["bob"]
    assert reasons["bob"] in course.column("final-grades.csv", "learner", "notes")["bob"]

    source = Path("exercises", PLACE_ID, "exercise.yaml")
    source.write_text(source.read_text().replace("points: 1", "points: 4"))
    course.grade()
    assert "4 instead of 1" in course.column("changed-grades.csv", "learner", "why")["ada"]


def test_a_penalty_that_an_earlier_release_rounded_against_the_learner_is_explained(course) -> None:
    course.assignment |= {"due": "2030-03-01", "late": {"per_day": 12.5}}
    course.submit({"ada/a.ipynb": course.notebook("ada"), "ada/timestamp.txt": b"2030-03-02 09:00"})
    course.grade()
    with closing(sqlite3.connect("grades/gradebook.db")) as database, database:
        database.execute("UPDATE marks SET earned = 2.62 WHERE learner = 'ada'")
    assert course.grade()["ada"] == "2.63"
    assert "rounded in the learner's favor" in course.column("changed-grades.csv", "learner", "why")["ada"]


@pytest.mark.slow
@pytest.mark.parametrize("last_step", ["write_changes", "_write_outputs"])
def test_a_rerun_lists_the_changes_of_a_killed_run_and_removes_its_leftovers(course, monkeypatch, last_step) -> None:
    answers = {f"{learner}/a.ipynb": course.notebook(learner, 1) for learner in ("ada", "bob")}
    course.submit(answers)
    course.grade()
    answers["ada/a.ipynb"] = course.notebook("ada")
    course.submit(answers)
    with monkeypatch.context() as patch, pytest.raises(SystemExit):
        patch.setattr(grade, last_step, lambda *_, **__: sys.exit())
        course.grade()
    leftovers = [Path("grades/homework", name) for name in (".unpacked-a1b2c3d4", "reports/.k8scourse-0f.part")]
    user_file(leftovers[0] / "ada/a.ipynb")
    user_file(leftovers[1])
    course.submit(answers | {"bob/a.ipynb": course.notebook("bob")})
    course.grade()
    reasons = course.column("changed-grades.csv", "learner", "why")
    assert reasons.keys() == {"ada", "bob"} and "answers" in reasons["ada"]
    assert not any(map(Path.exists, leftovers))

    course.run("gradebook", "points", "bob", PLACE_ID, "2", "--reason", "a valid reading")
    course.grade()
    assert course.column("changed-grades.csv", "learner", "why").keys() == {"bob"}


@pytest.mark.parametrize("content", [b"\xff", b"[]", b"{}"])
@pytest.mark.slow
def test_a_change_is_listed_even_if_the_previous_scores_are_damaged(course: Course, content: bytes) -> None:
    course.submit({"ada/a.ipynb": course.notebook("ada", 1)})
    course.grade()
    Path("grades/homework/grades.jsonl").write_bytes(content)
    course.submit({"ada/a.ipynb": course.notebook("ada")})
    assert course.grade()["ada"] == "3"
    assert "grades.jsonl" in course.column("changed-grades.csv", "learner", "why")["ada"]


@pytest.mark.parametrize(
    ("before", "after", "why"),
    [
        (scored(4, 0), scored(fingerprint="new"), "the submitted answers have changed"),
        (scored(), scored(4, 0), 'the goal "b" earns 0 instead of 6 (none)'),
        (scored(4, 0), with_result(scored(), version="w"), 'the task was edited; the goal "b" earns 6 instead of 0'),
        (
            scored(),
            with_result(scored(penalty=2), version="w", simulator="2"),
            "k8scourse was updated from 1 to 2; the penalty for broken rules is 2 instead of 0",
        ),
        (scored(), scored(points=12), "the maximum has changed"),
        (UNREAD, scored(), "this no longer applies: a PDF"),
        (scored(), UNREAD, "a PDF"),
    ],
)
def test_a_change_is_explained_by_the_difference_between_the_runs(tmp_path, before, after, why) -> None:
    unchanged = LearnerGrades("bob", (scored(0, 0),))
    write_jsonl(tmp_path / JSONL_FILE, [LearnerGrades("ada", (before,)), unchanged])
    marked = with_final_grades([LearnerGrades("ada", (after,)), unchanged])
    write_changes(
        tmp_path, [GradebookChange("grade", "ada", TASK.id, "old", "new")], marked, {"ada": Learner("ada", "Ada")}
    )
    assert csv_rows(tmp_path / "changed-grades.csv") == [["ada", "Ada", TASK.id, "old", "new", why]]


def test_a_written_answer_changes_by_the_instructors_points(tmp_path) -> None:
    record = LearnerGrades("ada", (replace(UNREAD, status="written"),))
    write_jsonl(tmp_path / JSONL_FILE, [record])
    marked = [(record, FinalGrades("ada", (FinalGrade(TASK.id, 2.5, 10),)))]
    change = GradebookChange("grade", "ada", TASK.id, "pending", "2.5 of 10")
    write_changes(tmp_path, [change], marked, {"ada": Learner("ada", "Ada")})
    assert csv_rows(tmp_path / "changed-grades.csv")[0][-1] == "points given by the instructor"


def test_a_first_grade_is_not_a_change(tmp_path) -> None:
    write_changes(tmp_path, [GradebookChange("grade", "ada", TASK.id, "", "1 of 3")], [], {})
    assert not list(tmp_path.iterdir())
