"""The journal prevents duplicate grading and ignores partially written records."""

from pathlib import Path

import pytest

from k8scourse.grading.execution.journal import GradeJournal
from k8scourse.grading.scores.grades import Grade, LearnerGrades
from k8scourse.grading.submissions.discovery import RejectedFile


def grades(learner: str, earned: int | None = 1, *, final: bool = True) -> LearnerGrades:
    return LearnerGrades(learner, (Grade("a/b", "v", "s", 3, earned, "graded"),), (RejectedFile("f", "é\n"),), final)


@pytest.fixture
def path(tmp_path: Path) -> Path:
    journal = GradeJournal(tmp_path / "journal")
    journal.add(grades("ada"), "k1")
    journal.add(grades("bob"), "k2")
    journal.add(grades("ada", 2), "k3")
    journal.close()
    return tmp_path / "journal"


def reopened(path: Path) -> GradeJournal:
    return GradeJournal(path)


def test_the_last_line_of_a_learner_counts(path: Path) -> None:
    journal = reopened(path)
    assert list(journal.read(["bob", "ada", "cyd"])) == [grades("bob"), grades("ada", 2)]
    assert [journal.has("ada", key) for key in ("k1", "k3")] == [False, True]
    journal.close()


@pytest.mark.parametrize("cut", [1, 20, 100])
def test_a_line_that_was_cut_off_is_dropped_and_the_next_one_fits_on(path: Path, cut: int) -> None:
    path.write_bytes(path.read_bytes()[:-cut])
    journal = reopened(path)
    assert not journal.has("ada", "k3")
    assert journal.has("ada", "k1")
    journal.add(grades("cyd"), "k4")
    journal.close()
    again = reopened(path)
    assert list(again.read(["ada", "bob", "cyd"])) == [grades("ada"), grades("bob"), grades("cyd")]
    again.close()


def test_a_foreign_file_is_no_journal(path: Path) -> None:
    path.write_text('{"key": "x"}\n[]\n', "utf-8")
    journal = reopened(path)
    assert list(journal.read(["ada"])) == []
    journal.close()


def test_grades_that_are_not_final_are_kept_but_made_again(path: Path) -> None:
    journal = reopened(path)
    journal.add(grades("dan", None, final=False), "k5")
    assert not journal.has("dan", "k5")
    assert [item.learner for item in journal.read(["dan"])] == ["dan"]
    journal.close()


@pytest.mark.parametrize("room", [0, 600])
def test_grades_read_the_same_from_memory_and_from_the_file(path: Path, room: int, monkeypatch) -> None:
    monkeypatch.setattr("k8scourse.grading.execution.journal.MAX_CACHED_BYTES", room)
    journal = reopened(path)
    journal.add(grades("bob", 3), "k4")
    assert list(journal.read(["ada", "bob"])) == [grades("ada", 2), grades("bob", 3)]
    journal.close()
