"""The identity and resource usage of a simulated process."""

from collections.abc import Iterable, Mapping
from typing import NamedTuple

from k8scourse.kube.shell.tree import Node, Owner

DEFAULT_CAPABILITIES = frozenset(
    (
        *("AUDIT_WRITE", "CHOWN", "DAC_OVERRIDE", "FOWNER", "FSETID", "KILL", "MKNOD", "NET_BIND_SERVICE", "NET_RAW"),
        *("SETFCAP", "SETGID", "SETPCAP", "SETUID", "SYS_CHROOT"),
    )
)
"""The capabilities that containerd grants to root."""
READ, WRITE, SEARCH = 4, 2, 1


class Identity(NamedTuple):
    """The credentials of a process."""

    user: int = 0
    group: int = 0
    groups: tuple[int, ...] = (0,)
    """All groups, including the primary one."""
    capabilities: frozenset[str] = DEFAULT_CAPABILITIES

    @property
    def owner(self) -> Owner:
        """The owner of the files that the process creates."""
        return Owner(self.user, self.group)

    def may(self, access: int, node: Node) -> bool:
        """Return whether the mode of *node* grants *access* (path_resolution(7))."""
        shift = 6 if self.user == node.owner.user else 3 if node.owner.group in self.groups else 0
        return "DAC_OVERRIDE" in self.capabilities or node.mode >> shift & access == access


class Demand(NamedTuple):
    """Resources that a process uses from *start* to *end*, in nanoseconds since the Unix epoch."""

    start: int
    end: int
    cpu: int = 0
    """Millicores."""
    memory: int = 0
    """Bytes."""
    file: tuple[str, int] | None = None
    """The path and size of a file whose content is not stored."""


def file_sizes(files: Mapping[str, str], demands: Iterable[Demand], now: int) -> dict[str, int]:
    """Return the size of each of *files* at the time *now*."""
    allocated = dict(demand.file for demand in demands if demand.file and demand.start <= now)
    return {path: len(text) or allocated.get(path, 0) for path, text in files.items()}


class VisibleProcess(NamedTuple):
    """A line of `ps`."""

    user: int | str
    command: str
    is_childless: bool = False
    """Whether its program is known to start no other process."""


class MountedDisk(NamedTuple):
    """A file system as `df` lists it."""

    device: str
    path: str
    size: int
    has_lost_and_found: bool = False
    """Whether the mount shows the top directory of an ext4 file system."""
