"""The time until the first command in a new process has run: python -m benchmarks.startup"""

from __future__ import annotations

import sys
from statistics import median

from benchmarks.baseline import BASELINE, ROOT, baseline_checkout
from benchmarks.measure import Measurement, alternately, report, side_by_side, time_program

STARTUP = "from k8scourse import Cluster; Cluster().kubectl('create deployment web --image=nginx:1.27')"


def compare_with_baseline() -> Measurement:
    command = [sys.executable, "-c", f"{STARTUP}; import time; print(time.process_time())"]
    with baseline_checkout() as baseline:
        side_by_side(command, [ROOT, baseline])  # The first run compiles the modules.
        now, before = zip(*(side_by_side(command, [ROOT, baseline]) for _ in range(20)), strict=True)
    return Measurement("the first command", median(now), 1.05, BASELINE, median(before))


def main() -> int:
    """Run the benchmarks and return 1 if a limit is exceeded."""
    startup, bare = alternately(20, lambda: time_program(STARTUP), lambda: time_program("pass"))
    results = [Measurement("new process, cluster and first command", startup, None, "a bare Python", bare, limit=40)]
    return report([*results, compare_with_baseline()])


if __name__ == "__main__":
    sys.exit(main())
