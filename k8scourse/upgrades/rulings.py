"""Finds the present case of each ruling from a release up to 0.10.0, whose cases could cover unequal answers.

The gradebook has the results that such a release stored. A ruling moves to the case that those answers have now, if
they agree on one. Otherwise nobody knows which of them the instructor has read, so they need new rulings. Without a
gradebook, all present answers that would have had the earlier case must agree.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple

_Result = Mapping[str, Any]


class RegradedAnswer(NamedTuple):
    """An answer with the result that the gradebook has, and with its present one."""

    exercise: str
    stored: _Result | None
    """None if there is no gradebook."""
    present: _Result
    was_pending: bool
    """Whether the learner's grade was ever pending. Work that came after the ruling never was."""


def is_from_earlier_release(result: _Result) -> bool:
    """Return whether a result with a case was stored before results listed their rulings."""
    return "rulings" not in result


def present_cases(answers: Iterable[RegradedAnswer]) -> dict[tuple[str, str], str]:
    """Return the present case for each exercise and earlier case that has exactly one."""
    read: defaultdict[tuple[str, str], set[str]] = defaultdict(set)
    unread: defaultdict[tuple[str, str], set[str]] = defaultdict(set)
    for answer in answers:
        present = _cases_by_goal(answer.present)
        stored = _cases_by_goal(answer.stored) if answer.stored else _cases_by_goal(answer.present, "earlier_case")
        for goal, case in stored.items():
            if goal in present:
                (read if answer.was_pending else unread)[answer.exercise, case].add(present[goal])
    return {earlier: min(cases) for earlier, cases in (unread | read).items() if len(cases) == 1}


def _cases_by_goal(result: _Result, key: str = "case") -> dict[str, str]:
    """Return the case of each goal by its ID, and that of the notes under the empty string."""
    return {item.get("id", ""): item[key] for item in (*result["goals"], *result["notes"]) if item.get(key)}
