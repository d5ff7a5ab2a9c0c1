"""Work that comes after the answers earns nothing more without the instructor."""

import sqlite3
from contextlib import closing
from datetime import UTC, datetime
from pathlib import Path

import pytest

from k8scourse.grading.gradebook import history
from tests.support.grading.classes import PLACE_ID, hide_a_goal
from tests.support.grading.downloads import Course

GIVE_OUT = "--give-out-answers"


def upload(course: Course, time: str, **points: int) -> None:
    """Replace each learner's upload, as an LMS does. Grading takes place on 2031-01-01."""
    files = {f"{name}/a.ipynb": course.notebook(name, earned) for name, earned in points.items()}
    course.submit(files | {f"{name}/timestamp.txt": time.encode() for name in points if time})


@pytest.fixture
def reported(course: Course) -> Course:
    """Ada has 1 of 3 points, and the answers are out."""
    course.assignment |= {"due": "2030-12-31 12:00", "late": {"per_day": 10}}
    course.settings["attempts"] = "last"
    upload(course, "2030-12-31 10:00", ada=1)
    assert course.grade(GIVE_OUT)["ada"] == "1"
    return course


def test_better_work_after_the_answers_waits_for_the_instructor(reported: Course) -> None:
    upload(reported, "2031-01-01 09:00", ada=3, bob=3)
    assert reported.grade() == {"ada": "", "bob": "", "cyd": "0", "eve": "0"}
    assert "would raise it from 1 to 2.7" in reported.column("changed-grades.csv", "learner", "why")["ada"]
    assert reported.grade()["ada"] == reported.grade(GIVE_OUT)["ada"] == ""
    reported.run("gradebook", "points", "ada", PLACE_ID, "2", "--reason", "explained it to me")
    assert reported.grade()["ada"] == "2"
    assert reported.run("gradebook", "history").count("given out") == 1


@pytest.mark.parametrize(("time", "points", "total"), [("2030-12-31 11:00", 3, "3"), ("2031-01-01", 0, "0")])
def test_work_counts_if_it_came_before_the_answers_or_gains_nothing(reported: Course, time, points, total) -> None:
    upload(reported, time, ada=points)
    assert reported.grade()["ada"] == total


@pytest.mark.parametrize(
    ("time", "total"),
    [("2031-01-02", ""), ("2031-01-02 15:30", ""), ("2031-01-02 15:29", "3"), ("2031-01-02 15:30:10", "3")],
)
def test_a_day_or_a_minute_that_contains_the_moment_is_not_before_it(course: Course, monkeypatch, time, total) -> None:
    course.settings["time_zone"] = "Asia/Tokyo"
    monkeypatch.setattr(history, "clock", lambda: datetime(2031, 1, 2, 6, 30, 20, tzinfo=UTC))
    upload(course, "2030-12-31", ada=1)
    course.grade(GIVE_OUT)
    upload(course, time, ada=3)
    assert course.grade()["ada"] == total


def test_a_later_extension_or_enrollment_does_not_take_the_moment_back(reported: Course) -> None:
    Path("roster.csv").write_text("learner,extension homework\nada,1w\nzoe,\n")
    upload(reported, "2031-01-01 09:00", ada=3, zoe=3)
    assert reported.grade() == {"ada": "", "zoe": ""}


@pytest.mark.parametrize("times", [("", "", ""), ("2030-12-01", "2030-12-02", "2031-01-02")])
def test_returning_to_an_earlier_answer_is_later_work_where_the_last_one_counts(course: Course, times) -> None:
    hide_a_goal()
    for time, points, options, total in zip(times, (3, 1, 3), ([], [GIVE_OUT], []), ("3", "1", ""), strict=True):
        upload(course, time, ada=points)
        assert course.grade(*options)["ada"] == total


def test_a_report_before_the_moment_and_a_dry_run_hold_nothing_back(course: Course) -> None:
    hide_a_goal()
    course.assignment["due"] = "2030-01-01"
    upload(course, "", ada=1)
    course.grade()
    course.grade(GIVE_OUT, "--dry-run")
    upload(course, "", ada=3)
    assert course.grade()["ada"] == "3"


def test_the_instructor_is_told_that_a_written_answer_came_after_the_answers(course: Course) -> None:
    rubric = {"cause": {"points": 1, "description": "Cause"}}
    course.assignment["written"] = {"why": {"title": "Why?", "question": "Explain.", "rubric": rubric}}
    course.submit({"ada/why.md": b"Nodes fail."})
    course.grade(GIVE_OUT)
    course.submit({"ada/why.md": b"Nodes fail.", "bob/why.md": b"So I have read."})
    course.grade()
    later = [line for line in course.attention.splitlines() if "after the answers were given out" in line]
    assert len(later) == 1 and "bob, homework/why" in later[0]


@pytest.mark.parametrize(("has_key", "total"), [(True, ""), (False, "3")])
def test_a_report_of_an_earlier_release_counts_too(course: Course, has_key: bool, total: str) -> None:
    if has_key:
        hide_a_goal()
    upload(course, "", ada=1, bob=1)
    course.grade()
    with closing(sqlite3.connect("grades/gradebook.db")) as database:
        database.executescript("DROP TABLE answer_keys; UPDATE alembic_version SET version_num = '0007'")
    upload(course, "", ada=3, bob=1)
    assert course.grade() == {"ada": total, "bob": "1", "cyd": "0", "eve": "0"}
    assert ("The answers are out." in course.printed) == has_key
    assert course.grade(GIVE_OUT)["ada"] == total
