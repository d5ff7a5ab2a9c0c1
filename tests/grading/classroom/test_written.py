"""Written answers with a rubric, from the handout to the final grade."""

from pathlib import Path

import pytest

from tests.support.grading.downloads import Course, download, opened

RUBRIC = {"cause": {"points": 2, "description": "Names the label."}, "fix": {"points": 1, "description": "Fixes it."}}


@pytest.fixture(autouse=True)
def submitted(course: Course) -> None:
    """Ada answers on time and Bob a day late. Cyd returns the file unchanged, and Eve submits a PDF."""
    question = {"title": "Why n2?", "question": "Explain the placement.", "rubric": RUBRIC}
    course.assignment |= {"written": {"why": question}, "due": "2030-01-01", "late": {"per_day": 50}}
    course.hand_out()
    handout = (opened("ada", "work") / "assignment.json").read_bytes()
    assert b"Explain the placement." in handout and b"Names the label." not in handout
    files = {
        "ada": {"why.md": b"It has <b>fast</b> disks.", "timestamp.txt": b"2030-01-01"},
        "bob": {"why.txt": b"Labels.", "timestamp.txt": b"2030-01-02 08:00"},
        "cyd": {"why.md": b""},
        "eve": {"why.pdf": b"%PDF"},
    }
    course.submit(download("folders", files))
    course.grade()


def written_grades(course: Course) -> dict[str, str]:
    course.grade()
    return course.column("final-grades.csv", "learner", "homework/why")


def score(course: Course, learner: str, *rubric: str, code: int = 0) -> None:
    course.run("gradebook", "points", learner, "homework/why", "--rubric", *rubric, "--reason", "graded", code=code)


def test_answers_are_pending_and_shown_until_they_are_scored(course) -> None:
    course.grade("--give-out-answers")
    assert written_grades(course) == {"ada": "", "bob": "", "cyd": "0", "eve": ""}
    assert "It has &lt;b&gt;fast" in Path("grades/homework/reports/ada.html").read_text("utf-8")
    for learner in ("ada", "bob"):
        score(course, learner, "cause=2", "fix=0.5")
    assert written_grades(course) == {"ada": "2.5", "bob": "1", "cyd": "0", "eve": ""}
    assert "0.5 of 1: Fixes it." in Path("grades/homework/reports/ada.html").read_text("utf-8")


def test_a_changed_answer_is_pending_again(course) -> None:
    score(course, "ada", "cause=2", "fix=1")
    Path("lms/download/ada/why.md").write_text("No idea.")
    assert written_grades(course)["ada"] == ""


def test_scores_that_do_not_fit_the_rubric_are_refused(course) -> None:
    for words in ("cause=2", "cause=3 fix=1", "cause=1 fix=nan", "cause=1 fix=1 fix=0", "couse=1 fix=1"):
        score(course, "ada", *words.split(), code=2)
    assert not Path("overrides.yaml").exists()
