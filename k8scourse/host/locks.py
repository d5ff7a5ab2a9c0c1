"""Waits for files that Windows locks while a virus scanner, a sync client or the Jupyter server reads them."""

import time
from collections.abc import Callable
from contextlib import suppress
from typing import TypeVar

T = TypeVar("T")

_PAUSES_SECONDS = (0.01, 0.02, 0.05, 0.1, 0.2, 0.3, 0.4)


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
