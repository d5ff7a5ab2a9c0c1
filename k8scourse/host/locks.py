"""Waits for other processes: for our own, and for a virus scanner or sync client that locks a file on Windows."""

import sys
import time
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager, suppress
from pathlib import Path
from typing import TypeVar

T = TypeVar("T")

_PAUSES_SECONDS = (0.01, 0.02, 0.05, 0.1, 0.2, 0.3, 0.4)
_LOCK_TIMEOUT_SECONDS = 60


@contextmanager
def exclusive_lock(path: Path) -> Iterator[None]:
    """Hold the lock in the file *path*, which is created if necessary. Raises OSError.

    SQLite's lock works on every system, and ends with a process that is killed.
    """
    if sys.platform == "emscripten":  # A browser's storage cannot be locked, and its Python lacks SQLite.
        yield
        return
    import sqlite3

    path.parent.mkdir(parents=True, exist_ok=True)
    try:
        with closing(sqlite3.connect(path, timeout=_LOCK_TIMEOUT_SECONDS)) as connection:
            connection.execute("BEGIN EXCLUSIVE")
            yield
    except sqlite3.Error as error:
        raise OSError(f"cannot lock {path}: {error}") from error


def retry_if_locked(operation: Callable[[], T]) -> T:
    """Repeat a file operation for about a second, while access is denied.

    This applies on every system, because a container or WSL can have a Windows folder mounted.

    Args:
        operation: A call that has no effect if access is denied.

    Returns:
        Its result.

    Raises:
        OSError: The error of the last try.
    """
    for pause in _PAUSES_SECONDS:
        with suppress(PermissionError):
            return operation()
        time.sleep(pause)
    return operation()
