"""The one parser for deadlines, extensions and submission times. Submission times are kept in UTC, to the second."""

import re
from collections.abc import Mapping
from datetime import UTC, datetime, timedelta, timezone, tzinfo
from typing import Any

_MONTH_NAMES = (
    *("january", "february", "march", "april", "may", "june"),
    *("july", "august", "september", "october", "november", "december"),
)
_MONTHS = tuple(name[:3] for name in _MONTH_NAMES)
_WORDS = re.compile(r"[A-Za-z]+|\d+")
_MONTH = rf"(?P<month>(?:{'|'.join(_MONTH_NAMES)}|sept|{'|'.join(_MONTHS)}))\.?"
_DAY = r"(?P<day>\d\d?)(?:st|nd|rd|th|\.)?"
_DATES = (
    r"(?P<year>\d{4})[-/.](?P<month>\d\d?)[-/.](?P<day>\d\d?)",
    r"(?P<day>\d\d?)\. ?(?P<month>\d\d?)\. ?(?P<year>\d{4})",
    r"(?P<first>\d\d?)[-/](?P<second>\d\d?)[-/](?P<year>\d{4})",
    rf"{_DAY}[- /]{_MONTH},?[- /](?P<year>\d{{4}})",
    rf"{_MONTH} {_DAY},? (?P<year>\d{{4}})",
)
"""The forms that spreadsheets write. None has a year of two digits, which could also be the day."""
_WEEKDAY = r"(?:(?:mon|tue|wed|thu|fri|sat|sun)[a-z]*,? )?"
_TIME = (
    r"(?:(?:T|,? |,? at )(?P<hour>\d\d?):(?P<minute>\d\d)(?::(?P<seconds>\d\d)(?:[.,]\d+)?)?(?: ?(?P<half>[AP])M)?)?"
    r"(?: ?(?P<zone>Z|UTC|GMT|[+-]\d\d:?\d\d))?"
)


def format_timestamp(moment: datetime) -> str:
    """Format a datetime in UTC, such as 2026-11-02T08:30:00Z."""
    # Unlike strftime, isoformat pads a year below 1000 on every platform.
    return moment.astimezone(UTC).isoformat(timespec="seconds").replace("+00:00", "Z")


def parse_time(text: str, zone: tzinfo, *, is_deadline: bool = False) -> datetime:
    """Parse a deadline, an extension or a submission time.

    Args:
        text: A time such as 2026-11-02 08:30, optionally with seconds and a zone, or only a date. The date can have any
            form that leaves no doubt, such as 2 Nov 2026 or 25/11/2026.
        zone: The course's time zone, which applies unless the text names one.
        is_deadline: Whether to return the last second of the day or minute that the text names, and not the first.

    Raises:
        ValueError: If the text is not such a time.
    """
    spaced = " ".join(text.split())
    matches = (re.fullmatch(_WEEKDAY + date + _TIME, spaced, re.IGNORECASE | re.ASCII) for date in _DATES)
    match = next(filter(None, matches), None)
    if match is None:
        raise ValueError(f"{text!a} is not a time")
    parts = match.groupdict()
    month, day = _month_and_day(parts, text)
    defaults = {"hour": 23, "minute": 59, "seconds": 59} if is_deadline else {}
    hour, minute, second = (int(parts[name] or defaults.get(name, 0)) for name in ("hour", "minute", "seconds"))
    if parts["half"] and hour <= 12:
        hour = hour % 12 + (12 if parts["half"].upper() == "P" else 0)
    return datetime(int(parts["year"]), month, day, hour, minute, second, tzinfo=_zone(parts["zone"], zone))


def _month_and_day(parts: Mapping[str, str], text: str) -> tuple[int, int]:
    if "month" in parts:
        month = parts["month"]
        return int(month) if month.isdigit() else _MONTHS.index(month[:3].lower()) + 1, int(parts["day"])
    month, day = sorted((int(parts["first"]), int(parts["second"])))
    if month < day <= 12:
        raise ValueError(f"{text!a} can have the day or the month first")
    return month, day


def normalize_timestamp(value: Any, zone: tzinfo = UTC) -> str:
    """Normalize a submission time to UTC, or return "" if it is invalid. *zone* is the default time zone."""
    try:
        moment = parse_time(str(value), zone)
        return format_timestamp(moment) if 1 < moment.year < 9999 else ""  # Other years overflow in some zones.
    except ValueError, OverflowError:
        return ""


def is_surely_before(submitted: str, moment: str, zone: tzinfo) -> bool:
    """Return whether work came before a *moment*. Both times are normalized, and *submitted* is empty if unknown.

    A time without seconds, as Moodle gives it, stands for its whole minute, and a date alone for its whole day.
    """
    if not "" < submitted < moment:
        return False
    start = datetime.fromisoformat(submitted).astimezone(zone)
    if start.second:
        return True
    is_date = not (start.hour or start.minute)
    end = start + timedelta(days=1) if is_date else start.astimezone(UTC) + timedelta(minutes=1)
    return format_timestamp(end) <= moment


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
