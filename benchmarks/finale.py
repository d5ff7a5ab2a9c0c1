"""The cost of checking the project's finale and "Ship it": python -m benchmarks.finale"""

from __future__ import annotations

import sys
from pathlib import Path
from statistics import median

from benchmarks.baseline import BASELINE, ROOT, baseline_checkout
from benchmarks.measure import Measurement, report, side_by_side

_SHIP_IT_SEEDS = {"guestbook": "self-study", "shortener": "a", "reports": "b"}
_PROGRAM = """
import sys, tempfile, time
from k8scourse.course import Attempt

with tempfile.TemporaryDirectory() as folder:
    attempt = Attempt.open(sys.argv[1], folder, seed=sys.argv[2])
    attempt.apply_solution()
    start = time.process_time()
    assert attempt.check().complete
    print(time.process_time() - start)
"""


def check_seconds(task: str, seed: str, *checkouts: Path) -> list[float]:
    """Return the CPU seconds in which each checkout checks its own solution of a task."""
    return side_by_side([sys.executable, "-c", _PROGRAM, task, seed], checkouts)


def main() -> int:
    with baseline_checkout() as baseline:
        rounds = [check_seconds("project/finale", "self-study", ROOT, baseline) for _ in range(3)]
    finale, before = map(median, zip(*rounds, strict=True))
    measurements = [Measurement("checking the finale", finale, 1, BASELINE, before, limit=1.2)]
    for name, seed in _SHIP_IT_SEEDS.items():
        (seconds,) = check_seconds("capstone/ship-it", seed, ROOT)
        measurements.append(Measurement(f"checking Ship it: {name}", seconds, 1, "the finale", finale, limit=1))
    return report(measurements)


if __name__ == "__main__":
    sys.exit(main())
