"""Grades in the test's own process."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from k8scourse.content.loader import find_task
from k8scourse.grading.classroom.roster import Learner
from k8scourse.grading.execution.grader import Grader, GradingEntry
from k8scourse.grading.execution.request_handlers import handle_request
from k8scourse.grading.execution.worker_requests import Reply, WorkerRequest
from k8scourse.grading.submissions.discovery import find_submissions
from tests.support.grading.classes import PLACE_ID, PREDICT_ID, notebook, write

SECRET = "a secret that is long enough"


class InProcess:
    """Does requests where it stands, and counts them."""

    def __init__(self) -> None:
        self.calls: list[str] = []

    def call(self, request: WorkerRequest) -> Reply:
        self.calls.append(request["do"])
        return handle_request(request)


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


def grader(root: Path, **options) -> Grader:
    known = [PLACE_ID, PREDICT_ID]
    return Grader([find_task(name, root) for name in known], known, **options)


def submit(folder: Path, *cells, origin=None, learner: str = "ada", name: str = "place") -> GradingEntry:
    """Hand in a notebook; gives the learner's entry."""
    write(folder / learner / f"{name}.ipynb", notebook(*cells, origin=origin))
    return GradingEntry(Learner(learner), next(item for item in find_submissions(folder) if item.learner == learner))
