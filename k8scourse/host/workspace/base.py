"""The interface that all workspaces implement."""

import os
import posixpath
from abc import ABC, abstractmethod
from collections.abc import Callable
from typing import Literal, NamedTuple

from k8scourse.errors import K8sCourseError
from k8scourse.host.encoding import decode_text

FileKind = Literal["file", "directory", "symlink", "other"]


class FileInfo(NamedTuple):
    """The metadata of a file. It has no timestamps, which would make output depend on the wall clock."""

    kind: FileKind
    size: int
    mode: int
    link_target: str = ""


class DownloadError(K8sCourseError, OSError):
    """A URL could not be downloaded. `status` is the HTTP status code if the server reported an error."""

    def __init__(self, reason: str, status: int | None = None) -> None:
        super().__init__(reason)
        self.status = status


class NetworkDisabledError(DownloadError):
    """The workspace was not given network access."""

    def __init__(self) -> None:
        super().__init__("this cluster has no network access")


class Workspace(ABC):
    """The files and URLs that a cluster's commands can reach.

    Paths are strings. File operations raise the same subclasses of `OSError` as the operating system does.
    """

    before_change: Callable[[str], None] | None = None
    """Called with the absolute path of an entry before it is written, created or removed. Forks do not inherit it."""

    shell_directory = "/"
    """Where a shell sees the workspace's current directory, and starts. Any directory outside it is in memory."""

    @abstractmethod
    def absolute(self, path: str) -> str:
        """Return the normalized absolute form of *path*, with forward slashes. The path need not exist."""

    @abstractmethod
    def stat(self, path: str, *, follow_symlinks: bool = True) -> FileInfo:
        """Return the metadata of a file or directory."""

    @abstractmethod
    def read_bytes(self, path: str) -> bytes:
        """Return the content of a file."""

    @abstractmethod
    def write_bytes(self, path: str, content: bytes) -> None:
        """Create or overwrite a file in an existing directory."""

    @abstractmethod
    def listdir(self, path: str = ".") -> list[str]:
        """Return the sorted names of the entries in a directory."""

    @abstractmethod
    def mkdir(self, path: str) -> None:
        """Create a directory in an existing directory."""

    @abstractmethod
    def remove(self, path: str) -> None:
        """Remove a file, a symbolic link or an empty directory."""

    @abstractmethod
    def download(self, url: str) -> bytes:
        """Download a file.

        Args:
            url: An HTTP or HTTPS URL.

        Returns:
            The response body.

        Raises:
            NetworkDisabledError: The workspace has no network access.
            DownloadError: The request failed.
        """

    @abstractmethod
    def fork(self) -> Workspace:
        """Return a workspace that can read the same files and URLs, and keeps its own changes in memory."""

    def host_path(self, path: str) -> str | None:
        """Return the file on the host that a write to *path* would change, or None if there is none."""
        return None

    def take_notes(self) -> list[str]:
        """Return and forget the sentences that tell the user what was done to protect their files."""
        return []

    def _announce(self, path: str) -> None:
        if self.before_change is not None:
            self.before_change(self.absolute(path))

    def kind(self, path: str) -> FileKind | None:
        """Return what *path* refers to, following symbolic links, or None if it is missing or inaccessible."""
        try:
            return self.stat(path).kind
        except OSError:
            return None

    def read_text(self, path: str) -> str:
        """Return the text of a UTF-8 or UTF-16 file, without a byte order mark and with Unix line endings."""
        return plain_text(self.read_bytes(path))

    def write_text(self, path: str, text: str) -> None:
        """Create or overwrite a UTF-8 file in an existing directory."""
        self.write_bytes(path, text.encode())

    def makedirs(self, path: str) -> None:
        """Create a directory and its parents, unless they exist."""
        if self.kind(path) == "directory":
            return
        if (parent := self.parent(path)) != self.absolute(path):
            self.makedirs(parent)
        self.mkdir(path)

    def parent(self, path: str) -> str:
        """Return the absolute path of the directory that contains *path*. The root is its own parent."""
        return self.absolute(posixpath.join(path, ".."))


def rooted(path: str) -> str:
    """Normalize *path* relative to `/`. As in a chroot, `..` stops at the root."""
    return posixpath.normpath("/" + path.lstrip("/"))


def os_error(code: int, path: str) -> OSError:
    """Return the exception that the operating system raises for an `errno` code."""
    return OSError(code, os.strerror(code), path)


def plain_text(content: bytes) -> str:
    """Return what `Workspace.read_text` makes of the content of a file. Raises UnicodeError."""
    try:
        return decode_text(content).replace("\r\n", "\n")
    except UnicodeDecodeError as error:
        error.reason += "; save the file with the encoding UTF-8"
        raise
