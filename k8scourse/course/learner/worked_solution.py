"""The worked solution of a built-in task, in Markdown."""

from __future__ import annotations

from collections.abc import Mapping
from functools import lru_cache
from typing import Any

from k8scourse.course.exam.generator import Exam
from k8scourse.course.loader import load_solution, read_task_solution
from k8scourse.course.tasks.answer_cells import as_answers
from k8scourse.course.tasks.handout import Handout
from k8scourse.course.tasks.model import Task
from k8scourse.course.tasks.variants import Variant, substitute_variables

_INTRODUCTIONS = {
    "manifest": "Put this in `{}` and apply it:",
    "dockerfile": "Put this in `{}`:",
    "file": "Put this in `{}`:",
    "shell": "Run these commands:",
    "choice": "The correct options:",
}


def has_solution(task: Task) -> bool:
    """Return whether a learner may see a solution."""
    return not isinstance(task, Handout | Exam)


def worked_solution(task: Task, variant: Variant) -> str:
    """Return the reference solution with the reasons why it is correct, or "" if there is none to show."""
    return _worked_solution(task, variant.seed) if has_solution(task) else ""


@lru_cache(maxsize=8)
def _worked_solution(task: Task, seed: str) -> str:
    variant = task.variant(seed)
    if task.kind == "task":
        return _task_solution(substitute_variables(read_task_solution(task), variant.values))
    answers = as_answers(task, load_solution(task).solution, variant)
    paragraphs = ["**Solution.**"]
    for part in task.parts:
        paragraphs.append(_listing(part.kind, part.file_name, answers[part.name]))
    goals = task.instance(variant).goals
    reasons = [f"- {goal.success_message}" for goal in goals if goal.success_message != goal.text]
    return "\n\n".join([*paragraphs, *(["Why it is correct:", "\n".join(reasons)] if reasons else [])])


def _task_solution(solution: str | Mapping[str, Any]) -> str:
    work: Mapping[str, Any] = {"run": solution} if isinstance(solution, str) else solution
    paragraphs = [_listing("file", path, text) for path, text in work.get("files", {}).items()]
    paragraphs += [_listing("shell", "", work["run"])] if "run" in work else []
    return "\n\n".join(["**Solution.**", *paragraphs])


def _listing(kind: str, path: str, text: str) -> str:
    return f"{_INTRODUCTIONS[kind].format(path)}\n\n```\n{text.rstrip()}\n```"
