"""The interface for an image whose program is Python code that ships with the simulator.

The code keeps no state, so forks share it. Code from an image's own files never runs.

Tracing a request runs the handler, but returns its log lines and file writes as data, so looking changes nothing. A
client that really sends the request then calls `Processes.deliver`. KEDA and `redis-cli` read the same lists through
the service `RedisServers`.
"""

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from posixpath import basename
from typing import NamedTuple, Protocol

from k8scourse.kube.component_helpers.http_messages import HttpRequest, HttpResponse
from k8scourse.kube.shell.language_runtimes import lacks_module
from k8scourse.kube.shell.machine import Machine
from k8scourse.kube.shell.paths import absolute

_NEUTRAL_OPTIONS = ("-u", "-B", "-O")


class Lists(Protocol):
    """The lists of a Redis server."""

    def push(self, name: str, value: str) -> None: ...
    def pop(self, name: str) -> str | None: ...
    def length(self, name: str) -> int: ...
    def values(self, name: str) -> list[str]: ...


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
    finish: Callable[[Host, str], int]
    """Returns 0, or the seconds after which it must be tried again."""


class Launch(NamedTuple):
    """What an application does with one command line and environment."""

    port: int
    startup_seconds: int
    memory: int
    """The bytes that it uses while it runs."""
    handle: Callable[[HttpRequest, Host], HttpResponse]
    worker: Worker | None
    starting_message: str
    listening_message: str
    stopping_message: str
    data_directory: str = ""
    """Where it keeps its files, if it has any."""


class Exit(NamedTuple):
    """The exit code and the log of an application that refuses to start, or that has done its job."""

    code: int
    message: str


class Job(NamedTuple):
    """An application that does one thing and exits."""

    run: Callable[[Host], int]
    """Returns the exit code."""


@dataclass(frozen=True, eq=False, repr=False)
class Application:
    """A Python package whose code the simulator can call. `python -m PACKAGE` starts it."""

    name: str
    package: str
    source: Mapping[str, str]
    """Its files, beginning with the package's name. A container runs the application only if it has exactly these."""
    libraries: Sequence[str]
    """The modules that it imports from outside the standard library."""
    create: Callable[[Sequence[str], Mapping[str, str]], Launch | Job | Exit]
    """Takes the arguments and the variables."""

    def launch(self, argv: Sequence[str], variables: Mapping[str, str]) -> Launch | Job | Exit | None:
        """Return what a command line does if the files are in place, or None if it starts another program."""
        match _python_arguments(argv):
            case ["-m", self.package, *arguments]:
                return self.create(arguments, variables)
        return None

    def directory_in(self, machine: Machine) -> str | None:
        """Return the directory in which Python finds the package, or None."""
        for entry in (".", *machine.variables.get("PYTHONPATH", "").split(":")):
            directory = absolute(entry or ".", machine.directory).rstrip("/")
            if machine.files.is_directory(f"{directory}/{self.package}"):
                return directory
        return None

    def import_error(self, argv: Sequence[str], machine: Machine) -> Exit | None:
        """Return how Python fails before the application starts, if it certainly does. Tracebacks are shortened."""
        match _python_arguments(argv):
            case ["-m", self.package, *_]:
                return self._missing_module(argv[0], machine)
            case [script, *_] if self._is_entry_point(absolute(script, machine.directory), machine):
                return _traceback("ImportError: attempted relative import with no known parent package")
        return None

    def _is_entry_point(self, path: str, machine: Machine) -> bool:
        text = machine.files.get(path, "") or machine.files.get(f"{path}/__main__.py", "")
        return text in (self.source[f"{self.package}/{name}.py"] for name in ("__main__", "app"))

    def _missing_module(self, python: str, machine: Machine) -> Exit | None:
        directory = self.directory_in(machine)
        if directory is None:
            is_certain = lacks_module(machine, self.package, machine.directory, has_exact_name=True)
            return Exit(1, f"{python}: No module named {self.package}") if is_certain else None
        for path in self.source:
            is_missing = f"{directory}/{path}" not in machine.files and not machine.may_hide(f"{directory}/{path}")
            if is_missing and path.endswith(".py") and not basename(path).startswith("__"):
                return _traceback(f"ModuleNotFoundError: No module named '{path[:-3].replace('/', '.')}'")
        for library in self.libraries:
            if lacks_module(machine, library, machine.directory, has_exact_name=True):
                return _traceback(f"ModuleNotFoundError: No module named '{library}'")
        return None

    def changed_files(self, machine: Machine) -> list[str]:
        """Return the source files that are missing or different in a container."""
        directory = self.directory_in(machine) or ""
        changed = []
        for path, text in self.source.items():
            if machine.files.get(f"{directory}/{path}", "").replace("\r\n", "\n") != text:
                changed.append(path)
        return changed


def _python_arguments(argv: Sequence[str]) -> list[str]:
    """Return the arguments of a Python interpreter, or none if the command is another program."""
    if not argv or not re.fullmatch(r"python[\d.]*", basename(argv[0])):
        return []
    return [word for word in argv[1:] if word not in _NEUTRAL_OPTIONS]


def _traceback(error: str) -> Exit:
    return Exit(1, f"Traceback (most recent call last):\n  ...\n{error}")
