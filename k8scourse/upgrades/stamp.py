"""The format version of stored data. It is the key `format` in one JSON file of each folder or archive."""

import json
from typing import Any

from k8scourse.errors import K8sCourseError

FORMAT = 1
"""The version that this release writes. Releases up to 0.8.0 wrote none."""
STAMP = {"format": FORMAT}

NEWER_RELEASE = "was written by a newer release of k8scourse"


class NewerDataError(K8sCourseError, OSError):
    """A folder or an archive is from a newer release, and is left untouched.

    It is an OSError, because every command and every page already reports the files that it cannot open.
    """


def parse_stamped(content: bytes) -> dict[str, Any]:
    """Return the content of the file that has a stamp, which may be hostile. A damaged file counts as empty."""
    try:
        data = json.loads(content)
    except ValueError, RecursionError:
        return {}
    return data if isinstance(data, dict) else {}


def format_of(data: dict[str, Any]) -> int:
    """Return the version in the result of `parse_stamped`, or 0 if it has none."""
    version = data.get("format")
    return version if type(version) is int else 0


def refuse_newer(data: dict[str, Any], subject: str) -> None:
    """Raise NewerDataError about *subject* if the result of `parse_stamped` is from a newer release."""
    if format_of(data) > FORMAT:
        raise NewerDataError(f"{subject} {NEWER_RELEASE}; update your installation to open it")
