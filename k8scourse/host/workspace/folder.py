"""One folder of another workspace."""

from k8scourse.host.workspace.base import FileInfo, Workspace, rooted
from k8scourse.host.workspace.memory import MemoryWorkspace


class FolderWorkspace(Workspace):
    """Shows a folder of *base* as `/`, whatever the current directory is later. Links may lead out of the folder."""

    def __init__(self, base: Workspace, folder: str) -> None:
        self._base = base
        self._folder = base.absolute(folder).rstrip("/")
        self.shell_directory = base.shell_directory

    def absolute(self, path: str) -> str:
        return rooted(path)

    def host_path(self, path: str) -> str | None:
        return self._base.host_path(self._locate(path))

    def stat(self, path: str, *, follow_symlinks: bool = True) -> FileInfo:
        return self._base.stat(self._locate(path), follow_symlinks=follow_symlinks)

    def read_bytes(self, path: str) -> bytes:
        return self._base.read_bytes(self._locate(path))

    def write_bytes(self, path: str, content: bytes) -> None:
        self._announce(path)
        self._base.write_bytes(self._locate(path), content)

    def listdir(self, path: str = ".") -> list[str]:
        return self._base.listdir(self._locate(path))

    def mkdir(self, path: str) -> None:
        self._announce(path)
        self._base.mkdir(self._locate(path))

    def remove(self, path: str) -> None:
        self._announce(path)
        self._base.remove(self._locate(path))

    def download(self, url: str) -> bytes:
        return self._base.download(url)

    def fork(self) -> Workspace:
        return MemoryWorkspace(base=self)

    def _locate(self, path: str) -> str:
        return self._folder + rooted(path)
