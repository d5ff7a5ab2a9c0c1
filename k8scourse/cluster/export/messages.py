"""What kubectl writes to standard error, which `2>&1` puts into an export.

Its errors tell which kinds are missing. With `-v=6`, its log tells which lists it has read, and so which are empty.
"""

import re
from collections.abc import Iterator

ANY_RESOURCE = "*"
"""Stands for the resource of an error that names none."""

_ERRORS = ("Error from server", "error: ", "Unable to connect to the server")
_FIRST_LINE = (
    # Windows PowerShell puts the program's name before the first message, and a report of several lines after it.
    r"kubectl(?:\.exe)? : (?s:.{0,4000}?)FullyQualifiedErrorId",
    r"I\d{4} .*server response object: .*(?:\n(?:[ \t].*|\}, ?\{))*\n\}\]",
    r"[IWE]\d{4} \d\d:\d\d:\d\d\.",  # A line of kubectl's log, for example about throttling.
    "Warning: ",
    *_ERRORS,
)
_NEXT_LINE = r"\n(?![\s#{}\[\]]|-[\s-]|I\d{4} |(?:apiVersion|items|kind|metadata):).+"
"""The rest of a long message, which a shell has wrapped."""
_MESSAGE = re.compile(rf"\n(?:{'|'.join(_FIRST_LINE)}).*(?:{_NEXT_LINE})*")
_ERROR = re.compile("|".join(_ERRORS))
_RESOURCE = re.compile(r'([a-z][a-z0-9.-]*)(?: "[^"]*")? is forbidden|\(get ([a-z][a-z0-9.-]*)\)')
_LIST = re.compile(
    r"/(?:api/v1|apis/(?P<group>[a-z0-9.-]+)/v\w+)/(?:namespaces/(?P<namespace>[a-z0-9-]+)/)?(?P<plural>[a-z0-9]+)"
    r'(?:\?limit=\d+)?(?:"status=")?200OK'
)
"""A list without a selector in the log of any version of kubectl. It has no spaces, because a shell may wrap it."""

type Place = tuple[str, str]
"""A resource and a namespace, which is "" for the whole cluster."""


def without_messages(text: str, failed: set[str], read: set[Place]) -> str:
    """Replace kubectl's messages with empty lines. Add what it could not read to *failed*, and its lists to *read*."""

    def remove(message: re.Match[str]) -> str:
        words = message[0].split()
        failed.update(_failed_resources(" ".join(words)))
        for request in _LIST.finditer("".join(words)):
            read.add((".".join(filter(None, request.group("plural", "group"))), request["namespace"] or ""))
        return "\n" * message[0].count("\n")

    return _MESSAGE.sub(remove, f"\n{text}")[1:]


def _failed_resources(message: str) -> Iterator[str]:
    for error in _ERROR.split(message)[1:]:
        named = _RESOURCE.search(error)
        yield named[1] or named[2] if named else ANY_RESOURCE


def error_about(resource: str) -> str:
    """Return a line in which `without_messages` finds *resource*. Unlike the original, it names no user."""
    return "Error from server" if resource == ANY_RESOURCE else f"Error from server: {resource} is forbidden"


def log_line_about(place: Place) -> str:
    """Return a line in which `without_messages` finds *place*. Unlike the original, it names no server."""
    resource, namespace = place
    plural, _, group = resource.partition(".")
    root = f"/apis/{group}/v1" if group else "/api/v1"
    scope = f"/namespaces/{namespace}" if namespace else ""
    return f"I0101 00:00:00.000000 GET {root}{scope}/{plural} 200 OK"
