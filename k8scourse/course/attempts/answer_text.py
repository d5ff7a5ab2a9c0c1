"""The text of the answer cells for the work at a workbench. `answer_log` translates in the other direction."""

import hashlib
from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING

from k8scourse.session.actions import Action, format_log
from k8scourse.tasks.answer_cells import UNANSWERED_PLACEHOLDER
from k8scourse.tasks.model import Task, TaskInstance

if TYPE_CHECKING:
    from k8scourse.session.session import Session

_COVERED_BY_LOG = "# The workbench log above includes this part.\n"


def file_answers(task: Task, instance: TaskInstance, session: Session) -> dict[str, str]:
    """Return the text of the parts that are files or choices."""
    answers: dict[str, str] = {}
    for part in task.parts:
        if part.kind == "choice":
            chosen = session.choices
            lines = (f"{asked.id}: {chosen.get(asked.id, UNANSWERED_PLACEHOLDER)}\n" for asked in instance.questions)
            answers[part.name] = "".join(lines)
        elif not part.is_about_cluster:
            answers[part.name] = session.files.texts().get(part.file_name, "")
    return answers


def all_answers(task: Task, actions: Iterable[Action], files: Mapping[str, str]) -> dict[str, str]:
    """Return the text of every part, given the log and the result of `file_answers`."""
    answers: dict[str, str] = {}
    log = format_log(actions)
    for part in task.parts:
        if part.is_about_cluster:
            answers[part.name] = log
            log = _COVERED_BY_LOG
        else:
            answers[part.name] = files[part.name]
    return answers


def answers_digest(answers: Mapping[str, str]) -> str:
    """Return the digest by which an attempt remembers the text of its answer cells."""
    texts = sorted((part, text.strip()) for part, text in answers.items())
    return hashlib.sha256(ascii(texts).encode()).hexdigest()[:16]
