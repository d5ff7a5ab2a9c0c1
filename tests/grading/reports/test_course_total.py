"""Weights, extra credit and the course total, through the command line."""

from pathlib import Path

import pytest

from tests.support.folders import kept_texts
from tests.support.grading.classes import PLACE_ID, PREDICT_ID, write
from tests.support.grading.downloads import MOODLE_HEADER, Course, download


def totals(course: Course) -> dict[str, str]:
    course.run("course", "total")
    return course.column("../course-total.csv", "learner", "total (percent)")


def grade_homework_and_quiz(course: Course) -> None:
    """Ada earns 1 of 3 and 1 of 1 points. Bob's homework is pending."""
    course.other_assignments.setdefault("quiz", {})["exercises"] = [PREDICT_ID]
    course.submit({"ada/a.ipynb": course.notebook("ada", 1), "bob/a.pdf": b"x"})
    write(Path("submissions/quiz/ada/predict.txt"), b"node: n2")
    course.grade()
    course.run("course", "grade", "quiz", "--jobs", "1")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("homework", "quiz", "ada", "bob"), [(None, None, "50", ""), (30, 70, "80", ""), (0, None, "100", "0")]
)
def test_assignments_count_with_their_weights_or_their_points(course, homework, quiz, ada, bob) -> None:
    course.assignment |= {} if homework is None else {"weight": homework}
    course.other_assignments["quiz"] = {} if quiz is None else {"weight": quiz}
    grade_homework_and_quiz(course)
    assert totals(course) == {"ada": ada, "bob": bob, "cyd": "0", "eve": "0"}
    assert ("bob, homework" in course.attention) == (not bob)


def test_an_edited_total_is_kept_and_work_that_is_not_due_needs_no_new_run(course) -> None:
    course.assignment["due"] = "2099-03-01"
    course.submit({"ada/a.ipynb": course.notebook("ada")})
    course.grade()
    totals(course)
    Path("grades/course-total.csv").write_text("mine")
    assert totals(course) == totals(course)
    assert kept_texts(Path()) == {"1/grades/course-total.csv": "mine"}
    assert "not due" in course.attention and "course grade" not in course.attention


def test_a_missing_weight_is_an_error(course) -> None:
    course.assignment["weight"] = 30
    course.other_assignments["quiz"] = {"exercises": [PREDICT_ID]}
    assert "assignments.quiz" in course.run("course", "total", code=2)


def test_an_ungraded_assignment_is_left_out_with_notice(course) -> None:
    course.other_assignments["quiz"] = {"exercises": [PREDICT_ID]}
    course.submit({"ada/a.ipynb": course.notebook("ada")})
    course.grade()
    assert totals(course)["ada"] == "100"
    assert "quiz" in course.attention


@pytest.mark.slow
def test_there_is_no_total_until_a_new_or_edited_override_is_applied(course) -> None:
    grade_homework_and_quiz(course)
    course.run("gradebook", "points", "ada", PLACE_ID, "2", "--reason", "appeal")
    assert totals(course)["ada"] == ""
    course.grade()
    assert totals(course)["ada"] == "75"
    path = Path("overrides.yaml")
    path.write_text(path.read_text().replace("points: 2", "points: 3"))
    assert totals(course)["ada"] == ""
    course.grade()
    assert totals(course)["ada"] == "100"


def test_there_is_no_total_until_a_changed_deadline_is_applied(course) -> None:
    course.submit({"ada/a.ipynb": course.notebook("ada")})
    course.grade()
    course.assignment["due"] = "2030-03-01"
    assert totals(course)["ada"] == ""
    course.grade()
    assert totals(course)["ada"] == "100"


def test_extra_credit_raises_the_points_but_not_the_maximum(course) -> None:
    course.assignment |= {"exercises": [PLACE_ID, PREDICT_ID], "extra_credit": [PREDICT_ID]}
    course.settings["drop_lowest"] = 1
    course.use_worksheet(f"{MOODLE_HEADER}Participant 201,Ada Lovelace,ada@example.org,,,30,,\n")
    files = {
        "ada": {"a.ipynb": course.notebook("ada"), "predict.txt": b"n2"},
        "bob": {"a.ipynb": course.notebook("bob")},
    }
    course.submit(download("moodle", files))
    assert course.grade() == {"ada": "4", "bob": "3", "cyd": "0", "eve": "0"}
    assert course.column("moodle-grades.csv", "Identifier", "Grade") == {"Participant 201": "30"}
    assert totals(course) == {"ada": "133.33", "bob": "100", "cyd": "0", "eve": "0"}


def test_an_override_exceeds_the_maximum_only_on_request(course) -> None:
    course.submit({"ada/a.ipynb": course.notebook("ada")})
    course.grade()
    command = ("gradebook", "points", "ada", PLACE_ID, "5", "--reason", "found a bug")
    course.run(*command, code=2)
    course.run(*command, "--extra-credit")
    assert course.grade()["ada"] == "5"
