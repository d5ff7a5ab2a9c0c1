"""The cost of opening and of checking an incident, against the previous release: python -m benchmarks.incident"""

from __future__ import annotations

import sys

from benchmarks.baseline import BASELINE, ROOT, baseline_checkout
from benchmarks.measure import Measurement, report, side_by_side

_FAULTS = {1: "target-port", 5: "deleted-policy", 8: "paused-at-zero", 10: "root-again"}
"""A fault for the shop of each chapter. Both releases get the same one, although they would draw different ones."""

_PROGRAM = """
import sys, tempfile, time
from k8scourse.course import Attempt
from k8scourse.course.learner import on_call
from k8scourse.widgets import TaskWorkbench

step, chapter, fault = sys.argv[1:]
on_call._candidates = lambda *_: [on_call.Draw([int(chapter)], [fault], "", {})]
with tempfile.TemporaryDirectory() as folder:
    start = time.process_time()
    attempt = Attempt.open(f"on-call/chapter-{chapter}", folder)
    TaskWorkbench(attempt).describe_state({})
    if step == "checking":
        start = time.process_time()
        attempt.check()
        attempt.apply_solution()
        assert attempt.check().complete
    print(time.process_time() - start)
"""


def main() -> int:
    measurements = []
    with baseline_checkout() as baseline:
        for step in ("opening", "checking"):
            for chapter, fault in _FAULTS.items():
                command = [sys.executable, "-c", _PROGRAM, step, str(chapter), fault]
                seconds, reference = side_by_side(command, [ROOT, baseline])
                name = f"{step} an incident after chapter {chapter}"
                measurements.append(Measurement(name, seconds, 1.25, BASELINE, reference))
    return report(measurements)


if __name__ == "__main__":
    sys.exit(main())
