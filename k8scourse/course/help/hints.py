"""Chooses the hints that fit the state of a task."""

import re
from collections.abc import Callable, Collection
from typing import NamedTuple

from k8scourse.checking.result import TaskResult
from k8scourse.session.session import Session
from k8scourse.tasks.model import Goal, TaskInstance

_DONE = "You have already done what this hint suggests. Select **Check** to see what is still missing."


class Hint(NamedTuple):
    """One hint of a goal. Its `number` counts from 1. `addition` is what the learner's present work adds."""

    goal: Goal
    number: int
    addition: str = ""
    is_done: bool = False

    @property
    def text(self) -> str:
        """The hint in Markdown."""
        return f"{_DONE if self.is_done else self.own_text} {self.addition}".strip()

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


def is_followed(text: str, session: Session) -> bool:
    """Return whether the learner has written every setting that a hint quotes, and run every command.

    A hint that quotes only names, such as `listLength`, explains something, and stays useful to someone who uses them.
    """
    quoted = re.findall(r"`([^`]+)`", text)
    if not any(":" in code or " " in code for code in quoted):
        return False
    edited = session.files.edited()
    present = "\n".join(edited.values())
    given = "\n".join(session.files.original(path) or "" for path in edited)
    commands = {step.title for step in session.changes}.intersection(session.successful_lines)
    has_new_work = False
    for code in quoted:
        if code in commands:
            has_new_work = True
        elif ":" in code and _has_word(present, code):
            has_new_work |= not _has_word(given, code)
        elif ":" in code or not _has_word(present, code.rpartition(".")[2]):
            return False
    return has_new_work


def _has_word(text: str, word: str) -> bool:
    """Return whether *word* is in *text*, outside its comments."""
    return re.search(rf"^[^#\n]*(?<![\w-]){re.escape(word)}(?![\w./-])", text, re.MULTILINE) is not None


def current_hints(
    instance: TaskInstance,
    result: TaskResult | None,
    revealed: Collection[str],
    answered: Collection[str],
    is_done: Callable[[str], bool] = lambda _: False,
) -> Hints:
    """Return the hints of the goals that are neither met nor waiting for another goal.

    Args:
        instance: The task.
        result: The latest check, if there was one.
        revealed: The keys of the hints that the learner has asked for.
        answered: The IDs of the questions for which an option is chosen. Their hints come last.
        is_done: Says whether the learner has done what a text asks for. Such a hint is left out, unless it is the last
            one of its goal, which opens the way to the solution.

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
            if not is_done(hint.own_text):
                by_text.setdefault(hint.own_text, hint)
            elif hint.is_last:
                by_text.setdefault(hint.own_text, hint._replace(is_done=True))
    return Hints(
        shown=[hint for text, hint in by_text.items() if text in revealed_texts],
        left=[hint for text, hint in by_text.items() if text not in revealed_texts],
    )
