"""Measure how long it takes to resume an attempt, relative to running its actions."""

from __future__ import annotations

import sys
import time
from itertools import cycle, islice
from pathlib import Path
from tempfile import TemporaryDirectory

from benchmarks.measure import Measurement, best_of, report
from k8scourse.course import Attempt
from k8scourse.course.learner.added_files import Upload
from k8scourse.course.learner.sandbox import add_files, open_sandbox
from k8scourse.session.actions import Action

TASK = "concepts/adapt-a-tutorial"
ACTIONS = 200
ROUND = (
    Action("line", "kubectl get pods -o wide"),
    Action("line", "kubectl set image deployment/storefront main=photo-shop:2.0"),
    Action("wait", seconds=20),
    Action("line", "kubectl describe service storefront"),
    Action("write", "notes", "notes.txt"),
    Action("line", "kubectl apply -f answer.yaml"),
    Action("wait", seconds=20),
    Action("line", "kubectl events | tail -n 3"),
)


def run_actions(folder: str) -> float:
    """Return the CPU seconds of a new attempt with all its actions."""
    start = time.process_time()
    attempt = Attempt.open(TASK, folder)
    for action in islice(cycle(ROUND), ACTIONS):
        attempt.do(action)
    return time.process_time() - start


def add_and_resume() -> tuple[float, float]:
    """Return the seconds to add a project to the Sandbox, and to open the Sandbox with those saved actions."""
    content = b"# A line of a source file.\n" * 40
    uploads = [Upload(f"project/{number}.py", len(content), content) for number in range(ACTIONS)]
    with TemporaryDirectory() as folder:
        sandbox = open_sandbox(Path(folder))
        adding = best_of(1, lambda: add_files(sandbox, uploads))
        return adding, best_of(3, lambda: open_sandbox(Path(folder)))


def main() -> int:
    with TemporaryDirectory() as warm_up, TemporaryDirectory() as folder:
        run_actions(warm_up)
        running = run_actions(folder)
        resuming = best_of(3, lambda: Attempt.open(TASK, folder))
    adding, reopening = add_and_resume()
    return report(
        [
            Measurement(f"resume an attempt of {ACTIONS} actions", resuming, 1.5, "running them", running, limit=1.5),
            Measurement(f"add {ACTIONS} files to the Sandbox", adding, 2, "resuming them", reopening, limit=2),
        ]
    )


if __name__ == "__main__":
    sys.exit(main())
