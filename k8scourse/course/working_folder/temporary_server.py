"""Recognizes a server whose files are deleted when it stops. js/src/labextension/backup/ is the other side."""

import os
import secrets
from contextlib import suppress
from pathlib import Path

_BINDER_VARIABLES = ("BINDER_REPO_URL", "BINDER_REQUEST", "BINDER_LAUNCH_HOST")
"""BinderHub sets these for each server that it starts (binderhub/binderspawner_mixin.py)."""
_ID_FILE = ".k8scourse-folder-id"


def temporary_course() -> str:
    """Return what a temporary server was started from, such as a repository's address, or "" on any other server."""
    return next(filter(None, map(os.environ.get, _BINDER_VARIABLES)), "")


def folder_id(folder: Path) -> str:
    """Return a name that a working folder has until it is deleted. A new server can have the address of an old one.

    Raises:
        OSError: If the name cannot be saved.
    """
    path = folder / _ID_FILE
    with suppress(FileNotFoundError):
        if name := path.read_text("ascii", errors="replace"):
            return name
    name = secrets.token_hex(8)
    path.write_text(name, "ascii")
    return name
