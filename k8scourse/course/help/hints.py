"""Chooses the hints that fit the state of a task."""

from __future__ import annotations

from collections.abc import Collection
from typing import NamedTuple

from k8scourse.checking.result import TaskResult
from k8scourse.tasks.model import Goal, TaskInstance


class Hint(NamedTuple):
    """One hint of a goal. Its `number` counts from 1. `addition` is what the learner's present work adds."""

    goal: Goal
    number: int
    addition: str = ""

    @property
    def text(self) -> str:
        """The hint in Markdown."""
        return f"{self.own_text} {self.addition}".strip()

    @property
    def own_text(self) -> str:
        """The author's text, which several goals may share."""
        return hint_texts(self.goal)[self.number - 1]

    @property
    def is_last(self) -> bool:
        """Whether its goal has no further hint."""
        return self.number == len(hint_texts(self.goal))

    @property
    def key(self) -> str:
        """The name under which an attempt remembers that it was revealed."""
        return f"{self.goal.id} {self.number}"

    @property
    def title(self) -> str:
        """The heading of the hint."""
        return f"Hint {self.number}" if len(self.goal.hints) > 1 else "Hint"


def hint_texts(goal: Goal) -> tuple[str, ...]:
    """Return a goal's hints, or else its `feedback`, unless that would answer a question or reveal a hidden test."""
    if goal.hints or goal.question or goal.is_hidden or not goal.feedback:
        return goal.hints
    return (goal.feedback,)


class Hints(NamedTuple):
    """The hints of the goals that a learner can work on now: those that are `shown`, and those `left` to reveal."""

    shown: list[Hint]
    left: list[Hint]


def current_hints(
    instance: TaskInstance, result: TaskResult | None, revealed: Collection[str], answered: Collection[str]
) -> Hints:
    """Return the hints of the goals that are neither met nor waiting for another goal.

    Args:
        instance: The task.
        result: The latest check, if there was one.
        revealed: The keys of the hints that the learner has asked for.
        answered: The IDs of the questions for which an option is chosen. Their hints come last.

    Returns:
        The hints in the order of their goals. One that several goals share appears once.
    """
    met = {goal.id for goal in result.goals if goal.verdict == "passed"} if result else set()
    all_hints: list[Hint] = []
    for goal in sorted(instance.goals, key=lambda goal: goal.is_withheld or goal.id in answered):
        all_hints += [Hint(goal, number) for number in range(1, len(hint_texts(goal)) + 1)]
    revealed_texts = {hint.own_text for hint in all_hints if hint.key in revealed}
    by_text: dict[str, Hint] = {}
    for hint in all_hints:
        if hint.goal.id not in met and met.issuperset(hint.goal.after):
            by_text.setdefault(hint.own_text, hint)
    return Hints(
        shown=[hint for text, hint in by_text.items() if text in revealed_texts],
        left=[hint for text, hint in by_text.items() if text not in revealed_texts],
    )
