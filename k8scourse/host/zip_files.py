"""Reads zip files that other people have made, within limits on memory and time."""

import errno
import io
import stat
import zipfile
import zlib
from collections.abc import Iterator
from contextlib import contextmanager
from enum import Enum
from pathlib import Path

from k8scourse.errors import K8sCourseError

_BOUNDED_METHODS = (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED)
"""With other methods, `zipfile` may decompress far more than it is asked to read."""
_ENCRYPTED_FLAG = 1
_UTF8_FLAG = 0x800
_MAX_BYTES_PER_ENTRY = 1000
"""The room for an average entry in the central directory, which has 46 bytes and a name."""
_MAX_END_BYTES = 100_000
"""`zipfile` searches this much of a file's end for the central directory."""


class ZipProblem(Enum):
    """Why an archive or a member cannot be read. Each value can follow the name of that file."""

    NOT_ZIP = "is not a zip archive, or is truncated"
    TOO_MANY_MEMBERS = "contains too many files"
    LINK = "is a link"
    ENCRYPTED = "is encrypted"
    COMPRESSION = "uses an unsupported compression method"
    TOO_LARGE = "is too large"
    DAMAGED = "is damaged within its archive"


class ZipError(K8sCourseError, ValueError):
    """An archive or one of its members cannot be read."""

    def __init__(self, problem: ZipProblem) -> None:
        super().__init__(problem)
        self.problem = problem

    def __str__(self) -> str:
        return self.problem.value


class Member:
    """A file or a folder in an open archive."""

    def __init__(self, archive: zipfile.ZipFile, info: zipfile.ZipInfo) -> None:
        self._archive = archive
        self._info = info
        self.name = _name(info).replace("\\", "/")  # Windows PowerShell writes backslashes.
        """The path in the archive. It can be absolute, contain `..`, or be the name of another member too."""
        self.size = info.file_size
        """The declared size. `read` never returns more."""
        self.is_folder = self.name.endswith("/")

    def read(self, max_bytes: int) -> bytes:
        """Return the whole content, if it has at most *max_bytes*. Raises ZipError, or OSError for a failing disk."""
        if stat.S_ISLNK(self._info.external_attr >> 16):
            raise ZipError(ZipProblem.LINK)
        if self._info.flag_bits & _ENCRYPTED_FLAG:
            raise ZipError(ZipProblem.ENCRYPTED)
        if self._info.compress_type not in _BOUNDED_METHODS:
            raise ZipError(ZipProblem.COMPRESSION)
        if self.size > max_bytes:
            raise ZipError(ZipProblem.TOO_LARGE)
        if not 0 <= self._info.header_offset < self._archive.start_dir:
            raise ZipError(ZipProblem.DAMAGED)
        with _damage_as(ZipProblem.DAMAGED), self._archive.open(self._info) as file:
            # Without a size, it would decompress everything before it cuts the result to the declared size.
            return file.read(self.size + 1)


def _name(info: zipfile.ZipInfo) -> str:
    """Return a member's name. Finder writes UTF-8 without the flag that says so."""
    if info.flag_bits & _UTF8_FLAG:
        return info.filename
    try:
        return info.filename.encode("cp437").decode()
    except UnicodeError:
        return info.filename


@contextmanager
def open_zip(source: bytes | Path, max_members: int | None = None) -> Iterator[list[Member]]:
    """Open an archive, and yield its members in their order. They can be read until the block ends.

    Args:
        source: The content of the archive, or its path.
        max_members: The limit for files and folders together. Without one, the size of the archive must be limited.

    Raises:
        ZipError: If it is not an archive, or has too many members.
        OSError: If the path cannot be read.
    """
    with _LimitedReader(io.BytesIO(source) if isinstance(source, bytes) else io.FileIO(source)) as file:
        if max_members is not None:
            file.limit = _MAX_END_BYTES + max_members * _MAX_BYTES_PER_ENTRY
        with _damage_as(ZipProblem.NOT_ZIP):
            archive = zipfile.ZipFile(file)
        file.limit = None
        if max_members is not None and len(archive.infolist()) > max_members:
            raise ZipError(ZipProblem.TOO_MANY_MEMBERS)
        yield [Member(archive, info) for info in archive.infolist()]


class _LimitedReader(io.BufferedReader):
    """Refuses a huge central directory. `zipfile` reads that in one call, and then makes an object for each entry."""

    limit: int | None = None

    def read(self, size: int | None = -1, /) -> bytes:
        if self.limit is not None and size is not None and size > self.limit:
            raise ZipError(ZipProblem.TOO_MANY_MEMBERS)
        return super().read(size)


@contextmanager
def _damage_as(problem: ZipProblem) -> Iterator[None]:
    try:
        yield
    except ZipError:
        raise
    except (zipfile.BadZipFile, zlib.error, EOFError, RuntimeError, ValueError, OverflowError) as error:
        raise ZipError(problem) from error
    except OSError as error:
        if error.errno != errno.EINVAL:  # That is the result of seeking to a damaged offset.
            raise
        raise ZipError(problem) from error
