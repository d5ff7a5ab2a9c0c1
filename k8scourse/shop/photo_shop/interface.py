"""What the shop needs from the place where it runs."""

from collections.abc import Mapping
from typing import NamedTuple, Protocol

TEXT = "text/plain; charset=utf-8"


class Request(NamedTuple):
    """An HTTP request. Header names are lowercase."""

    method: str
    path: str
    headers: Mapping[str, str]
    body: str


class Response(NamedTuple):
    """An HTTP response."""

    status: int
    body: str
    content_type: str = TEXT
    headers: tuple[tuple[str, str], ...] = ()


class Lists(Protocol):
    """The lists of a Redis server. Methods raise PermissionError for a wrong password, or another OSError."""

    def push(self, name: str, value: str) -> None:
        """Add a line of text to the end of a list."""
        ...

    def pop(self, name: str) -> str | None:
        """Remove and return the first value, or return None if the list is empty."""
        ...

    def length(self, name: str) -> int:
        """Return the number of values in a list."""
        ...


class Environment(Protocol):
    """Variables, files, the network and the log. Methods raise OSError."""

    @property
    def variables(self) -> Mapping[str, str]:
        """The environment variables."""
        ...

    def list_files(self, directory: str) -> list[str]:
        """Return the sorted names in a directory."""
        ...

    def read_file(self, path: str) -> str:
        """Return the text of a file."""
        ...

    def write_file(self, path: str, text: str) -> None:
        """Create or replace a file."""
        ...

    def fetch(self, url: str) -> tuple[int, str]:
        """Send a GET request, and return the status and the body."""
        ...

    def redis(self, host: str, port: int, password: str) -> Lists:
        """Return the lists of a Redis server."""
        ...

    def log(self, line: str) -> None:
        """Write a line to the log."""
        ...


class ShopFailure(Exception):
    """A failure whose message tells the operator what to repair. The shop always catches and logs it."""


def cause_of(error: OSError) -> str:
    """Return the message of an error without its number."""
    return error.strerror or str(error)
