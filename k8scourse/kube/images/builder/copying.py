"""The file operations of COPY and ADD: wildcards, directories, owners, modes and archives.

Source: moby/buildkit solver/llbsolver/file/backend.go docopy; tonistiigi/fsutil copy/copy.go; cache/contenthash
"""

from collections.abc import Mapping
from dataclasses import dataclass
from hashlib import sha256
from posixpath import basename, dirname

from k8scourse.kube.images.builder.errors import BuildError
from k8scourse.kube.images.builder.matching import ParentMatches, Pattern, compile_glob, has_wildcards, matches
from k8scourse.kube.images.builder.snapshot import Snapshot
from k8scourse.kube.machinery.go_format import go_quote
from k8scourse.kube.shell.modes import apply_chmod
from k8scourse.kube.shell.paths import clean
from k8scourse.kube.shell.tree import (
    EMPTY,
    ROOT,
    Directory,
    File,
    Link,
    Node,
    Owner,
    Whiteout,
    find,
    get,
    parts_of,
    resolve,
    tree_of,
)


@dataclass(frozen=True, slots=True)
class CopyRule:
    """The options for copying files."""

    owner: Owner | None = None
    """None preserves the source's owner."""
    mode: int | None = None
    """A mode for every file and directory."""
    mode_text: str = ""
    """A symbolic mode relative to the existing one, such as +x."""
    include: tuple[Pattern, ...] = ()
    exclude: tuple[Pattern, ...] = ()
    unpack: bool = False

    @property
    def changes_nothing(self) -> bool:
        """Whether files are copied unchanged."""
        return self == CopyRule(unpack=self.unpack)

    def node(self, node: File | Link) -> File | Link:
        """Return *node* with the owner and mode options applied."""
        owner = node.owner if self.owner is None else self.owner
        if isinstance(node, Link):
            return node if owner == node.owner else Link(node.target, owner)
        mode = apply_chmod(self.mode_text, node.mode) if self.mode_text else self.mode
        return node if mode is None and owner == node.owner else node.with_permissions(mode, owner)

    def directory_permissions(self, node: Directory) -> tuple[int, Owner]:
        """Return the mode and owner of a copied directory."""
        mode = apply_chmod(self.mode_text, node.mode, directory=True) if self.mode_text else self.mode
        return node.mode if mode is None else mode, node.owner if self.owner is None else self.owner

    @property
    def new_directory(self) -> tuple[int, Owner]:
        """The mode and owner of automatically created parent directories."""
        return 0o755 if self.mode is None else self.mode, self.owner or ROOT


def expand_source(root: Directory, path: str) -> list[str]:
    """Expand the wildcards in *path*. Raises BuildError if a literal path does not exist."""
    if not has_wildcards(path):
        if find(root, path) is None:
            raise missing_source_error(root, path)
        return [path]
    parts = parts_of(clean(path))
    fixed = next(index for index, part in enumerate(parts) if has_wildcards(part))
    start = resolve(root, "/" + "/".join(parts[:fixed]))
    inside = get(root, parts_of(start))
    if not isinstance(inside, Directory):
        if inside is None:
            raise BuildError(f"lstat {start}: no such file or directory")
        return []
    pattern, depth = compile_glob("/".join(parts[fixed:])), len(parts) - fixed  # a wildcard never crosses a slash
    return [start.rstrip("/") + found for found in _at_depth(inside, depth) if pattern.fullmatch(found[1:])]


def _at_depth(inside: Directory, depth: int) -> list[str]:
    names = sorted(inside.entries)
    if depth == 1:
        return [f"/{name}" for name in names]
    below = [(name, node) for name in names if isinstance(node := inside.entries[name], Directory)]
    return [f"/{name}{path}" for name, node in below for path in _at_depth(node, depth - 1)]


def reference_of(root: Directory) -> str:
    """Return a BuildKit-style ref ID derived from the filesystem's content."""
    letters = "0123456789abcdefghijklmnopqrstuvwxyz"
    number, text = int.from_bytes(root.digest[:17], "big"), ""
    for _ in range(25):
        number, digit = divmod(number, 36)
        text += letters[digit]
    return text


def content_digest(root: Directory, path: str, rule: CopyRule) -> bytes:
    """Return the cache digest of the files that match *path*, covering names, content, owners and modes."""
    found = sha256(basename(path).encode())
    for source in expand_source(root, path):
        node = find(root, source)
        if node is None:
            continue
        found.update(basename(source).encode() + b"\0")
        filtered = isinstance(node, Directory) and (rule.include or rule.exclude)
        found.update(_filter_directory(node, rule).digest if filtered and isinstance(node, Directory) else node.digest)
    return found.digest()


