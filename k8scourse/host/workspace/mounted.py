"""A simulated computer's files, with the user's own folder as one of its directories."""

import errno
import posixpath

from k8scourse.host.workspace.base import FileInfo, Workspace, os_error, rooted
from k8scourse.host.workspace.memory import MemoryWorkspace

HOME = "/root"
_SYSTEM_DIRECTORIES = ("/etc", "/home", "/opt", f"{HOME}/.kube", "/tmp", "/usr/local/bin", "/var")


def new_system_files() -> MemoryWorkspace:
    """Return the empty directories that tutorials expect on a computer."""
    files = MemoryWorkspace()
    for directory in _SYSTEM_DIRECTORIES:
        files.makedirs(directory)
    return files


class MountedWorkspace(Workspace):
    """Shows the current directory of *workspace* in its `shell_directory`. All other paths belong to *system*."""

    def __init__(self, workspace: Workspace, system: MemoryWorkspace) -> None:
        self._workspace = workspace
        self._system = system
        self._mount_point = workspace.shell_directory
        system.makedirs(self._mount_point)

    def absolute(self, path: str) -> str:
        return rooted(path)

    def stat(self, path: str, *, follow_symlinks: bool = True) -> FileInfo:
        owner, name = self._locate(path)
        return owner.stat(name, follow_symlinks=follow_symlinks)

    def read_bytes(self, path: str) -> bytes:
        owner, name = self._locate(path)
        return owner.read_bytes(name)

    def write_bytes(self, path: str, content: bytes) -> None:
        owner, name = self._locate(path)
        owner.write_bytes(name, content)

    def listdir(self, path: str = ".") -> list[str]:
        owner, name = self._locate(path)
        return owner.listdir(name)

    def mkdir(self, path: str) -> None:
        owner, name = self._locate(path)
        owner.mkdir(name)

    def remove(self, path: str) -> None:
        if rooted(path) == self._mount_point:
            raise os_error(errno.EBUSY, path)
        owner, name = self._locate(path)
        owner.remove(name)

    def download(self, url: str) -> bytes:
        return self._workspace.download(url)

    def fork(self) -> Workspace:
        return MemoryWorkspace(base=self)

    def _locate(self, path: str) -> tuple[Workspace, str]:
        path = rooted(path)
        if posixpath.commonpath([path, self._mount_point]) == self._mount_point:
            return self._workspace, f".{path.removeprefix(self._mount_point)}"
        return self._system, path
