"""The cost of checking the project's finale: python -m benchmarks.finale"""

from __future__ import annotations

import sys
from statistics import median

from benchmarks.baseline import BASELINE, ROOT, baseline_checkout
from benchmarks.measure import Measurement, report, side_by_side

_PROGRAM = """
import sys, tempfile, time, yaml
sys.path.insert(0, ".")
from k8scourse.course import Attempt

with open("exercises/project/tasks/finale.yaml") as file, tempfile.TemporaryDirectory() as folder:
    solution = yaml.safe_load(file)["solution"]
    attempt = Attempt.open("project/finale", folder)
    for path, text in solution["files"].items():
        attempt.write(path, text)
    attempt.run(solution["run"])
    start = time.process_time()
    assert attempt.check().complete
    print(time.process_time() - start)
"""


def main() -> int:
    with baseline_checkout() as baseline:
        rounds = [side_by_side([sys.executable, "-c", _PROGRAM], (ROOT, baseline)) for _ in range(3)]
    now, before = map(median, zip(*rounds, strict=True))
    return report([Measurement("checking the finale", now, 2, f"commit {BASELINE}", before, limit=2)])


if __name__ == "__main__":
    sys.exit(main())
