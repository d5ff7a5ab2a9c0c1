"""Simulated file utilities, such as cp, mv, rm, mkdir, ln, chmod, ls and find.

If an image's contents are unknown, any file to be copied or modified is assumed to exist.
"""

import re
import stat
from collections.abc import Callable, Iterator, Sequence
from fnmatch import fnmatchcase
from posixpath import basename, dirname
from posixpath import join as join_path

from k8scourse.kube.shell.assumed import Kind
from k8scourse.kube.shell.filesystem import IS_DIRECTORY, NOT_DIRECTORY, NOT_FOUND, file_error, with_permissions
from k8scourse.kube.shell.formatting import human_size
from k8scourse.kube.shell.limits import join
from k8scourse.kube.shell.machine import Machine, Program, ProgramResult
from k8scourse.kube.shell.modes import InvalidModeError, apply_chmod
from k8scourse.kube.shell.options import Options
from k8scourse.kube.shell.owners import is_name, owner_of
from k8scourse.kube.shell.tree import Directory, File, Link, Node, Owner, resolve
from k8scourse.kube.shell.words import UnsupportedScriptError

_EXISTS = "File exists"


def walk(machine: Machine, path: str, depth: int = -1) -> Iterator[tuple[str, Node]]:
    """Yield *path* and up to *depth* levels below it, without following links. Raises OSError."""
    machine.budget.spend()
    node = machine.find(path, follow=False)
    if node is None:
        raise file_error(NOT_FOUND, path)
    yield path, node
    for name in machine.listdir(path) if isinstance(node, Directory) and depth else ():
        yield from walk(machine, join_path(path, name), depth - 1)


def search(machine: Machine, start: str, depth: int = -1) -> Iterator[tuple[str, Node]]:
    """Like `walk`, but raise UnsupportedScriptError instead of omitting files that a real container has."""
    for path, node in walk(machine, start, depth):
        if isinstance(node, Directory) and depth:
            machine.require_listing(path)
        yield path, node


class _RemovalError(OSError):
    """A program has found a file, but cannot remove it."""


def _remove(machine: Machine, path: str) -> None:
    try:
        machine.remove(path)
    except OSError as error:
        raise _RemovalError(error.errno, error.strerror, error.filename) from None


def _for_each(
    name: str, verb: str, paths: Sequence[str], machine: Machine, action: Callable[[str], str | None]
) -> ProgramResult:
    """Apply *action* to every path, and collect its output and errors."""
    output, errors = list[str](), [] if paths else [f"{name}: missing operand\n"]
    cannot = "cannot" if machine.gnu else "can't"
    for path in paths:
        machine.budget.spend()
        try:
            output.append(action(path) or "")
        except OSError as error:
            failed = "create" if verb == "stat" and error.filename != path else verb
            failed = "remove" if isinstance(error, _RemovalError) else failed
            is_plain = verb in ("access", "touch") and not machine.gnu
            subject = error.filename if is_plain else f"{cannot} {failed} '{error.filename}'"
            errors.append(f"{name}: {subject}: {error.strerror}\n")
    return ProgramResult(int(bool(errors)), join(output), errors=join(errors))


def _parse(argv: Sequence[str], declared: str, machine: Machine) -> Options:
    """Parse the command line of a program that also has the option --verbose."""
    options = Options(argv, f"{declared} v,verbose")
    if "v" in options:
        machine.record(Kind.OMISSION, f"the messages of {argv[0]} -v")
    return options


def _remove_tree(machine: Machine, path: str) -> None:
    if machine.path(path) == "/" or basename(path.rstrip("/")) in (".", ".."):
        raise file_error("Operation not permitted", path)
    for entry, _ in reversed(list(walk(machine, path))):
        _remove(machine, entry)


