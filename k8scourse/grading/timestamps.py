"""The one parser for deadlines, extensions and submission times. Submission times are kept in UTC, to the second."""

from __future__ import annotations

import re
from datetime import UTC, datetime, timedelta, timezone, tzinfo
from typing import Any

_MONTHS = ("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec")
_WORDS = re.compile(r"[A-Za-z]+|\d+")
_NUMBERS = re.compile(
    r"(\d{4})-(\d\d)-(\d\d)(?:[ T](\d\d):(\d\d)(?::(\d\d)(?:[.,]\d+)?)?)?(?: ?(Z|UTC|GMT|[+-]\d\d:?\d\d))?"
)


def format_timestamp(moment: datetime) -> str:
    """Format a datetime in UTC, such as 2026-11-02T08:30:00Z."""
    # Unlike strftime, isoformat pads a year below 1000 on every platform.
    return moment.astimezone(UTC).isoformat(timespec="seconds").replace("+00:00", "Z")


def parse_time(text: str, zone: tzinfo, *, is_deadline: bool = False) -> datetime:
    """Parse a deadline, an extension or a submission time.

    Args:
        text: A time such as 2026-11-02 08:30, optionally with seconds and a zone, or only a date.
        zone: The course's time zone, which applies unless the text names one.
        is_deadline: Whether to return the last second of the day or minute that the text names, and not the first.

    Raises:
        ValueError: If the text is not such a time.
    """
    found = _NUMBERS.fullmatch(text.strip())
    if found is None:
        raise ValueError(f"{text!a} is not a time")
    defaults = (0, 0, 0, 23, 59, 59) if is_deadline else (0,) * 6
    numbers = (int(part or default) for part, default in zip(found.groups()[:6], defaults, strict=True))
    year, month, day, hour, minute, second = numbers
    return datetime(year, month, day, hour, minute, second, tzinfo=_zone(found[7], zone))


def normalize_timestamp(value: Any, zone: tzinfo = UTC) -> str:
    """Normalize a submission time to UTC, or return "" if it is invalid. *zone* is the default time zone."""
    try:
        moment = parse_time(str(value), zone)
        return format_timestamp(moment) if 1 < moment.year < 9999 else ""  # Other years overflow in some zones.
    except ValueError, OverflowError:
        return ""


def _zone(text: str | None, otherwise: tzinfo) -> tzinfo:
    if not text:
        return otherwise
    if text[0] not in "+-":
        return UTC
    digits = text[1:].replace(":", "")
    offset = timedelta(hours=int(digits[:2]), minutes=int(digits[2:]))
    return timezone(-offset if text[0] == "-" else offset)


def parse_english_timestamp(text: str, zone: tzinfo) -> str:
    """Normalize an English timestamp to UTC, or return "" if it is invalid.

    Accepts "Wednesday, 23 September 2026, 9:00 PM" and the month-first equivalent.
    """
    found = _WORDS.findall(text)
    month = next((_MONTHS.index(word[:3].lower()) + 1 for word in found if word[:3].lower() in _MONTHS), 0)
    numbers = [int(word) for word in found if word.isdigit()]
    if not month or len(numbers) < 4:
        return ""
    day, year, hour, minute = numbers[:4]
    if found[-1].upper() in ("AM", "PM"):
        hour = hour % 12 + (12 if found[-1].upper() == "PM" else 0)
    return normalize_timestamp(f"{year:04}-{month:02}-{day:02} {hour:02}:{minute:02}", zone)
