"""What a learner waits for after selecting Check: python -m benchmarks.tasks [failing] [python]

`failing` checks the wrong answers of an even sample of 15 tasks. Set `TASKS` for another number.
`python` compares a goal that is a Python function with the same goal in YAML.
"""

import json
import os
import sys
from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace
from functools import partial
from pathlib import Path
from statistics import median
from subprocess import PIPE, Popen
from tempfile import TemporaryDirectory

from benchmarks.baseline import BASELINE, ROOT, baseline_checkout
from benchmarks.measure import Measurement, best_of, report_parts
from k8scourse.content.folders import content_dir
from k8scourse.content.loader import exercise_ids, find_task, load_solution, load_task, task_ids
from k8scourse.course import Attempt
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.variants import SELF_STUDY

_EXERCISE = """
title: Scale
type: exercise
task: Scale `web`.
setup: [{kubectl: create deployment web --image=nginx}]
rules: {allow: [{kind: Deployment}]}
goals:
- goal: Three Pods run again.
"""
_YAML_TEST = """\
  do: [{kubectl: delete pods -l app=web}, {run: 30s}]
  expect:
  - works: {kind: Deployment, name: web}
  - count: {kind: Pod, selector: app=web, equals: 3}
"""
_CHECKS = """
from k8scourse import expect

def run_again(cluster):
    cluster.kubectl("delete pods -l app=web")
    cluster.run("30s")
    expect.works(cluster, kind="Deployment", name="web")
    expect.count(cluster, kind="Pod", selector="app=web", equals=3)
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
    size = min(int(os.environ.get("TASKS", "15")), len(tasks))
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
        Measurement(f"{len(checks)} failing Checks together", total, BASELINE, total_before),
        percentile(checks, 50, f"a failing Check, median of {len(checks)}"),
        percentile(first_checks, 50, "the first Check of each task, median"),
        percentile(checks, 90, "the 90th percentile"),
        replace(longest, name=f"the longest: {longest.name}"),
    ]


def goal_test(test: str) -> Callable[[], float]:
    """Return a function that measures the CPU seconds of a goal alone, without the work that all goals share."""
    with TemporaryDirectory() as folder:
        Path(folder, "exercise.yaml").write_text(_EXERCISE + test, "utf-8")
        Path(folder, "checks.py").write_text(_CHECKS, "utf-8")
        task = load_task(Path(folder), strict=True)
        attempt = Attempt(task, task.variant(SELF_STUDY), folder)
        attempt.run("kubectl scale deployment web --replicas=3")
        assert attempt.check().complete
    runner = attempt.runner
    assert runner
    return partial(best_of, 5, partial(runner.check, attempt.instance.goals[0]))


def measure_python() -> list[Measurement]:
    tests = goal_test("  check: run_again"), goal_test(_YAML_TEST)
    rounds = [[test() for test in tests] for _ in range(15)]  # They alternate, so that other work slows both alike.
    in_python, in_yaml = map(median, zip(*rounds, strict=True))
    return [Measurement("a Python goal", in_python, "the same goal in YAML", in_yaml, limit=1.25)]


if __name__ == "__main__":
    sys.exit(report_parts(failing=measure_failing, python=measure_python))
