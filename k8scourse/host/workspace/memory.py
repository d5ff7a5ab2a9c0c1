"""A workspace that never writes to the host."""

import errno
import posixpath
from collections.abc import Mapping
from enum import Enum, auto

from k8scourse.host.workspace.base import FileInfo, NetworkDisabledError, Workspace, os_error, rooted


class _Marker(Enum):
    DIRECTORY = auto()
    REMOVED = auto()


class MemoryWorkspace(Workspace):
    """Files and directories in memory. Without a *base*, it has no access to the host or the network.

    Args:
        files: The initial content by path. Parent directories are created.
        base: A workspace that serves downloads and the files that were not changed here. It is never written to.

    Attributes:
        version: The number of changes to this copy.

    Example:
        >>> cluster = Cluster(workspace=MemoryWorkspace({"settings.txt": "debug"}))
        >>> print(cluster.kubectl("create configmap settings --from-file=settings.txt"), end="")
        configmap/settings created
    """

    def __init__(self, files: Mapping[str, str | bytes] | None = None, *, base: Workspace | None = None) -> None:
        self._base = base
        self.shell_directory = base.shell_directory if base else "/"
        self.version = 0
        self._entries: dict[str, bytes | _Marker] = {} if base else {"/": _Marker.DIRECTORY}
        for path, content in (files or {}).items():
            self.makedirs(self.parent(path))
            self.write_bytes(path, content.encode() if isinstance(content, str) else content)

    def absolute(self, path: str) -> str:
        return self._base.absolute(path) if self._base else rooted(path)

    def stat(self, path: str, *, follow_symlinks: bool = True) -> FileInfo:
        found = self._find(path)
        if isinstance(found, Workspace):
            return found.stat(path, follow_symlinks=follow_symlinks)
        return FileInfo("file", len(found), 0o644) if isinstance(found, bytes) else FileInfo("directory", 0, 0o755)

    def read_bytes(self, path: str) -> bytes:
        found = self._find(path)
        if isinstance(found, _Marker):
            raise os_error(errno.EISDIR, path)
        return found.read_bytes(path) if isinstance(found, Workspace) else found

    def write_bytes(self, path: str, content: bytes) -> None:
        if self.kind(path) == "directory":
            raise os_error(errno.EISDIR, path)
        self._add(path, content)

    def listdir(self, path: str = ".") -> list[str]:
        found, directory = self._find(path), self.absolute(path)
        if isinstance(found, bytes):
            raise os_error(errno.ENOTDIR, path)
        inherited = found.listdir(path) if isinstance(found, Workspace) else []
        prefix = directory.rstrip("/") + "/"
        own = {
            posixpath.basename(key): entry
            for key, entry in self._entries.items()
            if key.startswith(prefix) and key != directory and "/" not in key[len(prefix) :]
        }
        return sorted(name for name in {*inherited, *own} if own.get(name) is not _Marker.REMOVED)

    def mkdir(self, path: str) -> None:
        if self.kind(path):
            raise os_error(errno.EEXIST, path)
        self._add(path, _Marker.DIRECTORY)

    def remove(self, path: str) -> None:
        if self.absolute(path) == self.parent(path):
            raise os_error(errno.EBUSY, path)
        if self.stat(path, follow_symlinks=False).kind == "directory" and self.listdir(path):
            raise os_error(errno.ENOTEMPTY, path)
        self._announce(path)
        self._entries[self.absolute(path)] = _Marker.REMOVED
        self.version += 1

    def download(self, url: str) -> bytes:
        if self._base is None:
            raise NetworkDisabledError
        return self._base.download(url)

    def fork(self) -> MemoryWorkspace:
        fork = MemoryWorkspace(base=self._base)
        fork._entries = self._entries.copy()
        return fork

    def _find(self, path: str) -> bytes | _Marker | Workspace:
        """Return the entry at *path*, or the base workspace if the path was not changed here."""
        found = self._entries.get(self.absolute(path), self._base) if path else None
        if found is None or found is _Marker.REMOVED:
            error = os_error(errno.ENOENT, path)
            if self._base is None:
                error.add_note("This workspace is in memory. To use your files, pass workspace=HostWorkspace()")
            raise error
        return found

    def _add(self, path: str, entry: bytes | _Marker) -> None:
        parent = self.kind(self.parent(path)) if path else None
        if parent != "directory":
            raise os_error(errno.ENOTDIR if parent else errno.ENOENT, path)
        self._announce(path)
        self._entries[self.absolute(path)] = entry
        self.version += 1
