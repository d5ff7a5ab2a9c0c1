"""Scores the answers in a notebook for `k8scourse task check`. The notebook is data, and none of its cells is run."""

import json
import re
from collections.abc import Iterator
from pathlib import Path

from k8scourse.checking.checker import check_answer
from k8scourse.checking.result import TaskResult
from k8scourse.content.folders import nearest_course
from k8scourse.content.loader import TaskNotFoundError, find_task, is_built_in
from k8scourse.course.attempts.trust import with_built_in_checks
from k8scourse.grading.submissions.discovery import read_file
from k8scourse.grading.submissions.notebooks import UnreadableNotebookError, read_notebook
from k8scourse.tasks.handout import parse_handout
from k8scourse.tasks.model import Task
from k8scourse.tasks.variants import SELF_STUDY

_OPENING = re.compile(r"^%(handout|exercise|task|workbench) +(\S.*)", re.MULTILINE)


def check_notebook(path: Path) -> list[TaskResult]:
    """Return the result of each task that a notebook answers.

    Raises:
        UnreadableNotebookError: If the file is invalid, has no answer, or has one that cannot be checked.
    """
    content = read_file(path.resolve())
    notebook = read_notebook(content)
    if notebook.has_unread_answer or not notebook.answers:
        raise UnreadableNotebookError("; ".join(notebook.warnings))
    opened = {name: (handout, seed) for name, handout, seed in _opened_tasks(content)}
    results = []
    for name, answers in notebook.answers.items():
        handout, seed = opened.get(name, (None, SELF_STUDY))
        try:
            task = handout or find_task(name)
        except TaskNotFoundError as error:
            raise UnreadableNotebookError(f"cannot be checked: {error}") from error
        if task.checks and not (handout or _is_own(task)):
            raise UnreadableNotebookError(
                f"needs the Python code in {task.folder}; if that is your own course, run the command in its folder"
            )
        for part in answers:
            if task.part(part) is None:
                raise UnreadableNotebookError(f'answers the part "{part}", which {name} does not have')
        results.append(check_answer(task, task.variant(seed), answers, diagnoses=task.policy.is_diagnosed))
    return results


def _is_own(task: Task) -> bool:
    """A learner's upload can have a course folder around its notebook."""
    course = nearest_course(Path.cwd())
    return is_built_in(task) or (course is not None and task.folder.resolve().parents[2] == course.resolve())


def _opened_tasks(content: bytes) -> Iterator[tuple[str, Task | None, str]]:
    """Yield the ID, any handout and the seed of each task that a line of the notebook opens."""
    for cell in json.loads(content)["cells"]:
        source = cell.get("source") if isinstance(cell, dict) and cell.get("cell_type") == "code" else None
        text = "".join(map(str, source)) if isinstance(source, list) else str(source)
        for magic, argument in _OPENING.findall(text):
            if magic != "handout":
                name, *seed = argument.split()
                yield name, None, seed[0] if seed else SELF_STUDY
                continue
            try:
                handout = with_built_in_checks(parse_handout(argument))
            except ValueError as error:
                raise UnreadableNotebookError(f"has a damaged %handout cell ({error}); get a new copy") from error
            yield handout.id, handout, handout.raw["variant"]
