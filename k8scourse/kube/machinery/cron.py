"""Parses CronJob schedules: five-field expressions, descriptors, and ``@every``.

Source: github.com/robfig/cron v3: parser.go (ParseStandard), constantdelay.go; kubernetes: pkg/util/parsers
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import UTC, tzinfo
from functools import lru_cache
from typing import Final, NamedTuple, Protocol

from k8scourse.errors import K8sCourseError
from k8scourse.kube.machinery.cron_times import Fields, next_activation
from k8scourse.kube.machinery.duration import SECOND, DurationError, parse_duration
from k8scourse.kube.machinery.go_format import go_quote
from k8scourse.kube.machinery.time_zones import TimeZoneError, load_time_zone

STAR: Final = 1 << 63
"""Marks a ``*`` or ``?`` field without a step, which affects how day of month and day of week combine."""


class CronError(K8sCourseError, ValueError):
    """A schedule is invalid. The message matches robfig/cron's."""


class Schedule(Protocol):
    """A parsed schedule."""

    def next(self, after: int, time_zone: str | None = None) -> int | None:
        """Return the first activation after *after* (nanoseconds since the epoch), or None if none is within five
        years.

        *time_zone* is an IANA name, or None for UTC. Raises TimeZoneError for an unknown name.
        """
        ...


@dataclass(frozen=True, slots=True)
class CalendarSchedule:
    """A schedule that matches wall clock minutes, hours, and days."""

    fields: Fields
    location: tzinfo | None = None
    """The zone from a ``TZ=`` prefix, which overrides the caller's."""

    def next(self, after: int, time_zone: str | None = None) -> int | None:
        """Return the first activation after *after*. See Schedule."""
        zone = self.location or (UTC if time_zone is None else load_time_zone(time_zone))
        return next_activation(self.fields, after, zone)


@dataclass(frozen=True, slots=True)
class DelaySchedule:
    """A schedule that repeats at a fixed interval."""

    delay: int
    """In nanoseconds, whole seconds."""

    def next(self, after: int, time_zone: str | None = None) -> int | None:
        """Return *after* plus the delay, truncated to a whole second. See Schedule."""
        # Drop the fractional second, as constantdelay.go does.
        return after + self.delay - after % SECOND


class _Bounds(NamedTuple):
    low: int
    high: int
    names: Mapping[str, int] | None = None


def _name_table(words: str, start: int) -> Mapping[str, int]:
    return {word: number for number, word in enumerate(words.split(), start)}


_MINUTES, _HOURS, _DAYS = _Bounds(0, 59), _Bounds(0, 23), _Bounds(1, 31)
# Month and day names are case-insensitive three-letter abbreviations.
_MONTHS = _Bounds(1, 12, _name_table("jan feb mar apr may jun jul aug sep oct nov dec", 1))
# Unlike other cron implementations, this library does not accept 7 for Sunday.
_WEEKDAYS = _Bounds(0, 6, _name_table("sun mon tue wed thu fri sat", 0))
_FIELDS = (_MINUTES, _HOURS, _DAYS, _MONTHS, _WEEKDAYS)

_DESCRIPTORS: Mapping[str, str] = {
    "@yearly": "0 0 1 1 *",
    "@annually": "0 0 1 1 *",
    "@monthly": "0 0 1 * *",
    "@weekly": "0 0 * * 0",
    "@daily": "0 0 * * *",
    "@midnight": "0 0 * * *",
    "@hourly": "0 * * * *",
}
_EVERY = "@every "
# Limit the digits, because int() raises its own error for very long numbers.
_INTEGER = re.compile(r"[+-]?[0-9]{1,100}")


# Schedules are immutable, so parsed results can be shared.
@lru_cache(maxsize=1024)
def parse_schedule(text: str) -> Schedule:
    """Read a schedule such as ``0 9 * * mon-fri``, ``@daily`` or ``@every 5m``. Raises CronError."""
    if not text:
        raise CronError("empty spec string")
    location: tzinfo | None = None
    # New CronJobs must use spec.timeZone instead, but the library still parses this prefix.
    if text.startswith(("TZ=", "CRON_TZ=")):
        text, location = _location(text)
    if text.startswith("@"):
        return _descriptor(text, location)
    fields = text.split()
    if len(fields) != len(_FIELDS):
        raise CronError(f"expected exactly {len(_FIELDS)} fields, found {len(fields)}: [{' '.join(fields)}]")
    return CalendarSchedule(_read_fields(fields), location)


