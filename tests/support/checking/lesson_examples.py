"""A learner who answers a task with the example of its lesson."""

import json
from collections.abc import Iterator, Sequence

from k8scourse.checking.diagnosis.command_lines import command_name, only_reads
from k8scourse.checking.objects import manifest_objects
from k8scourse.content.current_outline import course_outline
from k8scourse.content.folders import content_dir
from k8scourse.content.outline import Page
from k8scourse.course import Attempt
from k8scourse.session.actions import Action
from k8scourse.tasks.model import Task

CORE_PAGES = {
    name: page for chapter in course_outline().chapters for page in chapter.pages if page.core for name in page.tasks
}
Work = Sequence[str | Action]
"""Commands to type, and files to save."""


def steps_of(solved: Attempt) -> Work:
    commands = {command.start: command.text for command in solved.session.commands}
    steps: list[str | Action] = []
    for index, action in enumerate(solved.session.actions):
        if action.kind == "write":
            steps.append(action)
        elif index in commands:
            steps.append(commands[index])
    return steps


def lesson_cells(page: Page, task: Task, magic: str) -> list[str]:
    """Return the bodies of the cells with a magic that come before a task, the nearest first."""
    bodies = []
    for cell in json.loads((content_dir("notebooks") / page.file).read_text(encoding="utf-8"))["cells"]:
        first, _, body = "".join(cell["source"]).partition("\n")
        if first.split()[:2] == ["%task", task.id]:
            break
        if first.startswith(magic):
            bodies.append(body)
    return bodies[::-1]


def kinds_in(text: str) -> set[str]:
    return {obj["kind"] for obj in manifest_objects(text)}


def with_each_snippet(steps: Work, page: Page, task: Task) -> Iterator[Work]:
    """Yield the solution with the lesson's manifest in place of a file, or its command in place of a command."""
    manifests = lesson_cells(page, task, "%%manifest")
    lines = [line for body in lesson_cells(page, task, "%%shell") for line in body.replace("\\\n", "").splitlines()]
    for index, step in enumerate(steps):
        if isinstance(step, Action):
            name = step.target.rpartition("/")[2]
            similar = [
                text
                for text in manifests
                if kinds_in(text) & kinds_in(step.text) or (name == "Dockerfile" and "FROM " in text)
            ]
            pasted = [step._replace(text=f"{text}\n") for text in similar]
        elif only_reads(step) or command_name(step) == "kubectl apply":
            continue
        else:
            pasted = [line for line in lines if command_name(line) == command_name(step) and "<<" not in line]
        if pasted:
            yield [*steps[:index], pasted[0], *steps[index + 1 :]]


def perform(attempt: Attempt, work: Work) -> None:
    for step in work:
        if isinstance(step, Action):
            attempt.write(step.target, step.text)
        else:
            attempt.run(step)
