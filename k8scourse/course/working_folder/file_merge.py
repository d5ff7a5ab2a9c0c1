"""Merges attempts and lesson files from another place into a working folder, without losing either version."""

import posixpath
import stat
from collections.abc import Iterable, Mapping
from contextlib import suppress
from itertools import accumulate, count
from pathlib import Path

from k8scourse.course.working_folder.lesson_folder import RECORD_SUFFIX, was_written_by_cell
from k8scourse.course.working_folder.progress import FILES_SUFFIX
from k8scourse.errors import K8sCourseError
from k8scourse.host.atomic import atomic_write_binary
from k8scourse.session.action_log import current_actions, merge_logs


class ArchiveError(K8sCourseError, ValueError):
    """The file cannot be restored. Nothing was changed."""


def check_targets(folder: Path, names: Iterable[str]) -> None:
    """Raise ArchiveError unless each of *names* can be written as a regular file inside *folder*."""
    needed_by = {part: name for name in names for part in accumulate(name.split("/"), posixpath.join)}
    for part, name in needed_by.items():
        has_right_type = stat.S_ISREG if part == name else stat.S_ISDIR
        with suppress(FileNotFoundError):
            if not has_right_type((folder / part).lstat().st_mode):
                raise ArchiveError(f"{name} cannot be restored, because {part} is in the way; move it and try again")


class FileMerge:
    """Decides what to write for *files*, which have the paths of a working folder. Nothing is written before `save`."""

    def __init__(self, folder: Path, files: Mapping[str, bytes]) -> None:
        self.writes: dict[str, bytes] = {}
        self.notes: list[str] = []
        self._folder = folder
        self._files = files

    def add_attempt_file(self, name: str) -> None:
        """Merge a log. Any other file of an attempt follows its log, or is added if it is missing."""
        local = self.local(name)
        other = self._files[name]
        if local is None:
            self.writes[name] = other
        elif name.endswith(".jsonl") and local != other:
            self._add_log(name, local, other)

    def add_lesson_file(self, name: str) -> None:
        """Merge a file of a lesson, or the record of what its cells wrote."""
        local = self.local(name)
        other = self._files[name]
        if local is None:
            self.writes[name] = other
        elif name.endswith(RECORD_SUFFIX):
            self._write(name, b"".join(line + b"\n" for line in dict.fromkeys([*local.split(), *other.split()])))
        elif local != other:
            self._add_changed_lesson_file(name, local, other)

    def save(self) -> None:
        check_targets(self._folder, self.writes)
        for name, content in self.writes.items():
            (self._folder / name).parent.mkdir(parents=True, exist_ok=True)
            with atomic_write_binary(self._folder / name) as file:
                file.write(content)

    def local(self, name: str) -> bytes | None:
        path = self._folder / name
        return path.read_bytes() if path.is_file() else None

    def _write(self, name: str, content: bytes) -> None:
        if content != self.local(name):
            self.writes[name] = content

    def _add_log(self, name: str, local: bytes, other: bytes) -> None:
        merged, has_diverged = merge_logs(local, other)
        before, after = current_actions(local), current_actions(merged)
        if has_diverged:
            shown = "the work that you did here" if after == before else "the restored work"
            self.notes.append(f"{name} was changed in both places. It shows {shown}; undo all of that for the other.")
        files = name.removesuffix(".jsonl") + FILES_SUFFIX
        if files in self._files and after != before:
            self._write(files, self._files[files])
        self._write(name, merged)  # After its files, so that repeating an interrupted restore still writes both.

    def _add_changed_lesson_file(self, name: str, local: bytes, other: bytes) -> None:
        if was_written_by_cell(name, other, self._files.get):
            return
        if was_written_by_cell(name, local, self.local):
            self.writes[name] = other
        else:
            # `kubectl apply -f FOLDER` ignores this extension.
            self._keep_both(name, other, f"{name}.restored", "", "you changed it here too")

    def _keep_both(self, name: str, other: bytes, stem: str, suffix: str, reason: str) -> None:
        for number in count(1):
            other_name = f"{stem}{number if number > 1 else ''}{suffix}"
            path = self._folder / other_name
            is_in_archive = any(f"{file}/".startswith(f"{other_name}/") for file in self._files)
            if path.is_symlink() or is_in_archive:
                continue
            if not path.exists() or self.local(other_name) == other:
                self._write(other_name, other)
                self.notes.append(f"The restored version of {name} is {path.name}, because {reason}.")
                return