def _location(text: str) -> tuple[str, tzinfo]:
    prefix, space, rest = text.partition(" ")
    name = prefix.partition("=")[2]
    # The library panics on a bare prefix. Kubernetes recovers and reports the panic (pkg/util/parsers).
    if not space:
        raise CronError("invalid schedule format: runtime error: slice bounds out of range [:-1]")
    try:
        return rest.strip(), load_time_zone(name)
    except TimeZoneError as error:
        raise CronError(f"provided bad location {name}: {error}") from error


def _descriptor(text: str, location: tzinfo | None) -> Schedule:
    if text in _DESCRIPTORS:
        return CalendarSchedule(_read_fields(_DESCRIPTORS[text].split()), location)
    if not text.startswith(_EVERY):
        raise CronError(f"unrecognized descriptor: {text}")
    try:
        duration = parse_duration(text.removeprefix(_EVERY))
    except DurationError as error:
        raise CronError(f"failed to parse duration {text}: {error}") from error
    # The minimum delay is one second.
    duration = max(duration, SECOND)
    return DelaySchedule(duration - duration % SECOND)


def _read_fields(fields: list[str]) -> Fields:
    minutes, hours, days, months, weekdays = (
        _field(field, bounds) for field, bounds in zip(fields, _FIELDS, strict=True)
    )
    # If both day fields are restricted, either may match. Otherwise, only the restricted one applies.
    return Fields(
        minutes=_values(minutes),
        hours=_values(hours),
        days=_values(days),
        months=_values(months),
        weekdays=_values(weekdays),
        either_day=not (days & STAR or weekdays & STAR),
    )


def _values(bits: int) -> frozenset[int]:
    # This excludes the STAR bit.
    return frozenset(number for number in range(60) if bits >> number & 1)


def _field(text: str, bounds: _Bounds) -> int:
    """Parse a comma-separated list of ranges to a bitmask, ignoring empty items (getField)."""
    bits = 0
    for part in text.split(","):
        if part:
            bits |= _range(part, bounds)
    return bits


def _range(text: str, bounds: _Bounds) -> int:
    """Parse ``number``, ``number-number``, ``*``, or ``?``, with an optional ``/step``, to a bitmask (getRange)."""
    span, *steps = text.split("/")
    low, *rest = span.split("-")
    star = 0
    if low in ("*", "?"):
        start, end, star = bounds.low, bounds.high, STAR
    else:
        start = end = _number_or_name(low, bounds)
        if len(rest) == 1:
            end = _number_or_name(rest[0], bounds)
        elif rest:
            raise CronError(f"too many hyphens: {text}")
    # As in other crons, `5/15` is short for `5-59/15`: a single number with a step begins a range.
    step = 1
    if len(steps) == 1:
        step = _number(steps[0])
        if not rest:
            end = bounds.high
        # `*/2` restricts the field, so it no longer counts as a star; `*/1` still does.
        if step > 1:
            star = 0
    elif steps:
        raise CronError(f"too many slashes: {text}")
    _check_range(text, start, end, step, bounds)
    return star | sum(1 << number for number in range(start, end + 1, step))


def _check_range(text: str, start: int, end: int, step: int, bounds: _Bounds) -> None:
    if start < bounds.low:
        raise CronError(f"beginning of range ({start}) below minimum ({bounds.low}): {text}")
    if end > bounds.high:
        raise CronError(f"end of range ({end}) above maximum ({bounds.high}): {text}")
    if start > end:
        raise CronError(f"beginning of range ({start}) beyond end of range ({end}): {text}")
    if step == 0:
        raise CronError(f"step of range should be a positive number: {text}")


def _number_or_name(text: str, bounds: _Bounds) -> int:
    if bounds.names is not None and text.lower() in bounds.names:
        return bounds.names[text.lower()]
    return _number(text)


def _number(text: str) -> int:
    problem = ""
    if not _INTEGER.fullmatch(text):
        problem = "invalid syntax"
    elif not -(2**63) <= int(text) < 2**63:
        problem = "value out of range"
    if problem:
        raise CronError(f"failed to parse int from {text}: strconv.Atoi: parsing {go_quote(text)}: {problem}")
    number = int(text)
    # Only the number of a step can be negative: elsewhere the hyphen has split the text already.
    if number < 0:
        raise CronError(f"negative number ({number}) not allowed: {text}")
    return number
