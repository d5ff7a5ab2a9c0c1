"""The work of a class, and the CPU time of the page with its mistakes, for `benchmarks.features`.

Each learner has a variant of their own. They check three wrong answers, and start over between them. In half of
the exercises, they then solve the task. In the others, they hand in the last wrong answer.
"""

import urllib.request
from collections.abc import Iterable, Sequence
from pathlib import Path

from benchmarks.answers import learner_id
from benchmarks.measure import child_cpu_seconds
from k8scourse.checking.checker import log_of
from k8scourse.content.loader import load_solution
from k8scourse.course.attempts.attempt import REQUESTED_CHECK
from k8scourse.grading.classroom.roster import variant_for
from k8scourse.session.action_log import START_OVER, ActionLog, setting
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.handout import variant_id
from k8scourse.tasks.model import Task
from k8scourse.tasks.variants import Variant
from tools.browser.review import running_review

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


def cpu_of_page(folder: Path) -> float:
    """Return the CPU seconds of a review in which only the page is opened."""
    before = child_cpu_seconds()
    with running_review(folder, "lab", "--jobs", "1") as address:
        page = urllib.request.build_opener(urllib.request.ProxyHandler({})).open(f"{address}statistics").read()
    if b"Show the class" not in page:
        raise RuntimeError("the page has no mistakes")
    return child_cpu_seconds() - before


def write_work(folder: Path, tasks: Sequence[Task], learners: Iterable[int]) -> None:
    """Write the submissions of some learners into the course in *folder*."""
    secret = (folder / "secret.txt").read_text("utf-8")
    for learner in learners:
        for number, task in enumerate(tasks):
            variant = variant_for(task, learner_id(learner), secret)
            write_log(folder / "s", task, variant, learner, is_solved=(learner + number) % 2 == 0)
