"""The interface for an image whose program is Python code that ships with the simulator.

The code keeps no state, so forks share it. Code from an image's own files never runs.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import NamedTuple, Protocol

from k8scourse.kube.component_helpers.http_messages import HttpRequest, HttpResponse


class Lists(Protocol):
    """The lists of a Redis server."""

    def push(self, name: str, value: str) -> None: ...
    def pop(self, name: str) -> str | None: ...
    def length(self, name: str) -> int: ...


class Host(Protocol):
    """A container as its application sees it. `kubelet/application_host.py` implements and describes the methods."""

    @property
    def variables(self) -> Mapping[str, str]: ...
    def list_files(self, directory: str) -> list[str]: ...
    def read_file(self, path: str) -> str: ...
    def write_file(self, path: str, text: str) -> None: ...
    def fetch(self, url: str) -> tuple[int, str]: ...
    def redis(self, host: str, port: int, password: str) -> Lists: ...
    def log(self, line: str) -> None: ...


class Worker(NamedTuple):
    """A loop that processes one item at a time. After SIGTERM, it completes its item and exits."""

    take: Callable[[Host], tuple[str | None, int]]
    """Returns an item or None, and the seconds until the next turn. With 0, it waits for something to change."""
    finish: Callable[[Host, str], None]


class Launch(NamedTuple):
    """What an application does with one command line and environment."""

    port: int
    startup_seconds: int
    handle: Callable[[HttpRequest, Host], HttpResponse]
    worker: Worker | None
    starting_message: str
    listening_message: str
    stopping_message: str


class LaunchError(NamedTuple):
    """The exit code and the message of an application that refuses to start."""

    code: int
    message: str


@dataclass(frozen=True, eq=False, repr=False)
class Application:
    """A program whose code the simulator can call."""

    name: str
    source: Mapping[str, str]
    """Its files, relative to the working directory. A container runs the application only if it has exactly these."""
    launch: Callable[[Sequence[str], Mapping[str, str]], Launch | LaunchError | None]
    """Takes a command line and the variables. Returns None if the command starts another program."""

    def changed_files(self, files: Mapping[str, str], directory: str) -> list[str]:
        """Return the source files that are missing or different in a *directory* of *files*."""
        changed = []
        for path, text in self.source.items():
            if files.get(f"{directory.rstrip('/')}/{path}", "").replace("\r\n", "\n") != text:
                changed.append(path)
        return changed
