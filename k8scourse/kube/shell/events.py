"""The events that a simulated process yields.

A process is a generator, so it can wait for time or for the user without a thread. Its driver answers a request by
setting the request's attributes before it resumes the generator.
"""

from collections.abc import Callable, Generator
from dataclasses import dataclass
from typing import Any, NamedTuple

INTERRUPTED = 130
"""The exit code after Ctrl-C."""


class Interrupted(Exception):
    """Unwinds the foreground command after Ctrl-C."""


class Write(NamedTuple):
    """Text for standard output or standard error."""

    text: str
    is_error: bool = False


class InfiniteLoop:
    """The process enters a loop that it never leaves."""


class Completion(NamedTuple):
    """The possible replacements for the end of a line, from the index `start`."""

    start: int
    candidates: list[str]


class Forwarding(NamedTuple):
    """Local ports that lead to a Pod."""

    pod: dict[str, Any]
    ports: tuple[int, ...]


@dataclass(kw_only=True)
class Request:
    """An event that blocks the process."""

    interrupted: bool = False

    def send(self) -> Events:
        """Yield this request. Raises Interrupted if the user pressed Ctrl-C instead of answering it."""
        yield self
        if self.interrupted:
            raise Interrupted


@dataclass
class Wait(Request):
    """A request to advance the clock to `until`, in nanoseconds. The process may be resumed earlier."""

    until: int
    watches: bool = False
    """Whether the process must be resumed whenever the cluster may have changed."""
    forwarding: Forwarding | None = None
    """What the process keeps open, if it does nothing else until it loses that."""


@dataclass
class Pause(Request):
    """A chance to press Ctrl-C during a long computation. A driver without a user ignores it."""

    is_optional: bool = False
    """Whether a terminal may ignore it too, as it does unless it counts the simulation's steps."""


@dataclass
class ReadLine(Request):
    """A request for a line from the terminal. `line` stays None at the end of the input."""

    prompt: str = ""
    complete: Callable[[str], Completion] | None = None
    line: str | None = None


@dataclass
class EditRequest(Request):
    """A request to open `text` in an editor. `saved` stays None if the user cancels."""

    name: str
    text: str
    saved: str | None = None
    program: str = ""
    """The editor that the user has named, if any."""


Event = Write | InfiniteLoop | Request
Events = Generator[Event]
Process = Generator[Event, None, int]
"""A generator of events that returns an exit code."""
