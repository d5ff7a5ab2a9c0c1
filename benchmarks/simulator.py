"""The time until the simulator has run its first command: python -m benchmarks.simulator"""

from __future__ import annotations

import sys
from statistics import median

from benchmarks.baseline import BASELINE, ROOT, baseline_checkout
from benchmarks.measure import Measurement, alternately, report_parts, side_by_side, time_program

STARTUP = "from k8scourse import Cluster; Cluster().kubectl('create deployment web --image=nginx:1.27')"


def first_command() -> list[Measurement]:
    """Measure the time until the first command in a new process has run."""
    startup, bare = alternately(20, lambda: time_program(STARTUP), lambda: time_program("pass"))
    command = [sys.executable, "-c", f"{STARTUP}; import time; print(time.process_time())"]
    with baseline_checkout() as baseline:
        now, before = zip(*(side_by_side(command, [ROOT, baseline]) for _ in range(20)), strict=True)
    return [
        Measurement("the first command", median(now), BASELINE, median(before)),
        Measurement("the first command", startup, "a bare Python", bare, limit=40),
    ]


if __name__ == "__main__":
    sys.exit(report_parts(first_command=first_command))
