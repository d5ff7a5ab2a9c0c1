"""Decides when a topic returns as an incident, and when a missed prediction is asked again.

Each success on or after the due date makes the interval longer, and a miss brings the item back on the next day.
"""

from collections.abc import Iterable
from datetime import date, datetime, timedelta

from k8scourse.content.questions import Option
from k8scourse.course.working_folder.progress import Entry, Progress
from k8scourse.tasks.incidents.incident import FOLDER
from k8scourse.tasks.incidents.pool import ShopFault

INTERVALS = (3, 7, 21)
"""The days until a prediction returns after its first, second and third success. After the fourth, it does not."""

TOPIC_INTERVALS = (3, 7, 21, 60)
"""The same for a topic, which keeps returning at the last interval."""

_NEVER = date.max.isoformat()


def topic_key(topic: str) -> str:
    """Return the key of a topic's schedule. It is `solved` once the learner has diagnosed it without help."""
    return f"{FOLDER}/topic-{topic}"


def fault_key(fault: str) -> str:
    """Return the key of the entry that says that the learner has had a fault."""
    return f"{FOLDER}/fault-{fault}"


def is_due(entry: Entry, today: date | None = None) -> bool:
    """Return whether an entry of the progress is scheduled for today or earlier."""
    return "due" in entry and entry["due"] <= _in_days(0, today)


def due_items(progress: Progress, today: date | None = None) -> dict[str, Entry]:
    """Return the entries that are due by key, with the longest overdue first."""
    due = {key: entry for key, entry in progress.read().items() if is_due(entry, today)}
    return dict(sorted(due.items(), key=lambda item: item[1]["due"]))


def record_answer(progress: Progress, key: str, option: Option, today: date | None = None) -> None:
    """Record an answer to a prediction. Only the first counts, and the first on which it is due. Raises OSError."""
    entry = progress.read().get(key)
    if entry is None:
        schedule = {} if option.is_correct else {"due": _in_days(1, today)}
        progress.merge({key: {"solved": option.is_correct, "choice": option.id, **schedule}})
    elif is_due(entry, today) and not option.is_correct:
        progress.merge({key: {"due": _in_days(1, today)}})
    elif is_due(entry, today):
        passes = entry.get("passes", 0)
        due = _in_days(INTERVALS[passes], today) if passes < len(INTERVALS) else _NEVER
        progress.merge({key: {"due": due, "passes": passes + 1}})


def record_incident(
    progress: Progress, faults: Iterable[ShopFault], *, had_help: bool, today: date | None = None
) -> None:
    """Record that an incident was solved, and schedule its topics. Raises OSError."""
    entries = progress.read()
    changes: dict[str, Entry] = {}
    for fault in faults:
        key = topic_key(fault.topic.name)
        changes[key] = _rescheduled(entries.get(key, {}), had_help, today)
        changes[fault_key(fault.id)] = {"solved": True}
    progress.merge(changes)


def _rescheduled(entry: Entry, had_help: bool, today: date | None) -> Entry:
    reviews = entry.get("reviews", 0) + 1
    if had_help:
        return {"reviews": reviews, "due": _in_days(1, today), "passes": 0}
    if "due" in entry and not is_due(entry, today):
        return {"solved": True}  # Several successes in one sitting say nothing about next month.
    passes = entry.get("passes", 0)
    days = TOPIC_INTERVALS[min(passes, len(TOPIC_INTERVALS) - 1)]
    return {"solved": True, "reviews": reviews, "due": _in_days(days, today), "passes": passes + 1}


def _in_days(days: int, today: date | None) -> str:
    return ((today or datetime.now().astimezone().date()) + timedelta(days)).isoformat()
