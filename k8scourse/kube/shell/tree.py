"""Immutable file trees, shared between layers, caches and forks."""

from collections.abc import Iterator, Mapping
from functools import cached_property
from hashlib import sha256
from typing import NamedTuple

from k8scourse.kube.shell.paths import absolute, clean, parts_of

_MAX_LINKS = 255


class Owner(NamedTuple):
    """A numeric user ID and group ID."""

    user: int = 0
    group: int = 0

    def __str__(self) -> str:
        return f"{self.user}:{self.group}"


ROOT = Owner()


class Binary(NamedTuple):
    """What a compiled program needs in order to start."""

    platform: str = "linux/amd64"
    loader: str = ""
    """The path of the dynamic loader, or "" if the program is statically linked."""
    libraries: tuple[str, ...] = ()
    glibc: int = 0
    """The minor version of glibc that it requires. For libc.so.6, the version that it provides."""


def _length(text: str) -> int:
    """Return the UTF-8 length of *text* in bytes."""
    return len(text) if text.isascii() else len(text.encode(errors="replace"))


class File:
    """A regular file; *content* is None where only its size is known."""

    def __init__(
        self,
        content: str | None,
        size: int | None = None,
        mode: int | None = None,
        owner: Owner = ROOT,
        archive: Mapping[str, str] | None = None,
        *,
        binary: Binary | None = None,
    ) -> None:
        self.content = content
        self.binary = binary
        self.size = size if size is not None else _length(content or "")
        self.mode = 0o644 if mode is None else mode
        self.has_explicit_mode = mode is not None
        """Without an explicit mode, the file is treated as executable, because plain-text contexts have no mode
        bits.
        """
        self.owner = owner
        self.archive = archive
        """The contents that ADD extracts, if the file is a tar archive."""
        self._digest = b""

    @property
    def digest(self) -> bytes:
        """A hash of the content, mode and owner. Timestamps are not included."""
        # Cached manually, because functools.cached_property takes a lock for each of thousands of files.
        if not self._digest:
            archive = self.archive and [*self.archive.items()]
            attributes = (
                f"{self.content is None} {self.size} {self.mode} {self.owner.user} {self.owner.group} {archive}\0"
            )
            attributes += repr(self.binary) if self.binary else ""
            self._digest = sha256((attributes + (self.content or "")).encode(errors="surrogatepass")).digest()
        return self._digest

    def with_permissions(self, mode: int | None, owner: Owner) -> File:
        """Return a copy with a new owner and mode. If *mode* is None, the mode is unchanged."""
        kept = self.mode if self.has_explicit_mode else None
        return File(self.content, self.size, kept if mode is None else mode, owner, self.archive, binary=self.binary)


class Link:
    """A symbolic link."""

    size = 0
    mode = 0o777

    def __init__(self, target: str, owner: Owner = ROOT) -> None:
        self.target = target
        self.owner = owner

    @cached_property
    def digest(self) -> bytes:
        """A hash of the target and owner."""
        return sha256(repr((self.target, self.owner)).encode()).digest()


class Whiteout:
    """A layer entry that marks a path in lower layers as deleted."""

    size = 0
    mode = 0
    owner = ROOT
    digest = b"gone"


WHITEOUT = Whiteout()


class Directory:
    """A directory; its entries are shared and must not be changed."""

    def __init__(
        self, entries: Mapping[str, Node] | None = None, mode: int = 0o755, owner: Owner = ROOT, opaque: bool = False
    ) -> None:
        self.entries: Mapping[str, Node] = entries or {}
        self.mode = mode
        self.owner = owner
        self.opaque = opaque
        """Whether this directory hides the contents of the same directory in lower layers."""

    @cached_property
    def size(self) -> int:
        """The total size of all contained files, in bytes."""
        return sum(node.size for node in self.entries.values())

    @cached_property
    def digest(self) -> bytes:
        """A hash of the directory's contents, mode and owner."""
        found = sha256(repr((self.mode, self.owner, self.opaque)).encode())
        for name in sorted(self.entries):
            found.update(name.encode(errors="surrogatepass") + b"\0" + self.entries[name].digest)
        return found.digest()

    def with_entry(self, name: str, node: Node | None) -> Directory:
        """Return a copy with the entry *name* set to *node*, or removed if *node* is None."""
        entries = {**self.entries}
        if node is None:
            entries.pop(name, None)
        else:
            entries[name] = node
        return Directory(entries, self.mode, self.owner, self.opaque)


Node = File | Link | Directory | Whiteout
EMPTY = Directory()


