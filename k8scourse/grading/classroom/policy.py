"""A class's grading policy, as course.yaml states it."""

import hashlib
import math
import re
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime, timedelta, tzinfo
from functools import reduce
from pathlib import Path
from typing import Literal
from zoneinfo import ZoneInfo, ZoneInfoNotFoundError

from k8scourse.errors import K8sCourseError
from k8scourse.grading.classroom.config_file import ConfigFile
from k8scourse.grading.classroom.roster import Learner
from k8scourse.grading.timestamps import parse_time
from k8scourse.scenario.diagnostics import suggest
from k8scourse.tasks.model import Task

_UNITS = {"m": timedelta(minutes=1), "h": timedelta(hours=1), "d": timedelta(days=1), "w": timedelta(weeks=1)}
_DURATION = re.compile(r"\+?\s*(\d{1,4})\s*(m|min|minutes?|h|hours?|d|days?|w|weeks?)", re.IGNORECASE)
_EXTENSION = "extension"
_EXCUSED = "excused"
_LONG_AGO = datetime(2000, 1, 1, tzinfo=UTC)
_MAX_LATE_DAYS = 36_500
"""Keeps a tiny penalty from leading to a year that no calendar has."""


@dataclass(frozen=True, slots=True)
class LatePenalty:
    """A late penalty, as a percentage of the exercise's maximum points (as in Canvas)."""

    per_day: float
    at_most: float = 100
    grace: timedelta = timedelta()
    """The period after the deadline without a penalty."""
    refused_after: timedelta | None = None
    """The delay after which a submission earns no points, or None for no cutoff."""


@dataclass(frozen=True, slots=True)
class Deadline:
    """A due date and its late penalty."""

    due: datetime | None = None
    late: LatePenalty | None = None
    is_extended: bool = False
    """Whether the learner has an extension."""
    zone: tzinfo = field(default=UTC, repr=False, compare=False)  # Gradebooks store a digest of the `repr`.
    """The course's time zone, on whose clock late days are counted."""
    open_until: datetime | None = field(default=None, repr=False, compare=False)
    """Until when the learner can hand in. Without `due`, an extension's date tells that, but makes nobody late."""

    @property
    def end_of_grace(self) -> datetime | None:
        """Until when the learner can hand in without a penalty."""
        grace = self.late.grace if self.late else timedelta()
        return self.open_until and end_of_period(self.open_until.astimezone(self.zone), grace)

    @property
    def closes(self) -> datetime | None:
        """The time after which work earns nothing, or None if late work always earns points."""
        if self.due is None or self.late is None:
            return None
        late = self.late
        periods = [] if late.refused_after is None else [late.refused_after]
        if late.at_most >= 100 and late.per_day > 0:
            # The day on which the penalty reaches 100% is the first that earns nothing.
            periods.append(timedelta(days=min(math.ceil(100 / late.per_day) - 1, _MAX_LATE_DAYS)))
        due = self.due.astimezone(self.zone)
        return max(end_of_period(due, min(periods)), end_of_period(due, late.grace)) if periods else None


@dataclass(frozen=True)
class GradingPolicy:
    """A grading policy. By default, the best attempt counts, there are no deadlines, and all grades are released."""

    zone: tzinfo = UTC
    attempts: Literal["last", "best"] = "best"
    drop_lowest: int = 0
    manual_release: bool = False
    """Whether grades must be released manually."""
    general: Deadline = field(default_factory=Deadline)
    assignment: str = ""
    """The name of the assignment, which may have its own extension column in the roster."""
    extra_credit: frozenset[str] = frozenset()
    """The exercises whose points count toward the total but not toward its maximum."""
    hidden: frozenset[str] = frozenset()
    """The exercises with hidden goals. If their best attempt counted, a learner could hand in every option."""
    regrade: frozenset[str] = frozenset()
    """The exercises that were corrected after they were handed out."""

    def for_tasks(self, tasks: Sequence[Task]) -> GradingPolicy:
        """Return the policy for an assignment with these tasks."""
        return replace(self, hidden=frozenset(task.id for task in tasks if task.has_hidden_goals))

    def counts_last(self, exercise: str) -> bool:
        """Return whether the last attempt at an exercise counts, and not the best."""
        return self.attempts == "last" or exercise in self.hidden

    def deadline(self, learner: Learner, lms_extension: str = "") -> Deadline:
        """Return the deadline with the extensions of the roster and of the LMS. Raises InvalidExtensionError."""
        due = self.general.due
        texts = list(filter(None, (extension_of(learner, self.assignment), lms_extension)))
        if due and texts:
            due = max(apply_extension(due, text, self.zone) for text in texts)
        dates = [apply_extension(_LONG_AGO, text, self.zone) for text in texts if not due and not _is_duration(text)]
        return Deadline(due, self.general.late, bool(texts), self.zone, max(dates, default=due))

    def has_endless_extension(self, learner: Learner) -> bool:
        """Return whether the roster gives the learner more time, without a deadline to which to add it."""
        return self.general.due is None and _is_duration(extension_of(learner, self.assignment))

    def excuses(self, learner: Learner) -> bool:
        """Return whether the roster excuses the learner from the assignment."""
        return _roster_entry(learner, self.assignment).casefold() == _EXCUSED

    def fingerprint(self, learner: Learner) -> str:
        """Return a digest of the rules that decide the learner's points. Raises InvalidExtensionError."""
        rules = self.attempts, self.drop_lowest, sorted(self.extra_credit), self.deadline(learner)
        return hashlib.sha256(repr((*rules, _EXCUSED) if self.excuses(learner) else rules).encode()).hexdigest()


