"""Decides when a missed prediction, or a task that needed hints, comes back.

An item is first due on the next day. Each success makes the interval longer, and a miss brings it back the next day.
"""

from __future__ import annotations

from datetime import date, datetime, timedelta

from k8scourse.course.learner.progress import Entry, Progress
from k8scourse.course.tasks.variants import REVIEW_PREFIX

INTERVALS = (3, 7, 21)
"""The days until the next review after the first, second and third success. After the fourth, there is none."""

_NEVER = date.max.isoformat()


def due_items(progress: Progress, today: date | None = None) -> dict[str, Entry]:
    """Return the entries that are due by key, with the longest overdue first."""
    due = {key: entry for key, entry in progress.read().items() if _is_due(entry, today)}
    return dict(sorted(due.items(), key=lambda item: item[1]["due"]))


def review_seed(entry: Entry) -> str:
    """Return the variant in which a due task is reviewed. Each review has a new one, and so a new attempt."""
    day = "".join(filter(str.isdigit, entry["due"]))
    return f"{REVIEW_PREFIX}{day}-{entry.get('passes', 0)}"


def record_answer(progress: Progress, key: str, *, is_right: bool, today: date | None = None) -> None:
    """Record an answer to a prediction. Only the first counts, and the first on which it is due. Raises OSError."""
    entry = progress.read().get(key)
    if entry is None:
        progress.merge({key: {"solved": is_right, **({} if is_right else {"due": _in_days(1, today)})}})
    elif _is_due(entry, today):
        progress.merge({key: _rescheduled(entry, is_right, today)})


def record_solution(progress: Progress, task: str, seed: str, *, had_help: bool, today: date | None = None) -> None:
    """Record that a task was solved for the first time in the variant *seed*. Raises OSError."""
    entry = progress.read().get(task, {})
    if "due" not in entry and had_help:
        progress.merge({task: {"due": _in_days(1, today)}})
    elif "due" in entry and seed == review_seed(entry):
        progress.merge({task: _rescheduled(entry, not had_help, today)})


def _is_due(entry: Entry, today: date | None) -> bool:
    return "due" in entry and entry["due"] <= _in_days(0, today)


def _rescheduled(entry: Entry, is_success: bool, today: date | None) -> Entry:
    passes = entry.get("passes", 0)
    due = _in_days(INTERVALS[passes], today) if passes < len(INTERVALS) else _NEVER
    return {"due": due, "passes": passes + 1} if is_success else {"due": _in_days(1, today)}


def _in_days(days: int, today: date | None) -> str:
    return ((today or datetime.now().astimezone().date()) + timedelta(days)).isoformat()
