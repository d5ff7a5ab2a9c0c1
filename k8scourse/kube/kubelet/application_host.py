"""Gives an application the variables, files and network of its container, and collects what it writes."""

import re
import shlex
from contextlib import suppress
from functools import cached_property
from itertools import pairwise
from posixpath import dirname
from string import Template
from typing import TYPE_CHECKING

from k8scourse.kube.component_helpers.http_messages import Effect
from k8scourse.kube.component_helpers.turns import Turn
from k8scourse.kube.kubelet.pod_network import connection_outcome, reply_of
from k8scourse.kube.kubelet.runtime import Target
from k8scourse.kube.machinery.objects import key_of
from k8scourse.kube.networking.request_trace import RequestTrace
from k8scourse.kube.shell.filesystem import NOT_FOUND, file_error
from k8scourse.kube.shell.limits import ScriptLimitError
from k8scourse.kube.shell.machine import OPEN, Machine
from k8scourse.kube.shell.network_programs import connection_error
from k8scourse.kube.shell.words import UnsupportedScriptError
from k8scourse.simulation.journal import Reason

if TYPE_CHECKING:
    from k8scourse.kube.kubelet.processes import Processes

LIST_SUFFIX = ".list"


class ContainerHost:
    """Implements `images.application.Host` for one request, or one turn of a worker. Methods raise OSError.

    It changes nothing in the cluster. Writes are added to *effects*.
    """

    def __init__(self, processes: Processes, target: Target, effects: list[Effect], turn: Turn | None = None) -> None:
        self._processes = processes
        self._target = target
        self._turn = turn
        self.effects = effects
        self.failure: Reason | None = None
        """Why the latest of the application's own requests failed."""
        self.is_constant = True
        """Whether neither files nor the network have been used."""
        self._variables: dict[str, str] | None = None

    @property
    def variables(self) -> dict[str, str]:
        """The container's environment variables."""
        if self._variables is None:
            self._variables = self._processes.variables(*self._target)
        return self._variables

    @cached_property
    def machine(self) -> Machine:
        """A private copy of the container's files and permissions."""
        self.is_constant = False
        return self._processes.server_machine(*self._target)

    def list_files(self, directory: str) -> list[str]:
        """Return the sorted names in a directory."""
        self._require_directory(directory)
        return self.machine.listdir(directory)

    def read_file(self, path: str) -> str:
        """Return the text of a file."""
        try:
            return self.machine.read_file(self.machine.path(path))
        except UnsupportedScriptError, ScriptLimitError:
            raise file_error("reading this file is not simulated", path) from None

    def write_file(self, path: str, text: str) -> None:
        """Create or replace a file."""
        path = self.machine.path(path)
        self._require_directory(dirname(path))
        try:
            self.machine.write_file(path, text)
        except UnsupportedScriptError, ScriptLimitError:
            raise file_error("writing this file is not simulated", path) from None
        self.add_effect(text, path)

    def _require_directory(self, path: str) -> None:
        path = self.machine.path(path)
        # A hostPath volume in one of the node's system directories may have no entry among the files.
        mount_paths = [mount["mountPath"].rstrip("/") for mount in self._target[1].get("volumeMounts") or ()]
        if not self.machine.files.is_directory(path) and path not in mount_paths:
            raise file_error(NOT_FOUND, path)

    def fetch(self, url: str) -> tuple[int, str]:
        """Send a GET request from the Pod, and return the status and the body."""
        # In the simulator, a fragment could set the method.
        reply = reply_of(self._connect(url.partition("#")[0]), self._processes.servers)
        if reply.code is None or reply.missing or reply.is_placeholder:
            raise ConnectionError("the response of this server is not simulated")
        self.effects.extend(reply.effects)
        return reply.code, reply.page

    def redis(self, host: str, port: int, password: str, *, sends_hello: bool = False) -> RedisLists:
        """Connect to a Redis server. Raises PermissionError if it rejects *password*.

        A server that needs no password rejects one in the command AUTH, but accepts any in HELLO.
        """
        trace = self._connect(f"tcp://{host}:{port}")
        target = self._processes.running(*trace.server) if trace.server else None
        program = self._processes.image(target[1]).server if target else None
        if target is None or program is None or program.command != ("redis-server",):
            raise ConnectionError("only the image redis is simulated as a Redis server")
        server = ContainerHost(self._processes, target, self.effects)
        required = _redis_password(self._processes.argv(*target), server)
        if required and not password:
            raise PermissionError("NOAUTH Authentication required.")
        if password and not required and not sends_hello:
            raise PermissionError(
                "ERR AUTH <password> called without any password configured for the default user. "
                "Are you sure your configuration is correct?"
            )
        if required and password != required:
            raise PermissionError("WRONGPASS invalid username-password pair or user is disabled.")
        return RedisLists(server)

    def _connect(self, url: str) -> RequestTrace:
        self.is_constant = False
        pod, _, runtime, state = self._target
        try:
            trace = self._processes.network(pod, runtime, state).trace(url, self._turn)
        except ValueError:
            raise ConnectionError("invalid address") from None
        self.failure = trace.why
        if connection_outcome(trace) != OPEN:
            raise ConnectionError(connection_error(reply_of(trace, self._processes.servers)))
        return trace

    def log(self, line: str) -> None:
        """Write a line to the container's log."""
        self.add_effect(f"{line}\n")

    def add_effect(self, text: str, path: str = "", *, appends: bool = False) -> None:
        """Record a write to this container."""
        pod, container, runtime, _ = self._target
        self.effects.append(Effect(key_of(pod), runtime.uid, container["name"], text, path, appends))


