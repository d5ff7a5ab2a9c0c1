"""The grade log prevents duplicate grading and ignores partially written records."""

from pathlib import Path

import pytest

from k8scourse.grading.execution.grade_log import GradeLog
from k8scourse.grading.scores.grades import Grade, LearnerGrades, RejectedFile


def grades(learner: str, earned: int | None = 1, *, final: bool = True) -> LearnerGrades:
    return LearnerGrades(learner, (Grade("a/b", "v", "s", 3, earned, "graded"),), (RejectedFile("f", "é\n"),), final)


@pytest.fixture
def path(tmp_path: Path) -> Path:
    grade_log = GradeLog(tmp_path / "grade-log")
    grade_log.add(grades("ada"), "k1")
    grade_log.add(grades("bob"), "k2")
    grade_log.add(grades("ada", 2), "k3")
    grade_log.close()
    return tmp_path / "grade-log"


def reopened(path: Path) -> GradeLog:
    return GradeLog(path)


def test_the_last_line_of_a_learner_counts(path: Path) -> None:
    grade_log = reopened(path)
    assert list(grade_log.read(["bob", "ada", "cyd"])) == [grades("bob"), grades("ada", 2)]
    assert [grade_log.has("ada", key) for key in ("k1", "k3")] == [False, True]
    grade_log.close()


@pytest.mark.parametrize("cut", [1, 20, 100])
def test_a_line_that_was_cut_off_is_dropped_and_the_next_one_fits_on(path: Path, cut: int) -> None:
    path.write_bytes(path.read_bytes()[:-cut])
    grade_log = reopened(path)
    assert not grade_log.has("ada", "k3")
    assert grade_log.has("ada", "k1")
    grade_log.add(grades("cyd"), "k4")
    grade_log.close()
    again = reopened(path)
    assert list(again.read(["ada", "bob", "cyd"])) == [grades("ada"), grades("bob"), grades("cyd")]
    again.close()


def test_a_foreign_file_is_no_grade_log(path: Path) -> None:
    path.write_text('{"key": "x"}\n[]\n', "utf-8")
    grade_log = reopened(path)
    assert list(grade_log.read(["ada"])) == []
    grade_log.close()


def test_grades_that_are_not_final_are_kept_but_made_again(path: Path) -> None:
    grade_log = reopened(path)
    grade_log.add(grades("dan", None, final=False), "k5")
    assert not grade_log.has("dan", "k5")
    assert [item.learner for item in grade_log.read(["dan"])] == ["dan"]
    grade_log.close()


@pytest.mark.parametrize("room", [0, 600])
def test_grades_read_the_same_from_memory_and_from_the_file(path: Path, room: int, monkeypatch) -> None:
    monkeypatch.setattr("k8scourse.grading.execution.grade_log.MAX_CACHED_BYTES", room)
    grade_log = reopened(path)
    grade_log.add(grades("bob", 3), "k4")
    assert list(grade_log.read(["ada", "bob"])) == [grades("ada", 2), grades("bob", 3)]
    grade_log.close()
