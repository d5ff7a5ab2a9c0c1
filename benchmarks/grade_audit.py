"""What the audit of lost points adds to grading a class: python -m benchmarks.grade_audit

Each learner hands in a log for their own variant. Half of them lose points, and a third are late.
"""

from __future__ import annotations

import io
import sys
import tempfile
import time
from collections.abc import Callable
from contextlib import ExitStack, chdir, redirect_stdout
from datetime import UTC, datetime
from pathlib import Path
from typing import Any
from unittest.mock import patch

from benchmarks.answers import learner_id
from benchmarks.measure import Measurement, child_cpu_seconds, report
from k8scourse.cli import grade
from k8scourse.cli.main import main as run_command
from k8scourse.course.learner.archive import hand_in, open_assignment
from k8scourse.course.learner.attempt import Attempt
from k8scourse.course.tasks.handout import parse_handout
from k8scourse.grading.audit import GradeAudit
from k8scourse.grading.classroom.scaffold import create_course
from k8scourse.grading.gradebook import history

CLASS_SIZE = 300

_PARTS = (
    *((grade, name) for name in ("find_hand_ins", "save_hand_ins", "fallen_grades", "loss_warnings")),
    *((grade, name) for name in ("write_losses", "summarize_losses")),
    *((GradeAudit, name) for name in ("__init__", "review")),
)


def write_class() -> None:
    """Hand out the example course's homework in the current folder, and write the submissions."""
    Path("roster.csv").write_text("\n".join(["learner", *map(learner_id, range(CLASS_SIZE))]), "utf-8")
    run_command(["course", "assign", "homework"])
    file = Path("handouts/homework/homework.assignment").read_bytes()
    for number in range(CLASS_SIZE):
        work = Path("work", learner_id(number))
        (item,) = open_assignment(file, work.name, work)[0].items
        handout = parse_handout(item.content)
        attempt = Attempt(handout, handout.variant(item.variant), work)
        attempt.run(f"kubectl scale deployment --all --replicas={handout.raw['task'].split()[-2] if number % 2 else 2}")
        attempt.check()
        folder = Path("submissions/homework", work.name)
        folder.mkdir(parents=True)
        (folder / "work.zip").write_bytes(hand_in(work, "homework").archive)
        (folder / "timestamp.txt").write_text("2030-03-01 10:00" if number % 3 else "2030-03-02 10:00", "utf-8")


def grade_class() -> tuple[float, float]:
    """Grade the class, and return the CPU seconds of the audit and of everything else."""
    seconds: list[float] = []

    def timed(function: Callable[..., Any]) -> Callable[..., Any]:
        def call(*arguments: Any) -> Any:
            start = time.process_time()
            result = function(*arguments)
            seconds.append(time.process_time() - start)
            return result

        return call

    with ExitStack() as stack:
        # Before the deadline, no points are lost, so there would be nothing to audit.
        stack.enter_context(patch.object(history, "clock", lambda: datetime(2031, 1, 1, tzinfo=UTC)))
        for owner, name in _PARTS:
            stack.enter_context(patch.object(owner, name, timed(getattr(owner, name))))
        before = time.process_time() + child_cpu_seconds()
        run_command(["course", "grade", "homework", "--jobs", "1"])
        total = time.process_time() + child_cpu_seconds() - before
    return sum(seconds), total - sum(seconds)


def main() -> int:
    """Run the benchmark and return 1 if the limit is exceeded."""
    with tempfile.TemporaryDirectory() as folder, chdir(folder), redirect_stdout(io.StringIO()):
        create_course(Path())
        write_class()
        auditing, grading = grade_class()
    return report([Measurement(f"auditing {CLASS_SIZE} learners", auditing, 0.05, "grading", grading, limit=0.05)])


if __name__ == "__main__":
    sys.exit(main())
