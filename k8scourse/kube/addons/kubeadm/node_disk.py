"""The system directories of a control plane node, and the etcd files in them."""

from collections.abc import Callable
from dataclasses import dataclass
from posixpath import dirname

from k8scourse.host.workspace import FileInfo, MemoryWorkspace, Workspace
from k8scourse.host.workspace.base import rooted
from k8scourse.kube.etcd.service import DataDir, Snapshot

SYSTEM_DIRECTORIES = ("etc", "opt", "root", "srv", "tmp", "var")
DATABASE_FILES = ("member/snap/db", "member/wal/0000000000000000-0000000000000000.wal")


def is_system_path(path: str) -> bool:
    """Return whether *path* is in one of the system directories."""
    return rooted(path).split("/")[1] in SYSTEM_DIRECTORIES


class NodeWorkspace(Workspace):
    """The user's workspace, with the system directories of *disk* on top. Calls *on_change* after a write to them."""

    def __init__(self, workspace: Workspace, disk: MemoryWorkspace, on_change: Callable[[str], None]) -> None:
        self._workspace, self._disk, self._on_change = workspace, disk, on_change

    def _owner(self, path: str) -> Workspace:
        return self._disk if is_system_path(path) else self._workspace

    def absolute(self, path: str) -> str:
        return rooted(path)

    def stat(self, path: str, *, follow_symlinks: bool = True) -> FileInfo:
        return self._owner(path).stat(_relative(path), follow_symlinks=follow_symlinks)

    def read_bytes(self, path: str) -> bytes:
        return self._owner(path).read_bytes(_relative(path))

    def write_bytes(self, path: str, content: bytes) -> None:
        self._owner(path).write_bytes(_relative(path), content)
        self._on_change(rooted(path))

    def listdir(self, path: str = ".") -> list[str]:
        return self._owner(path).listdir(_relative(path))

    def mkdir(self, path: str) -> None:
        self._owner(path).mkdir(_relative(path))

    def remove(self, path: str) -> None:
        self._owner(path).remove(_relative(path))
        self._on_change(rooted(path))

    def download(self, url: str) -> bytes:
        return self._workspace.download(url)

    def fork(self) -> Workspace:
        return MemoryWorkspace(base=self)


def _relative(path: str) -> str:
    return f".{rooted(path)}"


@dataclass(frozen=True, slots=True)
class Snapshots:
    """Snapshot files by path. A file holds only a key of *values*, so `cp` and `mv` work on it.

    *locate* maps a client's path to a path in *disk*.
    """

    disk: Workspace
    values: dict[str, Snapshot]
    locate: Callable[[str], str]

    def __contains__(self, path: str) -> bool:
        return self.disk.kind(self.locate(path)) == "file"

    def __getitem__(self, path: str) -> Snapshot:
        return self.values[read_key(self.disk, self.locate(path)) or ""]

    def __setitem__(self, path: str, value: Snapshot) -> None:
        key = f"simulated etcd snapshot {len(self.values)}"
        self.disk.write_text(self.locate(path), f"{key}\n")
        self.values[key] = value


@dataclass(frozen=True, slots=True)
class DataDirs:
    """Data directories by path, stored in the same way as `Snapshots`."""

    disk: Workspace
    values: dict[str, DataDir]
    locate: Callable[[str], str]

    def __contains__(self, path: str) -> bool:
        place = self.locate(path)
        return self.disk.kind(place) == "directory" and bool(self.disk.listdir(place))

    def __getitem__(self, path: str) -> DataDir:
        return self.values[read_database_key(self.disk, self.locate(path))]

    def __setitem__(self, path: str, value: DataDir) -> None:
        key = f"simulated etcd database {len(self.values)}"
        write_database_key(self.disk, self.locate(path), key)
        self.values[key] = value


def read_key(disk: Workspace, path: str) -> str | None:
    """Return the line in a simulated snapshot, database or certificate, or None if there is no file."""
    return disk.read_bytes(path).decode("utf-8", "replace").strip() if disk.kind(path) == "file" else None


def read_database_key(disk: Workspace, directory: str) -> str:
    """Return the key of a data directory, an empty string if it has no data, or an unused key if its files differ."""
    database, log = (read_key(disk, f"{directory}/{file}") or "" for file in DATABASE_FILES)
    return database if database == log else "incomplete"


def write_database_key(disk: Workspace, directory: str, key: str) -> None:
    """Create the files of a data directory. Raises OSError."""
    for file in DATABASE_FILES:
        disk.makedirs(dirname(f"{directory}/{file}"))
        disk.write_text(f"{directory}/{file}", f"{key}\n")
