"""`changed-grades.csv` gives each change its own reason. tests/releases covers the changes that an update causes."""

from pathlib import Path

import pytest

from tests.grading.classes import PLACE_ID
from tests.grading.downloads import Course

pytestmark = pytest.mark.slow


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


@pytest.mark.parametrize("content", [b"\xff", b"[]", b"{}"])
def test_a_change_is_listed_even_if_the_previous_scores_are_damaged(course: Course, content: bytes) -> None:
    course.submit({"ada/a.ipynb": course.notebook("ada", 1)})
    course.grade()
    Path("grades/homework/grades.jsonl").write_bytes(content)
    course.submit({"ada/a.ipynb": course.notebook("ada")})
    assert course.grade()["ada"] == "3"
    assert "grades.jsonl" in course.column("changed-grades.csv", "learner", "why")["ada"]
