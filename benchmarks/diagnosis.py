"""Measure a failing Check with its diagnosis, relative to the same Check in the previous release."""

from __future__ import annotations

import json
import os
import sys
from collections.abc import Iterable, Iterator
from dataclasses import replace
from pathlib import Path
from subprocess import PIPE, Popen

from benchmarks.baseline import BASELINE, ROOT, baseline_checkout
from benchmarks.measure import Measurement, report
from k8scourse.course.content import content_dir
from k8scourse.course.loader import exercise_ids, find_task, task_ids
from k8scourse.course.tasks.answer_cells import as_answers
from k8scourse.course.tasks.variants import SELF_STUDY

PROGRAM = """
import gc, json, sys, tempfile, time
from k8scourse.course import Attempt

def seconds(name, answers):
    with tempfile.TemporaryDirectory() as folder:
        try:
            attempt = Attempt.open(name, folder)
        except LookupError:  # The task is newer than the baseline.
            return 0
        attempt.adopt(answers)
        gc.collect()
        gc.freeze()
        start = time.process_time()
        output = attempt.run("course check").stdout
        return time.process_time() - start if "[ ]" in output else 0

for line in sys.stdin:
    print(seconds(*json.loads(line)), flush=True)
"""


def wrong_answers() -> Iterator[tuple[str, dict[str, str]]]:
    """Yield the typical wrong answers that the tasks list, each with the ID of its task."""
    for name in (*task_ids(), *exercise_ids(content_dir("exercises"))):
        task = find_task(name)
        if task.solution and not task.has_only_questions:
            for wrong in task.solution.wrong:
                yield name, dict(as_answers(task, wrong.answer, task.variant(SELF_STUDY)))


def start_worker(checkout: Path) -> Popen[str]:
    """Start a process that checks answers with the code in *checkout*."""
    environment = {**os.environ, "PYTHONPATH": str(checkout)}
    return Popen([sys.executable, "-c", PROGRAM], stdin=PIPE, stdout=PIPE, cwd=checkout, env=environment, text=True)


def check_seconds(worker: Popen[str], name: str, answers: dict[str, str]) -> float:
    """Return the CPU seconds of a Check, or 0 if no goal fails."""
    print(json.dumps([name, answers]), file=worker.stdin, flush=True)
    return float(next(iter(worker.stdout or ())))


def measure() -> list[Measurement]:
    """Check each answer with both versions in turn, so that they run under the same load."""
    checks = []
    with baseline_checkout() as checkout, start_worker(checkout) as old, start_worker(ROOT) as new:
        for name, answers in wrong_answers():
            before = check_seconds(old, name, answers)
            if before and (now := check_seconds(new, name, answers)):
                checks.append(Measurement(name, now, None, BASELINE, before))
    return checks


def percentile(checks: Iterable[Measurement], percent: int, name: str) -> Measurement:
    """Return the Check at a percentile of the ratios, under a new name."""
    ordered = sorted(checks, key=lambda check: check.ratio)
    return replace(ordered[len(ordered) * percent // 100], name=name)


def main() -> int:
    checks = measure()
    # The first Check of a task also replays the reference solution.
    first_checks = {check.name: check for check in reversed(checks)}.values()
    longest = max(checks, key=lambda check: check.value)
    return report(
        [
            replace(percentile(checks, 50, f"a failing Check, median of {len(checks)}"), goal=1, limit=3),
            replace(percentile(first_checks, 50, "the first Check of each task, median"), goal=1),
            percentile(checks, 90, "the 90th percentile"),
            replace(longest, name=f"the longest: {longest.name}"),
        ]
    )


if __name__ == "__main__":
    sys.exit(main())
