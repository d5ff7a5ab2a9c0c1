"""CPU time of grading a class and of the page with its mistakes, compared with the previous release.

    python -m benchmarks.class_page [LEARNERS]

Each learner has a variant of their own. They check three wrong answers, and start over between them. In half of
the exercises, they then solve the task. In the others, they hand in the last wrong answer.
"""

import resource
import sys
import tempfile
import urllib.request
from collections.abc import Iterable, Sequence
from pathlib import Path

from benchmarks.answers import GRADE, learner_id, write_lab
from benchmarks.baseline import BASELINE, ROOT, baseline_checkout
from benchmarks.measure import Measurement, child_cpu_seconds, command, report, side_by_side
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
MAX_MEGABYTES = 300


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


def cpu_of_page(folder: Path) -> float:
    """Return the CPU seconds of a review in which only the page is opened."""
    before = child_cpu_seconds()
    with running_review(folder, "lab", "--jobs", "1") as address:
        page = urllib.request.build_opener(urllib.request.ProxyHandler({})).open(f"{address}statistics").read()
    if b"Show the class" not in page:
        raise RuntimeError("the page has no mistakes")
    return child_cpu_seconds() - before


_PROGRAM = f"""
import pathlib, shutil, subprocess, sys, tempfile
from benchmarks.class_page import child_cpu_seconds, cpu_of_page
with tempfile.TemporaryDirectory() as name:
    folder = pathlib.Path(shutil.copytree(sys.argv[1], name, dirs_exist_ok=True))
    subprocess.run([sys.executable, "-m", "k8scourse", *{GRADE.split()}], cwd=folder, check=True, capture_output=True)
    if sys.argv[2] != "grading":
        cpu_of_page(folder)
print(child_cpu_seconds())
"""
"""Runs in both checkouts, each with the same class in a folder of its own."""


def write_work(folder: Path, tasks: Sequence[Task], learners: Iterable[int]) -> None:
    """Write the submissions of some learners into the course in *folder*."""
    secret = (folder / "secret.txt").read_text("utf-8")
    for learner in learners:
        for number, task in enumerate(tasks):
            variant = variant_for(task, learner_id(learner), secret)
            write_log(folder / "s", task, variant, learner, is_solved=(learner + number) % 2 == 0)


def against_baseline(tasks: Sequence[Task], size: int, work: str) -> Measurement:
    """Grade a class with both versions. Unless *work* is "grading", also open its page."""
    with baseline_checkout() as baseline, tempfile.TemporaryDirectory() as name:
        write_lab(Path(name), tasks, size)
        write_work(Path(name), tasks, range(size))
        now, before = side_by_side([sys.executable, "-c", _PROGRAM, name, work], (ROOT, baseline))
    return Measurement(f"{work}, {size} learners", now, BASELINE, before, limit=1.1)


def main() -> int:
    """Run the benchmark, for the number of learners in an optional argument. Return 1 if a limit is exceeded."""
    size = int(sys.argv[1]) if sys.argv[1:] else CLASS_SIZE
    tasks = [task for task in map(find_task, exercise_ids()) if not task.has_only_questions][:EXERCISES]
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        write_lab(folder, tasks, size + 1)
        write_work(folder, tasks, range(size))
        grading = command(folder, GRADE)
        again = command(folder, GRADE)
        memory = resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss / (2**20 if sys.platform == "darwin" else 1024)
        page = cpu_of_page(folder)
        write_work(folder, tasks, [size])
        command(folder, GRADE)
        one_more = cpu_of_page(folder)
    title = f"{size} learners x {EXERCISES} exercises x {FAILED_CHECKS} failed Checks"
    # In a small class, starting the server takes more than one learner's share.
    limit = 0.15 if size >= CLASS_SIZE else None
    return report(
        [
            Measurement(title, page, "their grading", grading),
            Measurement("the page after one more hand-in", one_more, "the first page", page, limit=limit),
            Measurement("grading the same work again", again, "the first time", grading, limit=0.2),
            Measurement("the memory of a grading process", memory, "the limit", MAX_MEGABYTES, limit=1, unit="MB"),
            against_baseline(tasks, size, "grading"),
            against_baseline(tasks, min(size, SMALL_CLASS_SIZE), "grading and the page"),
        ]
    )


if __name__ == "__main__":
    sys.exit(main())
