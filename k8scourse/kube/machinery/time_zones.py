"""Loads IANA time zones, rejecting the same names as Go's time.LoadLocation."""

import re
from datetime import UTC, tzinfo
from functools import lru_cache

from k8scourse.errors import K8sCourseError

# Entries in the zoneinfo directory that are not time zones.
_NOT_A_ZONE = ("posix", "posixrules", "right", "leapseconds", "localtime")
# zoneinfo turns a name into a path and into a module name, so drive letters, backslashes and dots must not reach it.
_ZONE_NAME = re.compile(r"[A-Za-z][\w+-]*(/[A-Za-z][\w+-]*){0,2}", re.ASCII)


class TimeZoneError(K8sCourseError, ValueError):
    """Raised, with Go's message, for an invalid time zone name."""


@lru_cache(maxsize=256)
def load_time_zone(name: str) -> tzinfo:
    """Return the time zone *name*. As on nodes, "" and "Local" mean UTC. Raises TimeZoneError."""
    if name in ("", "UTC", "Local"):
        return UTC
    # Prevent path traversal.
    if name.startswith(("/", "\\")) or ".." in name:
        raise TimeZoneError("time: invalid location name")
    if not _ZONE_NAME.fullmatch(name) or name.split("/")[0] in _NOT_A_ZONE:
        raise TimeZoneError(f"unknown time zone {name}")
    from zoneinfo import ZoneInfo  # imported lazily because it reads the interpreter's configuration

    try:
        return ZoneInfo(name)
    except (KeyError, ValueError, OSError) as error:
        raise TimeZoneError(f"unknown time zone {name}") from error
