"""The text of answers: the source of `%%answer` cells, and the answers in a task's file."""

from collections.abc import Mapping
from typing import Any

from k8scourse.tasks.model import AnswerPart, Task, TaskInstance
from k8scourse.tasks.variants import Variant, substitute_variables

FORMAT = 1
"""The format version of an exercise notebook's `k8scourse` metadata."""

UNANSWERED_PLACEHOLDER = "_"
"""The placeholder for an unanswered question."""

_BLANK = "# your answer\n"


def answer_cell(task: Task, instance: TaskInstance, part: AnswerPart) -> str:
    """Return the initial source of the answer cell for *part*."""
    starter = instance.starter.get(part.name, "")
    if part.kind == "choice" and not starter:
        starter = "".join(f"{question.id}: {UNANSWERED_PLACEHOLDER}\n" for question in instance.questions)
    return answer_source(task, part.name, starter)


def starting_answers(task: Task, instance: TaskInstance) -> dict[str, str]:
    """Return the initial text of each answer cell, without its first line."""
    return {part.name: answer_cell(task, instance, part).partition("\n")[2] for part in task.parts}


def answer_source(task: Task, part: str, text: str) -> str:
    """Return the source of an answer cell that contains *text*."""
    first = f"%%answer {task.id} {part}".rstrip()
    # IPython raises an unhelpful UsageError for a cell magic without a body.
    return f"{first}\n{text if text.strip() else _BLANK}"


def as_answers(task: Task, answer: Any, variant: Variant) -> dict[str, str]:
    """Convert an answer in a task's file to a mapping of part names to text, with variant values substituted."""
    filled = substitute_variables(answer, variant.values)
    return dict(filled) if isinstance(filled, Mapping) else {task.parts[0].name: str(filled)}
