"""Replays a problem report in a grading worker, which has limits on CPU time and memory."""

import time
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

from k8scourse.content.folders import COURSE_FILE, use_course
from k8scourse.course.problem_report.file_format import ReportError, parse_report
from k8scourse.course.problem_report.replay import replay
from k8scourse.errors import K8sCourseError
from k8scourse.grading.execution.worker_requests import Reply, WorkerRequest
from k8scourse.grading.execution.workers import CPU_TIMEOUT_SECONDS, Worker, WorkerDiedError, WorkerTimeoutError

_REMEDY = "read the rest of the log in the file"


def limited_replay(content: bytes, seconds: float = CPU_TIMEOUT_SECONDS) -> Iterator[str]:
    """Yield what `replay` does, step by step, so that the command that exceeds a limit is seen.

    Args:
        content: The file.
        seconds: The CPU time for a report that brings its own goals. Any other gets it for each step, because a few
            Checks of one of the course's milestones take that long.

    Raises:
        K8sCourseError: If the report is invalid or exceeds a limit.
    """
    has_own_goals = "handout" in parse_report(content).spoilers
    with closing(Worker(seconds, perform=_Replayer(content))) as worker:
        try:
            while "text" in (reply := worker.call({})):
                yield reply["text"]
                worker.seconds -= reply["seconds"] if has_own_goals else 0
                if worker.seconds <= 0:
                    raise WorkerTimeoutError
        except WorkerTimeoutError as error:
            raise ReportError(f"it takes more than {seconds:g} seconds of CPU time; {_REMEDY}") from error
        except WorkerDiedError as error:
            raise ReportError(f"it crashed the process that replayed it; {_REMEDY}") from error
    if "error" in reply:
        raise ReportError(reply["error"])


class _Replayer:
    """Lives in the worker, and responds to each request with the next text."""

    def __init__(self, content: bytes) -> None:
        self._content = content
        # A report on a teacher's own lesson is replayed in their course folder.
        self._course = Path.cwd() if Path(COURSE_FILE).is_file() else None
        self._texts: Iterator[str] | None = None

    def __call__(self, _request: WorkerRequest) -> Reply:
        start = time.process_time()
        if self._texts is None:
            use_course(self._course)
            self._texts = filter(None, replay(parse_report(self._content)))
        try:
            text = next(self._texts, None)
        except K8sCourseError as error:
            return {"error": str(error)}
        except MemoryError:
            return {"error": f"it exceeds the memory limit; {_REMEDY}"}
        return {} if text is None else {"text": text, "seconds": time.process_time() - start}