def list_path(name: str) -> str:
    """Return the file in which a Redis container keeps a list."""
    return f"/data/{name}{LIST_SUFFIX}"


class RedisLists:
    """The lists of a Redis container. Each is a file in /data, so it outlives the container only on a volume."""

    def __init__(self, server: ContainerHost) -> None:
        self._server = server

    def push(self, name: str, value: str) -> None:
        """Add a line of text to the end of a list."""
        self._write(name, f"{value}\n", appends=True)

    def pop(self, name: str) -> str | None:
        """Remove and return the first value, or return None if the list is empty."""
        first, separator, rest = self._read(name).partition("\n")
        if not separator:
            return None
        self._write(name, rest, appends=False)
        return first

    def length(self, name: str) -> int:
        """Return the number of values in a list."""
        return self._read(name).count("\n")

    def values(self, name: str) -> list[str]:
        """Return all values of a list."""
        return self._read(name).splitlines()

    def run(self, command: str, name: str, *arguments: str) -> str:
        """Run one of redis-cli's list commands, and return its output."""
        values = self.values(name)
        match command:
            case "llen":
                return str(len(values))
            case "lrange":
                first, last = map(int, arguments)
                return "\n".join(values[first : None if last == -1 else last + 1])
            case "lpush":
                return self._replace(name, [*reversed(arguments), *values])
            case "rpush":
                return self._replace(name, [*values, *arguments])
            case "lpop":
                return self.pop(name) or ""
            case "rpop":
                self._replace(name, values[:-1])
                return "".join(values[-1:])
        self._replace(name, [])  # DEL prints the number of keys that it has removed.
        return "1" if values else "0"

    def _replace(self, name: str, values: list[str]) -> str:
        """Store a list, and return its length."""
        self._write(name, "".join(f"{value}\n" for value in values), appends=False)
        return str(len(values))

    def _read(self, name: str) -> str:
        return self._server.machine.files.get(list_path(name), "")

    def _write(self, name: str, text: str, *, appends: bool) -> None:
        path = list_path(name)
        machine = self._server.machine
        # Without a mount, the runtime provides a writable directory because the image declares a VOLUME.
        if machine.disk_of(path).path != "/" and machine.write_error(path):
            raise ConnectionError("MISCONF Redis is unable to persist to disk")
        try:
            machine.files.write(path, text, append=appends)
        except ScriptLimitError:
            raise ConnectionError("a list of this length is not simulated") from None
        self._server.add_effect(text, path, appends=appends)


def _redis_password(argv: list[str], server: ContainerHost) -> str:
    """Return the password on a Redis server's command line or in its configuration file, or ""."""
    if len(argv) == 3 and argv[0].endswith("sh"):
        with suppress(ValueError):
            argv = [Template(word).safe_substitute(server.variables) for word in shlex.split(argv[2])]
    for option, value in pairwise(argv):
        if option == "--requirepass":
            return value
    for word in argv:
        if word.endswith(".conf") and (line := re.search(r"^requirepass (.*)", server.read_file(word), re.MULTILINE)):
            return line[1].strip().strip("\"'")
    return ""
