"""What a learner waits for in a task.

python -m benchmarks.tasks [failing] [explain] [passing] [incidents] [exams] [resuming]

`failing` checks every wrong answer of every task. Set `TASKS=40` to take an even sample of 40 tasks.
"""

from __future__ import annotations

import json
import os
import sys
import time
from collections.abc import Iterable, Iterator
from dataclasses import replace
from itertools import cycle, islice
from pathlib import Path
from subprocess import PIPE, Popen
from tempfile import TemporaryDirectory

from benchmarks.baseline import BASELINE, ROOT, baseline_checkout, own_program
from benchmarks.measure import Measurement, best_of, report_parts, side_by_side
from k8scourse.content.folders import content_dir
from k8scourse.content.loader import exercise_ids, find_task, load_solution, task_ids
from k8scourse.course import Attempt
from k8scourse.session.actions import Action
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
_FAULTS = {1: "target-port", 5: "deleted-policy", 8: "paused-at-zero", 10: "root-again"}
"""A fault for the shop of each chapter. Both releases get the same one, although they would draw different ones."""
RESUMED_TASK = "concepts/adapt-a-tutorial"
ACTIONS = 200
ROUND = (
    Action("line", "kubectl get pods -o wide"),
    Action("line", "kubectl set image deployment/storefront main=photo-shop:2.0"),
    Action("wait", seconds=20),
    Action("line", "kubectl describe service storefront"),
    Action("write", "notes", "notes.txt"),
    Action("line", "kubectl apply -f answer.yaml"),
    Action("wait", seconds=20),
    Action("line", "kubectl events | tail -n 3"),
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


_INCIDENT_PROGRAM = """
import sys, tempfile, time
from k8scourse.course import Attempt
from k8scourse.course.on_call import next_incident
from k8scourse.widgets import TaskWorkbench

step, chapter, fault = sys.argv[1:]
next_incident._candidates = lambda *_: [next_incident.Draw([int(chapter)], [fault], "", {})]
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


_EXAM_PROGRAM = """
import sys, time
from pathlib import Path
from k8scourse.checking.checker import check_answer
from k8scourse.content.loader import load_task

exam = load_task(Path("k8scourse/tasks/exams/example"))
for seed in range(9):
    if seed == 1:  # The first learner pays for the imports.
        start = time.process_time()
    variant = exam.variant(str(seed))
    fixes = [fault.fix for fault in exam.faults(variant)][: int(sys.argv[1])]
    result = check_answer(exam, variant, {"": "\\n".join(fixes)})
    assert sum(goal.verdict == "passed" for goal in result.goals) == len(fixes)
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


_EXPLAIN_PROGRAM = """
import sys, time
from k8scourse import Cluster
from k8scourse.course.sandbox.sandbox_cluster import SANDBOX_CLUSTER, sandbox_terminal

terminal = sandbox_terminal(Cluster.from_config(SANDBOX_CLUSTER))
assert all(output.ok for _, output in terminal.transcript(sys.argv[1]))
for round in range(81):
    if round == 1:  # The first round pays for the imports.
        start = time.process_time()
    assert all(output.ok and "Cannot" not in output.stdout for _, output in terminal.transcript(sys.argv[2]))
print(time.process_time() - start)
"""
_APPLICATIONS = """
kubectl create deployment web --image=nginx --replicas=3
kubectl expose deployment web --port=80
kubectl create ingress web --class=nginx --rule='web.example.com/*=web:80'
kubectl create deployment api --image=nginx:99
kubectl expose deployment api --port=80
kubectl create ingress api --class=nginx --rule='api.example.com/*=api:80'
kubectl run client --image=busybox -- sleep 1d
kubectl run db --image=mysql:8.0
sleep 120
"""
_QUESTIONS = {
    "explain, on objects that work": "for name in deploy/web svc/web ing/web pod/client; do course explain $name; done",
    "explain, on objects that fail": "for name in deploy/api svc/api ing/api pod/db; do course explain $name; done",
    "course status": "course status",
}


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


def measure_explain() -> list[Measurement]:
    measurements = []
    with baseline_checkout() as baseline:
        for name, script in _QUESTIONS.items():
            command = [*own_program("tasks", "_EXPLAIN_PROGRAM"), _APPLICATIONS, script]
            seconds, before = side_by_side(command, [ROOT, baseline])
            measurements.append(Measurement(name, seconds, BASELINE, before, limit=1.1))
    return measurements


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


def measure_incidents() -> list[Measurement]:
    measurements = []
    with baseline_checkout() as baseline:
        for step in ("opening", "checking"):
            for chapter, fault in _FAULTS.items():
                command = [*own_program("tasks", "_INCIDENT_PROGRAM"), step, str(chapter), fault]
                seconds, reference = side_by_side(command, [ROOT, baseline])
                name = f"{step} an incident after chapter {chapter}"
                measurements.append(Measurement(name, seconds, BASELINE, reference))
    return measurements


def measure_exams() -> list[Measurement]:
    measurements = []
    with baseline_checkout() as baseline:
        for goals in ("3", "1"):
            command = [*own_program("tasks", "_EXAM_PROGRAM"), goals]
            seconds, reference = side_by_side(command, [ROOT, baseline])
            measurements.append(Measurement(f"8 exams, {goals} of 3 goals repaired", seconds, BASELINE, reference))
    return measurements


def run_actions(folder: str) -> float:
    """Return the CPU seconds of a new attempt with all its actions."""
    start = time.process_time()
    attempt = Attempt.open(RESUMED_TASK, folder)
    for action in islice(cycle(ROUND), ACTIONS):
        attempt.do(action)
    return time.process_time() - start


def measure_resuming() -> list[Measurement]:
    with TemporaryDirectory() as warm_up, TemporaryDirectory() as folder:
        run_actions(warm_up)
        running = run_actions(folder)
        resuming = best_of(3, lambda: Attempt.open(RESUMED_TASK, folder))
    return [Measurement(f"resume an attempt of {ACTIONS} actions", resuming, "running them", running, limit=1.5)]


if __name__ == "__main__":
    sys.exit(
        report_parts(
            failing=measure_failing,
            explain=measure_explain,
            passing=measure_passing,
            incidents=measure_incidents,
            exams=measure_exams,
            resuming=measure_resuming,
        )
    )