def _filter_directory(node: Directory, rule: CopyRule) -> Directory:
    return _merge_directories(EMPTY, node, CopyRule(include=rule.include, exclude=rule.exclude))[1]


def copy_path(target: Snapshot, root: Directory, source: str, destination: str, rule: CopyRule) -> None:
    """Copy the files in *root* that match *source* to *destination* in *target*. Raises BuildError."""
    for path in expand_source(root, source):
        node = find(root, path)
        if node is None or isinstance(node, Whiteout):
            raise BuildError(f"lstat {resolve(root, path)}: no such file or directory")
        try:
            if rule.unpack and isinstance(node, File) and node.archive is not None:
                _unpack(target, node.archive, destination, rule)
            else:
                _copy(target, node, path, destination, rule)
        except NotADirectoryError as error:
            raise BuildError(str(error)) from None


def _unpack(target: Snapshot, archive: Mapping[str, str], destination: str, rule: CopyRule) -> None:
    place = target.make_directories(destination, 0o755, rule.owner or ROOT)
    _merge(target, place, tree_of(archive), CopyRule(owner=rule.owner))


def _copy(target: Snapshot, node: File | Link | Directory, path: str, destination: str, rule: CopyRule) -> None:
    named = basename(destination) not in ("", ".")
    mode, owner = rule.new_directory
    target.make_directories(dirname(destination) if named else destination, mode, owner)
    place = resolve(target.root, destination)
    if isinstance(node, Directory):
        there = get(target.root, parts_of(place))
        if there is not None and not isinstance(there, Directory):
            raise BuildError(f"cannot copy to non-directory: {place}")
        target.make_directories(place, mode, owner)
        _merge(target, place, node, rule)
        return
    if isinstance(get(target.root, parts_of(place)), Directory):
        place = f"{place.rstrip('/')}/{basename(clean(path))}"
    if isinstance(get(target.root, parts_of(place)), Directory):
        raise BuildError(f"cannot replace to directory {place} with file")
    target.write(place, rule.node(node))


def _merge(target: Snapshot, place: str, source: Directory, rule: CopyRule) -> None:
    before = get(target.root, parts_of(place))
    after, layer = _merge_directories(before if isinstance(before, Directory) else EMPTY, source, rule, place)
    if layer.entries:
        target.graft(place, after, layer)


def _merge_directories(
    before: Directory,
    source: Directory,
    rule: CopyRule,
    place: str = "/",
    path: str = "",
    included: ParentMatches = (),
    excluded: ParentMatches = (),
) -> tuple[Directory, Directory]:
    """Merge *source* into *before*. Return the merged directory and a directory with only the copied files."""
    entries, new = {**before.entries}, dict[str, Node]()
    shares = rule.changes_nothing
    for name in sorted(source.entries):
        node, there = source.entries[name], entries.get(name)
        if shares and (there is None or (not isinstance(there, Directory) and not isinstance(node, Directory))):
            entries[name] = new[name] = node  # share the subtree instead of copying it
            continue
        inner, where = f"{path}{name}", f"{place.rstrip('/')}/{name}"
        expected, below_in = matches(rule.include, inner, included) if rule.include else (True, ())
        unwanted, below_ex = matches(rule.exclude, inner, excluded) if rule.exclude else (False, ())
        takes = expected and not unwanted
        if isinstance(node, Directory):
            if takes and there is not None and not isinstance(there, Directory):
                raise BuildError(f"cannot copy to non-directory: {where}")
            old = there if isinstance(there, Directory) else None
            after, layer = _merge_directories(old or EMPTY, node, rule, where, f"{inner}/", below_in, below_ex)
            if takes or layer.entries:
                permissions = rule.directory_permissions(node) if takes or old is None else (old.mode, old.owner)
                entries[name] = Directory(after.entries, *permissions)
                new[name] = Directory(layer.entries, *permissions)
        elif takes and not isinstance(node, Whiteout):
            if isinstance(there, Directory):
                raise BuildError(f"cannot replace to directory {where} with file")
            entries[name] = new[name] = rule.node(node)
    return Directory(entries, before.mode, before.owner), Directory(new, before.mode, before.owner)


def missing_source_error(root: Directory, path: str) -> BuildError:
    """Return the error for a missing COPY source."""
    return BuildError(
        "failed to compute cache key: failed to calculate checksum of ref "
        f"{reference_of(root)}: {go_quote(clean(path))}: not found"
    )
