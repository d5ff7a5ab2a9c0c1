"""An exam or an incident: a task whose variants differ in their faults."""

from abc import ABC, abstractmethod
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from k8scourse.tasks.model import Task
from k8scourse.tasks.variants import Variant, escape_variables

NO_FAULT = "none"
"""The fault of a goal that has none, as while the faults of another goal are verified."""


@dataclass(frozen=True, slots=True)
class Fault:
    """A fault in one variant.

    Attributes:
        goal: The ID of the goal that it breaks.
        cause: What is wrong, in Markdown.
        fix: A shell script.
        evidence: The steps that reveal it. Each has a command to `run`, the text that its output `shows` or `lacks`,
            and what that `means`.
    """

    goal: str
    id: str
    cause: str
    fix: str
    evidence: Sequence[Mapping[str, str]] = ()


class Exam(Task, ABC):
    """A task with planted faults. All variants have the same points."""

    @abstractmethod
    def faults(self, variant: Variant) -> list[Fault]:
        """Return the faults of a variant, in the order of the goals."""

    @property
    @abstractmethod
    def fault_names(self) -> list[str]:
        """The names of all faults that a learner can have, as `fault_name` gives them."""

    def fault_name(self, fault: Fault) -> str:
        """Return the name under which an instructor can drop a fault."""
        return f"{self.id}/{fault.goal}/{fault.id}"

    def goals_of(self, fault: Fault) -> list[str]:
        """Return the IDs of the goals whose points depend on a fault."""
        return [fault.goal]

    def answer_key(self, variant: Variant) -> str:
        """Return the faults of a variant with their fixes, in Markdown."""
        titles = {goal.id: goal.title for goal in self.instance(variant).goals}
        paragraphs = []
        for fault in self.faults(variant):
            if not fault.fix:
                continue  # Nothing is wrong with its goal.
            heading = f"**{titles[fault.goal]}** (`{self.fault_name(fault)}`)"
            paragraphs += [heading, fault.cause, f"````sh\n{fault.fix}\n````"]
        return "\n\n".join(paragraphs)

    def correct_answers(self, variant: Variant) -> Sequence[Any]:
        return [escape_variables("\n".join(fault.fix for fault in self.faults(variant)))]
