"""What a learner waits for after selecting Check: python -m benchmarks.tasks [failing] [passing]

`failing` checks every wrong answer of every task. Set `TASKS=40` to take an even sample of 40 tasks.
"""

import json
import os
import sys
from collections.abc import Iterable, Iterator
from dataclasses import replace
from pathlib import Path
from subprocess import PIPE, Popen

from benchmarks.baseline import BASELINE, ROOT, baseline_checkout
from benchmarks.measure import Measurement, report_parts, side_by_side
from k8scourse.content.folders import content_dir
from k8scourse.content.loader import exercise_ids, find_task, load_solution, task_ids
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.variants import SELF_STUDY

SLOWEST_CHECKS = (
    "capstone/ship-it",
    "project/finale",
    "project/autoscaling",
    "project/recovery",
    "project/own-image",
    "project/canary",
    "project/promote",
)


_PASSING_PROGRAM = """
import sys, tempfile, time
from k8scourse.course import Attempt

with tempfile.TemporaryDirectory() as folder:
    attempt = Attempt.open(sys.argv[1], folder, seed="self-study")
    attempt.apply_solution()
    for command in sys.argv[2:]:
        attempt.check()
        attempt.run(command)
    start = time.process_time()
    assert attempt.check().complete
    print(time.process_time() - start)
"""


_FAILING_PROGRAM = """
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
    tasks = map(find_task, (*task_ids(), *exercise_ids(content_dir("exercises"))))
    tasks = [task for task in tasks if task.solution and task.solution.wrong and not task.has_only_questions]
    size = min(int(os.environ.get("TASKS", len(tasks))), len(tasks))
    for number in range(size):
        task = tasks[number * len(tasks) // size]
        for wrong in load_solution(task).wrong:
            yield task.id, dict(as_answers(task, wrong.answer, task.variant(SELF_STUDY)))


def start_worker(checkout: Path) -> Popen[str]:
    """Start a process that checks answers with the code in *checkout*."""
    environment = {**os.environ, "PYTHONPATH": str(checkout)}
    return Popen(
        [sys.executable, "-c", _FAILING_PROGRAM], stdin=PIPE, stdout=PIPE, cwd=checkout, env=environment, text=True
    )


def check_seconds(worker: Popen[str], name: str, answers: dict[str, str]) -> float:
    """Return the CPU seconds of a Check, or 0 if no goal fails."""
    print(json.dumps([name, answers]), file=worker.stdin, flush=True)
    return float(next(iter(worker.stdout or ())))


def failing_checks() -> list[Measurement]:
    """Check each answer with both versions in turn, so that they run under the same load."""
    checks = []
    with baseline_checkout() as checkout, start_worker(checkout) as old, start_worker(ROOT) as new:
        for name, answers in wrong_answers():
            before = check_seconds(old, name, answers)
            if before and (now := check_seconds(new, name, answers)):
                checks.append(Measurement(name, now, BASELINE, before))
    return checks


def percentile(checks: Iterable[Measurement], percent: int, name: str) -> Measurement:
    """Return the Check at a percentile of the ratios, under a new name."""
    ordered = sorted(checks, key=lambda check: check.ratio)
    return replace(ordered[len(ordered) * percent // 100], name=name)


def measure_failing() -> list[Measurement]:
    checks = failing_checks()
    # The first Check of a task also replays the reference solution.
    first_checks = {check.name: check for check in reversed(checks)}.values()
    longest = max(checks, key=lambda check: check.value)
    total = sum(check.value for check in checks)
    total_before = sum(check.reference_value for check in checks)
    return [
        Measurement(f"{len(checks)} failing Checks together", total, BASELINE, total_before, limit=1.1),
        replace(percentile(checks, 50, f"a failing Check, median of {len(checks)}"), limit=1.1),
        percentile(first_checks, 50, "the first Check of each task, median"),
        percentile(checks, 90, "the 90th percentile"),
        replace(longest, name=f"the longest: {longest.name}"),
    ]


def measure_passing() -> list[Measurement]:
    measurements = []
    with baseline_checkout() as baseline:
        for name in SLOWEST_CHECKS:
            seconds, before = side_by_side([sys.executable, "-c", _PASSING_PROGRAM, name], [ROOT, baseline])
            measurements.append(Measurement(f"checking {name}", seconds, BASELINE, before, limit=1.2))
        command = [sys.executable, "-c", _PASSING_PROGRAM, "project/autoscaling", "kubectl delete pods -l app=web"]
        seconds, before = side_by_side(command, [ROOT, baseline])
        measurements.append(Measurement("checking a milestone again after a command", seconds, BASELINE, before))
    return measurements


if __name__ == "__main__":
    sys.exit(report_parts(failing=measure_failing, passing=measure_passing))