class InvalidExtensionError(K8sCourseError, ValueError):
    """A deadline extension in the roster cannot be parsed."""


def extension_of(learner: Learner, assignment: str) -> str:
    """Return the roster's extension for an assignment, or ""."""
    text = _roster_entry(learner, assignment)
    return "" if text.casefold() == _EXCUSED else text


def _roster_entry(learner: Learner, assignment: str) -> str:
    # The column needs no name if the course has no other assignment.
    return learner.more.get(f"{_EXTENSION} {assignment}") or learner.more.get(_EXTENSION, "")


def _is_duration(extension: str) -> bool:
    return bool(_DURATION.fullmatch(extension.strip()))


def end_of_period(start: datetime, period: timedelta) -> datetime:
    """Return the time in UTC at which a period ends. Whole days follow the clock of the zone of *start*."""
    same_time_of_day = start + timedelta(days=period.days) if period.days else start
    return same_time_of_day.astimezone(UTC) + timedelta(seconds=period.seconds)


def apply_extension(due: datetime, text: str, zone: tzinfo) -> datetime:
    """Extend *due* by a duration such as 3d, or to a later time. Raises InvalidExtensionError."""
    found = _DURATION.fullmatch(text.strip())
    if found:
        return due + int(found[1]) * _UNITS[found[2][0].lower()]
    try:
        return max(due, parse_time(text, zone, is_deadline=True))
    except ValueError as error:
        raise InvalidExtensionError(
            f"{error}; expected an extension such as 3d, 12h, 2026-11-05 18:00 or {_EXCUSED}. "
            "In a spreadsheet, format the column as text"
        ) from error


def check_extensions(learners: Sequence[Learner], assignments: Sequence[str], roster: Path) -> None:
    """Raise InvalidExtensionError for the first extension that is invalid, or does not name its assignment."""
    columns = [f"{_EXTENSION} {name}" for name in assignments]
    for learner in learners:
        for column, text in learner.more.items():
            if _EXTENSION not in column:
                continue
            if column not in columns and not (column == _EXTENSION and len(assignments) == 1):
                remedy = f"name the column after one assignment; {suggest(column, columns)}"
                raise InvalidExtensionError(f"{roster}:1: {column}: {remedy}")
            try:
                if text.casefold() != _EXCUSED:
                    apply_extension(_LONG_AGO, text, UTC)
            except InvalidExtensionError as error:
                raise InvalidExtensionError(f"{roster}: learner {learner.id}, column {column}: {error}") from error


def parse_policy(file: ConfigFile) -> GradingPolicy:
    """Return the policy at the top level of a file that matches the schema. Raises InvalidScenarioFileError."""
    value = file.value
    try:
        zone = ZoneInfo(value["time_zone"]) if "time_zone" in value else UTC
    except (ValueError, OSError, ZoneInfoNotFoundError) as error:
        raise file.error(("time_zone",), "is not a time zone; expected a name such as Europe/Berlin") from error
    is_manual = value.get("release") == "manual"
    general = parse_deadline(file, (), zone)
    return GradingPolicy(zone, value.get("attempts", "best"), value.get("drop_lowest", 0), is_manual, general)


def parse_deadline(file: ConfigFile, key: tuple[str, ...], zone: tzinfo) -> Deadline:
    """Return the deadline in the mapping at *key*. Raises InvalidScenarioFileError."""
    value = reduce(lambda mapping, name: mapping[name], key, file.value)
    try:
        due = parse_time(value["due"], zone, is_deadline=True) if "due" in value else None
    except ValueError as error:
        raise file.error((*key, "due"), f"{error}; expected a time such as 2026-11-01 23:59") from error
    late = value.get("late")
    if late is None:
        return Deadline(due)
    refused = _parse_duration(late["refused_after"]) if "refused_after" in late else None
    return Deadline(
        due, LatePenalty(late["per_day"], late.get("at_most", 100), _parse_duration(late.get("grace", "0m")), refused)
    )


def _parse_duration(text: str) -> timedelta:
    return int(text[:-1]) * _UNITS[text[-1]]
