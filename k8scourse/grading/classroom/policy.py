"""A class's grading policy, as course.yaml states it."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta, tzinfo
from functools import reduce
from pathlib import Path
from typing import Literal
from zoneinfo import ZoneInfo, ZoneInfoNotFoundError

from k8scourse.errors import K8sCourseError
from k8scourse.grading.classroom.config_file import ConfigFile
from k8scourse.grading.classroom.roster import Learner
from k8scourse.scenario.diagnostics import suggest

_UNITS = {"m": timedelta(minutes=1), "h": timedelta(hours=1), "d": timedelta(days=1), "w": timedelta(weeks=1)}
_DURATION = re.compile(r"\+?\s*(\d+)\s*([mhdw])[a-z]*", re.IGNORECASE)
_EXTENSION = "extension"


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


@dataclass(frozen=True)
class GradingPolicy:
    """A grading policy. By default, the last attempt counts, there are no deadlines, and all grades are released."""

    zone: tzinfo = UTC
    attempts: Literal["last", "best"] = "last"
    drop_lowest: int = 0
    manual_release: bool = False
    """Whether grades must be released manually."""
    general: Deadline = field(default_factory=Deadline)
    assignment: str = ""
    """The name of the assignment, which may have its own extension column in the roster."""
    extra_credit: frozenset[str] = frozenset()
    """The exercises whose points count toward the total but not toward its maximum."""

    def deadline(self, exercise: str, learner: Learner) -> Deadline:
        """Return the deadline for *exercise*, including the learner's extension.

        Raises:
            InvalidExtensionError: If the extension cannot be parsed.
        """
        chapter = exercise.partition("/")[0]
        due = self.general.due
        texts = (learner.more.get(f"{_EXTENSION} {name}".strip()) for name in (exercise, chapter, self.assignment, ""))
        text = next(filter(None, texts), "")
        return Deadline(apply_extension(due, text, self.zone) if text and due else due, self.general.late, bool(text))


class InvalidExtensionError(K8sCourseError, ValueError):
    """A deadline extension in the roster cannot be parsed."""


def apply_extension(due: datetime, text: str, zone: tzinfo) -> datetime:
    """Extend *due* by a duration such as 3d, or to a given time. Raises InvalidExtensionError."""
    found = _DURATION.fullmatch(text.strip())
    if found:
        return due + int(found[1]) * _UNITS[found[2].lower()]
    try:
        return _parse_time(text.strip(), zone)
    except ValueError as error:
        raise InvalidExtensionError(
            f"{text!a} is not a valid extension; expected a value such as 3d, 12h or 2026-11-05 18:00"
        ) from error


def check_extensions(rules: GradingPolicy, learners: Sequence[Learner]) -> None:
    """Raise InvalidExtensionError for the first invalid extension in the roster."""
    for learner in learners:
        for name, text in learner.more.items():
            if name.partition(" ")[0] == _EXTENSION:
                try:
                    apply_extension(datetime(2000, 1, 1, tzinfo=UTC), text, rules.zone)
                except InvalidExtensionError as error:
                    raise InvalidExtensionError(f"roster, learner {learner.id}, column {name}: {error}") from error


def check_extension_columns(learners: Sequence[Learner], targets: Sequence[str], roster: Path) -> None:
    """Raise InvalidExtensionError for an extension column that names none of *targets* and would have no effect."""
    for column in dict.fromkeys(name for learner in learners for name in learner.more):
        word, _, target = column.partition(" ")
        if word == _EXTENSION and target and target not in targets:
            raise InvalidExtensionError(
                f'{roster}:1: {column}: there is no assignment or exercise "{target}"; {suggest(target, targets)}'
            )


def parse_policy(file: ConfigFile) -> GradingPolicy:
    """Return the policy at the top level of a file that matches the schema. Raises InvalidScenarioFileError."""
    value = file.value
    try:
        zone = ZoneInfo(value["time_zone"]) if "time_zone" in value else UTC
    except (ValueError, OSError, ZoneInfoNotFoundError) as error:
        raise file.error(("time_zone",), "is not a time zone; expected a name such as Europe/Berlin") from error
    is_manual = value.get("release") == "manual"
    general = parse_deadline(file, (), zone)
    return GradingPolicy(zone, value.get("attempts", "last"), value.get("drop_lowest", 0), is_manual, general)


def parse_deadline(file: ConfigFile, key: tuple[str, ...], zone: tzinfo) -> Deadline:
    """Return the deadline in the mapping at *key*. Raises InvalidScenarioFileError."""
    value = reduce(lambda mapping, name: mapping[name], key, file.value)
    try:
        due = _parse_time(value["due"], zone) if "due" in value else None
    except ValueError as error:
        raise file.error((*key, "due"), f"{error}; expected a time such as 2026-11-01 23:59") from error
    late = value.get("late")
    if late is None:
        return Deadline(due)
    refused = _parse_duration(late["refused_after"]) if "refused_after" in late else None
    return Deadline(
        due, LatePenalty(late["per_day"], late.get("at_most", 100), _parse_duration(late.get("grace", "0m")), refused)
    )


def _parse_time(text: str, zone: tzinfo) -> datetime:
    """Parse a timestamp. A date without a time means the end of that day."""
    moment = datetime.fromisoformat(re.sub(r" ?UTC$", "Z", re.sub(r" (?=[+-]\d\d:?\d\d$)", "", text)))
    if len(text) == 10:
        moment = moment.replace(hour=23, minute=59, second=59)
    return moment if moment.tzinfo else moment.replace(tzinfo=zone)


def _parse_duration(text: str) -> timedelta:
    return int(text[:-1]) * _UNITS[text[-1]]
