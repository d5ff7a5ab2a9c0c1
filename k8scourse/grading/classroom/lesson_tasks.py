"""The lesson tasks and project milestones that an assignment can include. They need no handout."""

from __future__ import annotations

from collections.abc import Sequence

from k8scourse.course.loader import TaskNotFoundError, milestone_ids
from k8scourse.course.outline import Page, course_outline
from k8scourse.scenario.diagnostics import suggest

PROJECT = "project"


def select_tasks(names: Sequence[str], known: Sequence[str]) -> list[str]:
    """Return the IDs of the tasks that *names* select, each name's in the order of the course.

    Args:
        names: Task IDs, `CHAPTER` for its core lessons, `CHAPTER/*` for all of them, or `PROJECT` for all milestones.
        known: The IDs of all lesson tasks.

    Raises:
        TaskNotFoundError: If a name selects nothing.
    """
    milestones = milestone_ids(PROJECT)
    selected: list[str] = []
    for name in names:
        groups: dict[str, list[str]] = {}
        for page in _lessons():
            for task in (task for task in page.tasks if task in known):
                folder = task.partition("/")[0]
                groups.setdefault(f"{folder}/*", []).append(task)
                if page.core or task in milestones:
                    groups.setdefault(folder, []).append(task)
        if name in known:  # It may also be on the start page.
            groups[name] = [name]
        if name not in groups:
            raise TaskNotFoundError(f'there is no lesson task or chapter "{name}"; {suggest(name, groups)}')
        selected += groups[name]
    return list(dict.fromkeys(selected))


def _lessons() -> list[Page]:
    return [page for chapter in course_outline().chapters for page in chapter.pages]