def _copy_tree(machine: Machine, source: str, target: str, *, keeps_owner: bool, follows: bool) -> None:
    files = machine.files
    if f"{machine.path(target)}/".startswith(f"{machine.path(source).rstrip('/')}/"):
        raise file_error("Invalid argument", target)
    for path, found in list(walk(machine, source)):
        destination = join_path(target, path[len(source) :].lstrip("/")) if path != source else target
        if any(demand.file and demand.file[0] == machine.path(path) for demand in machine.demands):
            raise UnsupportedScriptError("copying or moving a file from dd or fallocate")
        if follows and isinstance(found, Link):
            original = resolve(files.root, machine.path(path))
            is_broken = files.find(original) is None or isinstance(files.find(original, follow=False), Link)
            if is_broken:
                raise file_error(NOT_FOUND, path)
            _copy_tree(machine, original, destination, keeps_owner=keeps_owner, follows=True)
            continue
        node = files.load(machine.path(path)) or found if isinstance(found, File) else found
        owner, old = node.owner if keeps_owner else files.owner, files.find(machine.path(destination))
        if old is not None and isinstance(old, Directory) != isinstance(node, Directory):
            raise file_error(IS_DIRECTORY if isinstance(old, Directory) else NOT_DIRECTORY, destination)
        if not isinstance(node, Directory):
            machine.create(destination, with_permissions(node, None, owner))
        elif old is None:
            machine.create(destination, Directory({}, node.mode, owner))


