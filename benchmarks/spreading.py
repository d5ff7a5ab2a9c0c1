"""Measure grading cost and scaling efficiency with one and two Dask workers.

CPU time is compared because cores are often shared: equal total CPU time implies half the duration on dedicated cores.
A third run kills one of two workers. All runs must produce identical results. Worker startup is excluded.
"""

from __future__ import annotations

import os
import signal
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from distributed import Client, LocalCluster

from benchmarks.answers import SECRET, with_unique_comment, with_unique_request
from benchmarks.grading import EXERCISES, Personalizer, write_class
from k8scourse.course.loader import exercise_ids, find_task
from k8scourse.course.tasks.model import Task
from k8scourse.grading.execution.batch import grade_class
from k8scourse.grading.execution.dask_pool import DaskPool
from k8scourse.grading.execution.grade_log import GradeLog
from k8scourse.grading.execution.grader import Grader, GradingEntry

LEARNERS = int(os.environ.get("LEARNERS", "40"))
GOAL = 0.8
LIMIT = 0.6


@dataclass(frozen=True)
class GradingRun:
    """Timings, in seconds, and results of a grading run."""

    wall: float
    workers: float
    here: float
    lines: tuple[bytes, ...]


def run_on_workers(client: Client, question: Callable[[], float]) -> dict[str, float]:
    """Run a function on every worker and return the results by address."""
    answers: Any = client.run(question)
    return answers


def run(folder: Path, exercises: list[Task], workers: int, *, kill: bool = False) -> GradingRun:
    """Grade a class. With *kill*, kill a worker after a quarter of the learners.

    An untimed run first warms the workers' variant caches, as happens early in a large class.
    """
    grader = Grader(exercises, exercise_ids(), SECRET)
    alone = {"threads_per_worker": 1, "dashboard_address": None}
    cluster = LocalCluster(n_workers=workers, **alone)
    with cluster, Client(cluster) as client:
        crew = DaskPool(cluster.scheduler_address, workers)

        def graded(own: Personalizer, grade_log: GradeLog) -> Iterator[GradingEntry]:
            entries = list(write_class(folder, exercises, LEARNERS, SECRET, own))
            return grade_class(grader, entries, grade_log, crew, 2 * workers, keep=True)

        first, grade_log = (GradeLog(folder / name) for name in ("first", "grade-log"))
        for _ in graded(with_unique_comment, first):
            pass
        before, begin, here = run_on_workers(client, time.process_time), time.perf_counter(), time.process_time()
        for done, _ in enumerate(graded(with_unique_request, grade_log), start=1):
            if kill and done == LEARNERS // 4:
                os.kill(int(next(iter(run_on_workers(client, os.getpid).values()))), signal.SIGKILL)
        wall, here = time.perf_counter() - begin, time.process_time() - here
        used = sum(
            seconds - before.get(address, 0) for address, seconds in run_on_workers(client, time.process_time).items()
        )
        crew.close()
    first.close()
    grade_log.close()
    return GradingRun(wall, used, here, tuple(sorted((folder / "grade-log").read_bytes().splitlines())))


def print_timings(name: str, found: GradingRun) -> GradingRun:
    """Print and return a run's timings."""
    rate = LEARNERS * EXERCISES / found.workers
    print(
        f"     {name:<12} {found.workers:7.2f} CPU s in workers ({rate:.0f} answers per CPU second), "
        f"{found.here:.2f} in the client, {found.wall:.2f} s elapsed",
        flush=True,
    )
    return found


def main() -> int:
    """Measure and print; 1 when a goal is missed."""
    exercises = [find_task(item) for item in exercise_ids()][:EXERCISES]
    with tempfile.TemporaryDirectory() as place:
        one = print_timings("one worker", run(Path(place), exercises, 1))
        two = print_timings("two workers", run(Path(place), exercises, 2))
        hurt = run(Path(place), exercises, 2, kill=True)
    ratio = one.workers / two.workers
    same = one.lines == two.lines == hurt.lines
    verdict = "ok  " if ratio >= GOAL else "MISS" if ratio >= LIMIT else "FAIL"
    print(f"{verdict} parallel efficiency with two workers: {ratio:.2f}; goal {GOAL}, limit {LIMIT}")
    print(f"{'ok  ' if same else 'FAIL'} identical results with one worker, two workers, and a killed worker")
    return int(not same or ratio < LIMIT)


if __name__ == "__main__":
    sys.exit(main())
