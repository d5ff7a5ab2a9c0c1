"""The context of an etcdctl command: the cluster, the arguments and the output format."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Protocol, TypeVar

from k8scourse.kube.etcd.members import MemberInfo
from k8scourse.kube.etcd.service import Caller, Etcd, Snapshot
from k8scourse.kube.etcdctl import printing
from k8scourse.kube.etcdctl.command_line import BAD_ARGUMENTS, BAD_FEATURE, Arguments, CommandError
from k8scourse.kube.kubectl.output import Output, Terminal

T = TypeVar("T")

UNREACHABLE = -1
TIMED_OUT = "context deadline exceeded"
"""The error for any failed connection or TLS handshake, which etcdctl retries until its timeout."""


class Files(Protocol[T]):
    """Snapshots or data directories by path. Reading another kind of file raises KeyError."""

    def __contains__(self, path: str, /) -> bool: ...
    def __getitem__(self, path: str, /) -> T: ...
    def __setitem__(self, path: str, value: T, /) -> None: ...


Fields = Sequence[tuple[str, Any]]
"""Names and values, for `--write-out=fields`."""


@dataclass(frozen=True, slots=True)
class Session:
    """One invocation of a command. Snapshots are saved in *files*."""

    etcd: Etcd
    files: Files[Snapshot]
    terminal: Terminal
    arguments: Arguments
    caller: Caller
    form: str
    is_hex: bool
    start: Callable[[Sequence[str]], Output]
    """Runs a nested etcdctl command line."""
    connect: Callable[[str], int]
    """Returns the number of the member at an endpoint, or UNREACHABLE."""

    def __getitem__(self, flag: str) -> Any:
        return self.arguments.flags[flag]

    @property
    def words(self) -> tuple[str, ...]:
        return self.arguments.words

    def require_args(self, count: int, message: str) -> tuple[str, ...]:
        """Return the positional arguments, or fail with *message* unless there are exactly *count*."""
        if len(self.words) != count:
            raise CommandError(message, BAD_ARGUMENTS)
        return self.words

    # Output

    def header(self, *, revision: bool = True) -> dict[str, int]:
        """Return the response header, optionally without the revision."""
        etcd = self.etcd
        member = etcd.members.get(self.caller.member) or next(iter(etcd.members.values()))
        found = {"cluster_id": etcd.cluster_id, "member_id": member.id}
        return {**found, **({"revision": etcd.store.revision} if revision else {}), "raft_term": etcd.term}

    def show(
        self,
        simple: str,
        body: Mapping[str, Any] | Sequence[Any] | None = None,
        fields: Fields | None = None,
        rows: tuple[Sequence[str], Iterable[Sequence[str]]] | None = None,
    ) -> None:
        """Print a response in the --write-out format, or fail if the command does not support that format."""
        if self.form == printing.SIMPLE:
            self.terminal.out(simple)
        elif self.form == printing.JSON and body is not None:
            self.terminal.out(printing.as_json(body))
        elif self.form == printing.FIELDS and fields is not None:
            self.terminal.out(printing.as_fields(fields))
        elif self.form == printing.TABLE and rows is not None:
            self.terminal.out(printing.table(*rows))
        else:
            raise CommandError(f"{self.form} not supported as output format", BAD_FEATURE)

    def header_fields(self, header: Mapping[str, int]) -> list[tuple[str, Any]]:
        """Return a header's (name, value) pairs, with hexadecimal IDs if --hex is set."""
        names = {"cluster_id": "ClusterID", "member_id": "MemberID", "revision": "Revision", "raft_term": "RaftTerm"}
        return [
            (name, self.id_text(header[key]) if key.endswith("id") else header[key])
            for key, name in names.items()
            if key in header
        ]

    def id_text(self, id_: int) -> printing.Unquoted | int:
        return printing.Unquoted(f"{id_:x}") if self.is_hex else id_

    def lease_text(self, id_: int) -> printing.Unquoted | int:
        return printing.Unquoted(f"{id_:016x}") if self.is_hex else id_

    # Members

    def member(self, id_: int) -> MemberInfo | None:
        return next((member for member in self.etcd.members.values() if member.id == id_), None)


def parse_int(
    text: str, message: str = "{}", base: int = 16, *, kind: str = "Int", exit_code: int = BAD_ARGUMENTS
) -> int:
    """Parse an integer, or fail with *message*, in which {} is replaced by Go's parse error."""
    try:
        if text.strip() != text or "_" in text:
            raise ValueError
        return int(text, base)
    except ValueError:
        error = f'strconv.Parse{kind}: parsing "{text}": invalid syntax'
        raise CommandError(message.format(error), exit_code) from None
