"""etcdutl 3.6: works on files, not on a running cluster (etcd-io/etcd: etcdutl)."""

import re
from collections.abc import Callable, Mapping, Sequence
from posixpath import normpath
from typing import Any

from k8scourse.kube.etcd.errors import BUMP_NEEDS_MARK, EtcdError
from k8scourse.kube.etcd.members import MemberInfo, id_of, parse_initial_cluster
from k8scourse.kube.etcd.service import STORAGE_VERSION, VERSION, DataDir, Snapshot, hash_keys
from k8scourse.kube.etcdctl import printing
from k8scourse.kube.etcdctl.command_line import (
    BAD_ARGUMENTS,
    BAD_FEATURE,
    Arguments,
    CommandError,
    UsageError,
    find,
    parse,
    program,
    split,
)
from k8scourse.kube.etcdctl.not_simulated import ETCDUTL
from k8scourse.kube.etcdctl.session import Files
from k8scourse.kube.etcdctl.usage import API_VERSION, help_text, unknown_command
from k8scourse.kube.kubectl.output import Output, Terminal
from k8scourse.kube.machinery.go_format import go_quote
from k8scourse.kube.shell.paths import is_within

DATA_DIR = "/var/lib/etcd"
"""Where kubeadm keeps the data of the running member."""
_OLDEST_TARGET = (3, 5)