def resolve(root: Directory, path: str, *, follow: bool = True) -> str:
    """Resolve the symlinks in *path* without leaving *root*. The last component is resolved only if *follow*.

    A path that does not exist keeps its names. Source: containerd/continuity fs.RootPath
    """
    done: list[str] = []
    todo = parts_of(absolute(path))
    links = 0
    parent: Node | None = root
    while todo:
        name = todo.pop(0)
        if name == "..":
            done = done[:-1]
            parent = get(root, done)
            continue
        node = parent.entries.get(name) if isinstance(parent, Directory) else None
        if isinstance(node, Link) and (todo or follow) and links < _MAX_LINKS:
            links += 1
            if node.target.startswith("/"):
                done = []
                parent = root
            todo = [part for part in node.target.split("/") if part not in ("", ".")] + todo
        else:
            done.append(name)
            parent = node
    return "/" + "/".join(done)


def get(root: Directory, parts: list[str]) -> Node | None:
    """Return the node at the path components *parts* without following symlinks, or None."""
    node: Node = root
    for part in parts:
        if not isinstance(node, Directory) or part not in node.entries:
            return None
        node = node.entries[part]
    return node


def find(root: Directory, path: str, *, follow: bool = True) -> Node | None:
    """Resolve *path* and return its node, or None."""
    node: Node | None = root
    for name in parts_of(absolute(path)):
        node = node.entries.get(name) if isinstance(node, Directory) else None
        if isinstance(node, Link):
            return get(root, parts_of(resolve(root, path, follow=follow)))
    return node


def locate(root: Directory, name: str, search: str, directory: str) -> str | None:
    """Return the path of the program *name*, or None. The PATH *search* applies unless the name has a slash."""
    names = [name] if "/" in name else [f"{folder or '.'}/{name}" for folder in search.split(":")]
    return next((path for one in names if isinstance(find(root, path := absolute(one, directory)), File)), None)


def put(root: Directory, parts: list[str], node: Node | None, like: Directory | None = None) -> Directory:
    """Return a copy of *root* with *node* at *parts*. Missing directories take their mode and owner from *like*."""
    if not parts:
        return node if isinstance(node, Directory) else root
    name, *rest = parts
    if not rest:
        return root.with_entry(name, node)
    inside = root.entries.get(name)
    model = like.entries.get(name) if like else None
    below = model if isinstance(model, Directory) else None
    if not isinstance(inside, Directory):
        if node is None:
            return root
        mode, owner = (below.mode, below.owner) if below else (0o755, ROOT)
        inside = Directory({}, mode, owner, opaque=isinstance(inside, Whiteout))
    return root.with_entry(name, put(inside, rest, node, below))


def walk(root: Directory, path: str = "") -> Iterator[tuple[str, Node]]:
    """Yield (path, node) for everything under *root* in sorted order, directories before their contents."""
    for name in sorted(root.entries):
        node = root.entries[name]
        yield f"{path}/{name}", node
        if isinstance(node, Directory):
            yield from walk(node, f"{path}/{name}")


def tree_of(files: Mapping[str, object]) -> Directory:
    """Build a tree from a mapping of paths to file specifications (see tests/conformance/README.md)."""
    building: _MutableTree = {}
    # Cache directories, because most files share a parent with an earlier file.
    folders: dict[str, _MutableTree] = {"": building}
    for path, value in files.items():
        folder, _, name = path.removeprefix("/").rpartition("/")
        inside = folders.get(folder) if name not in ("", ".", "..") else None
        if inside is None:
            *parents, name = parts_of(clean(f"/{path}"))
            inside = building
            for parent in parents:
                below = inside.setdefault(parent, {})
                if not isinstance(below, dict):
                    raise ValueError(f"{path}: {parent} is a file, not a directory")
                inside = below
            folders["/".join(parents)] = inside
        inside[name] = node_of(value)
    return _directory(building)


_MutableTree = dict[str, "_MutableTree | File | Link"]


def _directory(entries: _MutableTree) -> Directory:
    return Directory({name: _directory(node) if isinstance(node, dict) else node for name, node in entries.items()})


def node_of(value: object) -> File | Link:
    """Build a file or link from a specification: a string, `{size: 10}`, `{symlink: x}` or `{tar: {x: "1"}}`."""
    if isinstance(value, str):
        return File(value)
    if isinstance(value, Mapping) and "symlink" in value:
        return Link(str(value["symlink"]))
    if isinstance(value, Mapping) and "tar" in value:
        archive = {str(name): str(text) for name, text in value["tar"].items()}
        return File(None, 512 * (2 + len(archive)) + sum(map(len, archive.values())), archive=archive)
    if isinstance(value, Mapping) and "size" in value:
        return File(None, int(value["size"]))
    raise ValueError(f"a file must be a string or a mapping with size, symlink or tar, got {value!r}")
