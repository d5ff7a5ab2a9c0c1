"""Numbered incidents and practice exams for self-study. Their seeds are public."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import Any

from k8scourse.api import Cluster
from k8scourse.course.checking.result import TaskResult
from k8scourse.course.checking.starting_state import run_steps, starting_state
from k8scourse.course.exam import catalog
from k8scourse.course.exam.generator import Exam, create_exam
from k8scourse.course.learner.notebook import enable_magics
from k8scourse.course.loader import TaskNotFoundError
from k8scourse.course.outline import course_outline
from k8scourse.course.tasks.model import Goal
from k8scourse.course.tasks.variants import Variant
from k8scourse.scenario.diagnostics import suggest
from k8scourse.views.drawing.markup import Html, element, fragment, prose

MINUTES_PER_GOAL = 6
PRACTICE_MAX_STEPS = 10_000_000
"""The step limit of an incident's cluster, high enough to stop only infinite loops."""

_ID = re.compile(r"practice/exam-([0-9]{1,9})((?:\+[\w-]+)*)")


def practice_exam_id(number: int, topics: Sequence[str] = ()) -> str:
    """Return the task ID of a practice exam, such as "practice/exam-1+rbac+storage". Without topics, it has all."""
    return "+".join([f"practice/exam-{number}", *topics])


def find_practice_exam(task_id: str) -> tuple[Exam, Variant] | None:
    """Return the practice exam with a task ID, or None for any other ID. Raises TaskNotFoundError."""
    if (match := _ID.fullmatch(task_id)) is None:
        return None
    try:
        return practice_exam(int(match[1]), match[2].split("+")[1:] or catalog.TOPICS)
    except ValueError as error:
        raise TaskNotFoundError(str(error)) from None


def practice_exam(number: int, topics: Sequence[str] = catalog.TOPICS) -> tuple[Exam, Variant]:
    """Return a practice exam and its variant. Easy and hard goals alternate. Raises ValueError for an unknown topic."""
    for name in topics or [""]:
        if name not in catalog.TOPICS:
            raise ValueError(f'there is no topic "{name}"; {suggest(name, catalog.TOPICS)}')
    levels = {name: ("hard", "easy")[(number + catalog.TOPICS.index(name)) % 2] for name in topics}
    settings = {"title": f"Practice exam {number}", "minutes": MINUTES_PER_GOAL * len(levels), "topics": levels}
    exam = create_exam("practice/exam", settings)
    return exam, exam.variant(str(number))


def review(exam: Exam, variant: Variant, result: TaskResult) -> Html:
    """Render the score for each topic, with the cause, a diagnosis, a fix and a link to the chapter."""
    chapters = {chapter.exercises: chapter for chapter in course_outline().chapters}
    items: list[Html] = []
    for fault, task, goal in zip(exam.faults(variant), exam.instance(variant).goals, result.goals, strict=True):
        chapter, passed = chapters[fault.topic], goal.verdict == "passed"
        title = f"{'✔' if passed else '✘'} {task.title}: {goal.earned} of {goal.points}"
        expected = goal.expected and f"Expected: {goal.expected}. "
        unmet = f"{expected}Found: {goal.found}" if goal.verdict == "failed" else ""
        items.append(
            element(
                "details",
                element("summary", title),
                element("p", prose(unmet)) if unmet else None,
                element("p", prose(fault.cause)),
                element("pre", f"# Diagnose\n{fault.diagnosis['command']}\n# Fix\n{fault.fix}"),
                element("p", element("a", f"Review chapter {chapter.number}, {chapter.title}", href=chapter.file)),
            )
        )
    problems = [element("pre", problem.text) for problem in (result.problem, *result.notes) if problem]
    return fragment(element("p", element("strong", f"{result.earned} of {result.points} points")), problems, items)


class Incident:
    """The photo shop with one fault in each of the given parts. Creating one enables the cell magics.

    Args:
        number: Selects the names and the faults. The same number always gives the same incident.
        *topics: The parts of the shop, named after the chapters' exercise folders, such as "storage".
        visitors: The cluster configuration key of that name, such as `{"url": "http://web"}`.

    Attributes:
        cluster: The broken cluster.
        goals: A health check for each part, to pass to `LivePicture`.

    Raises:
        ValueError: If a topic does not exist.

    Example:
        >>> incident = Incident(1, "concepts")
        >>> incident.goals["Front page"](incident.cluster)
        False
    """

    def __init__(self, number: int, *topics: str, visitors: Mapping[str, Any] | None = None) -> None:
        self._exam, self._variant = practice_exam(number, topics or catalog.TOPICS)
        instance = self._exam.instance(self._variant)
        if visitors is not None:
            instance = replace(instance, config={**instance.config, "visitors": visitors})
        self._backend = starting_state(self._exam, instance).fork()
        self._backend.cluster.limit_steps(PRACTICE_MAX_STEPS * self._exam.max_steps_factor)
        self.cluster = self._backend.cluster
        self.goals: dict[str, Callable[[Cluster], bool]] = {
            catalog.topic(goal.id)["title"]: partial(self._passes, goal) for goal in instance.goals
        }
        enable_magics()

    def _passes(self, goal: Goal, cluster: Cluster) -> bool:
        backend = self._backend.fork()
        backend.cluster.restore(cluster.fork())
        return not run_steps(self._exam, self._exam.instance(self._variant), backend, do=goal.do, expect=goal.expect)
