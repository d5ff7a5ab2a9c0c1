"""The file system that simulated programs use, in containers, image builds and the workspace."""

from collections.abc import Iterator, Mapping
from posixpath import dirname
from stat import S_ISGID
from typing import Self

from k8scourse.kube.shell.limits import Budget, check_size
from k8scourse.kube.shell.paths import absolute, parts_of
from k8scourse.kube.shell.tree import (
    EMPTY,
    ROOT,
    WHITEOUT,
    Directory,
    File,
    Link,
    Node,
    Owner,
    find,
    get,
    put,
    resolve,
    walk,
)

NOT_FOUND, IS_DIRECTORY, NOT_DIRECTORY = "No such file or directory", "Is a directory", "Not a directory"
_MAX_PATH_DEPTH = 64


def file_error(reason: str, path: str) -> OSError:
    """Return an OSError whose text does not depend on the host's C library."""
    return OSError(0, reason, path)


def encode(text: str) -> bytes:
    """Convert file content to bytes. Surrogates stand for bytes that are not valid UTF-8."""
    return text.encode(errors="surrogateescape")


def decode(data: bytes) -> str:
    """Convert bytes to file content without loss."""
    return data.decode(errors="surrogateescape")


def printable(text: str) -> str:
    """Replace the bytes that are not valid UTF-8."""
    return text if text.isascii() else text.encode(errors="replace").decode()


def with_permissions(node: Node, mode: int | None, owner: Owner) -> Node:
    """Return *node* with another owner and, unless it is None, another mode."""
    if isinstance(node, Directory):
        return Directory(node.entries, node.mode if mode is None else mode, owner)
    if isinstance(node, Link):
        return Link(node.target, owner)
    return node.with_permissions(mode, owner) if isinstance(node, File) else node


class StoredFile(str):
    """The text of a file on a simulated disk, with the node that holds its type, mode and owner."""

    node: Node

    @classmethod
    def of(cls, node: Node) -> Self:
        """Wrap a node. The entries of a directory are stored separately."""
        stored = cls(node.content or "" if isinstance(node, File) else "")
        stored.node = node
        return stored


class FileSystem(Mapping[str, str]):
    """A mutable reference to an immutable file tree. As a mapping, it has the text of each regular file.

    Paths are absolute. Operations raise OSError.
    """

    creates_parents = True
    """Whether missing parent directories are assumed to exist, because an image is only partly known."""

    budget: Budget | None = None
    """What decides how large a file may be, if not the usual limit."""

    def __init__(self, files: Mapping[str, str] | None = None, root: Directory = EMPTY) -> None:
        self.root = root
        self.owner = ROOT
        """The owner of new files."""
        self.overlay(files or {})

    def __getitem__(self, path: str) -> str:
        if not isinstance(self.find(path), File):
            raise KeyError(path)
        return self.read(path)

    def __iter__(self) -> Iterator[str]:
        return (path for path, node in walk(self.root) if isinstance(node, File))

    def __len__(self) -> int:
        return sum(1 for _ in self)

    def copy(self) -> FileSystem:
        """Return an independent copy in constant time."""
        clone = FileSystem(root=self.root)
        clone.owner = self.owner
        return clone

    # Subclasses that store files elsewhere override the next four methods.

    def find(self, path: str, *, follow: bool = True) -> Node | None:
        """Return the node at *path*, or None. Use `read` and `listdir` for its content."""
        return find(self.root, path, follow=follow)

    def load(self, path: str) -> Node | None:
        """Like `find`, but include the content of a file."""
        return self.find(path)

    def listdir(self, path: str) -> list[str]:
        """Return the sorted names in a directory, or an empty list for anything else."""
        node = self.find(path)
        return sorted(node.entries) if isinstance(node, Directory) else []

    def store(self, path: str, node: Node | None) -> None:
        """Replace or remove the node at *path*, without any checks."""
        self.root = put(self.root, parts_of(resolve(self.root, path, follow=False)), node)

    def is_directory(self, path: str) -> bool:
        """Return whether *path* is a directory or a link to one."""
        return isinstance(self.find(path), Directory)

    def read(self, path: str) -> str:
        """Return the text of a file, or "" if only its size is known."""
        node = self.load(path)
        if not isinstance(node, File):
            raise file_error(IS_DIRECTORY if isinstance(node, Directory) else NOT_FOUND, path)
        return node.content or ""

    def create(self, path: str, node: Node) -> None:
        """Store *node* after checking its parent directory."""
        if path.count("/") > _MAX_PATH_DEPTH:
            raise file_error("File name too long", path)
        folder = dirname(path)
        while (parent := self.find(folder)) is None and self.creates_parents:
            folder = dirname(folder)
        if not isinstance(parent, Directory):
            raise file_error(NOT_DIRECTORY if parent else NOT_FOUND, path)
        if folder != dirname(path) and self.owner.user:
            self.create(dirname(path), Directory({}, 0o755, self.owner))
        if parent.mode & S_ISGID and self.find(path) is None:
            mode = node.mode | S_ISGID if isinstance(node, Directory) else None
            node = with_permissions(node, mode, Owner(node.owner.user, parent.owner.group))
        self.store(path, node)

    def write(self, path: str, text: str, *, append: bool = False) -> None:
        """Write a file. An existing file keeps its mode and owner."""
        path = resolve(self.root, path)
        old = self.find(path)
        if isinstance(old, Directory):
            raise file_error(IS_DIRECTORY, path)
        if append and old is not None:
            text = self.read(path) + text
        check_size(len(text), self.budget)
        mode = old.mode if isinstance(old, File) and old.has_explicit_mode else None
        self.create(path, File(text, len(encode(text)), mode, old.owner if old else self.owner))

    def overlay(self, files: Mapping[str, str]) -> None:
        """Add the files of a volume or disk. A path that ends in a slash is a directory."""
        for path, text in files.items():
            parts = parts_of(resolve(self.root, absolute(path), follow=False))
            node = text.node if isinstance(text, StoredFile) else EMPTY if path.endswith("/") else File(text)
            if isinstance(node, Directory):
                old = get(self.root, parts)
                node = Directory(old.entries if isinstance(old, Directory) else {}, node.mode, node.owner)
            self.root = put(self.root, parts, None if node is WHITEOUT else node)

    def replace(self, changes: Mapping[str, str | None]) -> None:
        """Apply *changes* in the format of `changes_since`."""
        for path, text in changes.items():
            self.overlay({path: StoredFile.of(WHITEOUT) if text is None else text})

    def changes_since(self, before: FileSystem) -> dict[str, str | None]:
        """Return the changed paths in the format of `overlay`, with None for removed ones."""
        return dict(_changes("", before.root, self.root))


def _changes(path: str, old: Node | None, new: Node | None) -> Iterator[tuple[str, str | None]]:
    if old is new:
        return
    if old is not None and type(old) is not type(new):
        yield (f"{path}/" if isinstance(old, Directory) else path), None
    if isinstance(new, Directory):
        if not isinstance(old, Directory) or (old.mode, old.owner) != (new.mode, new.owner):
            yield f"{path}/", StoredFile.of(Directory({}, new.mode, new.owner))
    elif new is not None and (old is None or old.digest != new.digest):
        yield path, StoredFile.of(new)
    before, after = ((node if isinstance(node, Directory) else EMPTY).entries for node in (old, new))
    for name in {**before, **after}:
        if before.get(name) is not after.get(name):
            yield from _changes(f"{path}/{name}", before.get(name), after.get(name))
