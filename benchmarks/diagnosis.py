"""Measure a failing Check with its diagnosis, relative to the same Check in the last commit without one."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path

from benchmarks.baseline import ROOT, baseline_checkout
from benchmarks.measure import Measurement, report
from k8scourse.course.content import content_dir
from k8scourse.course.loader import exercise_ids, find_task, task_ids
from k8scourse.course.tasks.answer_cells import as_answers
from k8scourse.course.tasks.variants import SELF_STUDY

BASELINE = "ec8842c5"

# Each Check is the first one of its task, so it includes the replay of the reference solution.
PROGRAM = """
import gc, json, sys, tempfile, time
from k8scourse.course import Attempt

seconds = {}
for name, answers in json.load(sys.stdin).items():
    with tempfile.TemporaryDirectory() as folder:
        try:
            attempt = Attempt.open(name, folder)
        except LookupError:  # The task is newer than the baseline.
            continue
        attempt.adopt(answers)
        gc.collect()
        gc.freeze()
        start = time.process_time()
        output = attempt.run("course check").stdout
        if "[ ]" in output:
            seconds[name] = time.process_time() - start
print(json.dumps(seconds))
"""


def wrong_answers() -> dict[str, dict[str, str]]:
    """Return the first wrong answer of each task that has one."""
    answers = {}
    for name in (*task_ids(), *exercise_ids(content_dir("exercises"))):
        task = find_task(name)
        if task.solution and task.solution.wrong and not task.has_only_questions:
            answers[name] = dict(as_answers(task, task.solution.wrong[0].answer, task.variant(SELF_STUDY)))
    return answers


def check_seconds(checkout: Path, answers: str) -> dict[str, float]:
    """Return the CPU seconds of each failing Check with the code in *checkout*."""
    environment = {**os.environ, "PYTHONPATH": str(checkout)}
    command = [sys.executable, "-c", PROGRAM]
    return json.loads(subprocess.check_output(command, input=answers, cwd=checkout, env=environment, text=True))


def main() -> int:
    answers = json.dumps(wrong_answers())
    with baseline_checkout(BASELINE) as checkout:
        before = check_seconds(checkout, answers)
    now = check_seconds(ROOT, answers)
    names = sorted(before.keys() & now.keys(), key=lambda name: now[name] / before[name])
    middle = names[len(names) // 2]
    high = names[len(names) * 9 // 10]
    longest = max(names, key=lambda name: now[name])
    return report(
        [
            Measurement(
                f"a failing Check, median of {len(names)} tasks", now[middle], 3, BASELINE, before[middle], limit=3
            ),
            Measurement("the 90th percentile", now[high], None, BASELINE, before[high]),
            Measurement(f"the longest, {longest}", now[longest], None, BASELINE, before[longest]),
        ]
    )


if __name__ == "__main__":
    sys.exit(main())
