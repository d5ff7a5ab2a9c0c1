"""Waits for other processes: for our own, and for a virus scanner or sync client that locks a file on Windows."""

import sys
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing, contextmanager, suppress
from pathlib import Path

from k8scourse.errors import K8sCourseError

_PAUSES_SECONDS = (0.01, 0.02, 0.05, 0.1, 0.2, 0.3, 0.4)
_LOCK_TIMEOUT_SECONDS = 60


class LockError(K8sCourseError, OSError):
    """A lock cannot be taken."""


@contextmanager
def exclusive_lock(
    path: Path, *, timeout: float = _LOCK_TIMEOUT_SECONDS, holder: str = "another process is writing to this folder"
) -> Iterator[None]:
    """Hold the lock in a file, which is created if necessary.

    The lock is that of an empty SQLite database, which works on every system and ends with a process that is killed.
    `filelock` would add an audit hook to the process, which slows down the simulator.

    Args:
        path: The file.
        timeout: The number of seconds to wait for another process.
        holder: What the other process is doing, for the message.

    Raises:
        LockError: If another process still holds the lock, or the file is not writable.
        OSError: If its folder cannot be created.
    """
    if sys.platform == "emscripten":  # A browser's storage cannot be locked, and its Python lacks SQLite.
        yield
        return
    import sqlite3

    path.parent.mkdir(parents=True, exist_ok=True)
    with ExitStack() as stack:
        try:
            connection = stack.enter_context(closing(sqlite3.connect(path, timeout=timeout)))
            connection.executescript("PRAGMA journal_mode = OFF; BEGIN EXCLUSIVE")
        except sqlite3.Error as error:
            if error.sqlite_errorcode == sqlite3.SQLITE_BUSY:
                raise LockError(f"{path.parent}: {holder}; wait for it or stop it") from error
            raise LockError(f"cannot lock {path}: {error}") from error
        yield


def retry_if_locked[T](operation: Callable[[], T]) -> T:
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
