"""The state of a shell: variables, parameters, functions, aliases and options."""

import copy
from abc import abstractmethod
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Self

from k8scourse.kube.shell.events import Events, Write
from k8scourse.kube.shell.expansion import Expander
from k8scourse.kube.shell.kernel import Kernel
from k8scourse.kube.shell.limits import MAX_DEPTH, ScriptLimitError, join
from k8scourse.kube.shell.machine import FOREVER, SECOND, Machine
from k8scourse.kube.shell.words import ShellError, UnsupportedScriptError

_OTHER_PID = 99
"""The process ID of every shell that is not the first process of a container."""
_UNSIMULATED_VARIABLES = frozenset({"LINENO", "PPID"})
_BASH_VARIABLES = frozenset(
    {"BASH_REMATCH", "BASH_VERSION", "BASHPID", "EPOCHSECONDS", "EUID", "PIPESTATUS", "SECONDS", "UID"}
)


class Exit(Exception):
    """Ends the current shell or subshell."""


class Return(Exception):
    """Ends the current function or sourced script."""


class LoopControl(Exception):
    """Implements `break` and `continue`."""

    def __init__(self, keyword: str, levels: int) -> None:
        self.keyword, self.levels = keyword, levels


class ShellState(Expander):
    """The part of a shell that builtins use."""

    def __init__(self, machine: Machine, kernel: Kernel) -> None:
        self.machine = machine
        self.kernel = kernel
        self.code = 0
        self.depth = 0
        self.parameters = [kernel.shell_name]
        self.options = set()
        self.functions: dict[str, object] = {}
        self.aliases: dict[str, str] = {}
        self.unexported: set[str] = set()
        self.read_only: frozenset[str] = frozenset()
        self.shadowed: dict[str, str | None] | None = None
        """The previous values of the current function's local variables, or None outside a function."""
        self.script_path = ""
        """The file that is being run or sourced, if any."""
        self.exit_trap = ""
        self.is_main = False
        """Whether this shell is the container's main process, which receives SIGTERM."""
        self.replaces_main = False
        """Whether the next program becomes the main process, as after `exec`."""
        self._random = 1

    @abstractmethod
    def evaluate(self, script: str) -> Events:
        """Run a script in this shell."""

    @abstractmethod
    def call(self, argv: list[str]) -> Events:
        """Run a builtin, script or program."""

    @abstractmethod
    def until_exit(self, events: Events) -> Events:
        """Run *events* as the entire life of this shell."""

    def note_script(self) -> None:
        """Record that the present command runs what it reads."""
        if self.machine.process is not None:
            self.machine.process.runs = True

    def subshell(self) -> Self:
        """Return a copy that shares only the files and the kernel."""
        self.machine.budget.spend((len(self.machine.variables) + len(self.functions) + len(self.aliases)) / 500)
        child = copy.copy(self)
        child.machine = copy.copy(self.machine)
        child.machine.variables = dict(self.machine.variables)
        child.options, child.unexported = set(self.options), set(self.unexported)
        child.functions, child.aliases = dict(self.functions), dict(self.aliases)
        child.shadowed, child.exit_trap = None, ""
        child.is_main = False
        return child

    @property
    def next_trap(self) -> int:
        """The elapsed time at which SIGTERM triggers a trap of this shell, or FOREVER."""
        is_trapped = self.is_main and self.kernel.sigterm_trap and not self.kernel.is_sigterm_delivered
        return self.machine.sigterm_at if is_trapped else FOREVER

    def run_sigterm_trap(self) -> Events:
        """Run the trap for SIGTERM, and then restore the exit code."""
        code = self.code
        self.kernel.is_sigterm_delivered = True
        yield from self.evaluate(self.kernel.sigterm_trap or "")
        self.code = code

    def wait_for(self, child: Self, events: Events) -> Events:
        """Run *events* in the subshell *child*, and take over its exit code and unread input."""
        yield from child.until_exit(events)
        self.code, self.machine.input = child.code, child.machine.input
        self.machine.reads_clock |= child.machine.reads_clock
        self.machine.lacks = child.machine.lacks

    @contextmanager
    def nested(self) -> Iterator[None]:
        """Count one level of recursion. Raises ScriptLimitError before Python's stack overflows."""
        if self.depth >= MAX_DEPTH:
            raise ScriptLimitError("nesting limit exceeded; check for infinite recursion")
        self.depth += 1
        try:
            yield
        finally:
            self.depth -= 1

    @property
    def environment(self) -> dict[str, str]:
        """The exported variables."""
        variables = {name: value for name, value in self.machine.variables.items() if name not in self.unexported}
        return {**variables, "PWD": self.machine.directory} if "PWD" in variables else variables

    def lookup(self, name: str) -> str | None:
        if name == "PWD":
            return self.machine.directory
        if name in self.machine.variables:
            return self.machine.variables[name]
        if name.isdecimal():
            return self.parameters[int(name)] if int(name) < len(self.parameters) else None
        if name in ("@", "*"):
            return join(self.parameters[1:], " ")
        if name == "BASH_SOURCE" and "posix" not in self.options:
            return self.script_path or None
        if name in _UNSIMULATED_VARIABLES or (name in _BASH_VARIABLES and "posix" not in self.options):
            raise UnsupportedScriptError(f"the variable {name}")
        if name == "RANDOM" and not self.is_dash:
            # Seeded by the host name and the time, so that Pods differ but runs are reproducible.
            self.machine.reads_clock = True
            seed = sum(map(ord, self.machine.hostname)) + (self.machine.now + self.kernel.elapsed) // SECOND
            self._random = (self._random + seed) * 48271 % (2**31 - 1)
            return str(self._random % 32768)
        pid = 1 if name == "$" and self.machine.is_main and not self.machine.processes()[1:] else _OTHER_PID
        special = {"?": self.code, "#": len(self.parameters) - 1, "$": pid, "!": self.kernel.last_pid}
        return str(special[name]) if name in special else None

    def assign(self, name: str, value: str) -> None:
        if name in self.read_only:
            raise ShellError(f"{name}: {'is read only' if 'posix' in self.options else 'readonly variable'}")
        if name not in self.machine.variables and "a" not in self.options:
            self.unexported.add(name)
        self.machine.variables[name] = value

    def restore(self, values: dict[str, str | None]) -> None:
        """Reset variables to earlier values. None unsets a variable."""
        for name, value in values.items():
            if value is None:
                self.machine.variables.pop(name, None)
                self.unexported.discard(name)
            else:
                self.machine.variables[name] = value

    def fail(self, message: str, code: int = 1) -> Write:
        """Set the exit code and return the shell's error message."""
        self.code = code
        return Write(f"{self.kernel.shell_name}: {message}\n", is_error=True)
