"""What the server of a catalog image needs in order to start."""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from posixpath import basename

from k8scourse.kube.shell.machine import Machine
from k8scourse.kube.shell.paths import is_within

VERSION_FILE = "PG_VERSION"
VERSION_ERROR = """FATAL:  database files are incompatible with server
DETAIL:  The data directory was initialized by PostgreSQL version {old}, which is not compatible with this version \
{new}."""
_ERRNO = {"Permission denied": 13, "Read-only file system": 30}


@dataclass(frozen=True, slots=True)
class Server:
    """A server's command and requirements. Each requirement has the message that the server exits with."""

    command: tuple[str, ...]
    entrypoint: tuple[str, ...] = ()
    """A script that prepares the container and then runs its arguments."""
    memory: int = 0
    """The estimated bytes that it needs when idle."""
    user: str = ""
    """The user that the entrypoint switches to if it starts as root."""
    config: tuple[str, ...] = ()
    """The files that, if they are replaced, may change where it writes."""
    variables: tuple[str, ...] = ()
    """Environment variables of which at least one must be set."""
    variables_error: str = ""
    writes: tuple[tuple[str, str], ...] = ()
    """Paths that it creates. The messages may contain {path}, {errno} and {reason}."""
    capabilities: tuple[tuple[str, str], ...] = ()
    """The capabilities that it needs if it starts as root."""
    empty_directory: tuple[str, str, str] | None = None
    """The variable and default path of a directory that must not contain lost+found, and the message."""
    data: tuple[str, str, str] | None = None
    """The variable and default path of its data directory, and the message if a volume there is not writable."""
    data_option: str = ""
    """The option without which it does not write to its data directory at startup."""
    old_mount: tuple[str, str, str] | None = None
    """A variable, a path at which it refuses a volume unless that variable is set, and the message."""
    foreground: str = ""
    """The option without which it detaches, so that the container exits successfully."""
    bind_option: str = ""
    """The option without which it listens only on localhost. The entrypoint script adds it."""
    lock_error: str = ""
    """The message if another server uses its data directory."""
    version: str = ""
    """The major version that it records in its data directory, which other versions refuse to open."""
    config_error: str = ""
    """The message if a volume hides its configuration file. It may contain {path}."""
    bind_error: str = "bind 0.0.0.0:{port}: Address already in use"

    def is_started_by(self, argv: Sequence[str]) -> bool:
        """Return whether a container with this command line runs the server. Empty means the image's default."""
        # Look through `sh -c` with a single command, and through the image's entrypoint script.
        if (
            len(argv) == 3
            and argv[0].endswith("sh")
            and argv[1] == "-c"
            and not re.search(r"[;&|\n]", argv[2].replace("off;", "").strip())
        ):
            argv = argv[2].removeprefix("exec ").split() or argv
        if argv[1:] and basename(argv[0]) in map(basename, self.entrypoint):
            argv = argv[1:]
        if {"-v", "-V", "-t", "--version", "--help"}.intersection(argv[:2]):
            return False
        return not argv or argv[0].startswith("-") or basename(argv[0]) == basename(self.command[0])

    def writes_to(self, folder: str) -> bool:
        """Return whether the server keeps files in *folder* by default. /var/run is a link to /run."""
        paths = [*(path for path, _ in self.writes), *filter(None, [self.data_directory({})])]
        return any(is_within(path.replace("/var/run", "/run"), folder.replace("/var/run", "/run")) for path in paths)

    def data_directory(self, variables: Mapping[str, str]) -> str:
        """Return the directory in which it stores data, or ""."""
        return variables.get(self.data[0], self.data[1]).rstrip("/") if self.data else ""

    def errors(
        self, machine: Machine, argv: Sequence[str], ports_in_use: frozenset[int], *, reconfigured: bool
    ) -> Iterator[str]:
        """Yield the message for each unmet requirement."""
        if self.variables and not any(machine.variables.get(name) for name in self.variables):
            yield self.variables_error.rstrip("\n")
        for path, message in () if reconfigured else self.writes:
            if reason := machine.write_error(path):
                yield message.format(path=path, errno=_ERRNO.get(reason, 1), reason=reason)
        if machine.identity.user == 0:
            yield from (message for name, message in self.capabilities if name not in machine.identity.capabilities)
        if self.old_mount is not None:
            variable, path, message = self.old_mount
            if variable not in machine.variables and any(disk.path == path for disk in machine.disks()):
                yield message.format(path=path)
        # An option such as --ignore-db-dir=lost+found makes the server accept the directory.
        if self.empty_directory is not None and "lost+found" not in " ".join(argv):
            variable, default, message = self.empty_directory
            path = machine.variables.get(variable, default).rstrip("/")
            if any(disk.path == path and disk.has_lost_and_found for disk in machine.disks()):
                yield message.format(path=path)
        if self.data is not None and self.data_option in " ".join(argv):
            path, message = self.data_directory(machine.variables), self.data[2]
            # Without a mount, the runtime provides a writable directory because the image declares a VOLUME.
            is_mounted = any(disk.path != "/" and is_within(path, disk.path) for disk in machine.disks())
            if is_mounted and (reason := machine.write_error(f"{path}/data")):
                yield message.format(path=path, errno=_ERRNO.get(reason, 1), reason=reason)
        for port in sorted(ports_in_use):
            yield self.bind_error.format(port=port)
