"""Keeps a backup of each generated file that someone has edited, before a command replaces it.

A file counts as edited unless it has the digest that was recorded when it was written. The backups go to one folder,
outside the output, so that they are not published or uploaded with it.
"""

import hashlib
import shutil
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from k8scourse.host.atomic import atomic_write

KEPT_FOLDER = "kept-edits"
_MAX_NAMED = 3

Report = Callable[[str], object]
"""Shows a line to the user."""


class KeptEdits:
    """The files of one output folder that one run may replace.

    Args:
        folder: The output folder.
        home: The folder in which `KEPT_FOLDER` is created.
        report: Gets the line that says where the backups are.
    """

    def __init__(self, folder: Path, home: Path, report: Report) -> None:
        self._folder = folder
        self._home = home
        self._report = report
        self._stamps: dict[str, object] = {}
        self._copied: list[str] = []
        self._run_folder: Path | None = None

    def protect(self, name: str, recorded: str | None) -> None:
        """Back up a file unless it has the *recorded* digest. Call this just before it is written. Raises OSError."""
        if name in self._stamps:
            return
        path = self._folder / name
        self._stamps[name] = _stamp(path)
        if path.is_file() and _digest(path) != recorded:
            backup = self._backup_of(name)
            backup.parent.mkdir(parents=True, exist_ok=True)
            shutil.copy2(path, backup)
            self._copied.append(name)

    def finish(self) -> dict[str, str]:
        """Drop the backups of the files that are as they were, and report the others.

        Returns:
            The digest of each protected file that has been written since.
        """
        written = [name for name, stamp in self._stamps.items() if _stamp(self._folder / name) not in (stamp, None)]
        digests = {name: _digest(self._folder / name) for name in written}
        kept = []
        for name in self._copied:
            path = self._folder / name
            if path.is_file() and _digest(path) == _digest(self._backup_of(name)):
                self._backup_of(name).unlink()
            else:
                kept.append(name)
        if kept:
            self._report(self._notice(kept))
        elif self._run_folder:
            shutil.rmtree(self._run_folder)
            with suppress(OSError):  # It has the backups of earlier runs.
                self._run_folder.parent.rmdir()
        return digests

    def _notice(self, kept: list[str]) -> str:
        if len(kept) == 1:
            return f"Replaced {kept[0]}, which may have had your edits. It is kept as {self._backup_of(kept[0])}."
        names = ", ".join(kept) if len(kept) <= _MAX_NAMED else f"{len(kept)} files"
        return f"Replaced {names}, which may have had your edits. They are kept in {self._backup_of('')}."

    def _backup_of(self, name: str) -> Path:
        if self._run_folder is None:
            self._run_folder = _new_run_folder(self._home / KEPT_FOLDER)
        folder = self._folder.resolve()
        home = self._home.resolve()
        return self._run_folder / (folder.relative_to(home) if folder.is_relative_to(home) else folder.name) / name


@contextmanager
def keeping_edits(path: Path, home: Path) -> Iterator[None]:
    """Let the block write a single file, whose digest is recorded in a hidden file beside it.

    Args:
        path: The file.
        home: The folder in which `KEPT_FOLDER` is created.

    Raises:
        OSError: If the file cannot be read or copied.
    """
    record = path.with_name(f".{path.name}.sha256")
    edits = KeptEdits(path.parent, home, print)
    edits.protect(path.name, record.read_text("ascii", "replace").strip() if record.is_file() else None)
    try:
        yield
    finally:
        written = edits.finish()
    if written:
        with atomic_write(record) as file:
            file.write(f"{written[path.name]}\n")


def _new_run_folder(parent: Path) -> Path:
    """Create a numbered folder, so that no backup replaces an earlier one."""
    parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    number = max((int(path.name) for path in parent.iterdir() if path.name.isdecimal()), default=0)
    while True:
        number += 1
        folder = parent / str(number)
        with suppress(FileExistsError):  # Another run has just taken this number.
            folder.mkdir()
            (folder / ".gitignore").write_bytes(b"*\n")
            return folder


def _stamp(path: Path) -> tuple[int, int, int] | None:
    """Return something that changes when a file is written, or None if it does not exist."""
    if not path.is_file():
        return None
    status = path.stat()
    return status.st_ino, status.st_mtime_ns, status.st_size


def _digest(path: Path) -> str:
    with path.open("rb") as file:
        return hashlib.file_digest(file, "sha256").hexdigest()
