from collections.abc import Callable
from datetime import UTC, datetime
from pathlib import Path

import pytest

from k8scourse.cli import grade as command
from k8scourse.grading.gradebook import history
from tests.support.grading.downloads import Course
from tests.support.grading.in_process import HereWorkers, InProcess
from tests.support.grading.workshop import run_grade, write_workshop


@pytest.fixture
def here() -> InProcess:
    return InProcess()


@pytest.fixture(autouse=True)
def end_of_term(monkeypatch: pytest.MonkeyPatch) -> None:
    """Grade after every deadline of these tests, whenever they run."""
    monkeypatch.setattr(history, "clock", lambda: datetime(2031, 1, 1, tzinfo=UTC))


@pytest.fixture(autouse=True)
def no_leftovers() -> None:
    assert not Path("owned-by-an-answer").exists()


Grade = Callable[..., str]


@pytest.fixture
def grade(tmp_path: Path, root: Path, monkeypatch: pytest.MonkeyPatch) -> Grade:
    """Run `k8scourse course grade` in this process, and return its output."""
    monkeypatch.setattr(command, "WorkerPool", HereWorkers)

    def run(submissions: object, *options: object, code: int = 0, folder: Path = tmp_path, **settings: object) -> str:
        write_workshop(folder, root, submissions, **settings)
        return run_grade(folder, "--jobs", "1", "--author", "Tess", *options, code=code)

    return run


@pytest.fixture
def course(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Course:
    """A course in the current folder, graded in this process."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(command, "WorkerPool", HereWorkers)
    return Course()
