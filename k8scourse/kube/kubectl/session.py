"""The context of one kubectl invocation: arguments, API client, terminal, and clock."""

from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any, Protocol

from k8scourse.kube.apiserver.pod_connections import STREAM, Connection, PortTarget
from k8scourse.kube.apiserver.request import SUPERUSER
from k8scourse.kube.component_helpers.annotations import ReadListener, ignore_read, read_annotation
from k8scourse.kube.kinds.registry import ResourceInfo
from k8scourse.kube.kinds.schemas import Schemas
from k8scourse.kube.kubectl.api import Api
from k8scourse.kube.kubectl.command_line import Arguments
from k8scourse.kube.kubectl.discovery import Discovery, Mapper
from k8scourse.kube.kubectl.errors import KubectlError, NotSimulatedError, UsageError
from k8scourse.kube.kubectl.files import Files
from k8scourse.kube.kubectl.kube_config import KubeConfig, new_config
from k8scourse.kube.kubectl.output import Terminal, WrittenObject
from k8scourse.kube.machinery.timestamps import format_time
from k8scourse.kube.machinery.yaml import Document
from k8scourse.kube.shell.process_record import ProcessRecord

SECOND = 1_000_000_000
TRUE_WORDS = ("1", "t", "T", "true", "TRUE", "True")
FALSE_WORDS = ("0", "f", "F", "false", "FALSE", "False")
"""The strings that Go parses as booleans (strconv.ParseBool)."""


class Clock(Protocol):
    """A virtual clock. Times and durations are in nanoseconds."""

    @property
    def now(self) -> int: ...

    @property
    def revision(self) -> int:
        """A number that changes with every write to the cluster."""
        ...

    @property
    def steps(self) -> int:
        """The number of simulation steps so far."""
        ...

    @property
    def work_factor(self) -> int:
        """The multiple of the usual limits on steps that the cluster's size calls for."""
        ...

    def run(self, duration: int) -> None:
        """Advance time by *duration*."""
        ...

    def run_until(self, predicate: Callable[[], bool], timeout: int) -> bool:
        """Advance time until *predicate* is true or *timeout* elapses. Return whether it became true."""
        ...


@dataclass(slots=True)
class Console:
    """What a command knows about the shell that started it."""

    is_shell: bool = False
    is_terminal: bool = False
    can_be_stopped: bool = False
    """Whether the user can end a command that runs forever."""
    ports: dict[int, tuple[PortTarget, int]] = field(default_factory=dict)
    """The Pod and port behind each forwarded local port."""
    missing: str = ""
    """Set if a command in a container used an unsupported feature."""
    notes: list[str] = field(default_factory=list)
    """What the simulator has to say about the command."""
    is_background: bool = False
    """Whether the command is a background job."""
    waited: int = 0
    """The nanoseconds for which the command has waited for the cluster."""
    is_blocked: bool = False
    """Whether the simulator has stopped a wait that a real kubectl would continue."""
    steps: float = 0
    """The work beyond that of a usual command, in steps of the shell's budget."""
    process: ProcessRecord = field(default_factory=ProcessRecord)
    """Where the command records what it does."""


