"""Atomic file writes."""

import errno
import os
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import BinaryIO, TextIO

from k8scourse.host.locks import retry_if_locked


@contextmanager
def atomic_write(path: Path, *, durable: bool = True) -> Iterator[TextIO]:
    """Open a temporary text file that atomically replaces *path* if the block succeeds.

    The file is UTF-8 without newline translation. `durable=False` skips fsync, which is much faster for many small
    files but may lose data on power failure.
    """
    with _staging_path(path) as part, part.open("x", encoding="utf-8", newline="") as file:
        yield file
        file.flush()
        if durable:
            os.fsync(file.fileno())


@contextmanager
def atomic_write_binary(path: Path, *, durable: bool = True) -> Iterator[BinaryIO]:
    """Open a temporary binary file that atomically replaces *path* if the block succeeds. See `atomic_write`."""
    with _staging_path(path) as part, part.open("xb") as file:
        yield file
        file.flush()
        if durable:
            os.fsync(file.fileno())


def write_new_file(path: Path, content: bytes) -> None:
    """Create a file that is whole, or else absent. Raises FileExistsError if *path* exists, and other OSError."""
    if os.path.lexists(path):
        raise FileExistsError(errno.EEXIST, os.strerror(errno.EEXIST), str(path))
    with atomic_write_binary(path) as file:
        file.write(content)


def remove_unfinished_writes(folder: Path) -> None:
    """Delete the temporary files that a killed process has left in a folder. No other may be writing there."""
    for path in folder.glob(".k8scourse-*.part"):
        path.unlink()


@contextmanager
def _staging_path(path: Path) -> Iterator[Path]:
    # A fixed name could belong to another file, or be a link that someone has planted.
    temporary = path.with_name(f".k8scourse-{os.urandom(16).hex()}.part")
    try:
        yield temporary
        _replace(temporary, path)
    except OSError as error:
        if error.filename == str(temporary) or (error.errno and not error.filename):
            error.filename = str(path)
        raise
    finally:
        temporary.unlink(missing_ok=True)


def _replace(temporary: Path, path: Path) -> None:
    try:
        retry_if_locked(lambda: temporary.replace(path))
    except PermissionError as error:
        remedy = "if the file is open in another program, close it there and try again"
        raise PermissionError(error.errno, f"{error.strerror}; {remedy}", str(path)) from error
