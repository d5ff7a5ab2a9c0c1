"""A lesson's folder of files, which tells the learner's edits from what the lesson's cells wrote."""

import hashlib
import posixpath
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager, suppress
from itertools import count
from pathlib import Path, PurePosixPath

from k8scourse.host.workspace.disk import DiskWorkspace

RECORD_SUFFIX = ".written"
"""Appended to a folder's name for the file that lists a hash of each file version that a cell wrote there."""

PREVIOUS_SUFFIX = ".previous"
"""Appended to a folder's name for the folder that receives what cells wrote in earlier runs of the lesson."""


class LessonFolder(DiskWorkspace):
    """A folder in which a cell never overwrites an edited file without keeping its text.

    Args:
        root: The folder. Its record is kept next to it, out of reach of the lesson's commands.
    """

    def __init__(self, root: Path) -> None:
        super().__init__(root, network=False)  # A cell or a file may come from a restored archive.
        self._record = root.with_name(root.name + RECORD_SUFFIX).absolute()
        self._previous = root.with_name(root.name + PREVIOUS_SUFFIX).absolute()
        self._backups: dict[str, str] | None = None
        self._has_earlier_run = False
        self.starting_files: Mapping[str, str] = {}
        """The files with which the lesson opens. A manifest cell highlights how it differs from them."""

    def begin_run(self, starting_files: Mapping[str, str]) -> None:
        """Let the next cell start without the unedited files that cells have written so far.

        They come from later cells or from an older version of the lesson, and would change what commands do.
        Until a cell runs, they stay available to a learner who has come back to type in the terminal.
        *starting_files* are written wherever the folder has no file of that name, now and for the next cell.
        """
        has_earlier_run = self._record.is_file()
        self.starting_files = starting_files
        with self.running_cell():
            self._write_starting_files()
        self._has_earlier_run = has_earlier_run

    def is_edited(self, path: str) -> bool:
        """Return whether *path* is a file with content that no cell wrote."""
        return self.kind(path) == "file" and not self._was_written(path, self.read_bytes(path))

    def is_edited_since(self, path: str, content: bytes) -> bool:
        """Return whether a cell wrote *content* to *path* before, and the learner has edited the file."""
        return self._was_written(path, content) and self.is_edited(path)

    @contextmanager
    def running_cell(self) -> Iterator[dict[str, str]]:
        """Attribute all writes to a cell. Yields the name under which each overwritten edit is kept."""
        self._backups = {}
        try:
            if self._has_earlier_run:
                self._has_earlier_run = False
                self._set_aside_written_files("/")
                self._write_starting_files()
            yield self._backups
        finally:
            self._backups = None

    def write_bytes(self, path: str, content: bytes) -> None:
        if self._backups is None:
            super().write_bytes(path, content)
            return
        if self.is_edited(path) and self.read_bytes(path) != content:
            self._backups[self.absolute(path).lstrip("/")] = self._back_up(path)
        super().write_bytes(path, content)
        self._add_to_record({path: content})

    def _write_starting_files(self) -> None:
        # On the static site, each file operation is a slow request, so folders and the record are visited once.
        files = {f"/{name}": text.encode() for name, text in self.starting_files.items()}
        missing = {path: content for path, content in files.items() if self.kind(path) is None}
        for folder in sorted(set(map(self.parent, missing))):
            self.makedirs(folder)
        self._add_to_record(missing)
        for path, content in missing.items():
            super().write_bytes(path, content)

    def _add_to_record(self, files: Mapping[str, bytes]) -> None:
        known = self._record.read_bytes() if files and self._record.is_file() else b""
        hashes = [_version_hash(self.absolute(path), content) for path, content in files.items()]
        if lines := [f"{digest}\n" for digest in hashes if digest.encode() not in known]:
            with self._record.open("a", encoding="utf-8") as record:
                record.writelines(lines)

    def _set_aside_written_files(self, directory: str) -> None:
        for name in self.listdir(directory):
            path = posixpath.join(directory, name)
            with suppress(OSError):  # A file that cannot be moved stays, which is no reason to stop the lesson.
                kind = self.stat(path, follow_symlinks=False).kind
                if kind == "file":
                    self._set_aside_if_written(path)
                elif kind == "directory" and self.listdir(path):
                    self._set_aside_written_files(path)
                    if not self.listdir(path):
                        self.remove(path)

    def _set_aside_if_written(self, path: str) -> None:
        content = self.read_bytes(path)
        starting_text = self.starting_files.get(path.removeprefix("/"))
        if starting_text is not None and content == starting_text.encode():
            return  # It would be written again, which takes a third of a second on the static site.
        if not self._was_written(path, content):
            return
        # The cell may have been the learner's own, and may be gone, so the file is not simply deleted.
        self._previous.mkdir(exist_ok=True)
        previous = LessonFolder(self._previous)
        with previous.running_cell():
            previous.makedirs(previous.parent(path))
            previous.write_bytes(path, content)
        self.remove(path)

    def _back_up(self, path: str) -> str:
        # `kubectl apply -f FOLDER` ignores this extension.
        names = (f"{self.absolute(path).lstrip('/')}.bak{number or ''}" for number in count())
        backup = next(name for name in names if self.kind(name) is None)
        super().write_bytes(backup, self.read_bytes(path))
        return backup

    def _was_written(self, path: str, content: bytes) -> bool:
        return (
            self._record.is_file() and _version_hash(self.absolute(path), content).encode() in self._record.read_bytes()
        )


def was_written_by_cell(name: str, content: bytes, read: Callable[[str], bytes | None]) -> bool:
    """Return whether a cell wrote *content* to a lesson file.

    Args:
        name: A relative path that leads through the lesson's folder to the file.
        content: The version of the file.
        read: Returns the content of another such path, or None if it does not exist.
    """
    path = PurePosixPath(name)
    return any(
        _version_hash(f"/{path.relative_to(root)}", content).encode() in (read(f"{root}{RECORD_SUFFIX}") or b"")
        for root in path.parents[:-1]
    )


def _version_hash(path: str, content: bytes) -> str:
    return hashlib.sha256(f"{path}\0".encode() + content).hexdigest()
