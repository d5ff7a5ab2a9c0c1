"""The process environment and result types shared by the shell and simulated programs."""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field, fields
from operator import attrgetter
from posixpath import dirname
from typing import NamedTuple, Protocol

from k8scourse.kube.component_helpers.http_messages import Effect
from k8scourse.kube.machinery.unknown import Unknown
from k8scourse.kube.shell.assumed import Assumed, Kind
from k8scourse.kube.shell.filesystem import NOT_DIRECTORY, NOT_FOUND, FileSystem, file_error
from k8scourse.kube.shell.limits import Budget
from k8scourse.kube.shell.paths import absolute, is_within
from k8scourse.kube.shell.process import READ, SEARCH, WRITE, Demand, Identity, MountedDisk, VisibleProcess, file_sizes
from k8scourse.kube.shell.process_record import ProcessRecord
from k8scourse.kube.shell.tree import Directory, File, Node
from k8scourse.kube.shell.updates import FileUpdate
from k8scourse.kube.shell.words import EndlessScriptError, UnsupportedScriptError

SECOND = 1_000_000_000
# Longer than any scenario, but still an int for exact arithmetic.
FOREVER = 2**62
_MAX_PATH = 1024
_MOUNTED_FILES = ("/etc/hostname", "/etc/hosts", "/etc/resolv.conf")
"""The files that are mount points in every container."""
MAIN_STREAMS = ("/proc/1/fd/1", "/proc/1/fd/2")
_KERNEL_FILES = re.compile(r"/(proc|sys|dev(?!/termination-log$))/")

OPEN, REFUSED, TIMED_OUT, UNKNOWN, DNS_TIMEOUT = "open", "refused", "silent", "unknown", "unheard"
"""Connection outcomes: connected, refused, timed out, unknown host, and DNS timeout."""
CLOSED = "closed"
"""The outcome of a connection that is accepted and then closed without a response."""


class _OpenInput(str):
    """The type of `OPEN_INPUT`, which keeps it distinct from an input that has ended."""


OPEN_INPUT = _OpenInput()
"""The standard input of a container with `stdin` or `tty`. Reading it blocks while no client is attached."""
WAITING_FOR_INPUT = "waiting for input"
"""The subject of the assumption about a process that reads `OPEN_INPUT`."""


class NetworkReply(NamedTuple):
    """The result of a connection attempt."""

    outcome: str
    name: str = ""
    """The fully qualified name that was resolved."""
    addresses: tuple[str, ...] = ()
    code: int | None = None
    """The HTTP status."""
    page: str = ""
    headers: str = ""
    """The known response headers, each ending in CRLF."""
    is_placeholder: bool = False
    """Whether `page` stands for a body that is not simulated."""
    is_port_assumed: bool = False
    """Whether the server is only assumed to listen on the port."""
    doubt: str = ""
    """Why that port is probably closed."""
    needs_password: bool = False
    """Whether the server is a Redis that requires a password, which is not checked."""
    has_cluster_certificate: bool = False
    """Whether the server's certificate is signed by the cluster's CA, which clients do not trust by default."""
    served_by: tuple[str, str, str] | None = None
    """The pod's UID, the container's name and the path, if the server keeps an access log."""
    alias: str = ""
    """The name of the ExternalName Service through which `name` was found."""
    missing: str = ""
    """What the response depends on that is not simulated. If this is set, the client must not report a result."""
    unknown: Unknown | None = None
    """Why the copy of a real cluster cannot know the result. The client must then not report one either."""
    is_from_application: bool = False
    """Whether an application has computed the response from the whole request, including its credentials."""
    effects: tuple[Effect, ...] = ()
    """What the application writes if the request is really sent."""


class Network(Protocol):
    """The network interface of a simulated process. Times are in nanoseconds since the Unix epoch."""

    def ask(self, url: str, at: int) -> NetworkReply:
        """Send a request to *url* (http, https, tcp or udp; dns://NAME only looks the name up)."""
        ...

    def changes_after(self, instant: int) -> int | None:
        """Return the next known time at which a response changes, or None if it never does."""
        ...

    def cycle_length(self) -> int:
        """Return after how many repetitions the requests so far get the same responses again."""
        ...


