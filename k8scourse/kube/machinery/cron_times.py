"""Computes the next activation of a cron schedule in a time zone.

An hour skipped by daylight saving time is skipped, and a repeated hour matches twice. The search follows the library's
steps so that results also agree for transitions at midnight.

Source: github.com/robfig/cron v3: spec.go (SpecSchedule.Next, dayMatches); Go: time.Date, Time.AddDate
"""

from datetime import UTC, datetime, timedelta, tzinfo
from typing import Final, NamedTuple

_SECOND: Final = 1_000_000_000
_MINUTE, _HOUR = 60, 3600
# Bound the search for schedules that never match, such as February 30.
_YEARS: Final = 5
"""The number of years to search ahead."""
_EPOCH = datetime(1970, 1, 1, tzinfo=UTC)


class Fields(NamedTuple):
    """Which values each field of a schedule allows."""

    minutes: frozenset[int]
    hours: frozenset[int]
    days: frozenset[int]
    months: frozenset[int]
    weekdays: frozenset[int]
    """0 is Sunday."""
    either_day: bool
    """Whether matching either day field is sufficient, which is the case if both are restricted."""

    def day_matches(self, day: datetime) -> bool:
        """Return whether the date matches the day fields."""
        # Python counts Monday as 1 and Sunday as 7, cron Sunday as 0.
        in_month, in_week = day.day in self.days, day.isoweekday() % 7 in self.weekdays
        return in_month or in_week if self.either_day else in_month and in_week


class _Clock:
    """A timestamp in seconds and its local time in a zone, represented as if it were UTC."""

    __slots__ = ("instant", "shown", "zone")

    def __init__(self, instant: int, zone: tzinfo) -> None:
        self.zone = zone
        self.move(instant)

    def move(self, instant: int) -> None:
        self.instant = instant
        self.shown = _EPOCH + timedelta(seconds=instant + _offset(instant, self.zone))

    def set(self, shown: datetime) -> None:
        """Set the local time, resolving ambiguous or nonexistent times like Go's time.Date."""
        # The offset depends on the result, so estimate it from the local time and then refine it.
        local = round((shown - _EPOCH).total_seconds())
        self.move(local - _offset(local - _offset(local, self.zone), self.zone))


def _offset(instant: int, zone: tzinfo) -> int:
    """Return the UTC offset of *zone* at *instant*, in seconds."""
    if zone is UTC:
        return 0
    offset = (_EPOCH + timedelta(seconds=instant)).astimezone(zone).utcoffset()
    return round(offset.total_seconds()) if offset is not None else 0


def next_activation(fields: Fields, after: int, zone: tzinfo) -> int | None:
    """Return the first matching time after *after* (nanoseconds since the epoch), or None within five years."""
    # A field with only commas matches nothing, so avoid a five-year search.
    if not (fields.minutes and fields.hours and fields.months):
        return None
    # Start strictly later so that a job that is due now does not match again.
    clock = _Clock(after // _SECOND + 1, zone)
    limit = clock.shown.year + _YEARS
    seek = _ActivationSearch(fields, clock)
    while clock.shown.year <= limit:
        # If a field wraps around, restart the search from the month.
        if seek.month() and seek.day() and seek.hour() and seek.minute() and seek.second():
            return clock.instant * _SECOND
    return None


class _ActivationSearch:
    """Advances a clock field by field. Each method returns False if its field wraps around."""

    __slots__ = ("clock", "fields", "moved")

    def __init__(self, fields: Fields, clock: _Clock) -> None:
        self.fields = fields
        self.clock = clock
        self.moved = False
        """Whether the smaller fields have been reset."""

    # Reset the smaller fields only on the first move.

    def _begin(self, beginning: datetime) -> None:
        if not self.moved:
            self.moved = True
            self.clock.set(beginning)

    def month(self) -> bool:
        clock = self.clock
        while clock.shown.month not in self.fields.months:
            self._begin(clock.shown.replace(day=1, hour=0, minute=0, second=0))
            shown = clock.shown
            # `month` counts from 1, so the very same sum is the next month counted from 0.
            year, month = divmod(shown.year * 12 + shown.month, 12)
            clock.set(shown.replace(year=year, month=month + 1))
            if clock.shown.month == 1:
                return False
        return True

    def day(self) -> bool:
        clock = self.clock
        while not self.fields.day_matches(clock.shown):
            self._begin(clock.shown.replace(hour=0, minute=0, second=0))
            clock.set(clock.shown + timedelta(days=1))
            hour = clock.shown.hour
            # A daylight saving transition at midnight gives 23:00 or 01:00, so adjust to the start of the day.
            if hour:  # there is no midnight on this day
                clock.move(clock.instant + (24 - hour if hour > 12 else -hour) * _HOUR)
            if clock.shown.day == 1:
                return False
        return True

    def hour(self) -> bool:
        clock = self.clock
        while clock.shown.hour not in self.fields.hours:
            self._begin(clock.shown.replace(minute=0, second=0))
            # Advance in absolute time so that a nonexistent local hour is skipped.
            clock.move(clock.instant + _HOUR)
            if clock.shown.hour == 0:
                return False
        return True

    def minute(self) -> bool:
        clock = self.clock
        while clock.shown.minute not in self.fields.minutes:
            if not self.moved:
                self.moved = True
                # Truncate the timestamp, as upstream does. `second` corrects for zones with sub-minute offsets.
                clock.move(clock.instant - clock.instant % _MINUTE)
            clock.move(clock.instant + _MINUTE)
            if clock.shown.minute == 0:
                return False
        return True

    def second(self) -> bool:
        """Advance to second 0. Return False if the other fields must be checked again."""
        clock = self.clock
        if clock.shown.second:
            self.moved = True
            clock.move(clock.instant + _MINUTE - clock.shown.second)
            return False
        return True
