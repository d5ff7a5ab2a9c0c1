"""The worked solution of a built-in task, in Markdown."""

from __future__ import annotations

from k8scourse.course.tasks.answer_cells import as_answers
from k8scourse.course.tasks.model import Task
from k8scourse.course.tasks.solution import has_files
from k8scourse.course.tasks.variants import Variant, substitute_variables

_INTRODUCTIONS = {
    "manifest": "Put this in `{}` and apply it:",
    "dockerfile": "Put this in `{}`:",
    "file": "Put this in `{}`:",
    "shell": "Run these commands:",
    "choice": "The correct options:",
}


def worked_solution(task: Task, variant: Variant) -> str:
    """Return the reference solution with the reasons why it is correct, or "" if there is none to show."""
    if task.solution is None:
        return ""
    solution = task.solution.as_written
    paragraphs = ["**Solution.**"]
    if has_files(solution):
        work = substitute_variables(solution, variant.values)
        paragraphs += [_listing("file", path, text) for path, text in work["files"].items()]
        if "run" in work:
            paragraphs.append(_listing("shell", "", work["run"]))
    else:
        answers = as_answers(task, solution, variant)
        paragraphs += [_listing(part.kind, part.file_name, answers[part.name]) for part in task.parts]
    goals = task.instance(variant).goals
    reasons = [f"- {goal.explanation}" for goal in goals if goal.explanation != goal.text]
    return "\n\n".join([*paragraphs, *(["Why it is correct:", "\n".join(reasons)] if reasons else [])])


def _listing(kind: str, path: str, text: str) -> str:
    return f"{_INTRODUCTIONS[kind].format(path)}\n\n```\n{text.rstrip()}\n```"
