"""The same notebooks graded by nbgrader and by k8scourse: CPU seconds of both commands, in alternating batches.

All answers in a batch differ, and half are wrong. k8scourse grades each batch twice from scratch: before the answers
come out, and with every explanation. The graders take turns, because the speed of a shared machine drifts.

nbgrader runs each notebook in a kernel of its own, whose cells ask the same simulator for the same checks. It may live
in an environment of its own: the kernel is this Python.

    python -m venv nbgrader && nbgrader/bin/pip install nbgrader
    NBGRADER=nbgrader/bin/nbgrader python -m benchmarks.nbgrader [LEARNERS_PER_BATCH [BATCHES]]
"""

import csv
import json
import os
import shutil
import sqlite3
import sys
import tempfile
from collections import defaultdict
from collections.abc import Iterator, Sequence
from contextlib import closing
from pathlib import Path
from typing import Any

from benchmarks.answers import GRADE, SECRET, answers_of, learner_id, with_unique_request, write_lab
from benchmarks.baseline import ROOT
from benchmarks.measure import Measurement, cpu_of_command, report
from k8scourse.content.loader import exercise_ids, find_task
from k8scourse.grading.classroom.roster import variant_for
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.model import Task

LEARNERS = 25
BATCHES = 4
EXERCISES = 8
ASSIGNMENT = "week"
KERNEL = "k8scourse-benchmark"
CONFIG = (
    f"c = get_config()\nc.CourseDirectory.course_id = 'benchmark'\nc.ExecutePreprocessor.kernel_name = '{KERNEL}'\n"
)
RUNS = {"before the answers come out": ((), 1 / 6), "with every explanation": (("--give-out-answers",), 1 / 4)}
"""The further options of each run of k8scourse, and the share of nbgrader's time that it may take."""


def find_nbgrader() -> str | None:
    """Return the nbgrader executable from NBGRADER or PATH, or None."""
    return os.environ.get("NBGRADER") or shutil.which("nbgrader")


def _cell(identity: str, source: str, points: int | None = None, *, solution: bool = False) -> dict[str, Any]:
    """Return a code cell, with nbgrader metadata if it is a solution cell or has *points*."""
    marks = {"grade_id": identity, "schema_version": 3, "solution": solution, "grade": points is not None}
    marks |= {"locked": not solution, "task": False, **({} if points is None else {"points": points})}
    cell = {"cell_type": "code", "id": identity, "source": source, "execution_count": None, "outputs": []}
    # nbgrader would overwrite any other tracked cell with the first learner's variant.
    return {**cell, "metadata": {"nbgrader": marks} if solution or points is not None else {}}


def _cells(exercises: Sequence[Task], learner: int) -> Iterator[dict[str, Any]]:
    yield _cell("begin", "%reload_ext k8scourse")
    for number, exercise in enumerate(exercises):
        variant = variant_for(exercise, learner_id(learner), SECRET)
        yield _cell(f"about-{number}", f"%exercise {exercise.id} {variant.seed}")
        known = answers_of(exercise)
        answers = as_answers(exercise, known[(learner * 5 + number) % len(known)], variant)
        for index, part in enumerate(exercise.parts):
            text = with_unique_request(part, answers.get(part.name, ""), learner_id(learner))
            yield _cell(f"answer-{number}-{index}", f"%%answer {exercise.id} {part.name}\n{text}", solution=True)
        yield _cell(f"points-{number}", "_.earned", exercise.points)


def write_course(folder: Path, exercises: Sequence[Task], learners: int) -> None:
    """Write an nbgrader course with one assignment and *learners* submissions."""
    (folder / "nbgrader_config.py").write_text(CONFIG, "utf-8")
    kernel = folder / "jupyter" / "kernels" / KERNEL
    kernel.mkdir(parents=True)
    start = [sys.executable, "-m", "ipykernel_launcher", "-f", "{connection_file}"]
    described = {"argv": start, "display_name": KERNEL, "language": "python"}
    (kernel / "kernel.json").write_text(json.dumps(described), "utf-8")
    homes = [folder / "source" / ASSIGNMENT]
    homes += [folder / "submitted" / learner_id(learner) / ASSIGNMENT for learner in range(learners)]
    for learner, home in enumerate(homes, start=-1):
        home.mkdir(parents=True)
        cells = list(_cells(exercises, max(learner, 0)))
        metadata = {"kernelspec": {"name": KERNEL, "display_name": KERNEL, "language": "python"}}
        notebook = {"cells": cells, "metadata": metadata, "nbformat": 4, "nbformat_minor": 5}
        (home / "week.ipynb").write_text(json.dumps(notebook), "utf-8")


