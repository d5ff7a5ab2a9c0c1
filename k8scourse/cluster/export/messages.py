"""What kubectl writes to standard error, which `2>&1` puts into an export. Its errors tell which kinds are missing."""

from __future__ import annotations

import re
from collections.abc import Iterator

ANY_RESOURCE = "*"
"""Stands for the resource of an error that names none."""

_ERRORS = ("Error from server", "error: ", "Unable to connect to the server")
_FIRST_LINE = (
    # Windows PowerShell puts the program's name before the first message, and a report of several lines after it.
    r"kubectl(?:\.exe)? : (?s:.{0,4000}?)FullyQualifiedErrorId",
    r"[IWE]\d{4} \d\d:\d\d:\d\d\.",  # A line of kubectl's log, for example about throttling.
    "Warning: ",
    *_ERRORS,
)
_NEXT_LINE = r"\n(?![\s#{}\[\]]|-[\s-]|(?:apiVersion|items|kind|metadata):).+"
"""The rest of a long message, which a shell has wrapped."""
_MESSAGE = re.compile(rf"\n(?:{'|'.join(_FIRST_LINE)}).*(?:{_NEXT_LINE})*")
_ERROR = re.compile("|".join(_ERRORS))
_RESOURCE = re.compile(r'([a-z][a-z0-9.-]*)(?: "[^"]*")? is forbidden|\(get ([a-z][a-z0-9.-]*)\)')


def without_messages(text: str, failed: set[str]) -> str:
    """Replace kubectl's messages with empty lines, and add the resources that it could not read to *failed*."""

    def remove(message: re.Match[str]) -> str:
        failed.update(_failed_resources(" ".join(message[0].split())))
        return "\n" * message[0].count("\n")

    return _MESSAGE.sub(remove, f"\n{text}")[1:]


def _failed_resources(message: str) -> Iterator[str]:
    for error in _ERROR.split(message)[1:]:
        named = _RESOURCE.search(error)
        yield named[1] or named[2] if named else ANY_RESOURCE


def error_about(resource: str) -> str:
    """Return a line in which `without_messages` finds *resource*. Unlike the original, it names no user."""
    return "Error from server" if resource == ANY_RESOURCE else f"Error from server: {resource} is forbidden"
