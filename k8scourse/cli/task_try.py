"""`k8scourse task try`: prints what a learner is told about an answer, by running Check and the grader on it."""

import argparse
from collections.abc import Mapping, Sequence
from contextlib import closing
from dataclasses import replace
from pathlib import Path
from tempfile import TemporaryDirectory
from textwrap import indent
from typing import TextIO

from k8scourse.checking.checker import check_answer
from k8scourse.content.loader import find_task, load_task
from k8scourse.course.assignments.exercise_notebook import public_part
from k8scourse.course.working_folder.course_files import plain_notebook, serialize_notebook
from k8scourse.errors import K8sCourseError
from k8scourse.grading.classroom.policy import GradingPolicy
from k8scourse.grading.classroom.roster import Learner
from k8scourse.grading.execution.grader import Grader, GradingEntry
from k8scourse.grading.execution.workers import Worker
from k8scourse.grading.reports.plain_text import plain_text
from k8scourse.grading.reports.report import lost_points
from k8scourse.grading.sanitize import printable
from k8scourse.grading.scores.final_grades import compute_final_grades
from k8scourse.grading.scores.grades import LearnerGrades
from k8scourse.grading.submissions.discovery import Submission
from k8scourse.host.encoding import read_text
from k8scourse.kube.machinery.text import pluralize
from k8scourse.tasks.answer_cells import answer_source, as_answers
from k8scourse.tasks.handout import parse_handout
from k8scourse.tasks.model import Task
from k8scourse.tasks.variants import SELF_STUDY, substitute_variables

_LEARNER = Learner("learner")
_INDENT = "    "


class NothingToTryError(K8sCourseError):
    """The arguments name no answer to a task."""


def run(args: argparse.Namespace, out: TextIO) -> int:
    """Print the feedback on the given answer, or else on each wrong answer of the task."""
    task = load_task(args.task, strict=True) if args.task.exists() else find_task(args.task.as_posix())
    if task.policy.has_controls:
        raise NothingToTryError(f"{task.id} is an experiment, which has no answers; use `k8scourse task check`")
    trials = [_given_answer(task, args.answers)] if args.answers else _wrong_answers(task)
    values = ", ".join(f"{name}={value}" for name, value in task.variant(SELF_STUDY).values.items())
    print(printable(f"{task.id}, with {values}" if values else task.id), file=out)
    with closing(Worker()) as worker:
        for title, answers in trials:
            print(printable(f"\n== {title}\n{_feedback(task, answers, worker)}"), file=out, flush=True)
    return 0


def _given_answer(task: Task, paths: Sequence[Path]) -> tuple[str, dict[str, str]]:
    if any(path.suffix in (".ipynb", ".zip") for path in paths):
        raise NothingToTryError("ANSWER must be a text file; to score a notebook, use `k8scourse task check`")
    if len(paths) != len(task.parts):
        parts = ", ".join(part.name or part.kind for part in task.parts)
        raise NothingToTryError(f"the answer to {task.id} is {pluralize(len(task.parts), 'file')} ({parts})")
    answers = {part.name: read_text(path) for part, path in zip(task.parts, paths, strict=True)}
    return ", ".join(map(str, paths)), answers


def _wrong_answers(task: Task) -> list[tuple[str, dict[str, str]]]:
    if not (task.solution and task.solution.wrong):
        raise NothingToTryError(f"{task.id} has no `wrong_answers`; save an answer in a file, and pass it as ANSWER")
    variant = task.variant(SELF_STUDY)
    trials = []
    for number, wrong in enumerate(task.solution.wrong, 1):
        belief = substitute_variables(wrong.misconception, variant.values)
        trials.append((f"Wrong answer {number}: {belief}", as_answers(task, wrong.answer, variant)))
    return trials


def _feedback(task: Task, answers: Mapping[str, str], worker: Worker) -> str:
    record = _graded(task, answers, worker)
    [grade] = record.grades
    final = compute_final_grades(_LEARNER, {task.id: [grade]}, {}, GradingPolicy())
    losses = lost_points(record, {task.id: task}, final, {})
    score = f"pending, because: {grade.reason}" if grade.earned is None else f"{grade.earned} of {grade.points} points"
    sections = [
        f"Score: {score}",
        grade.result and (grade.result["problem"] or {}).get("traceback"),
        "Check says:",
        indent(_reply_of_check(task, answers), _INDENT),
        "The report says:" if losses else "The report lists no lost points.",
        indent(plain_text(losses or ""), _INDENT),
    ]
    return "\n".join(filter(None, sections))


def _reply_of_check(task: Task, answers: Mapping[str, str]) -> str:
    variant = task.variant(SELF_STUDY)
    if task.policy.has_notebook:  # A learner has only the handout, without the solution and the hidden tests.
        task = replace(parse_handout(public_part(task, variant)), is_trusted=True)
        variant = task.variant(task.raw["variant"])
    return str(check_answer(task, variant, answers, diagnoses=task.policy.is_diagnosed))


def _graded(task: Task, answers: Mapping[str, str], worker: Worker) -> LearnerGrades:
    """Hand in a notebook with the answer, and grade it as after the answers have come out."""
    cells = [{"cell_type": "code", "source": answer_source(task, part, text)} for part, text in answers.items()]
    with TemporaryDirectory() as folder:
        notebook = Path(folder, "answer.ipynb")
        notebook.write_text(serialize_notebook(plain_notebook({"cells": cells})), "utf-8")
        entry = GradingEntry(_LEARNER, Submission(_LEARNER.id, (notebook,), Path(folder)))
        return Grader([task], [task.id], informed=frozenset({_LEARNER.id})).grade(entry, worker)
