"""CPU time of the page with a class's mistakes, compared with grading and with the previous release.

    python -m benchmarks.class_page [LEARNERS]

Each learner has a variant of their own. They check three wrong answers, and start over between them. In half of
the exercises, they then solve the task. In the others, they hand in the last wrong answer.
"""

from __future__ import annotations

import subprocess
import sys
import tempfile
import urllib.request
from collections.abc import Iterable, Sequence
from pathlib import Path

from benchmarks.answers import learner_id
from benchmarks.baseline import BASELINE, ROOT, baseline_checkout
from benchmarks.grading import grading_command
from benchmarks.measure import Measurement, child_cpu_seconds, report, side_by_side
from k8scourse.checking.checker import log_of
from k8scourse.content.loader import exercise_ids, find_task, load_solution
from k8scourse.course.attempts.attempt import REQUESTED_CHECK
from k8scourse.grading.classroom.roster import variant_for
from k8scourse.session.action_log import START_OVER, ActionLog, setting
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.handout import variant_id
from k8scourse.tasks.model import Task
from k8scourse.tasks.variants import Variant
from tools.browser.review import running_review

CLASS_SIZE = 100
SMALL_CLASS_SIZE = 20
EXERCISES = 8
FAILED_CHECKS = 3


def write_log(folder: Path, task: Task, variant: Variant, learner: int, *, is_solved: bool) -> None:
    """Write the log of one attempt."""
    solution = load_solution(task)
    log = ActionLog(folder / learner_id(learner) / f"my-work/{task.id}@{variant_id(variant.seed)}.jsonl")
    wrong = [solution.wrong[(learner + number) % len(solution.wrong)].answer for number in range(FAILED_CHECKS)]
    for number, answer in enumerate([*wrong, solution.solution] if is_solved else wrong):
        log.append(START_OVER)
        log.append(["wait", 1 + learner])  # No two learners have the same log.
        for action in log_of(task, variant, as_answers(task, answer, variant)):
            log.append(action.to_json())
        log.append(setting(REQUESTED_CHECK, number))
    if is_solved:
        log.append(setting("solved", True))


def cpu_of_grading(command: list[str], folder: Path) -> float:
    """Return the CPU seconds of a command and its workers."""
    before = child_cpu_seconds()
    subprocess.run(command, cwd=folder, check=True, stdout=subprocess.DEVNULL)
    return child_cpu_seconds() - before


def cpu_of_page(folder: Path) -> float:
    """Return the CPU seconds of a review in which only the page is opened."""
    before = child_cpu_seconds()
    with running_review(folder, "lab", "--jobs", "1") as address:
        page = urllib.request.build_opener(urllib.request.ProxyHandler({})).open(f"{address}statistics").read()
    if b"Show the class" not in page:
        raise RuntimeError("the page has no mistakes")
    return child_cpu_seconds() - before


_PROGRAM = """
import pathlib, shutil, sys, tempfile
from benchmarks.class_page import cpu_of_grading, cpu_of_page
with tempfile.TemporaryDirectory() as name:
    folder = pathlib.Path(shutil.copytree(sys.argv[1], name, dirs_exist_ok=True))
    print(cpu_of_grading(sys.argv[2:], folder) + cpu_of_page(folder))
"""
"""Runs in both checkouts, each with the same class in a folder of its own."""


def write_work(folder: Path, tasks: Sequence[Task], learners: Iterable[int]) -> None:
    """Write the submissions of some learners into the course in *folder*."""
    secret = (folder / "secret.txt").read_text("utf-8")
    for learner in learners:
        for number, task in enumerate(tasks):
            variant = variant_for(task, learner_id(learner), secret)
            write_log(folder / "s", task, variant, learner, is_solved=(learner + number) % 2 == 0)


def against_baseline(tasks: Sequence[Task], size: int) -> Measurement:
    """Grade a class and open its page with both versions."""
    with baseline_checkout() as baseline, tempfile.TemporaryDirectory() as name:
        command = grading_command(Path(name), tasks, size, "s")
        write_work(Path(name), tasks, range(size))
        now, before = side_by_side([sys.executable, "-c", _PROGRAM, name, *command], (ROOT, baseline))
    return Measurement(f"grading and the page of {size} learners", now, BASELINE, before, limit=1.1)


def main() -> int:
    """Run the benchmark, for the number of learners in an optional argument. Return 1 if a limit is exceeded."""
    size = int(sys.argv[1]) if sys.argv[1:] else CLASS_SIZE
    tasks = [task for task in map(find_task, exercise_ids()) if not task.has_only_questions][:EXERCISES]
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        command = grading_command(folder, tasks, size + 1, "s")
        seconds = []
        for learners in (range(size), [size]):
            write_work(folder, tasks, learners)
            seconds += [cpu_of_grading(command, folder), cpu_of_page(folder)]
    grading, page, _, one_more = seconds
    title = f"{size} learners x {EXERCISES} exercises x {FAILED_CHECKS} failed Checks"
    # In a small class, starting the server takes more than one learner's share.
    limit = 0.15 if size >= CLASS_SIZE else None
    return report(
        [
            Measurement(title, page, "their grading", grading),
            Measurement("the page after one more hand-in", one_more, "the first page", page, limit=limit),
            against_baseline(tasks, min(size, SMALL_CLASS_SIZE)),
        ]
    )


if __name__ == "__main__":
    sys.exit(main())
