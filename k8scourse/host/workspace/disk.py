"""A workspace backed by the host's file system and network."""

import errno
import os
import stat
import sys
from pathlib import Path

from k8scourse.host.locks import retry_if_locked
from k8scourse.host.workspace.base import (
    DownloadError,
    FileInfo,
    FileKind,
    NetworkDisabledError,
    Workspace,
    os_error,
    rooted,
)
from k8scourse.host.workspace.memory import MemoryWorkspace

DOWNLOAD_TIMEOUT_SECONDS = 30
MAX_DOWNLOAD_BYTES = 32 * 1024 * 1024
_HAS_SYMLINKS = sys.platform != "emscripten"
"""A browser's storage has none, and looking for them takes a slow request to the page for each folder of a path."""
_KINDS: dict[int, FileKind] = {stat.S_IFREG: "file", stat.S_IFDIR: "directory", stat.S_IFLNK: "symlink"}


def _resolve(path: Path) -> Path:
    """Resolve the links in a path that need not exist."""
    if sys.platform == "emscripten":
        # A browser's storage has no links, and asking about each parent takes a round trip to the page.
        return path
    try:
        # Without `strict`, links are silently left unresolved once the result exceeds PATH_MAX.
        return Path(os.path.realpath(path, strict=True))
    except FileNotFoundError, NotADirectoryError:
        return Path(os.path.realpath(path))


class DiskWorkspace(Workspace):
    """Files on the host, which commands replace and remove freely. See `HostWorkspace` for the arguments.

    It is only for a folder that the course has created.
    """

    def __init__(self, root: str | os.PathLike[str] | None = None, *, network: bool = True) -> None:
        self._root = None if root is None else Path(root).resolve()
        self._network = network

    def absolute(self, path: str) -> str:
        return rooted(path) if self._root else Path(os.path.normpath(Path(path).absolute())).as_posix()

    def host_path(self, path: str) -> str | None:
        return f"{self._root.as_posix() if self._root else ''}{self.absolute(path)}"

    def stat(self, path: str, *, follow_symlinks: bool = True) -> FileInfo:
        target = self._locate(path, follow_symlinks=follow_symlinks)
        status = target.stat(follow_symlinks=follow_symlinks)
        kind = _KINDS.get(stat.S_IFMT(status.st_mode), "other")
        link_target = str(target.readlink()) if kind == "symlink" else ""
        # Write access for others depends on the umask and the platform, and would change the digests of built images.
        return FileInfo(kind, status.st_size, stat.S_IMODE(status.st_mode) & ~0o022, link_target)

    def read_bytes(self, path: str) -> bytes:
        return self._locate(path).read_bytes()

    def write_bytes(self, path: str, content: bytes) -> None:
        target = self._locate(path)
        self._announce(path)
        retry_if_locked(lambda: target.write_bytes(content))

    def listdir(self, path: str = ".") -> list[str]:
        return sorted(entry.name for entry in self._locate(path).iterdir())

    def mkdir(self, path: str) -> None:
        target = self._locate(path)
        self._announce(path)
        target.mkdir()

    def remove(self, path: str) -> None:
        target = self._locate(path, follow_symlinks=False)
        if target == self._root:
            raise os_error(errno.EBUSY, path)
        self._announce(path)
        if stat.S_ISDIR(target.lstat().st_mode):
            target.rmdir()
        else:
            target.unlink()

    def download(self, url: str) -> bytes:
        if not self._network:
            raise NetworkDisabledError
        # urllib would also open file: URLs, which would bypass the root.
        if not url.startswith(("http://", "https://")):
            raise DownloadError("only http and https URLs are supported")
        # These modules are slow to import, and most clusters never download anything.
        from http.client import HTTPException
        from urllib.error import HTTPError, URLError
        from urllib.request import urlopen

        try:
            with urlopen(url, timeout=DOWNLOAD_TIMEOUT_SECONDS) as response:
                content = response.read(MAX_DOWNLOAD_BYTES + 1)
                truncated = bool(getattr(response, "length", None))
        except HTTPError as error:
            error.close()
            raise DownloadError(f"{error.code} {error.reason}", error.code) from error
        except (OSError, HTTPException, ValueError) as error:
            raise DownloadError(str(error.reason if isinstance(error, URLError) else error)) from error
        if len(content) > MAX_DOWNLOAD_BYTES:
            raise DownloadError(f"the response is larger than {MAX_DOWNLOAD_BYTES} bytes")
        if truncated:
            raise DownloadError("the connection was closed before the response was complete")
        return content

    def fork(self) -> MemoryWorkspace:
        return MemoryWorkspace(base=self)

    def _locate(self, path: str, *, follow_symlinks: bool = True) -> Path:
        """Return the host path for *path*, or raise PermissionError if it is outside the root."""
        if not path or "\0" in path:
            raise os_error(errno.ENOENT, path)
        if self._root is None:
            return Path(path)
        # Normalized again because Windows also interprets backslashes and drive letters.
        target = Path(os.path.normpath(self._root / rooted(path).lstrip("/")))
        checked = target if follow_symlinks or target == self._root else target.parent
        resolved = _resolve(checked) if _HAS_SYMLINKS and target.is_relative_to(self._root) else target
        if not resolved.is_relative_to(self._root):
            raise os_error(errno.EACCES, path)
        return target
