"""CPU time and memory for grading a class, compared with the previous release: python -m benchmarks.grading

Answers come from the solution files, and a comment makes each one unique.
"""

from __future__ import annotations

import json
import os
import resource
import subprocess
import sys
import tempfile
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from benchmarks.answers import SECRET, answers_of, learner_id, with_unique_comment
from benchmarks.baseline import BASELINE, ROOT, baseline_checkout, own_program
from benchmarks.measure import Measurement, child_cpu_seconds, report, side_by_side
from k8scourse.content.loader import exercise_ids
from k8scourse.grading.classroom.roster import variant_for
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.model import Task

EXERCISES = 8
CLASS_SIZE = 300
MAX_MEMORY = 300
"""In MiB."""


def notebook(exercises: Sequence[Task], learner: int) -> dict[str, Any]:
    """Return a notebook with one answer per exercise."""
    cells = []
    for number, exercise in enumerate(exercises):
        known = answers_of(exercise)
        variant = variant_for(exercise, learner_id(learner), SECRET)
        for part, text in as_answers(exercise, known[(learner * 5 + number) % len(known)], variant).items():
            requested = exercise.part(part)
            answer = with_unique_comment(requested, text, learner_id(learner)) if requested else text
            source = f"%%answer {exercise.id} {part}\n{answer}"
            cells.append({"cell_type": "code", "metadata": {}, "source": source})
    return {"cells": cells, "metadata": {}, "nbformat": 4, "nbformat_minor": 5}


def grading_command(folder: Path, exercises: Sequence[Task], learners: int, submissions: str) -> list[str]:
    """Write a course with the assignment `lab`, and return the command that grades it."""
    (folder / "roster.csv").write_text("\n".join(["learner", *map(learner_id, range(learners))]), "utf-8")
    (folder / "secret.txt").write_text(SECRET, "utf-8")
    assignment = {"exercises": [exercise.id for exercise in exercises], "submissions": submissions}
    (folder / "course.yaml").write_text(json.dumps({"title": "Lab", "assignments": {"lab": assignment}}), "utf-8")
    return [sys.executable, "-m", "k8scourse", "course", "grade", "lab", "--jobs", "1"]


def whole_class(folder: Path, exercises: Sequence[Task]) -> tuple[float, float, int]:
    """Grade a class with the CLI, then again without a change.

    Returns the CPU seconds of each run, including the worker, and the peak memory in MiB.
    """
    (folder / "s").mkdir()
    for learner in range(CLASS_SIZE):
        (folder / "s" / f"{learner_id(learner)}.ipynb").write_text(json.dumps(notebook(exercises, learner)), "utf-8")
    command = grading_command(folder, exercises, CLASS_SIZE, "s")
    seconds = []
    for _ in range(2):
        before = child_cpu_seconds()
        subprocess.run(command, cwd=folder, check=True, stdout=subprocess.DEVNULL, env=_environment())
        seconds.append(child_cpu_seconds() - before)
    unit = 1 if sys.platform == "darwin" else 1024
    return seconds[0], seconds[1], resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss * unit // 1024**2


_PROGRAM = """
import json, pathlib, sys, tempfile
from benchmarks import grading
from k8scourse.content.loader import find_task
with tempfile.TemporaryDirectory() as folder:
    exercises = [find_task(name) for name in sys.argv[2:]]
    figures = grading.whole_class(pathlib.Path(folder), exercises)
pathlib.Path(sys.argv[1], pathlib.Path.cwd().name).write_text(json.dumps(figures))
print(figures[0])
"""
"""Runs in both checkouts, each with its own version of the same exercises."""


def _environment() -> dict[str, str]:
    return {**os.environ, "PYTHONPATH": str(Path(__file__).resolve().parent.parent)}


def main() -> int:
    """Run the benchmarks and return 1 if a limit is exceeded."""
    with baseline_checkout() as baseline, tempfile.TemporaryDirectory() as results:
        names = [name for name in exercise_ids() if (baseline / "exercises" / name).is_dir()][:EXERCISES]
        _, before = side_by_side([*own_program("grading", "_PROGRAM"), results, *names], (ROOT, baseline))
        first, second, memory = json.loads(Path(results, ROOT.name).read_text("utf-8"))
    title = f"{CLASS_SIZE} learners x {EXERCISES} exercises"
    missed = report(
        [
            Measurement(title, first, BASELINE, before, limit=1.1),
            Measurement("the same submissions again", second, "the first run", first, limit=0.2),
        ]
    )
    print(f"{'ok  ' if memory < MAX_MEMORY else 'FAIL'} peak memory of a process: {memory} MiB, limit {MAX_MEMORY}")
    return int(missed or memory >= MAX_MEMORY)


if __name__ == "__main__":
    sys.exit(main())
