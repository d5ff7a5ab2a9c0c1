"""The instructor's rulings, which are an input of the evaluation, and the cases to which they apply.

An answer needs a ruling if it misses a goal's wording but has the same effect, or if it makes a change that its task
neither allows nor forbids. Its **case** is an ID for its net change, so one ruling covers exactly the equal answers.
Accepting gives the score of a task that allows the change, and refusing that of a task that forbids it.
"""

import hashlib
import json
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from k8scourse.checking.result import AnswerProblem, GoalResult


class Ruling(NamedTuple):
    """Whether the answers of one case count.

    Attributes:
        reason: What the instructor tells the learners.
        about: What the case is, for whoever reads the file of rulings.
    """

    is_accepted: bool
    reason: str = ""
    about: str = ""


Rulings = Mapping[str, Ruling]
"""The rulings on one task, by case."""


def case_id(prefix: str, facts: Iterable[str]) -> str:
    """Return the ID of the case that has these facts, in any order."""
    return f"{prefix}-{hashlib.sha256(json.dumps(sorted(set(facts))).encode()).hexdigest()[:12]}"


def ruled_goal(goal: GoalResult, ruling: Ruling) -> GoalResult:
    """Return the verdict on a goal whose whole test has passed, apart from its doubts."""
    goal = goal.if_accepted if ruling.is_accepted else replace(goal, verdict="failed")
    return replace(goal, is_accepted=ruling.is_accepted, reason=ruling.reason)


def ruled_notes(notes: Sequence[AnswerProblem], ruling: Ruling) -> list[AnswerProblem]:
    """Return the notes of an unforeseen change as remarks, or as a broken rule. The last one has the reason."""
    kind, verb = ("remark", "accepted") if ruling.is_accepted else ("rule violation", "refused")
    ruled = []
    for note in notes:
        text = f"The instructor has {verb} this change: {note.doubt}."
        ruled.append(replace(note, kind=kind, text=text, is_accepted=ruling.is_accepted))
    return [*ruled[:-1], replace(ruled[-1], reason=ruling.reason)]
