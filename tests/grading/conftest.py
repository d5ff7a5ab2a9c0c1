from collections.abc import Callable, Iterator
from contextlib import contextmanager
from datetime import UTC, datetime
from pathlib import Path

import pytest

from k8scourse.cli import grade as command
from k8scourse.grading.execution.request_handlers import handle_request
from k8scourse.grading.execution.worker_requests import Reply, WorkerRequest
from k8scourse.grading.gradebook import history
from tests.grading.classes import make_exercises
from tests.grading.downloads import Course
from tests.grading.workshop import run_grade, write_workshop


class InProcess:
    """Does requests where it stands, and counts them."""

    def __init__(self) -> None:
        self.calls: list[str] = []

    def call(self, request: WorkerRequest) -> Reply:
        self.calls.append(request["do"])
        return handle_request(request)


@pytest.fixture
def here() -> InProcess:
    return InProcess()


@pytest.fixture(scope="session")
def root(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A folder with the two exercises of `classes`."""
    return make_exercises(tmp_path_factory.mktemp("course") / "exercises")


@pytest.fixture(autouse=True)
def end_of_term(monkeypatch: pytest.MonkeyPatch) -> None:
    """Grade after every deadline of these tests, whenever they run."""
    monkeypatch.setattr(history, "clock", lambda: datetime(2031, 1, 1, tzinfo=UTC))


@pytest.fixture(autouse=True)
def no_leftovers() -> None:
    assert not Path("owned-by-an-answer").exists()


class HereWorkers:
    """Stands in for worker processes: does requests where it stands, which takes no time to start."""

    def __init__(self, count: int) -> None:
        self.count = count

    @contextmanager
    def borrow(self) -> Iterator[InProcess]:
        yield InProcess()

    def interrupt(self) -> None:
        pass

    close = interrupt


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
