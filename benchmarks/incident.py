"""The cost of opening an incident, with its verification: python -m benchmarks.incident"""

from __future__ import annotations

import sys
from statistics import median

from benchmarks.baseline import ROOT
from benchmarks.measure import Measurement, report, side_by_side

_PROGRAM = """
import sys, tempfile, time
from k8scourse.course import Attempt
from k8scourse.widgets import TaskWorkbench

with tempfile.TemporaryDirectory() as folder:
    start = time.process_time()
    TaskWorkbench(Attempt.open(sys.argv[1], folder)).describe_state({})
    print(time.process_time() - start)
"""


def opening_seconds(task: str) -> float:
    """Return the median CPU seconds in which a new process opens a task."""
    return median(side_by_side([sys.executable, "-c", _PROGRAM, task], [ROOT])[0] for _ in range(3))


def main() -> int:
    finale = opening_seconds("project/finale")
    measurements = []
    for chapter in (1, 5, 10):
        seconds = opening_seconds(f"on-call/chapter-{chapter}")
        measurements.append(Measurement(f"an incident after chapter {chapter}", seconds, 3, "the finale", finale))
    return report(measurements)


if __name__ == "__main__":
    sys.exit(main())
