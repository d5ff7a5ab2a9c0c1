"""Records for the gradebook's change history."""

import getpass
import re
from collections.abc import Callable
from dataclasses import dataclass
from datetime import UTC, datetime

from k8scourse.grading.timestamps import format_timestamp

ChangeKind = str
"""grade, points, comment, withdrawn, repair, release or answers."""


@dataclass(frozen=True, slots=True)
class GradebookChange:
    """A gradebook change with its old and new values."""

    what: ChangeKind
    learner: str
    """Empty if the change applies to all learners."""
    exercise: str
    before: str
    after: str

    @property
    def gain(self) -> float | None:
        """For a grade, the change in points, or None if it is new or either value is pending."""
        before, after = _score(self.before), _score(self.after)
        return round(after[0] - before[0], 2) if before and after else None

    @property
    def is_lower(self) -> bool:
        """For a grade, whether it has fewer points, or a smaller share of the maximum."""
        before, after = _score(self.before), _score(self.after)
        return bool(before and after and (after[0] < before[0] or after[0] * before[1] < before[0] * after[1]))


def _score(text: str) -> tuple[float, float] | None:
    """Return the points and the maximum of a grade as the history stores it."""
    found = re.match(r"([\d.]+) of (\d+)", text)
    return (float(found[1]), float(found[2])) if found else None


@dataclass(frozen=True, slots=True)
class HistoryEntry:
    """A change with its timestamp, author and reason."""

    at: str
    who: str
    why: str
    change: GradebookChange


def clock() -> datetime:
    """Return the present time. Grading has no other source of it."""
    return datetime.now(UTC)


def _now() -> str:
    return format_timestamp(clock())


@dataclass(frozen=True, slots=True)
class Author:
    """The author of a change and the reason for it."""

    who: str
    why: str
    now: Callable[[], str] = _now


def current_author(name: str | None, why: str) -> Author:
    """Return an author named *name*, defaulting to the current user."""
    try:
        return Author(name or getpass.getuser(), why)
    except OSError, KeyError:  # a container's user may have no name
        return Author("unknown", why)