def copy_or_move(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    """Simulate cp and mv. If the target is a directory, the sources are placed inside it."""
    options = _parse(argv, "r,R,recursive a,archive p,preserve f,force n,no-clobber L,dereference P,d T t=", machine)
    sources, files, moves = options.operands, machine.files, argv[0] == "mv"
    target = options.get("t") or (sources.pop() if sources else "")
    is_recursive = moves or "r" in options or "a" in options
    follows = "L" in options or not (is_recursive or "P" in options)

    def transfer(source: str) -> None:
        node = files.find(machine.path(source), follow=follows)
        names_directory = target.endswith("/") and not isinstance(node, Directory)
        inside = "T" not in options and (files.is_directory(machine.path(target)) or names_directory or sources[1:])
        destination = join_path(target, basename(source.rstrip("/"))) if inside else target
        if "n" in options and files.find(machine.path(destination)):
            return
        if node is None:
            is_known = machine.listed or machine.is_missing(source) or machine.knows_modes(machine.path(source))
            is_unknown = machine.is_container and not (is_known or moves)
            if is_unknown and (is_recursive or "*" in source):
                raise UnsupportedScriptError(" ".join(argv))
            # An unexpanded glob means that nothing matched.
            if machine.listed or "*" in source:
                raise file_error(NOT_FOUND, source)
            if machine.is_container:
                if not machine.is_unlisted(machine.path(source)):
                    raise file_error(NOT_FOUND, source)
                machine.assume(f"{argv[0]} {source}")
            machine.create(destination, File("", owner=files.owner))
            return
        if isinstance(node, Directory) and not is_recursive:
            raise file_error(IS_DIRECTORY, source)
        _copy_tree(machine, source, destination, keeps_owner=moves or "p" in options or "a" in options, follows=follows)
        if argv[0] == "install" and (copy := files.load(machine.path(destination))):
            machine.create(destination, with_permissions(copy, 0o755, copy.owner))
        if moves:
            _remove_tree(machine, source)

    return _for_each(argv[0], "stat", sources, machine, transfer)


def touch(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    """Create each file that does not exist."""

    def create(path: str) -> None:
        node = machine.files.load(machine.path(path))
        if not isinstance(node, Directory):
            machine.create(path, node or File("", owner=machine.files.owner))

    return _for_each("touch", "touch", Options(argv, "a m").operands, machine, create)


def remove(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    """Simulate rm and rmdir."""
    options = _parse(argv, "r,R,recursive f,force", machine)

    def delete(path: str) -> None:
        node = machine.files.find(machine.path(path), follow=False) if path else None
        if node is None and "f" in options:
            return
        if argv[0] == "rmdir" and node and (not isinstance(node, Directory) or machine.listdir(path)):
            raise file_error("Directory not empty" if isinstance(node, Directory) else NOT_DIRECTORY, path)
        if argv[0] == "rm" and isinstance(node, Directory) and "r" not in options:
            raise file_error(IS_DIRECTORY, path)
        _remove_tree(machine, path)

    return _for_each(argv[0], "remove", options.operands or ([""] if "f" in options else []), machine, delete)


def make_directory(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    """Simulate mkdir with -p and -m."""
    options, files = _parse(argv, "p,parents m,mode=", machine), machine.files

    def create(path: str, mode: int = 0o755) -> None:
        full = machine.path(path)
        if "p" in options and files.is_directory(full):
            return
        if files.find(full) is not None:
            raise file_error(_EXISTS, path)
        if "p" in options:
            create(dirname(full))
        machine.create(path, Directory({}, mode, files.owner))

    mode = int(options.get("m", "755"), 8) & 0o7777
    return _for_each("mkdir", "create directory", options.operands, machine, lambda path: create(path, mode))


def make_temporary(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    """Simulate mktemp, with reproducible names."""
    options, taken = Options(argv, "d"), set(machine.listdir("/tmp"))
    if options.operands:
        raise UnsupportedScriptError("mktemp with a template")
    name = next(name for number in range(len(taken) + 1) if (name := f"tmp.{number:06}") not in taken)
    owner = machine.files.owner
    machine.create(f"/tmp/{name}", Directory({}, 0o700, owner) if "d" in options else File("", 0, 0o600, owner))
    return ProgramResult(output=f"/tmp/{name}\n")


def link(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    """Simulate ln. A hard link is a copy."""
    options, files = _parse(argv, "s,symbolic f,force n", machine), machine.files
    *sources, target = options.operands

    if "s" not in options:
        machine.assume("a hard link")

    def create(source: str) -> None:
        inside = isinstance(files.find(machine.path(target), follow="n" not in options), Directory)
        path = join_path(target, basename(source)) if inside else target
        if "f" not in options and files.find(machine.path(path), follow=False):
            raise file_error(_EXISTS, path)
        original = machine.path(source)
        node = Link(source, files.owner) if "s" in options else files.load(original)
        if node is None or isinstance(node, Directory):
            raise file_error(IS_DIRECTORY if node else NOT_FOUND, source)
        machine.create(path, node)

    return _for_each("ln", "access", sources, machine, create)


def _may_change(machine: Machine, program: str, path: str, old: Node, new: Node) -> bool:
    """Return whether the process may change the mode or owner of a file (chmod(2), chown(2))."""
    who = machine.identity
    if ("FOWNER" if program == "chmod" else "CHOWN") in who.capabilities:
        return True
    is_own = old.owner.user == who.user and new.owner.group in (old.owner.group, *who.groups)
    return new.owner.user == old.owner.user and (is_own or not machine.knows_modes(path))


def change_permissions(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    """Simulate chmod, chown and chgrp."""
    words = [f"a{word}" if re.fullmatch("-[rwx]+", word) else word for word in argv]
    options, files = _parse(words, "R,recursive f h", machine), machine.files
    setting, *paths = options.operands

    def changed(node: Node) -> Node:
        if argv[0] == "chmod":
            mode = apply_chmod(setting, node.mode, directory=isinstance(node, Directory))
            return with_permissions(node, mode, node.owner)
        user, colon, group = (f":{setting}" if argv[0] == "chgrp" else setting).partition(":")
        new = owner_of(f"{user}:{group}" if group else user, files.root)
        # An unknown name resolves to root.
        if machine.is_container and any(
            is_name(name) and not number for name, number in zip((user, group), new, strict=True)
        ):
            raise UnsupportedScriptError(" ".join(argv))
        owner = Owner(new.user if user else node.owner.user, new.group if colon else node.owner.group)
        return with_permissions(node, None, owner)

    def change(path: str) -> None:
        start = resolve(files.root, machine.path(path))
        if machine.listed or files.find(start) or machine.is_missing(start):
            for entry, node in walk(machine, start, -1 if "R" in options else 0):
                new, refusal = changed(node), machine.refuses(entry) if machine.refuses else ""
                if refusal != "Read-only file system" and not _may_change(machine, argv[0], entry, node, new):
                    refusal = "Operation not permitted"
                if refusal:
                    raise file_error(refusal, entry)
                files.store(entry, new)

    try:
        return _for_each(argv[0], "access", paths, machine, change)
    except InvalidModeError:
        return ProgramResult(1, errors=f"{argv[0]}: invalid mode: '{setting}'\n")


def tar(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    """Simulate tar. Created archives are empty files, and extraction produces no files."""
    if not argv[1:]:
        return ProgramResult(1, errors="Usage: tar c|x|t [-f TARFILE] [-C DIR] [FILE]...\n")
    flags = argv[1].lstrip("-")
    if not set(flags) & set("cx"):
        raise UnsupportedScriptError(" ".join(argv))
    archive = argv[2] if "f" in flags and len(argv) > 2 else "-"
    if "c" in flags:
        machine.assume("tar")
        return ProgramResult(files=() if archive == "-" else ((archive, ""),))
    if (
        archive != "-"
        and machine.path(archive) not in machine.files
        and (machine.listed or machine.is_missing(archive))
    ):
        return ProgramResult(1, errors=f"tar: can't open '{archive}': {NOT_FOUND}\n")
    machine.read()
    machine.assume("tar")
    return ProgramResult()


def _account(machine: Machine, database: str, number: int) -> str:
    entries = (line.split(":") for line in machine.files.get(database, "")[:10_000].splitlines())
    return next((entry[0] for entry in entries if entry[2:3] == [str(number)]), str(number or "root"))


def _long_entry(machine: Machine, name: str, node: Node, options: Options) -> str:
    kind = stat.S_IFDIR if isinstance(node, Directory) else stat.S_IFLNK if isinstance(node, Link) else stat.S_IFREG
    user, group = _account(machine, "/etc/passwd", node.owner.user), _account(machine, "/etc/group", node.owner.group)
    if "n" in options:
        user, group = map(str, node.owner)
    size = 4096 if isinstance(node, Directory) else node.size
    shown_size = human_size(size) if "h" in options else str(size)
    target = f" -> {node.target}" if isinstance(node, Link) else ""
    # Files have no timestamps.
    return f"{stat.filemode(kind | node.mode)}    1 {user:8} {group:8} {shown_size:>9} Jan  1 00:00 {name}{target}\n"


def list_files(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    """Simulate ls, with one name per line."""
    options, files = Options(argv, "a,all A l n d h 1 r t R L color"), machine.files
    paths = sorted(options.operands or ["."], key=lambda path: (files.is_directory(machine.path(path)), path))

    is_long = "l" in options or "n" in options
    if "t" in options:
        # Files have no timestamps. The names are still right, so the command does not fail.
        machine.record(Kind.STEP, "sorting files by time")

    def entry(name: str, path: str) -> str:
        node = files.find(machine.path(path), follow="L" in options) if is_long else None
        machine.budget.spend(bool(node))
        return _long_entry(machine, name, node, options) if node else f"{name}\n"

    def show(path: str) -> str:
        if machine.find(path, follow=False) is None:
            raise file_error(NOT_FOUND, path)
        if "d" in options or not files.is_directory(machine.path(path)):
            return entry(path, path)
        machine.require_listing(path)
        names = [name for name in machine.listdir(path) if name[0] != "." or "a" in options or "A" in options]
        shown = sorted([".", "..", *names] if "a" in options else names, reverse="r" in options)
        text = f"\n{path}:\n" if paths[1:] or "R" in options else ""
        text += f"total {4 * len(shown)}\n" if is_long else ""
        text += "".join(entry(name, join_path(path, name)) for name in shown)
        below = [join_path(path, name) for name in names if "R" in options]
        return text + join(show(sub) for sub in below if isinstance(next(walk(machine, sub))[1], Directory))

    result = _for_each("ls", "access", paths, machine, show)
    return result._replace(code=result.code * (2 if machine.gnu else 1), output=result.output.removeprefix("\n"))


def find(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    """Simulate find with -name, -path, -type, -maxdepth, -print0 and -delete."""
    words = [f"-{word}" if word.startswith("-") else word for word in argv]
    options = Options(words, "name= path= type= maxdepth= print print0 delete")
    kind = {"f": File, "d": Directory, "l": Link, "": object}.get(options.get("type"))
    if kind is None or {"!", "("} & set(options.operands):
        raise UnsupportedScriptError(" ".join(argv))

    def matches(start: str) -> str:
        found = [
            path
            for path, node in search(machine, start, int(options.get("maxdepth", "-1")))
            if isinstance(node, kind)
            and all(fnmatchcase(basename(path), pattern) for pattern in options.all("name"))
            and all(fnmatchcase(path, pattern) for pattern in options.all("path"))
        ]
        if "delete" not in options:
            return join(path + ("\0" if "print0" in options else "\n") for path in found)
        for path in reversed(found):
            if path != "." and not machine.listdir(path):
                _remove(machine, path)
        return ""

    return _for_each("find", "access", options.operands or ["."], machine, matches)


PROGRAMS: dict[str, Program] = {
    **dict.fromkeys(("cp", "mv", "install"), copy_or_move),
    **dict.fromkeys(("chmod", "chown", "chgrp"), change_permissions),
    **dict.fromkeys(("rm", "rmdir"), remove),
    "touch": touch,
    "mkdir": make_directory,
    "mktemp": make_temporary,
    "ln": link,
    "ls": list_files,
    "find": find,
}
"""The fully simulated programs by name."""