@dataclass(slots=True)
class Machine:
    """A process's environment: variables, files, host name, and start time."""

    variables: dict[str, str] = field(default_factory=dict)
    files: FileSystem = field(default_factory=FileSystem)
    hostname: str = ""
    now: int = 0
    """The start, in ns since the Unix epoch."""
    network: Network | None = None
    ends: bool = False
    """Whether an unsimulated program is assumed to succeed immediately, as in init containers and Jobs. Otherwise, it
    is assumed to keep running.
    """
    listed: bool = False
    """Whether `files` is complete. Otherwise, files passed to programs are assumed to exist."""
    directory: str = "/"
    """The working directory."""
    lacks: Callable[[str], bool] | None = None
    """Returns whether a program is known to be missing. None after packages have been installed."""
    is_application: Callable[[str, str], bool] = lambda name, directory: False
    """Returns whether a program is the image's own, and not the simulated utility of the same name."""
    load_error: Callable[[str, Machine], tuple[int, str, str] | None] = lambda name, machine: None
    """Returns the exit code, message and cause if the shell cannot execute one of the image's files."""
    refuses: Callable[[str], str] | None = None
    """Returns why a path is not writable, or "". If None, every path is writable."""
    knows_modes: Callable[[str], bool] = lambda _: False
    """Returns whether the modes and owners at a path are certain, so that they restrict writing and executing."""
    budget: Budget = field(default_factory=Budget)
    gnu: bool = False
    """Whether the utilities behave like GNU's instead of BusyBox's."""
    musl: bool = False
    """Whether the C library is musl, as in Alpine. Some of its error messages differ from glibc's."""
    has_dash: bool = False
    """Whether sh is dash, as in Debian and Ubuntu."""
    has_minimal_sh: bool = False
    """Whether sh is known to be dash or BusyBox's, which lack some features of Bash."""
    has_old_busybox: bool = False
    """Whether the image has BusyBox 1.28, the last version whose nslookup uses the C library's resolver."""
    is_main: bool = True
    """Whether this is the first process of its container, and not that of an exec command, a probe or a hook."""
    resolver_files: Mapping[str, str] = field(default_factory=dict)
    """The contents of /etc/hosts and /etc/resolv.conf on which the network's name resolution is based."""
    has_terminal: bool = False
    """Whether standard input is a terminal."""
    is_piped: bool = False
    process: ProcessRecord | None = None
    """The record of the command that is running. Only a user's shell keeps one."""
    is_background: bool = False
    is_in_loop: bool = False
    deadline: int = FOREVER
    """The elapsed time at which `timeout` stops the process."""
    sigterm_at: int = FOREVER
    """The elapsed time at which the container's main process receives SIGTERM."""
    pipes: Mapping[str, str] = field(default_factory=dict)
    """The output of process substitutions, by path."""
    input: str = ""
    """The unread standard input."""
    assumed: list[Assumed] = field(default_factory=list)
    """What was not simulated, without repetitions. Shared between copies."""
    may_assume: bool = True
    """Whether a result that is not simulated may be assumed to be a success. A user's own command must fail instead."""
    container_log: list[str] | None = None
    """What an exec command or a hook has written to the streams of process 1. None for the main process itself."""
    unknown_output: list[str] = field(default_factory=list)
    """The programs whose output was piped or captured, although it is not simulated. Shared between subshells."""
    reads_clock: bool = False
    """Whether a program read the clock, so that repeating it may produce different results."""

    identity: Identity = field(default_factory=Identity)
    may_hide: Callable[[str], bool] = lambda _: False
    """Returns whether a path may exist even if `listed` is set and `files` lacks it."""
    is_absent: Callable[[str], bool] = lambda _: False
    """Returns whether a path that `files` lacks is certain not to exist in a real container."""
    is_unlisted: Callable[[str], bool] = lambda _: False
    """Returns whether a path that `files` lacks probably exists in a real container."""
    is_partly_listed: Callable[[str], bool] = lambda _: False
    """Returns whether a directory has entries in a real container that `files` lacks."""
    followed: list[tuple[str, str]] = field(default_factory=list)
    """The path and initial text of each file that `tail -f` waits on. Shared between subshells."""
    unknown_writer: Callable[[str], str] = lambda _: ""
    """Returns the image of an unsimulated program in the pod that may have written to a path, or ""."""
    is_shared: Callable[[str], bool] = lambda _: False
    """Returns whether another process may write to a path while this one starts."""
    server_starts: list[int] = field(default_factory=list)
    """The elapsed times at which the process may have opened a port. Shared between copies."""
    volume_writer: Callable[[str], str] = lambda _: ""
    """Like `unknown_writer`, but for a command in a running container, and including the servers of the catalog."""
    processes: Callable[[], Sequence[VisibleProcess]] = tuple
    """Returns the other visible processes."""
    is_container: bool = False
    knows_image: bool = True
    """Whether `variables` and the root directory of `files` have all the entries that the image defines."""
    disks: Callable[[], Sequence[MountedDisk]] = tuple
    updates: Callable[[], Iterable[FileUpdate]] = tuple
    """Returns the changes that others make to the files while the process runs, in order of time."""
    demands: list[Demand] = field(default_factory=list)
    """The resources that programs have used. Shared between copies."""

    def copy(self) -> Machine:
        """Return an independent copy for another run."""
        clone = Machine(*_field_values(self))
        clone.variables = dict(self.variables)
        clone.files = self.files.copy()
        clone.budget = Budget()
        clone.unknown_output = []
        clone.followed = []
        return clone

    @property
    def can_be_stopped(self) -> bool:
        """Whether Ctrl-C, `kill` or `timeout` can end a command that runs forever, without losing its output."""
        return self.deadline < FOREVER or (not self.is_piped and (self.has_terminal or self.is_background))

    @property
    def has_unknown_effects(self) -> bool:
        """Whether a program that is not simulated may have changed files or started other programs."""
        return any(entry.hides_effects for entry in self.assumed)

    def assume(self, subject: str, kind: Kind = Kind.STEP) -> None:
        """Record that *subject* is assumed to succeed. Raises UnsupportedScriptError unless `may_assume` is set."""
        if not self.may_assume:
            raise UnsupportedScriptError(subject)
        self.record(kind, subject)

    def record(self, kind: Kind, subject: str) -> None:
        """Record something that is not simulated, so that the user gets a note about it."""
        if (entry := Assumed(kind, subject)) not in self.assumed:
            self.assumed.append(entry)

    # The file operations accept relative paths, charge the budget and raise OSError.

    def path(self, path: str) -> str:
        """Resolve *path* against the working directory."""
        if not path or len(path) + len(self.directory) > _MAX_PATH:
            raise file_error("File name too long" if path else NOT_FOUND, path[:_MAX_PATH])
        return absolute(path, self.directory)

    def find(self, path: str, *, follow: bool = True) -> Node | None:
        """Return the node at *path*, or None. Raises UnsupportedScriptError if it is not known to be missing."""
        node = self.files.find(self.path(path), follow=follow)
        if node is None and self.is_unlisted(self.path(path)):
            raise UnsupportedScriptError(f"reading {path}")
        if node is None:
            self._note_other_files(path)
        return node

    def is_missing(self, path: str) -> bool:
        """Return whether *path* is certain not to exist."""
        if self.files.find(self.path(path)) is not None:
            return False
        # A package or a program that is not simulated may have created it.
        is_complete = self.lacks is not None and not self.has_unknown_effects
        return is_complete and self.is_absent(self.path(path))

    def is_unreachable(self, folder: str) -> bool:
        """Return whether the process lacks the permission to enter the absolute *folder* or one of its parents."""
        while "DAC_OVERRIDE" not in self.identity.capabilities and folder != "/":
            if isinstance(node := self.files.find(folder), Directory) and not self.identity.may(SEARCH, node):
                return True
            folder = dirname(folder)
        return False

    def require_listing(self, path: str) -> None:
        """Raise UnsupportedScriptError if a real directory has entries that `listdir` omits."""
        if self.is_partly_listed(self.path(path)):
            raise UnsupportedScriptError(f"listing {path}")
        if not self.knows_image and self.path(path) == "/":
            self.record(Kind.OMISSION, "any entries that the image adds to /")
        self._note_other_files(path)

    def _note_other_files(self, path: str) -> None:
        if image := self.volume_writer(self.path(path)):
            self.record(Kind.OMISSION, f"the files that {image} writes to its volumes")

    def listdir(self, path: str) -> list[str]:
        """Return the names in a directory."""
        with self._access(path) as full:
            if isinstance(node := self.files.find(full), Directory) and not self.identity.may(READ, node):
                raise file_error("Permission denied", path)
            names = self.files.listdir(full)
        self.budget.spend(20 + len(names) / 10)
        return names

    def read_file(self, path: str) -> str:
        """Return the text of a file. A hyphen stands for standard input."""
        if path in ("-", "/dev/stdin"):
            text = self.read()
        elif path == "/dev/null" or path in self.pipes:
            text = self.pipes.get(path, "")
        else:
            with self._access(path) as full:
                node = self.find(path)
                if isinstance(node, File) and path.endswith(("/", "/.")):
                    raise file_error(NOT_DIRECTORY, path)
                if node is not None and not self.identity.may(READ, node):
                    raise file_error("Permission denied", path)
                if isinstance(node, File) and node.content is None and node.size and self.is_container:
                    raise UnsupportedScriptError(f"the content of {path}")
                text = self.files.read(full)
                if self.process is not None:
                    self.process.files_read[full] = text
        self.budget.allocate(len(text))
        return text

    def write_file(self, path: str, text: str, *, append: bool = False) -> None:
        """Write or append to a file."""
        self.budget.allocate(len(text))
        if path in MAIN_STREAMS and self.container_log is not None:
            self.container_log.append(text)
        elif path != "/dev/null":
            with self._access(path, writes=True) as full:
                self._check_space(full, text, append=append)
                is_new = self.files.find(full, follow=False) is None
                if is_new and (self.knows_modes(full) or (self.is_container and not self.is_unlisted(full))):
                    self.files.create(full, File("", 0, 0o644, self.files.owner))
                self.files.write(full, text, append=append)

    def _check_space(self, path: str, text: str, *, append: bool) -> None:
        """Raise OSError if files from dd or fallocate leave no room for *text* on the disk of *path*."""
        if not text or not any(demand.file for demand in self.demands):
            return
        if append and isinstance(node := self.files.find(path), File) and node.content is None:
            raise UnsupportedScriptError("appending to a file from dd or fallocate")
        disk = self.disk_of(path)
        if disk.size and sum(self.file_sizes_on(disk, FOREVER).values()) + len(text) > disk.size:
            raise file_error("No space left on device", path)

    def disk_of(self, path: str) -> MountedDisk:
        """Return the file system that holds *path* in a container."""
        disks = (disk for disk in self.disks() if is_within(self.path(path), disk.path))
        return max(disks, key=lambda disk: len(disk.path))

    def file_sizes_on(self, disk: MountedDisk, elapsed: int) -> dict[str, int]:
        """Return the size in bytes of each file on *disk*, *elapsed* nanoseconds after the start."""
        sizes = file_sizes(self.files, self.demands, self.now + elapsed)
        return {path: size for path, size in sizes.items() if self.disk_of(path) == disk}

    def create(self, path: str, node: Node) -> None:
        """Create or replace a file, directory or link."""
        self.budget.allocate(len(node.content or "") if isinstance(node, File) else 0)
        with self._access(path, writes=True, replaces=True) as full:
            self.files.create(full, node)

    def remove(self, path: str) -> None:
        """Remove a file, link or empty directory."""
        with self._access(path, writes=True, replaces=True) as full:
            if any(full in (disk.path, *_MOUNTED_FILES) for disk in self.disks()):
                raise file_error("Device or resource busy", path)
            self.files.store(full, None)

    @contextmanager
    def _access(self, path: str, *, writes: bool = False, replaces: bool = False) -> Iterator[str]:
        """Yield the absolute path. Errors name the path as it was given, never a path on the host."""
        self.budget.spend()
        full = self.path(path)
        if self.is_unreachable(dirname(full)):
            raise file_error("Permission denied", path)
        if writes and (reason := self.write_error(full, replaces=replaces)):
            raise file_error(reason, path)
        if writes and _KERNEL_FILES.match(full) and self.is_unlisted(full):
            raise UnsupportedScriptError(f"writing to {path}")
        if writes and self.is_missing(dirname(full)):
            raise file_error(NOT_FOUND, path)
        try:
            yield full
        except OSError as error:
            raise file_error(error.strerror or str(error), path) from None

    def write_error(self, path: str, *, replaces: bool = False) -> str:
        """Return why *path* is not writable, or "" if it is. To replace it, a writable directory is sufficient."""
        if reason := self.refuses(path) if self.refuses is not None else "":
            return reason
        is_denied = self.write_obstacle(path) and not (replaces and not self.write_obstacle(dirname(path)))
        return "Permission denied" if is_denied else ""

    def write_obstacle(self, path: str) -> tuple[str, Node] | None:
        """Return the file or directory whose mode forbids writing to *path*, or None."""
        if "DAC_OVERRIDE" in self.identity.capabilities:
            return None
        path = absolute(path, self.directory)
        while (node := self.files.find(path)) is None:
            path = dirname(path)
        return None if self.identity.may(WRITE, node) or not self.knows_modes(path) else (path, node)

    def read(self) -> str:
        """Consume and return the remaining standard input. Raises EndlessScriptError if it has not ended."""
        if self.input is OPEN_INPUT:
            raise EndlessScriptError(WAITING_FOR_INPUT)
        text, self.input = self.input, ""
        return text


class ProgramResult(NamedTuple):
    """A program's exit code, output, duration in nanoseconds, and written files (None for a removed file)."""

    code: int = 0
    output: str = ""
    duration: int = 0
    files: tuple[tuple[str, str | None], ...] = ()
    errors: str = ""
    """What it wrote to standard error."""
    followed: tuple[tuple[str, str], ...] = ()
    """The path and current text of each file whose further content the program prints."""


Program = Callable[[Sequence[str], Machine, int], ProgramResult]
"""Called with argv, the environment, and the process's elapsed time in nanoseconds."""


def operands(argv: Sequence[str]) -> list[str]:
    """Return the arguments that are not options."""
    # A single hyphen stands for standard input.
    return [word for word in argv[1:] if not word.startswith("-") or word == "-"]


# Every request to an application copies a machine, and `dataclasses.replace` is slow with this many fields.
_field_values = attrgetter(*(declared.name for declared in fields(Machine)))
