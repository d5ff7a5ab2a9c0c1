"""Lets the owner of a terminal observe and refuse what its commands do to the cluster."""

from collections.abc import Callable, Sequence
from typing import NamedTuple, Protocol

from k8scourse.kube.apiserver.request import Request, Response
from k8scourse.kube.etcdctl.command_line import CommandError, find, program, split
from k8scourse.kube.etcdctl.etcdctl import COMMANDS
from k8scourse.kube.kubectl.output import Output

_ETCD_READS = frozenset(
    {"get", "watch", "list", "status", "health", "hashkv", "timetolive", "validate", "save", "version"}
)
"""The last words of the etcdctl commands whose requests change nothing."""


class EtcdCommand(NamedTuple):
    """An etcdctl command that is about to run."""

    name: tuple[str, ...]
    """The command without its arguments, such as ("member", "remove")."""
    is_write: bool


class Guard(Protocol):
    """Stands between a terminal and its cluster. Each method calls the given function, or returns its own refusal."""

    def request(self, request: Request, send: Callable[[Request], Response]) -> Response:
        """Handle one of kubectl's API requests."""
        ...

    def etcdctl(self, command: EtcdCommand, run: Callable[[], Output]) -> Output:
        """Handle an etcdctl command from the shell, from a node or from a container."""
        ...


def guard_etcdctl(guard: Guard, words: Sequence[str], run: Callable[[], Output]) -> Output:
    """Pass the etcdctl command line *words* to *guard*."""
    try:
        name = find(program("etcdctl"), split(words)[0])[0] or ("help",)
    except CommandError:
        name = ("help",)
    is_write = name in COMMANDS and name[-1] not in _ETCD_READS and {"--help", "-h"}.isdisjoint(words)
    return guard.etcdctl(EtcdCommand(name, is_write), run)
