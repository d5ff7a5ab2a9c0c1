"""etcdctl 3.6: the client of a running cluster (etcd-io/etcd: etcdctl/ctlv3)."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import partial

from k8scourse.kube.etcd import errors
from k8scourse.kube.etcd.certificates import CertificateError, handshake_problem, read_default
from k8scourse.kube.etcd.errors import EtcdError
from k8scourse.kube.etcd.members import CLIENT_PORT, LOOPBACK_HOSTS
from k8scourse.kube.etcd.service import VERSION, Caller, Etcd, Snapshot
from k8scourse.kube.etcdctl import printing
from k8scourse.kube.etcdctl.command_line import (
    BAD_ARGUMENTS,
    BAD_FEATURE,
    Arguments,
    CommandError,
    UsageError,
    find,
    next_word,
    parse,
    program,
    split,
)
from k8scourse.kube.etcdctl.commands import keys, maintenance, members
from k8scourse.kube.etcdctl.not_simulated import ETCDCTL
from k8scourse.kube.etcdctl.session import TIMED_OUT, UNREACHABLE, Files, Session
from k8scourse.kube.etcdctl.usage import help_text, unknown_command
from k8scourse.kube.kubectl.output import Output, Terminal

COMMANDS: Mapping[tuple[str, ...], Callable[[Session], None]] = {
    **keys.COMMANDS,
    **members.COMMANDS,
    **maintenance.COMMANDS,
}
REMOVED: Mapping[tuple[str, ...], str] = {
    ("snapshot", "restore"): "etcd 3.6 removed `etcdctl snapshot restore`: use `etcdutl snapshot restore` instead",
    ("snapshot", "status"): "etcd 3.6 removed `etcdctl snapshot status`: use `etcdutl snapshot status` instead",
}
"""Removed commands that older tutorials still use, with their replacements."""
_DATA_DIR = "etcd 3.6 removed `etcdctl defrag --data-dir`: use `etcdutl defrag --data-dir` instead"
_CONNECT_THEMSELVES = ("version", "endpoint", "defrag", "snapshot")
"""Commands that contact each endpoint separately, or none."""


@dataclass(frozen=True, slots=True)
class ClientHost:
    """The node or container in which etcdctl runs."""

    read: Callable[[str], str | None]
    """Returns the text of a certificate or key, or None if the file does not exist."""
    addresses: Mapping[str, str]
    """The IP address for each host name, including the loopback names."""
    problems: Mapping[str, str]
    """Why etcd is not running, by IP address."""


class Etcdctl:
    """The simulated etcdctl client. Snapshots are saved in *files*.

    Without a *host*, a command that has no TLS flags uses valid certificates, and 127.0.0.1 is the first member.
    """

    def __init__(self, etcd: Etcd, files: Files[Snapshot], host: ClientHost | None = None) -> None:
        self._etcd, self._files, self._host = etcd, files, host
        self._hints: dict[str, None] = {}
        """Why the connections of the current command failed."""

    def run(self, line: str | Sequence[str], stdin: str | None = None) -> Output:
        """Run a command line, without the leading "etcdctl". Errors are reported in the output, not raised."""
        terminal = Terminal()
        exit_code, self._hints, notes = 0, {}, ()
        try:
            notes = self._run(line, stdin or "", terminal)
        except CommandError as failed:
            exit_code = failed.exit_code
            terminal.err(f"Error: {failed}\n" if str(failed) else "")
            if isinstance(failed, UsageError):
                self._show_usage(line, terminal)
            terminal.err(f"({failed.hint})\n" if failed.hint else "")
        except EtcdError as refused:
            exit_code = 1
            # The client gives up after 5 s, before the server does.
            late = (refused.code, refused.message) == errors.TIMED_OUT
            terminal.err(f"Error: {TIMED_OUT if late else refused.message}\n")
        if exit_code:
            terminal.err("".join(f"({hint})\n" for hint in self._hints))
        return Output(terminal.stdout, terminal.stderr, exit_code, terminal=terminal.text, notes=notes)

    def _show_usage(self, line: str | Sequence[str], terminal: Terminal) -> None:
        name, _ = find(program("etcdctl"), split(line)[0])
        terminal.err(f"Run 'etcdctl {' '.join([*name, '--help'])}' for usage.\n")

    def _run(self, line: str | Sequence[str], stdin: str, terminal: Terminal) -> tuple[str, ...]:
        """Run a command and return the simulator's notes about it."""
        words, environment = split(line)
        known = program("etcdctl")
        asks_for_help = words[:1] == ["help"] or "--help" in words or "-h" in words
        words = [word for word in words if word not in ("--help", "-h")][words[:1] == ["help"] :]
        name, rest = find(known, words)
        if asks_for_help:
            terminal.out(help_text(known, name, VERSION))
            return ()
        if not name and (place := next_word(rest, known.flags)) is not None:
            raise CommandError(unknown_command(known, rest[place]))
        removal_hint = REMOVED.get(tuple(word for word in words if not word.startswith("-"))[:2], "")
        if name and name[0] in ETCDCTL:
            raise CommandError(f"etcdctl {name[0]} is not simulated")
        flags = known.commands[name].flags if name else {}
        if name in (("endpoint", "health"), ("endpoint", "status"), ("endpoint", "hashkv")):
            flags = {**flags, **known.commands["endpoint",].flags}
        try:
            arguments = parse(rest, {**known.flags, **flags}, stdin, environment)
        except UsageError as error:
            error.hint = removal_hint or (_DATA_DIR if name == ("defrag",) and "--data-dir" in str(error) else "")
            raise
        if name not in COMMANDS:  # a command group, or no command
            terminal.out(help_text(known, name, VERSION))
            terminal.err(f"({removal_hint})\n" if removal_hint else "")
            return ()
        COMMANDS[name](self._session(name, arguments, terminal))
        if name == ("watch",):
            return ("etcdctl watch has ended. The real command also prints later changes until it is interrupted.",)
        if arguments["user"]:
            return ("etcd's users are not simulated, so --user has no effect.",)
        return ()

    def _session(self, name: tuple[str, ...], arguments: Arguments, terminal: Terminal) -> Session:
        form = arguments["write-out"]
        if form not in (printing.SIMPLE, printing.JSON, printing.FIELDS, printing.TABLE):
            message = "protobuf is not simulated yet" if form == "protobuf" else "unsupported output format"
            raise CommandError(message, BAD_FEATURE)
        connect = partial(self._connect, "" if name == ("version",) else self._handshake_problem(arguments))
        member = UNREACHABLE
        if name[0] not in _CONNECT_THEMSELVES or arguments.flags.get("cluster"):
            member = next((one for one in map(connect, arguments["endpoints"]) if one != UNREACHABLE), UNREACHABLE)
        if member == UNREACHABLE and name[0] not in _CONNECT_THEMSELVES:
            raise CommandError(TIMED_OUT)
        caller = Caller(member=member)
        return Session(self._etcd, self._files, terminal, arguments, caller, form, arguments["hex"], self.run, connect)

    def _handshake_problem(self, arguments: Arguments) -> str:
        if self._host is None and not any(arguments[flag] for flag in ("cacert", "cert", "key")):
            return ""
        try:
            return handshake_problem(arguments.flags, self._host.read if self._host else read_default)
        except CertificateError as error:
            raise CommandError(str(error), BAD_ARGUMENTS) from None

    def _connect(self, handshake_problem: str, endpoint: str) -> int:
        """Return the number of the member at *endpoint*, or record a hint and return UNREACHABLE."""
        etcd, (address, _, port) = self._etcd, endpoint.rpartition("://")[2].rstrip("/").rpartition(":")
        address = address or "127.0.0.1"  # as in --endpoints=:2379
        numbers = {url.partition("://")[2]: one.number for one in etcd.members.values() for url in one.client_urls}
        if self._host is not None:
            address = self._host.addresses.get(address, address)
        elif address in LOOPBACK_HOSTS:
            numbers[f"{address}:{CLIENT_PORT}"] = min(etcd.members)
        number = numbers.get(f"{address}:{port}", UNREACHABLE)
        if self._host is not None and address in self._host.problems:
            problem = self._host.problems[address]
        elif not etcd.is_running(number):
            problem = f"no etcd member accepts clients at {endpoint}"
        elif endpoint.startswith("http://"):
            problem = "etcd accepts only TLS connections: use https:// in --endpoints"
        elif not (problem := handshake_problem):
            return number
        self._hints[problem] = None
        return UNREACHABLE