def cpu_of(folder: Path, *words: str) -> float:
    """Return the CPU seconds of a command that can start the benchmark's kernel."""
    # nbgrader runs other executables from its own directory.
    programs = f"{Path(words[0]).parent}{os.pathsep}{os.environ['PATH']}"
    return cpu_of_command(words, folder, ROOT, PATH=programs, JUPYTER_PATH=str(folder / "jupyter"))


def their_points(folder: Path) -> dict[str, float]:
    """Return the points that nbgrader has given each learner."""
    with closing(sqlite3.connect(folder / "gradebook.db")) as book:
        rows = book.execute(
            "select s.student_id, sum(coalesce(g.auto_score, 0)) from submitted_assignment s"
            " join submitted_notebook n on n.assignment_id = s.id join grade g on g.notebook_id = n.id group by 1"
        )
        return dict(rows.fetchall())


def our_points(folder: Path) -> dict[str, float]:
    """Return the points that k8scourse has given each learner."""
    with (folder / "grades/lab" / "final-grades.csv").open(newline="", encoding="utf-8-sig") as file:
        return {row["learner"]: float(row["earned"]) for row in csv.DictReader(file)}


def grade_batch(nbgrader: str, exercises: Sequence[Task], learners: int, order: Sequence[str]) -> dict[str, float]:
    """Return the CPU seconds of nbgrader and of each of the `RUNS`, and check that their scores match."""
    seconds = {}
    scores = {}
    with tempfile.TemporaryDirectory() as place:
        folder = Path(place)
        write_course(folder, exercises, learners)
        write_lab(folder, exercises, learners, "submitted")
        cpu_of(folder, nbgrader, "generate_assignment", ASSIGNMENT, "--create")
        for name in order:
            if name in RUNS:
                words = *GRADE.split(), "--from", "nbgrader", *RUNS[name][0]
                seconds[name] = cpu_of(folder, sys.executable, "-m", "k8scourse", *words)
                scores[name] = our_points(folder)
                shutil.rmtree(folder / "grades")  # It has the cached results.
            else:
                seconds[name] = cpu_of(folder, nbgrader, "autograde", ASSIGNMENT, "--create")
                scores[name] = their_points(folder)
    if any(points != scores["nbgrader"] for points in scores.values()):
        raise SystemExit(f"the graders disagree about points: {scores}")
    return seconds


def compare_graders(nbgrader: str, learners: int, batches: int) -> list[Measurement]:
    """Grade the same notebooks with nbgrader and with k8scourse."""
    exercises = [find_task(item) for item in exercise_ids()][:EXERCISES]
    first, last = RUNS
    order = [first, "nbgrader", last]
    seconds: defaultdict[str, float] = defaultdict(float)
    for _ in range(batches):
        for name, taken in grade_batch(nbgrader, exercises, learners, order).items():
            seconds[name] += taken
        order.reverse()
    size = f"{batches} × {learners} notebooks of {EXERCISES} exercises"
    return [
        Measurement(f"{size}, {name}", seconds[name], "nbgrader", seconds["nbgrader"], limit=1.1 * goal)
        for name, (_, goal) in RUNS.items()
    ]


def main() -> int:
    """Run the comparison, or print a notice if nbgrader is not installed."""
    nbgrader = find_nbgrader()
    if nbgrader is None:
        print("     comparison skipped: nbgrader is not installed; see benchmarks/nbgrader.py")
        return 0
    learners = int(sys.argv[1]) if sys.argv[1:] else LEARNERS
    batches = int(sys.argv[2]) if sys.argv[2:] else BATCHES
    return report(compare_graders(nbgrader, learners, batches))


if __name__ == "__main__":
    sys.exit(main())
