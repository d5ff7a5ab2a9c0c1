"""Blocks access to files, the network and other processes while an answer is evaluated.

This is the second barrier. The first is that the cluster of an answer has no access to the host; this one limits the
damage of a bug in the first. It is an audit hook (PEP 578), so it behaves the same on every platform and in a thread of
a Dask worker. It does not contain arbitrary Python code (only the teacher's checks run), and it does not hide
whether a path exists, because Python does not audit `stat`.
"""

import inspect
import os
import sys
import zoneinfo
from collections.abc import Callable
from contextvars import ContextVar
from errno import EACCES
from functools import cache
from importlib.util import find_spec
from pathlib import Path
from typing import Any

_PACKAGE = Path(__file__).resolve().parents[1]
_READABLE_FOLDERS = ("analysis", "cluster", "kube", "scenario", "shop", "views", "widgets")
"""The subpackages with the data of the simulator and its pictures. Others have solutions and the faults of exams."""

_HOST_EVENTS = (
    "open",
    "os.",
    "shutil.",
    "socket.",
    "subprocess.",
    "sqlite3.connect",
    "ctypes.",
    "_posixsubprocess.",
    "_winapi.",
)
"""Prefixes of the audit events that reach the host."""

_WRITE_FLAGS = os.O_WRONLY | os.O_RDWR | os.O_CREAT | os.O_TRUNC | os.O_APPEND

_active: ContextVar[bool] = ContextVar("sandbox_active", default=False)


def run_sandboxed[T](function: Callable[[], T]) -> T:
    """Call a function that may import modules and read package data, but has no other access to the host.

    Other threads (the simulator starts none) and files that are already open are not affected.

    Args:
        function: The function to call.

    Returns:
        The return value of the function.

    Raises:
        PermissionError: The function attempted a blocked operation and did not handle the error.
    """
    _install_hook()
    token = _active.set(True)
    try:
        return function()
    finally:
        _active.reset(token)


@cache
def _install_hook() -> None:
    """An audit hook cannot be removed, so it is installed once and switched on for each call."""
    tzdata = find_spec("tzdata")
    folders = [*zoneinfo.TZPATH, *((tzdata and tzdata.submodule_search_locations) or ())]
    time_zones = [Path(folder).resolve() for folder in folders]

    def audit(event: str, arguments: tuple[Any, ...]) -> None:
        # Every copy of an object raises `builtins.id` many times, so that event takes the shortest path.
        if event == "builtins.id" or not _active.get() or not event.startswith(_HOST_EVENTS) or _is_importing():
            return
        path = _path_to_read(event, arguments)
        if path is None or not (_is_package_data(path) or any(map(path.is_relative_to, time_zones))):
            raise PermissionError(EACCES, f"{event} is not permitted while an answer is evaluated")

    sys.addaudithook(audit)


def _is_importing() -> bool:
    """Whether an import that started inside the sandbox is running.

    Allowing the folders on `sys.path` instead would expose the working directory, which is often one of them.
    """
    frame = inspect.currentframe()
    while frame is not None and frame.f_code is not run_sandboxed.__code__:
        if frame.f_code.co_filename == "<frozen importlib._bootstrap>":
            return True
        frame = frame.f_back
    return False


def _path_to_read(event: str, arguments: tuple[Any, ...]) -> Path | None:
    """The resolved path that an event reads, or None if the event does anything else."""
    reads = event in ("os.listdir", "os.scandir") or (event == "open" and not arguments[2] & _WRITE_FLAGS)
    if reads and isinstance(arguments[0], str | bytes | os.PathLike):
        return Path(os.fsdecode(arguments[0])).resolve()
    return None


def _is_package_data(path: Path) -> bool:
    return any(path.is_relative_to(_PACKAGE / folder) for folder in _READABLE_FOLDERS)
