"""The lesson tasks and project milestones that an assignment can include. They need no handout."""

from collections.abc import Collection, Sequence

from k8scourse.content.current_outline import readable_outline
from k8scourse.content.loader import TaskNotFoundError, milestone_ids
from k8scourse.content.outline import Page
from k8scourse.content.syllabus import course_syllabus
from k8scourse.scenario.diagnostics import suggest

PROJECT = "project"


def select_tasks(
    names: Sequence[str], known: Sequence[str], issued: Collection[str] = (), *, is_final: bool = False
) -> list[str]:
    """Return the IDs of the tasks that *names* select, each name's in the order of the course.

    Args:
        names: Task IDs, `CHAPTER` for its core lessons, `CHAPTER/*` for all of them, or `PROJECT` for all milestones.
        known: The IDs of all lesson tasks.
        issued: What was handed out. A chapter keeps these tasks after an update has made their lessons optional.
        is_final: Whether nothing is about to be handed out. A name then still selects from *issued* after its lessons
            have left the course.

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
                if page.core or task in milestones or task in issued:
                    groups.setdefault(folder, []).append(task)
        if name in known:  # It may also be on the start page.
            groups[name] = [name]
        tasks = groups.get(name, [])
        if not tasks and is_final:
            tasks = [one for one in issued if name.removesuffix("/*") in (one, one.partition("/")[0])]
        if not tasks:
            raise TaskNotFoundError(
                f'there is no lesson task or chapter "{name}"{in_course()}; {suggest(name, groups)}'
            )
        selected += tasks
    return list(dict.fromkeys(selected))


def in_course() -> str:
    """Return the words that tell a teacher who has chosen chapters where a name was looked for."""
    syllabus = course_syllabus()
    return " in what the course's `chapters` lists" if syllabus and syllabus.chapters else ""


def _lessons() -> list[Page]:
    return [page for chapter in readable_outline().chapters for page in chapter.pages]