class Etcdutl:
    """The simulated etcdutl tool. *files* (snapshots) and *data_dirs* are keyed by path.

    *in_use* lists data directories that contain a member's files.
    """

    def __init__(self, files: Files[Snapshot], data_dirs: Files[DataDir], in_use: Sequence[str] = ()) -> None:
        self._in_use = in_use
        self._files = files
        self._data_dirs = data_dirs
        self._terminal = Terminal()
        self.commands: Mapping[tuple[str, ...], Callable[[Arguments], None]] = {
            ("snapshot", "status"): self._status,
            ("snapshot", "restore"): self._restore,
            ("hashkv",): self._hash,
            ("defrag",): self._check_data_dir,
            ("migrate",): self._migrate,
            ("version",): self._version,
        }

    def run(self, line: str | Sequence[str]) -> Output:
        """Run a command line, without the leading "etcdutl". Errors are reported in the output, not raised."""
        terminal = self._terminal = Terminal()
        exit_code = 0
        words, _ = split(line)
        known = program("etcdutl")
        asks_for_help = words[:1] == ["help"] or "--help" in words or "-h" in words
        words = [word for word in words if word not in ("--help", "-h")][words[:1] == ["help"] :]
        name, rest = find(known, words)
        try:
            if asks_for_help or (name not in self.commands and not rest and " ".join(name) not in ETCDUTL):
                terminal.out(help_text(known, name, VERSION))
            else:
                self._run(name, rest)
        except CommandError as failed:
            exit_code = failed.exit_code
            usage = "\n" + help_text(known, name, VERSION) if isinstance(failed, UsageError) else "\n"
            terminal.err(f"Error: {failed}{usage}")
        except EtcdError as refused:
            exit_code = 1
            terminal.err(f"Error: {refused.message.removeprefix('etcdserver: ')}\n")
        return Output(terminal.stdout, terminal.stderr, exit_code, terminal=terminal.text)

    def _run(self, name: tuple[str, ...], rest: list[str]) -> None:
        known = program("etcdutl")
        if " ".join(name) in ETCDUTL:
            raise CommandError(f"etcdutl {' '.join(name)} is not simulated yet")
        if name not in self.commands:
            raise CommandError(unknown_command(known, rest[0]))
        flags = known.commands[name].flags
        arguments = parse(rest, {**known.flags, **flags})
        missing = [f'"{one}"' for one, flag in flags.items() if flag.required and one not in arguments.given]
        if missing:
            raise UsageError(f"required flag(s) {', '.join(missing)} not set")
        if arguments["write-out"] not in (printing.SIMPLE, printing.JSON, printing.FIELDS, printing.TABLE):
            raise CommandError("unsupported output format", BAD_FEATURE)
        self.commands[name](arguments)

    def _show(self, arguments: Arguments, titles: Sequence[str], row: Sequence[str], plain: Mapping[str, Any]) -> None:
        form = arguments["write-out"]
        if form == printing.TABLE:
            self._terminal.out(printing.table(titles, [row]))
        elif form == printing.JSON:
            self._terminal.out(printing.as_json(plain))
        else:
            self._terminal.line(", ".join(row))

    def _file(self, path: str, verb: str) -> Snapshot:
        if path not in self._files:
            raise CommandError(f"{verb} {path}: no such file or directory")
        try:
            return self._files[path]
        except KeyError:
            raise CommandError(
                f"{path} was not written by etcdctl snapshot save; other files are not simulated"
            ) from None

    def _status(self, arguments: Arguments) -> None:
        if len(arguments.words) != 1:
            raise CommandError("snapshot status requires exactly one argument", BAD_ARGUMENTS)
        found = self._file(arguments.words[0], "stat")
        numbers = {
            "hash": found.hash,
            "revision": found.revision,
            "totalKey": found.total_keys,
            "totalSize": found.measure(),
        }
        if arguments["write-out"] == printing.FIELDS:
            names = ("Hash", "Revision", "Keys", "Size")
            fields = [*zip(names, numbers.values(), strict=True), ("Version", printing.Unquoted(STORAGE_VERSION))]
            self._terminal.out(printing.as_fields(fields))
            return
        size = printing.human_size(found.measure())
        row = [f"{found.hash:x}", str(found.revision), str(found.total_keys), size, STORAGE_VERSION]
        titles = ("hash", "revision", "total keys", "total size", "version")
        self._show(arguments, titles, row, {**numbers, "version": STORAGE_VERSION})

    def _hash(self, arguments: Arguments) -> None:
        if len(arguments.words) != 1:
            raise UsageError(f"accepts 1 arg(s), received {len(arguments.words)}")
        found = hash_keys(self._file(arguments.words[0], "open").store, arguments["rev"])
        numbers = {"hash": found.hash, "hashRevision": found.revision, "compactRevision": found.compacted or -1}
        titles = ("hash", "hash revision", "compact revision")
        if arguments["write-out"] == printing.FIELDS:
            fields = zip((title.capitalize() for title in titles), numbers.values(), strict=True)
            self._terminal.out(printing.as_fields(fields))
            return
        self._show(arguments, titles, list(map(str, numbers.values())), numbers)

    def _restore(self, arguments: Arguments) -> None:
        if len(arguments.words) != 1:
            raise CommandError("snapshot restore requires exactly one argument", BAD_ARGUMENTS)
        bump = arguments["bump-revision"]
        if bool(bump) != arguments["mark-compacted"]:
            raise CommandError(BUMP_NEEDS_MARK, BAD_ARGUMENTS)
        name = arguments["name"]
        peers = parse_initial_cluster(arguments["initial-cluster"], name, arguments["initial-advertise-peer-urls"])
        if arguments["wal-dir"]:
            raise CommandError("--wal-dir is not simulated")
        target = arguments["data-dir"] or f"{name}.etcd"
        occupied = (normpath(f"{path}/member/{name}") for path in self._in_use for name in ("snap", "wal"))
        if target.rstrip("/") in self._data_dirs or any(is_within(path, normpath(target)) for path in occupied):
            raise CommandError(f'data-dir "{target}" not empty or could not be read')
        snapshot = self._file(arguments.words[0], "open")
        ids = {one: id_of(url, arguments["initial-cluster-token"]) for one, url in peers.items()}
        members = tuple(MemberInfo(0, ids[one], (url,), one) for one, url in sorted(peers.items()))
        # A real cluster ID depends only on the member IDs. Including the data detects members with different data.
        cluster_id = id_of(*sorted(ids.values()), snapshot.hash, bump)
        try:
            self._data_dirs[target.rstrip("/")] = DataDir(snapshot, cluster_id, members, ids[name], bump)
        except OSError as error:
            raise CommandError(f"mkdir {target}: {str(error.strerror).lower()}") from None

    def _check_data_dir(self, arguments: Arguments) -> None:
        """Check that the data directory exists. Its free space and storage version are not simulated."""
        path = arguments["data-dir"].rstrip("/")
        if path not in self._data_dirs:
            raise CommandError(f"open {path}/member/snap/db: no such file or directory")
        try:
            self._data_dirs[path]
        except KeyError:
            raise CommandError(f"{path} is not the data directory of a stopped member; this is not simulated") from None

    def _migrate(self, arguments: Arguments) -> None:
        """Migrate a data directory to another storage version."""
        target = arguments["target-version"]
        if target.count(".") != 1:
            message = f'wrong target version format, expected "X.Y", got {go_quote(target)}'
            raise CommandError(message, BAD_ARGUMENTS)
        match = re.fullmatch(r"(\d+)\.(\d+)", target)
        if match is None:
            raise CommandError(f"failed to parse target version: {target}.0 is not in dotted-tri format", BAD_ARGUMENTS)
        if (int(match[1]), int(match[2])) < _OLDEST_TARGET:
            raise CommandError(f'target version "{target}" not supported. Minimal "3.5"', BAD_ARGUMENTS)
        self._check_data_dir(arguments)

    def _version(self, _: Arguments) -> None:
        self._terminal.out(f"etcdutl version: {VERSION}\nAPI version: {API_VERSION}\n")
