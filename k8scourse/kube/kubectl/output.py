"""The result of a kubectl command: output, exit code and API responses."""

from dataclasses import dataclass, field
from typing import Any, NamedTuple, Protocol

from k8scourse.errors import K8sCourseError
from k8scourse.host.characters import escape_controls
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.unknown import Unknown, require_known
from k8scourse.kube.machinery.yaml import Document


class PrettyPrinter(Protocol):
    """The subset of IPython's pretty printer used here, declared to avoid depending on IPython."""

    def text(self, obj: str) -> None: ...


def format_note(note: str) -> str:
    """Mark a sentence as coming from the simulator, and not from a command."""
    return f"Simulator note: {note}"


class WrittenObject(NamedTuple):
    """An object returned by the API server and the manifest that it came from."""

    obj: Object
    document: Document
    within: tuple[str | int, ...]
    """The object's path in the document: an item of a List."""


class CommandFailure(NamedTuple):
    """One of the errors with which a kubectl command ended."""

    message: str
    name: str = ""
    """The name of the rejected object, if the API server reported it."""
    fields: tuple[str, ...] = ()
    """The paths of the invalid fields."""


@dataclass(frozen=True, slots=True)
class Output:
    """The result of one command. `str(output)` interleaves both streams, as a terminal does.

    Attributes:
        stdout: The text written to standard output.
        stderr: The text written to standard error.
        exit_code: The exit code; 0 means success.
        unknown: On the copy of a real cluster, why the command could not tell its result. Otherwise None.

    Example:
        >>> output = Cluster().kubectl("get pod web")
        >>> output.exit_code, output.stderr.strip()
        (1, 'Error from server (NotFound): pods "web" not found')
    """

    stdout: str = ""
    stderr: str = ""
    exit_code: int = 0
    status: dict[str, Any] | None = None
    """The Status of the last rejected API request, or None."""
    warnings: tuple[str, ...] = ()
    """The warnings of the API server, in order."""
    object: Any = None
    """The last object returned by the API server."""
    missing: str = ""
    """The unsimulated feature that made the command fail, or ""."""
    notes: tuple[str, ...] = ()
    """What the simulator had to assume. A real command would not print this, so it is in neither stream."""
    unknown: Unknown | None = field(default=None, repr=False)
    is_unknown_command: bool = field(default=False, repr=False)
    """Whether `missing` is a command that the shell does not have, which may be a typing error."""
    failures: tuple[CommandFailure, ...] = field(default=(), repr=False)
    """kubectl's errors, in order."""
    written: tuple[WrittenObject, ...] = field(default=(), repr=False)
    """The objects written from manifests, in order."""
    terminal: str = field(default="", repr=False)
    """Both streams in order of writing."""

    def __bool__(self) -> bool:
        require_known(self.unknown)
        return True

    def __str__(self) -> str:
        return self.terminal

    def _repr_pretty_(self, printer: PrettyPrinter, cycle: bool) -> None:
        """Display the output in IPython as a terminal would."""
        texts = (self.terminal, *map(format_note, self.notes))
        lines = [escape_controls(text).removesuffix("\n") for text in texts]
        printer.text("\n".join(filter(None, lines)))

    @property
    def ok(self) -> bool:
        """Whether the command succeeded."""
        return self.exit_code == 0

    @property
    def unsupported(self) -> bool:
        """Whether a known command needed a feature that is not simulated, so a real cluster might have accepted it."""
        return bool(self.missing) and not self.is_unknown_command


class CommandError(K8sCourseError):
    """A command that was run with `check=True` has failed.

    Attributes:
        output: What it printed, and its exit code.

    Example:
        >>> try:
        ...     Cluster().kubectl("get pod web", check=True)
        ... except K8sCourseError as error:
        ...     error.output.exit_code
        1
    """

    def __init__(self, output: Output) -> None:
        super().__init__(output)
        self.output = output

    def __str__(self) -> str:
        return f"the command ended with exit code {self.output.exit_code}\n{self.output.stderr}".rstrip()


class Terminal:
    """Collects what a command writes, in order, on both streams."""

    __slots__ = ("_parts", "_taken")

    def __init__(self) -> None:
        # A single list preserves the order across both streams.
        self._parts: list[tuple[bool, str]] = []
        self._taken = 0

    def take(self) -> list[tuple[bool, str]]:
        """Return (is standard error, text) for each write since the last call."""
        parts, self._taken = self._parts[self._taken :], len(self._parts)
        return parts

    def out(self, text: str) -> None:
        """Write *text* to standard output."""
        if text:
            self._parts.append((False, text))

    def err(self, text: str) -> None:
        """Write *text* to standard error."""
        if text:
            self._parts.append((True, text))

    def line(self, text: str) -> None:
        """Write *text* and a newline to standard output."""
        self.out(text + "\n")

    def warn(self, text: str) -> None:
        """Write kubectl's form of a warning to standard error."""
        self.err(f"Warning: {text}\n")

    @property
    def stdout(self) -> str:
        """All of standard output so far."""
        return "".join(text for is_error, text in self._parts if not is_error)

    @property
    def stderr(self) -> str:
        """All of standard error so far."""
        return "".join(text for is_error, text in self._parts if is_error)

    @property
    def text(self) -> str:
        """Both streams in order of writing."""
        return "".join(text for _, text in self._parts)