@dataclass(slots=True)
class Session:
    """The arguments and dependencies of one command."""

    command: str
    """The command's path, such as `kubectl create deployment`."""
    arguments: Arguments
    api: Api
    discovery: Discovery
    clock: Clock
    terminal: Terminal
    files: Files
    schemas: Schemas
    stdin: str | None
    namespace: str = "default"
    namespace_given: bool = False
    written: list[WrittenObject] = field(default_factory=list)
    """The objects written so far, with their source documents."""
    request_timeout: int = 0
    """The watch timeout in nanoseconds. 0 means no timeout."""
    on_read: ReadListener = ignore_read
    """Called for each annotation that the command reads."""
    config: KubeConfig = field(default_factory=lambda: new_config(SUPERUSER))
    """The kubeconfig."""
    console: Console = field(default_factory=Console)

    def connect(self, method: str, path: str, **options: Any) -> Connection:
        """Open a connection to a container. Raises ApiError."""
        # The connection is not the command's result.
        kept = self.api.object
        connection = self.api.call(method, path, accept=STREAM, **options)
        self.api.object = kept
        return connection

    @property
    def words(self) -> list[str]:
        """The positional arguments."""
        return self.arguments.words

    @property
    def inputs(self) -> list[str]:
        """The paths given with -f, or the directory given with -k. Raises KubectlError if both are used."""
        if not self.flag("kustomize"):
            return self.flag("filename")
        if self.flag("filename"):
            raise KubectlError("only one of -f or -k can be specified")
        if self.flag("recursive"):
            raise KubectlError("the -k flag can't be used with -f or -R")
        return [self.flag("kustomize")]

    def flag(self, name: str) -> Any:
        """Return a flag's value, or None if the command has no such flag."""
        return self.arguments.get(name)

    def changed(self, name: str) -> bool:
        """Return whether the flag was set explicitly."""
        return self.arguments.changed(name)

    @property
    def mapper(self) -> Mapper:
        """The REST mapper for the server's resources."""
        return self.discovery.mapper(self.api)

    def resource(self, word: str) -> ResourceInfo:
        """Resolve a resource name from the command line."""
        # Discovery is refreshed on a miss, because a CRD may have just been created.
        return self.discovery.lookup(self.api, lambda mapper: mapper.resolve(word))

    def resource_of(self, api_version: str, kind: str) -> ResourceInfo:
        """Return the resource for a kind."""
        return self.discovery.lookup(self.api, lambda mapper: mapper.for_kind(api_version, kind))

    def usage(self, message: str) -> UsageError:
        """Return a usage error for this command."""
        return UsageError(self.command, message)

    def log_warning(self, file: str, line: int, text: str) -> None:
        """Write a warning to stderr in klog format: date, time, PID, and source line."""
        # klog omits the year.
        instant = format_time(self.clock.now)
        date, time = instant[5:10].replace("-", ""), instant[11:19]
        self.terminal.err(f"W{date} {time}.000000       1 {file}:{line}] {text}\n")

    def record_write(self, obj: dict[str, Any], document: Document, within: tuple[str | int, ...]) -> None:
        """Record that *obj* was written from *document*, unless this is a dry run."""
        if self.dry_run() == "none":
            self.written.append(WrittenObject(obj, document, within))

    def annotation(self, obj: dict[str, Any], kind: str, key: str) -> str:
        """Return the value of an annotation, or "" if it is absent."""
        return read_annotation(obj, kind, key, self.command, self.on_read) or ""

    def reject_flags(self, *names: str) -> None:
        """Raise NotSimulated if one of these flags was given."""
        for name in names:
            # Fail instead of silently ignoring the flag.
            if self.changed(name):
                raise NotSimulatedError(f"the flag --{name} of {self.command!r}")

    def dry_run(self) -> str:
        """Return the dry-run strategy: none, client, or server (cmdutil.GetDryRunStrategy)."""
        value = self.arguments.get("dry-run", "none")
        if value in ("client", "server", "none"):
            return value
        # A bare `--dry-run` once meant the client.
        if value == "unchanged" or value in TRUE_WORDS:
            return "client"
        if value in FALSE_WORDS:
            return "none"
        raise KubectlError(f'Invalid dry-run value ({value}). Must be "none", "server", or "client".')

    def server_dry_run(self) -> str:
        """Return the dryRun query parameter: `All` or ""."""
        return "All" if self.dry_run() == "server" else ""

    def field_validation(self) -> str:
        """Return the fieldValidation query parameter: Strict, Warn, or Ignore (cmdutil.GetValidationDirective)."""
        value = self.arguments.get("validate", "strict")
        words = {"strict": "Strict", "warn": "Warn", "ignore": "Ignore"}
        if value in words:
            return words[value]
        if value in ("1", "t", "T", "TRUE", "true", "True"):
            return "Strict"
        if value in ("0", "f", "F", "FALSE", "false", "False"):
            return "Ignore"
        raise KubectlError(
            f'invalid - validate option "{value}"; must be one of: strict (or true), warn, ignore (or false)'
        )
